package conversation

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// maxRemovedCopies limits State.removedCopies, which only has to outlast countTimeout.
const maxRemovedCopies = 2 * protocol.MaxErased

// removeCopies moves the copies of a repeated message to the trash. The load finds all that were accepted before this turn, and
// addCount stops the others.
func (s *State) removeCopies(_ turn.Turn, m *protocol.RemoveCopies) (turn.Outcome, error) {
	if len(m.Messages) == 0 {
		return turn.Outcome{}, nil
	}
	s.removedCopies = append(s.removedCopies, m.Messages...)
	s.removedCopies = s.removedCopies[max(0, len(s.removedCopies)-maxRemovedCopies):]
	var loaded storedMessages
	return s.loadThenRun(loadJob{
		reachesTrash: true, queue: queueKey{message: m.Messages[0]},
		load: func(ctx context.Context) (err error) {
			loaded, err = s.storage.messages(ctx, m.Messages)
			if err != nil {
				return err
			}
			return s.storage.addParents(ctx, loaded)
		},
		run: func(t turn.Turn) (turn.Outcome, error) {
			sent := slices.DeleteFunc(slices.Clone(m.Messages), func(id protocol.MessageID) bool { return loaded[id] == nil })
			if len(sent) == 0 {
				return turn.Outcome{}, nil
			}
			return s.erase(t, &protocol.EraseMessages{Messages: sent, Removal: &m.Removal}, loaded), nil
		},
	}), nil
}
