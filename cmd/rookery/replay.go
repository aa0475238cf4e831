package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/rookery-chat/rookery/actors/media/recorder"
	"github.com/rookery-chat/rookery/actors/media/replay"
	"github.com/rookery-chat/rookery/cmd/rookery/settings"
	"github.com/rookery-chat/rookery/protocol"
)

// Values of --replay-mode.
const (
	modeRecorder = "recorder" // this server records screen shares
	modeEgress   = "egress"   // LiveKit Egress records them
)

// defineReplay defines the settings of replays. Each has a flag, an environment variable, a default and a help text.
// Backquotes in a help text name the flag's value: with `number`, the help shows "--recordings number".
func (c *config) defineReplay(s *settings.Set) {
	s.Text(&c.replayMode, "replay-mode", "ROOKERY_REPLAY_MODE", modeRecorder,
		"replay recording `mode`: recorder (this server) or egress (LiveKit Egress next to the server at --livekit-url)")
	s.Text(&c.replaySegments, "replay-segments", "REPLAY_SEGMENTS_PATH", "",
		"`directory` that LiveKit Egress writes to, as this server sees it; "+
			"all nodes must share it, and it must contain nothing else")
	s.Text(&c.replayOutput, "replay-egress-output", "REPLAY_EGRESS_OUTPUT_PATH", "/out",
		"the --replay-segments `directory` as LiveKit Egress sees it")
	s.Int(&c.recordings, "recordings", "ROOKERY_RECORDINGS", 16,
		"maximum `number` of screen shares that a node records at the same time for replays; 0 disables")
	s.Int(&c.recordingsPerCommunity, "recordings-per-community", "ROOKERY_RECORDINGS_PER_COMMUNITY", 8,
		"maximum `number` of screen shares recorded at the same time in one community")
	s.Duration(&c.replaySegmentLength, "replay-segment-length", "ROOKERY_REPLAY_SEGMENT_LENGTH", replay.DefaultSegment,
		"`length` of each segment file of a replay")
}

func (c *config) checkReplay() error {
	if c.recordings < 0 || c.recordingsPerCommunity < 0 {
		return errors.New("--recordings and --recordings-per-community can't be negative")
	}
	if err := c.checkReplayMode(); err != nil {
		return err
	}
	if c.replaySegmentLength < time.Second || c.replaySegmentLength > time.Minute {
		return errors.New("--replay-segment-length must be from 1s to 1m")
	}
	return nil
}

// checkReplayMode checks --replay-mode, and the settings that the mode egress needs.
func (c *config) checkReplayMode() error {
	switch {
	case c.replayMode != modeRecorder && c.replayMode != modeEgress:
		return fmt.Errorf("--replay-mode is %q, must be %s or %s", c.replayMode, modeRecorder, modeEgress)
	case c.replayMode == modeRecorder:
		return nil
	case c.livekitURL == "":
		return errors.New("--replay-mode egress needs your own LiveKit server (--livekit-url), with LiveKit Egress next to it")
	case c.replaySegments == "":
		return errors.New("--replay-mode egress needs the directory that LiveKit Egress writes to (--replay-segments)")
	}
	if info, err := os.Stat(c.replaySegments); err != nil || !info.IsDir() {
		return fmt.Errorf("--replay-segments: there is no directory %s", c.replaySegments)
	}
	return nil
}

// newRecorder makes the recorder of this node. The recorder is idle until the node joins the cluster. s.media must be set.
func (s *server) newRecorder() *recorder.Recorder {
	cfg := recorder.Config{
		DB: s.db, Blobs: s.blobs, Log: s.log,
		MediaServer: s.media.OwnServer, // a function that returns this node's media server
		Dir:         filepath.Join(s.cfg.data, replayDir), MaxRecordings: s.cfg.recordings,
		SegmentLength: s.cfg.replaySegmentLength,
		EnqueueThumbnail: func(ctx context.Context, id protocol.FileID) error {
			// Until the server is ready, s.jobs may be nil. A periodic job finds videos without a thumbnail later.
			if !s.ready.Load() {
				return nil
			}
			return s.jobs.EnqueueThumbnail(ctx, id)
		},
	}
	if s.cfg.replayMode == modeEgress {
		cfg.Egress = &recorder.Egress{Dir: s.cfg.replaySegments, Output: s.cfg.replayOutput}
	}
	return recorder.New(cfg)
}
