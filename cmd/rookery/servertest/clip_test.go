package servertest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

// storeClip stores a clip of a user with this content, as if the server had cut it from a
// recording.
func (s *stage) storeClip(t *testing.T, dir string, user, channel protocol.AnyID, content []byte) persistence.NewClip {
	t.Helper()
	ctx := within(t)
	db, blobs, done := openStores(t, s, dir)
	defer done()
	c := persistence.NewClip{
		ID: protocol.NewID[protocol.AnyID](), User: protocol.UserID(user), Channel: protocol.ChannelID(channel), Seconds: 60,
		File: protocol.NewRandomID[protocol.FileID](), Filename: "replay.mp4", Size: int64(len(content)), Checksum: "c",
		Storage: blobs.NewFileStorageType(), Path: blob.NewPath(), At: protocol.InstantOf(time.Now()),
	}
	w, err := blobs.Create(ctx, blobs.NewFileStorageType(), c.Path)
	if err == nil {
		_, err = w.Write(content)
	}
	if err == nil {
		err = w.Close()
	}
	if err == nil {
		err = db.InsertClip(ctx, c)
	}
	if err != nil {
		t.Fatal(err)
	}
	// The content is not a video, so the server must not try to make a thumbnail.
	s.exec(t, `UPDATE file SET thumbnail_tries = 5 WHERE id = $1`, c.File)
	return c
}

// countRows returns the result of a query that counts rows.
func (s *stage) countRows(t *testing.T, sql string, args ...any) (n int) {
	t.Helper()
	if err := s.db.QueryRow(within(t), sql, args...).Scan(&n); err != nil {
		t.Fatal(err)
	}
	return n
}

// clipTest has the members me and target of a community and a user without access to it. Two clips
// belong to me.
type clipTest struct {
	stage                *stage
	scene                *scene
	me, target, stranger directUser
	oldClip, clip        persistence.NewClip
	usedBefore           int64 // bytes that me stored before these clips
}

// clipContent has 2 MB.
var clipContent = []byte(strings.Repeat("clip", 512<<10))

const clipNotFound = "Clip not found or access denied"

func newClipTest(t *testing.T, stage *stage) *clipTest {
	t.Helper()
	c := &clipTest{stage: stage, scene: stage.newScene(t, personaOf('m'))}
	connect := func(name, token string, n *node) directUser {
		return directUser{newSocketClient(t, name, c.scene.vars[name], token, n), c.scene}
	}
	c.me = connect("me", c.scene.token, stage.nodes[0])
	c.target = connect("target", stage.token(t, c.scene.id("target"), newID()), stage.nodes[1])
	c.stranger = connect("stranger", stage.token(t, c.scene.id("stranger"), newID()), stage.nodes[1])
	c.usedBefore, _ = stage.storageUsed(t, c.me.id)
	c.oldClip = stage.storeClip(t, stage.files, c.scene.id("me"), c.scene.id("voice"), []byte("old"))
	c.clip = stage.storeClip(t, stage.files, c.scene.id("me"), c.scene.id("voice"), clipContent)
	return c
}

func clipPath(c persistence.NewClip) string { return "/api/livekit/clips/" + c.ID.String() }

// list returns the clips that a user gets from a path below /api/livekit/clips.
func (c *clipTest) list(t *testing.T, user directUser, path string) (clips []protocol.Clip) {
	t.Helper()
	user.call(t, "GET", "/api/livekit/clips"+path, nil, &clips)
	return clips
}

// expectDownload checks the status that each user gets for a part of the clip's file.
func (c *clipTest) expectDownload(t *testing.T, when string, statuses map[directUser]int) {
	t.Helper()
	for user, want := range statuses {
		res := fetch(t, "GET", c.stage.nodes[1].url()+"/api/file/"+c.clip.File.String(), user.api.Token, "Range: bytes=0-3")
		if res.StatusCode != want {
			t.Errorf("download by %s %s: got %d, want %d", user.name, when, res.StatusCode, want)
		}
	}
}

func (c *clipTest) share(t *testing.T, user directUser, clip persistence.NewClip, body map[string]any) (shared protocol.ClipShared, err error) {
	t.Helper()
	return shared, user.api.Call(within(t), "POST", clipPath(clip)+"/share", body, &shared)
}

// toChannel is the body of a request that shares a clip to a channel of the scene.
func (c *clipTest) toChannel(name string) map[string]any {
	return map[string]any{"destination": "channel", "targetChannelId": c.scene.vars[name]}
}

// toGroup is the body of a request that shares a clip to a direct message group of the scene.
func (c *clipTest) toGroup(name string) map[string]any {
	return map[string]any{"destination": "dm", "targetDirectMessageGroupId": c.scene.vars[name]}
}

func (c *clipTest) message(t *testing.T, user directUser, id protocol.MessageID) (m protocol.Message) {
	t.Helper()
	user.call(t, "GET", "/api/messages/"+id.String(), nil, &m)
	return m
}

// TestClips lists, publishes, shares and deletes clips, with users on two nodes.
func TestClips(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	c := newClipTest(t, sharedStage(t))
	c.testLibrary(t)
	c.testVisibility(t)
	c.testShareRefusals(t)
	shared := c.testSharing(t)
	c.testDeletion(t, shared)
	c.testAccountDeletion(t)
	sweepFiles(t, c.stage, c.stage.files)
	for _, clip := range []persistence.NewClip{c.clip, c.oldClip} {
		if _, err := os.Stat(c.stage.files + "/" + clip.Path); !os.IsNotExist(err) {
			t.Errorf("file of a deleted clip: got %v, want that it does not exist", err)
		}
	}
}

func (c *clipTest) testLibrary(t *testing.T) {
	t.Helper()
	res := fetch(t, "GET", c.stage.nodes[1].url()+"/api/livekit/clips", c.me.api.Token)
	want := fmt.Sprintf(`[{"id":"%s","fileId":"%s","channelId":"%s","durationSeconds":60,"isPublic":false,"capturedAt":"%s",`+
		`"downloadUrl":"/file/%s","sizeBytes":%d,"filename":"replay.mp4","name":null,"hasThumbnail":false,"hasVoices":false}`,
		c.clip.ID, c.clip.File, c.scene.vars["voice"], c.clip.At.Time().UTC().Format("2006-01-02T15:04:05.000Z"), c.clip.File, len(clipContent))
	if res.StatusCode != http.StatusOK || !strings.HasPrefix(res.body, want) {
		t.Errorf("list of clips: got %d %s, want 200 %s", res.StatusCode, res.body, want)
	}
	if list := c.list(t, c.me, ""); len(list) != 3 || list[1].ID != c.oldClip.ID { // the scene has one clip more
		t.Errorf("list of clips: got %+v, want 3 with %s as the second", list, c.oldClip.ID)
	}
}

// testVisibility makes the clip public and private again. Others can see it only while it is public.
func (c *clipTest) testVisibility(t *testing.T) {
	t.Helper()
	if list := c.list(t, c.target, "/user/"+c.me.id); len(list) != 0 {
		t.Errorf("another member sees private clips: %+v", list)
	}
	c.expectDownload(t, "before the clip is public", map[directUser]int{c.me: 206, c.stranger: 403, c.target: 403})
	var updated protocol.Clip
	c.me.call(t, "PUT", clipPath(c.clip), map[string]any{"isPublic": true}, &updated)
	if list := c.list(t, c.stranger, "/user/"+c.me.id); !updated.IsPublic || len(list) != 1 || list[0].ID != c.clip.ID {
		t.Errorf("public clip: got %+v, and others see %+v, want only this clip", updated, list)
	}
	c.expectDownload(t, "of the public clip", map[directUser]int{c.stranger: 206})
	c.me.call(t, "PUT", clipPath(c.clip), map[string]any{}, &updated)
	if !updated.IsPublic {
		t.Error("an update without fields made the clip private")
	}
	c.me.call(t, "PUT", clipPath(c.clip), map[string]any{"isPublic": false}, &updated)
	if updated.IsPublic {
		t.Errorf("private clip: got %+v", updated)
	}
	c.expectDownload(t, "after the clip is private again", map[directUser]int{c.stranger: 403})
}

func (c *clipTest) testShareRefusals(t *testing.T) {
	t.Helper()
	for name, refusal := range map[string]struct {
		user   directUser
		body   map[string]any
		status int
		text   string
	}{
		"no destination":           {c.me, map[string]any{}, 400, "Destination must be channel or dm"},
		"to the library":           {c.me, map[string]any{"destination": "library"}, 400, "Destination must be channel or dm"},
		"no channel":               {c.me, map[string]any{"destination": "channel", "targetDirectMessageGroupId": c.scene.vars["dm"]}, 400, "targetChannelId must be a UUID"},
		"no group":                 {c.me, map[string]any{"destination": "dm", "targetChannelId": c.scene.vars["general"]}, 400, "targetDirectMessageGroupId must be a UUID"},
		"malformed id":             {c.me, map[string]any{"destination": "channel", "targetChannelId": "x"}, 400, "targetChannelId must be a UUID"},
		"unknown channel":          {c.me, map[string]any{"destination": "channel", "targetChannelId": newID()}, 404, "Target channel not found"},
		"private channel":          {c.me, c.toChannel("hidden"), 403, "You do not have access to this private channel"},
		"group of others":          {c.me, c.toGroup("foreignDM"), 403, "You are not a member of the target DM group"},
		"unknown group":            {c.me, map[string]any{"destination": "dm", "targetDirectMessageGroupId": newID()}, 403, "You are not a member of the target DM group"},
		"by another member":        {c.target, c.toChannel("general"), 404, clipNotFound},
		"by a user without access": {c.stranger, c.toChannel("general"), 404, clipNotFound},
	} {
		if _, err := c.share(t, refusal.user, c.clip, refusal.body); !failedWith(err, refusal.status, refusal.text) {
			t.Errorf("share %s: got %v, want %d %s", name, err, refusal.status, refusal.text)
		}
	}
	strangersClip := c.stage.storeClip(t, c.stage.files, c.scene.id("stranger"), c.scene.id("voice"), nil)
	if _, err := c.share(t, c.stranger, strangersClip, c.toChannel("general")); !failedWith(err, 403, "You are not a member of the target channel's community") {
		t.Errorf("share to a community without membership: got %v, want 403", err)
	}
}

// unreadCounts returns the unread messages of me and target in the channel, then in the group.
func (c *clipTest) unreadCounts(t *testing.T) (counts []int) {
	t.Helper()
	for _, query := range []string{"channelId=" + c.scene.vars["general"], "directMessageGroupId=" + c.scene.vars["dm"]} {
		for _, user := range []directUser{c.me, c.target} {
			var u protocol.Unread
			user.call(t, "GET", "/api/read-receipts/unread-count?"+query, nil, &u)
			counts = append(counts, u.UnreadCount)
		}
	}
	return counts
}

// testSharing shares the clip to a channel and to a direct message group, and returns the messages.
// They are unread for the others, but nobody gets a notification.
func (c *clipTest) testSharing(t *testing.T) []protocol.MessageID {
	t.Helper()
	before := c.unreadCounts(t)
	channel, err := c.share(t, c.me, c.clip, c.toChannel("general"))
	if err != nil || channel.ClipID != c.clip.ID || channel.Destination != "channel" {
		t.Fatalf("share to a channel: got %+v, %v", channel, err)
	}
	group, err := c.share(t, c.me, c.clip, c.toGroup("dm"))
	if err != nil || group.Destination != "dm" {
		t.Fatalf("share to a direct message group: got %+v, %v", group, err)
	}
	c.target.awaitEvent("newMessage", channel.MessageID.String())
	c.target.awaitEvent("newDirectMessage", group.MessageID.String())
	shared := []protocol.MessageID{channel.MessageID, group.MessageID}
	for _, id := range shared {
		m := c.message(t, c.target, id)
		if len(m.Spans) != 1 || *m.Spans[0].Text != "Replay clip - 60s (2MB)" || m.AuthorID.String() != c.me.id ||
			len(m.Attachments) != 1 || m.Attachments[0].ID != c.clip.File || m.Attachments[0].MimeType != "video/mp4" {
			t.Errorf("shared clip has message %+v, want one of %s with the file", m, c.me.id)
		}
	}
	for i, count := range c.unreadCounts(t) {
		if want := before[i] + i%2; count != want { // one more for target, none for me
			t.Errorf("unread count %d is %d after sharing, want %d", i, count, want)
		}
	}
	c.expectDownload(t, "of the shared clip", map[directUser]int{c.target: 206, c.stranger: 403})
	// The server creates notifications in order: the one for this message would come after the others.
	later := c.me.say(t, c.scene.vars["dm"], "hello")
	c.target.awaitEvent("newNotification", later)
	if n := c.stage.countRows(t, `SELECT count(*) FROM notification WHERE message_id = ANY ($1)`, shared); n != 0 {
		t.Errorf("shared clips caused %d notifications, want none", n)
	}
	return shared
}

// testDeletion deletes the clip, which must disappear from all messages. They are more than the
// server updates in one step, and more than it keeps in memory.
func (c *clipTest) testDeletion(t *testing.T, shared []protocol.MessageID) {
	t.Helper()
	c.stage.exec(t, `INSERT INTO message (id, channel_id, seq, author_id, search_text) SELECT gen_random_uuid(), $1, 1000 + n, $2, 'old' FROM generate_series(1, 250) n`, c.scene.vars["second"], c.me.id)
	c.stage.exec(t, `INSERT INTO message_attachment (id, message_id, file_id) SELECT gen_random_uuid(), id, $2 FROM message WHERE channel_id = $1`, c.scene.vars["second"], c.clip.File)
	if err := c.target.api.Call(within(t), "DELETE", clipPath(c.clip), nil, nil); !failedWith(err, 404, clipNotFound) {
		t.Errorf("deletion by another member: got %v, want 404", err)
	}

	var deleted protocol.Success
	c.me.call(t, "DELETE", clipPath(c.clip), nil, &deleted)
	if !deleted.Success {
		t.Error("deletion by the owner did not succeed")
	}
	c.awaitAttachmentRemoval(t, 250, shared)
	for _, user := range []directUser{c.me, c.target} {
		for _, id := range shared {
			if m := c.message(t, user, id); len(m.Attachments) != 0 || len(m.Spans) != 1 {
				t.Errorf("message of a deleted clip: got %+v, want its text without the file", m)
			}
		}
	}
	c.expectDownload(t, "of the deleted clip", map[directUser]int{c.me: 404, c.target: 404})
	if used, _ := c.stage.storageUsed(t, c.me.id); used != c.usedBefore+int64(len("old")) {
		t.Errorf("%d bytes are used after the deletion, want %d and the old clip", used, c.usedBefore)
	}
	c.testMissingClip(t)
}

// awaitAttachmentRemoval waits until target has received updates without attachments for the shared
// messages and for this many others.
func (c *clipTest) awaitAttachmentRemoval(t *testing.T, others int, shared []protocol.MessageID) {
	t.Helper()
	updated := map[string]bool{}
	await(t, "the server removes the clip from all messages", func() bool {
		c.target.mu.Lock()
		defer c.target.mu.Unlock()
		for _, e := range c.target.received {
			var p struct{ Message protocol.Message }
			if e.name == "updateMessage" && json.Unmarshal(e.payload, &p) == nil && len(p.Message.Attachments) == 0 {
				updated[p.Message.ID.String()] = true
			}
		}
		c.target.received = nil
		return len(updated) == others+len(shared) && updated[shared[0].String()] && updated[shared[1].String()]
	})
}

// testMissingClip sends requests for the deleted clip and for malformed ids.
func (c *clipTest) testMissingClip(t *testing.T) {
	t.Helper()
	for _, request := range []struct {
		method, path string
		body         map[string]any
	}{
		{"PUT", clipPath(c.clip), map[string]any{}},
		{"DELETE", clipPath(c.clip), map[string]any{}},
		{"POST", clipPath(c.clip) + "/share", c.toChannel("general")},
		{"PUT", "/api/livekit/clips/none", map[string]any{}},
		{"DELETE", "/api/livekit/clips/none", map[string]any{}},
		{"POST", "/api/livekit/clips/none/share", c.toChannel("general")},
	} {
		if err := c.me.api.Call(within(t), request.method, request.path, request.body, nil); !failedWith(err, 404, clipNotFound) {
			t.Errorf("%s %s: got %v, want 404", request.method, request.path, err)
		}
	}
	if clips := c.list(t, c.me, "/user/nobody"); clips == nil || len(clips) != 0 {
		t.Errorf("clips of a malformed user id: got %v, want an empty list", clips)
	}
}

// testAccountDeletion deletes the account of me. The old clip must disappear from a shared message at
// once, and all rows of clips must be deleted.
func (c *clipTest) testAccountDeletion(t *testing.T) {
	t.Helper()
	shared, err := c.share(t, c.me, c.oldClip, c.toChannel("general"))
	if err != nil {
		t.Fatal(err)
	}
	c.target.awaitEvent("newMessage", shared.MessageID.String())
	c.me.call(t, "DELETE", "/api/account", map[string]any{"currentPassword": load.Password}, nil)
	c.target.awaitEvent("updateMessage", shared.MessageID.String())
	if m := c.message(t, c.target, shared.MessageID); m.AuthorID != nil || len(m.Attachments) != 0 {
		t.Errorf("message of a deleted account: got %+v, want no author and no file", m)
	}
	clips := c.stage.countRows(t, `SELECT count(*) FROM replay_clip WHERE user_id = $1`, c.me.id)
	files := c.stage.countRows(t, `SELECT count(*) FROM file WHERE id = $1 AND deleted_at IS NULL`, c.oldClip.File)
	if clips != 0 || files != 0 {
		t.Errorf("%d clips and %d files of a deleted account are left, want none", clips, files)
	}
}

// openStores opens the database and the file storage of the server.
func openStores(t *testing.T, stage *stage, dir string) (db *persistence.DB, blobs *blob.Store, done func()) {
	t.Helper()
	db, err := persistence.Open(within(t), persistence.Config{URL: stage.db.Config().ConnString(), MaxConns: 1})
	if err != nil {
		t.Fatal(err)
	}
	blobs, err = blob.Open(within(t), blob.Config{Dir: dir})
	if err != nil {
		t.Fatal(err)
	}
	return db, blobs, func() {
		if err := blobs.Close(); err != nil {
			t.Error(err)
		}
		db.Close()
	}
}

// sweepFiles removes the contents of deleted files, as the server does every ten minutes.
func sweepFiles(t *testing.T, stage *stage, dir string) {
	t.Helper()
	ctx := within(t)
	db, blobs, done := openStores(t, stage, dir)
	defer done()
	if _, err := (&blob.Sweeper{DB: db, Blobs: blobs}).SweepDeleted(ctx, 0); err != nil {
		t.Fatal(err)
	}
}
