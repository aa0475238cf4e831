package protocol

// VoiceStanding is what permissions and moderators have decided about a user in the call of a channel.
type VoiceStanding struct {
	IsServerDeafened bool    `json:"isServerDeafened,omitempty"` // the media server sends the user nothing
	IsAudience       bool    `json:"isAudience,omitempty"`       // the user lacks SPEAK, and can raise a hand
	IsInvitedToSpeak bool    `json:"isInvitedToSpeak,omitempty"` // the user lacks SPEAK, but a moderator lets them speak
	HandRaisedAt     Instant `json:"handRaisedAt,omitempty"`
}

// Requests that moderate a call.
type (
	// MoveVoice moves a member from their call to another voice channel, even a full one. Both the caller and the member
	// must be allowed to join it.
	MoveVoice struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		UserID      UserID      `path:"userId" json:"userId" rule:"pathUUID"`
		ChannelID   ChannelID   `json:"channelId" rule:"uuid,nonempty,string"`
	}
	// DisconnectVoice removes a member from their call. They need a new token to join again.
	DisconnectVoice UnmuteMember
	// RemoveVoice is DisconnectVoice for the call of one channel.
	RemoveVoice struct {
		ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
		UserID    UserID    `json:"participantIdentity" rule:"uuid,nonempty,string"` // the ID of the user
	}
	// RaiseHand asks to speak in a call in which the caller lacks SPEAK.
	RaiseHand struct {
		ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
		Raised    bool      `json:"raised" rule:"bool"` // false also gives up an invitation to speak
	}
	// SetSpeaker invites a member of the audience to speak until they leave the call. It ends no timeout or mute.
	SetSpeaker struct {
		ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
		UserID    UserID    `path:"userId" json:"userId" rule:"pathUUID"`
		Speaker   bool      `json:"speaker" rule:"bool"` // false ends the invitation, or lowers the hand
	}
)

// VoiceMoved says from which call a user was moved, and to which.
type VoiceMoved struct {
	CommunityID CommunityID `json:"communityId"`
	ChannelID   ChannelID   `json:"channelId"`
	ToChannelID *ChannelID  `json:"toChannelId"` // null: the user was disconnected
}

// Operations that moderate a call.
var (
	VoiceMove = Define[MoveVoice, None](Operation{
		Name: "voice.move", Method: "POST", Path: "/api/moderation/move/{communityId}/{userId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionMoveParticipant,
		Audit: Logged(),
	})
	VoiceDisconnect = Define[DisconnectVoice, None](Operation{
		Name: "voice.disconnect", Method: "POST", Path: "/api/moderation/disconnect/{communityId}/{userId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionMoveParticipant,
		Audit: Logged(),
	})
	VoiceRemove = Define[RemoveVoice, Success](Operation{
		Name: "voice.remove", Method: "POST", Path: "/api/livekit/channels/{channelId}/remove-participant", Status: 200,
		Home: KindCommunity, Key: "channelId", Locate: LocateChannel, Permission: ActionMoveParticipant, Revision: 10,
		Audit: Logged(),
	})
	VoiceRaiseHand = Define[RaiseHand, None](Operation{
		Name: "voice.raiseHand", Method: "PUT", Path: "/api/channels/{channelId}/voice-presence/hand", Status: 204,
		Home: KindChannel, Key: "channelId", Permission: ActionJoinChannel, PeopleOnly: true,
	})
	VoiceSetSpeaker = Define[SetSpeaker, None](Operation{
		Name: "voice.setSpeaker", Method: "PUT", Path: "/api/channels/{channelId}/voice-presence/speakers/{userId}", Status: 204,
		Home: KindChannel, Key: "channelId", Permission: ActionMuteParticipant,
		Audit: LoggedChange(AuditSpeaker),
	})
)

// AuditSpeaker is a user's raised hand or invitation to speak.
const AuditSpeaker AuditSubject = "speaker"

// EventVoiceMoved reports that a moderator has moved the user to another call, or disconnected them. Only that user gets it. The
// client that is in the call joins the other one. The media server may disconnect it before or after this event.
var EventVoiceMoved = DefineEvent[VoiceMoved]("voiceMoved")

// Errors about calls that several actors return.
var (
	ErrNotVoiceChannel = BadRequest(ReasonNotVoiceChannel, "This is not a voice channel")
	ErrNoParticipant   = NotFound(ReasonParticipantNotFound, "The user is not in the call")
)
