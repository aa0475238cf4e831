package protocol

import "time"

// Requests for parts of the recording of a screen share.
type (
	// StreamReplay returns a part of the caller's recording as MP4. It selects the part like CaptureReplay, but Minutes has no default.
	StreamReplay struct {
		Minutes    string `query:"durationMinutes" json:"durationMinutes" rule:"optional"` // 1, 2, 5 or 10
		Start      string `query:"startSeconds" json:"startSeconds" rule:"optional"`
		End        string `query:"endSeconds" json:"endSeconds" rule:"optional"`
		SnapshotID string `query:"snapshotId" json:"snapshotId" rule:"optional"`
	}
	// CaptureReplay stores a part of the caller's recording as a clip. Either Minutes selects the end of the recording,
	// or Start and End select a range. A client previews the recording with an HLS playlist (ReplayPlaylist); Start and End
	// are seconds from the start of the last playlist that it received, or from the start of the snapshot SnapshotID.
	//
	// Every clip is added to the library, the list of the caller's clips. With the Destination "library", that is all.
	// With "channel" the clip is also posted in ChannelID, and with "dm" in GroupID.
	CaptureReplay struct {
		Minutes    *float64 `json:"durationMinutes" rule:"optional,number"`
		Start      *float64 `json:"startSeconds" rule:"optional,min=0,number"`
		End        *float64 `json:"endSeconds" rule:"optional,min=1,number"`
		SnapshotID *AnyID   `json:"snapshotId" rule:"optional,uuid"`             // the clip is cut from this snapshot
		Name       *string  `json:"name" rule:"optional,name,atMost=100,string"` // of the clip and its file
		// Every clip is added to the caller's library. With "channel" it is also posted in ChannelID, and with "dm" in GroupID.
		Destination string     `json:"destination" rule:"enum=library;dm;channel|Destination must be library\\, dm\\, or channel"`
		ChannelID   *ChannelID `json:"targetChannelId" rule:"optional,uuid"`
		GroupID     *GroupID   `json:"targetDirectMessageGroupId" rule:"optional,uuid"`
		// Caption is the text of the message, which then notifies like any other. Without the field, the server describes the clip.
		Caption *string `json:"caption" rule:"optional,atMost=2000,string"`
	}
)

// NeededRevision implements RevisionDependent.
func (r StreamReplay) NeededRevision() Revision { return revisionIf(r.SnapshotID != "", 10) }

// NeededRevision implements RevisionDependent.
func (r CaptureReplay) NeededRevision() Revision {
	return revisionIf(r.SnapshotID != nil || r.Name != nil, 10)
}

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

// A capture in the background.
type (
	// CaptureJob is the answer to a capture that runs in the background.
	CaptureJob struct {
		JobID AnyID `json:"jobId"` // the event with the result has the same, and may arrive before this answer
	}
	// ClipReady reports that a capture in the background has made its clip. The user's own devices get it.
	ClipReady struct {
		JobID     AnyID      `json:"jobId"`
		ClipID    AnyID      `json:"clipId"`
		FileID    FileID     `json:"fileId"`
		Seconds   int        `json:"durationSeconds"`          // length of the clip
		Requested int        `json:"requestedDurationSeconds"` // length that the client asked for
		Size      int64      `json:"sizeBytes"`
		URL       string     `json:"downloadUrl"` // without the prefix /api
		MessageID *MessageID `json:"messageId"`   // of the message that shows the clip; null: the clip is only in the library
	}
	// ClipFailed reports that a capture in the background has failed. The user's own devices get it.
	ClipFailed struct {
		JobID  AnyID  `json:"jobId"`
		Error  string `json:"error"`
		ClipID *AnyID `json:"clipId,omitempty"` // if the clip is in the library, and only sending it has failed
	}
)

// Events of captures in the background.
var (
	EventReplayClipReady  = DefineSemaphoreEvent[ClipReady]("replayClipReady")
	EventReplayClipFailed = DefineSemaphoreEvent[ClipFailed]("replayClipFailed")
)

// Operations on parts of recordings.
var (
	// The grant of ReplayStream names the node that has the recording. The edge looks it up itself, without asking an
	// actor. The HTTP server then reads the video from that node, and sends it instead of a JSON reply.
	ReplayStream = DefineGranted[StreamReplay, ReplayLocation, None](Operation{
		Name: "replay.stream", Method: "GET", Path: "/api/livekit/replay/stream", RESTOnly: true,
		Home: KindEdge, Serves: "video/mp4",
	})
	// ReplayCapture stores a part of the caller's recording as a clip.
	ReplayCapture = Define[CaptureReplay, CapturedReplay](Operation{
		Name: "replay.capture", Method: "POST", Path: "/api/livekit/replay/capture", Rate: RateCapture, Home: KindEdge,
	})
	// ReplayCaptureAsync checks the request like ReplayCapture, and makes the clip in the background. It is meant for clients of
	// Semaphore Chat: only they get the result, as the event replayClipReady or replayClipFailed, unless the server stops first.
	ReplayCaptureAsync = Define[CaptureReplay, CaptureJob](Operation{
		Name: "replay.captureAsync", Method: "POST", Path: "/api/livekit/replay/capture-async", Status: 202, Rate: RateCapture,
		Home: KindEdge, Revision: 10,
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
