package protocol

import "time"

// A snapshot is a user's recording as it was at one moment, as a single MP4. The user previews it to choose a clip, while
// the recording moves on. A recording has at most one snapshot, which ends with it.

// SnapshotLifetime is how long a snapshot can be used.
const SnapshotLifetime = 30 * time.Minute

// GetSnapshot returns the snapshot of the caller's recording as MP4. It supports ranges.
type GetSnapshot struct {
	ID AnyID `path:"snapshotId" json:"snapshotId" rule:"pathID"`
}

// Snapshot describes a snapshot of a recording.
type Snapshot struct {
	ID      AnyID   `json:"snapshotId"`
	Seconds float64 `json:"durationSeconds"`
	Began   Instant `json:"bufferStartTime"` // when its first frame was recorded
}

// Operations on snapshots.
var (
	// ReplaySnapshot takes a snapshot of the caller's recording, which replaces the previous one. It lasts for 30 minutes, or until
	// the recording ends.
	ReplaySnapshot = Define[None, Snapshot](Operation{
		Name: "replay.snapshot", Method: "POST", Path: "/api/livekit/replay/preview/snapshot", Rate: RateSnapshot,
		Home: KindEdge, Revision: 10,
	})
	ReplaySnapshotGet = DefineGranted[GetSnapshot, ReplayLocation, None](Operation{
		Name: "replay.getSnapshot", Method: "GET", Path: "/api/livekit/replay/preview/snapshot/{snapshotId}", RESTOnly: true,
		Rate: RatePerItem, Home: KindEdge, Serves: "video/mp4", Revision: 10,
	})
)

// ErrNoSnapshot means that a snapshot has ended, or is not the caller's.
var ErrNoSnapshot = NotFound(ReasonReplaySegmentNotFound, "This preview has expired. Open it again.")
