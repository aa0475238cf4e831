package protocol

import "time"

// Messages to the recorder of the node that has the recording.
type (
	// ReplayRange selects a part of a recording.
	ReplayRange struct {
		Last     time.Duration `json:"l"` // selects this much of the end of the recording; 0: From and To select the part
		From     time.Duration `json:"f"` // counted from the start of the HLS playlist that the recorder returned last
		To       time.Duration `json:"t"`
		Snapshot *AnyID        `json:"p,omitempty"` // if set, the times select a part of this snapshot
	}
	// TakeSnapshot asks the recorder for a snapshot. A retry with the same ID gets the same one. The answer is *Snapshot.
	TakeSnapshot struct {
		ID        AnyID `json:"i"`
		Recording AnyID `json:"s"`
	}
	// ReadSnapshot reads at most ReplayChunk bytes of a snapshot. The answer is *ReplayPart, without data for a negative Offset.
	ReadSnapshot struct {
		ID        AnyID `json:"i"`
		Recording AnyID `json:"s"`
		Offset    int64 `json:"o"`
	}
	// OpenReplay asks the recorder to open a part of a recording as a video file, which the sender then reads with
	// ReadReplay. A retry with the same ID gets the same file. The answer is *OpenedReplay.
	OpenReplay struct {
		ID        AnyID       `json:"i"` // identifies the video file; chosen by the sender
		Recording AnyID       `json:"s"`
		User      UserID      `json:"u"`
		Range     ReplayRange `json:"r"`
	}
	// OpenedReplay describes the file. It stays open until CloseReplay, or until nobody has read it for a minute.
	OpenedReplay struct {
		Size int64 `json:"s"` // bytes
	}
	// ReadReplay reads at most ReplayChunk bytes of the file. The answer is *ReplayPart.
	ReadReplay struct {
		ID     AnyID `json:"i"` // see OpenReplay
		Offset int64 `json:"o"`
	}
	// CloseReplay closes the file. The answer is *Done.
	CloseReplay struct {
		ID AnyID `json:"i"`
	}
	// MakeClip asks the recorder to store a part of a recording as a clip. The answer is *MadeClip. A repeated request
	// with the same ID never creates a second clip. While the first request is running, a retry gets the same answer.
	// Once the clip is stored, a retry fails.
	MakeClip struct {
		ID        AnyID       `json:"i"` // identifies the new clip
		Recording AnyID       `json:"s"`
		User      UserID      `json:"u"`
		Channel   ChannelID   `json:"c"` // the channel whose call was recorded
		Range     ReplayRange `json:"r"`
		Name      string      `json:"n,omitempty"` // empty: none
	}
	// MadeClip describes a clip that is stored, together with its file.
	MadeClip struct {
		File    FileID `json:"f"`
		Seconds int    `json:"n"`
		Size    int64  `json:"s"`
	}
	// SweepRecordings asks the recorder of a node to delete recordings that have ended or expired. The answer is *Done.
	SweepRecordings struct{}
)
