package servertest

import (
	"net/http"
	"os"
	"path/filepath"
	"testing"

	lksdk "github.com/livekit/server-sdk-go/v2"

	"github.com/rookery-chat/rookery/actors/media/replay/mediatest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// replayTest is a voice channel on two nodes. Alice, who is connected to the first node, shares her screen.
// Bob is connected to the second node.
type replayTest struct {
	t                    *testing.T
	nodes                []*node
	driver               *driver
	alice, bob           voiceUser
	aliceToken, bobToken string
	channel              protocol.Channel
	room                 string // id of the channel

	call          *lksdk.Room
	screen, sound *lksdk.LocalTrackPublication
}

// TestReplay records a shared screen, plays the recording from both nodes, and ends recordings in every way
// that a user can. The steps build on each other.
func TestReplay(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	s := newReplayTest(t)
	s.refusedStarts()
	first := s.record()
	s.othersCantPlay()
	s.restartAndStop(first)
	s.endsWithScreenShare()
	s.endsWhenUserLeaves()
	expectCleanLogs(t, s.nodes...)
}

func newReplayTest(t *testing.T) *replayTest {
	t.Helper()
	mediatest.RequireFFmpeg(t)
	s := &replayTest{t: t}
	s.nodes = startCluster(t, pgtest.URL(t), 2, "--livekit-url", "", "--voice", "on", "--replay-segment-length", "1s")
	owner, err := s.nodes[0].api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	s.driver = startDriver(t)
	register := func(name string, n *node) (voiceUser, string) {
		t.Helper()
		id, token, err := n.api().Register(within(t), name, owner.Invite)
		if err != nil {
			t.Fatal(err)
		}
		s.driver.online(name, n, token)
		return voiceUser{id, n.api().WithToken(token)}, token
	}
	s.alice, s.aliceToken = register("alice", s.nodes[0])
	s.bob, s.bobToken = register("bob", s.nodes[1])
	body := map[string]any{"name": "lounge", "communityId": owner.Community, "type": "VOICE", "isPrivate": false}
	if err := s.nodes[0].api().WithToken(owner.Token).Call(within(t), "POST", "/api/channels", body, &s.channel); err != nil {
		t.Fatal(err)
	}
	s.room = s.channel.ID.String()
	s.call, _ = s.alice.enterCall(t, "/api/livekit/token", s.room)
	s.screen, s.sound = shareScreen(t, s.call, screenVideo())
	return s
}

// start asks the server to record alice's screen, without sound if audio is empty.
func (s *replayTest) start(user voiceUser, room, audio string) (session protocol.ReplaySession, err error) {
	body := map[string]any{"channelId": s.channel.ID, "roomName": room, "videoTrackId": s.screen.SID(), "participantIdentity": s.alice.id}
	if audio != "" {
		body["audioTrackId"] = audio
	}
	return session, user.api.Call(within(s.t), "POST", "/api/livekit/replay/start", body, &session)
}

// mustStart starts a recording of alice's screen with sound.
func (s *replayTest) mustStart() protocol.ReplaySession {
	s.t.Helper()
	session, err := s.start(s.alice, s.room, s.sound.SID())
	if err != nil || session.Status != "active" || session.EgressID == "" {
		s.t.Fatalf("start: %+v, %v, want an active session", session, err)
	}
	return session
}

// info is what the server says about the user's current recording.
func (s *replayTest) info(user voiceUser) (i protocol.ReplayInfo) {
	s.t.Helper()
	if err := user.api.Call(within(s.t), "GET", "/api/livekit/replay/session-info", nil, &i); err != nil {
		s.t.Fatal(err)
	}
	return i
}

// noSegments reports whether the nodes have deleted the segments of all recordings.
func (s *replayTest) noSegments() bool {
	for _, n := range s.nodes {
		if len(recordingsOf(n)) > 0 {
			return false
		}
	}
	return true
}

// recordingsOf lists the directories of recordings on a node.
func recordingsOf(n *node) []os.DirEntry {
	list, _ := os.ReadDir(filepath.Join(n.data, replayDir)) // missing until the first recording
	return list
}

// refusedStarts checks that users can record only their own screen, in the call that they are in.
func (s *replayTest) refusedStarts() {
	s.t.Helper()
	if _, err := s.start(s.bob, s.room, ""); !failedWith(err, 403, "You are not in this voice channel") {
		s.t.Errorf("a user who is not in the call starts a recording: %v, want 403", err)
	}
	s.bob.enterCall(s.t, "/api/livekit/token", s.room)
	await(s.t, "both users are in the call", func() bool { return len(s.bob.participants(s.t, s.room)) == 2 })
	if _, err := s.start(s.bob, s.room, ""); !failedWith(err, 400, "Failed to start replay buffer egress") {
		s.t.Errorf("bob records alice's screen: %v, want 400", err)
	}
	if _, err := s.start(s.alice, "elsewhere", ""); !failedWith(err, 400, "roomName") {
		s.t.Errorf("alice records in another room: %v, want 400", err)
	}
}

// record starts a recording and plays it from both nodes.
func (s *replayTest) record() protocol.ReplaySession {
	t := s.t
	t.Helper()
	session := s.mustStart()
	var ready protocol.ReplayReady
	s.driver.expect("alice", "egressSegmentsReady", 1)[0].arg(t, &ready)
	if ready.SessionID != session.SessionID || ready.ChannelID != s.channel.ID {
		t.Errorf("egressSegmentsReady has %+v, want session %s", ready, session.SessionID)
	}
	await(t, "the recording has three segments", func() bool { i := s.info(s.alice); return i.TotalSegments != nil && *i.TotalSegments >= 3 })
	if i := s.info(s.alice); *i.TotalDuration < 2 || *i.SessionID != session.SessionID || *i.BufferEnd <= *i.BufferStart {
		t.Errorf("session-info has %+v, want at least 2 s of session %s", i, session.SessionID)
	}
	for _, n := range s.nodes {
		if got := playReplay(t, n, s.aliceToken); got < 3 {
			t.Errorf("%s plays %d segments, want at least 3", n.addr, got)
		}
	}
	return session
}

// othersCantPlay checks that bob has no access to alice's recording, and that nobody gets other files.
func (s *replayTest) othersCantPlay() {
	t := s.t
	t.Helper()
	if i := s.info(s.bob); i.HasActiveSession {
		t.Errorf("bob's session-info has %+v, want no session", i)
	}
	for _, path := range []string{"playlist.m3u8", "segment/segment_00001.m4s"} {
		if res, text := fetchAsPlayer(t, s.nodes[0], s.bobToken, "/api/livekit/replay/preview/"+path, ""); res.StatusCode != http.StatusNotFound {
			t.Errorf("bob fetches %s: got %d %s, want 404", path, res.StatusCode, text)
		}
	}
	for name, want := range map[string]int{"segment_99999.m4s": 404, "index.json": 400, "..%2Findex.json": 400, "segment_00001.ts": 404} {
		if res, text := fetchAsPlayer(t, s.nodes[0], s.aliceToken, "/api/livekit/replay/preview/segment/"+name, ""); res.StatusCode != want {
			t.Errorf("alice fetches %s: got %d %s, want %d", name, res.StatusCode, text, want)
		}
	}
	if err := s.bob.api.Call(within(t), "POST", "/api/livekit/replay/stop", nil, nil); !failedWith(err, 404, "No active replay buffer session found") {
		t.Errorf("bob stops alice's recording: %v, want 404", err)
	}
}

// restartAndStop starts a second recording, which ends the first, and stops it. Users get no event when
// they end a recording themselves.
func (s *replayTest) restartAndStop(first protocol.ReplaySession) {
	t := s.t
	t.Helper()
	second := s.mustStart()
	if second.SessionID == first.SessionID {
		t.Fatalf("the second start returned the first session: %+v", second)
	}
	var stopped protocol.ReplaySession
	if err := s.alice.api.Call(within(t), "POST", "/api/livekit/replay/stop", nil, &stopped); err != nil || stopped.SessionID != second.SessionID || stopped.Status != "stopped" {
		t.Errorf("stop: %+v, %v, want session %s", stopped, err, second.SessionID)
	}
	if res, _ := fetchAsPlayer(t, s.nodes[0], s.aliceToken, "/api/livekit/replay/preview/playlist.m3u8", ""); res.StatusCode != http.StatusNotFound || s.info(s.alice).HasActiveSession {
		t.Errorf("the playlist of a stopped recording: got %d, want 404 and no active session", res.StatusCode)
	}
	if n := len(s.driver.received("alice", "replayBufferStopped")); n != 0 {
		t.Errorf("alice received %d replayBufferStopped for recordings that she ended, want none", n)
	}
	await(t, "the segments are deleted", s.noSegments)
}

// endsWithScreenShare checks that a recording ends when the user stops sharing.
func (s *replayTest) endsWithScreenShare() {
	s.t.Helper()
	session := s.mustStart()
	if err := s.call.LocalParticipant.UnpublishTrack(s.screen.SID()); err != nil {
		s.t.Fatal(err)
	}
	var ended protocol.ReplayEnded
	s.driver.expect("alice", "replayBufferStopped", 1)[0].arg(s.t, &ended)
	if ended.SessionID != session.SessionID || ended.ChannelID != s.channel.ID || ended.EgressID != session.EgressID {
		s.t.Errorf("replayBufferStopped has %+v, want session %s", ended, session.SessionID)
	}
}

// endsWhenUserLeaves checks that a recording ends when the client says that the user leaves the call.
func (s *replayTest) endsWhenUserLeaves() {
	s.t.Helper()
	s.screen, s.sound = shareScreen(s.t, s.call, screenVideo())
	s.mustStart()
	if err := s.alice.api.Call(within(s.t), "POST", "/api/channels/"+s.room+"/voice-presence/leave", nil, nil); err != nil {
		s.t.Fatal(err)
	}
	s.driver.expect("alice", "replayBufferStopped", 2)
	await(s.t, "the segments are deleted", s.noSegments)
}

// addOrphan adds what a crash can leave behind: the directory of an unknown session. The server must delete it.
func addOrphan(t *testing.T, n *node) (path string) {
	t.Helper()
	path = filepath.Join(n.data, replayDir, protocol.NewID[protocol.AnyID]().String())
	if err := os.MkdirAll(path, 0o700); err != nil {
		t.Fatal(err)
	}
	return path
}

// TestReplaySurvivesCrash kills the server during a recording. After the restart the user can play what was
// recorded, and make a clip of it.
func TestReplaySurvivesCrash(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	mediatest.RequireFFmpeg(t)
	n := startNode(t, "--database-url", pgtest.URL(t), "--livekit-url", "", "--voice", "on", "--replay-segment-length", "1s")
	s := newStudio(t, []*node{n}, screenVideo())
	session := s.start(t)
	s.awaitRecorded(t, 2)
	orphans := []string{addOrphan(t, n), filepath.Join(n.data, replayDir, "cut-x")} // release 2671042 made such files
	if err := os.WriteFile(orphans[1], []byte("x"), 0o600); err != nil {
		t.Fatal(err)
	}
	n.crash()
	s.call.Disconnect()
	n.start()
	s.awaitRecorded(t, 2)
	var info protocol.ReplayInfo
	if err := s.sharer.api.Call(within(t), "GET", "/api/livekit/replay/session-info", nil, &info); err != nil || *info.SessionID != session.SessionID {
		t.Errorf("after the restart, session-info has %+v, %v, want session %s", info, err, session.SessionID)
	}
	if got := playReplay(t, n, s.token); got < 2 {
		t.Errorf("after the restart the playlist has %d segments, want at least 2", got)
	}
	for _, path := range orphans {
		if _, err := os.Stat(path); !os.IsNotExist(err) {
			t.Errorf("the server did not delete %s: %v", path, err)
		}
	}
	clip, err := s.capture(s.sharer, map[string]any{"destination": "library", "startSeconds": 0, "endSeconds": 1})
	if err != nil {
		t.Fatal(err)
	}
	if d := mediaSeconds(t, s.downloadClip(t, n, clip)); d != 1 {
		t.Errorf("a clip of 1 s has %f s", d)
	}
	if err := s.sharer.api.Call(within(t), "POST", "/api/livekit/replay/stop", nil, nil); err != nil {
		t.Error(err)
	}
	if left := recordingsOf(n); len(left) > 0 {
		t.Errorf("after stop there are %d recordings, want none", len(left))
	}
}
