package protocol

import "time"

// KindVoiceRoom is the kind of actor that knows who is in a call. Its id is that of the channel or
// direct message group. The media server (LiveKit) uses this id as the name of the room.
const KindVoiceRoom Kind = "voiceroom"

// RingTime is how long the call of a direct message group rings.
const RingTime = 30 * time.Second

// Lifetimes of the tokens that clients show to the media server, in seconds.
const (
	DefaultVoiceTTL = 3600
	MaxVoiceTTL     = 6 * 3600
)

// Requests about calls. "Voice" stands for a call, which can also have video. A line such as "JoinVoice ListVoice"
// declares a request with the same fields as ListVoice.
type (
	// GetVoiceToken returns a token for joining the call of a channel. It has the caller's own ID and name.
	GetVoiceToken struct {
		Identity string    `json:"identity" rule:"nonempty,string"` // not used, but clients must send it
		RoomID   ChannelID `json:"roomId" rule:"nonempty,string"`   // the channel's ID
		Name     *string   `json:"name" rule:"optional,string"`     // not used
		// TTL is the lifetime of the token in seconds: DefaultVoiceTTL by default, and at most MaxVoiceTTL.
		TTL *float64 `json:"ttl" rule:"optional,min=1,number"`
	}
	// GetGroupVoiceToken returns a token for joining the call of a DM.
	GetGroupVoiceToken struct {
		Identity string  `json:"identity" rule:"nonempty,string"` // not used, but clients must send it
		RoomID   GroupID `json:"roomId" rule:"nonempty,string"`   // the DM's ID
		Name     *string `json:"name" rule:"optional,string"`     // not used
		// TTL is the lifetime of the token in seconds: DefaultVoiceTTL by default, and at most MaxVoiceTTL.
		TTL *float64 `json:"ttl" rule:"optional,min=1,number"`
	}
	// ListVoice returns who is in the call of a channel.
	ListVoice struct {
		ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
	}
	// JoinVoice reports that the caller has joined the call of a channel. It is only a fallback: normally the server learns from the
	// media server who has joined.
	JoinVoice ListVoice
	// LeaveVoice reports that the caller leaves the call of a channel.
	LeaveVoice ListVoice
	// RefreshVoice reports that the caller is still in the call of a channel. Send it also after muting or unmuting a track.
	RefreshVoice ListVoice
	// PulseVoice reports over a socket that the caller is still in the call of a channel. It has the same effect as RefreshVoice.
	//
	// It is a separate operation, because its validation and its reply differ.
	PulseVoice struct {
		ChannelID ChannelID `json:"channelId" rule:"nonempty,string"`
	}
	// DeafenVoice reports that the caller has turned the sound of a channel's call off, or on again.
	DeafenVoice struct {
		ChannelID  ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
		IsDeafened bool      `json:"isDeafened" rule:"bool"`
	}
	// MuteVoice forbids a user in the call of a channel to use the microphone, or allows it again.
	MuteVoice struct {
		ChannelID   ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
		Participant string    `json:"participantIdentity" rule:"nonempty,string"` // a user ID
		Mute        bool      `json:"mute" rule:"bool"`
	}
	// ListGroupVoice returns who is in the call of a direct message group.
	ListGroupVoice struct {
		GroupID GroupID `path:"dmGroupId" json:"dmGroupId" rule:"pathUUID"`
	}
	// DeclineGroupCall declines the call of a DM. It causes the event dmVoiceCallDeclined.
	DeclineGroupCall ListGroupVoice
	// RefreshGroupVoice reports that the caller is in the call of a DM.
	RefreshGroupVoice ListGroupVoice
	// ListMyVoice returns the channels in which the caller is in a call.
	ListMyVoice struct{}
)

// VoiceUser is a user in a call.
type VoiceUser struct {
	ID            UserID  `json:"id"`
	Username      string  `json:"username"`
	DisplayName   *string `json:"displayName,omitempty"`
	AvatarID      *FileID `json:"avatarUrl,omitempty"` // a file ID
	JoinedAt      Instant `json:"joinedAt"`
	IsDeafened    bool    `json:"isDeafened"`    // the user has turned off the sound of the call
	IsServerMuted bool    `json:"isServerMuted"` // a moderator has forbidden the microphone
	VoiceStanding

	Tracks VoiceTracks `json:"tracks,omitzero"` // only in voice channels
}

// Answers about calls.
type (
	// VoiceToken contains what a client needs to join a call.
	VoiceToken struct {
		Token     string  `json:"token"`
		Identity  UserID  `json:"identity"`
		RoomID    AnyID   `json:"roomId"`        // the ID of the channel or DM
		URL       string  `json:"url,omitempty"` // of the media server; absent: see VoiceInfo
		ExpiresAt Instant `json:"expiresAt"`
		// MaxVideoBitrate is what the client should send at most for a camera or a screen, in bit/s; absent: no limit.
		MaxVideoBitrate int `json:"maxVideoBitrate,omitempty"`
	}
	// VoiceInfo contains the address of the media server.
	VoiceInfo struct {
		URL string `json:"url,omitempty"` // absent: clients reach the media server through this server, at /socket.io/voice
	}
	// VoiceHealth says whether calls work.
	VoiceHealth struct {
		Status     string `json:"status"`     // "healthy" or "unhealthy"
		Configured bool   `json:"configured"` // a media server is configured
	}
	// ChannelVoiceUsers lists the users in the call of a channel, in the order in which they joined.
	ChannelVoiceUsers struct {
		ChannelID ChannelID   `json:"channelId"`
		Users     []VoiceUser `json:"users"`
		Count     int         `json:"count"`
	}
	// GroupVoiceUsers lists the users in the call of a direct message group.
	GroupVoiceUsers struct {
		GroupID GroupID     `json:"dmGroupId"`
		Users   []VoiceUser `json:"users"`
		Count   int         `json:"count"`
	}
	// VoiceNoted answers requests that only report something, such as JoinVoice.
	VoiceNoted struct {
		Success   bool      `json:"success"`
		Message   string    `json:"message"`
		ChannelID ChannelID `json:"channelId"`
	}
	// GroupVoiceNoted is VoiceNoted for direct message groups.
	GroupVoiceNoted struct {
		Success bool    `json:"success"`
		Message string  `json:"message"`
		GroupID GroupID `json:"dmGroupId"`
	}
	// VoicePulsed answers PulseVoice.
	VoicePulsed struct {
		Success   bool      `json:"success"`
		ChannelID ChannelID `json:"channelId"`
	}
	// VoiceMuted answers MuteVoice.
	VoiceMuted struct {
		Success bool `json:"success"`
	}
	// MyVoice answers ListMyVoice.
	MyVoice struct {
		UserID   UserID      `json:"userId"`
		Channels []ChannelID `json:"voiceChannels"`
	}
)

// Payloads of events about calls.
type (
	// VoiceJoined reports that a user has joined the call of a channel. The channel's readers and the users in the call get it.
	VoiceJoined struct {
		ChannelID ChannelID `json:"channelId"`
		User      VoiceUser `json:"user"`
	}
	// VoiceChanged names a user who has left the call of a channel, or whose state in it has changed.
	VoiceChanged struct {
		ChannelID ChannelID `json:"channelId"`
		UserID    UserID    `json:"userId"`
		User      VoiceUser `json:"user"`
	}
	// CallStarted reports that a user has started a call in a DM. The DM's members get it, and their clients ring for up to 30
	// seconds. No dmVoiceUserJoined follows for that user.
	CallStarted struct {
		GroupID   GroupID `json:"dmGroupId"`
		StartedBy UserID  `json:"startedBy"`
		Starter   Starter `json:"starter"`
		StartedAt int64   `json:"startedAt,omitempty"` // in milliseconds since 1970; it tells the calls of a DM apart
	}
	// Starter is the user who has started a call.
	Starter struct {
		ID          UserID  `json:"id"`
		Username    string  `json:"username"`
		DisplayName *string `json:"displayName"`
		AvatarID    *FileID `json:"avatarUrl"` // a file ID
	}
	// CallDeclined reports that a user has declined the call of a DM. The DM's members get it, and that user's other devices stop
	// ringing.
	CallDeclined struct {
		GroupID GroupID `json:"dmGroupId"`
		UserID  UserID  `json:"userId"`
		IsGroup bool    `json:"isGroup"` // the call is in a group DM
	}
	// CallJoined reports that a user has joined the call of a DM. The DM's members get it.
	CallJoined struct {
		GroupID GroupID   `json:"dmGroupId"`
		User    VoiceUser `json:"user"`
	}
	// CallLeft reports that a user has left the call of a DM. The DM's members get it.
	CallLeft struct {
		GroupID GroupID   `json:"dmGroupId"`
		UserID  UserID    `json:"userId"`
		User    VoiceUser `json:"user"`
	}
)

// Operations on calls. Socket.IO events with the same EventGroup share a rate limit.
var (
	VoiceTokenGet = DefineGranted[GetVoiceToken, VoiceGrant, VoiceToken](Operation{
		Name: "voice.token", Method: "POST", Path: "/api/livekit/token",
		Home: KindChannel, Key: "roomId", Permission: ActionJoinChannel, PeopleOnly: true,
	})
	VoiceTokenGroup = DefineGranted[GetGroupVoiceToken, VoiceGrant, VoiceToken](Operation{
		Name: "voice.tokenGroup", Method: "POST", Path: "/api/livekit/dm-token",
		Home: KindDM, Key: "roomId", Permission: ActionReadMessage, PeopleOnly: true,
	})
	// VoiceInfoGet returns the address of the media server.
	VoiceInfoGet = Define[None, VoiceInfo](Operation{
		Name: "voice.info", Method: "GET", Path: "/api/livekit/connection-info", Home: KindEdge,
	})
	// VoiceHealthGet returns whether calls work on this server.
	VoiceHealthGet = Define[None, VoiceHealth](Operation{
		Name: "voice.health", Method: "GET", Path: "/api/livekit/health", Home: KindEdge,
	})
	VoiceMute = Define[MuteVoice, VoiceMuted](Operation{
		Name: "voice.mute", Method: "POST", Path: "/api/livekit/channels/{channelId}/mute-participant",
		Home: KindChannel, Key: "channelId", Permission: ActionMuteParticipant,
		Audit: LoggedChange(AuditMember),
	})
	VoiceList = Define[ListVoice, ChannelVoiceUsers](Operation{
		Name: "voice.list", Method: "GET", Path: "/api/channels/{channelId}/voice-presence", Rate: RatePerItem,
		Home: KindChannel, Key: "channelId", Permission: ActionReadChannel,
	})
	VoiceJoin = Define[JoinVoice, VoiceNoted](Operation{
		Name: "voice.join", Method: "POST", Path: "/api/channels/{channelId}/voice-presence/join",
		Home: KindChannel, Key: "channelId", Permission: ActionJoinChannel, PeopleOnly: true,
	})
	VoiceLeave = Define[LeaveVoice, VoiceNoted](Operation{
		Name: "voice.leave", Method: "POST", Path: "/api/channels/{channelId}/voice-presence/leave",
		Home: KindChannel, Key: "channelId", Permission: ActionJoinChannel,
	})
	VoiceRefresh = Define[RefreshVoice, VoiceNoted](Operation{
		Name: "voice.refresh", Method: "POST", Path: "/api/channels/{channelId}/voice-presence/refresh",
		Home: KindChannel, Key: "channelId", Permission: ActionJoinChannel,
	})
	VoicePulse = Define[PulseVoice, VoicePulsed](Operation{
		Name: "voice.pulse", Event: "voice_presence_refresh", EventGroup: VoiceEvents, AckHasReply: true,
		Home: KindChannel, Key: "channelId", Permission: ActionJoinChannel,
	})
	VoiceDeafen = Define[DeafenVoice, VoiceNoted](Operation{
		Name: "voice.deafen", Method: "POST", Path: "/api/channels/{channelId}/voice-presence/deafen",
		Home: KindChannel, Key: "channelId", Permission: ActionJoinChannel,
	})
	VoiceListGroup = Define[ListGroupVoice, GroupVoiceUsers](Operation{
		Name: "voice.listGroup", Method: "GET", Path: "/api/dm-groups/{dmGroupId}/voice-presence", Rate: RateBurst,
		Home: KindDM, Key: "dmGroupId", Permission: ActionReadMessage,
	})
	VoiceDeclineGroup = Define[DeclineGroupCall, None](Operation{
		Name: "voice.declineGroup", Method: "POST", Path: "/api/dm-groups/{dmGroupId}/voice-presence/decline", Status: 204,
		Home: KindDM, Key: "dmGroupId", Permission: ActionReadMessage,
	})
	VoiceRefreshGroup = Define[RefreshGroupVoice, GroupVoiceNoted](Operation{
		Name: "voice.refreshGroup", Method: "POST", Path: "/api/dm-groups/{dmGroupId}/voice-presence/refresh",
		Home: KindDM, Key: "dmGroupId", Permission: ActionReadMessage,
	})
	VoiceMine = Define[ListMyVoice, MyVoice](Operation{
		Name: "voice.mine", Method: "GET", Path: "/api/voice-presence/me", Home: KindEdge,
	})
)

// Events.
var (
	EventVoiceChannelUserJoined = DefineEvent[VoiceJoined]("voiceChannelUserJoined")
	// EventVoiceChannelUserLeft reports that a user has left the call of a channel. The channel's readers, the users in the call and
	// that user get it.
	EventVoiceChannelUserLeft = DefineEvent[VoiceChanged]("voiceChannelUserLeft")
	// EventVoiceChannelUserUpdated reports that a user's state in the call of a channel has changed, as by a mute. The channel's
	// readers and the users in the call get it.
	EventVoiceChannelUserUpdated = DefineEvent[VoiceChanged]("voiceChannelUserUpdated")
	EventDMVoiceCallStarted      = DefineEvent[CallStarted]("dmVoiceCallStarted")
	EventDMVoiceCallDeclined     = DefineEvent[CallDeclined]("dmVoiceCallDeclined")
	EventDMVoiceUserJoined       = DefineEvent[CallJoined]("dmVoiceUserJoined")
	EventDMVoiceUserLeft         = DefineEvent[CallLeft]("dmVoiceUserLeft")
)

// Events about the call of a DM that only Semaphore Chat's clients need.
var (
	// SemaphoreCallEnded stops their ring: everyone has left, or the only callee has declined.
	SemaphoreCallEnded       = DefineSemaphoreEvent[CallRef]("dmVoiceCallEnded")
	SemaphoreCallUserUpdated = DefineSemaphoreEvent[CallLeft]("dmVoiceUserUpdated")
)

// CallRef names the call of a DM.
type CallRef struct {
	GroupID GroupID `json:"dmGroupId"`
}
