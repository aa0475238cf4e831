package servertest

import (
	"bytes"
	"encoding/json"
	"image"
	"image/jpeg"
	"net/http"
	"reflect"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// clientStart is a community member with a client of the native protocol.
type clientStart struct {
	node   *node
	scene  *scene
	api    load.API
	client *nativeClient
}

// TestClientStart performs as a community member what a client does when it starts: it loads the
// user's communities and conversations, the member list, messages with reactions, and pictures.
func TestClientStart(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url)
	scene := newStage(t, url, n).newScene(t, personaOf('m'))
	c := &clientStart{node: n, scene: scene, api: n.api().WithToken(scene.token)}
	c.client = dialNativeWith(t, n, scene.token, map[string]any{"reactions": "counts", "figures": false})
	var ready struct{ ServerTime protocol.Instant }
	if f := c.client.awaitFrame("ready", func(f frame) bool { return f.Ev == "ready" }); json.Unmarshal(f.D, &ready) != nil || ready.ServerTime == 0 {
		t.Errorf("ready has no server time: %s", f.D)
	}
	t.Run("start", c.testStartData)
	t.Run("roster", c.testMemberWindow)
	t.Run("reactions", c.testReactionCounts)
	t.Run("pictures", c.testPictures)
}

// testStartData compares the reply of start.get with the separate requests that it replaces.
func (c *clientStart) testStartData(t *testing.T) {
	var start protocol.Start
	var counts []protocol.Unread
	var channels []protocol.Channel
	if f := c.client.call(1, "start.get", map[string]any{"communityId": c.scene.vars["community"]}); json.Unmarshal(f.OK, &start) != nil {
		t.Fatalf("got reply %s, error %+v", f.OK, f.Err)
	}
	for path, into := range map[string]any{"/api/read-receipts/unread-counts": &counts, "/api/channels/community/" + c.scene.vars["community"]: &channels} {
		if err := c.api.Call(within(t), "GET", path, nil, into); err != nil {
			t.Fatal(err)
		}
	}
	if start.User.ID.String() != c.scene.vars["me"] || start.ServerTime == 0 || start.Version == "" || start.Notifications.Settings.DefaultChannelLevel == "" {
		t.Errorf("start lacks the user, time, version or settings: %+v", start)
	}
	if len(start.Communities) != 1 || len(start.Communities[0].Channels) != len(channels) {
		t.Fatalf("got communities %+v, want one with %d channels", start.Communities, len(channels))
	}
	unread := map[protocol.AnyID]protocol.Unread{}
	communityUnread := 0
	for _, u := range counts {
		in, _ := protocol.PlaceOf(u.ChannelID, u.DirectMessageGroupID)
		unread[in.ID()] = u
		if u.ChannelID != nil {
			communityUnread += u.UnreadCount
		}
	}
	for i, c := range start.Communities[0].Channels {
		if u := unread[protocol.AnyID(c.ID)]; !reflect.DeepEqual(c.Channel, channels[i]) || c.Unread != u.UnreadCount || c.Mentions != u.MentionCount ||
			(c.LastReadMessageID == nil) != (u.LastReadMessageID == nil) {
			t.Errorf("channel %+v, want %+v with %+v", c, channels[i], u)
		}
	}
	if start.Communities[0].Unread != communityUnread || communityUnread == 0 {
		t.Errorf("the community has %d unread messages, want %d and more than 0", start.Communities[0].Unread, communityUnread)
	}
	index := slices.IndexFunc(start.DirectMessages, func(g protocol.StartGroup) bool { return g.ID.String() == c.scene.vars["dm"] })
	if index < 0 || start.DirectMessages[index].Unread != 1 || start.DirectMessages[index].LastMessage == nil || len(start.DirectMessages[index].Members) != 3 {
		t.Errorf("got direct message groups %+v, want one with 3 members and 1 unread message", start.DirectMessages)
	}
}

// testMemberWindow opens the member list, which must be updated when a member comes online.
func (c *clientStart) testMemberWindow(t *testing.T) {
	var r protocol.Roster
	if f := c.client.call(2, "member.window", map[string]any{"communityId": c.scene.vars["community"], "offset": 0, "count": 50}); json.Unmarshal(f.OK, &r) != nil {
		t.Fatalf("got reply %s, error %+v", f.OK, f.Err)
	}
	total := 0
	for _, g := range r.Groups {
		total += g.Count
	}
	if total != 7 || len(r.Rows) != 7 || !r.Rows[0].Online || r.Rows[0].UserID.String() != c.scene.vars["me"] || r.Groups[len(r.Groups)-1].Online {
		t.Errorf("got member list %+v, want 7 members with the client first and offline members last", r)
	}
	founder := dialNative(t, c.node, c.scene.stage.token(t, c.scene.id("founder"), newID()))
	founder.awaitFrame("ready", func(f frame) bool { return f.Ev == "ready" })
	c.client.awaitFrame("the member window with the founder first", func(f frame) bool {
		var d struct {
			Groups []protocol.RosterGroup
			Rows   []struct {
				Index int
				Row   protocol.RosterRow
			}
		}
		return f.Ev == "memberWindow" && json.Unmarshal(f.D, &d) == nil && len(d.Groups) == 3 && *d.Groups[0].Name == "Community Admin" &&
			slices.ContainsFunc(d.Rows, func(r struct {
				Index int
				Row   protocol.RosterRow
			}) bool {
				return r.Index == 0 && r.Row.Online && r.Row.UserID.String() == c.scene.vars["founder"]
			})
	})
}

// testReactionCounts expects counts of reactions in events and message lists, as the client
// asked for.
func (c *clientStart) testReactionCounts(t *testing.T) {
	if err := c.api.Call(within(t), "POST", "/api/messages/reactions", map[string]any{"messageId": c.scene.vars["message"], "emoji": "👍"}, nil); err != nil {
		t.Fatal(err)
	}
	f := c.client.awaitFrame("reactionAdded", func(f frame) bool { return f.Ev == "reactionAdded" })
	var e protocol.ReactionAdded
	if json.Unmarshal(f.D, &e) != nil || e.Reaction.Count != 1 || len(e.Reaction.UserIDs) != 1 || e.UserID.String() != c.scene.vars["me"] {
		t.Errorf("got event %s, want one reaction of the client", f.D)
	}
	var page protocol.MessagePage
	if f := c.client.call(3, "message.list", map[string]any{"channelId": c.scene.vars["general"]}); json.Unmarshal(f.OK, &page) != nil {
		t.Fatalf("got reply %s, error %+v", f.OK, f.Err)
	}
	if !slices.ContainsFunc(page.Messages, func(m protocol.Message) bool {
		return m.ID.String() == c.scene.vars["message"] && len(m.Reactions) == 1 && m.Reactions[0].Count == 1 && m.Reactions[0].Me
	}) {
		t.Errorf("got messages %+v, want one with the client's reaction", page.Messages)
	}
}

// testPictures attaches a photo to a message and downloads it in several widths.
func (c *clientStart) testPictures(t *testing.T) {
	var photo bytes.Buffer
	if err := jpeg.Encode(&photo, image.NewRGBA(image.Rect(0, 0, 1200, 900)), nil); err != nil {
		t.Fatal(err)
	}
	upload := uploader{t, c.node, c.scene.token}.mustUpload("photo.jpg", "image/jpeg", photo.Bytes(), map[string]any{"resourceType": "MESSAGE_ATTACHMENT"})
	body := load.MessageBody(c.scene.vars["general"], "look")
	body["attachments"] = []string{upload.ID.String()}
	var m protocol.Message
	if err := c.api.Call(within(t), "POST", "/api/messages", body, &m); err != nil {
		t.Fatal(err)
	}
	if a := m.Attachments[0]; a.Width == nil || *a.Width != 1200 || *a.Height != 900 {
		t.Errorf("got attachment %+v, want 1200 x 900 pixels", a)
	}
	for query, width := range map[string]int{"?w=50": 96, "?w=320": 320, "?w=5000": 1200, "?w=x": 1200, "": 1200} {
		a := getAs(t, c.node, c.scene.token, "/api/file/"+upload.ID.String()+query)
		if c, format, err := image.DecodeConfig(bytes.NewReader([]byte(a.body))); err != nil || format != "jpeg" || c.Width != width {
			t.Errorf("picture %s: got %d, %s with width %d, %v, want jpeg with width %d", query, a.status, format, c.Width, err, width)
		}
	}
	if a := getAs(t, c.node, c.scene.stage.token(t, c.scene.id("stranger"), newID()), "/api/file/"+upload.ID.String()+"?w=96"); a.status != http.StatusForbidden {
		t.Errorf("picture as a user without access: got %d, want 403", a.status)
	}
}
