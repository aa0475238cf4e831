package conversation

import (
	"cmp"
	"context"
	"reflect"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// restoreMessages restores one batch of an item in Postgres. It first evicts all messages, so that requests about old ones
// have to load them, and loads wait for the batch. New messages don't wait.
//
// Clients get one gap event at the end. So no one takes a restored message for a new one.
func (s *State) restoreMessages(t turn.Turn, req *protocol.RestoreMessages) (turn.Outcome, error) {
	s.evictAll()
	done := make(chan struct{})
	s.lastRestore = done
	return turn.AwaitResult(func(ctx context.Context) (more bool, err error) {
		defer close(done)
		if err := s.storage.flush(ctx); err != nil {
			return false, err
		}
		return s.storage.db.RestoreMessages(ctx, t.Lease, req.Item, restoredMessage)
	}, func(t turn.Turn, more bool) (turn.Outcome, error) {
		s.storage.pageCache.Clear()
		out := turn.Outcome{Reply: &protocol.RestoredTrashItem{Restoring: more}}
		if !more {
			out.Events = s.gapEvents(t)
		}
		return out, nil
	})
}

func (s *State) evictAll() {
	for id := range s.byID {
		s.removeEntry(id)
	}
	s.recent.evictedSeq = s.lastSeq
	s.dropFirstPages()
	clear(s.deletedDuringLoad) // the running loads start over
}

// restoredMessage merges saved parts into a message. A name or an answer from the meantime stays.
func restoredMessage(text persistence.RestoredText) protocol.Message {
	m := protocol.Message{ID: text.ID, Spans: text.Spans, Extra: text.Extra}
	thread, keepsThread := protocol.ValueOr(m.Thread(), protocol.NamedThread{}), m.Thread() != nil
	content, state, name := text.Parts[persistence.PartContent], text.Parts[persistence.PartState], text.Parts[persistence.PartName]
	if content != nil && (content.Thread == nil || !content.Thread.Emptied) { // otherwise only the author was left to remove
		m.Spans, m.Extra = content.Spans, content.Extra
		thread.Emptied = false
		keepsThread = content.Thread != nil
	}
	if state != nil {
		keepsThread = true
		was := state.Thread
		thread.Locked = thread.Locked || was.Locked
		if !thread.Solved && (was.AnswerID == nil || text.HasAnswer) {
			thread.Solved, thread.UntilReply, thread.AnswerID = was.Solved, was.UntilReply, was.AnswerID
		}
	}
	if name != nil && thread.Name == "" {
		thread = withName(thread, name.Thread)
	}
	if keepsThread || !reflect.ValueOf(thread).IsZero() {
		m = rules.WithThread(m, thread)
	} else {
		m = rules.WithoutThread(m)
	}
	if saved, own := cmp.Or(content, name, state), rules.OwnSpans(&m); saved != nil && saved.Fallback != nil && len(own) < len(m.Spans) {
		m.Spans[len(own)].ID = *saved.Fallback
	}
	return m
}
