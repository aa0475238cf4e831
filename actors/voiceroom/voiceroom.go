package voiceroom

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// assignNode ensures that s.node names a node with a usable media server. If it does not yet, Media.HostFor chooses one.
// prepare runs first, on another goroutine, and can fail the request. buildReply runs last and returns the reply.
func (s *State) assignNode(t turn.Turn, prepare func(context.Context) error, buildReply func(turn.Turn) (any, error)) (turn.Outcome, error) {
	if s.place.IsZero() { // the room belongs to no channel or group
		return turn.Outcome{}, protocol.ErrForbidden
	}
	s.emptySince = 0 // 0: the room does not count as empty, because somebody is about to join
	keepsNode := s.node != "" && s.cfg.Media.IsUsable(s.node)
	host := s.cfg.Media.HostFor(s.id, t.Node)
	return turn.Await(func(ctx context.Context) error {
		if err := prepare(ctx); err != nil || keepsNode {
			return err
		}
		return s.db.SetVoiceRoomNode(ctx, s.id, host)
	}, func(t turn.Turn) (turn.Outcome, error) {
		if !keepsNode {
			if s.node != "" { // as after an outage, the participants of the previous media server have to reconnect
				s.lastOutage = t.Now
			}
			s.node = host
		}
		nextReconciliation := s.schedule(t.Now, s.cfg.ReconcileInterval)
		reply, err := buildReply(t)
		return turn.Outcome{Reply: reply, Timers: nextReconciliation}, err
	})
}

// prepareToken creates a ticket and assigns the room to a media server. The caller makes the user's token from the reply.
func (s *State) prepareToken(t turn.Turn, m *protocol.PrepareVoiceRoom) (turn.Outcome, error) {
	var ticket protocol.AnyID
	var allowed []allowedUser
	return s.assignNode(t, func(ctx context.Context) (err error) {
		if ticket, err = s.db.VoiceTicket(ctx, m.User, s.id, m.Session, t.Now); err != nil {
			return err
		}
		allowed, err = s.authorize(ctx, []protocol.UserID{m.User}, nil /* check no tickets */)
		return err
	}, func(t turn.Turn) (any, error) {
		switch {
		case len(allowed) == 0:
			return nil, protocol.ErrForbidden
		case !s.seated(t.Now).admits(allowed[0]):
			return nil, errFull
		}
		grant := s.grantFor(allowed[0], t.Now)
		grant.Ticket = ticket
		return grant, nil
	})
}

// findNode replies with the node whose media server has the room. If the message names a connecting user, that user needs a
// valid ticket, a seat and the right to join. If the check itself fails, only a user who is in the call may reconnect.
func (s *State) findNode(t turn.Turn, m *protocol.AskVoiceNode) (turn.Outcome, error) {
	var allowed []allowedUser
	return s.assignNode(t, func(ctx context.Context) (err error) {
		if m.User.IsZero() { // a recording is about to start
			return nil
		}
		ctx, cancel := context.WithTimeout(ctx, participantTimeout)
		defer cancel()
		allowed, err = s.authorize(ctx, []protocol.UserID{m.User}, []protocol.AnyID{parseTicket(m.Ticket)})
		if err == nil && len(allowed) == 0 {
			return protocol.ErrForbidden
		}
		return nil
	}, func(t turn.Turn) (any, error) {
		switch {
		case m.User.IsZero():
			return &protocol.VoiceNode{ID: s.node}, nil
		case len(allowed) == 0:
			if blocked, ok := s.admitted.blocked[ticketHolder{m.User, m.Ticket}]; ok {
				return &protocol.VoiceNode{ID: s.node, Refused: &blocked}, nil
			}
			return nil, protocol.ErrUnavailable
		case !s.seated(t.Now).admits(allowed[0]):
			return nil, protocol.ErrForbidden
		}
		s.holdSeat(m.User, t.Now)
		return &protocol.VoiceNode{ID: s.node, Refused: new(s.grantFor(allowed[0], t.Now).Refused())}, nil
	})
}

// handleHint reacts to a hint with a reconciliation. It starts one at once if the user has left, or if permissions have
// changed (AskAtOnce). Otherwise it schedules one, unless clients already see the user in the call: then it checks the tracks.
func (s *State) handleHint(t turn.Turn, hint *protocol.VoiceHint) (turn.Outcome, error) {
	if hint.HasDeclined {
		s.noteResponse(hint.User, protocol.RingDeclined)
		return turn.Outcome{}, nil
	}
	sid, connected := s.connections[hint.User] // sid is "" if the user has no connection
	if hint.HasLeft {
		delete(s.seats, hint.User)
		if isByModerator := hint.Await; isByModerator {
			s.markLeaving(t, hint.User)
			return s.enforceNow(t), nil
		}
		if _, claimed := s.claims[hint.User]; !connected && !claimed { // the user was not in the call
			return turn.Outcome{}, nil
		}
		if s.hiddenOnce[hint.User] != sid || s.isUnconfirmed(hint.User) { // repeating it must not let a user listen unseen
			s.markLeaving(t, hint.User)
			s.hiddenOnce[hint.User] = sid
		}
		return s.reconcile(t), nil
	}
	if hint.HasJoined && s.isUnconfirmed(hint.User) { // the client says it has joined, but the media server does not
		s.addClaim(t, hint.User, "" /* metadata */)
	}
	if isShown := connected && !s.isLeaving(hint.User); isShown && !hint.AskAtOnce {
		return turn.Outcome{Timers: s.requestTrackCheck()}, nil
	}
	delete(s.leaving, sid) // undoes markLeaving, because the user is still there
	if hint.Await {
		return s.enforceNow(t), nil
	}
	if hint.AskAtOnce {
		return s.reconcile(t), nil
	}
	return turn.Outcome{Timers: s.schedule(t.Now, hintDelay)}, nil
}

// removeUser shows a user as left. The reconciliation that it starts removes the user's participant.
func (s *State) removeUser(t turn.Turn, m *protocol.RemoveFromCall) (turn.Outcome, error) {
	delete(s.seats, m.User)
	s.markLeaving(t, m.User)
	return s.reconcile(t, m.User /* to disconnect */), nil
}

// endCall ends the call and clears its mutes. The actor sends itself EndVoice after Config.EmptyTime without users.
func (s *State) endCall(_ turn.Turn, _ *protocol.EndVoice) (turn.Outcome, error) {
	if s.emptySince == 0 || len(s.users) > 0 { // somebody is about to join, or has joined since EndVoice was sent
		return turn.Outcome{}, nil
	}
	s.node = "" // cleared first, so that a reconciliation during the commit does not use the ended call's media server
	clear(s.muted)
	return turn.Await(func(ctx context.Context) error { return s.db.EndVoiceRoom(ctx, s.id) }, turn.ReplyWith(nil))
}
