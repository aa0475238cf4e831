package community

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// An instance owner reaches every channel that a request names, but searches only those that joining would open.
// Channels cache only what the roles allow, because a demotion does not invalidate their caches.
func TestInstanceOwnerInChannels(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	general, secret := w.s.channels[0], w.newChannel(admin, "secret", protocol.ChannelText, private)
	outsider, member := w.newInstanceOwner("olga"), w.newInstanceOwner("otto")
	w.exec(`UPDATE app_user SET role = 'OWNER' WHERE id IN ($1, $2)`, outsider.UserID, member.UserID)
	w.mustSucceed(w.add(admin, member))
	for _, owner := range []protocol.Caller{outsider, member} {
		w.mustSucceed(w.run(w.s.getChannel(w.turn(owner), protocol.GetChannel{ID: secret.ID})))
		r := w.mustSucceed(w.run(w.s.searchCommunity(w.turn(owner), protocol.SearchCommunity{CommunityID: w.s.id})))
		if got := r.reply.(*protocol.SearchGrant).Channels; !slices.Equal(got, []protocol.ChannelID{general.ID}) {
			t.Errorf("an instance owner searches %v", got)
		}
	}
	if a := w.askAccess(general.ID, member); a.Actions != memberActions {
		t.Errorf("the channel caches %v", a.Actions.Names())
	}
	demoted := protocol.Caller{UserID: member.UserID} // before the community has learned of it
	if got := w.s.callerActions(demoted); got != memberActions {
		t.Errorf("a former instance owner may %v", got.Names())
	}
}
