package servertest

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// connectAs connects a user of a scene, and returns the client with a function that sends it a request which must succeed.
func (s *scene) connectAs(t *testing.T, n *node, user string, hello map[string]any) (*nativeClient, func(op, request string) gjson.Result) {
	t.Helper()
	c := dialNativeWith(t, n, s.stage.token(t, s.id(user), newID()), hello)
	c.awaitEvent("ready")
	return c, func(op, request string) gjson.Result {
		t.Helper()
		reply := c.call(1, op, s.fill(t, request))
		if reply.Err != nil {
			t.Fatalf("%s: %+v", op, reply.Err)
		}
		return gjson.ParseBytes(reply.OK)
	}
}

func TestEventsDescribeSender(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	s := stage.newCommunity(t, personaOf('A'))
	watcher, _ := s.connectAs(t, stage.nodes[0], "witness",
		map[string]any{"mode": "focused", "focus": []string{s.vars["general"]}, "messageEndsTyping": true})
	olderClient, _ := s.connectAs(t, stage.nodes[0], "founder", nil)
	_, asAdmin := s.connectAs(t, stage.nodes[0], "me", nil)
	_, asAuthor := s.connectAs(t, stage.nodes[1], "target", nil)

	asAuthor("typing.start", `{"channelId":"$general"}`)
	if typing := watcher.awaitEvent("userTyping"); gjson.GetBytes(typing.D, "sender.user.displayName").Str != "target" {
		t.Errorf("typing lacks the name: %s", typing.D)
	}
	asAuthor("typing.stop", `{"channelId":"$general","sent":true}`)
	olderClient.awaitFrame("the end of typing", func(f frame) bool { return strings.Contains(string(f.D), `"isTyping":false`) })

	awaitSender := func(want string) {
		t.Helper()
		await(t, "a sender with "+want, func() bool {
			asAuthor("message.send", `{"channelId":"$general","spans":[{"type":"PLAINTEXT","text":"hi"}],"attachments":[]}`)
			f := watcher.awaitFrame("a message", func(f frame) bool { return f.Ev == "newMessage" || f.Ev == "userTyping" })
			if f.Ev == "userTyping" {
				t.Fatal("the watcher got the end of typing")
			}
			return strings.Contains(gjson.GetBytes(f.D, "sender").Raw, want)
		})
	}
	awaitSender(s.vars["given"])
	asAuthor("profile.update", `{"displayName":"Renamed"}`)
	awaitSender(`"displayName":"Renamed"`)
	asAdmin("nickname.set", `{"communityId":"$community","userId":"$target","nickname":"Nick"}`)
	awaitSender(`"nickname":"Nick"`)
	asAdmin("role.assign", `{"communityId":"$community","userId":"$target","roleId":"$role"}`) // it adds no permission
	awaitSender(s.vars["role"])
}

func TestLargeCommunity(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url)
	s := newStage(t, url, n).newCommunity(t, personaOf('A'))
	count := func(sql string, args ...any) (count int) {
		t.Helper()
		if err := s.stage.db.QueryRow(within(t), sql, args...).Scan(&count); err != nil {
			t.Fatal(err)
		}
		return count
	}
	count(`WITH u AS (
			INSERT INTO app_user (id, username, password_hash) SELECT gen_random_uuid(), 'crowd' || i, 'x' FROM generate_series(1, $3::int) AS i RETURNING id
		), m AS (INSERT INTO membership (id, user_id, community_id) SELECT id, id, $1 FROM u
		), a AS (INSERT INTO role_assignment (id, user_id, community_id, role_id) SELECT id, id, $1, $2 FROM u) SELECT 0`,
		s.id("community"), s.id("memberRole"), persistence.NoticeBatch)

	_, asLeaver := s.connectAs(t, n, "silenced", nil)
	asLeaver("member.leave", `{"communityId":"$community"}`)
	if started := count(`SELECT count(*) FROM actor_lease l JOIN channel c ON c.id::text = l.id WHERE community_id = $1`, s.id("community")); started != 0 {
		t.Errorf("the first leave has started %d channels", started)
	}

	invisible, asInvisible := s.connectAs(t, n, "witness", map[string]any{"mode": "focused", "passive": true})
	asInvisible("presence.set", `{"availability":"invisible"}`)
	body := load.MessageBody(s.vars["general"], "")
	body["spans"] = []map[string]string{{"type": "SPECIAL_MENTION", "text": "@channel", "specialKind": "channel"}}
	absent := n.api().WithToken(s.stage.token(t, s.id("target"), newID()))
	for i, read := range []struct{ path, field string }{
		{"/api/notifications/unread-count", "count"},
		{"/api/notifications", "notifications.#"},
		{"/api/read-receipts/unread-counts", "0.mentionCount"},
		{"/api/read-receipts/unread-count?channelId=" + s.vars["general"], "mentionCount"},
		{"/api/start?unread=any", "communities.0.mentions"},
	} {
		if err := n.api().WithToken(s.token).Call(within(t), "POST", "/api/messages", body, nil); err != nil {
			t.Fatal(err)
		}
		invisible.awaitEvent("newNotification")
		if stored := count(`SELECT count(*) FROM notification`); stored != 2*i+1 {
			t.Errorf("%d notifications are stored, want %d", stored, 2*i+1)
		}
		var answer json.RawMessage
		if err := absent.Call(within(t), "GET", read.path, nil, &answer); err != nil || gjson.GetBytes(answer, read.field).Int() != int64(i+1) {
			t.Errorf("%s: %s, %v; want %d mentions", read.path, answer, err, i+1)
		}
	}
	ready := dialNative(t, n, s.stage.token(t, s.id("founder"), newID())).awaitEvent("ready")
	if gjson.GetBytes(ready.D, "communities.0.mentions").Int() != 5 {
		t.Errorf("ready lacks the mentions: %s", ready.D)
	}
	expectCleanLogs(t, n)
}
