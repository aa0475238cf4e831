package servertest

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"image"
	"image/png"
	"io"
	"mime/multipart"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// hook is a webhook that the admin of a scene has created.
type hook struct {
	protocol.Webhook
	t     *testing.T
	scene *scene
	base  string // of the node that gets the requests of tools
}

func newHook(t *testing.T, scene *scene, channel, style string) *hook {
	t.Helper()
	h := &hook{t: t, scene: scene, base: scene.stage.nodes[len(scene.stage.nodes)-1].url()}
	h.asAdmin("POST", "/api/channels/"+scene.vars[channel]+"/webhooks", map[string]any{"name": "Hook", "style": style}, &h.Webhook)
	return h
}

func (h *hook) asAdmin(method, path string, body, reply any) {
	h.t.Helper()
	if err := h.scene.stage.nodes[0].api().WithToken(h.scene.token).Call(within(h.t), method, path, body, reply); err != nil {
		h.t.Fatalf("%s %s: %v", method, path, err)
	}
}

func (h *hook) settings() string {
	return "/api/channels/" + h.ChannelID.String() + "/webhooks/" + h.ID.String()
}
func (h *hook) path() string { return "/api/webhooks/" + h.ID.String() + "/" + h.Token }

// expect sends a request without a login, and returns the body of its response. A header has the form "Name: value".
func (h *hook) expect(status int, method, path, body string, header ...string) string {
	h.t.Helper()
	got := h.send(method, path, body, header...)
	if got.StatusCode != status {
		h.t.Fatalf("%s %s %.100s: got %d %s, want %d", method, path, body, got.StatusCode, got.body, status)
	}
	return got.body
}

func (h *hook) send(method, path, body string, header ...string) response {
	h.t.Helper()
	req, err := http.NewRequestWithContext(within(h.t), method, h.base+path, strings.NewReader(body))
	if err != nil {
		h.t.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded") // as curl labels anything
	for _, line := range header {
		name, value, _ := strings.Cut(line, ": ")
		req.Header.Set(name, value)
	}
	res, err := http.DefaultTransport.RoundTrip(req)
	if err != nil {
		h.t.Fatal(err)
	}
	defer res.Body.Close()
	text, _ := io.ReadAll(res.Body)
	return response{res, string(text)}
}

// messages returns those of the webhook's channel, the newest first.
func (h *hook) messages() []protocol.Message {
	h.t.Helper()
	var page protocol.MessagePage
	h.asAdmin("GET", "/api/messages/channel/"+h.ChannelID.String()+"?limit=100", nil, &page)
	return page.Messages
}

func (h *hook) deliveries() (list []protocol.WebhookDelivery) {
	h.t.Helper()
	h.asAdmin("GET", h.settings()+"/deliveries", nil, &list)
	return list
}

// idIn returns a numeric ID in one of Discord's objects.
func (h *hook) idIn(body, field string) string {
	h.t.Helper()
	var object map[string]any
	_ = json.Unmarshal([]byte(body), &object)
	id, _ := object[field].(string)
	if !regexp.MustCompile(`^\d{17,19}$`).MatchString(id) {
		h.t.Fatalf("no %s in %s", field, body)
	}
	return id
}

// describeHookMessage returns a message as payloads.txt describes it.
func describeHookMessage(m protocol.Message) string {
	var text string
	if m.Extra.Name != "Hook" {
		text = m.Extra.Name + ": "
	}
	for _, s := range m.Spans[:len(m.Spans)-m.Extra.FallbackSpans] {
		text += *s.Text
	}
	for _, e := range m.Extra.Embeds {
		parts := []string{fmt.Sprintf("#%06x", e.Color), e.Author, e.Title, e.URL, e.Description}
		for _, f := range e.Fields {
			parts = append(parts, f.Name+"="+f.Value)
		}
		parts = append(parts, protocol.ValueOr(e.Thumbnail, protocol.EmbedPicture{}).URL, e.Footer)
		if e.Time != nil {
			parts = append(parts, fmt.Sprint(e.Time.Time().Unix()))
		}
		text = strings.TrimSpace(text) + " {" + strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), " | ") + "}"
	}
	return strings.NewReplacer("\n", `\n`, "\r", `\r`).Replace(strings.TrimSpace(text))
}

// TestWebhookPayloads posts what real tools post, and checks the responses that they insist on.
func TestWebhookPayloads(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	h := newHook(t, sharedStage(t).newCommunity(t, personaOf('A')), "second", protocol.WebhookDiscord)
	cases, err := os.ReadFile("../../../httpapi/webhook/testdata/payloads.txt")
	if err != nil {
		t.Fatal(err)
	}
	count := 0
	for _, c := range strings.Split(string(cases), "\n\n")[1:] {
		lines := strings.Split(c, "\n")
		name, payload, want := lines[0], lines[1], lines[2]
		path, status, answer, format := h.path(), http.StatusNoContent, "", name[strings.LastIndex(name, " ")+1:]
		switch format {
		case "discord":
		case "slack":
			path, status, answer = path+"/slack", http.StatusOK, "ok"
		case "mattermost":
			path, status, answer = "/hooks/"+h.Token, http.StatusOK, "ok"
		default:
			path += "/github"
		}
		if got := h.expect(status, "POST", path, payload, "X-GitHub-Event: "+format); got != answer {
			t.Errorf("%s: the response is %q, want %q", name, got, answer)
		}
		got, messages := "nothing", h.messages()
		if len(messages) > count {
			got, count = describeHookMessage(messages[0]), len(messages)
			if m := messages[0]; m.AuthorID != nil || !m.Extra.Bot || m.Webhook == nil || m.Webhook.ID != h.ID {
				t.Errorf("%s: the sender is %v, %+v", name, m.AuthorID, m.Webhook)
			}
		}
		if got != want {
			t.Errorf("%s:\ngot  %s\nwant %s", name, got, want)
		}
	}
}

func smallPNG(t *testing.T) []byte {
	t.Helper()
	var picture bytes.Buffer
	if err := png.Encode(&picture, image.NewGray(image.Rect(0, 0, 2, 2))); err != nil {
		t.Fatal(err)
	}
	return picture.Bytes()
}

// TestWebhookFiles posts a picture as Grafana does, in a part without a name, and a file as Jenkins does.
func TestWebhookFiles(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	scene := sharedStage(t).newCommunity(t, personaOf('A'))
	h := newHook(t, scene, "private", protocol.WebhookDiscord)
	for _, part := range []string{"", "file"} {
		var body bytes.Buffer
		form := multipart.NewWriter(&body)
		_ = form.WriteField("payload_json", `{"embeds":[{"title":"Load","image":{"url":"attachment://graph.png"}}]}`)
		file, _ := form.CreateFormFile(part, "graph.png")
		_, _ = file.Write(smallPNG(t))
		_ = form.Close()
		var sent struct{ Attachments []struct{ URL string } }
		_ = json.Unmarshal([]byte(h.expect(200, "POST", h.path()+"?wait=true", body.String(), "Content-Type: "+form.FormDataContentType())), &sent)
		if len(sent.Attachments) != 1 || fetch(t, "GET", sent.Attachments[0].URL, "").StatusCode != http.StatusOK {
			t.Errorf("the reply has no working link: %+v", sent)
		}
		m := h.messages()[0]
		if len(m.Attachments) != 1 || !slices.Equal(m.Extra.Embeds[0].Files(), []protocol.FileID{m.Attachments[0].ID}) {
			t.Fatalf("the embed doesn't show the file: %+v, %+v", m.Attachments, m.Extra)
		}
		for user, want := range map[string]int{"witness": 200, "silenced": 403} { // only the first is in the channel
			if got := fetch(t, "GET", h.base+"/api/file/"+m.Attachments[0].ID.String(), scene.stage.token(t, scene.id(user), newID())); got.StatusCode != want {
				t.Errorf("%s gets the file with %d, want %d", user, got.StatusCode, want)
			}
		}
	}
}

// TestWebhookAsDiscord follows a status board, which edits its message, and a tool that changes its own webhook.
func TestWebhookAsDiscord(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	scene := sharedStage(t).newCommunity(t, personaOf('A'))
	h, other := newHook(t, scene, "second", protocol.WebhookDiscord), newHook(t, scene, "second", protocol.WebhookDiscord)
	id := h.idIn(h.expect(200, "GET", h.path(), ""), "id")
	numeric := "/api/v10/webhooks/" + id + "/" + h.Token
	sent := h.expect(200, "POST", numeric+"?wait=True", `{"content":"up","username":"Board"}`)
	if h.idIn(sent, "webhook_id") != id || !strings.Contains(sent, `"username":"Board"`) {
		t.Errorf("the message is %s", sent)
	}
	first := h.idIn(sent, "id")
	message := "/messages/" + first
	h.expect(200, "PATCH", numeric+message, `{"embeds":[{"title":"down"}]}`)
	if got := describeHookMessage(h.messages()[0]); got != "Board: up {#000000 | down}" {
		t.Errorf("after the edit: %s", got)
	}
	for _, method := range []string{"GET", "PATCH", "DELETE"} {
		h.expect(404, method, other.path()+message, `{"content":"mine"}`)
	}
	reply := h.expect(200, "POST", h.path()+"?wait=1&thread_id="+first, `{"content":"why"}`)
	h.expect(200, "GET", h.path()+"/messages/"+h.idIn(reply, "id")+"?thread_id="+first, "")
	if m := h.messages()[0]; m.ReplyCount != 1 {
		t.Errorf("%d replies", m.ReplyCount)
	}
	forum := newHook(t, scene, "forum", protocol.WebhookDiscord)
	h.expect(404, "POST", forum.path()+"?thread_id="+first, `{"content":"elsewhere"}`)
	post := h.expect(200, "POST", forum.path()+"?wait=true", `{"content":"text","thread_name":"Outage"}`)
	h.expect(204, "POST", forum.path()+"?thread_id="+h.idIn(post, "channel_id"), `{"content":"over"}`)
	if m := forum.messages()[0]; m.Thread().Name != "Outage" || m.ReplyCount != 1 {
		t.Errorf("the post is %+v with %d replies", m.Thread(), m.ReplyCount)
	}
	h.expect(204, "DELETE", "/api/v9/webhooks/"+id+"/"+h.Token+message, "")
	h.expect(404, "GET", numeric+message, "")

	h.expect(200, "PATCH", numeric, `{"name":"Renamed","avatar":"data:image/png;base64,`+base64.StdEncoding.EncodeToString(smallPNG(t))+`"}`)
	h.expect(204, "POST", numeric, `{"content":"`+strings.Repeat("long ", 5000)+`"}`)
	m := h.messages()[0]
	if m.Webhook.Name != "Renamed" || m.Webhook.AvatarURL == nil || fetch(t, "GET", h.base+*m.Webhook.AvatarURL, scene.token).StatusCode != http.StatusOK {
		t.Errorf("the sender is %+v", m.Webhook)
	}
	h.expect(204, "DELETE", numeric, "")
	if got := h.expect(404, "POST", numeric, `{"content":"late"}`); !strings.Contains(got, "10015") || len(h.messages()) != 2 { // one is emptied
		t.Errorf("after the deletion: %s", got)
	}
}

// TestWebhookRefusals checks the errors of each format, and that managers find them among the deliveries.
func TestWebhookRefusals(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	scene := sharedStage(t).newCommunity(t, personaOf('A'))
	h, other := newHook(t, scene, "second", protocol.WebhookDiscord), newHook(t, scene, "second", protocol.WebhookDiscord)
	foreign := "/api/webhooks/" + h.ID.String() + "/" + other.Token
	for _, c := range []struct {
		path, body string
		status     int
		want       string
		isRecorded bool
	}{
		{h.path(), `{"content":"","embeds":[{}]}`, 400, "50006", true},
		{h.path(), `{"text":"a"}`, 400, "add /slack", true},
		{h.path(), `{"attachments":[{"title":"a"}]}`, 400, "add /slack", true},
		{h.path(), `{"embeds":[{"title":[]}]}`, 400, `"errors":{"embeds":{"0":{"title":{"_errors"`, true},
		{h.path(), `{"content":`, 400, "50109", true},
		{h.path(), `{"content":"` + strings.Repeat("a", 1<<20) + `"}`, 413, "40005", true},
		{h.path() + "/slack", `{"channel":"a"}`, 400, "no_text", true},
		{h.path() + "/slack", `hello`, 400, "invalid_payload", true},
		{h.path() + "/github", `{}`, 400, "X-GitHub-Event", true},
		{foreign, `{"content":"a"}`, 401, "50027", false},
		{foreign + "/slack", `{"text":"a"}`, 403, "invalid_token", false},
		{"/hooks/" + h.Token + "0", `{"text":"a"}`, 404, "no_service", false},
		{"/api/webhooks/" + newID().String() + "/" + h.Token, `{"content":"a"}`, 404, "10015", false},
		{"/api/webhooks/%00/%00", `{"content":"a"}`, 404, "10015", false},
	} {
		before := len(h.deliveries())
		if got := h.expect(c.status, "POST", c.path, c.body); !strings.Contains(got, c.want) {
			t.Errorf("%.40s: got %s, want %s", c.body, got, c.want)
		}
		if list := h.deliveries(); (len(list) > before) != c.isRecorded || c.isRecorded && (list[0].Status != c.status || list[0].Detail == "") {
			t.Errorf("%.40s: the deliveries are %+v", c.body, list)
		}
	}
	for body, want := range map[string]string{
		`{"embeds":"x"}`: "Invalid Form Body. embeds: Must not be a JSON string.",
		`{"zen":"a"}`:    "Cannot send an empty message. The payload is an event from GitHub: add /github to the URL",
	} {
		h.expect(400, "POST", h.path(), body, "X-GitHub-Event: ping")
		if got := h.deliveries()[0].Detail; got != want {
			t.Errorf("%s: recorded %q, want %q", body, got, want)
		}
	}

	old := h.path()
	h.asAdmin("POST", h.settings()+"/token", nil, &h.Webhook)
	h.expect(401, "POST", old, `{"content":"a"}`)
	channel := "/api/channels/" + scene.vars["second"]
	h.asAdmin("PATCH", channel, map[string]any{"archived": true}, nil)
	h.expect(403, "POST", h.path(), `{"content":"a"}`)
	h.expect(410, "POST", h.path()+"/slack", `{"text":"a"}`)
	h.asAdmin("PATCH", channel, map[string]any{"archived": false, "slowmodeSeconds": 600}, nil)
	h.asAdmin("PUT", channel+"/overwrites", map[string]any{"preset": "READ_ONLY"}, nil)
	h.asAdmin("DELETE", "/api/membership/leave/"+scene.vars["community"], nil, nil)
	h.expect(204, "POST", h.path(), `{"content":"without its creator"}`)
	h.expect(204, "POST", h.path(), `{"content":"without slow mode"}`)
	scene.token = scene.stage.token(t, scene.id("founder"), newID())
	h.asAdmin("DELETE", channel, nil, nil)
	h.expect(404, "POST", h.path(), `{"content":"a"}`)
}

func TestWebhookFromGitHub(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	h := newHook(t, sharedStage(t).newCommunity(t, personaOf('A')), "second", protocol.WebhookDiscord)
	h.asAdmin("PATCH", h.settings(), map[string]any{"secret": "s3cret"}, nil)
	const body = `{"action":"started"}`
	deliver := func(status int, id, secret string) {
		t.Helper()
		mac := hmac.New(sha256.New, []byte(secret))
		mac.Write([]byte(body))
		h.expect(status, "POST", h.path()+"/github", body, "X-GitHub-Event: watch", "X-GitHub-Delivery: "+id,
			"X-Hub-Signature-256: sha256="+hex.EncodeToString(mac.Sum(nil)))
	}
	deliver(401, "1", "wrong")
	deliver(204, "1", "s3cret")
	deliver(204, "1", "s3cret")
	deliver(204, "2", "s3cret")
	h.expect(401, "POST", h.path(), `{"content":"unsigned"}`)
	h.expect(401, "DELETE", h.path(), "")
	if n := len(h.messages()); n != 2 {
		t.Errorf("%d messages, want one for each ID", n)
	}
}

func TestWebhookAsSemaphore(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	scene := sharedStage(t).newCommunity(t, personaOf('A'))
	h := &hook{t: t, scene: scene, base: scene.stage.nodes[0].url()}
	client := dialNative(t, scene.stage.nodes[1], scene.token)
	client.awaitEvent("ready")
	list := "/api/channels/" + scene.vars["second"] + "/webhooks"
	h.asAdmin("POST", list, map[string]any{"name": "CI", "avatarUrl": "https://ci.test/a.png"}, &h.Webhook)
	client.awaitEvent("webhookCreated")
	if h.URL != h.base+h.path() || !regexp.MustCompile(`^[0-9a-f]{64}$`).MatchString(h.Token) {
		t.Errorf("the URL is %s", h.URL)
	}
	if got := fetch(t, "GET", h.base+list, scene.token).body; strings.Contains(got, h.Token) || !strings.Contains(got, "https://ci.test/a.png") {
		t.Errorf("the list is %s", got)
	}
	got := h.expect(201, "POST", h.path(), `{"content":"*built* @here"}`)
	m := h.messages()[0]
	if got != `{"id":"`+m.ID.String()+`"}` || len(m.Spans) != 1 || !m.Spans[0].Literal || *m.Webhook != (protocol.MessageWebhook{ID: h.ID, Name: "CI"}) {
		t.Errorf("got %s for %+v", got, m)
	}
	h.expect(404, "POST", h.path()+"0", `{"content":"a"}`)
	h.expect(204, "POST", h.path()+"?wait=false", `{"content":"a"}`)
	h.asAdmin("POST", h.settings()+"/test", map[string]any{"text": "Test"}, nil)
	if d, m := h.deliveries()[0], h.messages()[0]; d.Format != protocol.DeliveryTest || *d.MessageID != m.ID || !m.IsFromWebhook(h.ID) {
		t.Errorf("the test is recorded as %+v, and has sent %+v", d, m)
	}
	h.asAdmin("DELETE", h.settings(), nil, nil)
	client.awaitEvent("webhookDeleted")
}

// TestWebhookMentions: @everyone notifies only once a manager has allowed it, and the notification names the webhook.
func TestWebhookMentions(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	scene := sharedStage(t).newCommunity(t, personaOf('A'))
	h := newHook(t, scene, "second", protocol.WebhookDiscord)
	h.expect(204, "POST", h.path()+"/github", `{"action":"opened","issue":{"body":"@everyone"}}`, "X-GitHub-Event: issues")
	h.expect(204, "POST", h.path(), `{"content":"@everyone early","allowed_mentions":{"parse":["everyone"]}}`)
	h.asAdmin("PATCH", h.settings(), map[string]any{"mentionsEveryone": true}, nil)
	h.expect(200, "POST", h.path()+"/slack", `{"text":"<!channel> fire","username":"Pager"}`)
	var page protocol.NotificationPage
	await(t, "a notification", func() bool {
		h.asAdmin("GET", "/api/notifications", nil, &page)
		return len(page.Notifications) > 0
	})
	messages := h.messages()
	if n := page.Notifications[0]; *n.MessageID != messages[0].ID || n.Author.Username != "Pager" || n.AuthorID != protocol.UserID(h.ID) {
		t.Errorf("the notification is %+v", n)
	}
	for _, m := range messages[1:] {
		if slices.ContainsFunc(m.Spans, func(s protocol.Span) bool { return !s.IsText() }) {
			t.Errorf("a mention in %+v", m.Spans)
		}
	}
}

func TestWebhookMentionsChannels(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	scene := sharedStage(t).newCommunity(t, personaOf('A'))
	h := newHook(t, scene, "second", protocol.WebhookDiscord)
	for channel, want := range map[string]string{"general": "#general", "private": protocol.PrivateChannelMention} {
		id := h.idIn(h.expect(200, "GET", newHook(t, scene, channel, protocol.WebhookDiscord).path(), ""), "channel_id")
		h.expect(204, "POST", h.path(), `{"content":"<#`+id+`>"}`)
		if m := h.messages()[0]; describeHookMessage(m) != want || m.Spans[0].ChannelID == nil {
			t.Errorf("got %q in %+v, want a mention %q", describeHookMessage(m), m.Spans, want)
		}
	}
}

// TestMatrixAsWebhook performs every row with the token of a webhook, which must count as no login.
func TestMatrixAsWebhook(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	scene := stage.newScene(t, personaOf('A'))
	token := newHook(t, scene, "general", protocol.WebhookDiscord).Token
	for _, r := range readMatrix(t) {
		if r.op.Public || r.op.Method == "" { // a socket refuses the token before any operation
			continue
		}
		if got := (call{r.op, scene.fill(t, r.request)}).send(t, stage.nodes[0], token); got.status != http.StatusUnauthorized && !r.op.Debug {
			t.Errorf("%s as a webhook: %s", r.name, got)
		}
	}
}

// TestWebhookLimitsAndLogs floods a webhook. The server must take a burst, keep few deliveries, and log no token.
func TestWebhookLimitsAndLogs(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url, "--rate-limits", "on", "--access-log", "all", "--log-level", "debug")
	h := newHook(t, newStage(t, url, n).newCommunity(t, personaOf('A')), "second", protocol.WebhookDiscord)
	h.expect(404, "POST", h.path()+"/mistyped", `{}`)
	h.expect(200, "POST", "/hooks/"+h.Token, `{"text":"a"}`)
	var last response
	accepted := 0
	for ; accepted < 1000; accepted++ {
		if last = h.send("POST", h.path()+"/github", `{}`, "X-GitHub-Event: unknown"); last.StatusCode != http.StatusNoContent {
			break
		}
	}
	if accepted < 99 || last.StatusCode != http.StatusTooManyRequests || last.Header.Get("Retry-After") == "" {
		t.Errorf("after %d requests: %d %s", accepted, last.StatusCode, last.body)
	}
	if list := h.deliveries(); len(list) != protocol.MaxWebhookDeliveries || list[0].Status != http.StatusTooManyRequests {
		t.Errorf("%d deliveries, the last is %+v", len(list), list[0])
	}
	if err := n.stop(); err != nil {
		t.Fatal(err)
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if log := strings.Join(n.logs, "\n"); strings.Contains(log, h.Token[len(protocol.WebhookTokenPrefix):]) || !strings.Contains(log, "/hooks/TOKEN") {
		t.Errorf("the log has the token, or lacks the requests:\n%.5000s", log)
	}
}
