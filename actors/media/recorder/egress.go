package recorder

import (
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/rookery-chat/rookery/actors/media/replay"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// LiveKit Egress writes segments into a directory that all nodes share. One node runs the import: it adds them to the
// replay.Buffer from which clips are cut. If that node fails, LiveKit Egress keeps recording, and another node takes over.

// TakeOverRecordings continues the recordings of nodes that have left the cluster. Each recording goes to the node that runs
// its user's actor. Only recordings of LiveKit Egress can be continued.
func (r *Recorder) TakeOverRecordings(ctx context.Context) {
	if r.cfg.Egress == nil {
		return
	}
	_ = r.forEachActive(ctx, func(row *persistence.Replay) { // after an error, the next call tries again
		_, userActorRunsHere := r.node.Locate(string(protocol.KindReplay), row.User.String())
		if !userActorRunsHere || r.isMember(row.Node) { // isMember: the recording's node is still in the cluster
			return
		}
		if err := r.takeOver(ctx, row); err != nil {
			r.cfg.Log.Warn("the recording of a failed node is lost", "session", row.ID.String(), "error", err)
			r.endThroughActor(ctx, row, reasonLost) // asks the user's actor to end the recording as failed
		}
	})
}

// takeOver makes this node continue a recording. It also returns nil if another node continues the recording, or if
// this node can try again later. An error means that no node can continue the recording.
func (r *Recorder) takeOver(ctx context.Context, row *persistence.Replay) error {
	cfg := r.replayConfig(row.ID)
	if cfg == nil { // there is no media server yet
		return nil
	}
	moved, err := r.cfg.DB.MoveReplay(ctx, row.ID, row.Node, r.node.ID())
	if err != nil {
		r.cfg.Log.Debug("a recording is taken over later: the database failed", "session", row.ID.String(), "error", err)
		return nil
	}
	if !moved { // another node was faster
		return nil
	}
	rec := &recording{user: row.User, started: make(chan struct{})}
	r.mu.Lock()
	alreadyImporting := r.running[row.ID] != nil // the "failed" node was this one, which has rejoined under a new id
	if r.closed || alreadyImporting {            // closed: this node is shutting down, so another one takes over
		r.mu.Unlock()
		return nil
	}
	r.running[row.ID] = rec
	r.mu.Unlock()
	defer close(rec.started)
	egress, err := replay.ResumeEgress(*cfg, row.EgressID, func(e replay.Event) { r.onEvent(row.ID, e) })
	if err != nil {
		rec.err = err
		r.removeRunning(row.ID)
		return fmt.Errorf("resume a recording of LiveKit Egress: %w", err)
	}
	rec.backend, rec.buffer, rec.egressID = egress, egress.Buffer, egress.ID
	return nil
}

// stopReadingSegments stops the import of a recording that another node has taken over. The recording continues.
func (r *Recorder) stopReadingSegments(id protocol.AnyID) {
	r.mu.Lock()
	rec := r.running[id]
	delete(r.running, id)
	r.mu.Unlock()
	if rec == nil {
		return
	}
	<-rec.started           // wait until the start has succeeded or failed
	if rec.backend != nil { // the replay.Egress that runs the import; nil if the start has failed
		rec.backend.Release() // stops only the import
	}
}

// stopEgress ends and deletes a recording that no node imports.
func (r *Recorder) stopEgress(m *protocol.StopRecording) error {
	cfg := r.replayConfig(m.Recording)
	if cfg == nil {
		return errors.New("there is no media server")
	}
	if err := replay.StopEgress(cfg, m.EgressID); err != nil {
		return err
	}
	return os.RemoveAll(r.directory(m.Recording))
}
