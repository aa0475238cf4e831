package service

import (
	"cmp"
	"context"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// A recording, also called a replay or a session, holds the recent video of a user's shared screen. It is kept on one
// node, whose recorder can cut a clip (a video file) from it. A user's library is the list of their clips.

func init() {
	atEdge(protocol.ReplayInfoGet, (*Service).replayInfo)
	atEdge(protocol.ReplayPlaylist, locateReplay[protocol.None])
	atEdge(protocol.ReplaySegment, locateReplay[protocol.GetReplaySegment])
}

// Recorders sends messages to the recorder of a node, which records the shared screens of calls.
type Recorders interface {
	Ask(ctx context.Context, node string, msg any) (any, error)
}

// replayInfo describes the caller's recording. If the recorder fails to answer, the recording is reported as empty.
func (s *Service) replayInfo(c command[protocol.None]) (info protocol.ReplayInfo, err error) {
	row, err := s.cfg.DB.ActiveReplay(c, c.Caller.UserID)
	if err != nil || row == nil {
		return info, err
	}
	// With ForViewer, the recorder keeps the existing video longer than usual, so that the user has time to choose a clip.
	ask := &protocol.AskRecording{Recording: row.ID, ForViewer: true}
	reply, err := cluster.ReplyAs[protocol.Recording](s.cfg.Recorders.Ask(c, row.Node, ask))
	if err != nil { // for example because the node has left, or the recording is just starting
		reply = &protocol.Recording{}
	}
	return describeReplay(row, reply), nil
}

// describeReplay combines the stored row of a recording with the reply of its recorder.
func describeReplay(row *persistence.Replay, reply *protocol.Recording) protocol.ReplayInfo {
	seconds := float64(reply.Duration / 1000) // from milliseconds, rounded down
	info := protocol.ReplayInfo{HasActiveSession: true, SessionID: &row.ID, TotalSegments: &reply.Segments, TotalDuration: &seconds}
	if reply.Segments > 0 {
		began := cmp.Or(reply.Began, row.StartedAt)
		ended := cmp.Or(reply.Ended, began+protocol.Instant(reply.Duration))
		info.BufferStart, info.BufferEnd = &began, &ended
	}
	return info
}

// locateReplay returns where the caller's recording is. The HTTP server then serves the video from there.
func locateReplay[Req any](s *Service, c command[Req]) (protocol.ReplayLocation, error) {
	row, err := s.activeReplay(c, c.Caller.UserID, protocol.ErrNoReplayToShow)
	if err != nil {
		return protocol.ReplayLocation{}, err
	}
	return protocol.ReplayLocation{Recording: row.ID, Node: row.Node}, nil
}

// activeReplay reads the row of a user's recording. If the user has no recording, it returns ifNone.
func (s *Service) activeReplay(ctx context.Context, user protocol.UserID, ifNone error) (*persistence.Replay, error) {
	row, err := s.cfg.DB.ActiveReplay(ctx, user)
	if err == nil && row == nil {
		return nil, ifNone
	}
	return row, err
}
