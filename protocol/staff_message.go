package protocol

// MaxListedStaffMessages limits staffMessage.list and Start.UnreadStaffMessages.
const MaxListedStaffMessages = 100

// Values of StaffMessage.Kind. The first five are sanctions, which can be appealed.
const (
	StaffWarning = "warning"
	StaffTimeout = "timeout"
	StaffKick    = "kick"
	StaffBan     = "ban"
	StaffRemoval = "removal" // of messages

	StaffReportReply  = "reportReply"
	StaffAppealReply  = "appealReply"
	StaffInquiryReply = "inquiryReply"

	StaffApproved = "approved" // an application
	StaffDeclined = "declined"

	StaffDataLoss = "dataLoss" // to the server's owners: the database has lost the changes from CreatedAt to EndsAt
)

// StaffMessage is an entry of a user's inbox from a community's moderators or the server's admins. It never says who has acted.
//
// It isn't a Notification, because existing clients fail on unknown types of those.
type StaffMessage struct {
	ID AnyID `json:"id"`

	Kind string `json:"kind" enum:"warning,timeout,kick,ban,removal,reportReply,appealReply,inquiryReply,approved,declined,dataLoss"`

	CommunityID   *CommunityID `json:"communityId"` // null: from the server's admins
	CommunityName *string      `json:"communityName"`
	ChannelID     *ChannelID   `json:"channelId"` // of a removal in one channel, if the user can still read it
	Text          string       `json:"text"`      // the reason or the reply; may be empty
	CreatedAt     Instant      `json:"createdAt"`
	EndsAt        *Instant     `json:"endsAt"`   // of a timeout or ban
	LiftedAt      *Instant     `json:"liftedAt"` // when staff lifted or undid the sanction
	AppealedAt    *Instant     `json:"appealedAt"`
	IsRead        bool         `json:"isRead"`

	MayRejoin bool `json:"mayRejoin,omitempty"` // see Rejoin
}

// ServerBan explains a ban from the server to its user, who can't open the inbox.
type ServerBan struct {
	Reason  string `json:"reason,omitempty"`
	Contact string `json:"contact,omitempty"` // of the operator
}

// Requests about staff messages.
type (
	// ReadStaffMessage marks one of the caller's staff messages as read. It ignores an unknown ID.
	ReadStaffMessage struct {
		ID AnyID `path:"id" json:"id" rule:"pathUUID"`
	}
	// WarnMember warns a member with a staff message. It restricts nothing.
	WarnMember struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		UserID      UserID      `path:"userId" json:"userId" rule:"pathUUID"`
		Reason      string      `json:"reason" rule:"trim,atMost=512,nonempty,string"`
	}
	// WithdrawWarning takes a warning out of a member's record, and marks its staff message as lifted.
	WithdrawWarning struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		UserID      UserID      `path:"userId" json:"userId" rule:"pathUUID"`
		WarningID   AnyID       `path:"warningId" json:"warningId" rule:"pathUUID"`
	}
	// Rejoin makes the caller a member again, without an invite, after staff have lifted the kick or ban that removed them.
	Rejoin struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`

		ID AnyID `json:"-" cbor:"id"` // of the membership, chosen by the edge and the same for every retry
	}
)

// Operations on staff messages.
var (
	// StaffMessageList returns the caller's messages from moderators and admins, the newest first. It returns at most
	// MaxListedStaffMessages, and beyond that prefers unread ones and current bans.
	StaffMessageList = Define[None, []StaffMessage](Operation{
		Name: "staffMessage.list", Method: "GET", Path: "/api/staff-messages", Home: KindEdge, PeopleOnly: true,
	})
	StaffMessageRead = Define[ReadStaffMessage, None](Operation{
		Name: "staffMessage.read", Method: "POST", Path: "/api/staff-messages/{id}/read", Status: 204, Home: KindEdge, PeopleOnly: true,
	})
	// StaffMessageReadAll marks all of the caller's staff messages as read.
	StaffMessageReadAll = Define[None, None](Operation{
		Name: "staffMessage.readAll", Method: "POST", Path: "/api/staff-messages/read-all", Status: 204, Home: KindEdge, PeopleOnly: true,
	})
	ModerationWarn = Define[WarnMember, Done](Operation{
		Name: "moderation.warn", Method: "POST", Path: "/api/moderation/warn/{communityId}/{userId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionTimeoutUser, Audit: Logged(),
	})
	ModerationWithdrawWarning = Define[WithdrawWarning, Done](Operation{
		Name: "moderation.withdrawWarning", Method: "DELETE", Path: "/api/moderation/warn/{communityId}/{userId}/{warningId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionTimeoutUser, Audit: Logged(),
	})
	MemberRejoin = Define[Rejoin, Membership](Operation{
		Name: "member.rejoin", Method: "POST", Path: "/api/membership/rejoin/{communityId}", Status: 200,
		Home: KindCommunity, Key: "communityId", PeopleOnly: true,
	})
)

// EventStaffMessageUpdated reports a new or changed entry of StaffMessageList. The user's own devices get it.
var EventStaffMessageUpdated = DefineEvent[StaffMessage]("staffMessageUpdated")
