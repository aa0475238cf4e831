package community

import (
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestAnnounceDefaultLevel(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	admin := w.newUser("ada")
	w.mustSucceed(w.run(w.s.createCommunity(w.turn(admin), protocol.CreateCommunity{Name: "Rowers"})))
	member := w.newMember(admin, "bob")
	setLevel := func(level string) result {
		return w.run(w.s.updateCommunity(w.turn(admin), protocol.UpdateCommunity{DefaultNotificationLevel: &level}))
	}
	expectInformed := func(step string, r result, want int) {
		t.Helper()
		informed := 0
		for _, m := range w.mustSucceed(r).messages {
			if _, isAboutLevel := m.Msg.(*protocol.AllMessagesMayNotify); isAboutLevel && m.Kind == protocol.KindUser {
				informed++
			}
		}
		if informed != want {
			t.Errorf("%s: %d members are informed, want %d", step, informed, want)
		}
	}
	expectInformed("all messages", setLevel(protocol.LevelAll), 2)
	expectInformed("only mentions", setLevel(protocol.LevelMentions), 0)
	w.exec(`WITH u AS (
			INSERT INTO app_user (id, username, password_hash)
			SELECT gen_random_uuid(), i, 'x' FROM generate_series(2, $2::int) AS i RETURNING id
		) INSERT INTO membership (id, user_id, community_id) SELECT id, id, $1 FROM u`, w.s.id, protocol.MaxNotifiedByDefault)
	w.reload()
	expectInformed("one member too many", setLevel(protocol.LevelAll), 0)
	expectInformed("back at the limit", w.leave(member), protocol.MaxNotifiedByDefault)
}
