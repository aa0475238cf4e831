package servertest

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/livekit/protocol/livekit"
	"github.com/livekit/protocol/rpc"
	"github.com/livekit/psrpc"
	"github.com/livekit/psrpc/pkg/bus/redisbus"
	"google.golang.org/protobuf/proto"

	"github.com/rookery-chat/rookery/persistence/redistest"
)

// egressOutputDir is the directory of recordings in the file system of the worker.
const egressOutputDir = "/recordings"

// egressWorker replaces LiveKit Egress, which no package installs. It receives requests from a real LiveKit
// server over Redis, and reports to it. It records a test pattern with ffmpeg instead of the shared screen.
type egressWorker struct {
	t   *testing.T
	bus psrpc.MessageBus
	io  rpc.IOInfoClient
	dir string // egressOutputDir in the file system of the test

	mu      sync.Mutex
	jobs    map[string]*egressJob // by egress id
	refuses bool                  // refuses all requests
}

type egressJob struct {
	request *livekit.TrackCompositeEgressRequest
	info    *livekit.EgressInfo
	cmd     *exec.Cmd
	stopped sync.Once
}

func newEgressWorker(t *testing.T, redis *redistest.Server, dir string) *egressWorker {
	t.Helper()
	w := &egressWorker{t: t, bus: redisbus.New(redis.Client()), dir: dir, jobs: map[string]*egressJob{}}
	var err error
	if w.io, err = rpc.NewIOInfoClient(w.bus); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(w.io.Close)
	server, err := rpc.NewEgressInternalServer(w, w.bus)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Kill)
	if err := server.RegisterStartEgressTopic(""); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		for _, j := range w.jobs {
			j.stop()
		}
	})
	return w
}

func (w *egressWorker) StartEgressAffinity(context.Context, *rpc.StartEgressRequest) float32 {
	return 1
}

func (w *egressWorker) ListActiveEgress(context.Context, *rpc.ListActiveEgressRequest) (*rpc.ListActiveEgressResponse, error) {
	return &rpc.ListActiveEgressResponse{}, nil
}

func (w *egressWorker) StartEgress(_ context.Context, req *rpc.StartEgressRequest) (*livekit.EgressInfo, error) {
	w.mu.Lock()
	refuses := w.refuses
	w.mu.Unlock()
	if refuses {
		return nil, psrpc.NewErrorf(psrpc.PermissionDenied, "no capacity")
	}
	request := req.GetTrackComposite()
	if err := checkEgressRequest(request); err != nil {
		return nil, err
	}
	job := &egressJob{request: request, cmd: w.recordTestPattern(request), info: &livekit.EgressInfo{
		EgressId: req.EgressId, RoomId: req.RoomId, RoomName: request.RoomName, Request: &livekit.EgressInfo_TrackComposite{TrackComposite: request},
	}}
	if err := job.cmd.Start(); err != nil {
		return nil, err
	}
	handler, err := rpc.NewEgressHandlerServer(w, w.bus)
	if err != nil {
		return nil, err
	}
	w.t.Cleanup(handler.Kill)
	if err := handler.RegisterStopEgressTopic(req.EgressId); err != nil {
		return nil, err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.jobs[req.EgressId] = job
	return proto.Clone(job.info).(*livekit.EgressInfo), nil
}

// checkEgressRequest checks that a request is for segments in the format that the server can play.
func checkEgressRequest(request *livekit.TrackCompositeEgressRequest) error {
	if request == nil || len(request.SegmentOutputs) != 1 {
		return errors.New("want a request for tracks with one output of segments")
	}
	output, options := request.SegmentOutputs[0], request.GetAdvanced()
	if options.GetVideoCodec() != livekit.VideoCodec_H264_BASELINE || options.AudioCodec != livekit.AudioCodec_AAC {
		return errors.New("want the codecs H264_BASELINE and AAC")
	}
	if dir := path.Dir(output.PlaylistName); output.LivePlaylistName != "" && path.Dir(output.LivePlaylistName) != dir {
		return errors.New("the playlists are in different directories") // Egress refuses that, too
	} else if dir != "." {
		return errors.New("the playlist is not in the directory of the segments")
	}
	return nil
}

// recordTestPattern is the command that writes segments and a playlist as a request asks for.
func (w *egressWorker) recordTestPattern(request *livekit.TrackCompositeEgressRequest) *exec.Cmd {
	output, options := request.SegmentOutputs[0], request.GetAdvanced()
	dir := filepath.Join(w.dir, strings.TrimPrefix(path.Dir(output.FilenamePrefix), egressOutputDir))
	name := strings.ReplaceAll(path.Base(output.FilenamePrefix), "{time}", "2026-11-25T120000")
	return exec.Command("ffmpeg", "-v", "error", "-nostdin",
		"-re", "-f", "lavfi", "-i", fmt.Sprintf("testsrc2=size=%dx%d:rate=%d", options.Width, options.Height, options.Framerate),
		"-f", "lavfi", "-i", fmt.Sprintf("sine=frequency=440:sample_rate=%d", options.AudioFrequency), "-ac", "2", "-c:a", "aac",
		"-c:v", "libx264", "-preset", "ultrafast", "-profile:v", "baseline", "-pix_fmt", "yuv420p", "-threads", "1", "-sc_threshold", "0",
		"-g", fmt.Sprint(options.Framerate*int32(output.SegmentDuration)), "-f", "hls", "-hls_time", fmt.Sprint(output.SegmentDuration), "-hls_list_size", "0",
		"-hls_flags", "program_date_time", "-hls_segment_filename", filepath.Join(dir, name+"_%05d.ts"), filepath.Join(dir, output.PlaylistName))
}

func (w *egressWorker) UpdateStream(context.Context, *livekit.UpdateStreamRequest) (*livekit.EgressInfo, error) {
	return nil, psrpc.NewErrorf(psrpc.Unimplemented, "not needed")
}

func (w *egressWorker) StopEgress(_ context.Context, req *livekit.StopEgressRequest) (*livekit.EgressInfo, error) {
	return w.finish(req.EgressId, livekit.EgressStatus_EGRESS_COMPLETE, ""), nil
}

// finish ends a job with a status, and reports it to the media server.
func (w *egressWorker) finish(id string, status livekit.EgressStatus, failure string) *livekit.EgressInfo {
	job := w.job(id)
	job.stop()
	w.mu.Lock()
	job.info.Status, job.info.Error = status, failure
	info := proto.Clone(job.info).(*livekit.EgressInfo)
	w.mu.Unlock()
	if _, err := w.io.UpdateEgress(within(w.t), info); err != nil {
		w.t.Error(err)
	}
	return info
}

func (j *egressJob) stop() {
	j.stopped.Do(func() {
		_ = j.cmd.Process.Kill()
		_ = j.cmd.Wait()
	})
}

// job returns the job with an egress id.
func (w *egressWorker) job(id string) *egressJob {
	w.mu.Lock()
	defer w.mu.Unlock()
	if j := w.jobs[id]; j != nil {
		return j
	}
	w.t.Errorf("there is no egress job %s", id)
	return &egressJob{cmd: exec.Command("true"), info: &livekit.EgressInfo{EgressId: id}}
}

// setRefusing sets whether the worker refuses requests.
func (w *egressWorker) setRefusing(refuses bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.refuses = refuses
}

// status is what the worker last reported about a job.
func (w *egressWorker) status(id string) livekit.EgressStatus {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.jobs[id].info.Status
}

func (w *egressWorker) jobCount() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return len(w.jobs)
}
