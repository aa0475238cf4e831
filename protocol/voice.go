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
	// GetVoiceToken returns a token for joining the call of a channel. The token always has the caller's own id and name.
	GetVoiceToken struct {
		Identity string    `json:"identity" rule:"nonempty,string"` // not used, but clients must send it
		RoomID   ChannelID `json:"roomId" rule:"nonempty,string"`
		Name     *string   `json:"name" rule:"optional,string"`      // not used
		TTL      *float64  `json:"ttl" rule:"optional,min=1,number"` // lifetime of the token in seconds; nil: DefaultVoiceTTL
	}
	// GetGroupVoiceToken is GetVoiceToken for a direct message group.
	GetGroupVoiceToken struct {
		Identity string   `json:"identity" rule:"nonempty,string"` // not used, but clients must send it
		RoomID   GroupID  `json:"roomId" rule:"nonempty,string"`
		Name     *string  `json:"name" rule:"optional,string"`      // not used
		TTL      *float64 `json:"ttl" rule:"optional,min=1,number"` // seconds
	}
	// ListVoice returns who is in the call of a channel.
	ListVoice struct {
		ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
	}
	// JoinVoice says that the caller has joined the call. It is only a fallback: normally the server learns from the
	// media server who has joined.
	JoinVoice ListVoice
	// LeaveVoice says that the caller leaves the call.
	LeaveVoice ListVoice
	// RefreshVoice says that the caller is still in the call. Send it also after muting or unmuting a track.
	RefreshVoice ListVoice
	// PulseVoice is RefreshVoice for sockets. It is a separate operation, because its validation and its reply differ.
	PulseVoice struct {
		ChannelID ChannelID `json:"channelId" rule:"nonempty,string"`
	}
	// DeafenVoice says that the caller has turned off the sound of all others, or has turned it on again.
	DeafenVoice struct {
		ChannelID  ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
		IsDeafened bool      `json:"isDeafened" rule:"bool"`
	}
	// MuteVoice is for moderators. It forbids a user in the call to use the microphone, or allows it again.
	MuteVoice struct {
		ChannelID   ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
		Participant string    `json:"participantIdentity" rule:"nonempty,string"` // user id
		Mute        bool      `json:"mute" rule:"bool"`
	}
	// ListGroupVoice returns who is in the call of a direct message group.
	ListGroupVoice struct {
		GroupID GroupID `path:"dmGroupId" json:"dmGroupId" rule:"pathUUID"`
	}
	// DeclineGroupCall says that the caller does not answer the call of a direct message group.
	DeclineGroupCall ListGroupVoice
	// RefreshGroupVoice says that the caller is in the call of a direct message group.
	RefreshGroupVoice ListGroupVoice
	// ListMyVoice returns the channels in which the caller is in a call.
	ListMyVoice struct{}
)

// VoiceUser is a user in a call.
type VoiceUser struct {
	ID            UserID  `json:"id"`
	Username      string  `json:"username"`
	DisplayName   *string `json:"displayName,omitempty"`
	AvatarID      *FileID `json:"avatarUrl,omitempty"`
	JoinedAt      Instant `json:"joinedAt"`
	IsDeafened    bool    `json:"isDeafened"`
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
		RoomID    AnyID   `json:"roomId"`        // id of the channel or group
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
	// VoiceJoined is the payload of voiceChannelUserJoined.
	VoiceJoined struct {
		ChannelID ChannelID `json:"channelId"`
		User      VoiceUser `json:"user"`
	}
	// VoiceChanged is the payload of voiceChannelUserLeft and voiceChannelUserUpdated.
	VoiceChanged struct {
		ChannelID ChannelID `json:"channelId"`
		UserID    UserID    `json:"userId"`
		User      VoiceUser `json:"user"`
	}
	// CallStarted is the payload of dmVoiceCallStarted, which makes clients ring.
	CallStarted struct {
		GroupID   GroupID `json:"dmGroupId"`
		StartedBy UserID  `json:"startedBy"`
		Starter   Starter `json:"starter"`
	}
	// Starter is the user who has started a call.
	Starter struct {
		ID          UserID  `json:"id"`
		Username    string  `json:"username"`
		DisplayName *string `json:"displayName"`
		AvatarID    *FileID `json:"avatarUrl"`
	}
	// CallDeclined is the payload of dmVoiceCallDeclined. The other devices of this user stop ringing.
	CallDeclined struct {
		GroupID GroupID `json:"dmGroupId"`
		UserID  UserID  `json:"userId"`
	}
	// CallJoined is the payload of dmVoiceUserJoined.
	CallJoined struct {
		GroupID GroupID   `json:"dmGroupId"`
		User    VoiceUser `json:"user"`
	}
	// CallLeft is the payload of dmVoiceUserLeft.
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
	VoiceInfoGet = Define[None, VoiceInfo](Operation{
		Name: "voice.info", Method: "GET", Path: "/api/livekit/connection-info", Home: KindEdge,
	})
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
	EventVoiceChannelUserJoined  = DefineEvent[VoiceJoined]("voiceChannelUserJoined")
	EventVoiceChannelUserLeft    = DefineEvent[VoiceChanged]("voiceChannelUserLeft")
	EventVoiceChannelUserUpdated = DefineEvent[VoiceChanged]("voiceChannelUserUpdated")
	EventDMVoiceCallStarted      = DefineEvent[CallStarted]("dmVoiceCallStarted")
	EventDMVoiceCallDeclined     = DefineEvent[CallDeclined]("dmVoiceCallDeclined")
	EventDMVoiceUserJoined       = DefineEvent[CallJoined]("dmVoiceUserJoined")
	EventDMVoiceUserLeft         = DefineEvent[CallLeft]("dmVoiceUserLeft")
)
