package community

import (
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestRoleOfListeners(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	for name, knowsSpeak := range map[string]bool{"Older": false, "Newer": true} {
		admin.UsesFlags = knowsSpeak
		created := w.mustSucceed(w.createRole(admin, name, "JOIN_CHANNEL", "CREATE_MESSAGE"))
		talkers := w.createCustomRole(name+" talkers", "JOIN_CHANNEL", "CREATE_MESSAGE", "SPEAK")
		changed := w.mustSucceed(w.updateRole(admin, talkers.ID, "", "JOIN_CHANNEL", "CREATE_MESSAGE"))
		for _, r := range []result{created, changed} {
			actions := protocol.ParseActionSet(r.reply.(*protocol.Role).Actions)
			if actions.Has(protocol.ActionSpeak) == knowsSpeak || !actions.Has(protocol.ActionCreatePoll) {
				t.Errorf("%s client: the role has %v", name, actions.Names())
			}
		}
	}
}
