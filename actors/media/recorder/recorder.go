package recorder

import (
	"context"
	"errors"
	"log/slog"
	"path"
	"path/filepath"
	"sync"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/actors/media/replay"
	"github.com/rookery-chat/rookery/actors/media/sfu"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/disk"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	actorName = "recorder" // each node has an actor of this name, which passes requests to the Recorder

	startTimeout      = 20 * time.Second
	readTimeout       = 10 * time.Second // for requests that make no clip
	cutTimeout        = 50 * time.Second // for requests that make a clip
	sendReportTimeout = 5 * time.Second  // for notifying a user's actor that a recording is ready or has ended

	maxRequests = 16 // how many requests a recorder handles at the same time
)

// Config configures a Recorder. All fields except Egress are required.
type Config struct {
	DB    *persistence.DB
	Blobs *blob.Store // stores clips
	Log   *slog.Logger

	// MediaServer returns the media server of this node; nil until it is started.
	MediaServer func() *sfu.Server
	// EnqueueThumbnail schedules the thumbnail of a clip.
	EnqueueThumbnail func(ctx context.Context, file protocol.FileID) error

	Dir           string        // for the recordings of this node, unless Egress is set
	MaxRecordings int           // how many recordings may run at the same time
	SegmentLength time.Duration // target length of segments
	Egress        *Egress       // set if LiveKit Egress, a separate server, records; nil: this process records
}

// Egress names the directory that LiveKit Egress and all nodes share. It must contain nothing else.
type Egress struct {
	Dir    string // its path for this process
	Output string // its path for LiveKit Egress
}

// Recorder manages the recordings of this node.
type Recorder struct {
	cfg      Config
	root     string // has a directory for each recording
	node     *cluster.Node
	requests chan struct{} // a semaphore with maxRequests slots

	mu         sync.Mutex
	running    map[protocol.AnyID]*recording     // by session; recordings that run or are starting
	recovered  map[protocol.AnyID]*replay.Buffer // by session; interrupted recordings of an earlier process
	clipMakers map[protocol.UserID]bool          // users whose clips are being made
	closed     bool                              // Close was called

	downloadsMu sync.Mutex
	downloads   map[protocol.UserID]*download

	snapshotsMu sync.RWMutex                 // locked after downloadsMu and before mu
	snapshots   map[protocol.AnyID]*snapshot // by recording
}

type recording struct {
	user    protocol.UserID
	started chan struct{} // closed when the fields below are set

	backend  backend        // nil if the start has failed
	buffer   *replay.Buffer // the directory of segments that the backend fills
	egressID string         // LiveKit's id of the recording, if LiveKit Egress records
	err      error          // why the start has failed
}

// backend writes one recording: a *replay.Participant or a *replay.Egress.
type backend interface {
	// Stop ends the recording. If Stop returns an error, the recording continues.
	Stop() error
	// Release makes this process stop writing, for a shutdown. It returns false if LiveKit Egress continues to record.
	Release() (ended bool)
}

// New returns a Recorder that receives no requests before Join.
func New(cfg Config) *Recorder {
	r := &Recorder{
		cfg: cfg, root: cfg.Dir, requests: make(chan struct{}, maxRequests),
		running: map[protocol.AnyID]*recording{}, recovered: map[protocol.AnyID]*replay.Buffer{},
		clipMakers: map[protocol.UserID]bool{}, downloads: map[protocol.UserID]*download{},
		snapshots: map[protocol.AnyID]*snapshot{},
	}
	if cfg.Egress != nil {
		r.root = cfg.Egress.Dir
	}
	return r
}

// Join starts the actor through which all nodes reach this recorder.
func (r *Recorder) Join(n *cluster.Node) error {
	r.node = n
	_, err := n.Spawn(actorName, actor.PropsFromFunc(r.receive))
	return err
}

// receive handles a request on a goroutine of its own, or refuses it if maxRequests are already running.
func (r *Recorder) receive(ctx actor.Context) {
	handle := r.handlerOf(ctx.Message())
	if handle == nil {
		return
	}
	reply := cluster.Replier(ctx)
	select {
	case r.requests <- struct{}{}:
		go func() {
			defer func() { <-r.requests }()
			reply(r.run(handle))
		}()
	default:
		reply(nil, protocol.ErrUnavailable)
	}
}

// run calls the handler of a request. Handlers parse recorded media, so a panic fails only the request.
func (r *Recorder) run(handle func() (any, error)) (reply any, err error) {
	if panicked := panics.Catch(func() { reply, err = handle() }); panicked != nil {
		r.cfg.Log.Error("a request to the recorder panicked; the client received an internal error", "error", panicked)
		return nil, protocol.ErrInternal
	}
	return reply, err
}

// handlerOf returns the function that handles a request. It returns nil if msg is not a request.
func (r *Recorder) handlerOf(msg any) func() (any, error) {
	switch m := msg.(type) {
	case *protocol.StartRecording:
		return func() (any, error) { return r.start(m) }
	case *protocol.StopRecording:
		return func() (any, error) { return &protocol.Done{}, r.stop(m) }
	case *protocol.AskRecording:
		return func() (any, error) { return r.describe(m) }
	case *protocol.AskReplayList:
		return func() (any, error) { return r.playlist(m) }
	case *protocol.ReadRecording:
		return func() (any, error) { return r.readSegment(m) }
	case *protocol.OpenReplay: // opens a download: a part of a recording, which the sender reads in chunks
		return func() (any, error) { return r.openDownload(m) }
	case *protocol.ReadReplay:
		return func() (any, error) { return r.readDownload(m) }
	case *protocol.CloseReplay:
		return func() (any, error) { r.closeDownload(m.ID); return &protocol.Done{}, nil }
	case *protocol.TakeSnapshot:
		return func() (any, error) { return r.takeSnapshot(m) }
	case *protocol.ReadSnapshot:
		return func() (any, error) { return r.readSnapshot(m) }
	case *protocol.MakeClip:
		return func() (any, error) { return r.makeClip(m) }
	case *protocol.SweepRecordings:
		return func() (any, error) { return &protocol.Done{}, r.sweep() }
	}
	return nil
}

// Running returns how many recordings are running or starting on this node.
func (r *Recorder) Running() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.running)
}

func (r *Recorder) directory(id protocol.AnyID) string { return filepath.Join(r.root, id.String()) }

// start starts a recording. A repeated request waits for the first start and gets its result.
func (r *Recorder) start(request *protocol.StartRecording) (any, error) {
	cfg := r.replayConfig(request.Recording)
	if cfg == nil { // there is no media server yet
		return nil, protocol.ErrReplayStart
	}
	r.mu.Lock()
	rec := r.running[request.Recording]
	switch {
	case rec != nil:
		r.mu.Unlock()
		<-rec.started
		return &protocol.StartedRecording{EgressID: rec.egressID}, rec.err
	case r.closed || len(r.running) >= r.cfg.MaxRecordings:
		r.mu.Unlock()
		return nil, protocol.ErrReplayFull
	}
	rec = &recording{user: request.User, started: make(chan struct{})}
	r.running[request.Recording] = rec
	r.mu.Unlock()
	err := r.startBackend(rec, cfg, request)
	rec.err = r.clientStartError(request, err)
	close(rec.started)
	if rec.err != nil {
		r.removeRunning(request.Recording)
	}
	return &protocol.StartedRecording{EgressID: rec.egressID}, rec.err
}

// clientStartError converts an error of startBackend to an error that can be shown to the user. nil stays nil.
func (r *Recorder) clientStartError(m *protocol.StartRecording, err error) error {
	if _, isForClients := errors.AsType[*protocol.Error](err); err == nil || isForClients {
		return err
	}
	if codec, isCodecError := errors.AsType[replay.CodecError](err); isCodecError {
		return protocol.BadRequest(protocol.ReasonCodecUnsupported, codec.Error())
	}
	r.cfg.Log.Warn("a screen share is not recorded", "session", m.Recording.String(), "user", m.User.String(), "error", err)
	return protocol.ErrReplayStart
}

// startBackend starts to record, with LiveKit Egress or in this process, and sets the fields of rec.
func (r *Recorder) startBackend(rec *recording, cfg *replay.Config, request *protocol.StartRecording) (err error) {
	defer panics.Recover(&err) // others wait for rec.started
	if disk.CheckRoom(r.root, 0) != nil {
		return protocol.ErrNoDiskSpace
	}
	ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
	defer cancel()
	src := replay.Source{Room: request.Channel.String(), Identity: request.User.String(), Video: request.Video, Audio: request.Audio}
	onEvent := func(e replay.Event) { r.onEvent(request.Recording, e) }
	if r.cfg.Egress != nil {
		e, err := replay.StartEgress(ctx, *cfg, src, onEvent)
		if err != nil {
			return err
		}
		rec.backend, rec.buffer, rec.egressID = e, e.Buffer, e.ID
		return nil
	}
	recordingID, err := replay.Start(ctx, *cfg, src, onEvent)
	if err != nil {
		return err
	}
	rec.backend, rec.buffer = recordingID, recordingID.Buffer
	return nil
}

// replayConfig returns the configuration for a recording. It returns nil while there is no media server.
func (r *Recorder) replayConfig(recordingID protocol.AnyID) *replay.Config {
	media := r.cfg.MediaServer()
	if media == nil || media.APIURL() == "" {
		return nil
	}
	key, secret := media.Credentials()
	cfg := &replay.Config{URL: media.APIURL(), Key: key, Secret: secret, Dir: r.directory(recordingID), SegmentLength: r.cfg.SegmentLength, Log: r.cfg.Log}
	if r.cfg.Egress != nil {
		cfg.EgressDir = path.Join(r.cfg.Egress.Output, recordingID.String())
	}
	return cfg
}

// onEvent reports a recording's first segment and its end. It runs on a goroutine of the recording and must not block.
func (r *Recorder) onEvent(recordingID protocol.AnyID, e replay.Event) {
	report := &protocol.RecorderReport{Recording: recordingID}
	switch e.Kind {
	case replay.SegmentAdded:
		if e.Segment.Number > 1 { // only the first segment, number 1, is reported
			return
		}
		report.HasFirstSegment = true
	case replay.Failed:
		report.Error = e.Err.Error()
		if _, hasPanicked := errors.AsType[*panics.Error](e.Err); hasPanicked {
			r.cfg.Log.Error("a recording panicked and has ended", "session", recordingID.String(), "error", e.Err)
			report.Error = protocol.ErrInternal.Message // the user sees this text
		}
	case replay.Stopped: // an empty report: the recording has ended and did not fail
	}
	go r.sendReport(report)
}

// sendReport notifies the user's actor that a recording is ready or has ended. It deletes a recording that has ended.
func (r *Recorder) sendReport(report *protocol.RecorderReport) {
	defer panics.Log(r.cfg.Log, "report a recording")
	rec := r.findRunning(report.Recording)
	if rec == nil { // the user's actor has stopped the recording itself
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), sendReportTimeout)
	defer cancel()
	if _, err := r.node.Ask(ctx, string(protocol.KindReplay), rec.user.String(), report); err != nil {
		r.cfg.Log.Warn("a user was not notified that a recording is ready or has ended", "session", report.Recording.String(), "error", err)
	}
	if report.HasFirstSegment { // the recording is ready and continues; every other report means that it has ended
		return
	}
	r.removeRunning(report.Recording)
	r.deleteDirectory(report.Recording)
}

func (r *Recorder) removeRunning(id protocol.AnyID) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.running, id)
}

// Close ends the recordings that this process makes, and reports that to their users. LiveKit Egress keeps recording,
// and another node takes over reading its segments. Call Close before the cluster node stops.
func (r *Recorder) Close() {
	r.mu.Lock()
	r.closed = true
	var all sync.WaitGroup
	for id, rec := range r.running {
		all.Go(func() {
			<-rec.started
			if ended := rec.backend != nil && rec.backend.Release(); ended {
				r.sendReport(&protocol.RecorderReport{Recording: id}) // the process may exit before onEvent reports
			}
		})
	}
	r.mu.Unlock()
	all.Wait()
}

// stop ends a recording and deletes it. With OnlyIfRunning, a recording that is not running gives protocol.ErrNoReplay.
func (r *Recorder) stop(request *protocol.StopRecording) error {
	id := request.Recording
	if request.OnlyIfRunning && r.findRunning(id) == nil {
		return protocol.ErrNoReplay
	}
	r.mu.Lock()
	rec := r.running[id]
	delete(r.running, id)
	delete(r.recovered, id)
	r.mu.Unlock()
	switch {
	case rec == nil && r.cfg.Egress != nil: // LiveKit Egress may still record, although this node does not read its segments
		return r.stopEgress(request)
	case rec == nil:
		r.deleteDirectory(id)
		return nil
	}
	<-rec.started
	if rec.backend == nil { // its start has failed, and deleted the directory
		return nil
	}
	if err := rec.backend.Stop(); err != nil { // the recording continues, so register it again
		r.mu.Lock()
		defer r.mu.Unlock()
		r.running[id] = rec
		return err
	}
	r.deleteDirectory(id)
	return nil
}
