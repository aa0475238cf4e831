package conversation

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	minIndexedReactions = 64 // of a message; searching fewer is fast enough, and needs no memory
	maxIndexedEmoji     = 32 // only an imported message can have more
)

// reactionIndex has the reactions of each user to one message. Bit i stands for Message.Reactions[i].
type reactionIndex map[protocol.UserID]uint32

func newReactionIndex(list []protocol.Reaction) reactionIndex {
	index := make(reactionIndex, len(list[0].UserIDs))
	for i, r := range list {
		for _, user := range r.UserIDs {
			index.add(user, i)
		}
	}
	return index
}

func (index reactionIndex) add(user protocol.UserID, position int) { index[user] |= 1 << position }

// appendReactionsOf appends the positions of a user's reactions in e.msg.Reactions, counted from first.
func (e *entry) appendReactionsOf(positions []int, user protocol.UserID, first int) []int {
	if e.reactionIndex == nil && len(e.reactions) >= minIndexedReactions {
		e.reactionIndex = newReactionIndex(e.msg.Reactions)
	}
	bits := e.reactionIndex[user]
	for i, r := range e.msg.Reactions {
		isIndexed := e.reactionIndex != nil && i < maxIndexedEmoji
		if bits&(1<<i) != 0 || !isIndexed && slices.Contains(r.UserIDs, user) {
			positions = append(positions, first+i)
		}
	}
	return positions
}
