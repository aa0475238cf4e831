package servertest

import (
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestStatusExpires has a status expire whose user has never been online. A friend from outside the community sees it.
func TestStatusExpires(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	it := newAccountTrashTest(t, sharedStage(t))
	for _, step := range []struct {
		request string
		expires bool
	}{
		{`{"status":"Lunch","statusSeconds":60}`, true},
		{`{"bio":"Hungry"}`, true},
		{`{"status":" Lunch "}`, true},
		{`{"status":"Dinner"}`, false},
		{`{"statusSeconds":60}`, true},
		{`{"statusSeconds":null}`, false},
		{`{"status":"","statusSeconds":60}`, false},
		{`{"status":"Sailing","statusSeconds":3600}`, true},
	} {
		if got := it.must("target", "profile.update", step.request); got.Get("statusExpiresAt").Exists() != step.expires {
			t.Errorf("after %s: %s", step.request, got.Raw)
		}
	}
	for _, seconds := range []string{"59", "2592001", "60.5", `"soon"`} {
		it.mustFail("target", "profile.update", `{"status":"Lost","statusSeconds":`+seconds+`}`, protocol.ReasonValidationFailed)
	}
	it.stage.exec(t, `INSERT INTO friendship (id, user_a_id, user_b_id, status) VALUES ($1, $2, $3, 'ACCEPTED')`,
		newID(), it.id("target"), it.id("owner"))
	readers := []*nativeClient{dialNative(t, it.stage.nodes[0], it.tokens["witness"]), dialNative(t, it.stage.nodes[1], it.tokens["owner"])}
	for _, reader := range readers {
		reader.awaitEvent("ready")
	}
	runJob(t, it.stage.db, "status.expire")
	it.expect(it.must("witness", "user.get", `{"id":"$target"}`), "status", "Sailing")

	it.stage.exec(t, `UPDATE app_user SET status_expires_at = now() - interval '1 second' WHERE id = $1`, it.id("target"))
	it.expect(it.must("witness", "user.get", `{"id":"$target"}`), "status", "")
	runJob(t, it.stage.db, "status.expire")
	for _, reader := range readers {
		event := gjson.ParseBytes(reader.awaitEvent(protocol.EventUserProfileUpdated.Name).D)
		it.expect(event, "userId", "$target", "status", "", "statusExpiresAt", "", "bio", "Hungry")
	}
	if !it.isTrue(`status IS NULL FROM app_user WHERE id = $1`, it.id("target")) {
		t.Error("the text is still stored")
	}
}
