package dm

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// registerVoice registers the handlers of the operations about calls. They send requests to the voice room through s.call.
func registerVoice(k *turn.Kind[State]) {
	turn.On(k, protocol.VoiceTokenGroup, func(s *State, t turn.Turn, _ protocol.GetGroupVoiceToken) (turn.Outcome, error) {
		if err := s.CheckChange(t); err != nil { // fails if one of two members blocks the other
			return turn.Outcome{}, err
		}
		return s.call.RequestVoiceGrant(t), nil // the reply allows the caller to join the call
	})
	turn.On(k, protocol.VoiceListGroup, func(s *State, _ turn.Turn, _ protocol.ListGroupVoice) (turn.Outcome, error) {
		return s.call.AskVoiceRoom(&protocol.AskVoice{}, func(answer any) any { // converts the room's answer to the reply
			list := &protocol.GroupVoiceUsers{GroupID: s.id, Users: []protocol.VoiceUser{}}
			if v, ok := answer.(*protocol.VoiceView); ok && len(v.Users) > 0 { // nil would be null in JSON
				list.Users, list.Count = v.Users, len(v.Users)
			}
			return list
		}), nil
	})
	turn.On(k, protocol.VoiceRefreshGroup, func(s *State, t turn.Turn, _ protocol.RefreshGroupVoice) (turn.Outcome, error) {
		// A VoiceHint makes the voice room ask the media server soon whether the user is in the call.
		return s.call.AskVoiceRoom(&protocol.VoiceHint{User: t.Caller.UserID, HasJoined: true}, func(any) any {
			return &protocol.GroupVoiceNoted{Success: true, Message: "DM presence refreshed successfully", GroupID: s.id}
		}), nil
	})
	turn.On(k, protocol.VoiceLeaveGroup, func(s *State, t turn.Turn, _ protocol.LeaveGroupVoice) (turn.Outcome, error) {
		return s.call.AskVoiceRoom(&protocol.VoiceHint{User: t.Caller.UserID, HasLeft: true}, func(any) any { return &protocol.None{} }), nil
	})
	turn.On(k, protocol.VoiceDeafenGroup, func(s *State, t turn.Turn, req protocol.DeafenGroupVoice) (turn.Outcome, error) {
		return s.call.AskVoiceRoom(&protocol.SetDeafened{User: t.Caller.UserID, Deafened: req.IsDeafened}, func(any) any {
			return &protocol.GroupVoiceNoted{Success: true, Message: "Deafen state updated", GroupID: s.id}
		}), nil
	})
	turn.On(k, protocol.VoiceDeclineGroup, (*State).declineCall)
	turn.OnMessage(k, (*State).checkVoice)
}

// declineCall publishes to the members that the caller declines the call. Without a call, it only replies.
func (s *State) declineCall(t turn.Turn, _ protocol.DeclineGroupCall) (turn.Outcome, error) {
	out := turn.Outcome{Reply: &protocol.None{}}
	if s.call.MayBeRunning { // a call may be running
		e := protocol.CallDeclined{GroupID: s.id, UserID: t.Caller.UserID, IsGroup: s.group.IsGroup}
		out.Events = []protocol.Event{protocol.EventDMVoiceCallDeclined.With(e).To(protocol.GroupTopic(s.id))}
		if !s.group.IsGroup {
			ended := protocol.SemaphoreCallEnded.With(protocol.CallRef{GroupID: s.id})
			out.Events = append(out.Events, ended.To(protocol.GroupTopic(s.id)))
		}
		hint := &protocol.VoiceHint{User: t.Caller.UserID, HasDeclined: true}
		out.Messages = []turn.Message{{Kind: protocol.KindVoiceRoom, ID: s.id.String(), Msg: hint}}
	}
	return out, nil
}

// checkVoice answers the voice room, which asks which of m.Users are allowed in the call.
func (s *State) checkVoice(_ turn.Turn, m *protocol.CheckVoice) (turn.Outcome, error) {
	s.call.MayBeRunning = true // a call may be running, so notify the voice room when members leave or block each other
	allowed := &protocol.VoiceAllowed{}
	for _, u := range m.Users {
		if s.isMember(u) && !s.isBlocked() && s.checkPrivacy(u) == nil {
			allowed.Users = append(allowed.Users, u)
		}
	}
	return turn.Outcome{Reply: allowed}, nil
}

// checkClipTarget replies with an error if a user may not post a clip in this group now. A clip is a video that
// the user has cut from their recording of a call. Package service posts it on the user's behalf.
func (s *State) checkClipTarget(t turn.Turn, m *protocol.CheckClipTarget) (turn.Outcome, error) {
	t, err := s.asMember(t, m.User)
	if err != nil {
		return turn.Outcome{}, err
	}
	return turn.Outcome{}, s.conversation.CheckSend(t)
}

func (s *State) postClip(t turn.Turn, m *protocol.PostClip) (turn.Outcome, error) {
	t, err := s.asMember(t, m.User)
	if err != nil {
		return turn.Outcome{}, err
	}
	return s.conversation.PostClip(t, m)
}

// asMember returns the turn with the user as its caller. It fails if the user is not a member.
func (s *State) asMember(t turn.Turn, user protocol.UserID) (turn.Turn, error) {
	if !s.isMember(user) {
		return t, protocol.ErrClipNotInGroup
	}
	t.Caller = protocol.Caller{UserID: user}
	return t, nil
}
