package recorder

import (
	"time"

	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
	"github.com/rookery-chat/rookery/protocol"
)

// snapshot is a whole recording as it was at one moment. It copies nothing: it keeps the segments open, so those that
// expire meanwhile take disk space until it ends.
type snapshot struct {
	protocol.Snapshot
	clip   *fmp4.Clip
	expiry *time.Timer
}

// takeSnapshot replaces the snapshot of a recording.
func (r *Recorder) takeSnapshot(m *protocol.TakeSnapshot) (any, error) {
	r.snapshotsMu.Lock()
	defer r.snapshotsMu.Unlock()
	if s := r.findSnapshot(m.Recording, m.ID); s != nil { // a repeated request
		return &s.Snapshot, nil
	}
	segments, err := r.buffer(m.Recording)
	if err != nil {
		return nil, err
	}
	began := segments.Info(false /* forViewer */).Began
	clip, err := r.newClip(m.Recording, protocol.ReplayRange{Last: maxRecordingAge})
	if err != nil {
		return nil, err
	}
	if began.IsZero() { // unknown after some crashes
		began = time.Now().Add(-clip.Duration)
	}
	r.dropSnapshot(m.Recording)
	s := &snapshot{ID: m.ID, Seconds: clip.Duration.Seconds(), Began: protocol.InstantOf(began), clip: clip}
	s.expiry = time.AfterFunc(protocol.SnapshotLifetime, func() {
		r.snapshotsMu.Lock()
		defer r.snapshotsMu.Unlock()
		if r.snapshots[m.Recording] == s {
			r.dropSnapshot(m.Recording)
		}
	})
	r.snapshots[m.Recording] = s
	return &s.Snapshot, nil
}

// findSnapshot returns nil unless the recording has this snapshot. The caller must hold r.snapshotsMu.
func (r *Recorder) findSnapshot(recordingID, id protocol.AnyID) *snapshot {
	if s := r.snapshots[recordingID]; s != nil && s.ID == id {
		return s
	}
	return nil
}

// dropSnapshot ends the snapshot of a recording, if it has one. The caller must hold r.snapshotsMu.
func (r *Recorder) dropSnapshot(recordingID protocol.AnyID) {
	if s := r.snapshots[recordingID]; s != nil {
		s.expiry.Stop()
		s.clip.Close()
		delete(r.snapshots, recordingID)
	}
}

// readSnapshot returns a chunk of a snapshot. It holds snapshotsMu, so that nobody closes the files while it reads.
func (r *Recorder) readSnapshot(m *protocol.ReadSnapshot) (any, error) {
	r.snapshotsMu.RLock()
	defer r.snapshotsMu.RUnlock()
	s := r.findSnapshot(m.Recording, m.ID)
	if s == nil {
		return nil, protocol.ErrNoSnapshot
	}
	return readChunk(s.clip, s.clip.Size, m.Offset)
}

// cutSnapshot returns a part of the snapshot part.Snapshot. It stays readable after the snapshot has ended.
func (r *Recorder) cutSnapshot(recordingID protocol.AnyID, part protocol.ReplayRange) (*fmp4.Clip, error) {
	r.snapshotsMu.RLock()
	defer r.snapshotsMu.RUnlock()
	s := r.findSnapshot(recordingID, *part.Snapshot)
	switch {
	case s == nil:
		return nil, protocol.ErrNoSnapshot
	case part.Last > 0:
		return s.clip.Cut(s.clip.Duration-part.Last, s.clip.Duration)
	}
	return s.clip.Cut(part.From, part.To)
}
