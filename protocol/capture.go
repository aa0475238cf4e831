package protocol

import "time"

// Requests for parts of the recording of a screen share.
type (
	// StreamReplay returns the last minutes of the caller's recording as MP4. If Minutes is malformed, the error is
	// ErrReplayMinutes.
	StreamReplay struct {
		Minutes string `query:"durationMinutes" json:"durationMinutes" rule:"optional"`
	}
	// CaptureReplay stores a part of the caller's recording as a clip. Either Minutes selects the end of the recording,
	// or Start and End select a range. A client previews the recording with an HLS playlist (ReplayPlaylist); Start and End
	// are seconds from the start of the last playlist that it received.
	//
	// Every clip is added to the library, the list of the caller's clips. With the Destination "library", that is all.
	// With "channel" the clip is also posted in ChannelID, and with "dm" in GroupID.
	CaptureReplay struct {
		Minutes     *float64   `json:"durationMinutes" rule:"optional,number"`
		Start       *float64   `json:"startSeconds" rule:"optional,min=0,number"`
		End         *float64   `json:"endSeconds" rule:"optional,min=1,number"`
		Destination string     `json:"destination" rule:"enum=library;dm;channel|Destination must be library\\, dm\\, or channel"`
		ChannelID   *ChannelID `json:"targetChannelId" rule:"optional,uuid"`
		GroupID     *GroupID   `json:"targetDirectMessageGroupId" rule:"optional,uuid"`
	}
)

// CapturedReplay is the answer to CaptureReplay.
type CapturedReplay struct {
	ClipID    AnyID      `json:"clipId"`
	FileID    FileID     `json:"fileId"`
	Seconds   int        `json:"durationSeconds"`          // length of the clip
	Requested int        `json:"requestedDurationSeconds"` // length that the client asked for, which can be longer than the recording
	Size      int64      `json:"sizeBytes"`
	URL       string     `json:"downloadUrl"`         // without the prefix /api
	MessageID *MessageID `json:"messageId,omitempty"` // of the message that shows the clip; absent if the clip was not posted
}

// Messages to the recorder of the node that has the recording.
type (
	// ReplayRange selects a part of a recording.
	ReplayRange struct {
		Last time.Duration `json:"l"` // selects this much of the end of the recording; 0: From and To select the part
		From time.Duration `json:"f"` // counted from the start of the HLS playlist that the recorder returned last
		To   time.Duration `json:"t"`
	}
	// OpenReplay asks the recorder to open a part of a recording as a video file, which the sender then reads with
	// ReadReplay. A retry with the same ID gets the same file. The answer is *OpenedReplay.
	OpenReplay struct {
		ID      AnyID       `json:"i"` // identifies the video file; chosen by the sender
		Session AnyID       `json:"s"` // identifies the recording, not a login
		User    UserID      `json:"u"`
		Range   ReplayRange `json:"r"`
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
		ID      AnyID       `json:"i"` // identifies the new clip
		Session AnyID       `json:"s"` // identifies the recording, not a login
		User    UserID      `json:"u"`
		Channel ChannelID   `json:"c"` // the channel whose call was recorded
		Range   ReplayRange `json:"r"`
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

// Operations on parts of recordings.
var (
	// The grant of ReplayStream names the node that has the recording. The edge looks it up itself, without asking an
	// actor. The HTTP server then reads the video from that node, and sends it instead of a JSON reply.
	ReplayStream = DefineGranted[StreamReplay, ReplayLocation, None](Operation{
		Name: "replay.stream", Method: "GET", Path: "/api/livekit/replay/stream", RESTOnly: true,
		Home: KindEdge, Serves: "video/mp4",
	})
	ReplayCapture = Define[CaptureReplay, CapturedReplay](Operation{
		Name: "replay.capture", Method: "POST", Path: "/api/livekit/replay/capture", Rate: RateCapture, Home: KindEdge,
	})
)

// Errors of StreamReplay and CaptureReplay. Clients see the texts. In the names, "cut" means extracting a part of a
// recording, for a clip or for a download.
var (
	ErrReplayMinutes      = BadRequest(ReasonReplayRangeInvalid, "Duration must be 1, 2, 5, or 10 minutes")
	ErrNoReplayToDownload = NotFound(ReasonReplayNotFound, "No active replay buffer session found. Start screen sharing first.")
	ErrReplayNoSegment    = BadRequest(ReasonReplayEmpty, "No segments available in replay buffer. "+
		"Start screen sharing and wait for the buffer to accumulate.")
	ErrReplayOrder    = BadRequest(ReasonReplayRangeInvalid, "Start time must be before end time")
	ErrReplayRange    = BadRequest(ReasonReplayRangeInvalid, "Requested range has no available segments. The buffer may have been cleaned up.")
	ErrReplayCutting  = Conflict(ReasonReplayBusy, "Another part of your replay is being made at the moment")
	ErrReplayCutsFull = &Error{
		Code: CodeUnavailable, Reason: ReasonServerBusy, Message: "Too many replays are made at the moment, please retry", RetryAfter: 5 * time.Second,
	}
	ErrReplayCutClosed = NotFound(ReasonReplaySegmentNotFound, "There is no such part of a replay any more")
)

// IsReplayLength reports whether clients may ask for the last n minutes.
func IsReplayLength(n float64) bool { return n == 1 || n == 2 || n == 5 || n == 10 }
