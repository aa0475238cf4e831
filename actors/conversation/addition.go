package conversation

import (
	"context"
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// eraseAdditions removes reactions and thread names for a background job. After a failure, the job requests them again.
func (s *State) eraseAdditions(_ turn.Turn, req *protocol.EraseAdditions) (turn.Outcome, error) {
	if len(req.Additions) == 0 {
		return turn.Outcome{}, nil
	}
	byMessage := map[protocol.MessageID][]protocol.Addition{}
	kind := protocol.TrashedThreadName
	for _, a := range req.Additions {
		if a.Emoji != "" {
			kind = protocol.TrashedReactions
		}
		byMessage[a.Message] = append(byMessage[a.Message], a)
	}
	var loaded storedMessages
	var isStopped bool
	return s.loadThenRun(loadJob{
		reachesTrash: true,
		queue:        queueKey{message: req.Additions[0].Message}, // see eraseMessages
		load: func(ctx context.Context) (err error) {
			if isStopped, err = s.storage.isStopped(ctx, req.Removal); err != nil {
				return err
			}
			loaded, err = s.storage.messages(ctx, slices.Collect(maps.Keys(byMessage)))
			return err
		},
		run: func(t turn.Turn) (turn.Outcome, error) {
			if isStopped {
				return turn.Outcome{}, errRemovalStopped
			}
			r := s.continueRemoval(t, kind, req.Removal)
			out := turn.Outcome{ReplyWhenStored: true}
			for id, additions := range byMessage {
				if e := s.findOrAdd(id, loaded[id]); e != nil {
					s.eraseAdditionsTo(t, &out, e, r, additions)
				}
			}
			for _, a := range req.Additions {
				if a.Emoji != "" { // also on a hidden message, or the job would find the reaction again
					out.Rows = append(out.Rows, r.clearReactions(a.Message, a.Emoji, &a.User))
				}
			}
			r.storeWith(&out)
			if len(out.Rows) > 0 {
				out.OnRefused = stopActivation
			}
			return out, nil
		},
	}), nil
}

func (s *State) eraseAdditionsTo(t turn.Turn, out *turn.Outcome, e *entry, r *removal, additions []protocol.Addition) {
	remaining, removedEmoji := slices.Clone(e.reactions), ""
	for _, a := range additions {
		reaction := protocol.Reacted{Emoji: a.Emoji, User: a.User}
		if i := slices.Index(remaining, reaction); i >= 0 {
			remaining, removedEmoji = slices.Delete(remaining, i, i+1), a.Emoji
			out.Events = append(out.Events, s.reactionChangedEvents(e.msg, reaction, false /* added */)...)
		} else if a.Emoji == "" && threadName(e.msg) != "" && e.msg.ThreadNamer() == a.User {
			dropped := s.dropThreadName(t, e, r)
			out.Rows, out.Events = append(out.Rows, dropped.Rows...), append(out.Events, dropped.Events...)
		}
	}
	if removedEmoji != "" {
		s.setReactions(e, remaining)
		out.Events = append(out.Events, s.allReactionsEvent(t, e, removedEmoji, nil /* several users */))
	}
}
