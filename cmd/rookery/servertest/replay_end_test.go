package servertest

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/livekit/protocol/livekit"
	lksdk "github.com/livekit/server-sdk-go/v2"

	"github.com/rookery-chat/rookery/actors/media/replay/mediatest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// recordingTest is a node that allows two recordings, one for each community.
type recordingTest struct {
	*callScene
	node *node
	db   *pgxpool.Pool
}

// recording is the recording of a new user who shares a screen in a channel of their own.
type recording struct {
	name    string
	user    voiceUser
	channel string
	call    *lksdk.Room
	session protocol.ReplaySession
	err     error // of the start
}

// TestRecordingEnds checks that recordings end when the user leaves the call, loses access to it, or
// records for too long, and when the media server dies. It also checks the limits on concurrent recordings.
func TestRecordingEnds(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	mediatest.RequireFFmpeg(t)
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database, "--livekit-url", "", "--voice", "on", "--replay-segment-length", "1s",
		"--recordings", "2", "--recordings-per-community", "1")
	s := &recordingTest{newCallScene(t, []*node{n}), n, connectPool(t, database)}

	addOrphan(t, n)
	long := s.startLong()
	s.lostAccess()
	runJob(t, s.db, "replay.expire")
	s.mustStop(long)
	first, third := s.limits()
	s.mediaServerDies(first, third)
	runJob(t, s.db, "replay.expire")
	await(t, "the server deletes the orphan", func() bool { return len(recordingsOf(n)) == 0 })
}

// record registers a user, who enters a call in the community and records a shared screen.
func (s *recordingTest) record(name, community string) *recording {
	s.t.Helper()
	r := &recording{name: name, user: s.addUser(name, 0)}
	if community != s.owner.Community {
		s.callAsOwner("POST", "/api/membership", map[string]any{"userId": r.user.id, "communityId": community}, nil)
	}
	r.channel = s.newVoiceChannel(community, name)
	r.call, _ = r.user.enterCall(s.t, "/api/livekit/token", r.channel)
	screen, sound := shareScreen(s.t, r.call, screenVideo())
	body := map[string]any{"channelId": r.channel, "roomName": r.channel, "videoTrackId": screen.SID(), "audioTrackId": sound.SID()}
	r.err = r.user.api.Call(within(s.t), "POST", "/api/livekit/replay/start", body, &r.session)
	return r
}

// mustRecord is record for a recording that the server must accept.
func (s *recordingTest) mustRecord(name, community string) *recording {
	s.t.Helper()
	r := s.record(name, community)
	if r.err != nil {
		s.t.Fatalf("%s can't record: %v", name, r.err)
	}
	s.driver.expect(name, "egressSegmentsReady", 1)
	return r
}

// status returns the stored status of a recording, and the error if it failed.
func (s *recordingTest) status(r *recording) (status, failure string) {
	s.t.Helper()
	err := s.db.QueryRow(within(s.t), `SELECT status, coalesce(error, '') FROM egress_session WHERE id = $1::uuid`, r.session.SessionID.String()).Scan(&status, &failure)
	if err != nil {
		s.t.Fatal(err)
	}
	return status, failure
}

// awaitEnd waits until a recording has ended and its segments are deleted, and checks its status.
func (s *recordingTest) awaitEnd(r *recording, want string) {
	s.t.Helper()
	await(s.t, "the recording of "+r.name+" ends", func() bool {
		_, err := os.Stat(filepath.Join(s.node.data, replayDir, r.session.SessionID.String()))
		status, _ := s.status(r)
		return status != "active" && os.IsNotExist(err)
	})
	if status, failure := s.status(r); status != want {
		s.t.Errorf("%s: the recording is %s (%s), want %s", r.name, status, failure, want)
	}
}

// mustStop waits until a recording has stopped, and the user's client has received the event.
func (s *recordingTest) mustStop(r *recording) {
	s.t.Helper()
	s.awaitEnd(r, "stopped")
	var ended protocol.ReplayEnded
	s.driver.expect(r.name, "replayBufferStopped", 1)[0].arg(s.t, &ended)
	if ended.SessionID != r.session.SessionID || ended.ChannelID.String() != r.channel {
		s.t.Errorf("%s: replayBufferStopped has %+v, want session %s", r.name, ended, r.session.SessionID)
	}
}

// startLong starts a recording and makes it older than the longest that the server allows.
func (s *recordingTest) startLong() *recording {
	s.t.Helper()
	r := s.mustRecord("long", s.newCommunity("long"))
	if _, err := s.db.Exec(within(s.t), `UPDATE egress_session SET started_at = started_at - interval '3 hours 1 minute' WHERE id = $1::uuid`, r.session.SessionID.String()); err != nil {
		s.t.Fatal(err)
	}
	return r
}

// lostAccess ends one recording after the other, because the user or an owner does something else.
func (s *recordingTest) lostAccess() {
	t, community := s.t, s.owner.Community
	t.Helper()
	asUser := func(r *recording, method, path string, body any) {
		t.Helper()
		if err := r.user.api.Call(within(t), method, path, body, nil); err != nil {
			t.Error(err)
		}
	}
	for _, c := range []struct {
		name         string
		end          func(r *recording)
		socketCloses bool // so that the user's client receives no event
	}{
		{name: "hangs", end: func(r *recording) { r.call.Disconnect() }},
		{name: "unshares", end: func(r *recording) {
			for _, pub := range r.call.LocalParticipant.TrackPublications() {
				if pub.Source() == livekit.TrackSource_SCREEN_SHARE {
					if err := r.call.LocalParticipant.UnpublishTrack(pub.SID()); err != nil {
						t.Error(err)
					}
				}
			}
		}},
		{name: "banned", end: func(r *recording) {
			s.callAsOwner("POST", "/api/moderation/ban/"+community+"/"+r.user.id, map[string]any{}, nil)
		}},
		{name: "kicked", end: func(r *recording) {
			s.callAsOwner("POST", "/api/moderation/kick/"+community+"/"+r.user.id, map[string]any{}, nil)
		}},
		{name: "leaves", end: func(r *recording) { asUser(r, "DELETE", "/api/membership/leave/"+community, nil) }},
		{name: "deleted", end: func(r *recording) { s.callAsOwner("DELETE", "/api/channels/"+r.channel, nil, nil) }},
		{name: "logout", socketCloses: true, end: func(r *recording) { asUser(r, "POST", "/api/auth/logout", map[string]any{}) }},
		{name: "locked", socketCloses: true, end: func(r *recording) {
			s.callAsOwner("PATCH", "/api/users/admin/"+r.user.id+"/ban", map[string]any{"banned": true}, nil)
		}},
	} {
		r := s.mustRecord(c.name, community)
		c.end(r)
		if c.socketCloses {
			s.awaitEnd(r, "stopped")
		} else {
			s.mustStop(r)
		}
	}
}

// limits starts more recordings than the server allows, and returns the two that run.
func (s *recordingTest) limits() (first, third *recording) {
	s.t.Helper()
	const refusal = "Failed to start replay buffer egress: too many recordings at the moment"
	first = s.record("first", s.owner.Community)
	if second := s.record("second", s.owner.Community); first.err != nil || !failedWith(second.err, 400, refusal) {
		s.t.Errorf("two recordings in a community: %v and %v, want only the second refused: 400 %s", first.err, second.err, refusal)
	}
	third = s.record("third", s.newCommunity("other"))
	if fourth := s.record("fourth", s.newCommunity("another")); third.err != nil || !failedWith(fourth.err, 400, refusal) {
		s.t.Errorf("three recordings on a node: %v and %v, want only the last refused: 400 %s", third.err, fourth.err, refusal)
	}
	s.driver.expect(first.name, "egressSegmentsReady", 1)
	s.driver.expect(third.name, "egressSegmentsReady", 1)
	return first, third
}

// mediaServerDies kills the media server that the node started. All recordings fail.
func (s *recordingTest) mediaServerDies(recordings ...*recording) {
	s.t.Helper()
	if err := syscall.Kill(s.node.mediaServerPID(), syscall.SIGKILL); err != nil {
		s.t.Fatal(err)
	}
	for _, r := range recordings {
		s.awaitEnd(r, "failed")
		var failed protocol.ReplayEnded
		s.driver.expect(r.name, "replayBufferFailed", 1)[0].arg(s.t, &failed)
		if _, failure := s.status(r); failed.SessionID != r.session.SessionID || failed.Error == "" || failed.Error != failure {
			s.t.Errorf("%s: replayBufferFailed has %+v, want session %s with the stored error %q", r.name, failed, r.session.SessionID, failure)
		}
		if n := len(s.driver.received(r.name, "replayBufferStopped")); n != 0 {
			s.t.Errorf("%s received %d replayBufferStopped for a failed recording, want none", r.name, n)
		}
	}
}

// TestReplayRefusesVP8 shares a screen in VP8, which an external media server may accept. The server
// refuses to record it and names the codec.
func TestReplayRefusesVP8(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	mediatest.RequireFFmpeg(t)
	// The shell command replaces H.264 by VP8 in the configuration of the media server.
	_, flags := startLiveKit(t, "", "/bin/sh", "-c", `sed -u s,video/h264,video/vp8, | "$0"`, testenv.MediaServer(t))
	n := startNode(t, append(flags, "--database-url", pgtest.URL(t))...)
	vp8 := filepath.Join(t.TempDir(), "x.ivf")
	mediatest.Run(t, "ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc2=size=320x180:rate=5:duration=60",
		"-c:v", "libvpx", "-deadline", "realtime", "-cpu-used", "8", vp8)
	s := newStudio(t, []*node{n}, vp8)
	body := map[string]any{"channelId": s.lounge.ID, "roomName": s.lounge.ID, "videoTrackId": s.screen.SID(), "audioTrackId": s.sound.SID()}
	err := s.sharer.api.Call(within(t), "POST", "/api/livekit/replay/start", body, nil)
	if !failedWith(err, 400, "screen shares of codec video/VP8 can't be recorded") && !failedWith(err, 400, "screen shares of codec video/vp8 can't be recorded") {
		t.Errorf("a recording in VP8: %v, want 400 with the codec", err)
	}
	if left := recordingsOf(n); len(left) > 0 {
		t.Errorf("the refused recording left %d directories, want none", len(left))
	}
}

// TestExternalMediaServerDies kills a media server that the node did not start. The recording fails, and the
// user's client receives an event.
func TestExternalMediaServerDies(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	mediatest.RequireFFmpeg(t)
	pidFile := filepath.Join(t.TempDir(), "pid")
	_, flags := startLiveKit(t, "", "/bin/sh", "-c", `echo $$ >"$1" && exec "$0"`, testenv.MediaServer(t), pidFile)
	n := startNode(t, append(flags, "--database-url", pgtest.URL(t), "--replay-segment-length", "1s")...)
	s := newStudio(t, []*node{n}, screenVideo())
	d := startDriver(t)
	d.online("alice", n, s.token)
	session := s.start(t)
	s.awaitRecorded(t, 1)
	text, _ := os.ReadFile(pidFile)
	pid, err := strconv.Atoi(strings.TrimSpace(string(text)))
	if err != nil {
		t.Fatalf("the process id of the media server: %v", err)
	}
	if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	killed := time.Now()
	var failed protocol.ReplayEnded
	d.expect("alice", "replayBufferFailed", 1)[0].arg(t, &failed)
	t.Logf("the event arrived after %v", time.Since(killed))
	if failed.SessionID != session.SessionID || failed.Error == "" {
		t.Errorf("replayBufferFailed has %+v, want session %s with an error", failed, session.SessionID)
	}
	if n := len(d.received("alice", "replayBufferStopped")); n != 0 {
		t.Errorf("alice received %d replayBufferStopped for a failed recording, want none", n)
	}
}
