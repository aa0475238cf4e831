package servertest

import (
	"encoding/json"
	"fmt"
	"maps"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestNativeReadyCounts checks that the unread counts in the ready event are the sums of receipt.counts: on
// both nodes, before and after reading, in direct messages, and without channels that the user may not see.
func TestNativeReadyCounts(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	scene := stage.newScene(t, personaOf('m'))
	user := readyCounts{t, stage, scene, stage.nodes[0].api().WithToken(scene.token)}
	founder := stage.nodes[1].api().WithToken(stage.token(t, scene.id("founder"), newID()))
	target := stage.nodes[0].api().WithToken(stage.token(t, scene.id("target"), newID()))
	send := func(channel string, n int, spans ...map[string]any) (last string) {
		t.Helper()
		for i := range n {
			var m struct{ ID string }
			body := map[string]any{"channelId": scene.vars[channel], "attachments": []string{}, "spans": append([]map[string]any{{"type": "PLAINTEXT", "text": fmt.Sprint(i)}}, spans...)}
			if err := founder.Call(within(t), "POST", "/api/messages", body, &m); err != nil {
				t.Fatal(err)
			}
			last = m.ID
		}
		return last
	}
	// Only MaxOverviewUnread of the 1,200 unread messages count.
	if _, err := stage.db.Exec(within(t), `INSERT INTO message (id, channel_id, seq, author_id, spans)
		SELECT gen_random_uuid(), $1, 100 + i, $2, '[]' FROM generate_series(1, 1200) AS i`, scene.id("private"), scene.id("target")); err != nil {
		t.Fatal(err)
	}
	before := user.compare("at the beginning")
	if before.unread < protocol.MaxOverviewUnread {
		t.Errorf("%d unread, want at least %d for 1,200 unread messages", before.unread, protocol.MaxOverviewUnread)
	}
	notified := user.notifications()
	send("hidden", 2) // the user may not see this channel
	last := send("general", 3, map[string]any{"type": "USER_MENTION", "userId": scene.vars["me"]})
	await(t, "the user has a notification for each mention", func() bool { return user.notifications() == notified+3 })
	if after := user.compare("after 3 mentions"); after != (unreadTotal{before.unread + 3, before.mentions + 3}) {
		t.Errorf("after 3 mentions the totals are %+v, want 3 more than %+v", after, before)
	}
	if err := target.Call(within(t), "POST", "/api/messages", directMessageBody(scene.vars["dm"], "psst"), nil); err != nil {
		t.Fatal(err)
	}
	await(t, "the user has a notification for the direct message", func() bool { return user.notifications() == notified+4 })
	user.compare("after a direct message")
	c := dialNative(t, stage.nodes[1], scene.token)
	if f := c.call(1, "receipt.mark", map[string]any{"channelId": scene.vars["general"], "lastReadMessageId": last}); f.Err != nil {
		t.Fatalf("receipt.mark: %+v", f.Err)
	}
	if read := user.compare("after reading"); read.mentions > before.mentions || read.unread >= before.unread+3 {
		t.Errorf("after reading the totals are %+v, want no more than before the messages: %+v", read, before)
	}
	if _, _, counted := user.ready(stage.nodes[0], map[string]any{"figures": false}); counted {
		t.Error("ready has counts although the client asked for none")
	}
}

type unreadTotal struct{ unread, mentions int }

// readyCounts compares the counts that a user gets in ready and from receipt.counts.
type readyCounts struct {
	t     *testing.T
	stage *stage
	scene *scene
	api   load.API
}

// ready connects to a node and returns the counts of the ready event. counted is false if it has none.
func (c readyCounts) ready(n *node, options map[string]any) (community unreadTotal, groups map[string]unreadTotal, counted bool) {
	c.t.Helper()
	client := dialNativeWith(c.t, n, c.scene.token, options)
	defer client.conn.Close()
	var d struct {
		Communities []protocol.CommunityOverview
		DMs         []protocol.GroupOverview
	}
	f := client.awaitEvent("ready")
	if err := json.Unmarshal(f.D, &d); err != nil || len(d.Communities) != 1 || d.Communities[0].ID.String() != c.scene.vars["community"] {
		c.t.Fatalf("ready has %s, want community %s", f.D, c.scene.vars["community"])
	}
	if d.Communities[0].Unread == nil {
		return unreadTotal{}, nil, false
	}
	groups = map[string]unreadTotal{}
	for _, o := range d.DMs {
		groups[o.ID.String()] = unreadTotal{*o.Unread, *o.Mentions}
	}
	return unreadTotal{*d.Communities[0].Unread, *d.Communities[0].Mentions}, groups, true
}

// compare fails the test if ready has other counts than receipt.counts on any node. It returns the total of
// the community.
func (c readyCounts) compare(when string) (total unreadTotal) {
	c.t.Helper()
	var list []protocol.Unread
	if err := c.api.Call(within(c.t), "GET", "/api/read-receipts/unread-counts", nil, &list); err != nil {
		c.t.Fatal(err)
	}
	wantGroups := map[string]unreadTotal{}
	for _, name := range []string{"dm", "pair", "group"} {
		wantGroups[c.scene.vars[name]] = unreadTotal{}
	}
	for _, u := range list {
		if u.DirectMessageGroupID != nil {
			wantGroups[u.DirectMessageGroupID.String()] = unreadTotal{u.UnreadCount, u.MentionCount}
			continue
		}
		total.unread += min(u.UnreadCount, protocol.MaxOverviewUnread)
		total.mentions += u.MentionCount
	}
	for i, n := range c.stage.nodes {
		got, groups, counted := c.ready(n, nil)
		if !counted || got != total || !maps.Equal(groups, wantGroups) {
			c.t.Errorf("%s, node %d: ready has %+v and groups %+v, receipt.counts has %+v and %+v", when, i, got, groups, total, wantGroups)
		}
	}
	return total
}

// notifications is the number of the user's unread notifications.
func (c readyCounts) notifications() int {
	c.t.Helper()
	var unread struct{ Count int }
	if err := c.api.Call(within(c.t), "GET", "/api/notifications/unread-count", nil, &unread); err != nil {
		c.t.Fatal(err)
	}
	return unread.Count
}
