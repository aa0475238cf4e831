package servertest

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	lksdk "github.com/livekit/server-sdk-go/v2"

	"github.com/rookery-chat/rookery/actors/media/replay/mediatest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/s3test"
	"github.com/rookery-chat/rookery/protocol"
)

// studio is a voice channel in which a member shares a screen, which the tests record.
type studio struct {
	nodes  []*node
	owner  *load.Owner
	lounge protocol.Channel
	sharer voiceUser // shares the screen
	token  string    // access token of sharer
	call   *lksdk.Room
	screen *lksdk.LocalTrackPublication
	sound  *lksdk.LocalTrackPublication
}

// newStudio has a new member join a voice channel through the last node and share a screen.
func newStudio(t *testing.T, nodes []*node, video string) *studio {
	t.Helper()
	ctx := within(t)
	s := &studio{nodes: nodes}
	var err error
	if s.owner, err = nodes[0].api().Setup(ctx); err != nil {
		t.Fatal(err)
	}
	s.sharer, s.token = s.member(t, "alice", nodes[len(nodes)-1])
	body := map[string]any{"name": "lounge", "communityId": s.owner.Community, "type": "VOICE", "isPrivate": false}
	if err := nodes[0].api().WithToken(s.owner.Token).Call(ctx, "POST", "/api/channels", body, &s.lounge); err != nil {
		t.Fatal(err)
	}
	s.call, _ = s.sharer.enterCall(t, "/api/livekit/token", s.lounge.ID.String())
	s.screen, s.sound = shareScreen(t, s.call, video)
	return s
}

// member registers a new member of the community and returns an access token too.
func (s *studio) member(t *testing.T, name string, n *node) (voiceUser, string) {
	t.Helper()
	id, token, err := n.api().Register(within(t), name, s.owner.Invite)
	if err != nil {
		t.Fatal(err)
	}
	return voiceUser{id, n.api().WithToken(token)}, token
}

// start begins the recording.
func (s *studio) start(t *testing.T) (r protocol.ReplaySession) {
	t.Helper()
	body := map[string]any{"channelId": s.lounge.ID, "roomName": s.lounge.ID, "videoTrackId": s.screen.SID(), "audioTrackId": s.sound.SID()}
	if err := s.sharer.api.Call(within(t), "POST", "/api/livekit/replay/start", body, &r); err != nil {
		t.Fatal(err)
	}
	return r
}

// awaitRecorded waits until the recording is that long.
func (s *studio) awaitRecorded(t *testing.T, seconds float64) {
	t.Helper()
	await(t, fmt.Sprintf("%v s are recorded", seconds), func() bool {
		var i protocol.ReplayInfo
		err := s.sharer.api.Call(within(t), "GET", "/api/livekit/replay/session-info", nil, &i)
		return err == nil && i.TotalDuration != nil && *i.TotalDuration >= seconds
	})
}

// capture makes a clip of the recording.
func (s *studio) capture(who voiceUser, body map[string]any) (made protocol.CapturedReplay, err error) {
	return made, who.api.Call(context.Background(), "POST", "/api/livekit/replay/capture", body, &made)
}

// downloadClip downloads a clip from a node as its owner, and returns the path of the file.
func (s *studio) downloadClip(t *testing.T, n *node, made protocol.CapturedReplay) string {
	t.Helper()
	res, body := fetchAsPlayer(t, n, s.token, "/api"+made.URL, "")
	if res.StatusCode != http.StatusOK || res.Header.Get("Content-Type") != "video/mp4" || int64(len(body)) != made.Size {
		t.Fatalf("download of a clip: got %d %v and %d bytes, want %d bytes of video/mp4", res.StatusCode, res.Header, len(body), made.Size)
	}
	sum := sha256.Sum256(body)
	if tag := res.Header.Get("Etag"); tag != `"`+hex.EncodeToString(sum[:])+`"` {
		t.Errorf("download of a clip: got Etag %s, want the checksum %x", tag, sum)
	}
	return mediatest.Write(t, "clip.mp4", body)
}

// mediaSeconds returns the duration of a file and checks that it has H.264 video and Opus audio.
func mediaSeconds(t *testing.T, path string) float64 {
	t.Helper()
	p := mediatest.Probe(t, path)
	if len(p.Streams) != 2 || p.Streams[0].Codec != "h264" || p.Streams[1].Codec != "opus" {
		t.Errorf("file has streams %+v, want h264 and opus", p.Streams)
	}
	n, err := strconv.ParseFloat(p.Format.Duration, 64)
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// clipsIn counts the files below a directory, without thumbnails.
func clipsIn(dir string) int {
	return len(slices.DeleteFunc(filesUnder(dir), func(path string) bool {
		return strings.Contains(path, "thumbnails")
	}))
}

// noRecording is the error message for a user without a running recording.
const noRecording = "No active replay buffer session found. Start screen sharing first."

// TestCapture makes clips of a recording, through the node that records and through the other one.
func TestCapture(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	mediatest.RequireFFmpeg(t)
	database := pgtest.URL(t)
	dir := t.TempDir()
	s := newStudio(t, startCluster(t, database, 2, "--livekit-url", "", "--voice", "on",
		"--replay-segment-length", "1s", "--files", dir), screenVideo())
	if _, err := s.capture(s.sharer, map[string]any{"destination": "library"}); !failedWith(err, 404, noRecording) {
		t.Errorf("capture before the recording: got %v, want 404", err)
	}
	if res, text := fetchAsPlayer(t, s.nodes[0], s.token, "/api/livekit/replay/stream?durationMinutes=1", ""); res.StatusCode != http.StatusNotFound || !strings.Contains(string(text), noRecording) {
		t.Errorf("stream before the recording: got %d %s, want 404", res.StatusCode, text)
	}
	s.start(t)
	s.awaitRecorded(t, 12)

	clip := s.checkRanges(t, mediatest.FrameHashes(t, screenVideo()))
	s.checkStreams(t)
	s.checkPostedClips(t)
	files, clips := clipsIn(dir), s.countClips(t, database)
	if clips != 7 || files != clips {
		t.Errorf("%d clips in %d files are stored, want 7", clips, files)
	}
	s.checkRefusals(t, database)
	if filesNow, clipsNow := clipsIn(dir), s.countClips(t, database); filesNow != files || clipsNow != clips {
		t.Errorf("refused captures changed %d clips in %d files to %d in %d", clips, files, clipsNow, filesNow)
	}
	if err := s.sharer.api.Call(within(t), "POST", "/api/livekit/replay/stop", nil, nil); err != nil {
		t.Error(err)
	}
	if _, err := s.capture(s.sharer, map[string]any{"destination": "library"}); !failedWith(err, 404, noRecording) {
		t.Errorf("capture after the recording was stopped: got %v, want 404", err)
	}
	s.downloadClip(t, s.nodes[1], clip)
	expectCleanLogs(t, s.nodes...)
}

// checkRanges captures parts of the recording and compares their frames with the source, given by the
// checksums of its frames. It returns the first clip.
func (s *studio) checkRanges(t *testing.T, source []string) protocol.CapturedReplay {
	t.Helper()
	clip, err := s.capture(s.sharer, map[string]any{"destination": "library", "startSeconds": 1, "endSeconds": 11})
	if err != nil || clip.Seconds != 10 || clip.Requested != 10 || clip.MessageID != nil {
		t.Fatalf("capture of 10 s: got %+v, %v", clip, err)
	}
	path := s.downloadClip(t, s.nodes[0], clip)
	mediatest.Decode(t, path)
	frames := mediatest.FrameHashes(t, path)
	first := slices.Index(source, frames[0])
	if n := mediaSeconds(t, path); n != 10 || len(frames) != 10*mediatest.FrameRate || first < 0 || !slices.Equal(source[first:first+len(frames)], frames) {
		t.Errorf("clip of 10 s has %f s and %d frames, which are not consecutive frames of the source from frame %d on", n, len(frames), first)
	}
	// Ranges are relative to the start of the recording, on every node.
	for i, n := range s.nodes {
		part, err := s.capture(voiceUser{s.sharer.id, n.api().WithToken(s.token)}, map[string]any{"destination": "library", "startSeconds": 3, "endSeconds": 5, "durationMinutes": 1})
		if err != nil {
			t.Fatal(err)
		}
		path := s.downloadClip(t, s.nodes[1-i], part)
		got := mediatest.FrameHashes(t, path)
		if want := source[first+2*mediatest.FrameRate : first+4*mediatest.FrameRate]; mediaSeconds(t, path) != 2 || !slices.Equal(got, want) {
			t.Errorf("clip of 2 s through node %d has %d frames from frame %d of the source on, want %d", i, len(got), slices.Index(source, got[0]), first+2*mediatest.FrameRate)
		}
	}
	lastMinute, err := s.capture(s.sharer, map[string]any{"destination": "library", "targetChannelId": nil})
	if err != nil || lastMinute.Seconds < 12 || lastMinute.Requested != 60 {
		t.Errorf("capture of the last minute: got %+v, %v, want at least 12 s of 60", lastMinute, err)
	}
	// A range that ends after the recording is cut at its end.
	cut, err := s.capture(s.sharer, map[string]any{"destination": "library", "startSeconds": 11, "endSeconds": 2000000000})
	if err != nil || cut.Seconds < 1 || cut.Seconds > 3600 || cut.Requested != 2000000000-11 {
		t.Errorf("capture of a range that ends after the recording: got %+v, %v, want what was recorded since", cut, err)
	}
	return clip
}

// checkRefusals sends captures that the server must refuse.
func (s *studio) checkRefusals(t *testing.T, database string) {
	t.Helper()
	var hidden protocol.Channel
	if err := s.nodes[0].api().WithToken(s.owner.Token).Call(within(t), "POST", "/api/channels",
		map[string]any{"name": "hidden", "communityId": s.owner.Community, "type": "TEXT", "isPrivate": true}, &hidden); err != nil {
		t.Fatal(err)
	}
	for _, row := range []struct {
		body   map[string]any
		status int
		text   string
	}{
		{map[string]any{}, 400, "Destination must be library, dm, or channel"},
		{map[string]any{"destination": "x"}, 400, "Destination must be library, dm, or channel"},
		{map[string]any{"destination": 1}, 400, "Destination must be library, dm, or channel"},
		{map[string]any{"destination": "library", "durationMinutes": 3}, 400, "durationMinutes must be one of the following values: 1, 2, 5, 10"},
		{map[string]any{"destination": "library", "durationMinutes": "1"}, 400, "durationMinutes must be a number"},
		{map[string]any{"destination": "library", "durationMinutes": 1.5}, 400, "durationMinutes must be one of"},
		{map[string]any{"destination": "library", "startSeconds": -1, "endSeconds": 4}, 400, "startSeconds must not be less than 0"},
		{map[string]any{"destination": "library", "startSeconds": 0, "endSeconds": 0}, 400, "endSeconds must not be less than 1"},
		{map[string]any{"destination": "library", "startSeconds": "0", "endSeconds": 4}, 400, "startSeconds must be a number"},
		{map[string]any{"destination": "library", "startSeconds": 4, "endSeconds": 4}, 400, "Start time must be before end time"},
		{map[string]any{"destination": "library", "startSeconds": 5, "endSeconds": 4}, 400, "Start time must be before end time"},
		{map[string]any{"destination": "library", "startSeconds": 100000, "endSeconds": 100001}, 400, "Requested range has no available segments. The buffer may have been cleaned up."},
		{map[string]any{"destination": "channel"}, 400, "targetChannelId must be a UUID"},
		{map[string]any{"destination": "channel", "targetChannelId": "x"}, 400, "targetChannelId must be a UUID"},
		{map[string]any{"destination": "dm"}, 400, "targetDirectMessageGroupId must be a UUID"},
		{map[string]any{"destination": "channel", "targetChannelId": s.sharer.id}, 404, "Target channel not found"},
		{map[string]any{"destination": "channel", "targetChannelId": hidden.ID}, 403, "You do not have access to this private channel"},
		{map[string]any{"destination": "dm", "targetDirectMessageGroupId": s.lounge.ID}, 403, "You are not a member of the target DM group"},
	} {
		if _, err := s.capture(s.sharer, row.body); !failedWith(err, row.status, row.text) {
			t.Errorf("capture with %v: got %v, want %d %s", row.body, err, row.status, row.text)
		}
	}
	bob, _ := s.member(t, "bob", s.nodes[0])
	if _, err := s.capture(bob, map[string]any{"destination": "library"}); !failedWith(err, 404, noRecording) {
		t.Errorf("capture of another user's recording: got %v, want 404", err)
	}
	s.setQuota(t, database, "storage_used_bytes + 10")
	if _, err := s.capture(s.sharer, map[string]any{"destination": "library", "startSeconds": 0, "endSeconds": 1}); !failedWith(err, 413, "Upload would exceed storage quota. 10.0 B remaining") {
		t.Errorf("capture beyond the quota: got %v, want 413", err)
	}
	s.setQuota(t, database, "DEFAULT")
}

// checkPostedClips captures to a channel and to a direct message group. Another member must receive
// the message and can download the clip.
func (s *studio) checkPostedClips(t *testing.T) {
	t.Helper()
	ctx := within(t)
	carol, token := s.member(t, "carol", s.nodes[0])
	var group struct{ ID string }
	if err := s.sharer.api.Call(ctx, "POST", "/api/direct-messages", map[string]any{"userIds": []string{carol.id}}, &group); err != nil {
		t.Fatal(err)
	}
	d := startDriver(t)
	d.online("carol", s.nodes[0], token)
	expectPost := func(event, field, target, destination string) {
		t.Helper()
		before := len(d.received("carol", event))
		clip, err := s.capture(s.sharer, map[string]any{"destination": destination, field: target, "startSeconds": 0, "endSeconds": 2})
		if err != nil || clip.MessageID == nil {
			t.Fatalf("capture to a %s: %+v, %v", destination, clip, err)
		}
		var got struct {
			Message struct {
				ID       string
				AuthorID string `json:"authorId"`
				Spans    []struct{ Text string }
				Attached []struct{ ID string } `json:"attachments"`
			}
		}
		d.expect("carol", event, before+1)[before].arg(t, &got)
		m := got.Message
		if m.ID != clip.MessageID.String() || m.AuthorID != s.sharer.id || len(m.Attached) != 1 || m.Attached[0].ID != clip.FileID.String() ||
			len(m.Spans) != 1 || !strings.HasPrefix(m.Spans[0].Text, "Replay clip - 2s (") {
			t.Errorf("%s has message %+v, want one with the clip %+v", event, m, clip)
		}
		res, body := fetchAsPlayer(t, s.nodes[0], token, "/api"+clip.URL, "")
		if res.StatusCode != http.StatusOK || int64(len(body)) != clip.Size {
			t.Errorf("download as another member: got %d and %d bytes, want 200 and %d", res.StatusCode, len(body), clip.Size)
		}
	}
	expectPost("newMessage", "targetChannelId", s.owner.General, "channel")
	expectPost("newDirectMessage", "targetDirectMessageGroupId", group.ID, "dm")
}

// checkStreams downloads the last minute of the recording from each node, and tries invalid
// durations.
func (s *studio) checkStreams(t *testing.T) {
	t.Helper()
	for _, n := range s.nodes {
		res, body := fetchAsPlayer(t, n, s.token, "/api/livekit/replay/stream?durationMinutes=1", "")
		h := res.Header
		if res.StatusCode != http.StatusOK || h.Get("Content-Type") != "video/mp4" || h.Get("Content-Length") != strconv.Itoa(len(body)) ||
			!regexp.MustCompile(`^attachment; filename="replay-\d{13}\.mp4"$`).MatchString(h.Get("Content-Disposition")) {
			t.Fatalf("stream: got %d %v, want an MP4 attachment of %d bytes", res.StatusCode, h, len(body))
		}
		path := mediatest.Write(t, "stream.mp4", body)
		mediatest.Decode(t, path)
		if n := mediaSeconds(t, path); n < 12 || n > 60 {
			t.Errorf("the stream of the last minute has %f s, want 12 to 60", n)
		}
		for _, minutes := range []string{"", "?durationMinutes=", "?durationMinutes=3", "?durationMinutes=x", "?durationMinutes=-1", "?durationMinutes=NaN", "?durationMinutes=1%00"} {
			res, text := fetchAsPlayer(t, n, s.token, "/api/livekit/replay/stream"+minutes, "")
			if res.StatusCode != http.StatusBadRequest || !bytes.Contains(text, []byte(`"message":`)) || !strings.Contains(minutes, "%") && !bytes.Contains(text, []byte("Duration must be 1, 2, 5, or 10 minutes")) {
				t.Errorf("stream%s: got %d %s, want 400", minutes, res.StatusCode, text)
			}
		}
	}
}

// setQuota sets the member's storage quota to an SQL expression.
func (s *studio) setQuota(t *testing.T, database, sql string) {
	t.Helper()
	db := connectDatabase(t, database)
	if _, err := db.Exec(within(t), `UPDATE app_user SET storage_quota_bytes = `+sql+` WHERE id = $1::uuid`, s.sharer.id); err != nil {
		t.Fatal(err)
	}
}

// countClips counts the member's clips, and checks that the rows of files and the used storage
// match them.
func (s *studio) countClips(t *testing.T, database string) (n int) {
	t.Helper()
	same := false
	err := connectDatabase(t, database).QueryRow(within(t), `
		SELECT count(*), count(*) = (SELECT count(*) FROM file WHERE uploaded_by = $1::uuid) AND
			sum(f.size) = (SELECT storage_used_bytes FROM app_user WHERE id = $1::uuid) AND bool_and(f.resource_type = 'REPLAY_CLIP' AND f.filename ~ '^replay-\d{13}\.mp4$')
		FROM replay_clip c JOIN file f ON f.id = c.file_id WHERE c.user_id = $1::uuid`, s.sharer.id).Scan(&n, &same)
	if err != nil || !same {
		t.Errorf("%d clips are stored, but their files or the used storage do not match: %t, %v", n, same, err)
	}
	return n
}

// TestCaptureToBucket stores clips in an S3 bucket. A refused capture must leave no file there.
func TestCaptureToBucket(t *testing.T) {
	testenv.Part(t, "media")
	mediatest.RequireFFmpeg(t)
	bucket, dir := s3test.Start(t)
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database, "--livekit-url", "", "--voice", "on",
		"--replay-segment-length", "1s", "--blob-url", bucket)
	s := newStudio(t, []*node{n}, screenVideo())
	s.start(t)
	s.awaitRecorded(t, 3)
	clip, err := s.capture(s.sharer, map[string]any{"destination": "library", "startSeconds": 1, "endSeconds": 3})
	if err != nil {
		t.Fatal(err)
	}
	path := s.downloadClip(t, n, clip)
	if d := mediaSeconds(t, path); d != 2 {
		t.Errorf("clip of 2 s has %f s", d)
	}
	if inBucket := clipsIn(dir); inBucket != 1 || len(n.storedFiles()) != 0 {
		t.Errorf("%d files are in the bucket and %q on disk, want 1 and none", inBucket, n.storedFiles())
	}
	s.setQuota(t, database, "storage_used_bytes + 10")
	if _, err := s.capture(s.sharer, map[string]any{"destination": "library"}); !failedWith(err, 413, "storage quota") {
		t.Errorf("capture beyond the quota: got %v, want 413", err)
	}
	if inBucket := clipsIn(dir); inBucket != 1 {
		t.Errorf("%d files are in the bucket after a refused capture, want 1", inBucket)
	}
}

// TestCaptureLimit expects that the server counts captures by address, not by user, and counts
// those over a socket too.
func TestCaptureLimit(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	n := startNode(t, "--database-url", pgtest.URL(t), "--rate-limits", "on")
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	_, token, err := n.api().Register(within(t), "alice", owner.Invite)
	if err != nil {
		t.Fatal(err)
	}
	body := map[string]any{"destination": "library"}
	for i, who := range []string{owner.Token, token, owner.Token, token, owner.Token} {
		err := n.api().WithToken(who).Call(within(t), "POST", "/api/livekit/replay/capture", body, nil)
		if i < 3 && !failedWith(err, 404, "No active replay buffer") || i >= 3 && !failedWith(err, 429, `"message":"ThrottlerException: Too Many Requests"`) {
			t.Errorf("capture %d: got %v, want 404 for the first three and 429 for the others", i, err)
		}
	}

	c := dialNative(t, n, token)
	c.awaitFrame("ready", func(f frame) bool { return f.Ev == "ready" })
	if f := c.call(1, "replay.capture", body); f.Err == nil || f.Err.Code != string(protocol.CodeRateLimited) {
		t.Errorf("capture over a socket: got error %+v, want %s", f.Err, protocol.CodeRateLimited)
	}
}
