package discordapi

import (
	"cmp"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// placed is a role, channel or category with its position in Discord's API.
type placed struct {
	id       protocol.AnyID
	position int
}

// reordered returns the IDs of a list, which is sorted by position, after some have got the wanted positions. One that
// moves onto the position of another passes it.
func reordered(list []placed, wanted map[protocol.AnyID]int) []protocol.AnyID {
	target := func(p placed) int {
		if position, moves := wanted[p.id]; moves {
			return position
		}
		return p.position
	}
	sorted := slices.Clone(list)
	slices.SortStableFunc(sorted, func(a, b placed) int {
		return cmp.Or(cmp.Compare(target(a), target(b)), cmp.Compare(cmp.Compare(target(a), a.position), cmp.Compare(target(b), b.position)))
	})
	ids := make([]protocol.AnyID, len(sorted))
	for i, p := range sorted {
		ids[i] = p.id
	}
	return ids
}

// rearrange gives a list the order of reordered with as few calls of move as possible, because libraries send the whole
// list to move one entry. move puts an entry before another one, or last.
func rearrange(list []placed, wanted map[protocol.AnyID]int, move func(id protocol.AnyID, before *protocol.AnyID) error) error {
	order := reordered(list, wanted)
	oldIndex := make(map[protocol.AnyID]int, len(list))
	for i, p := range list {
		oldIndex[p.id] = i
	}
	run, longest := make([]int, len(order)), 0 // the most entries up to each one that are in order already
	for i, id := range order {
		run[i] = 1
		for j, earlier := range order[:i] {
			if oldIndex[earlier] < oldIndex[id] {
				run[i] = max(run[i], run[j]+1)
			}
		}
		longest = max(longest, run[i])
	}
	var next *protocol.AnyID
	for i, id := range slices.Backward(order) {
		if run[i] == longest {
			longest--
		} else if err := move(id, next); err != nil {
			return err
		}
		next = &id
	}
	return nil
}
