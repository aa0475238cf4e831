package servertest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// badgeUser is a user with two devices, each on its own node.
type badgeUser struct {
	name, id, token string
	devices         []*device
	rejoined        map[string]bool // conversations that the user left and joined again
}

// badgeSimulation has users who do at random everything that changes a badge.
type badgeSimulation struct {
	t         *testing.T
	stage     *stage
	scene     *scene
	users     []*badgeUser
	startedAt time.Time // older messages are not of the simulation
	steps     atomic.Int64

	mu   sync.Mutex
	sent map[string][]string // message ids by conversation
}

func newBadgeSimulation(t *testing.T, stage *stage) *badgeSimulation {
	t.Helper()
	c := &badgeSimulation{t: t, stage: stage, scene: stage.newScene(t, personaOf('A')), sent: map[string][]string{}}
	for _, name := range []string{"me", "target", "witness", "founder"} {
		user := &badgeUser{name: name, id: c.scene.vars[name], token: stage.token(t, c.scene.id(name), newID()), rejoined: map[string]bool{}}
		for i, n := range stage.nodes {
			d := &device{name: fmt.Sprint(name, " ", i), user: user.id, api: n.api().WithToken(user.token), changed: make(chan struct{}, 1)}
			d.conversations, d.notifications, d.read = map[string]*deviceConversation{}, map[string]unreadNotification{}, map[string]bool{}
			if _, err := d.connect(t, n); err != nil {
				t.Fatalf("%s: %v", d.name, err)
			}
			d.fetch(t, nil)
			user.devices = append(user.devices, d)
		}
		c.users = append(c.users, user)
	}
	if err := stage.db.QueryRow(within(t), `SELECT now()`).Scan(&c.startedAt); err != nil {
		t.Fatal(err)
	}
	return c
}

// conversationsOf returns the conversations in which a user may write.
func (s *badgeSimulation) conversationsOf(user *badgeUser) (list []string) {
	names := []string{"general", "general", "private", "second", "dm", "dm", "pair"}
	switch user.name {
	case "witness":
		names = names[:6] // without pair
	case "founder":
		names = names[:4] // without dm and pair
	}
	for _, n := range names {
		list = append(list, s.scene.vars[n])
	}
	return list
}

// isDirect reports whether a conversation is a direct message group.
func (s *badgeSimulation) isDirect(conversation string) bool {
	return conversation == s.scene.vars["dm"] || conversation == s.scene.vars["pair"]
}

// randomSpans returns the spans of a message that may mention somebody.
func (s *badgeSimulation) randomSpans(random *rand.Rand) []map[string]any {
	list := []map[string]any{{"type": "PLAINTEXT", "text": "hello"}}
	mentioned := s.users[random.IntN(len(s.users))]
	switch random.IntN(7) {
	case 0, 1:
		list = append(list, map[string]any{"type": "USER_MENTION", "text": "@" + mentioned.name, "userId": mentioned.id})
	case 2:
		list = append(list, map[string]any{"type": "SPECIAL_MENTION", "text": "@here", "specialKind": "here"})
	case 3:
		list = append(list, map[string]any{"type": "SPECIAL_MENTION", "text": "@channel", "specialKind": "channel"})
	case 4:
		list = append(list, map[string]any{"type": "ALIAS_MENTION", "text": "@everyone", "aliasId": s.scene.vars["alias"]})
	}
	return list
}

// act performs one random action as the user.
func (s *badgeSimulation) act(random *rand.Rand, user *badgeUser) {
	s.steps.Add(1)
	d := user.devices[random.IntN(len(user.devices))]
	conversations := s.conversationsOf(user)
	conversation := conversations[random.IntN(len(conversations))]
	call := func(api load.API, method, path string, body, reply any) {
		err := api.Call(within(s.t), method, path, body, reply)
		if code := status(err); err != nil && code != 400 && code != 403 && code != 404 && code != 409 {
			s.t.Errorf("%s: %s %s: %v", d.name, method, path, err)
		}
	}
	message := s.recentMessage(random, conversation)
	switch n := random.IntN(40); {
	case n < 14 || message == "":
		s.sendMessage(random, d, conversation, call)
	case n < 18:
		call(d.api, "POST", "/api/threads/"+message+"/replies", map[string]any{"attachments": []string{}, "spans": s.randomSpans(random)}, nil)
	case n < 25:
		d.markRandomRead(s.t, random, conversation, s.isDirect(conversation))
	case n < 27:
		call(d.api, "DELETE", "/api/messages/"+message, nil, nil)
	case n < 28:
		call(d.api, "DELETE", "/api/moderation/message/"+message, nil, nil)
	case n < 30:
		call(d.api, "PATCH", "/api/messages/"+message, map[string]any{"spans": s.randomSpans(random)}, nil)
	case n < 31:
		call(d.api, "POST", "/api/notifications/"+d.anyNotification()+"/read", nil, nil)
	case n < 32:
		call(d.api, "POST", "/api/notifications/"+d.anyNotification()+"/dismiss", nil, nil)
	case n < 33:
		call(d.api, "DELETE", "/api/notifications/"+d.anyNotification(), nil, nil)
	case n < 34:
		call(d.api, "POST", "/api/notifications/read-all", nil, nil)
	case n < 36:
		s.changeSettings(random, d, conversation, call)
	case n < 38 && len(user.devices) == 1: // the other device is disconnected
	case n < 38:
		s.reconnect(random, user, d)
	default:
		s.leaveAndReturn(random, user, call)
	}
}

// recentMessage returns one of the last messages that the simulation sent to a conversation, or "".
func (s *badgeSimulation) recentMessage(random *rand.Rand, conversation string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	ids := s.sent[conversation]
	if len(ids) == 0 {
		return ""
	}
	return ids[max(0, len(ids)-1-random.IntN(12))]
}

func (s *badgeSimulation) sendMessage(random *rand.Rand, d *device, conversation string, call apiCall) {
	body := map[string]any{"channelId": conversation, "attachments": []string{}, "spans": s.randomSpans(random)}
	if s.isDirect(conversation) {
		delete(body, "channelId")
		body["directMessageGroupId"] = conversation
	}
	var m struct{ ID string }
	if call(d.api, "POST", "/api/messages", body, &m); m.ID != "" {
		s.mu.Lock()
		s.sent[conversation] = append(s.sent[conversation], m.ID)
		s.mu.Unlock()
	}
}

// reconnect disconnects a device, lets the user act with the other one, and resumes the session on a
// random node.
func (s *badgeSimulation) reconnect(random *rand.Rand, user *badgeUser, d *device) {
	d.socket.Close()
	withoutDevice := *user
	withoutDevice.devices = slices.DeleteFunc(slices.Clone(user.devices), func(x *device) bool { return x == d })
	for range 2 {
		s.act(random, &withoutDevice)
	}
	if resumed, err := d.connect(s.t, s.stage.nodes[random.IntN(len(s.stage.nodes))]); err != nil || !resumed {
		s.t.Errorf("%s did not resume its session: %v", d.name, err)
	}
}

// apiCall sends a request. It fails the test for errors that the actions of other users can't
// cause.
type apiCall func(api load.API, method, path string, body, reply any)

// changeSettings changes the user's notification settings or blocks.
func (s *badgeSimulation) changeSettings(random *rand.Rand, d *device, conversation string, call apiCall) {
	level := []string{"all", "all", "mentions", "none"}[random.IntN(4)]
	other := s.users[random.IntN(len(s.users))]
	switch random.IntN(6) {
	case 0:
		call(d.api, "PUT", "/api/notifications/settings", map[string]any{"defaultChannelLevel": level}, nil)
	case 1:
		call(d.api, "PUT", "/api/notifications/settings", map[string]any{"dmNotifications": random.IntN(3) > 0}, nil)
	case 2:
		if !s.isDirect(conversation) {
			call(d.api, "PUT", "/api/notifications/channels/"+conversation+"/override", map[string]any{"level": level}, nil)
		}
	case 3:
		if !s.isDirect(conversation) {
			call(d.api, "DELETE", "/api/notifications/channels/"+conversation+"/override", nil, nil)
		}
	case 4:
		call(d.api, "POST", "/api/users/block/"+other.id, nil, nil)
	default:
		for _, user := range s.users {
			call(d.api, "DELETE", "/api/users/block/"+user.id, nil, nil)
		}
	}
}

// leaveAndReturn has a user leave the community or the direct message group, act, and join again.
// The stock client does not fetch its counts again after that, so verifyDevices does it.
func (s *badgeSimulation) leaveAndReturn(random *rand.Rand, user *badgeUser, call apiCall) {
	api, other := user.devices[0].api, s.stage.nodes[0].api().WithToken(s.users[0].token) // the admin
	switch {
	case user.name == "me":
		return
	case random.IntN(2) == 0:
		s.revokeAccessAndReturn(random, user, call)
	case user.name != "founder" && random.IntN(2) == 0:
		user.rejoined[s.scene.vars["dm"]] = true
		call(api, "DELETE", "/api/direct-messages/"+s.scene.vars["dm"]+"/members/me", nil, nil)
		s.act(random, user)
		call(other, "POST", "/api/direct-messages/"+s.scene.vars["dm"]+"/members", map[string]any{"userIds": []string{user.id}}, nil)
	default:
		for _, name := range []string{"general", "second", "private", "hidden"} {
			user.rejoined[s.scene.vars[name]] = true
		}
		call(api, "DELETE", "/api/membership/leave/"+s.scene.vars["community"], nil, nil)
		s.act(random, user)
		call(other, "POST", "/api/membership", map[string]string{"userId": user.id, "communityId": s.scene.vars["community"]}, nil)
		call(other, "POST", "/api/channel-membership", map[string]string{"userId": user.id, "channelId": s.scene.vars["private"]}, nil)
	}
}

// burst has all users act at the same time.
func (s *badgeSimulation) burst(random *rand.Rand, steps int) {
	var users sync.WaitGroup
	for _, user := range s.users {
		ownRandom := rand.New(rand.NewPCG(random.Uint64(), 0)) //nolint:gosec // a test
		users.Go(func() {
			for range steps {
				s.act(ownRandom, user)
			}
		})
	}
	users.Wait()
}

// verifyDevices waits until the servers have processed all messages, and compares the badges of all
// devices with those of new clients.
func (s *badgeSimulation) verifyDevices() {
	s.t.Helper()
	await(s.t, "the servers create all notifications and mark sent messages as read", func() bool {
		var left int
		err := s.stage.db.QueryRow(within(s.t), `SELECT (SELECT count(*) FROM notice) + (SELECT count(*) FROM notification_review) + (SELECT count(*) FROM notification_event) + (
			SELECT count(*) FROM message m WHERE m.sent_at > $1 AND m.parent_message_id IS NULL AND m.deleted_at IS NULL
				AND m.extra -> 'memberChange' IS NULL AND NOT EXISTS (
				SELECT FROM read_receipt r WHERE r.user_id = m.author_id AND r.last_read_seq >= m.seq
					AND (r.channel_id = m.channel_id OR r.direct_message_group_id = m.direct_message_group_id)))`, s.startedAt).Scan(&left)
		return err == nil && left == 0
	})
	for _, user := range s.users {
		for _, blocked := range s.users { // a new client does not count messages of blocked users, but the others received them
			if err := user.devices[0].api.Call(within(s.t), "DELETE", "/api/users/block/"+blocked.id, nil, nil); err != nil && status(err) >= 500 {
				s.t.Fatal(err)
			}
		}
		for _, d := range user.devices {
			if len(user.rejoined) > 0 {
				d.fetch(s.t, user.rejoined)
			}
			d.awaitFresh(s.t)
		}
		clear(user.rejoined)
	}
}

// TestBadges has four users with two devices each, on two nodes, do at random everything that
// changes a badge. Each device, which counts by events, must show the badges of a client that has
// just connected. ROOKERY_TEST_SEED repeats a failure.
func TestBadges(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	seed := testSeed(t)
	// A round mostly waits for read positions to be stored, so several clusters take little longer than one.
	for i := range uint64(testenv.Size(1, 4)) {
		t.Run(fmt.Sprint("cluster ", i), func(t *testing.T) {
			t.Parallel()
			simulateBadges(t, rand.New(rand.NewPCG(seed, 2+i))) //nolint:gosec // a test
		})
	}
}

func simulateBadges(t *testing.T, random *rand.Rand) {
	rounds, bursts := testenv.Size(1, 15), testenv.Size(2, 3)
	url := pgtest.URL(t)
	stage := newStage(t, url, startCluster(t, url, 2)...)
	for i := range rounds {
		c := newBadgeSimulation(t, stage)
		for range bursts {
			c.burst(random, 20)
			c.verifyDevices()
			if t.Failed() {
				return
			}
		}
		for _, user := range c.users {
			for _, d := range user.devices {
				d.socket.Close()
			}
		}
		t.Logf("round %d: %d steps", i+1, c.steps.Load())
	}
	expectCleanLogs(t, stage.nodes...)
}

// revokeAccessAndReturn has the admin end a user's access in one of several ways, lets the user
// act, and restores the access.
func (s *badgeSimulation) revokeAccessAndReturn(random *rand.Rand, user *badgeUser, call apiCall) {
	admin := s.stage.nodes[random.IntN(len(s.stage.nodes))].api().WithToken(s.users[0].token)
	community, private := s.scene.vars["community"], s.scene.vars["private"]
	for _, name := range []string{"general", "second", "private", "hidden"} {
		user.rejoined[s.scene.vars[name]] = true
	}
	switch random.IntN(3) {
	case 0:
		call(admin, "DELETE", "/api/channel-membership/channel/"+private+"/user/"+user.id, nil, nil)
		s.act(random, user)
	case 1:
		call(admin, "POST", "/api/moderation/kick/"+community+"/"+user.id, map[string]any{}, nil)
		s.act(random, user)
	default:
		call(admin, "POST", "/api/moderation/ban/"+community+"/"+user.id, map[string]any{}, nil)
		s.act(random, user)
		call(admin, "DELETE", "/api/moderation/ban/"+community+"/"+user.id, nil, nil)
	}
	call(admin, "POST", "/api/membership", map[string]string{"userId": user.id, "communityId": community}, nil)
	call(admin, "POST", "/api/channel-membership", map[string]string{"userId": user.id, "channelId": private}, nil)
}
