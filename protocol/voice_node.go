package protocol

// VoiceGrant means that the caller may join a call. The edge makes a VoiceToken from it.
type VoiceGrant struct {
	Muted bool `json:"m"` // the user may not use the microphone
	// Ticket is a random id that ties the token to the user's login. When the login ends, the ticket becomes invalid,
	// and the user is removed from the call.
	Ticket AnyID `json:"t"`
	// Blocked has those of PublishingActions that the user lacks in the channel.
	Blocked  ActionSet `json:"b"`
	Deafened bool      `json:"d,omitempty"` // by a moderator
	Invited  bool      `json:"i,omitempty"` // to speak
}

// PublishingActions are the actions that the tracks of a call need.
var PublishingActions = NewActionSet(ActionSpeak, ActionVideo, ActionScreenShare, ActionReadSoundboardSound)

// Listening stands for receiving the others' tracks, in a set of actions that the media server refuses.
const Listening = ActionJoinChannel

// Refused returns all that the media server must refuse the user.
func (g *VoiceGrant) Refused() ActionSet {
	blocked := g.Blocked
	if g.Invited {
		blocked = blocked.Without(setOf(ActionSpeak))
	}
	if g.Deafened {
		blocked = blocked.Union(setOf(Listening))
	}
	return BlockedSources(blocked, g.Muted)
}

// BlockedSources returns blocked, with all ways of making sound if the user is muted or lacks ActionSpeak.
func BlockedSources(blocked ActionSet, muted bool) ActionSet {
	if muted || blocked.Has(ActionSpeak) {
		return blocked.Union(NewActionSet(ActionSpeak, ActionReadSoundboardSound))
	}
	return blocked
}

// VoiceParticipant describes a user in a room of the media server. The fields have no tags, so nodes exchange them under
// their Go names. Do not rename them.
type VoiceParticipant struct {
	SID       string // the media server's id for the connection; each join has a new one
	Identity  string // user id
	JoinedAt  Instant
	Ticket    string    // see VoiceGrant
	Metadata  string    // set by the client
	Active    bool      // false: still connecting
	Muted     bool      // the user is not allowed to send microphone audio
	Blocked   ActionSet // what the media server refuses; see BlockedSources
	Disguised ActionSet // what the tracks need that are published under a source of the other kind, such as audio as a camera

	Tracks VoiceTracks
}

// Messages to the actors of KindVoiceRoom, unless the comment names another receiver.
type (
	// PrepareVoiceRoom prepares the room for a user who wants to join. The answer is *VoiceGrant.
	PrepareVoiceRoom struct {
		User    UserID    `json:"u"`
		Session SessionID `json:"s"` // the user's login
	}
	// AskVoice asks who is in the call. The answer is *VoiceView.
	AskVoice struct{}
	// VoiceView answers AskVoice.
	VoiceView struct {
		Users             []VoiceUser `json:"u"`
		MediaServerSilent bool        `json:"s"`           // the media server does not answer, so Users may be out of date
		Ring              *VoiceRing  `json:"r,omitempty"` // nil: the call doesn't ring
	}
	// VoiceRing describes the call of a group while it rings.
	VoiceRing struct {
		Since     Instant  `json:"s"`
		Responded []UserID `json:"r"` // who have joined or declined, the caller first
	}
	// VoiceHint notifies the actor that a user may have joined or left. The actor then asks the media server who is
	// in the room. The answer to VoiceHint is *Done.
	VoiceHint struct {
		User      UserID `json:"u"` // zero: not known
		HasJoined bool   `json:"h"` // the user's client says that it has joined
		HasLeft   bool   `json:"l"` // the user's client says that it leaves
		AskAtOnce bool   `json:"o"` // ask the media server without delay, because permissions have changed
		Await     bool   `json:"w"` // with AskAtOnce or HasLeft: answer only when the media server enforces the permissions

		HasDeclined bool `json:"d,omitempty"` // the user declines the call of a group
	}
	// VoiceReport is an event that the media server has sent. The actor then asks the media server who is in the room. If
	// the media server does not answer, the actor relies on the reports. The answer to VoiceReport is *Done.
	VoiceReport struct {
		HasJoined   bool             `json:"c"` // Participant has joined
		HasLeft     bool             `json:"l"` // Participant has left
		IsRoomEmpty bool             `json:"o"` // the room is empty now
		Participant VoiceParticipant `json:"w"`
	}
	// SetDeafened says whether a user has turned off the sound of all others.
	SetDeafened struct {
		User     UserID `json:"u"`
		Deafened bool   `json:"d"`
	}
	// SetVoiceMuted forbids a user to use the microphone, or allows it again.
	SetVoiceMuted struct {
		User UserID `json:"u"`
		Mute bool   `json:"m"`
	}
	// RemoveFromCall removes a user from the call.
	RemoveFromCall struct {
		User UserID `json:"u"`
	}
	// ReserveSeat lets a user whom a moderator moves join within the next seconds, even if the call is full.
	ReserveSeat struct {
		User UserID `json:"u"`
	}
	// LeaveCalls makes a user actor remove the user from all calls.
	LeaveCalls struct {
		OnlyOfEndedLogins bool `json:"e"` // the user stays in calls that were joined with a login that is still valid
	}
	// EndVoice ends the call.
	EndVoice struct{}
	// AskVoiceNode asks which node runs the media server for this call. The answer is *VoiceNode.
	// If User is set, the answer is ErrForbidden when this user may not join.
	AskVoiceNode struct {
		User   UserID `json:"u"`
		Ticket string `json:"t"` // see VoiceGrant
	}
	// VoiceNode answers AskVoiceNode.
	VoiceNode struct {
		ID      string     `json:"i"`           // of the node
		Refused *ActionSet `json:"r,omitempty"` // see VoiceGrant.Refused; nil: not known
	}
	// CheckVoice asks a channel or direct message group which users may be in its call. The answer
	// is *VoiceAllowed. Afterwards the channel or group sends VoiceHint when permissions change.
	CheckVoice struct {
		Users  []UserID `json:"u"`
		Owners []UserID `json:"o"` // those of Users who are instance owners
	}
	// VoiceAllowed answers CheckVoice.
	VoiceAllowed struct {
		Users     []UserID    `json:"u"`
		Blocked   []ActionSet `json:"b"`           // for each of Users, as in VoiceGrant; empty if nothing is blocked
		Audience  []UserID    `json:"a,omitempty"` // those of Users who could speak if a moderator invited them
		Movers    []UserID    `json:"m,omitempty"` // those of Users who may exceed UserLimit
		UserLimit int         `json:"l,omitempty"` // 0: none
	}
	// AskMediaServerAddress asks a node for the address of its media server. The answer is *MediaServerAddress.
	AskMediaServerAddress struct {
		// If the media server was not started yet, this request starts it. StayIdle means: do not start it.
		StayIdle bool `json:"i,omitempty"`
	}
	// MediaServerAddress answers AskMediaServerAddress.
	MediaServerAddress struct {
		URL  string `json:"u"`           // empty: the media server does not run
		Idle bool   `json:"i,omitempty"` // it was not started yet, so it has no calls
		TURN string `json:"t,omitempty"` // host:port of its TURN server, if it has one
	}
)
