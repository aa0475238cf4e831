package protocol

// Limits of a MemberRecord.
const (
	MaxMemberNotes     = 100
	MaxMemberSanctions = 100
	// ShownInviteCode is how many characters of an invite's code others than its creator see. The whole code could let a
	// moderator into other communities.
	ShownInviteCode = 3
)

// Errors of notes.
var (
	ReasonNoteNotFound = defineReason("NOTE_NOT_FOUND")
	ReasonTooManyNotes = defineReason("TOO_MANY_NOTES")
)

// MemberRecord is what the moderators of a community know about a user, who need not be a member.
type MemberRecord struct {
	UserID       UserID   `json:"userId"`
	RegisteredAt *Instant `json:"registeredAt"` // null: the user is not known to have been a member
	IsMember     bool     `json:"isMember"`
	JoinedAt     *Instant `json:"joinedAt"` // when the user last joined
	LeftAt       *Instant `json:"leftAt"`
	InviteCode   *string  `json:"inviteCode"` // others than its creator see ShownInviteCode characters and "…"
	InviterID    *UserID  `json:"inviterId"`  // who created the invite, or added the member without one
	RoleIDs      []RoleID `json:"roleIds"`
	TimeoutUntil *Instant `json:"timeoutUntil"`
	IsBanned     bool     `json:"isBanned"`
	// FormerUsernames are those of the last UsernameReservationDays, the newest first. They are absent if RegisteredAt is null.
	FormerUsernames []string `json:"formerUsernames,omitempty"`

	Sanctions []Sanction   `json:"sanctions"` // the newest first
	Notes     []MemberNote `json:"notes"`     // the newest first; none in the caller's own record
	Warnings  []MemberNote `json:"warnings"`  // from the audit log, the newest first; each text is a reason
}

// Sanction is an entry of the log about a ban, kick, timeout or voice mute, or about its end.
type Sanction struct {
	ID          AnyID    `json:"id"`
	Action      string   `json:"action" enum:"BAN_USER,UNBAN_USER,KICK_USER,TIMEOUT_USER,REMOVE_TIMEOUT"`
	VoiceMute   bool     `json:"voiceMute"` // a timeout's action stands for a voice mute
	Deafen      bool     `json:"deafen"`    // with voiceMute: it is about hearing, not speaking
	ModeratorID *UserID  `json:"moderatorId"`
	Reason      *string  `json:"reason"`
	CreatedAt   Instant  `json:"createdAt"`
	ExpiresAt   *Instant `json:"expiresAt"`
}

// MemberNote is what a moderator has written about a user for the other moderators.
type MemberNote struct {
	ID        AnyID   `json:"id"`
	AuthorID  *UserID `json:"authorId"` // null: the account was deleted
	Text      string  `json:"text"`
	CreatedAt Instant `json:"createdAt"`
}

// Requests about a user's record.
type (
	// GetMemberRecord returns a user's history in a community: joining, sanctions, warnings and notes.
	GetMemberRecord GetTimeout
	// CreateMemberNote adds a moderator's note about another user, for the community's moderators.
	CreateMemberNote struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		UserID      UserID      `path:"userId" json:"userId" rule:"pathUUID"`
		Text        string      `json:"text" rule:"trim,atMost=2000,nonempty,string"`

		ID AnyID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
	}
	// DeleteMemberNote deletes one of the caller's notes. Those who manage the community can delete any note that they see.
	DeleteMemberNote struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		NoteID      AnyID       `path:"noteId" json:"noteId" rule:"pathUUID"`
	}
)

// Operations on a user's record.
var (
	MemberRecordGet = DefineGranted[GetMemberRecord, TimedGrant, MemberRecord](Operation{
		Name: "moderation.member", Method: "GET", Path: "/api/moderation/member/{communityId}/{userId}", PeopleOnly: true,
		Home: KindCommunity, Key: "communityId", Permission: ActionViewBanList,
	})
	MemberNoteCreate = Define[CreateMemberNote, MemberNote](Operation{
		Name: "moderation.addNote", Method: "POST", Path: "/api/moderation/member/{communityId}/{userId}/notes", PeopleOnly: true,
		Home: KindCommunity, Key: "communityId", Permission: ActionViewBanList, Audit: Logged(),
	})
	MemberNoteDelete = Define[DeleteMemberNote, Done](Operation{
		Name: "moderation.deleteNote", Method: "DELETE", Path: "/api/moderation/note/{communityId}/{noteId}", Status: 204, PeopleOnly: true,
		Home: KindCommunity, Key: "communityId", Permission: ActionViewBanList, Audit: Logged(),
	})
)
