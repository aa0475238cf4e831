package conversation

import (
	"context"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// Background jobs erase expired messages, and those of erased accounts and banned users. There may be millions, too many for
// an event each. So in an interval of 30 s, only the first 1000 deletions get events, and those of messages that were in memory.
// If there were other deletions, a single "gap" event at the end of the interval makes clients reload.
const (
	maxErasureEvents = 1000             // deletions with events of their own in one interval
	erasureInterval  = 30 * time.Second // the first deletion starts an interval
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
	if len(req.Messages) == 0 {
		return turn.Outcome{}, nil
	}
	var loaded storedMessages
	var isStopped bool
	needsParents := !req.Expired || s.rules.Forum() != nil // a post can lose its accepted answer
	return s.loadThenRun(loadJob{
		reachesTrash: true,
		// Only requests for the first message wait for this one. Requests for the others need not wait, because a
		// message that is deleted while they load it counts as not found.
		queue: queueKey{message: req.Messages[0]},
		load: func(ctx context.Context) (err error) {
			if isStopped, err = s.storage.isStopped(ctx, req.Removal); err != nil {
				return err
			}
			if loaded, err = s.storage.messages(ctx, req.Messages); err != nil || !needsParents {
				return err
			}
			return s.storage.addParents(ctx, loaded)
		},
		run: func(t turn.Turn) (turn.Outcome, error) {
			if isStopped {
				return turn.Outcome{}, errRemovalStopped
			}
			return s.erase(t, req, loaded), nil
		},
	}), nil
}

// erase deletes messages, or empties those that have replies. loaded lacks the messages that clients no longer
// see, such as those that a moderator has hidden. Their rows are deleted without events. When erase deletes a thread
// reply, clients receive the new reply count only if the parent is in memory or in loaded.
func (s *State) erase(t turn.Turn, req *protocol.EraseMessages, loaded storedMessages) turn.Outcome {
	out := turn.Outcome{
		OnStored:  s.storage.wakeNotice, // makes package notice withdraw the notifications about the messages
		OnRefused: stopActivation,
	}
	var deleted, published, unseen []*protocol.Message
	intervalWasRunning := s.erasures.published > 0
	r := s.continueRemoval(t, protocol.TrashedMessages, req.Removal)
	for _, id := range loaded.repliesFirst(req.Messages) {
		wasInMemory := s.byID[id] != nil
		if e := s.findWithParent(id, loaded); e != nil { // nil if the message is already hidden or deleted
			if req.Expired && (e.msg.Pinned && s.channel != nil || e.msg.ReplyCount > 0) {
				continue // the pins of channels and messages with replies do not expire
			}
			if e.msg.ReplyCount > 0 {
				s.emptyLoaded(t, &out, e, r, loaded, true /* erased */)
				continue
			}
			s.removeLoaded(e, loaded, r.time())
			deleted = append(deleted, e.msg)
			if wasInMemory || s.erasures.published < maxErasureEvents {
				s.erasures.published++
				out.Events, published = append(out.Events, s.deletionEventsForAll(t, e.msg)...), append(published, e.msg)
			} else {
				s.erasures.withheld = true
			}
			continue
		}
		unseen = append(unseen, &protocol.Message{ID: id})
		if r == nil {
			s.deleteQuotes(id, permanently) // the quotes of a removed message still name its author
		}
	}
	if req.Removal == nil || !req.Removal.OfThread {
		out.Events = append(out.Events, s.messagesDeletedEvents(published...)...)
	}
	out.Rows = append(out.Rows, s.deletionRows(t, r, slices.Concat(deleted, unseen)...)...)
	s.storage.pageCache.Clear() // any cached page may show a reply count that has changed
	s.updateFirstMessages(t, &out, r, loaded, deleted...)
	r.storeWith(&out)
	if !intervalWasRunning && s.erasures.published > 0 {
		out.Timers = []turn.Timer{{After: erasureInterval, Msg: &erasureTimer{}}}
	}
	return out
}

// endErasureInterval publishes one "gap" event if any deletions of the interval had no events of their own.
func (s *State) endErasureInterval(t turn.Turn, _ *erasureTimer) (turn.Outcome, error) {
	var out turn.Outcome
	if s.erasures.withheld {
		out.Events = s.gapEvents(t)
	}
	s.erasures = erasures{}
	return out, nil
}

// gapEvents makes clients load the conversation again.
func (s *State) gapEvents(t turn.Turn) []protocol.Event {
	if s.isDeleted() {
		return nil
	}
	// Both fields list places to reload: those with missed new messages, and those with missed changes such as deletions.
	gap := protocol.Gap{Messages: []string{}, Changes: []string{s.place.String()}}
	return []protocol.Event{s.recordEvent(t, protocol.EventGap.With(gap))}
}
