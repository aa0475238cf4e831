package servertest

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/service/gif/giftest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestGIFBecomesPreview searches a GIF on one node and sends it. A reader on the other node must get its preview, whose
// image only the readers of the message can download.
func TestGIFBecomesPreview(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 2, "--link-previews", "on", "--outbound-allow", "127.0.0.1", "--outbound-deny", "0.0.0.0/0,::/0",
		"--gif-api-url", giftest.Start(t), "--gif-api-key", giftest.Key, "--log-level", "debug")
	stage := newStage(t, database, nodes...)
	scene := stage.newScene(t, personaOf('m'))
	api := nodes[0].api().WithToken(scene.token)
	call := func(method, path string, body, reply any) {
		t.Helper()
		if err := api.Call(within(t), method, path, body, reply); err != nil {
			t.Fatal(err)
		}
	}
	var settings protocol.PublicSettings
	var page protocol.GIFPage
	call("GET", "/api/instance/settings/public", nil, &settings)
	call("GET", "/api/gifs/search?q=cat&limit=1", nil, &page)
	if !settings.GIFSearchEnabled || len(page.Results) != 1 {
		t.Fatalf("settings %+v, page %+v", settings, page)
	}
	found := page.Results[0]
	if res := fetch(t, "GET", nodes[1].url()+found.PreviewURL, ""); res.StatusCode != http.StatusOK || !strings.HasPrefix(res.body, "GIF") {
		t.Errorf("the small image: %d %.50q", res.StatusCode, res.body)
	}

	witness, stranger := stage.token(t, scene.id("witness"), newID()), stage.token(t, scene.id("stranger"), newID())
	reader := dialNative(t, nodes[1], witness)
	reader.awaitEvent("ready")
	nextUpdate := func() protocol.Message {
		var event struct{ Message protocol.Message }
		if err := json.Unmarshal(reader.awaitEvent("updateMessage").D, &event); err != nil {
			t.Fatal(err)
		}
		return event.Message
	}
	call("POST", "/api/messages", map[string]any{
		"channelId": scene.vars["general"], "attachments": []string{}, "spans": []any{map[string]any{"type": "PLAINTEXT", "text": found.URL}},
	}, nil)
	m := nextUpdate()
	if len(m.LinkPreviews) != 1 || m.Extra.Embeds[0].Image.Width != found.Width || len(m.Attachments) > 0 || m.EditedAt != nil {
		t.Fatalf("got %+v", m)
	}
	expectImage := func(token string, status int) {
		t.Helper()
		if res := fetch(t, "GET", nodes[1].url()+m.LinkPreviews[0].ImageURL, token); res.StatusCode != status {
			t.Errorf("the stored image: status %d, want %d", res.StatusCode, status)
		}
	}
	expectImage(witness, http.StatusOK)
	expectImage(stranger, http.StatusForbidden)

	call("DELETE", "/api/messages/"+m.ID.String()+"/link-previews", map[string]any{"link": found.URL}, nil)
	if after := nextUpdate(); len(after.LinkPreviews) > 0 {
		t.Errorf("after the removal: %+v", after.LinkPreviews)
	}
	expectImage(witness, http.StatusNotFound)

	for _, n := range nodes {
		n.mu.Lock()
		if slices.ContainsFunc(n.logs, func(line string) bool { return strings.Contains(line, giftest.Key) }) {
			t.Error("the log has the API key")
		}
		n.mu.Unlock()
	}
	expectCleanLogs(t, nodes...)
}
