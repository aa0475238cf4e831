package channel

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	beginReplayTimeout = 25 * time.Second // longer than a recording takes to start
	maxTrackIDLength   = 64               // bytes; the ids of the media server are shorter
)

// registerVoice registers the handlers for calls. A client reports that its user has joined the call, has left it, or is
// still in it (VoiceRefresh over HTTP, VoicePulse over a socket). The handlers pass each report to the voice room as a
// VoiceHint, which the voice room verifies with the media server.
func registerVoice(k *turn.Kind[State]) {
	turn.On(k, protocol.VoiceTokenGet, func(s *State, t turn.Turn, _ protocol.GetVoiceToken) (turn.Outcome, error) {
		if err := s.checkVoiceChannel(); err != nil {
			return turn.Outcome{}, err
		}
		return s.call.RequestLimitedGrant(t, s.blockedInCall(t.Caller, t.Now)), nil // package service makes the token from it
	})
	turn.On(k, protocol.VoiceList, (*State).listVoice)
	turn.On(k, protocol.VoiceJoin, func(s *State, t turn.Turn, _ protocol.JoinVoice) (turn.Outcome, error) {
		return s.askVoiceRoom(&protocol.VoiceHint{User: t.Caller.UserID, HasJoined: true},
			s.successReply("Voice presence registered"))
	})
	turn.On(k, protocol.VoiceLeave, func(s *State, t turn.Turn, _ protocol.LeaveVoice) (turn.Outcome, error) {
		return s.askVoiceRoom(&protocol.VoiceHint{User: t.Caller.UserID, HasLeft: true},
			s.successReply("Voice presence removed"))
	})
	turn.On(k, protocol.VoiceRefresh, func(s *State, t turn.Turn, _ protocol.RefreshVoice) (turn.Outcome, error) {
		return s.askVoiceRoom(&protocol.VoiceHint{User: t.Caller.UserID, HasJoined: true},
			s.successReply("Presence refreshed successfully"))
	})
	turn.On(k, protocol.VoicePulse, func(s *State, t turn.Turn, _ protocol.PulseVoice) (turn.Outcome, error) {
		return s.askVoiceRoom(&protocol.VoiceHint{User: t.Caller.UserID, HasJoined: true}, func(any) any {
			return &protocol.VoicePulsed{Success: true, ChannelID: s.id}
		})
	})
	turn.On(k, protocol.VoiceDeafen, func(s *State, t turn.Turn, req protocol.DeafenVoice) (turn.Outcome, error) {
		return s.askVoiceRoom(&protocol.SetDeafened{User: t.Caller.UserID, Deafened: req.IsDeafened},
			s.successReply(fmt.Sprintf("Deafen state updated to %t", req.IsDeafened)))
	})
	turn.On(k, protocol.VoiceMute, (*State).muteVoice)
	turn.On(k, protocol.VoiceRaiseHand, (*State).raiseHand)
	turn.On(k, protocol.VoiceSetSpeaker, (*State).setSpeaker)
	turn.OnMessage(k, (*State).checkVoice)
}

// askVoiceRoom sends msg to the voice room and replies with convert(answer). It fails unless this is a voice channel.
func (s *State) askVoiceRoom(msg any, convert func(answer any) any) (turn.Outcome, error) {
	if err := s.checkVoiceChannel(); err != nil {
		return turn.Outcome{}, err
	}
	return s.call.AskVoiceRoom(msg, convert), nil
}

func (s *State) checkVoiceChannel() error {
	if err := s.CheckExists(); err != nil {
		return err
	}
	if !s.settings.Voice {
		return protocol.ErrNotVoiceChannel
	}
	return nil
}

// successReply returns the convert function for operations that need only a success from the voice room, and no data.
func (s *State) successReply(text string) func(any) any {
	return func(any) any { return &protocol.VoiceNoted{Success: true, Message: text, ChannelID: s.id} }
}

// listVoice replies with the participants of the call. In a text channel the list is empty.
func (s *State) listVoice(turn.Turn, protocol.ListVoice) (turn.Outcome, error) {
	if err := s.CheckExists(); err != nil {
		return turn.Outcome{}, err
	}
	list := &protocol.ChannelVoiceUsers{ChannelID: s.id, Users: []protocol.VoiceUser{}}
	if !s.settings.Voice {
		return turn.Outcome{Reply: list}, nil
	}
	return s.call.AskVoiceRoom(&protocol.AskVoice{}, func(answer any) any {
		if v, ok := answer.(*protocol.VoiceView); ok && len(v.Users) > 0 { // nil would be null in JSON
			list.Users, list.Count = v.Users, len(v.Users)
		}
		return list
	}), nil
}

// checkVoice answers the voice room, which asks which of the given users are allowed in the call.
func (s *State) checkVoice(t turn.Turn, request *protocol.CheckVoice) (turn.Outcome, error) {
	s.call.MayBeRunning = true // a call may be running, so notify the voice room from now on when permissions change
	isInstanceOwner := func(u protocol.UserID) bool { return slices.Contains(request.Owners, u) }
	ordinaryUsers := slices.DeleteFunc(slices.Clone(request.Users), isInstanceOwner)
	return s.withAccess(t, ordinaryUsers, func(t turn.Turn) (turn.Outcome, error) { // runs once their permissions are cached
		allowed := &protocol.VoiceAllowed{UserLimit: s.settings.UserLimit}
		if s.settings.NotFound || !s.settings.Voice { // a deleted channel or a text channel: nobody is allowed
			return turn.Outcome{Reply: allowed}, nil
		}
		for _, u := range request.Users {
			c := protocol.Caller{UserID: u, Owner: isInstanceOwner(u)}
			if !s.ActionsOf(c).Has(protocol.ActionJoinChannel) {
				continue
			}
			allowed.Users, allowed.Blocked = append(allowed.Users, u), append(allowed.Blocked, s.blockedInCall(c, t.Now))
			if s.isAudience(c, t.Now) {
				allowed.Audience = append(allowed.Audience, u)
			}
			if s.ActionsOf(c).Has(protocol.ActionMoveParticipant) {
				allowed.Movers = append(allowed.Movers, u)
			}
		}
		return turn.Outcome{Reply: allowed}, nil
	})
}

// blockedInCall returns what the media server must refuse a user whose permissions are cached.
func (s *State) blockedInCall(c protocol.Caller, now protocol.Instant) protocol.ActionSet {
	if a := s.access.users[c.UserID]; a != nil && !c.Owner && a.TimeoutUntil > now {
		return protocol.PublishingActions
	}
	return protocol.PublishingActions.Without(s.ActionsOf(c))
}

// startReplay starts recording the caller's screen share in this channel. Each user has an actor for that (KindReplay).
func (s *State) startReplay(t turn.Turn, req protocol.StartReplay) (turn.Outcome, error) {
	if err := s.checkVoiceChannel(); err != nil {
		return turn.Outcome{}, err
	}
	switch {
	case !s.ActionsOf(t.Caller).Has(protocol.ActionCaptureReplay): // authorize has checked only ActionJoinChannel
		return turn.Outcome{}, protocol.ErrForbidden
	case req.RoomName != "" && req.RoomName != s.id.String():
		return turn.Outcome{}, protocol.BadRequest(protocol.ReasonBadRequest, "roomName must be the id of the channel")
	}
	request := &protocol.BeginReplay{Channel: s.id, Community: s.settings.Community, Video: req.Video}
	if req.Audio != nil { // Video and Audio are the ids of the tracks to record
		request.Audio = *req.Audio
	}
	if request.Video == "" || max(len(request.Video), len(request.Audio)) > maxTrackIDLength {
		return turn.Outcome{}, protocol.ErrReplayStart
	}
	return turn.Outcome{
		Asks: []turn.Ask{{Kind: protocol.KindReplay, ID: t.Caller.UserID.String(), Msg: request, Timeout: beginReplayTimeout}},
		OnAnswers: func(_ turn.Turn, answers []turn.Answer) (turn.Outcome, error) {
			return turn.Outcome{Reply: answers[0].Reply}, answers[0].Err
		},
	}, nil
}

// checkClipTarget replies with an error if a user may not post a clip in this channel now.
func (s *State) checkClipTarget(t turn.Turn, m *protocol.CheckClipTarget) (turn.Outcome, error) {
	return s.runAsPoster(t, protocol.Caller{UserID: m.User, Owner: m.Owner}, func(t turn.Turn) (turn.Outcome, error) {
		return turn.Outcome{}, cmp.Or(s.conversation.CheckSend(t), s.CheckAttach(t.Caller), s.conversation.CheckUntagged(t.Caller))
	})
}

func (s *State) postClip(t turn.Turn, m *protocol.PostClip) (turn.Outcome, error) {
	return s.runAsPoster(t, protocol.Caller{UserID: m.User, Owner: m.Owner}, func(t turn.Turn) (turn.Outcome, error) {
		return s.conversation.PostClip(t, m)
	})
}

// runAsPoster calls run with the user as the turn's Caller. If the user may not send messages here, it returns an error
// that says why. To post a clip, even an instance owner must be a member of the community.
func (s *State) runAsPoster(t turn.Turn, user protocol.Caller, run turn.Continuation) (turn.Outcome, error) {
	return s.withAccess(t, []protocol.UserID{user.UserID}, func(t turn.Turn) (turn.Outcome, error) {
		t.Caller = user
		if s.settings.NotFound {
			return turn.Outcome{}, protocol.ErrNoClipChannel
		}
		access := s.access.users[user.UserID]
		switch {
		case !access.Member:
			return turn.Outcome{}, protocol.ErrClipNotMember
		case !user.Owner && s.settings.Private && access.Actions.IsEmpty(): // only members of a private channel have actions there
			return turn.Outcome{}, protocol.ErrClipPrivate
		case !user.Owner && !access.Actions.Has(protocol.MessageSend.Permission):
			return turn.Outcome{}, rules.CheckAccess(&access.Access, protocol.MessageSend.Permission)
		case access.lacksScreen():
			return s.fetchScreen(user, access, func(t turn.Turn) (turn.Outcome, error) { return s.runAsPoster(t, user, run) }), nil
		}
		return run(t)
	})
}
