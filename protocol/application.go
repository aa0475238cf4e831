package protocol

import "strings"

// Limits of applications. Lengths are in code points.
const (
	MaxApplicationQuestions = 5
	MaxApplicationQuestion  = 300
	MaxApplicationAnswer    = 1000
	MaxOpenApplications     = 500 // to one community
	MaxOwnApplications      = 10  // open ones of one user
	MaxShownApplications    = 50  // in OwnApplications

	ApplicationDays = 30 // after which an open application expires
	ApplicantDays   = 30 // after which an applicant's account is deleted, unless it has an open application

	DeclinedWaitDays     = 7  // before a user can apply to the same community again
	WithdrawnWaitMinutes = 10 // likewise, because each application alerts the reviewers
)

// Values of Application.Outcome.
const (
	ApplicationApproved  = "approved"
	ApplicationDeclined  = "declined"
	ApplicationWithdrawn = "withdrawn"
	ApplicationExpired   = "expired"
)

// Errors of applications.
var (
	ErrApprovalRequired = Forbidden(defineReason("APPROVAL_REQUIRED"),
		"This community approves new members. Open the invite in a browser to apply")
	ErrAwaitingApproval = Forbidden(defineReason("AWAITING_APPROVAL"),
		"Your account can't do this until a community has approved you. Log in with a browser to see your application")
	ErrApprovalNotRequired = Conflict(defineReason("APPROVAL_NOT_REQUIRED"), "You can join this community without applying")
	ErrQuestionsChanged    = Conflict(defineReason("QUESTIONS_CHANGED"), "The community has changed its questions")
	ErrApplicationOpen     = Conflict(defineReason("APPLICATION_OPEN"), "You have already applied to this community")
	ErrApplicationTooSoon  = Conflict(defineReason("APPLICATION_TOO_SOON"), "You can't apply to this community again yet")
	ErrApplicationsFull    = Conflict(defineReason("APPLICATIONS_FULL"), "This community has too many open applications. Try again later")
	ErrTooManyApplications = Conflict(defineReason("TOO_MANY_APPLICATIONS"), "You have too many open applications. Withdraw one first")
	ErrNoApplication       = NotFound(defineReason("APPLICATION_NOT_FOUND"), "Application not found, or already closed")
)

// ApprovalSettings are a community's choice of whether users who have an invite must apply to join.
type ApprovalSettings struct {
	Required  bool     `json:"required"`
	Questions []string `json:"questions"`
}

// Application is a user's request to join a community.
type Application struct {
	Answers   []ApplicationAnswer `json:"answers"` // empty after a withdrawal
	ExpiresAt Instant             `json:"expiresAt"`

	Outcome string   `json:"outcome,omitempty" enum:"approved,declined,withdrawn,expired"` // absent while it's open
	Reason  string   `json:"reason,omitempty"`                                             // the reviewer's
	RetryAt *Instant `json:"retryAt,omitempty"`                                            // when the user can apply again
}

// ApplicationAnswer has a question as it was asked.
type ApplicationAnswer struct {
	Question string `json:"question" required:"true"`
	Answer   string `json:"answer" required:"true"`
}

// OwnApplication is an application as its author sees it, without the reviewer.
type OwnApplication struct {
	CommunityID   CommunityID `json:"communityId"`
	CommunityName string      `json:"communityName"`
	CreatedAt     Instant     `json:"createdAt"`
	Application   Application `json:"application"`
}

// ApplicationForm is a community that the caller can apply to with an invite.
type ApplicationForm struct {
	CommunityID   CommunityID `json:"communityId"`
	CommunityName string      `json:"communityName"`
	Code          string      `json:"code"`     // of the invite
	Required      bool        `json:"required"` // false: accept the invite instead
	Questions     []string    `json:"questions"`
}

// OwnApplications is the answer to ListOwnApplications.
type OwnApplications struct {
	Applications []OwnApplication  `json:"applications"` // the latest to each community, the newest first
	Forms        []ApplicationForm `json:"forms"`

	// DeletesAt is when the account of an applicant is deleted, unless it has an open application. Null: the account is admitted.
	DeletesAt *Instant `json:"deletesAt"`
}

// ApplicationDecisions says what has become of the applications of a request. It leaves out those that weren't open.
type ApplicationDecisions struct {
	Decided []AnyID              `json:"decided"`
	Skipped []SkippedApplication `json:"skipped"` // they stay open
}

// SkippedApplication is an application that couldn't be approved. The reason "invite" means deleted or used up.
type SkippedApplication struct {
	ReportID AnyID  `json:"reportId"`
	Reason   string `json:"reason" enum:"banned,paused,invite"`
}

// Requests about applications.
type (
	// GetApprovalSettings returns whether users must apply to join a community, and its questions.
	GetApprovalSettings struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	}
	// SetApprovalSettings sets whether users must apply to join a community, and its questions. Open applications stay open, and keep
	// their questions.
	SetApprovalSettings struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		Required    bool        `json:"required" rule:"bool"`
		Questions   []string    `json:"questions" merge:"whole" rule:"optional,arrayMax=5,array"`
	}
	// ListOwnApplications returns the caller's applications, and the forms of an invite.
	ListOwnApplications struct {
		Code string `query:"code" json:"code" rule:"optional,trim,string"` // absent: the invite with which an applicant has registered
	}
	// SubmitApplication applies to join a community that an invite leads to. It must answer each current question, in their order.
	SubmitApplication struct {
		CommunityID CommunityID         `path:"communityId" json:"communityId" rule:"pathUUID"`
		Code        string              `json:"code" rule:"trim,string"` // of the invite
		Answers     []ApplicationAnswer `json:"answers" rule:"optional,arrayMax=5,array"`
	}
	// WithdrawApplication closes the caller's open application, and deletes its answers.
	WithdrawApplication GetApprovalSettings

	// ApproveApplications approves applications, which adds the applicants to the community. It fails if none of them is open.
	ApproveApplications struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		// The IDs of the applications in ReportList.
		ReportIDs []AnyID `json:"reportIds" rule:"arrayMax=100,arrayMin=1,eachUUID,array"`
		Reason    string  `json:"reason" rule:"optional,trim,atMost=512,string"` // the applicants see it
		Force     bool    `json:"force" rule:"optional,bool"`                    // skips only those who are banned

		AfterAll bool `json:"afterAll,omitempty" rule:"optional,bool"` // approves declined applications instead of open ones
	}
	// DeclineApplications declines applications to join a community. It fails if none of them is open.
	DeclineApplications struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		// The IDs of the applications in ReportList.
		ReportIDs []AnyID `json:"reportIds" rule:"arrayMax=100,arrayMin=1,eachUUID,array"`
		Reason    string  `json:"reason" rule:"optional,trim,atMost=512,string"` // the applicants see it
	}
)

// ActionDecideApplications shows the applications in a community's queue to those who can open it.
const ActionDecideApplications = ActionCreateMember

// Operations on applications. Reviewers read them with ReportList.
var (
	ApplicationSettings = DefineGranted[GetApprovalSettings, TimedGrant, ApprovalSettings](Operation{
		Name: "application.settings", Method: "GET", Path: "/api/applications/{communityId}/settings",
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateCommunity,
	})
	ApplicationConfigure = Define[SetApprovalSettings, ApprovalSettings](Operation{
		Name: "application.configure", Method: "PUT", Path: "/api/applications/{communityId}/settings",
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateCommunity,
		Audit: LoggedChange(AuditCommunity),
	})
	ApplicationMine = Define[ListOwnApplications, OwnApplications](Operation{
		Name: "application.mine", Method: "GET", Path: "/api/applications", Home: KindEdge, Rate: RateInvite, PeopleOnly: true,
	})
	ApplicationSubmit = Define[SubmitApplication, None](Operation{
		Name: "application.submit", Method: "POST", Path: "/api/applications/{communityId}", Status: 204,
		Home: KindEdge, Rate: RateInvite, PeopleOnly: true,
	})
	ApplicationWithdraw = Define[WithdrawApplication, None](Operation{
		Name: "application.withdraw", Method: "DELETE", Path: "/api/applications/{communityId}", Status: 204,
		Home: KindEdge, PeopleOnly: true,
	})
	ApplicationApprove = Define[ApproveApplications, ApplicationDecisions](Operation{
		Name: "application.approve", Method: "POST", Path: "/api/applications/{communityId}/approve", Status: 200,
		Home: KindCommunity, Key: "communityId", Permission: ActionDecideApplications, PeopleOnly: true,
		Audit: Logged(),
	})
	ApplicationDecline = Define[DeclineApplications, ApplicationDecisions](Operation{
		Name: "application.decline", Method: "POST", Path: "/api/applications/{communityId}/decline", Status: 200,
		Home: KindCommunity, Key: "communityId", Permission: ActionDecideApplications, PeopleOnly: true,
		Audit: Logged(),
	})
)

// openToApplicants has all that a Caller.Applicant may do, besides the public operations: stay logged in, apply, leave, and load
// what a client needs to start. Nothing here may reach another user or store a file.
var openToApplicants = func() map[string]bool {
	names := map[string]bool{}
	for name := range strings.FieldsSeq(`
		application.mine application.submit application.withdraw invite.accept placeholder.claim
		session.logout session.list session.revoke session.revokeOthers session.authorizeDesktop
		session.reauthChallenge session.reauthenticate sso.startOwn sso.finishOwn sso.identities
		account.factors account.password account.export account.delete account.erase
		start.get user.profile appearance.get language.set push.key push.subscribe push.unsubscribe`) {
		names[name] = true
	}
	return names
}()

// MustAwaitApproval reports whether the caller is an applicant, who may not use the route or operation with this name.
func (c Caller) MustAwaitApproval(operation string) bool {
	return c.Applicant && !openToApplicants[operation]
}
