package conversation

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Background jobs erase expired messages and the messages of erased accounts. There may be millions, too many for an event
// each. The first deletion starts an interval. After maxErasureEvents deletions in it, only messages in memory still get
// deletion events. For the rest, a single "gap" event at the end of the interval makes clients reload.
const (
	maxErasureEvents = 1000 // deletions with events of their own in one interval
	erasureInterval  = 30 * time.Second
)

// erasures counts the messages that were erased in the current interval.
type erasures struct {
	published int  // messages whose deletion had events of its own
	withheld  bool // further messages were deleted without events
}

// erasureTimer is the timer message that the actor receives at the end of an interval.
type erasureTimer struct{}

// eraseMessages deletes messages for a background job. After a failure, the job requests the same messages again.
func (s *State) eraseMessages(t turn.Turn, req *protocol.EraseMessages) (turn.Outcome, error) {
	if err := s.rules.CheckExists(); err != nil || len(req.Messages) == 0 {
		return turn.Outcome{}, err
	}
	var loaded storedMessages
	// Each message has a queue of requests, and this request joins only that of its first message. So another request may
	// load one of the other messages while erase deletes it. That is safe: wasDeleted (load.go) detects the outdated copy.
	return s.loadThenRun(loadJob{
		queue: queueKey{message: req.Messages[0]},
		load: func(ctx context.Context) (err error) {
			loaded, err = s.storage.messages(ctx, req.Messages)
			return err
		},
		run: func(t turn.Turn) (turn.Outcome, error) { return s.erase(t, req, loaded), nil },
	}), nil
}

// erase deletes messages from memory and Postgres. A message that is not in memory and was not loaded is already hidden
// from clients, for example by a moderator, so only its row is deleted. When erase deletes a thread reply, clients
// receive the new reply count only if the parent is in memory.
func (s *State) erase(t turn.Turn, req *protocol.EraseMessages, loaded storedMessages) turn.Outcome {
	out := turn.Outcome{
		OnStored:  s.storage.wakeNotice, // makes package notice withdraw the notifications about the messages
		OnRefused: stopActivation,
	}
	intervalWasRunning := s.erasures.published > 0
	for _, id := range req.Messages {
		wasInMemory := s.byID[id] != nil
		if e := s.findOrAdd(id, loaded[id]); e != nil { // adds the loaded copy to memory if the message is not there
			if req.Expired && (e.msg.Pinned || e.msg.ReplyCount > 0) {
				continue // pinned messages and messages with replies do not expire
			}
			s.removeWithReplies(e)
			if wasInMemory || s.erasures.published < maxErasureEvents {
				s.erasures.published++
				out.Events = append(out.Events, s.deletionEvents(t, e.msg)...)
			} else {
				s.erasures.withheld = true
			}
		}
		out.Rows = append(out.Rows, &persistence.DeleteNoticesRow{Message: id}, &persistence.DeleteMessageRow{ID: id, At: t.Now})
	}
	out.Rows = append(out.Rows, s.keepSeqRow(t)) // if the newest message was deleted, its seq must not be reused
	s.storage.pageCache.Clear()                  // any cached page may show a reply count that has changed
	if !intervalWasRunning && s.erasures.published > 0 {
		out.Timers = []turn.Timer{{After: erasureInterval, Msg: &erasureTimer{}}}
	}
	return out
}

// endErasureInterval publishes one "gap" event if any deletions of the interval had no events of their own.
func (s *State) endErasureInterval(t turn.Turn, _ *erasureTimer) (turn.Outcome, error) {
	var out turn.Outcome
	if s.erasures.withheld && !s.isDeleted() {
		gap := protocol.Gap{Messages: []string{}, Changes: []string{s.place.String()}} // deletions count as changes of this place
		out.Events = []protocol.Event{s.recordEvent(t, "gap", encode(gap))}
	}
	s.erasures = erasures{}
	return out, nil
}
