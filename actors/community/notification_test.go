package community

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// A message that follows the reply must notify by the new state. A channel that doesn't answer must not fail the change.
func TestReplyWaitsUntilChannelsForgetListeners(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	channel := w.newChannel(admin, "lounge", protocol.ChannelText, public)
	member := w.newMember(admin, "bea")
	w.answer = func(turn.Ask) turn.Answer { return turn.Answer{Err: protocol.ErrNotConfirmed} }
	for name, change := range map[string]func() result{
		"a member's settings": func() result {
			return w.run(w.s.forwardToChannels(w.turn(protocol.Caller{}), &protocol.ListenersChanged{}))
		},
		"the default level": func() result {
			return w.run(w.s.updateCommunity(w.turn(admin), protocol.UpdateCommunity{DefaultNotificationLevel: new("all")}))
		},
		"the channel's name": func() result { return w.update(admin, protocol.UpdateChannel{ID: channel.ID, Name: new("hall")}) },
		"a new member":       func() result { return w.add(admin, w.newUser("cem")) },
		"a former server owner": func() result {
			return w.run(w.s.updateInstanceOwner(w.turn(protocol.Caller{}), &protocol.OwnerChanged{User: member.UserID}))
		},
	} {
		w.s.assumeAllChannelsCache()
		r := change()
		isAsked := slices.ContainsFunc(r.asks, func(a turn.Ask) bool {
			_, outdates := a.Msg.(*protocol.ListenersChanged)
			return outdates && a.ID == channel.ID.String()
		})
		if !isAsked || r.err != nil {
			t.Errorf("%s: the reply waited for the channel: %t, error: %v", name, isAsked, r.err)
		}
	}
}
