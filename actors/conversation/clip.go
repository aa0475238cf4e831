package conversation

import (
	"context"
	"fmt"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// PostClip sends a message with a clip, a video cut from the caller's recording of a call. The actor must first check that
// t.Caller may write here. Without a caption, the message is automatic: it notifies nobody, and does not count as read by
// its author.
func (s *State) PostClip(t turn.Turn, m *protocol.PostClip) (turn.Outcome, error) {
	if err := s.rules.CheckExists(); err != nil {
		return turn.Outcome{}, err
	}
	author := t.Caller.UserID
	var clip *persistence.ClipToPost
	return s.loadThenRun(loadJob{
		queue:  queueKey{author: author}, // waits for the author's earlier messages, so that they keep their order
		caller: t.Caller,
		needs:  protocol.MessageSend.Permission, // this permission is checked again after the load
		load: func(ctx context.Context) (err error) {
			clip, err = s.storage.db.ClipToPost(ctx, m.Clip, author)
			return err
		},
		run: func(t turn.Turn) (turn.Outcome, error) {
			if clip == nil { // it does not exist, or belongs to another user
				return turn.Outcome{}, protocol.ErrNoClip
			}
			spans := []protocol.SpanInput{{Type: protocol.SpanPlaintext, Text: new(protocol.ValueOr(m.Caption, clipText(clip)))}}
			return s.acceptDraft(t, &draft{
				needs: protocol.MessageSend.Permission, answer: &protocol.ClipPosted{Message: m.Message},
				id: m.Message, spans: spans, files: []protocol.FileID{clip.File.ID}, automatic: m.Caption == nil,
				loadedFiles: loadedFiles{{Attachment: clip.File, Attachable: true}}, // the author may attach their own clip
			}, nil /* no parent */)
		},
	}), nil
}

// clipText returns the text of a message that shows a clip without a caption. Semaphore clients recognize the message by it.
func clipText(c *persistence.ClipToPost) string {
	const mib = 1 << 20
	return fmt.Sprintf("Replay clip - %ds (%dMB)", c.Seconds, max(1, (c.File.Size+mib/2)/mib)) // the nearest MB, at least 1
}
