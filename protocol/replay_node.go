package protocol

// ReplayChunk is the largest part of a file that one message between nodes contains, in bytes.
const ReplayChunk = 256 << 10

// ReplayLocation says where the edge can read the caller's recording.
type ReplayLocation struct {
	Recording AnyID  `json:"s"`
	Node      string `json:"n"` // the node whose recorder has the recording

	ReplayRange // only for a download or a snapshot
}

// Messages between actors and the recorders of nodes. Session is the id of a recording.
type (
	// BeginReplay asks a user's replay actor to start a recording, after the channel has checked
	// the caller's permission. The answer is *ReplaySession.
	BeginReplay struct {
		Channel   ChannelID   `json:"c"`
		Community CommunityID `json:"o"`
		Video     string      `json:"v"` // id of the track
		Audio     string      `json:"a"` // id of the track; empty: no sound
	}
	// RecorderReport notifies a replay actor that a recording has its first segment, or that it has ended.
	RecorderReport struct {
		Recording       AnyID  `json:"s"`
		HasFirstSegment bool   `json:"r"` // true reports the first complete segment; false reports the end
		Error           string `json:"e"` // why the recording failed; empty: it was stopped
	}
	// UserLeftCall notifies a replay actor that its user has left the call of a channel.
	UserLeftCall struct {
		Channel ChannelID `json:"c"`
	}
	// StartRecording asks a recorder to start a recording. The answer is *StartedRecording.
	StartRecording struct {
		Recording AnyID     `json:"s"`
		User      UserID    `json:"u"`
		Channel   ChannelID `json:"c"`
		Video     string    `json:"v"` // id of the track
		Audio     string    `json:"a"` // id of the track; empty: no sound
	}
	// StartedRecording answers StartRecording.
	StartedRecording struct {
		EgressID string `json:"e"` // id of the recording in LiveKit Egress; empty: Egress is not used
	}
	// ExpireReplay asks a replay actor to end a recording that has run for too long, or that no recorder is
	// writing any more.
	ExpireReplay struct {
		Recording AnyID  `json:"s"`
		Reason    string `json:"r"` // why the recording failed; empty: it did not fail
	}
	// StopRecording asks a recorder to end a recording and to delete its files.
	StopRecording struct {
		Recording     AnyID  `json:"s"`
		EgressID      string `json:"e"` // id of the recording in LiveKit Egress; empty: Egress is not used
		OnlyIfRunning bool   `json:"r"` // fail with NotFound if the recording does not run any more
	}
	// AskRecording asks a recorder for the state of a recording. The answer is *Recording, or a NotFound.
	AskRecording struct {
		Recording AnyID `json:"s"`
		// ForViewer means that the answer is shown to the user. The recorder then keeps the existing segments 50% longer
		// than usual, so that the user has time to choose a part for a clip.
		ForViewer bool `json:"h"`
	}
	// Recording answers AskRecording.
	Recording struct {
		Running  bool    `json:"r"`
		Segments int     `json:"n"`
		Duration int64   `json:"d"` // milliseconds
		Began    Instant `json:"b"` // time of the first segment; 0: not known
		Ended    Instant `json:"e"` // time of the last segment; 0: not known
	}
	// AskReplayList asks a recorder for the playlist of a recording. The answer is *ReplayList.
	AskReplayList struct {
		Recording AnyID  `json:"s"`
		Prefix    string `json:"p"` // each URL in the playlist is this prefix and a file name
	}
	// ReplayList answers AskReplayList.
	ReplayList struct {
		Text string `json:"t"` // in the format m3u8; empty: there are no segments
	}
	// ReadRecording reads at most ReplayChunk bytes of a file of a recording. The answer is *ReplayPart.
	ReadRecording struct {
		Recording AnyID  `json:"s"`
		Name      string `json:"n"`
		Offset    int64  `json:"o"`
	}
	// ReplayPart is a part of a file.
	ReplayPart struct {
		Size int64  `json:"s"` // of the whole file, in bytes
		Data []byte `json:"d"`
	}
)
