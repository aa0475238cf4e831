package voiceroom_test

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/voiceroom"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// A user who is timed out in the community is muted in its calls until that ends, also if the user
// joins later. The end of the timeout does not end a moderator's mute.
func TestTimeoutMutes(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour, EmptyTime: time.Hour})
	timeOutUntil := func(end time.Time) {
		t.Helper()
		_, err := w.db.Pool().Exec(t.Context(), `
			INSERT INTO community_timeout (id, community_id, user_id, expires_at) VALUES (gen_random_uuid(), '09000000-0000-0000-0000-000000000000', $1, $2)
			ON CONFLICT (community_id, user_id) DO UPDATE SET expires_at = excluded.expires_at`, alice, end)
		if err != nil {
			t.Fatal(err)
		}
		w.reconcile() // the channel sends this when rights change
	}
	wantMuted := func(is bool) {
		t.Helper()
		w.wantSetMuted(alice, is)
		w.wantEvent("voiceChannelUserUpdated")
		if v := w.users(); len(v) != 1 || v[0].IsServerMuted != is {
			t.Errorf("in the call: %+v, want muted %t", v, is)
		}
		if got := w.prepareToken(lounge, alice).Muted; got != is {
			t.Errorf("token is muted: %t, want %t", got, is)
		}
	}
	w.setParticipants(w.participant(alice, "PA_1", 1))
	w.reconcile()
	w.wantEvent("voiceChannelUserJoined")

	timeOutUntil(time.Now().Add(time.Hour))
	wantMuted(true)
	timeOutUntil(time.Now().Add(-time.Second)) // lifted
	wantMuted(false)
	timeOutUntil(time.Now().Add(time.Hour))
	wantMuted(true)
	timeOutUntil(time.Now().Add(100 * time.Millisecond)) // expires without a message to the room
	wantMuted(false)

	timeOutUntil(time.Now().Add(time.Hour))
	wantMuted(true)
	w.ask(&protocol.SetVoiceMuted{User: alice, Mute: true})
	timeOutUntil(time.Now().Add(-time.Second))
	w.ask(&protocol.SetVoiceMuted{User: alice, Mute: false})
	wantMuted(false)
	w.wantNoEvents() // muted all the time

	timeOutUntil(time.Now().Add(time.Hour))
	wantMuted(true)
	w.setParticipants()
	w.reconcile()
	w.wantEvent("voiceChannelUserLeft")
	w.setParticipants(w.participant(alice, "PA_2", 2)) // with a token from before the timeout
	w.reconcile()
	w.wantSetMuted(alice, true)
	w.wantEvent("voiceChannelUserJoined")

	if _, err := w.db.Pool().Exec(t.Context(), `UPDATE app_user SET role = 'OWNER' WHERE id = $1`, alice); err != nil {
		t.Fatal(err)
	}
	w.reconcile()
	wantMuted(false) // instance owners cannot be timed out
}
