package service

import (
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// A snapshot belongs to a recording, and callers reach only their own recording. So an id gives no access.

func init() {
	atEdge(protocol.ReplaySnapshot, (*Service).takeSnapshot)
	atEdge(protocol.ReplaySnapshotGet, (*Service).locateSnapshot)
}

func (s *Service) takeSnapshot(c command[protocol.None]) (protocol.Snapshot, error) {
	row, err := s.activeReplay(c, c.Caller.UserID, protocol.ErrNoReplayToDownload)
	if err != nil {
		return protocol.Snapshot{}, err
	}
	request := &protocol.TakeSnapshot{ID: protocol.NewRandomID[protocol.AnyID](), Recording: row.ID}
	snapshot, err := cluster.ReplyAs[protocol.Snapshot](s.cfg.Recorders.Ask(c, row.Node, request))
	return protocol.ValueOr(snapshot, protocol.Snapshot{}), err
}

// locateSnapshot returns where the caller's recording is. Its recorder knows whether it has that snapshot.
func (s *Service) locateSnapshot(c command[protocol.GetSnapshot]) (protocol.ReplayLocation, error) {
	row, err := s.activeReplay(c, c.Caller.UserID, protocol.ErrNoSnapshot)
	if err != nil {
		return protocol.ReplayLocation{}, err
	}
	return protocol.ReplayLocation{Recording: row.ID, Node: row.Node, Snapshot: &c.Req.ID}, nil
}
