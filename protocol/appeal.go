package protocol

// MaxOpenInquiries is how many of a member's inquiries can wait in one community. The limits of reports apply as well.
const MaxOpenInquiries = 3

// Errors of appeals and inquiries.
var (
	ReasonSanctionNotFound = defineReason("SANCTION_NOT_FOUND")
	ReasonAlreadyAppealed  = defineReason("ALREADY_APPEALED")
	ReasonTooManyInquiries = defineReason("TOO_MANY_INQUIRIES")
)

// Appeal is the current state of the sanction that a user has appealed. The user's words are the entry's only Complaint.
type Appeal struct {
	Kind      string   `json:"kind" enum:"warning,timeout,kick,ban,removal"`
	Reason    string   `json:"reason"`
	CreatedAt Instant  `json:"createdAt"`
	EndsAt    *Instant `json:"endsAt"`
	LiftedAt  *Instant `json:"liftedAt"`
}

// Requests with which users write to staff. Each opens an entry of Reports.
type (
	// AppealSanction appeals a sanction against the caller. A sanction can be appealed once, and only while it isn't lifted. The
	// caller need not be a member.
	AppealSanction struct {
		ID   AnyID  `path:"id" json:"id" rule:"pathUUID"` // of the StaffMessage about the sanction
		Text string `json:"text" rule:"trim,atMost=1000,nonempty,string"`
	}
	// ContactModerators sends a private inquiry to a community's moderators. Every member may, even one who can't write in any
	// channel. A member can have MaxOpenInquiries open inquiries in a community.
	ContactModerators struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		Text        string      `json:"text" rule:"trim,atMost=1000,nonempty,string"`
	}
)

// Operations with which users write to staff.
var (
	ReportAppeal = Define[AppealSanction, None](Operation{
		Name: "report.appeal", Method: "POST", Path: "/api/reports/appeal/{id}", Status: 204,
		Home: KindEdge, PeopleOnly: true,
	})
	ReportInquiry = Define[ContactModerators, None](Operation{
		Name: "report.inquiry", Method: "POST", Path: "/api/reports/inquiry/{communityId}", Status: 204,
		Home: KindEdge, PeopleOnly: true,
	})
)
