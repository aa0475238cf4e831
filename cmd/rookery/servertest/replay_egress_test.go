package servertest

import (
	"net/http"
	"os"
	"testing"

	"github.com/livekit/protocol/livekit"
	"github.com/redis/go-redis/v9"
	"google.golang.org/protobuf/proto"

	"github.com/rookery-chat/rookery/actors/media/replay/mediatest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/redistest"
	"github.com/rookery-chat/rookery/protocol"
)

// egressTest records a shared screen with LiveKit Egress in a cluster of two nodes.
type egressTest struct {
	*studio
	t        *testing.T
	worker   *egressWorker
	segments string        // directory that the worker writes to
	redis    *redis.Client // of the media server and the worker
	webhooks *webhookProxy // between the media server and a node
	driver   *driver
	clients  []string // names of the user's clients in driver, one at each node
	alive    int      // node that does not crash
}

// TestReplayByEgress records with LiveKit Egress. Then the node that manages the recording crashes, Egress
// fails, and a webhook is lost. The steps build on each other.
func TestReplayByEgress(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	database := pgtest.URL(t)
	s := newEgressTest(t, database)
	s.refusedTracks()
	s.refusedByEgress()
	first := s.record()
	s.makeClip()
	s.nodeCrashes(first, managingNode(t, database, first))
	s.egressFails()
	s.webhookIsLost()
	s.userLeaves()
	s.webhooks.holdBack(func(string) bool { return true }) // the node stops before the media server
	expectCleanLogs(t, s.nodes[s.alive])
}

func newEgressTest(t *testing.T, database string) *egressTest {
	t.Helper()
	mediatest.RequireFFmpeg(t)
	redis := redistest.New(t)
	s := &egressTest{t: t, segments: t.TempDir(), clients: []string{"client of node 0", "client of node 1"}}
	s.worker, s.redis = newEgressWorker(t, redis, s.segments), redis.Client()
	var webhookURL string
	s.webhooks, webhookURL = startWebhookProxy(t)
	// The shell command adds the address of Redis to the configuration of the media server.
	_, flags := startLiveKit(t, webhookURL, "/bin/sh", "-c", `sed -u 's,^{,{"redis":{"address":"'"$1"'"}\,,' | "$0"`,
		testenv.MediaServer(t), redis.Addr())
	nodes := startCluster(t, database, 2, append(flags,
		"--files", t.TempDir(), "--replay-mode", "egress", "--replay-segments", s.segments, "--replay-egress-output", egressOutputDir,
		"--replay-segment-length", "1s")...)
	s.webhooks.setTarget(nodes[0].url() + reportPath)
	s.studio = newStudio(t, nodes, screenVideo())
	s.driver = startDriver(t)
	for i, name := range s.clients {
		s.driver.online(name, nodes[i], s.token)
	}
	return s
}

// startTrack asks the server to record one track as a user.
func (s *egressTest) startTrack(user voiceUser, track string) error {
	body := map[string]any{"channelId": s.lounge.ID, "roomName": s.lounge.ID, "videoTrackId": track}
	return user.api.Call(within(s.t), "POST", "/api/livekit/replay/start", body, nil)
}

// noSegments reports whether the directories of all recordings are deleted.
func (s *egressTest) noSegments() bool {
	left, err := os.ReadDir(s.segments)
	return err == nil && len(left) == 0
}

// refusedTracks checks that the server sends Egress no requests for tracks that a user may not record.
func (s *egressTest) refusedTracks() {
	s.t.Helper()
	bob, _ := s.member(s.t, "bob", s.nodes[0])
	bob.enterCall(s.t, "/api/livekit/token", s.lounge.ID.String())
	if err := s.startTrack(bob, s.screen.SID()); !failedWith(err, 400, "Failed to start replay buffer egress") {
		s.t.Errorf("bob records the screen of another user: %v, want 400", err)
	}
	if err := s.startTrack(s.sharer, s.sound.SID()); !failedWith(err, 400, "Failed to start replay buffer egress") {
		s.t.Errorf("a recording of a track that is no screen: %v, want 400", err)
	}
	if n := s.worker.jobCount(); n != 0 {
		s.t.Errorf("Egress received %d requests, want none", n)
	}
}

// refusedByEgress checks the answer when Egress refuses a request.
func (s *egressTest) refusedByEgress() {
	s.t.Helper()
	s.worker.setRefusing(true)
	if err := s.startTrack(s.sharer, s.screen.SID()); !failedWith(err, 400, "Failed to start replay buffer egress") {
		s.t.Errorf("a recording that Egress refuses: %v, want 400", err)
	}
	if !s.noSegments() {
		s.t.Error("the server kept the directory of a recording that Egress refused")
	}
	s.worker.setRefusing(false)
}

// storeOldState stores the state that the sharer had before the screen was shared, as the media server sometimes does.
func (s *egressTest) storeOldState() {
	s.t.Helper()
	key := "room_participants:" + s.lounge.ID.String()
	stored, err := s.redis.HGet(s.t.Context(), key, s.sharer.id).Bytes()
	var state livekit.ParticipantInfo
	if err == nil {
		err = proto.Unmarshal(stored, &state)
	}
	if err != nil || len(state.Tracks) == 0 {
		s.t.Fatalf("the media server has stored %v, %v, want tracks", &state, err)
	}
	state.Tracks = nil
	if stored, err = proto.Marshal(&state); err == nil {
		err = s.redis.HSet(s.t.Context(), key, s.sharer.id, stored).Err()
	}
	if err != nil {
		s.t.Fatal(err)
	}
}

// record starts a recording, checks the request that Egress received, and plays the recording from both
// nodes.
func (s *egressTest) record() protocol.ReplaySession {
	t := s.t
	t.Helper()
	s.storeOldState()
	session := s.start(t)
	request := s.worker.job(session.EgressID).request
	if a := request.GetAdvanced(); request.RoomName != s.lounge.ID.String() || request.VideoTrackId != s.screen.SID() || request.AudioTrackId != s.sound.SID() ||
		a.Width != 320 || a.Height != 180 || a.Framerate != 30 || a.VideoBitrate != 3000 || a.AudioFrequency != 48000 {
		t.Errorf("Egress received %v, want the tracks %s and %s with 320x180 pixels", request, s.screen.SID(), s.sound.SID())
	}
	var ready protocol.ReplayReady
	s.driver.expect(s.clients[0], "egressSegmentsReady", 1)[0].arg(t, &ready)
	if ready.SessionID != session.SessionID || ready.ChannelID != s.lounge.ID {
		t.Errorf("egressSegmentsReady has %+v, want session %s", ready, session.SessionID)
	}
	s.awaitRecorded(t, 3)
	for _, n := range s.nodes {
		if got := playReplay(t, n, s.token); got < 3 {
			t.Errorf("%s plays %d segments, want at least 3", n.addr, got)
		}
	}
	return session
}

// makeClip makes a clip of two seconds and checks its tracks and frames.
func (s *egressTest) makeClip() {
	t := s.t
	t.Helper()
	clip, err := s.capture(s.sharer, map[string]any{"destination": "library", "startSeconds": 0, "endSeconds": 2})
	if err != nil {
		t.Fatal(err)
	}
	file := s.downloadClip(t, s.nodes[0], clip)
	if p := mediatest.Probe(t, file); len(p.Streams) != 2 || p.Streams[0].Codec != "h264" || p.Streams[0].Width != 320 || p.Streams[1].Codec != "aac" || p.Format.Duration != "2.000000" {
		t.Errorf("the clip has %+v, want 2 s of h264 and aac", p)
	}
	mediatest.Decode(t, file)
	if n := len(mediatest.FrameHashes(t, file)); n != 60 {
		t.Errorf("the clip has %d frames, want 60", n)
	}
}

// managingNode returns the id of the node that manages a recording.
func managingNode(t *testing.T, database string, session protocol.ReplaySession) (id string) {
	t.Helper()
	if err := connectDatabase(t, database).QueryRow(within(t), `SELECT node FROM egress_session WHERE id = $1::uuid`, session.SessionID.String()).Scan(&id); err != nil {
		t.Fatal(err)
	}
	return id
}

// nodeCrashes kills the node that manages the recording. The other node must continue it.
func (s *egressTest) nodeCrashes(session protocol.ReplaySession, managing string) {
	t := s.t
	t.Helper()
	crashing := 0
	if f, err := s.nodes[1].stats(); err != nil || f.Node == managing {
		crashing = 1
	}
	s.alive = 1 - crashing
	survivor := s.nodes[s.alive]
	s.sharer.api = survivor.api().WithToken(s.token)
	s.webhooks.holdBack(func(string) bool { return true })
	s.nodes[crashing].crash()
	s.webhooks.setTarget(survivor.url() + reportPath)
	s.webhooks.holdBack(nil)
	s.awaitRecorded(t, 6)
	if got := playReplay(t, survivor, s.token); got < 6 {
		t.Errorf("after the crash the other node plays %d segments, want at least 6", got)
	}
	res, file := fetchAsPlayer(t, survivor, s.token, "/api/livekit/replay/stream?durationMinutes=1", "")
	if res.StatusCode != http.StatusOK {
		t.Fatalf("the last minute as a file: got %d %s, want 200", res.StatusCode, file)
	}
	mediatest.Decode(t, mediatest.Write(t, "end.mp4", file))
	var stopped protocol.ReplaySession
	if err := s.sharer.api.Call(within(t), "POST", "/api/livekit/replay/stop", nil, &stopped); err != nil || stopped.EgressID != session.EgressID || stopped.Status != "stopped" {
		t.Errorf("stop: %+v, %v, want egress %s", stopped, err, session.EgressID)
	}
	if status := s.worker.status(session.EgressID); status != livekit.EgressStatus_EGRESS_COMPLETE {
		t.Errorf("after stop the status of the egress job is %s, want %s", status, livekit.EgressStatus_EGRESS_COMPLETE)
	}
	if !s.noSegments() {
		t.Error("after stop there are segments, want none")
	}
}

// egressFails checks that the user's client receives the error of a failed job.
func (s *egressTest) egressFails() {
	s.t.Helper()
	session := s.start(s.t)
	s.worker.finish(session.EgressID, livekit.EgressStatus_EGRESS_FAILED, "the disk is full")
	var failed protocol.ReplayEnded
	s.driver.expect(s.clients[s.alive], "replayBufferFailed", 1)[0].arg(s.t, &failed)
	if failed.SessionID != session.SessionID || failed.EgressID != session.EgressID || failed.Error != "the disk is full" {
		s.t.Errorf("replayBufferFailed has %+v, want session %s with the error of Egress", failed, session.SessionID)
	}
	await(s.t, "the segments are deleted", s.noSegments)
}

// webhookIsLost ends a job, but the node does not receive the webhook. It must notice the end nevertheless.
func (s *egressTest) webhookIsLost() {
	s.t.Helper()
	session := s.start(s.t)
	s.webhooks.holdBack(func(event string) bool { return event == "egress_ended" })
	s.worker.finish(session.EgressID, livekit.EgressStatus_EGRESS_COMPLETE, "")
	s.webhooks.awaitHeld("egress_ended")
	var ended protocol.ReplayEnded
	s.driver.expect(s.clients[s.alive], "replayBufferStopped", 1)[0].arg(s.t, &ended)
	if ended.SessionID != session.SessionID || ended.Error != "" {
		s.t.Errorf("replayBufferStopped has %+v, want session %s without an error", ended, session.SessionID)
	}
	await(s.t, "the segments are deleted", s.noSegments)
	s.webhooks.holdBack(nil)
}

// userLeaves checks that the server ends the egress job when the user leaves the call.
func (s *egressTest) userLeaves() {
	s.t.Helper()
	session := s.start(s.t)
	s.call.Disconnect()
	s.driver.expect(s.clients[s.alive], "replayBufferStopped", 2)
	await(s.t, "the egress job ends", func() bool {
		return s.worker.status(session.EgressID) == livekit.EgressStatus_EGRESS_COMPLETE
	})
	await(s.t, "the segments are deleted", s.noSegments)
}
