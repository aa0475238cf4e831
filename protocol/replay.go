package protocol

// KindReplay is the kind of actor that owns the recording of a user's screen share. The actor's id is the user's id.
//
// Such a recording is called a replay. It runs while the user shares the screen in a call, and keeps only the last
// minutes. The user can watch it and store parts as clips. The recorder of a node writes it to disk as segments: video
// files that are a few seconds long. If the operator has configured LiveKit Egress, Egress writes the segments.
// Existing clients call a recording a "session" or a "replay buffer", so these words appear in names and errors.
const KindReplay Kind = "replay"

// Requests about recordings.
type (
	// StartReplay starts to record the caller's screen share, keeping only the last minutes. The video and audio tracks must belong
	// to the caller.
	StartReplay struct {
		ChannelID   ChannelID `json:"channelId" rule:"uuid"`
		RoomName    string    `json:"roomName" rule:"optional,string"` // if given, it must be equal to ChannelID
		Video       string    `json:"videoTrackId" rule:"string"`
		Audio       *string   `json:"audioTrackId" rule:"optional,string"`
		Participant *string   `json:"participantIdentity" rule:"optional,string"` // ignored
	}
	// GetReplaySegment returns a video segment of the caller's recording. That can also be the initialization segment that players
	// need first.
	GetReplaySegment struct {
		Name string `path:"segmentFile" json:"segmentFile" rule:"string"`
	}
)

// Answers about recordings.
type (
	// ReplaySession describes a recording that was started or stopped.
	ReplaySession struct {
		SessionID AnyID  `json:"sessionId"`
		EgressID  string `json:"egressId"` // ID of the recording in LiveKit Egress, or another ID if this server records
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
)

// Events of recordings.
type (
	// ReplayReady reports that the recording of the user's screen share can be watched now. The user's own devices get it.
	ReplayReady struct {
		SessionID AnyID     `json:"sessionId"`
		ChannelID ChannelID `json:"channelId"`
	}
	// ReplayEnded says which recording has stopped or failed.
	ReplayEnded struct {
		SessionID AnyID     `json:"sessionId"`
		EgressID  string    `json:"egressId"`
		ChannelID ChannelID `json:"channelId"`
		Error     string    `json:"error,omitempty"` // only in replayBufferFailed
	}
)

// Operations on recordings. ReplayPlaylist and ReplaySegment answer with a file instead of JSON, so the type of what
// clients get is None. Serves is the media type of that file.
var (
	ReplayStart = Define[StartReplay, ReplaySession](Operation{
		Name: "replay.start", Method: "POST", Path: "/api/livekit/replay/start",
		Home: KindChannel, Key: "channelId", Permission: ActionJoinChannel,
	})
	// ReplayStop stops recording the caller's screen share.
	ReplayStop = Define[None, ReplaySession](Operation{
		Name: "replay.stop", Method: "POST", Path: "/api/livekit/replay/stop", Home: KindReplay, Key: KeyCaller,
	})
	// ReplayInfoGet returns whether the caller's screen share is being recorded, and how much is stored.
	ReplayInfoGet = Define[None, ReplayInfo](Operation{
		Name: "replay.info", Method: "GET", Path: "/api/livekit/replay/session-info", Home: KindEdge,
	})
	// ReplayPlaylist returns the HLS playlist of the caller's recording.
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
	// EventReplayBufferStopped reports that the recording of the user's screen share has ended. The user's own devices get it.
	EventReplayBufferStopped = DefineEvent[ReplayEnded]("replayBufferStopped")
	// EventReplayBufferFailed reports that the recording of the user's screen share has failed. The user's own devices get it.
	EventReplayBufferFailed = DefineEvent[ReplayEnded]("replayBufferFailed")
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
