package conversation

import (
	"context"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var errForwardNotEditable = protocol.BadRequest(protocol.ReasonForwardNotEditable, "A forwarded message cannot be edited")

// forwardMessage sends a copy of a message. The caller's node has checked that the caller can read the original.
func (s *State) forwardMessage(t turn.Turn, req protocol.ForwardMessage) (turn.Outcome, error) {
	if (req.ChannelID == nil) == (req.DirectMessageGroupID == nil) {
		return turn.Outcome{}, errNotOnePlace
	}
	spans, extra, err := rules.ForwardOf(req.Original)
	if err != nil {
		return turn.Outcome{}, err
	}
	forward := &draft{
		id: req.ID, nonce: req.Nonce, isDelayed: req.Delayed,
		spans: spans, extra: extra, forwardOf: req.Original.ID, needs: protocol.MessageForward.Permission,
	}
	for _, a := range req.Original.Attachments {
		forward.files = append(forward.files, a.ID)
	}
	return s.sendDraft(t, forward)
}

// allowAll lets the author attach all of the files, even those of other users. A forward shares those of its original.
func (f loadedFiles) allowAll() {
	for i := range f {
		f[i].Attachable = true
	}
}

// clearForwards deletes the content of forwards for a background job. After a failure, the job requests them again.
func (s *State) clearForwards(_ turn.Turn, req *protocol.ClearForwards) (turn.Outcome, error) {
	if len(req.Messages) == 0 {
		return turn.Outcome{}, nil
	}
	var loaded storedMessages
	var removed map[protocol.MessageID]*protocol.MessageExtra
	return s.loadThenRun(loadJob{
		reachesTrash: true,
		queue:        queueKey{message: req.Messages[0]},
		load: func(ctx context.Context) (err error) {
			if loaded, err = s.storage.messages(ctx, req.Messages); err == nil {
				removed, err = s.storage.db.RemovedExtras(ctx, req.Messages)
			}
			return err
		},
		run: func(t turn.Turn) (turn.Outcome, error) {
			out := turn.Outcome{OnRefused: stopActivation}
			for _, id := range req.Messages {
				// A forward that a moderator has removed isn't loaded, but Postgres still has its text.
				cleared := rules.ClearedForward(protocol.Message{ID: id, Extra: removed[id]})
				if e := s.findOrAdd(id, loaded[id]); e != nil {
					cleared = rules.ClearedForward(*e.msg)
					s.replaceMessage(e, &cleared, e.reactions)
					out.Events = append(out.Events, s.updateEvents(t, e)...)
				}
				out.Rows = append(out.Rows, &persistence.ClearedForwardRow{Message: &cleared, At: t.Now})
			}
			return out, nil
		},
	}), nil
}

// restoreForwards gives forwards their content back for a background job. It notifies no one.
func (s *State) restoreForwards(_ turn.Turn, req *protocol.RestoreForwards) (turn.Outcome, error) {
	if len(req.Messages) == 0 {
		return turn.Outcome{}, nil
	}
	var loaded storedMessages
	var contents []persistence.TrashedForward
	return s.loadThenRun(loadJob{
		queue: queueKey{message: req.Messages[0]},
		load: func(ctx context.Context) (err error) {
			if loaded, err = s.storage.messages(ctx, req.Messages); err == nil {
				contents, err = s.storage.db.TrashedForwards(ctx, req.Messages)
			}
			return err
		},
		run: func(t turn.Turn) (out turn.Outcome, _ error) {
			for _, c := range contents {
				e := s.findOrAdd(c.ID, loaded[c.ID])
				if e == nil || e.msg.Thread() != nil && e.msg.Thread().Emptied {
					continue
				}
				restored := rules.RestoredForward(*e.msg, c.Spans, c.Extra, c.Files)
				s.replaceMessage(e, &restored, e.reactions)
				out.Events = append(out.Events, s.updateEvents(t, e)...)
				out.Rows = append(out.Rows, &persistence.RestoredForwardRow{Message: &restored})
				out.OnRefused = stopActivation
			}
			return out, nil
		},
	}), nil
}
