package recorder

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/media/replay"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	maxRecordingAge = 3 * time.Hour
	keepInterrupted = 20 * time.Minute // how long users can cut clips from a recording that was interrupted
	minRecordingAge = time.Minute      // a younger recording may still be starting
	replayBatch     = 200              // rows that are read at once
)

// Why a recording has ended. Users read these texts.
const (
	reasonNodeLeft    = "The server that recorded is gone"
	reasonLost        = "The recording was lost"
	reasonInterrupted = "The recording was interrupted"
)

// Recover opens the recordings that an earlier process of this node was making, so that users can
// still cut clips from them. It deletes the directories of all other recordings.
func (r *Recorder) Recover(ctx context.Context) error {
	if err := os.MkdirAll(r.cfg.Dir, 0o700); err != nil {
		return fmt.Errorf("make the directory of recordings: %w", err)
	}
	oldDownloads, _ := filepath.Glob(filepath.Join(r.cfg.Dir, "cut-*")) // temporary files that release 2671042 may have left on the disk
	for _, path := range oldDownloads {
		_ = os.Remove(path) // if this fails, the next start tries again
	}
	if r.cfg.Egress != nil { // all nodes share the directory of LiveKit Egress; TakeOverRecordings and Expire handle it
		return nil
	}
	ids, err := r.recordingsOnDisk()
	if err != nil || len(ids) == 0 {
		return err
	}
	active, err := r.cfg.DB.ClaimReplays(ctx, r.node.ID(), ids) // returns those that have not ended, and assigns them to this node
	if err != nil {
		return err
	}
	for _, id := range ids {
		if !slices.Contains(active, id) {
			r.deleteDirectory(id)
		} else if recording, err := replay.Recover(r.directory(id)); err != nil {
			r.cfg.Log.Warn("a recording is lost: its directory can't be read", "session", id.String(), "error", err)
			r.deleteDirectory(id)
		} else {
			r.mu.Lock()
			r.recovered[id] = recording
			r.mu.Unlock()
		}
	}
	return nil
}

func (r *Recorder) recordingsOnDisk() (ids []protocol.AnyID, err error) {
	entries, err := os.ReadDir(r.root) // r.cfg.Dir, or the directory of LiveKit Egress if that records
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("look for recordings: %w", err)
	}
	for _, e := range entries {
		if id, err := protocol.ParseID[protocol.AnyID](e.Name()); err == nil && e.IsDir() {
			ids = append(ids, id)
		}
	}
	return ids, nil
}

// deleteDirectory deletes the segments of a recording, including those that its snapshot keeps open.
func (r *Recorder) deleteDirectory(id protocol.AnyID) {
	r.snapshotsMu.Lock()
	r.dropSnapshot(id)
	r.snapshotsMu.Unlock()
	if err := os.RemoveAll(r.directory(id)); err != nil {
		r.cfg.Log.Warn("segments of an ended recording take disk space until the next sweep", "session", id.String(), "error", err)
	}
}

// sweep stops and deletes the recordings of this node whose rows have ended.
func (r *Recorder) sweep() error {
	ids, err := r.recordingsOnDisk() // before reading the rows, so that a new directory is never seen without its row
	if err != nil {
		return err
	}
	// Add the running recordings. With LiveKit Egress, nodes share the directories, so another node may have deleted one.
	r.mu.Lock()
	for id := range r.running {
		if !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	r.mu.Unlock()
	if len(ids) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), readTimeout)
	defer cancel()
	active, err := r.activeRecordings(ctx, ids)
	if err != nil {
		return err
	}
	ended := slices.DeleteFunc(ids, func(id protocol.AnyID) bool { return slices.Contains(active, id) })
	for _, id := range ended {
		if r.cfg.Egress != nil && r.findRunning(id) == nil { // this node is not running it, so there is nothing to stop
			if r.mayDeleteShared(ctx, id) {
				r.deleteDirectory(id)
			}
		} else if err := r.stop(&protocol.StopRecording{Recording: id}); err != nil { // stop also deletes the directory
			return err
		}
	}
	return nil
}

// mayDeleteShared spares what another database may be recording in the directory of LiveKit Egress.
func (r *Recorder) mayDeleteShared(ctx context.Context, id protocol.AnyID) bool {
	if info, err := os.Stat(r.directory(id)); err == nil && time.Since(info.ModTime()) > maxRecordingAge {
		return true
	}
	isOwn, err := r.cfg.DB.HasReplay(ctx, id)
	return err == nil && isOwn
}

// activeRecordings returns the ids whose recordings have not ended. With LiveKit Egress, it also makes this node stop
// reading the segments of recordings that another node has taken over.
func (r *Recorder) activeRecordings(ctx context.Context, ids []protocol.AnyID) (active []protocol.AnyID, err error) {
	if r.cfg.Egress == nil {
		return r.cfg.DB.ClaimReplays(ctx, r.node.ID(), ids) // also stores this node's id in their rows, in case it has changed
	}
	nodes, err := r.cfg.DB.NodesOfReplays(ctx, ids) // leaves out recordings that have ended
	for id, node := range nodes {
		active = append(active, id)
		if node != r.node.ID() {
			r.stopReadingSegments(id) // the recording continues
		}
	}
	return active, err
}

// Expire is a job that one node of the cluster runs regularly. It makes all nodes sweep, and ends recordings that have run for
// too long or were interrupted. more is always false, because one call does all the work.
func (r *Recorder) Expire(ctx context.Context, now protocol.Instant) (more bool, err error) {
	for _, m := range r.node.View().Members {
		if _, err := r.Ask(ctx, m.ID, &protocol.SweepRecordings{}); err != nil {
			r.cfg.Log.Debug("ended recordings of a node take disk space until the next sweep", "node", m.ID, "error", err)
		}
	}
	return false, r.forEachActive(ctx, func(row *persistence.Replay) {
		if end, reason := r.mustEnd(ctx, row, now); end {
			r.endThroughActor(ctx, row, reason)
		}
	})
}

// forEachActive calls f for each recording in the cluster that has not ended.
func (r *Recorder) forEachActive(ctx context.Context, f func(*persistence.Replay)) error {
	var after protocol.AnyID
	for {
		list, err := r.cfg.DB.ActiveReplays(ctx, after, replayBatch)
		if err != nil || len(list) == 0 {
			return err
		}
		for i := range list {
			f(&list[i])
		}
		after = list[len(list)-1].ID
	}
}

// endThroughActor makes the actor of a user end a recording. If reason is not empty, the recording has failed.
func (r *Recorder) endThroughActor(ctx context.Context, row *persistence.Replay, reason string) {
	expire := &protocol.ExpireReplay{Recording: row.ID, Reason: reason}
	if _, err := r.node.Ask(ctx, string(protocol.KindReplay), row.User.String(), expire); err != nil {
		r.cfg.Log.Debug("a recording is ended by a later sweep", "session", row.ID.String(), "error", err)
	}
}

// mustEnd reports whether a recording has to end now. If so, reason says why it failed, or is empty for a normal end.
func (r *Recorder) mustEnd(ctx context.Context, row *persistence.Replay, now protocol.Instant) (end bool, reason string) {
	age := time.Duration(now-row.StartedAt) * time.Millisecond
	nodeHasLeft := !r.isMember(row.Node) // the node that records is no longer in the cluster
	switch {
	case age > maxRecordingAge:
		return true, ""
	case age < minRecordingAge:
		return false, ""
	case nodeHasLeft && r.cfg.Egress != nil: // another node of the cluster will take over
		return false, ""
	case nodeHasLeft:
		// The node might return with the recording. It is unknown when it left, so count from the start of the recording.
		return age > keepInterrupted, reasonNodeLeft
	}
	recording, err := cluster.ReplyAs[protocol.Recording](r.Ask(ctx, row.Node, &protocol.AskRecording{Recording: row.ID}))
	if errors.Is(err, protocol.ErrNoReplay) {
		return true, reasonLost
	}
	if err != nil || recording.Running {
		return false, ""
	}
	interruptedFor := age
	if recording.Ended > 0 { // the time of its last segment; 0 if unknown
		interruptedFor = time.Duration(now-recording.Ended) * time.Millisecond
	}
	return interruptedFor > keepInterrupted, reasonInterrupted
}
