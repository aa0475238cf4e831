package community

import (
	"bytes"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// A new activation invalidates all rights and corrects all topics if the earlier one ended before
// its changes were acknowledged.
func TestRedeliver(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	general := w.s.channels[0].ID
	secret, old := w.newChannel(admin, "secret", protocol.ChannelText, private).ID, w.newChannel(admin, "old", protocol.ChannelText, public).ID
	kicked, ina := w.newMember(admin, "kim"), w.newMember(admin, "ina")
	for _, target := range []protocol.Caller{kicked, ina} {
		w.exec(`INSERT INTO channel_membership (id, user_id, channel_id) VALUES (gen_random_uuid(), $1, $2)`, target.UserID, secret)
	}
	w.exec(`DELETE FROM membership WHERE user_id = $1`, kicked.UserID)
	w.exec(`UPDATE channel SET deleted_at = now() WHERE id = $1`, old)
	w.activate(w.s.id)

	r := w.run(w.s.redeliver(w.turn(protocol.Caller{})))
	invalidated := map[string]bool{}
	for _, a := range r.asks {
		m := a.Msg.(*protocol.AccessChanged)
		invalidated[a.ID] = m.Users == nil && m.Deleted == (a.ID == old.String())
	}
	if r.err != nil || len(invalidated) != 3 || !invalidated[general.String()] || !invalidated[secret.String()] || !invalidated[old.String()] {
		t.Errorf("invalidated %v: %+v", invalidated, r)
	}
	members := []protocol.UserID{admin.UserID, ina.UserID}
	want := []protocol.RemoveSockets{
		{Topics: []protocol.Topic{protocol.ChannelTopic(old)}},
		{Topics: []protocol.Topic{protocol.CommunityTopic(w.s.id)}, Keep: members, PublicChannels: channelTopics(w.s.channelIDs())},
	}
	if !slices.EqualFunc(r.removeSockets, want, func(a, b protocol.RemoveSockets) bool {
		slices.SortFunc(a.Keep, func(x, y protocol.UserID) int { return bytes.Compare(x[:], y[:]) })
		return slices.Equal(a.Topics, b.Topics) && slices.Equal(a.Keep, b.Keep) && slices.Equal(a.PublicChannels, b.PublicChannels)
	}) {
		t.Errorf("removed sockets from\n%v, want\n%v", r.removeSockets, want)
	}

	w.askAccess(general, ina)
	w.answer = func(turn.Ask) turn.Answer { return turn.Answer{Err: protocol.ErrDeadline} }
	wantError(t, w.run(w.s.redeliver(w.turn(protocol.Caller{}))).err, errUnacknowledged)
}
