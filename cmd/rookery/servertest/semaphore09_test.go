package servertest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// semaphore09 has a community on two nodes. Its member alice also uses a client of Semaphore Chat 0.9, which the test
// imitates with the stock Socket.IO client. All other clients write and read Markdown.
type semaphore09 struct {
	*notificationTest
	sockets       *driver
	device, token string
}

func TestSemaphore09Client(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := &semaphore09{notificationTest: newNotificationTest(t, pgtest.URL(t)), sockets: startDriver(t), device: newID().String()}
	s.token = s.logIn("X-Device-Id: " + s.device).AccessToken
	if r := s.sockets.do(map[string]any{"op": "connect", "sock": "0.9", "url": s.nodes[0].url(), "token": s.token, "protocol": 2}); !r.OK {
		t.Fatal(r.Error)
	}
	s.listsMembers()
	s.writesFlags()
	s.readsMarkdownAsFlags()
	s.retriesSends()
	s.usesNewRoutes()
	s.keepsHiddenChannelsHidden()
	s.logsIn()
	s.endsSession()
	expectCleanLogs(t, s.nodes...)
}

// request sends JSON with headers such as "Name: value". Without headers, it is a request of the 0.9 client.
func (s *semaphore09) request(wantStatus int, route, body string, reply any, headers ...string) http.Header {
	s.t.Helper()
	method, path, _ := strings.Cut(route, " ")
	req, _ := http.NewRequestWithContext(within(s.t), method, s.nodes[0].url()+"/api"+path, strings.NewReader(body))
	req.Header.Set("Content-Type", "application/json")
	if len(headers) == 0 {
		headers = []string{"Authorization: Bearer " + s.token}
	}
	for _, header := range headers {
		name, value, _ := strings.Cut(header, ": ")
		req.Header.Set(name, value)
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		s.t.Fatal(err)
	}
	defer res.Body.Close()
	text, _ := io.ReadAll(res.Body)
	if res.StatusCode != wantStatus || (reply != nil && json.Unmarshal(text, reply) != nil) {
		s.t.Fatalf("%s: got %d %s, want %d", route, res.StatusCode, text, wantStatus)
	}
	return res.Header
}

const loginOfAlice = `{"username":"alice","password":"` + load.Password + `"}`

func (s *semaphore09) logIn(headers ...string) (tokens protocol.Tokens) {
	s.t.Helper()
	s.request(200, "POST /auth/login", loginOfAlice, &tokens, headers...)
	return tokens
}

type typedAck struct {
	OK        bool
	MessageID string
	Error     struct {
		ErrorCode, Message string
		Retryable          bool
		RetryAfterMs       int
	}
}

// send emits a message as the client does. place is a field such as "channelId":"…".
func (s *semaphore09) send(event, place, nonce, spans string) (ack typedAck) {
	s.t.Helper()
	body := `{` + place + `,"authorId":"` + s.alice.id + `","spans":[` + spans + `],"attachments":[],"pendingAttachments":0,
		"reactions":[],"sentAt":"2026-01-01T00:00:00.000Z","clientNonce":"` + nonce + `"}`
	if r := s.sockets.ask("0.9", event, json.RawMessage(body)); json.Unmarshal(r.Ack, &ack) != nil || ack.OK == (ack.Error.Message != "") {
		s.t.Fatalf("%s got the acknowledgement %s", event, r.Ack)
	}
	return ack
}

func inChannel(id string) string { return `"channelId":"` + id + `"` }

// expectSpans compares the spans of a message, without their IDs and null fields.
func (s *semaphore09) expectSpans(what string, m protocol.Message, want string) {
	s.t.Helper()
	var got, wanted []protocol.SpanInput
	if err := json.Unmarshal([]byte("["+want+"]"), &wanted); err != nil || json.Unmarshal(protocol.AppendSpans(nil, m.Spans), &got) != nil {
		s.t.Fatal(err)
	}
	gotText, _ := json.Marshal(got)
	if wantText, _ := json.Marshal(wanted); !bytes.Equal(gotText, wantText) {
		s.t.Errorf("%s:\ngot  %s\nwant %s", what, gotText, wantText)
	}
}

// received waits for the event of a new message at the 0.9 client.
func (s *semaphore09) received(id string) (found protocol.Message) {
	s.t.Helper()
	await(s.t, "the 0.9 client receives a message", func() bool {
		return slices.ContainsFunc(s.sockets.received("0.9", "newMessage"), func(e event) bool {
			var payload struct{ Message protocol.Message }
			e.arg(s.t, &payload)
			found = payload.Message
			return found.ID.String() == id
		})
	})
	return found
}

func (s *semaphore09) newChannel(name string, isPrivate bool) string {
	var channel struct{ ID string }
	s.owner.call("POST", "/api/channels", map[string]any{"name": name, "communityId": s.community, "type": "TEXT", "isPrivate": isPrivate}, &channel)
	return channel.ID
}

func (s *semaphore09) listsMembers() {
	var got []string
	for token, pages := "", 0; pages == 0 || token != ""; pages++ {
		var page protocol.MemberPage
		s.request(200, "GET /membership/community/"+s.community+"?limit=3&continuationToken="+token, "", &page)
		for _, m := range page.Members {
			got = append(got, fmt.Sprint(pages, " ", m.User.Username, " ", m.Roles[0].Name))
		}
		token = page.ContinuationToken
	}
	if want := []string{"0 owner Community Admin", "0 alice Member", "0 bob Member", "1 carol Member"}; !slices.Equal(got, want) {
		s.t.Errorf("got the members %q, want %q", got, want)
	}
	s.request(200, "GET /membership/community/"+s.community+"?limit=3", "", new(protocol.MemberPage)) // as the apps ask
}

func (s *semaphore09) writesFlags() {
	hidden, joined := s.newChannel("hidden", true), s.newChannel("joined", true)
	s.owner.call("POST", "/api/channel-membership", map[string]any{"channelId": joined, "userId": s.alice.id}, nil)
	mention := `{"type":"USER_MENTION","text":"@bob","userId":"` + s.bob.id + `"}`
	flags := `{"type":"PLAINTEXT","text":"un","bold":true,"italic":true},{"type":"PLAINTEXT","text":"believable","strikethrough":true,"code":true},
		{"type":"CODE_BLOCK","text":"a\n\"aliasId\":null}"},`
	nonce := newID().String()
	ack := s.send("sendMessage", inChannel(s.general), nonce, flags+`{"type":"PLAINTEXT","text":"\u0060"},`+mention+`,{"type":"PLAINTEXT","text":"\u0060"},
		{"type":"CHANNEL_MENTION",`+inChannel(s.general)+`},{"type":"CHANNEL_MENTION",`+inChannel(joined)+`},{"type":"CHANNEL_MENTION",`+inChannel(hidden)+`}`)
	want := flags + `{"type":"PLAINTEXT","text":"\u0060","literal":true},` + mention + `,{"type":"PLAINTEXT","text":"\u0060","literal":true},
		{"type":"CHANNEL_MENTION","text":"#general",` + inChannel(s.general) + `},{"type":"CHANNEL_MENTION","text":"#private-channel",` + inChannel(joined) + `},
		{"type":"PLAINTEXT","text":"#unknown-channel","literal":true}`
	s.expectSpans("event", s.received(ack.MessageID), want)
	s.bob.awaitNotification("believable")
	var stored []protocol.Message // a search reads Postgres
	s.bob.call("GET", "/api/messages/search/channel/"+s.general+"?q=unbelievable", nil, &stored)
	if len(stored) != 1 || stored[0].ClientNonce != nonce || s.received(ack.MessageID).ClientNonce != nonce {
		s.t.Fatalf("found %+v, want one message with the nonce %s", stored, nonce)
	}
	s.expectSpans("stored", stored[0], want)

	var edited protocol.Message
	s.request(200, "PATCH /messages/"+ack.MessageID, `{"spans":[{"type":"PLAINTEXT","text":"*as typed*"}]}`, &edited)
	s.expectSpans("edited", edited, `{"type":"PLAINTEXT","text":"*as typed*","literal":true}`)
}

func (s *semaphore09) readsMarkdownAsFlags() {
	const text = "**bold** ```x```"
	const converted = `{"type":"PLAINTEXT","text":"bold","bold":true},{"type":"CODE_BLOCK","text":"x"}`
	id := s.bob.send(load.MessageBody(s.general, text))
	s.expectSpans("event", s.received(id), converted)
	s.alice.awaitEvent("newMessage", text) // her other client, on the same node
	var page protocol.MessagePage
	s.request(200, "GET /messages/channel/"+s.general, "", &page)
	s.expectSpans("history", page.Messages[0], converted)
	page = protocol.MessagePage{}
	s.alice.call("GET", "/api/messages/channel/"+s.general, nil, &page)
	s.expectSpans("history of her other client", page.Messages[0], `{"type":"PLAINTEXT","text":"`+text+`"}`)
}

func (s *semaphore09) retriesSends() {
	const spans = `{"type":"PLAINTEXT","text":"once"}`
	slow, nonce := s.newChannel("slow", false), newID().String()
	s.owner.call("PATCH", "/api/channels/"+slow, map[string]any{"slowmodeSeconds": 3600}, nil)
	first := s.send("sendMessage", inChannel(slow), nonce, spans)
	if again := s.send("sendMessage", inChannel(slow), nonce, spans); !first.OK || again != first {
		s.t.Errorf("got %+v, and %+v for the retry", first, again)
	}
	if e := s.send("sendMessage", inChannel(slow), newID().String(), spans).Error; e.ErrorCode != "SLOWMODE" || !e.Retryable || e.RetryAfterMs == 0 {
		s.t.Errorf("slow mode: got %+v", e)
	}
	expectRefusal := func(want, event, place, nonce string) {
		s.t.Helper()
		if got := s.send(event, place, nonce, spans).Error; got.ErrorCode != want || got.Retryable {
			s.t.Errorf("%s to %s: got %+v, want %s", event, place, got, want)
		}
	}
	expectRefusal("NONCE_CONFLICT", "sendMessage", inChannel(s.general), nonce)
	expectRefusal("NONCE_CONFLICT", "sendThreadReply", `"parentMessageId":"`+first.MessageID+`"`, nonce)
	expectRefusal("VALIDATION_FAILED", "sendMessage", inChannel(s.general), "no UUID")
	expectRefusal("FORBIDDEN", "sendDirectMessage", `"directMessageGroupId":"`+newID().String()+`"`, newID().String())
	s.request(204, "DELETE /messages/"+first.MessageID, "", nil)
	expectRefusal("MESSAGE_DELETED", "sendMessage", inChannel(slow), nonce)
	s.request(410, "POST /messages", `{`+inChannel(slow)+`,"attachments":[],"spans":[`+spans+`],"clientNonce":"`+nonce+`"}`, nil)
}

// expectReply checks that a reply of the 0.9 client contains a text.
func (s *semaphore09) expectReply(status int, route, body, want string) {
	s.t.Helper()
	var reply json.RawMessage
	if s.request(status, route, body, &reply); !strings.Contains(string(reply), want) {
		s.t.Errorf("%s: got %s, want %s in it", route, reply, want)
	}
}

func (s *semaphore09) usesNewRoutes() {
	var dm, invite struct{ ID, Code string }
	s.request(201, "POST /direct-messages", `{"userIds":["`+s.bob.id+`"]}`, &dm)
	s.owner.call("POST", "/api/invite", map[string]any{"communityIds": []string{s.community}}, &invite)
	s.expectReply(201, "POST /messages/dm", `{"directMessageGroupId":"`+dm.ID+`","attachments":[],
		"spans":[{"type":"CHANNEL_MENTION",`+inChannel(s.general)+`}]}`, "#unknown-channel")
	s.expectReply(200, "POST /invite/"+invite.Code+"/accept", "", `"reason":"already_member"`)
	s.expectReply(200, "GET /presence/community/"+s.community, "", `"memberCount":4`)
	s.expectReply(200, "GET /notifications/channels/"+s.general+"/override", "", "null")
	s.expectReply(200, "GET /read-receipts/unread-counts", "", `"communityId":"`+s.community+`","channelType":"TEXT"`)
	s.expectReply(200, "PUT /notifications/settings", `{"dndTimezone":"Europe/Paris","dndStartTime":"22:00"}`, `"dndTimezone":"Europe/Paris"`)
	s.expectReply(200, "PUT /notifications/settings", `{"dndTimezone":"","dndStartTime":""}`, `"dndStartTime":null`)

	s.bob.send(mentionBody(s.general, "needle one", s.alice.mention()))
	s.bob.sendText(s.general, "needle two")
	var first, second []protocol.Message
	search := "GET /messages/search/channel/" + s.general + "?q=needle&limit=1&continuationToken="
	s.request(200, search+s.request(200, search, "", &first).Get("X-Continuation-Token"), "", &second)
	if len(first) != 1 || len(second) != 1 || first[0].ID == second[0].ID {
		s.t.Errorf("got the pages %+v and %+v", first, second)
	}

	notification, subscription := s.alice.awaitNotification("needle one").NotificationID, newID().String()
	if _, err := s.db.Exec(within(s.t), `INSERT INTO push_subscription (id, user_id, endpoint, keys)
		VALUES ($1, $2, 'https://127.0.0.1:1/push', '{"p256dh":"","auth":""}')`, subscription, s.alice.id); err != nil {
		s.t.Fatal(err)
	}
	markRead := `{"token":"` + subscription + "." + notification + `"}`
	s.request(200, "POST /notifications/push/mark-read", markRead, nil, "Accept: */*")
	s.alice.awaitEvent("notificationRead", notification)
	s.expectReply(200, "GET /push/subscriptions", "", `"endpointHost":"127.0.0.1:1"`)
	s.request(404, "DELETE /push/subscriptions/"+subscription, "", nil, "Authorization: Bearer "+s.bob.api.Token)
	s.request(200, "DELETE /push/subscriptions/"+subscription, "", nil)
	s.request(404, "POST /notifications/push/mark-read", markRead, nil, "Accept: */*")
	s.request(200, "POST /notifications/"+notification+"/dismiss", "", nil)
	s.expectReply(200, "GET /notifications", "", `"channelName":"general"`)
	s.expectReply(200, "GET /notifications?includeDismissed=false", "", `"total":0`)

	s.owner.call("PATCH", "/api/users/admin/"+s.carol.id+"/password", map[string]any{"password": "set by the owner"}, nil)
	s.request(401, "GET /auth/sessions", "", nil, "Authorization: Bearer "+s.carol.api.Token)
	s.request(200, "POST /auth/login", `{"username":"carol","password":"set by the owner"}`, nil, "Accept: */*")
}

// The client's editor replaces all overrides, but knows neither READ_CHANNEL nor overrides of members.
func (s *semaphore09) keepsHiddenChannelsHidden() {
	path := "/channels/" + s.newChannel("staff", false) + "/overwrites"
	var owner protocol.Tokens
	s.request(200, "POST /auth/login", `{"username":"owner","password":"`+load.Password+`"}`, &owner, "X-Device-Id: "+s.device)
	s.request(200, "PUT "+path, `{"preset":"CUSTOM","overwrites":[{"targetType":"EVERYONE","allow":[],"deny":["READ_CHANNEL","ATTACH_FILES"]},
		{"targetType":"MEMBER","userId":"`+s.bob.id+`","allow":["READ_CHANNEL","PIN_MESSAGE"],"deny":[]}]}`, nil, "Authorization: Bearer "+s.owner.api.Token)
	var saved protocol.ChannelOverrides
	s.request(200, "PUT "+path, `{"preset":"ANNOUNCEMENT","overwrites":[{"targetType":"EVERYONE","roleId":null,"allow":[],"deny":["CREATE_MESSAGE"]}]}`,
		&saved, "Authorization: Bearer "+owner.AccessToken)
	denied := protocol.NewActionSet(protocol.ActionReadChannel, protocol.ActionCreateMessage)
	if o := saved.Overrides; len(o) != 2 || protocol.ParseActionSet(o[0].Deny) != denied || len(o[1].Allow) != 2 {
		s.t.Errorf("got the overrides %+v", o)
	}
}

func (s *semaphore09) logsIn() {
	device := "X-Device-Id: " + newID().String()
	refresh := func(wantStatus int, token string, headers ...string) (tokens protocol.Tokens) {
		s.t.Helper()
		s.request(wantStatus, "POST /auth/refresh", `{"refreshToken":"`+token+`"}`, &tokens, append(headers, device)...)
		return tokens
	}
	if s.logIn(device, "X-Client-Type: electron", "Sec-Fetch-Site: same-origin").RefreshToken != "" {
		s.t.Error("a web page got a refresh token")
	}
	replaced, current := s.logIn(device, "X-Client-Type: electron"), s.logIn(device, "X-Client-Type: electron")
	refresh(401, replaced.RefreshToken)
	refresh(401, "bad", "Cookie: refresh_token="+current.RefreshToken)
	byBody := refresh(200, current.RefreshToken)
	if byCookie := refresh(200, "", "Cookie: refresh_token="+byBody.RefreshToken); byCookie.RefreshToken != "" {
		s.t.Error("a refresh with a cookie got a token in the body")
	}
	if _, err := s.db.Exec(within(s.t), `UPDATE refresh_token SET consumed_at = consumed_at - interval '11 seconds'`); err != nil {
		s.t.Fatal(err)
	}
	refresh(200, byBody.RefreshToken) // as after a timeout of the client

	s.request(400, "POST /auth/login", loginOfAlice, nil, "X-Client-Type: mobile-native")
	header := s.request(200, "POST /auth/login", loginOfAlice, nil, device, "X-Client-Type: mobile-native", "X-Device-Name: Alice%E2%80%99s%20phone")
	var sessions []protocol.Session
	if s.request(200, "GET /auth/sessions", "", &sessions); sessions[0].DeviceName != "Alice’s phone" || header.Get("Set-Cookie") != "" {
		s.t.Errorf("a native client got the name %q and the cookie %q", sessions[0].DeviceName, header.Get("Set-Cookie"))
	}
	const asked = "content-type,x-device-id,x-client-type"
	if got := s.request(204, "OPTIONS /auth/login", "", nil, "Access-Control-Request-Headers: "+asked).Get("Access-Control-Allow-Headers"); got != asked {
		s.t.Errorf("the preflight allows %q", got)
	}
}

func (s *semaphore09) endsSession() {
	for token, want := range map[string]string{"Bearer " + s.token: `"expiresAt":"2`, s.bob.api.Token: "AUTH_FAILED", "bad": "AUTH_FAILED"} {
		if r := s.sockets.ask("0.9", "reauthenticate", map[string]any{"token": token}); !strings.Contains(string(r.Ack), want) {
			s.t.Errorf("reauthenticate: got %s, want %s", r.Ack, want)
		}
	}
	s.request(201, "POST /auth/logout", "{}", nil)
	var terminated struct{ Reason string }
	if s.sockets.expect("0.9", "sessionTerminated", 1)[0].arg(s.t, &terminated); terminated.Reason != "LOGGED_OUT" {
		s.t.Errorf("the session ended with %q", terminated.Reason)
	}
}
