package voiceroom_test

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/voiceroom"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestTracks checks that many hints cause one event and no query, and that a reconciliation notices changes without a hint.
func TestTracks(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour})
	a, b := w.earlyParticipant(alice, "a", 1), w.earlyParticipant(bob, "b", 2)
	a.Tracks.IsMuted = true
	w.setParticipants(a, b)
	w.users() // starts the actor
	w.wantEvent("voiceChannelUserJoined")
	w.wantEvent("voiceChannelUserJoined")
	if got := w.users()[0].Tracks; got != a.Tracks {
		t.Errorf("alice joined with %+v", got)
	}
	wantChanges := func(want ...protocol.VoiceParticipant) {
		t.Helper()
		var got protocol.VoiceTracksChanged
		if err := json.Unmarshal(w.wantEvent("voiceTracksChanged").Payload, &got); err != nil || len(got.Users) != len(want) {
			t.Fatalf("changes = %+v, %v, want %d", got, err, len(want))
		}
		for i, u := range got.Users {
			if u.ID.String() != want[i].Identity || u.Tracks != want[i].Tracks {
				t.Errorf("change = %+v, want %+v", u, want[i])
			}
		}
	}

	queries := w.db.Pool().Stat().AcquireCount()
	a.Tracks.IsMuted, b.Tracks.HasCamera = false, true
	w.setParticipants(a, b)
	for range 200 {
		w.ask(&protocol.VoiceHint{User: alice, HasJoined: true})
	}
	wantChanges(a, b)
	if added := w.db.Pool().Stat().AcquireCount() - queries; added != 0 {
		t.Errorf("the hints caused %d queries", added)
	}

	b.Tracks.IsStreaming = true
	w.setParticipants(a, b)
	w.reconcile()
	wantChanges(b)
	w.wantNoEvents()
}
