package discordapi

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestRearrange(t *testing.T) {
	for _, c := range []struct {
		positions map[byte]int // among abcde, which have 0 to 4
		want      string
		moves     int
	}{
		{nil, "abcde", 0},
		{map[byte]int{'e': 0}, "eabcd", 1},
		{map[byte]int{'a': 2}, "bcade", 1},
		{map[byte]int{'b': 99}, "acdeb", 1},
		{map[byte]int{'e': 0, 'a': 1, 'b': 2, 'c': 3, 'd': 4}, "eabcd", 1},
		{map[byte]int{'b': 0, 'a': 1, 'e': 2, 'c': 3, 'd': 4}, "baecd", 2},
		{map[byte]int{'e': 0, 'd': 1, 'b': 3, 'a': 4}, "edcba", 4},
	} {
		got, moves, wanted := []byte("abcde"), 0, map[protocol.AnyID]int{}
		var list []placed
		for i, name := range got {
			list = append(list, placed{protocol.AnyID{name}, i})
		}
		for name, position := range c.positions {
			wanted[protocol.AnyID{name}] = position
		}
		err := rearrange(list, wanted, func(id protocol.AnyID, before *protocol.AnyID) error {
			got = slices.DeleteFunc(got, func(name byte) bool { return name == id[0] })
			at := len(got)
			if before != nil {
				at = slices.Index(got, before[0])
			}
			got, moves = slices.Insert(got, at, id[0]), moves+1
			return nil
		})
		if err != nil || string(got) != c.want || moves != c.moves {
			t.Errorf("got %s in %d moves (%v), want %s in %d", got, moves, err, c.want, c.moves)
		}
	}
}
