package servertest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func newFriendsTest(t *testing.T, args ...string) *notificationTest {
	t.Helper()
	s := newNotificationTest(t, pgtest.URL(t), args...)
	s.owner.sendText(s.general, "before the change")
	s.owner.call("PATCH", "/api/community/"+s.community, map[string]string{"defaultNotificationLevel": "all"}, nil)
	return s
}

func (c *socketClient) unreadNotifications() int {
	var unread struct{ Count int }
	c.call("GET", "/api/notifications/unread-count", nil, &unread)
	return unread.Count
}

// notificationsAbout returns the types of the newNotification events for a message.
func (c *socketClient) notificationsAbout(message string) (types []string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, e := range c.received {
		var n struct{ Type, MessageID string }
		if json.Unmarshal(e.payload, &n) == nil && e.name == "newNotification" && n.MessageID == message {
			types = append(types, n.Type)
		}
	}
	return types
}

func TestSmallTalkIsNotCounted(t *testing.T) {
	t.Parallel()
	s := newFriendsTest(t)
	mention := s.alice.send(mentionBody(s.general, "look", s.bob.mention()))
	for i := range 60 {
		s.alice.sendText(s.general, fmt.Sprint("lol ", i))
	}
	s.carol.awaitNotification("look")
	if types := s.bob.notificationsAbout(mention); len(types) > 1 || slices.Contains(types, "CHANNEL_MESSAGE") {
		t.Errorf("the mention notifies bob as %v", types)
	}
	n := s.bob.awaitNotification("lol 59")
	s.bob.awaitEvent("notificationRead", n.NotificationID)
	var page struct{ Notifications []struct{ MessageID string } }
	s.bob.call("GET", "/api/notifications", nil, &page)
	if n.Type != "CHANNEL_MESSAGE" || s.bob.unreadNotifications() != 1 || len(page.Notifications) != 1 ||
		s.carol.unreadNotifications() != 0 {
		t.Errorf("bob has got %+v and the list %+v, want only the mention there", n, page)
	}
	for _, request := range []string{"POST /read", "POST /dismiss", "DELETE "} {
		method, action, _ := strings.Cut(request, " ")
		path := "/api/notifications/" + n.NotificationID + action
		s.bob.call(method, path, nil, nil)
		if err := s.carol.api.Call(within(t), method, path, nil, nil); status(err) != http.StatusNotFound {
			t.Errorf("%s by another user: %v", request, err)
		}
	}
	expectCleanLogs(t, s.nodes...)
}

// The channel has its listeners in memory before each step.
func TestAlertsFollowChanges(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newFriendsTest(t)
	type object = map[string]any
	override := "/api/notifications/channels/" + s.general + "/override"
	mute := "/api/notifications/communities/" + s.community + "/mute"
	const nothing, alert, row = "nothing", "an alert", "a row"
	for _, step := range []struct {
		by      *socketClient
		request string
		body    any
		want    string
	}{
		{s.bob, "GET /api/notifications", nil, alert},
		{s.bob, "PUT " + override, object{"level": "mentions"}, nothing},
		{s.bob, "PUT " + override, object{"level": "all"}, row},
		{s.bob, "DELETE " + override, nil, alert},
		{s.bob, "PUT " + mute, object{}, nothing},
		{s.bob, "DELETE " + mute, nil, alert},
		{s.bob, "PUT " + mute + "/" + s.general, object{}, nothing},
		{s.bob, "DELETE " + mute + "/" + s.general, nil, alert},
		{s.bob, "POST /api/users/block/" + s.alice.id, nil, nothing},
		{s.bob, "DELETE /api/users/block/" + s.alice.id, nil, alert},
		{s.bob, "PUT /api/notifications/settings", object{"defaultChannelLevel": "all"}, row},
		{s.bob, "PUT /api/notifications/settings", object{"defaultChannelLevel": "mentions"}, nothing},
		{s.bob, "PUT /api/notifications/settings", object{"overridesCommunities": false}, alert},
		{s.owner, "POST /api/moderation/kick/" + s.community + "/" + s.bob.id, object{}, nothing},
		{s.owner, "POST /api/membership", object{"userId": s.bob.id, "communityId": s.community}, alert},
		{s.owner, "PATCH /api/community/" + s.community, object{"defaultNotificationLevel": "mentions"}, nothing},
	} {
		method, path, _ := strings.Cut(step.request, " ")
		step.by.call(method, path, step.body, nil)
		for _, listeners := range []string{"unknown", "known"} {
			before := s.bob.unreadNotifications()
			message := s.alice.send(load.MessageBody(s.general, "lol"))
			if step.want != nothing {
				await(t, "bob is notified after "+step.request, func() bool { return len(s.bob.notificationsAbout(message)) > 0 })
			}
			// A later message of the same channel shows that nothing more is on its way to bob's node.
			s.owner.send(mentionBody(s.general, "marker", s.alice.mention()))
			s.owner.awaitEvent("newMessage", "marker")
			s.alice.awaitNotification("marker")
			events, rows := len(s.bob.notificationsAbout(message)), s.bob.unreadNotifications()-before
			if (events == 1) != (step.want != nothing) || events > 1 || (rows > 0) != (step.want == row) {
				t.Errorf("after %s %v, with %s listeners: %d events and %d rows, want %s", step.request, step.body, listeners, events, rows,
					step.want)
			}
		}
	}
	expectCleanLogs(t, s.nodes...)
}

func TestAlertsArePushedToReadersOnly(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	browser, certificate := startPushBrowser(t)
	s := newFriendsTest(t, "--push-private", variablePrefix+"SSL_CERT_FILE="+certificate)
	var secret struct{ ID string }
	s.owner.call("POST", "/api/channels", map[string]any{"name": "secret", "communityId": s.community, "type": "TEXT", "isPrivate": true},
		&secret)
	s.owner.call("POST", "/api/channel-membership", map[string]string{"channelId": secret.ID, "userId": s.alice.id}, nil)
	s.owner.sendText(s.general, "before the subscription")
	id, token, err := s.nodes[0].api().Register(within(t), "dora", s.invite)
	if err != nil {
		t.Fatal(err)
	}
	dora := &socketClient{t: t, name: "dora", id: id, api: s.nodes[1].api().WithToken(token)} // without a socket
	browser.subscribe(dora)

	s.owner.sendText(secret.ID, "between us")
	s.alice.awaitNotification("between us")
	s.owner.sendText(s.general, "lol one")
	first := browser.awaitPush("lol one")
	s.owner.sendText(s.general, "lol two")
	second := browser.awaitPush("lol two")
	s.owner.send(mentionBody(s.general, "look", dora.mention()))
	mention := browser.awaitPush("look")
	if first["topic"] == "" || first["topic"] != second["topic"] || first["tag"] != second["tag"] ||
		mention["topic"] == first["topic"] || mention["tag"] == first["tag"] {
		t.Errorf("small talk must replace itself, but no mention:\n%v\n%v\n%v", first, second, mention)
	}
	token = second["data"].(map[string]any)["markReadToken"].(string)
	if err := s.nodes[0].api().Call(within(t), "POST", "/api/notifications/push/mark-read", map[string]string{"token": token},
		nil); err != nil {
		t.Errorf("mark an alert as read: %v", err)
	}

	s.alice.call("DELETE", "/api/channel-membership/leave/"+secret.ID, nil, nil)
	s.owner.sendText(secret.ID, "after she left")
	s.owner.sendText(s.general, "marker")
	browser.awaitPush("marker")
	browser.mustNotHavePushes("between us", "after she left")
	for _, c := range []*socketClient{s.alice, s.bob} {
		c.awaitNotification("marker")
		c.mustNotHaveReceived("newNotification", "after she left")
	}
	s.bob.mustNotHaveReceived("newNotification", "between us")
	expectCleanLogs(t, s.nodes...)
}

// A node dies while Postgres commits a message with its notifications.
func TestKilledBeforePublishingNotifications(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newFriendsTest(t)
	ctx := within(t)
	exec := func(sql string) {
		t.Helper()
		if _, err := s.db.Exec(ctx, sql); err != nil {
			t.Fatal(err)
		}
	}
	holds := func(sql string) func() bool {
		return func() (result bool) { return s.db.QueryRow(ctx, sql).Scan(&result) == nil && result }
	}
	var home string
	if err := s.db.QueryRow(ctx, `SELECT c.address FROM actor_lease l JOIN cluster_node c ON l.node IN (c.id, c.name)
		WHERE l.id = $1`, s.general).Scan(&home); err != nil {
		t.Fatal(err)
	}
	victim, survivor := s.nodes[0], s.nodes[1]
	if !holds(`SELECT address = '` + home + `' FROM cluster_node ORDER BY member_since LIMIT 1`)() {
		victim, survivor = survivor, victim
	}
	connect := func(c *socketClient) *socketClient { return newSocketClient(t, c.name, c.id, c.api.Token, survivor) }
	bob, carol := connect(s.bob), connect(s.carol)
	s.alice.socket.Close()
	earlier := s.owner.send(mentionBody(s.general, "earlier", bob.mention()))
	await(t, "bob is notified", func() bool { return len(bob.notificationsAbout(earlier)) > 0 })

	exec(`CREATE TABLE gate (); CREATE FUNCTION await_gate() RETURNS trigger LANGUAGE plpgsql AS $$
		BEGIN WHILE NOT EXISTS (SELECT FROM gate) LOOP PERFORM pg_sleep(0.01); END LOOP; RETURN NULL; END $$;
		CREATE CONSTRAINT TRIGGER await_gate AFTER INSERT ON notification INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION await_gate()`)
	body := mentionBody(s.general, "are you there", bob.mention())
	body["spans"] = append(body["spans"].([]map[string]any), s.alice.mention())
	go victim.api().WithToken(s.owner.api.Token).Call(ctx, "POST", "/api/messages", body, nil)
	await(t, "the commit waits", holds(`SELECT count(*) > 0 FROM pg_stat_activity WHERE datname = current_database()
		AND wait_event = 'PgSleep'`))
	victim.crash()
	exec(`INSERT INTO gate DEFAULT VALUES`)
	await(t, "the commit ends", holds(`SELECT count(*) = 3 FROM notification`))
	awaitMembers(t, survivor, 1)

	await(t, "bob is notified without anyone using the channel", func() bool { return bob.hasReceived("newNotification", "are you there") })
	alice := connect(s.alice)
	connect(s.owner).send(mentionBody(s.general, "later", alice.mention()))
	for _, c := range []*socketClient{alice, bob, carol} {
		await(t, c.name+" is notified of the later message", func() bool { return c.hasReceived("newNotification", "later") })
	}
	var message string
	if err := s.db.QueryRow(ctx, `SELECT id::text FROM message WHERE search_text LIKE 'are you there%'`).Scan(&message); err != nil {
		t.Fatal(err)
	}
	got := func() string {
		return fmt.Sprint(bob.notificationsAbout(earlier), bob.notificationsAbout(message), carol.notificationsAbout(message),
			alice.notificationsAbout(message))
	}
	await(t, "carol is alerted", func() bool { return len(carol.notificationsAbout(message)) > 0 })
	if want := "[USER_MENTION] [USER_MENTION] [CHANNEL_MESSAGE] []"; got() != want || alice.unreadNotifications() != 2 {
		t.Errorf("the events are %s, want %s: alice has connected later, and counts %d", got(), want, alice.unreadNotifications())
	}
}
