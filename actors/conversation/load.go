package conversation

import (
	"context"
	"log/slog"
	"slices"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
)

// loadJob is a request that needs data from Postgres before it can run.
//
// Example: alice edits a message that is not in memory. load reads it on another goroutine, while other requests go on.
// Then run changes it in a turn. If bob reacts to it in between, his request waits in the queue of this message.
type loadJob struct {
	queue  queueKey
	caller protocol.Caller
	needs  protocol.Action // permission to check again after the load, in case it was revoked; ActionNone (zero): none

	reachesTrash bool // the job also runs in a deleted channel, because that may be restored

	isLoaded    func() bool                             // reports whether load can be skipped; may be nil
	beforeLoad  func()                                  // runs in the turn that starts load; may be nil
	load        func(ctx context.Context) error         // runs outside of turns, so it must not touch mutable state
	run         func(t turn.Turn) (turn.Outcome, error) // handles the request in a turn, after the load
	onLoadError func(t turn.Turn) turn.Outcome          // runs instead of run when load failed; nil: the request fails

	ticket chan struct{} // what the queue holds for this job; closed when all earlier jobs have ended; set by loadThenRun
}

// queueKey identifies a queue of jobs. One of the fields is set.
type queueKey struct {
	message protocol.MessageID // requests that change this message
	author  protocol.UserID    // new messages of this author
	polls   bool               // requests about any poll
}

// loadThenRun appends a job to its queue. The returned outcome runs the job after all earlier jobs of the queue. If the wait
// times out, the job fails like a failed load.
func (s *State) loadThenRun(j loadJob) turn.Outcome {
	j.ticket = make(chan struct{})
	s.queues[j.queue] = append(s.queues[j.queue], j.ticket)
	if len(s.queues[j.queue]) == 1 {
		return s.startLoad(j) // no need to ask isLoaded: the handler has just found that data is missing
	}
	loadIfNeeded := func(t turn.Turn) (turn.Outcome, error) {
		if j.isLoaded != nil && j.isLoaded() {
			return s.runJob(t, j, nil /* no error */)
		}
		return s.startLoad(j), nil
	}
	return turn.Outcome{Task: func(ctx context.Context) (turn.Continuation, error) {
		select {
		case <-j.ticket:
			return s.afterRenewingAccess(j, loadIfNeeded), nil
		case <-ctx.Done():
			return func(t turn.Turn) (turn.Outcome, error) { return s.runJob(t, j, ctx.Err()) }, nil
		}
	}}
}

// startLoad returns an outcome that calls j.load on another goroutine, and then runJob in a turn. It waits for a batch that is
// being restored, and loads again if another has begun in the meantime.
func (s *State) startLoad(j loadJob) turn.Outcome {
	if j.beforeLoad != nil {
		j.beforeLoad()
	}
	restore := s.lastRestore
	return turn.Outcome{Task: func(ctx context.Context) (turn.Continuation, error) {
		if restore != nil {
			<-restore // its own timeout ends it
		}
		err := j.load(ctx) // not returned, because runJob must run in any case: later jobs wait for it
		return s.afterRenewingAccess(j, func(t turn.Turn) (turn.Outcome, error) {
			if err == nil && restore != s.lastRestore {
				return s.startLoad(j), nil
			}
			return s.runJob(t, j, err)
		}), nil
	}}
}

// afterRenewingAccess first asks for the caller's permissions again, if they were invalidated while the job waited.
// Otherwise a lockdown or a changed role would fail everyone's waiting requests. The job keeps its place in the queue.
func (s *State) afterRenewingAccess(j loadJob, next turn.Continuation) turn.Continuation {
	if j.needs == protocol.ActionNone {
		return next
	}
	return func(t turn.Turn) (turn.Outcome, error) {
		t.Caller = j.caller
		renewal := s.rules.RenewAccess(t)
		if renewal.Ask == nil {
			return next(t)
		}
		return turn.Outcome{Asks: []turn.Ask{*renewal.Ask}, OnAnswers: func(t turn.Turn, answers []turn.Answer) (turn.Outcome, error) {
			if answers[0].Err != nil {
				return s.runJob(t, j, answers[0].Err)
			}
			renewal.StoreAnswer(t, answers[0])
			return s.afterRenewingAccess(j, next)(t)
		}}, nil
	}
}

// runJob runs a job whose load has ended, or fails it if loadErr is not nil.
func (s *State) runJob(t turn.Turn, j loadJob, loadErr error) (turn.Outcome, error) {
	s.leaveQueue(j)
	defer func() {
		if len(s.queues) == 0 { // only running loads need the ids of deleted messages (see wasDeleted)
			clear(s.deletedDuringLoad)
		}
	}()
	t.Caller = j.caller // the turn after a load has no caller of its own
	if loadErr != nil {
		s.storage.log.Warn("could not load what a request needs, its caller may try again", "error", loadErr)
		if j.onLoadError != nil {
			return j.onLoadError(t), nil
		}
		return turn.Outcome{}, protocol.ErrUnavailable
	}
	if j.reachesTrash && s.channel != nil && s.isDeleted() {
		out, err := j.run(t)
		out.Events = nil
		return out, err
	}
	if err := s.checkStillAllowed(j.caller, j.needs); err != nil {
		return turn.Outcome{}, err
	}
	return j.run(t)
}

// leaveQueue removes a job from its queue. If it was the first, the next job continues in a later turn.
func (s *State) leaveQueue(j loadJob) {
	queue := s.queues[j.queue]
	switch position := slices.Index(queue, j.ticket); {
	case len(queue) == 1:
		delete(s.queues, j.queue)
	case position == 0:
		close(queue[1]) // the ticket of the next job
		s.queues[j.queue] = queue[1:]
	default: // its wait has timed out
		s.queues[j.queue] = slices.Delete(queue, position, position+1)
	}
}

// checkStillAllowed checks after a load that the caller still has a permission, and that the conversation still exists.
func (s *State) checkStillAllowed(c protocol.Caller, needs protocol.Action) error {
	if needs == protocol.ActionNone {
		return s.rules.CheckExists()
	}
	return s.rules.CheckStillAllowed(c, needs)
}

// availableEntry returns a message if it is in memory and no earlier request is queued for it. Otherwise it returns nil.
func (s *State) availableEntry(id protocol.MessageID) *entry {
	if s.queues[queueKey{message: id}] != nil {
		return nil
	}
	return s.byID[id]
}

// messageHandler handles a request about a message. e is nil if there is no such message.
type messageHandler func(t turn.Turn, e *entry) (turn.Outcome, error)

// withMessage calls run with a message, which it loads if necessary. After a load it checks the permission again.
func (s *State) withMessage(t turn.Turn, id protocol.MessageID, permission protocol.Action,
	run messageHandler) (turn.Outcome, error) {
	withoutFiles := func(t turn.Turn, e *entry, _ loadedFiles) (turn.Outcome, error) { return run(t, e) }
	return s.withMessageAndFiles(t, id, nil /* no files */, permission, withoutFiles)
}

// findOrAdd returns the message from memory. If it is not there, findOrAdd first adds the version that was loaded from
// Postgres. It returns nil if the load found nothing (stored is nil), or if the message was deleted during the load.
func (s *State) findOrAdd(id protocol.MessageID, stored *persistence.MessageWithReactions) *entry {
	if stored != nil && s.byID[id] == nil && !s.wasDeleted(&stored.Message) {
		s.refreshQuote(&stored.Message)
		s.addNotRecent(&entry{msg: &stored.Message, reactions: stored.UserReactions}) // adds it to s.byID, but not to s.recent
	}
	return s.byID[id]
}

// wasDeleted reports whether a loaded message, or its parent, was deleted while the load was running.
func (s *State) wasDeleted(m *protocol.Message) bool {
	_, isDeleted := s.deletedDuringLoad[m.ID]
	if m.ParentMessageID != nil && !isDeleted {
		_, isDeleted = s.deletedDuringLoad[*m.ParentMessageID]
	}
	return isDeleted
}

// reloadMessage replaces a message in memory by the version in Postgres, and publishes it.
func (s *State) reloadMessage(id protocol.MessageID) turn.Outcome {
	var stored *persistence.MessageWithReactions
	return s.loadThenRun(loadJob{
		queue: queueKey{message: id},
		load: func(ctx context.Context) (err error) {
			stored, err = s.storage.message(ctx, id)
			return err
		},
		run: func(t turn.Turn) (turn.Outcome, error) {
			e := s.findOrAdd(id, stored)
			if e == nil || stored == nil { // the message was deleted during the load, or Postgres does not have it
				s.removeEntry(id)
				s.deleteQuotes(id, permanently)
				events := []protocol.Event{s.messageDeletedEvent(t, id, nil /* lastSeq */)}
				if e != nil { // otherwise its deletion was published
					events = append(events, s.messagesDeletedEvents(e.msg)...)
				}
				return turn.Outcome{Events: events}, nil
			}
			s.refreshQuote(&stored.Message)
			s.replaceMessage(e, &stored.Message, stored.UserReactions)
			return turn.Outcome{Events: s.updateEvents(t, e)}, nil
		},
		// The message in memory may be wrong, so stop. The next activation loads the state again.
		onLoadError: func(turn.Turn) turn.Outcome { return turn.Outcome{Stop: true} },
	})
}

// storage reads from Postgres what is not in memory. Its methods first wait for queued rows, so never call them in a turn.
type storage struct {
	db     *persistence.DB
	writer *writebehind.Writer
	lease  persistence.Lease // identifies this activation
	place  protocol.Place
	log    *slog.Logger

	ask func(ctx context.Context, kind, id string, msg any) (any, error) // asks another actor

	pageCache  *persistence.CachedPages // encoded pages that were read from Postgres
	wakeNotice func()                   // wakes package notice, which adds and withdraws notifications; may be nil

	publishNotifications func(*protocol.AddedNotifications)
}

// flush waits until all queued rows of the conversation are stored.
func (st *storage) flush(ctx context.Context) error { return st.writer.Flush(ctx, st.lease) }

// message reads a message of the conversation, or returns nil when there is none.
func (st *storage) message(ctx context.Context, id protocol.MessageID) (*persistence.MessageWithReactions, error) {
	found, err := st.messages(ctx, []protocol.MessageID{id})
	return found[id], err
}

type storedMessages map[protocol.MessageID]*persistence.MessageWithReactions

// messages reads several messages. The result omits messages that do not exist or belong to another conversation.
func (st *storage) messages(ctx context.Context, ids []protocol.MessageID) (storedMessages, error) {
	if err := st.flush(ctx); err != nil {
		return nil, err
	}
	list, err := st.db.FindMessages(ctx, ids)
	if err != nil {
		return nil, err
	}
	found := make(storedMessages, len(list))
	for i := range list {
		if m := &list[i]; m.Place() == st.place {
			found[m.ID] = m
		}
	}
	return found, nil
}

// files reads files, and whether the author may attach them. The result omits only files that do not exist.
func (st *storage) files(ctx context.Context, ids []protocol.FileID, author protocol.UserID) (loadedFiles, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	if err := st.flush(ctx); err != nil { // a queued row may delete one of the files
		return nil, err
	}
	return st.db.StoredFiles(ctx, ids, author)
}
