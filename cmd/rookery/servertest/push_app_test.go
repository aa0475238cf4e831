package servertest

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
	lksdk "github.com/livekit/server-sdk-go/v2"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// phoneStage is a cluster whose users have Semaphore Chat's Android app and a browser, both asleep.
type phoneStage struct {
	t       *testing.T
	nodes   []*node
	db      *pgxpool.Pool
	service *pushBrowser
	setup   *load.Owner
	owner   *socketClient // gets no pushes
}

// phoneUser has a session of the app, and no socket.
type phoneUser struct {
	*socketClient
	token          string
	phone, browser pushInbox
}

// pushInbox has the pushes to one subscription.
type pushInbox struct {
	*pushBrowser
	path string
}

func newPhoneStage(t *testing.T, args ...string) *phoneStage {
	t.Helper()
	service, certificate := startPushBrowser(t)
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 2, append(args, "--push-private", variablePrefix+"SSL_CERT_FILE="+certificate)...)
	setup, err := nodes[0].api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	owner := newSocketClient(t, "owner", setup.UserID, setup.Token, nodes[0])
	return &phoneStage{t, nodes, connectPool(t, database), service, setup, owner}
}

func (s *phoneStage) addUser(name string) *phoneUser {
	s.t.Helper()
	id, _, err := s.nodes[1].api().Register(within(s.t), name, s.setup.Invite)
	if err != nil {
		s.t.Fatal(err)
	}
	login := sendJSON(s.t, "POST", s.nodes[1].url()+"/api/auth/login", fmt.Sprintf(`{"username":%q,"password":%q}`, name, load.Password),
		"X-Client-Type: mobile-native", "X-Device-Id: "+newID().String())
	var tokens protocol.Tokens
	if err := json.Unmarshal([]byte(login.body), &tokens); err != nil {
		s.t.Fatal(err)
	}
	client := &socketClient{t: s.t, name: name, id: id, api: s.nodes[1].api().WithToken(tokens.AccessToken)}
	subscribe := func(device, agent string) pushInbox {
		path := "/" + name + "/" + device
		endpoint := s.service.endpoint + path + "?up=1"
		client.call("POST", "/api/push/subscribe", map[string]any{"endpoint": endpoint, "keys": s.service.keys(), "userAgent": agent}, nil)
		return pushInbox{s.service, "/browser" + path}
	}
	return &phoneUser{client, tokens.AccessToken, subscribe("app", "Semaphore-Android/0.19.1 (Android 16)"), subscribe("web", "Firefox")}
}

// expect removes the oldest push, which must have a type and some fields in its data or beside it. It returns the data.
func (in pushInbox) expect(kind string, want map[string]any) (data map[string]any) {
	in.t.Helper()
	var p map[string]any
	await(in.t, in.path+" receives "+kind, func() bool {
		in.mu.Lock()
		defer in.mu.Unlock()
		i := slices.IndexFunc(in.pushes, func(p map[string]any) bool { return p["path"] == in.path })
		if i >= 0 {
			p = in.pushes[i]
			in.pushes = slices.Delete(in.pushes, i, i+1)
		}
		return i >= 0
	})
	data, _ = p["data"].(map[string]any)
	if data["type"] != kind {
		in.t.Fatalf("%s received %v, want %s", in.path, p, kind)
	}
	for field, value := range want {
		got, isData := data[field]
		if !isData {
			got = p[field]
		}
		if got != value {
			in.t.Errorf("%s received %v, want %s = %v", in.path, p, field, value)
		}
	}
	return data
}

// expectNoMorePushes uses a test push to see that none came before it.
func (u *phoneUser) expectNoMorePushes() {
	u.t.Helper()
	sendTestPush(u.socketClient)
	u.phone.expect("TEST", nil)
	u.browser.expect("TEST", nil)
}

// expectBoth returns the data of the push to the phone.
func (u *phoneUser) expectBoth(kind string, onPhone map[string]any) map[string]any {
	u.t.Helper()
	u.browser.expect(kind, nil)
	return u.phone.expect(kind, onPhone)
}

func (s *phoneStage) newGroup(name string, users ...string) string {
	s.t.Helper()
	request := map[string]any{"userIds": users}
	if name != "" {
		request["name"], request["isGroup"] = name, true
	}
	var group protocol.DirectGroup
	s.owner.call("POST", "/api/direct-messages", request, &group)
	return group.ID.String()
}

func (s *phoneStage) sendDirect(group, text string) string {
	s.t.Helper()
	body := load.MessageBody("", text)
	delete(body, "channelId")
	body["directMessageGroupId"] = group
	return s.owner.send(body)
}

// TestAppPushes checks what the Android app needs to show notifications, and that only it gets the pushes that clear them.
func TestAppPushes(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newPhoneStage(t)
	bob, carol := s.addUser("bob"), s.addUser("carol")
	s.mentionsAndThreads(bob)
	s.directMessages(bob, carol)
	s.reminder(bob)
	s.friendRequests(bob, carol)
	bob.expectNoMorePushes()
	carol.expectNoMorePushes()
	s.alerts(bob)
	bob.expectNoMorePushes()

	bob.call("POST", "/api/auth/logout", nil, nil)
	var left int
	err := s.db.QueryRow(within(t), `SELECT count(*) FROM push_subscription WHERE user_id = $1`, bob.id).Scan(&left)
	if left != 0 || err != nil {
		t.Errorf("after the logout, %d subscriptions are left: %v", left, err)
	}
	expectCleanLogs(t, s.nodes...)
}

func (s *phoneStage) mentionsAndThreads(bob *phoneUser) {
	general := s.setup.General
	expectCleared := func(pushed map[string]any) {
		s.t.Helper()
		bob.phone.expect("NOTIFICATIONS_READ", map[string]any{
			"v": 1.0, "scope": "channel", "channelId": general, "readUpTo": pushed["sentAt"].(float64),
		})
	}
	message := s.owner.send(mentionBody(general, "hello", bob.mention()))
	pushed := bob.expectBoth("USER_MENTION", map[string]any{
		"body": "owner: hello @bob", "messageId": message, "parentMessageId": nil, "conversationName": "#general",
		"authorId": s.owner.id, "authorName": "owner", "authorUsername": "owner",
	})
	bob.markRead("channelId", general, message)
	expectCleared(pushed)

	parent := bob.send(load.MessageBody(general, "a question"))
	bob.call("POST", "/api/threads/"+parent+"/subscribe", nil, nil)
	s.owner.call("POST", "/api/threads/"+parent+"/replies", map[string]any{"spans": load.MessageBody("", "an answer")["spans"]}, nil)
	inThread := map[string]any{"parentMessageId": parent, "channelId": general, "communityId": s.setup.Community}
	bob.browser.expect("THREAD_REPLY", inThread)
	pushed = bob.phone.expect("THREAD_REPLY", inThread)
	bob.call("POST", "/api/notifications/read-all", nil, nil)
	expectCleared(pushed)
}

func (s *phoneStage) directMessages(bob, carol *phoneUser) {
	group := s.newGroup("Hikers", bob.id, carol.id)
	line := map[string]any{"conversationName": "Hikers", "isGroup": true, "authorName": "owner", "directMessageGroupId": group}
	first := s.sendDirect(group, "first")
	bob.expectBoth("DIRECT_MESSAGE", line)
	carol.expectBoth("DIRECT_MESSAGE", line)
	second := s.sendDirect(group, "second")
	ofBob, ofCarol := bob.expectBoth("DIRECT_MESSAGE", line), carol.expectBoth("DIRECT_MESSAGE", line)
	read := map[string]any{"scope": "directMessage", "directMessageGroupId": group, "readUpTo": ofCarol["sentAt"]}

	carol.markRead("directMessageGroupId", group, first)
	s.owner.call("DELETE", "/api/messages/"+second, nil, nil)
	carol.phone.expect("NOTIFICATIONS_READ", read)
	bob.expectNoMorePushes() // the first message is still unread
	bob.markRead("directMessageGroupId", group, first)
	read["readUpTo"] = ofBob["sentAt"]
	bob.phone.expect("NOTIFICATIONS_READ", read)
}

// alerts checks the notifications that have no row.
func (s *phoneStage) alerts(bob *phoneUser) {
	general := s.setup.General
	s.owner.call("PATCH", "/api/community/"+s.setup.Community, map[string]string{"defaultNotificationLevel": "all"}, nil)
	first := s.owner.send(load.MessageBody(general, "first"))
	bob.expectBoth("CHANNEL_MESSAGE", map[string]any{"authorId": s.owner.id, "conversationName": "#general"})
	second := s.owner.send(load.MessageBody(general, "second"))
	pushed := bob.expectBoth("CHANNEL_MESSAGE", nil)
	bob.markRead("channelId", general, first)
	bob.expectNoMorePushes()
	bob.markRead("channelId", general, second)
	bob.phone.expect("NOTIFICATIONS_READ", map[string]any{"channelId": general, "readUpTo": pushed["sentAt"]})

	s.owner.sendText(general, "third")
	pushed = bob.expectBoth("CHANNEL_MESSAGE", nil)
	bob.call("POST", "/api/read-receipts/community/"+s.setup.Community+"/mark-read", nil, nil)
	bob.phone.expect("NOTIFICATIONS_READ", map[string]any{"channelId": general, "readUpTo": pushed["sentAt"]})
}

func (s *phoneStage) friendRequests(bob, carol *phoneUser) {
	request := func(from *socketClient, to *phoneUser) string {
		var f protocol.Friendship
		from.call("POST", "/api/friends/request/"+to.id, nil, &f)
		return f.ID.String()
	}
	id := request(s.owner, bob)
	bob.expectBoth("FRIEND_REQUEST", map[string]any{"v": 1.0, "friendshipId": id, "senderId": s.owner.id, "senderName": "owner"})
	bob.call("POST", "/api/friends/accept/"+id, nil, nil)
	bob.phone.expect("FRIEND_REQUEST_WITHDRAWN", map[string]any{"v": 1.0, "friendshipId": id})

	id = request(carol.socketClient, bob)
	bob.expectBoth("FRIEND_REQUEST", map[string]any{"friendshipId": id})
	bob.call("POST", "/api/users/block/"+carol.id, nil, nil)
	bob.phone.expect("FRIEND_REQUEST_WITHDRAWN", map[string]any{"friendshipId": id})

	carol.call("PUT", "/api/notifications/settings", map[string]any{"friendRequestNotifications": false}, nil)
	request(s.owner, carol)
}

func (s *phoneStage) reminder(bob *phoneUser) {
	message := s.owner.send(load.MessageBody(s.setup.General, "later"))
	bob.call("PUT", "/api/saved-messages/"+message, map[string]any{"remindAt": protocol.InstantOf(time.Now().Add(time.Hour))}, nil)
	if _, err := s.db.Exec(within(s.t), `UPDATE saved_message SET remind_at = remind_at - interval '1 hour'`); err != nil {
		s.t.Fatal(err)
	}
	runJob(s.t, s.db, "reminder.fire")
	bob.expectBoth("REMINDER", map[string]any{"notificationId": message, "channelId": s.setup.General})
}

// TestAppRings has users call as the apps do: they get a token, connect, refresh their presence, and leave by disconnecting.
func TestAppRings(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	s := newPhoneStage(t, "--livekit-url", "", "--voice", "on", "--voice-reconcile-interval", "1h")
	bob, carol, dave := s.addUser("bob"), s.addUser("carol"), s.addUser("dave")
	desktop := newSocketClient(t, "bob", bob.id, bob.token, s.nodes[1]) // so he is active
	s.declinedCall(bob, desktop)

	group := s.newGroup("Hikers", bob.id, carol.id, dave.id)
	caller := s.join(s.owner, group)
	ring := map[string]any{"isGroup": true, "directMessageGroupId": group}
	startedAt := bob.phone.expect("DM_CALL_RING", ring)["startedAt"]
	for _, u := range []*phoneUser{carol, dave} {
		u.phone.expect("DM_CALL_RING", ring)
		u.browser.expect("CALL", map[string]any{"directMessageGroupId": group})
	}
	stop := func(reason, ttl string) map[string]any {
		return map[string]any{"directMessageGroupId": group, "reason": reason, "ttl": ttl, "startedAt": startedAt, "callerName": "owner"}
	}
	callee := s.join(bob.socketClient, group)
	bob.phone.expect("DM_CALL_CANCEL", stop("answered", "30"))
	s.decline(carol, group)
	carol.phone.expect("DM_CALL_CANCEL", stop("declined", "30"))
	awaitPayload(desktop, "dmVoiceCallDeclined", `"isGroup":true`)
	s.owner.call("POST", "/api/dm-groups/"+group+"/voice-presence/deafen", map[string]any{"isDeafened": true}, nil)
	awaitPayload(desktop, "dmVoiceUserUpdated", `"isDeafened":true`)
	if before := desktop.awaitEvent("dmVoiceUserUpdated", group); slices.Contains(before, "dmVoiceCallEnded") {
		t.Errorf("one member's decline has ended the call of a group: %v", before)
	}
	caller.Disconnect()
	callee.Disconnect()
	dave.phone.expect("DM_CALL_CANCEL", stop("ended", "86400"))
	desktop.awaitEvent("dmVoiceCallEnded", group)
	for _, u := range []*phoneUser{bob, carol, dave} {
		u.expectNoMorePushes()
	}
	s.owner.mustNotHaveReceived("dmVoiceCallEnded", group)
	s.owner.mustNotHaveReceived("dmVoiceUserUpdated", group)
	expectCleanLogs(t, s.nodes...)
}

func (s *phoneStage) declinedCall(bob *phoneUser, desktop *socketClient) {
	group := s.newGroup("", bob.id)
	caller := s.join(s.owner, group)
	ring := bob.phone.expect("DM_CALL_RING", map[string]any{
		"v": 1.0, "directMessageGroupId": group, "callerId": s.owner.id, "callerName": "owner", "isGroup": false,
		"urgency": "high", "ttl": "30",
	})
	startedAt := ring["startedAt"].(float64)
	if ring["expiresAt"] != startedAt+30_000 {
		s.t.Errorf("ring = %v, want one of 30 seconds", ring)
	}
	awaitPayload(desktop, "dmVoiceCallStarted", fmt.Sprintf(`"startedAt":%.0f`, startedAt))
	s.decline(bob, group)
	bob.phone.expect("DM_CALL_CANCEL", map[string]any{"v": 1.0, "reason": "declined", "startedAt": startedAt, "urgency": "high"})
	awaitPayload(desktop, "dmVoiceCallDeclined", `"isGroup":false`)
	desktop.awaitEvent("dmVoiceCallEnded", group)
	caller.Disconnect()
	desktop.awaitEvent("dmVoiceCallEnded", group)
}

// awaitPayload waits for an event whose JSON has a part. Unlike awaitEvent, it leaves the record as it is.
func awaitPayload(c *socketClient, event, part string) {
	c.t.Helper()
	await(c.t, c.name+" receives "+event+" with "+part, func() bool {
		c.mu.Lock()
		defer c.mu.Unlock()
		return slices.ContainsFunc(c.received, func(e receivedEvent) bool {
			return e.name == event && strings.Contains(string(e.payload), part)
		})
	})
}

func (s *phoneStage) join(c *socketClient, group string) *lksdk.Room {
	s.t.Helper()
	room, _ := voiceUser{id: c.id, api: c.api}.enterCall(s.t, "/api/livekit/dm-token", group)
	c.call("POST", "/api/dm-groups/"+group+"/voice-presence/refresh", nil, nil)
	return room
}

func (s *phoneStage) decline(u *phoneUser, group string) {
	s.t.Helper()
	got := sendJSON(s.t, "POST", s.nodes[1].url()+"/api/dm-groups/"+group+"/voice-presence/decline", "", "Authorization: Bearer "+u.token)
	want := `{"success":true,"message":"Call declined","dmGroupId":"` + group + `"}`
	if got.status != 201 || strings.TrimSpace(got.body) != want {
		s.t.Errorf("declining: got %s, want 201 %s", got, want)
	}
}
