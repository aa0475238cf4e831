package voiceroom

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	hintDelay        = 100 * time.Millisecond // from a client's hint to the reconciliation, so that hints are batched
	retryDelay       = 2 * time.Second        // after a reconciliation that has failed at least in part
	repeatDelay      = 10 * time.Millisecond  // before a reconciliation that was requested during the last one
	missingTolerance = time.Second            // how long a user whom the media server does not list is still shown

	reconcileTimeout   = 8 * time.Second // of a whole reconciliation
	listTimeout        = 3 * time.Second // of listing the participants; turn.CheckCalls must wait longer
	participantTimeout = 5 * time.Second // of checking the rights of one user
	enforceTimeout     = 2 * time.Second // of removing or muting one participant
	maxEnforcing       = 16              // participants that are removed or muted at the same time
)

func elapsed(now, then protocol.Instant) time.Duration {
	return time.Duration(now-then) * time.Millisecond
}

// reconciliation compares the users of a call with the participants of the media server. It runs outside the actor.
type reconciliation struct {
	room      State  // a copy of the actor's state at the start; authorize updates room.timeouts, and announceCall room.callMessage
	host      string // takes the room if it has no node, or has lost it
	startedAt protocol.Instant
	listedAt  time.Time
	toRemove  []protocol.UserID // users to disconnect, even if they have the right to stay

	listed  map[protocol.UserID]protocol.VoiceParticipant // each user's newest connection; a made-up one for a claim
	allowed map[protocol.UserID]protocol.VoiceUser        // who may stay; nil if that could not be checked
	blocked map[protocol.UserID]protocol.ActionSet        // what each user may not publish, by permissions or because of a mute
	extras  []string                                      // the identities for which isExtraConnection is true

	// Result: the users in the call, in the order of joining, and their properties.
	users        []protocol.VoiceUser
	connections  map[protocol.UserID]string // the media server's id (SID) of each user's connection
	deafened     map[protocol.UserID]bool
	missingSince map[protocol.UserID]protocol.Instant // users whom the media server does not list but who are still shown
	otherCalls   []persistence.OtherCall              // calls that newly joined users are still in, and must leave

	isReassigned   bool // the room was assigned to the media server of host
	noParticipants bool // the media server lists nobody or does not answer, so users with claims are in the call

	outage     error             // the media server did not answer
	err        error             // Postgres or the channel's actor did not answer, so there is no result
	enforceErr error             // a participant could not be removed, muted or unmuted
	messageErr error             // the message about the call of a group is out of date
	notRemoved []protocol.UserID // users of toRemove who may still be connected

	removals map[protocol.UserID]func() error // started by checkParticipants; a call waits for the result
}

// reconcile starts a reconciliation, which also disconnects the users in toRemove. If one is in progress, the new one waits.
func (s *State) reconcile(t turn.Turn, toRemove ...protocol.UserID) turn.Outcome {
	return s.reconcileThen(t, s.finishReconciliation, toRemove...)
}

func (s *State) reconcileThen(t turn.Turn, finish func(turn.Turn, *reconciliation) turn.Outcome, toRemove ...protocol.UserID) turn.Outcome {
	// A room with a node is reconciled even without media servers: its call may date from before a restart, and must end.
	if s.node == "" && (s.place.IsZero() || !s.cfg.Media.Configured()) { // there can be no call
		return turn.Outcome{}
	}
	s.toRemove = append(s.toRemove, toRemove...)
	if s.reconciling {
		s.repeat = true // makes scheduleNext start another one
		return turn.Outcome{}
	}
	maps.DeleteFunc(s.claims, func(_ protocol.UserID, c claim) bool { return elapsed(t.Now, c.at) > claimLifetime })
	r := s.newReconciliation(t)
	r.toRemove, r.notRemoved = s.toRemove, s.toRemove // nobody is removed yet; stays so if the reconciliation fails early
	s.reconciling, s.repeat, s.toRemove = true, false, nil
	return turn.Outcome{Task: func(ctx context.Context) (turn.Continuation, error) {
		ctx, cancel := context.WithTimeout(ctx, reconcileTimeout)
		defer cancel()
		r.err = r.run(ctx)
		return func(t turn.Turn) (turn.Outcome, error) { return finish(t, r), nil }, nil
	}}
}

func (s *State) newReconciliation(t turn.Turn) *reconciliation {
	if s.checks == s.finishedChecks {
		s.corrections = &sync.Map{}
	}
	s.checks++
	return &reconciliation{room: s.snapshot(), host: s.cfg.Media.HostFor(s.id, t.Node), startedAt: t.Now}
}

// snapshot returns a copy of the state that is safe to read while the actor changes its state.
func (s *State) snapshot() State {
	c := *s
	c.users = slices.Clone(s.users)
	c.connections, c.leaving, c.deafened = maps.Clone(s.connections), maps.Clone(s.leaving), maps.Clone(s.deafened)
	c.muted, c.timeouts, c.seats = maps.Clone(s.muted), maps.Clone(s.timeouts), maps.Clone(s.seats)
	c.claims, c.missingSince = maps.Clone(s.claims), maps.Clone(s.missingSince)
	return c
}

// run finds out who is in the call, removes and mutes participants, and stores the users. An error means: no result.
func (r *reconciliation) run(ctx context.Context) error {
	participants, err := r.participants(ctx)
	// Each node has its own media server, or all share an external one. During a call, the room is assigned to one node
	// (r.room.node) and uses that node's media server. The node may have left the cluster.
	nodeLeft := err == ErrNodeLost //nolint:errorlint // Media returns it unwrapped
	if !nodeLeft {
		r.outage = err
	}
	r.noParticipants = len(participants) == 0
	if r.noParticipants {
		for _, c := range r.room.claims {
			participants = append(participants, c.participant)
		}
	}
	// After a call, the room has no node. But with an old token, a user can still join it on an external media server.
	unassigned := r.outage == nil && r.room.node == "" && len(participants) > 0
	if nodeLeft || unassigned { // assign the room to r.host; an external media server stays the same
		if err := r.room.db.SetVoiceRoomNode(ctx, r.room.id, r.host); err != nil {
			return err
		}
		r.isReassigned = true
	}
	listedUsers := r.identify(participants)
	if err := r.authorize(ctx, listedUsers); err != nil {
		return err
	}
	if len(r.toRemove) > 0 && errors.Is(r.outage, ErrNodeUnreachable) { // they must stay stored, or a ban finds no call to wait for
		return r.outage
	}
	if r.outage == nil {
		r.enforceAll(ctx, listedUsers)
	}
	joined := r.addUsers(listedUsers)
	r.keepMissing()
	slices.SortFunc(r.users, func(a, b protocol.VoiceUser) int {
		return cmp.Or(cmp.Compare(a.JoinedAt, b.JoinedAt), slices.Compare(a.ID[:], b.ID[:]))
	})
	if err := r.store(ctx, joined); err != nil {
		return err
	}
	r.messageErr = r.announceCall(ctx)
	return nil
}

// participants lists the people in the room. It asks the media server of the room's node, or of r.host if there is none.
func (r *reconciliation) participants(ctx context.Context) ([]protocol.VoiceParticipant, error) {
	ctx, cancel := context.WithTimeout(ctx, listTimeout)
	defer cancel()
	r.listedAt = time.Now()
	return r.room.cfg.Media.Participants(ctx, cmp.Or(r.room.node, r.host), r.room.id.String())
}

// identify returns the users among the participants, and sets r.listed.
func (r *reconciliation) identify(participants []protocol.VoiceParticipant) (users []protocol.UserID) {
	r.listed = map[protocol.UserID]protocol.VoiceParticipant{}
	for _, p := range participants {
		parsed, err := protocol.ParseID[protocol.UserID](p.Identity)
		if err != nil { // not a user of this server
			if isExtraConnection(p.Identity) {
				r.extras = append(r.extras, p.Identity)
			}
			continue
		}
		id := parsed
		wasInCall := indexOf(r.room.users, id) >= 0
		if isConnecting := !p.Active; isConnecting && !wasInCall {
			continue
		}
		other, isDuplicate := r.listed[id]
		if !isDuplicate {
			users = append(users, id)
		}
		if !isDuplicate || p.JoinedAt >= other.JoinedAt { // the media server is about to close the older connection
			r.listed[id] = p
		}
	}
	return users
}

// authorize finds the users who may stay in the call, and reads until when they are timed out or muted.
func (r *reconciliation) authorize(ctx context.Context, users []protocol.UserID) error {
	var tickets []protocol.AnyID // nil: not checked
	if !r.noParticipants {       // otherwise the users have claims, which have no tickets
		for _, u := range users {
			tickets = append(tickets, parseTicket(r.listed[u].Ticket))
		}
	}
	list, err := r.checkParticipants(ctx, users, tickets)
	if err != nil {
		return err
	}
	r.allowed = map[protocol.UserID]protocol.VoiceUser{}
	r.blocked = map[protocol.UserID]protocol.ActionSet{}
	for _, p := range r.withinLimit(list) {
		r.room.timeouts[p.User.ID] = p.SilencedUntil
		r.blocked[p.User.ID] = r.room.grantFor(p, r.startedAt).Refused()
		disguised := r.listed[p.User.ID].Disguised // the media server checks only the source that a track claims
		evades := disguised.Without(r.blocked[p.User.ID]) != disguised
		if !evades && !slices.Contains(r.toRemove, p.User.ID) {
			r.allowed[p.User.ID] = p.User
		}
	}
	return nil
}

// enforceAll removes the participants who are not allowed, and corrects what the others may publish. It
// handles several at a time, so that a participant who cannot be reached does not delay the others.
func (r *reconciliation) enforceAll(ctx context.Context, users []protocol.UserID) {
	errs := make([]error, len(users))
	var all errgroup.Group
	all.SetLimit(maxEnforcing)
	for i, id := range users {
		_, stays := r.allowed[id]
		if stays && r.noParticipants { // a user who only has a claim has no connection to mute
			continue
		}
		all.Go(func() error {
			if removal, isStarted := r.removals[id]; isStarted {
				errs[i] = removal()
			} else {
				errs[i] = r.enforce(ctx, id, stays)
			}
			return nil
		})
	}
	_ = all.Wait() // the errors are in errs
	r.notRemoved = nil
	for i, err := range errs {
		if err != nil && slices.Contains(r.toRemove, users[i]) {
			r.notRemoved = append(r.notRemoved, users[i])
		}
	}
	r.enforceErr = errors.Join(append(errs, r.removeExtras(ctx))...)
}

// enforce corrects what a user who stays may publish, or removes a user who does not.
func (r *reconciliation) enforce(ctx context.Context, user protocol.UserID, stays bool) (err error) {
	defer panics.Recover(&err)
	ctx, cancel := context.WithTimeout(ctx, enforceTimeout)
	defer cancel()
	if stays {
		err = r.correct(ctx, user)
	} else {
		err = r.room.cfg.Media.Remove(ctx, cmp.Or(r.room.node, r.host), r.room.id.String(), user.String())
	}
	if err != nil {
		return fmt.Errorf("remove, mute or unmute participant %s: %w", user, err)
	}
	return nil
}

// addUsers adds the allowed users to the result, and returns the users who have newly joined and so must leave any other call.
func (r *reconciliation) addUsers(users []protocol.UserID) (joined []protocol.UserID) {
	r.connections, r.deafened = map[protocol.UserID]string{}, map[protocol.UserID]bool{}
	for _, id := range users {
		u, isAllowed := r.allowed[id]
		if !isAllowed {
			continue
		}
		participant := r.listed[id]
		r.connections[id], r.deafened[id] = participant.SID, u.IsDeafened || parseDeafened(participant.Metadata)
		hiddenUntil, saidLeft := r.room.leaving[participant.SID] // the client has said that the user left this connection
		if saidLeft && hiddenUntil > r.startedAt {
			continue
		}
		isSurelyHere := !saidLeft && !r.noParticipants // false if the user said that they left, or has only a claim
		u.JoinedAt = participant.JoinedAt
		if i := indexOf(r.room.users, id); i >= 0 {
			u.JoinedAt = r.room.users[i].JoinedAt
		} else if isSurelyHere { // otherwise the other call may be the newer one, and the user must stay in it
			joined = append(joined, id)
		}
		r.users = append(r.users, u)
	}
	return joined
}

// keepMissing adds the users whom the media server does not list any more but who might be reconnecting.
func (r *reconciliation) keepMissing() {
	r.missingSince = map[protocol.UserID]protocol.Instant{}
	for _, u := range r.room.users {
		conn := r.room.connections[u.ID]
		_, isListed := r.listed[u.ID]
		_, isLeaving := r.room.leaving[conn]
		since := cmp.Or(r.room.missingSince[u.ID], r.startedAt)
		if isListed || isLeaving || slices.Contains(r.toRemove, u.ID) || !r.isStillShown(since) {
			continue
		}
		r.connections[u.ID], r.missingSince[u.ID], r.deafened[u.ID] = conn, since, u.IsDeafened
		r.users = append(r.users, u)
	}
}

// isStillShown reports whether clients should still see a user whom the media server has stopped listing.
func (r *reconciliation) isStillShown(missingSince protocol.Instant) bool {
	if r.outage != nil {
		outageStart := cmp.Or(r.room.outageSince, r.startedAt) // outageSince is 0 if the outage has only just begun
		return elapsed(r.startedAt, outageStart) <= r.room.cfg.OutageTolerance
	}
	sinceOutage := elapsed(r.startedAt, r.room.lastOutage) // negative after the clock was set back
	isReconnecting := sinceOutage >= 0 && sinceOutage < r.room.cfg.ReconnectTime
	return isReconnecting || elapsed(r.startedAt, missingSince) < missingTolerance
}

func (r *reconciliation) store(ctx context.Context, joined []protocol.UserID) (err error) {
	if len(r.users) == 0 && len(r.room.users) == 0 && len(r.room.seats) == 0 { // the call was empty and still is
		return nil
	}
	r.otherCalls, err = r.room.db.StoreVoiceMembers(ctx, r.room.id, r.users, joined, r.room.expected(r.startedAt)...)
	return err
}

// finishReconciliation applies the result of a reconciliation, publishes the difference and schedules the next one.
func (s *State) finishReconciliation(t turn.Turn, completed *reconciliation) turn.Outcome {
	s.reconciling = false
	s.finishedChecks++
	if completed.outage == nil {
		s.outageSince = 0
	} else {
		s.outageSince, s.lastOutage = cmp.Or(s.outageSince, t.Now), t.Now
	}
	s.toRemove = append(s.toRemove, completed.notRemoved...) // the next reconciliation tries again
	users := s.users
	if completed.err == nil { // otherwise nothing changes: an outage of Postgres must not end calls
		users = s.applyResult(t, completed)
		s.updateSeats(users, t.Now)
	}
	s.admitted.record(completed, users)
	out := s.publish(t, users)
	for _, other := range completed.otherCalls {
		leave := &protocol.RemoveFromCall{User: other.User}
		out.Messages = append(out.Messages, turn.Message{Kind: protocol.KindVoiceRoom, ID: other.Room.String(), Msg: leave})
	}
	out.Timers = append(out.Timers, s.scheduleNext(t, completed)...)
	out.Timers = append(out.Timers, s.requestTrackCheckAfter(completed)...)
	return out
}

type reconcileTimer struct{ at protocol.Instant }

func (s *State) handleTimer(t turn.Turn, m *reconcileTimer) (turn.Outcome, error) {
	if m.at != s.nextAt { // another timer, for an earlier time, has replaced this one
		return turn.Outcome{}, nil
	}
	s.nextAt = 0
	return s.reconcile(t), nil
}

// schedule schedules a reconciliation, unless an earlier one is scheduled, which will itself schedule the next one.
func (s *State) schedule(now protocol.Instant, after time.Duration) []turn.Timer {
	at := now + protocol.Instant(after.Milliseconds())
	if isScheduled := s.nextAt != 0; isScheduled && s.nextAt <= at {
		return nil
	}
	s.nextAt = at
	return []turn.Timer{{After: after, Msg: &reconcileTimer{at}}}
}

// scheduleNext schedules the reconciliation after the completed one. If the call has been empty for Config.EmptyTime, it
// ends the call instead, unless another reconciliation was requested in the meantime.
func (s *State) scheduleNext(t turn.Turn, completed *reconciliation) []turn.Timer {
	err := errors.Join(completed.outage, completed.err, completed.enforceErr, completed.messageErr)
	switch {
	case s.repeat:
		return s.schedule(t.Now, repeatDelay)
	case err != nil:
		s.cfg.Log.Debug("a voice room is reconciled with the media server again soon", "room", s.id.String(), "error", err)
		return s.schedule(t.Now, min(s.cfg.ReconcileInterval, retryDelay))
	case len(s.connections) > 0: // somebody is in the call
		s.emptySince = 0
	case s.emptySince == 0: // the call has just become empty
		s.emptySince = t.Now
	case elapsed(t.Now, s.emptySince) > s.cfg.EmptyTime:
		if s.node == "" { // the call has ended already, so it has no media server
			return nil
		}
		return []turn.Timer{{Msg: &protocol.EndVoice{}}} // fires at once and ends the call
	}
	after := s.cfg.ReconcileInterval
	if len(s.missingSince) > 0 {
		after = min(after, missingTolerance)
	}
	// Reconcile when a user who left may be shown again, and when a timeout ends. applyResult has dropped older deadlines.
	for _, deadline := range slices.AppendSeq(slices.Collect(maps.Values(s.leaving)), maps.Values(s.timeouts)) {
		untilDeadline := time.Duration(deadline-t.Now) * time.Millisecond
		after = min(after, max(untilDeadline, 0))
	}
	return s.schedule(t.Now, after)
}
