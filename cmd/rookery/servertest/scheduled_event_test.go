package servertest

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

var distantEvening = protocol.Schedule{TimeZone: "UTC", Start: "2090-05-01T18:00", End: "2090-05-01T20:00"}

func TestScheduledEventFlow(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 2)
	stage := newStage(t, database, nodes...)
	scene := stage.newScene(t, personaOf('A'))
	community, voice := scene.vars["community"], scene.vars["voice"]
	admin := newSocketClient(t, "admin", scene.vars["me"], scene.token, nodes[0])
	member := newSocketClient(t, "member", scene.vars["target"], stage.token(t, scene.id("target"), newID()), nodes[1])
	events := "/api/events/community/" + community
	var e protocol.ShownEvent
	admin.call("POST", events, map[string]any{"name": "Quiz", "location": "Park", "schedule": distantEvening}, &e)
	member.awaitEvent("scheduledEventCreated", "Quiz")
	path := events + "/" + e.ID.String()
	member.call("PUT", path+"/interest", map[string]any{"isInterested": true}, nil)
	member.awaitEvent("scheduledEventInterest", e.ID.String())

	var staff protocol.Channel
	admin.call("POST", "/api/channels",
		map[string]any{"communityId": community, "name": "crew", "type": "VOICE", "isPrivate": true}, &staff)
	admin.call("PATCH", path, map[string]any{"channelId": staff.ID, "name": "Secret"}, nil)
	member.awaitEvent("scheduledEventDeleted", "Quiz")
	admin.call("PATCH", path, map[string]any{"location": "Beach", "name": "Picnic"}, nil)
	if slices.Contains(member.awaitEvent("scheduledEventCreated", "Picnic"), "scheduledEventUpdated") {
		t.Error("the member has received the hidden event")
	}
	if slices.Contains(admin.awaitEvent("scheduledEventUpdated", "Picnic"), "scheduledEventDeleted") {
		t.Error("the event was deleted for someone who still saw it")
	}

	expectAfterJob := func(backdated, status string) {
		t.Helper()
		stage.exec(t, `UPDATE scheduled_event SET `+backdated+` = now() - interval '10 minutes' WHERE id = $1`, e.ID)
		runJob(t, stage.db, "event.advance")
		if member.call("GET", path, nil, &e); e.Status != status {
			t.Fatalf("with an earlier %s, the event is %s, want %s", backdated, e.Status, status)
		}
		member.awaitEvent("scheduledEventUpdated", status)
	}
	expectAfterJob("starts_at", protocol.StatusActive)
	admin.call("POST", presencePath(voice, "join"), nil, nil)
	awaitCallers := func(want int) {
		await(t, "the call is stored", func() bool {
			var got int
			err := stage.db.QueryRow(within(t), `SELECT count(*) FROM voice_member WHERE room_id = $1`, voice).Scan(&got)
			return err == nil && got == want
		})
	}
	awaitCallers(1)
	admin.call("PATCH", path, map[string]any{"channelId": voice}, nil)
	expectAfterJob("updated_at", protocol.StatusActive)
	admin.call("POST", presencePath(voice, "leave"), nil, nil)
	awaitCallers(0)
	expectAfterJob("call_seen_at", protocol.StatusCompleted)
	expectCleanLogs(t, nodes...)
}

func TestScheduledEventGetsAutoModTimeout(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	scene := stage.newScene(t, personaOf('M'))
	stage.exec(t, `UPDATE automod_rule SET settings = settings || '{"enabled":true,"alert":true,"timeoutSeconds":600}' WHERE id = $1`,
		scene.id("autoModRule"))
	host := newSocketClient(t, "host", scene.vars["me"], scene.token, stage.nodes[0])
	body := map[string]any{"name": "Prize", "location": "https://example.com", "schedule": distantEvening}
	err := host.api.Call(within(t), "POST", "/api/events/community/"+scene.vars["community"], body, nil)
	if !failedWith(err, 403, "AutoMod") {
		t.Fatalf("got %v, want a block", err)
	}
	host.awaitEvent("userTimedOut", scene.vars["me"])
}
