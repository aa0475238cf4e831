package protocol

import "time"

// KindReplay is the kind of actor that owns the recording of a user's screen share. The actor's id is the user's id.
//
// Such a recording is called a replay. It runs while the user shares the screen in a call, and keeps only the last
// minutes. The user can watch it and store parts as clips. The recorder of a node writes it to disk as segments: video
// files that are a few seconds long. If the operator has configured LiveKit Egress, Egress writes the segments.
// Existing clients call a recording a "session" or a "replay buffer", so these words appear in names and errors.
const KindReplay Kind = "replay"

// ReplayChunk is the largest part of a file that one message between nodes contains, in bytes.
const ReplayChunk = 256 << 10

// Requests about recordings.
type (
	// StartReplay starts to record the caller's screen share. The video and audio tracks must belong to the caller.
	StartReplay struct {
		ChannelID   ChannelID `json:"channelId" rule:"uuid"`
		RoomName    string    `json:"roomName" rule:"string"` // must be equal to ChannelID
		Video       string    `json:"videoTrackId" rule:"string"`
		Audio       *string   `json:"audioTrackId" rule:"optional,string"`
		Participant *string   `json:"participantIdentity" rule:"optional,string"` // ignored
	}
	// GetReplaySegment returns a segment of the caller's recording, or the initialisation segment that players need first.
	GetReplaySegment struct {
		Name string `path:"segmentFile" json:"segmentFile" rule:"string"`
	}
)

// Answers about recordings.
type (
	// ReplaySession describes a recording that was started or stopped.
	ReplaySession struct {
		SessionID AnyID  `json:"sessionId"`
		EgressID  string `json:"egressId"` // id of the recording in LiveKit Egress, or another id if this server records
		Status    string `json:"status"`   // "active" or "stopped"
	}
	// ReplayInfo describes the caller's recording.
	ReplayInfo struct {
		HasActiveSession bool     `json:"hasActiveSession"`
		SessionID        *AnyID   `json:"sessionId,omitempty"`
		TotalSegments    *int     `json:"totalSegments,omitempty"`
		TotalDuration    *float64 `json:"totalDurationSeconds,omitempty"` // whole seconds: clients reuse it as the end of a clip
		BufferStart      *Instant `json:"bufferStartTime,omitempty"`
		BufferEnd        *Instant `json:"bufferEndTime,omitempty"`
	}
	// ReplayLocation says where the edge can read the caller's recording.
	ReplayLocation struct {
		Session AnyID  `json:"s"` // id of the recording
		Node    string `json:"n"` // the node whose recorder has the recording
		// Last is set only for a download. For example, 5 minutes selects the last 5 minutes of the recording.
		Last time.Duration `json:"l,omitempty"`
	}
)

// Events of recordings.
type (
	// ReplayReady is the payload of egressSegmentsReady: the recording can be watched now.
	ReplayReady struct {
		SessionID AnyID     `json:"sessionId"`
		ChannelID ChannelID `json:"channelId"`
	}
	// ReplayEnded is the payload of replayBufferStopped and replayBufferFailed.
	ReplayEnded struct {
		SessionID AnyID     `json:"sessionId"`
		EgressID  string    `json:"egressId"`
		ChannelID ChannelID `json:"channelId"`
		Error     string    `json:"error,omitempty"` // only in replayBufferFailed
	}
)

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
		Session         AnyID  `json:"s"`
		HasFirstSegment bool   `json:"r"` // true reports the first complete segment; false reports the end
		Error           string `json:"e"` // why the recording failed; empty: it was stopped
	}
	// UserLeftCall notifies a replay actor that its user has left the call of a channel.
	UserLeftCall struct {
		Channel ChannelID `json:"c"`
	}
	// StartRecording asks a recorder to start a recording. The answer is *StartedRecording.
	StartRecording struct {
		Session AnyID     `json:"s"`
		User    UserID    `json:"u"`
		Channel ChannelID `json:"c"`
		Video   string    `json:"v"` // id of the track
		Audio   string    `json:"a"` // id of the track; empty: no sound
	}
	// StartedRecording answers StartRecording.
	StartedRecording struct {
		EgressID string `json:"e"` // id of the recording in LiveKit Egress; empty: Egress is not used
	}
	// ExpireReplay asks a replay actor to end a recording that has run for too long, or that no recorder is
	// writing any more.
	ExpireReplay struct {
		Session AnyID  `json:"s"`
		Reason  string `json:"r"` // why the recording failed; empty: it did not fail
	}
	// StopRecording asks a recorder to end a recording and to delete its files.
	StopRecording struct {
		Session       AnyID  `json:"s"`
		EgressID      string `json:"e"` // id of the recording in LiveKit Egress; empty: Egress is not used
		OnlyIfRunning bool   `json:"r"` // fail with NotFound if the recording does not run any more
	}
	// AskRecording asks a recorder for the state of a recording. The answer is *Recording, or a NotFound.
	AskRecording struct {
		Session AnyID `json:"s"`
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
		Session AnyID  `json:"s"`
		Prefix  string `json:"p"` // each URL in the playlist is this prefix and a file name
	}
	// ReplayList answers AskReplayList.
	ReplayList struct {
		Text string `json:"t"` // in the format m3u8; empty: there are no segments
	}
	// ReadRecording reads at most ReplayChunk bytes of a file of a recording. The answer is *ReplayPart.
	ReadRecording struct {
		Session AnyID  `json:"s"`
		Name    string `json:"n"`
		Offset  int64  `json:"o"`
	}
	// ReplayPart is a part of a file.
	ReplayPart struct {
		Size int64  `json:"s"` // of the whole file, in bytes
		Data []byte `json:"d"`
	}
)

// Operations on recordings. ReplayPlaylist and ReplaySegment answer with a file instead of JSON, so the type of what
// clients get is None. Serves is the media type of that file.
var (
	ReplayStart = Define[StartReplay, ReplaySession](Operation{
		Name: "replay.start", Method: "POST", Path: "/api/livekit/replay/start",
		Home: KindChannel, Key: "channelId", Permission: ActionJoinChannel,
	})
	ReplayStop = Define[None, ReplaySession](Operation{
		Name: "replay.stop", Method: "POST", Path: "/api/livekit/replay/stop", Home: KindReplay, Key: KeyCaller,
	})
	ReplayInfoGet = Define[None, ReplayInfo](Operation{
		Name: "replay.info", Method: "GET", Path: "/api/livekit/replay/session-info", Home: KindEdge,
	})
	ReplayPlaylist = DefineGranted[None, ReplayLocation, None](Operation{
		Name: "replay.playlist", Method: "GET", Path: "/api/livekit/replay/preview/playlist.m3u8", RESTOnly: true,
		Home: KindEdge, Serves: "application/vnd.apple.mpegurl",
	})
	ReplaySegment = DefineGranted[GetReplaySegment, ReplayLocation, None](Operation{
		Name: "replay.segment", Method: "GET", Path: "/api/livekit/replay/preview/segment/{segmentFile}", RESTOnly: true,
		Home: KindEdge, Serves: "video/mp4",
	})
)

// Events.
var (
	EventEgressSegmentsReady = DefineEvent[ReplayReady]("egressSegmentsReady")
	EventReplayBufferStopped = DefineEvent[ReplayEnded]("replayBufferStopped")
	EventReplayBufferFailed  = DefineEvent[ReplayEnded]("replayBufferFailed")
)

// Errors of recordings. Existing clients expect exactly these texts, so do not even add or remove a full stop.
var (
	ErrNoReplay       = NotFound(ReasonReplayNotFound, "No active replay buffer session found")
	ErrNoReplayToShow = NotFound(ReasonReplayNotFound, "No active replay buffer session found.") // for the playlist and segments
	ErrReplayEmpty    = BadRequest(ReasonReplayEmpty, "No complete segments available in buffer yet. Please wait a moment.")
	ErrReplayName     = BadRequest(ReasonBadRequest, "Invalid segment filename.")
	ErrReplayStart    = BadRequest(ReasonReplayStartFailed, "Failed to start replay buffer egress")
	ErrReplayFull     = BadRequest(ReasonTooManyReplays, "Failed to start replay buffer egress: too many recordings at the moment")
)
