package replay

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"time"

	"github.com/livekit/protocol/livekit"
	lksdk "github.com/livekit/server-sdk-go/v2"
	"github.com/twitchtv/twirp"

	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	importInterval = time.Second
	requestTimeout = 10 * time.Second // of requests to LiveKit
)

// Egress is a recording that LiveKit Egress makes. This process imports the segments into the Buffer.
type Egress struct {
	recording        // holds the Buffer, sends the events, and has finish, which ends the recording
	ID        string // LiveKit's id of the recording

	cfg Config
	api *lksdk.EgressClient

	// The following fields are used by ResumeEgress, and then only by run.
	converter      *transportConverter // converts MPEG-TS segments to segments of the Buffer
	imported       map[string]bool     // names of imported and skipped segments
	failedAttempts int                 // consecutive attempts to import a segment that have failed
}

// StartEgress makes LiveKit Egress record. A goroutine of the recording calls notify, which must not block.
func StartEgress(ctx context.Context, cfg Config, src Source, notify func(Event)) (*Egress, error) {
	video, err := findScreenShare(ctx, &cfg, src)
	if err != nil {
		return nil, err
	}
	if err := makeSharedDir(cfg.Dir); err != nil {
		return nil, err
	}
	e := newEgress(cfg, newBuffer(cfg.Dir, DefaultWindow), notify)
	info, err := e.api.StartTrackCompositeEgress(ctx, egressRequest(&cfg, src, video))
	if err != nil {
		_ = e.Buffer.Remove()
		return nil, fmt.Errorf("start LiveKit Egress: %w", err)
	}
	e.ID = info.EgressId
	go e.run()
	return e, nil
}

// findScreenShare returns the video track of a source. It waits up to publishTimeout until the participant has
// published all tracks of the source, and returns an error if a track is not a screen share.
func findScreenShare(ctx context.Context, cfg *Config, src Source) (*livekit.TrackInfo, error) {
	ctx, cancel := context.WithTimeout(ctx, publishTimeout)
	defer cancel()
	rooms := lksdk.NewRoomServiceClient(cfg.URL, cfg.Key, cfg.Secret)
	for {
		// An empty update returns the participant's current state. GetParticipant could return a stale state forever, because
		// LiveKit can store a participant's states out of order.
		p, err := rooms.UpdateParticipant(ctx, &livekit.UpdateParticipantRequest{Room: src.Room, Identity: src.Identity})
		if err != nil && !hasCode(err, twirp.NotFound) {
			return nil, fmt.Errorf("look for the tracks of a participant: %w", err)
		}
		video, audio := findTrack(p, src.Video), findTrack(p, src.Audio)
		if video != nil && (audio != nil || src.Audio == "") { // all tracks are published
			hasWrongAudio := audio != nil && audio.Source != livekit.TrackSource_SCREEN_SHARE_AUDIO
			if video.Source != livekit.TrackSource_SCREEN_SHARE || hasWrongAudio {
				return nil, ErrNoScreen
			}
			return video, nil
		}
		select {
		case <-ctx.Done():
			return nil, ErrNoTrack
		case <-time.After(5 * trackPollInterval): // poll less often than a Participant, because each attempt is an API request
		}
	}
}

func findTrack(p *livekit.ParticipantInfo, id string) *livekit.TrackInfo {
	for _, track := range p.GetTracks() {
		if id != "" && track.Sid == id {
			return track
		}
	}
	return nil
}

// ResumeEgress continues an import that an earlier server process began. LiveKit Egress has kept recording since then.
func ResumeEgress(cfg Config, id string, notify func(Event)) (*Egress, error) {
	b, err := Recover(cfg.Dir)
	if err != nil {
		return nil, err
	}
	e := newEgress(cfg, b, notify)
	e.ID = id
	if err := e.resume(); err != nil { // finds out which segments are imported already
		return nil, err
	}
	go e.run()
	return e, nil
}

// newEgress returns an Egress that is not running yet. The caller sets its ID.
func newEgress(cfg Config, b *Buffer, notify func(Event)) *Egress {
	return &Egress{
		recording: newRecording(b, notify), cfg: cfg, api: lksdk.NewEgressClient(cfg.URL, cfg.Key, cfg.Secret),
		converter: newTransportConverter(0 /* position */), imported: map[string]bool{},
	}
}

// Stop ends the recording. If it returns an error, the recording continues.
func (e *Egress) Stop() error {
	if err := StopEgress(&e.cfg, e.ID); err != nil {
		return err
	}
	e.finish(nil /* not failed */)
	<-e.finished
	return nil
}

// StopEgress makes LiveKit Egress end a recording. It is not an error if the recording has ended or is unknown.
func StopEgress(cfg *Config, id string) error {
	ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
	defer cancel()
	_, err := lksdk.NewEgressClient(cfg.URL, cfg.Key, cfg.Secret).StopEgress(ctx, &livekit.StopEgressRequest{EgressId: id})
	hasEnded := hasCode(err, twirp.FailedPrecondition)
	if err == nil || hasEnded || hasCode(err, twirp.NotFound) {
		return nil
	}
	return fmt.Errorf("stop LiveKit Egress: %w", err)
}

// Release stops only the import, so ended is always false. LiveKit Egress keeps recording, for another process to import.
func (e *Egress) Release() (ended bool) {
	e.finish(errDetached) // not a failure: with this error, notify is not called
	<-e.finished
	return false
}

// run regularly imports new segments until the recording ends. If an import fails, run ends the recording.
func (e *Egress) run() {
	defer e.sendEnd() // sends the last event and closes e.finished
	tick := time.NewTicker(importInterval)
	defer tick.Stop()
	for {
		select {
		case <-e.ending.Done(): // e.finish was called
			return // without the last segments: the caller deletes a recording that has ended
		case <-tick.C:
			if importErr := e.poll(); importErr != nil {
				if err := StopEgress(&e.cfg, e.ID); err != nil {
					e.cfg.Log.Warn("LiveKit Egress could not be stopped and records until the screen share ends", "egress", e.ID, "error", err)
				}
				e.finish(importErr)
			}
		}
	}
}

func (e *Egress) poll() (err error) {
	defer panics.Recover(&err)
	e.checkStatus()
	return e.importSegments()
}

// checkStatus calls e.finish if LiveKit says that the recording has ended.
func (e *Egress) checkStatus() {
	ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
	defer cancel()
	list, err := e.api.ListEgress(ctx, &livekit.ListEgressRequest{EgressId: e.ID})
	switch {
	case err != nil && !hasCode(err, twirp.NotFound):
		e.cfg.Log.Debug("the status of a recording is checked again later", "egress", e.ID, "error", err)
		return
	case len(list.GetItems()) == 0: // LiveKit does not know the recording any more
		e.finish(nil /* not failed */)
		return
	}
	switch info := list.Items[0]; info.Status {
	case livekit.EgressStatus_EGRESS_FAILED, livekit.EgressStatus_EGRESS_ABORTED:
		e.finish(errors.New(cmp.Or(info.Error, "Unknown error")))
	case livekit.EgressStatus_EGRESS_COMPLETE, livekit.EgressStatus_EGRESS_LIMIT_REACHED:
		e.finish(nil /* not failed */)
	default: // the recording is starting, active or ending
	}
}

func hasCode(err error, code twirp.ErrorCode) bool {
	apiErr, isAPIError := errors.AsType[twirp.Error](err)
	return isAPIError && apiErr.Code() == code
}

// makeSharedDir creates a directory with the permissions of its parent, because LiveKit Egress may run as another user.
func makeSharedDir(dir string) error {
	parent, err := os.Stat(filepath.Dir(dir))
	if err == nil {
		err = os.Mkdir(dir, 0o700)
	}
	if err == nil { // Mkdir does not set all permissions, because of the umask
		err = os.Chmod(dir, parent.Mode()&(fs.ModePerm|fs.ModeSetgid))
	}
	if err != nil {
		return fmt.Errorf("make the directory of a recording: %w", err)
	}
	return nil
}

// Encoding by LiveKit Egress.
const (
	frameRate    = 30
	audioBitrate = 128   // kbit/s
	minBitrate   = 3000  // kbit/s of video
	maxBitrate   = 20000 // kbit/s of video
)

// egressRequest returns a request to record in the formats that transportConverter accepts: H.264 in the baseline profile,
// which never reorders frames, and AAC at fmp4.AudioRate.
func egressRequest(cfg *Config, src Source, video *livekit.TrackInfo) *livekit.TrackCompositeEgressRequest {
	width, height := int32(video.Width)&^1, int32(video.Height)&^1 // rounded down: encoders need even sizes
	if width == 0 || height == 0 {
		width, height = 1920, 1080 // the client has not announced the size
	}
	bitrate := min(max(int64(width)*int64(height)*5/1000, minBitrate), maxBitrate) // in kbit/s: 5 bit/s for each pixel
	return &livekit.TrackCompositeEgressRequest{
		RoomName: src.Room, VideoTrackId: src.Video, AudioTrackId: src.Audio,
		Options: &livekit.TrackCompositeEgressRequest_Advanced{Advanced: &livekit.EncodingOptions{
			Width: width, Height: height, Framerate: frameRate, VideoCodec: livekit.VideoCodec_H264_BASELINE, VideoBitrate: int32(bitrate),
			AudioCodec: livekit.AudioCodec_AAC, AudioBitrate: audioBitrate, AudioFrequency: fmp4.AudioRate,
		}},
		SegmentOutputs: []*livekit.SegmentedFileOutput{{
			Protocol: livekit.SegmentedFileProtocol_HLS_PROTOCOL,
			// LiveKit Egress fills in {time}. It writes both playlists next to the segments, so their names need no directory.
			FilenamePrefix: path.Join(cfg.EgressDir, "{time}-segment"), PlaylistName: listName, LivePlaylistName: liveListName,
			SegmentDuration: uint32(cmp.Or(cfg.SegmentLength, DefaultSegment) / time.Second), DisableManifest: true,
		}},
	}
}
