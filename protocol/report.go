package protocol

// Limits of reports.
const (
	ReportPageSize     = 25
	MaxReportsPerHour  = 20  // by one user
	MaxOpenReports     = 100 // by one user
	MaxEvidence        = 5   // copies in one entry: the first four and the latest
	MaxShownComplaints = 20  // of one entry
	MaxOpenAlerts      = 200 // of AutoMod in a community; further ones are only counted, by rule and channel
	MaxReportCount     = 100 // where counting a queue stops
)

// The permissions that open the queue of a community, and that of the server.
const (
	ActionReviewReports       = ActionDeleteAnyMessage
	ActionReviewServerReports = ActionBanUser
)

// Values of Report.Kind.
const (
	ReportOfMessage  = "message"
	ReportOfUser     = "user"
	ReportOfAutoMod  = "automod"
	ReportOfRaid     = "raid"
	ReportOfRemovals = "removals" // only owners see it

	ReportOfContacts    = "contacts"    // a user has reached the limit of first contacts
	ReportOfAppeal      = "appeal"      // a user answers a sanction
	ReportOfInquiry     = "inquiry"     // a member writes to the moderators
	ReportOfApplication = "application" // a user asks to join
)

// Values of Report.Status.
const (
	ReportOpen      = "open"
	ReportResolved  = "resolved"
	ReportDismissed = "dismissed"
)

// Errors of reports.
var (
	ReasonReportNotFound = defineReason("REPORT_NOT_FOUND")
	ReasonTooManyReports = defineReason("TOO_MANY_REPORTS")
	ReasonLeftToOthers   = defineReason("LEFT_TO_OTHERS")
	ReasonNoReviewer     = defineReason("NO_REVIEWER")
)

// Report is an entry of a queue: all complaints about one message or user, or an alert. The accused never gets it.
type Report struct {
	ID          AnyID        `json:"id"`
	Kind        string       `json:"kind" enum:"message,user,automod,raid,removals,contacts,appeal,inquiry,application"`
	Status      string       `json:"status" enum:"open,resolved,dismissed"`
	CommunityID *CommunityID `json:"communityId"`
	ChannelID   *ChannelID   `json:"channelId"` // null in the server's queue
	MessageID   *MessageID   `json:"messageId"` // null once the message is deleted
	UserID      *UserID      `json:"userId"`    // the accused; null: a webhook, a deleted account or several users
	Count       int          `json:"count"`     // of complaints, or of the hits of an automatic rule
	Evidence    []Evidence   `json:"evidence"`  // the oldest first

	// QuarantinedFileIDs are the files of Evidence that no one can download.
	QuarantinedFileIDs []FileID `json:"quarantinedFileIds,omitempty"`

	Complaints []Complaint   `json:"complaints"`
	HeldUntil  *Instant      `json:"heldUntil,omitempty"` // reports have put the accused on hold
	AutoMod    *AutoModAlert `json:"autoMod,omitempty"`   // the latest hit
	Raid       *RaidAlert    `json:"raid,omitempty"`
	CreatedAt  Instant       `json:"createdAt"`
	UpdatedAt  Instant       `json:"updatedAt"`
	ClosedBy   *UserID       `json:"closedBy"`
	Reply      *string       `json:"reply,omitempty"` // the reply that was sent on closing

	// OfThreadName means that the entry is about the name of the thread below the message. MessageID is null once that name is gone.
	OfThreadName bool `json:"ofThreadName,omitempty"`

	Removals *RemovalAlert `json:"removals,omitempty"`

	Contacts    *ContactAlert `json:"contacts,omitempty"`
	Appeal      *Appeal       `json:"appeal,omitempty"`
	Application *Application  `json:"application,omitempty"`

	// IsLeftToOthers means that the caller can't close the entry, because they have sanctioned its writer or it names them.
	IsLeftToOthers bool `json:"isLeftToOthers,omitempty"`
}

// Complaint is what one user says about a message or user.
type Complaint struct {
	ReporterID *UserID `json:"reporterId"` // null: hidden, or a deleted account
	Category   string  `json:"category" enum:"spam,harassment,inappropriate,impersonation,illegal,other"`
	Comment    string  `json:"comment"`
	CreatedAt  Instant `json:"createdAt"`
}

// Evidence is a copy of a message or a profile. Those who see the report can download its files, even deleted ones.
type Evidence struct {
	At    Instant      `json:"at"`              // when the message was sent or edited, or the profile was copied
	Name  string       `json:"name,omitempty"`  // of the accused at that time
	Text  string       `json:"text,omitempty"`  // plain: a thread's name, the texts of a profile, or what AutoMod has checked
	Spans []Span       `json:"spans,omitempty"` // with the description of polls, embeds and stickers
	Files []Attachment `json:"files,omitempty"`
}

// AutoModAlert describes a hit of an AutoMod rule.
type AutoModAlert struct {
	RuleID         AnyID  `json:"ruleId"`
	RuleName       string `json:"ruleName"`
	Text           string `json:"text"`
	Matched        string `json:"matched"`
	Blocked        bool   `json:"blocked"`
	TimeoutSeconds int    `json:"timeoutSeconds"`
	RemovedCopies  bool   `json:"removedCopies,omitempty"`
	Pushing        bool   `json:"pushing,omitempty"` // the user has kept sending after being asked to wait
}

// RaidAlert describes a raid.
type RaidAlert struct {
	RaidID   AnyID `json:"raidId"`
	Accounts int   `json:"accounts"`
}

// RemovalAlert says that the accused has removed unusually much.
type RemovalAlert struct {
	Since Instant `json:"since"` // the first removal
	// Counts has messages, members, timeouts, warnings, roles, channels, expressions, accounts and communities.
	Counts map[string]int `json:"counts"`
}

// ReportPage has entries of a queue, the newest first.
type ReportPage struct {
	Reports           []Report `json:"reports"`
	ContinuationToken string   `json:"continuationToken,omitempty"`
}

// ReportCount is the number of open entries that the caller sees in a queue, at most MaxReportCount.
type ReportCount struct {
	CommunityID *CommunityID `json:"communityId"` // null: the server's queue
	Open        int          `json:"open"`

	Applications int `json:"applications,omitempty"` // among the open entries
}

// Requests about reports.
type (
	// ReportMessage reports a message that the caller can read. The reply doesn't say whether others have reported it.
	ReportMessage struct {
		MessageID MessageID `path:"messageId" json:"messageId" rule:"pathUUID"`
		Category  string    `json:"category" rule:"enum=spam;harassment;inappropriate;impersonation;illegal;other"`
		Comment   string    `json:"comment" rule:"optional,trim,atMost=1000,string"`

		ThreadName bool `json:"threadName" rule:"optional,bool"` // reports the name of its thread instead, and the name's author

		// SharedCommunityID sends a copy of a report about a direct message to the moderators of that community.
		SharedCommunityID *CommunityID `json:"sharedCommunityId" rule:"optional,uuid"`
	}
	// ReportUser reports a user to one of the caller's communities. Without a community, or if the user was never a
	// member there, the report goes to the server's admins.
	ReportUser struct {
		UserID      UserID       `path:"userId" json:"userId" rule:"pathUUID"`
		CommunityID *CommunityID `json:"communityId" rule:"optional,uuid"`
		Category    string       `json:"category" rule:"enum=spam;harassment;inappropriate;impersonation;illegal;other"`
		Comment     string       `json:"comment" rule:"optional,trim,atMost=1000,string"`

		// SharedCommunityID sends a copy of a report without CommunityID to the moderators of that community.
		SharedCommunityID *CommunityID `json:"sharedCommunityId" rule:"optional,uuid"`
	}
	// ListReports returns a page of a community's report queue, the newest first. It leaves out the entries from channels that the
	// caller can't read.
	ListReports struct {
		CommunityID       CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		Status            string      `query:"status" json:"status" rule:"optionalBlank,enum=open;resolved;dismissed"`
		UserID            *UserID     `query:"userId" json:"userId" rule:"optionalBlank,uuid"`                            // the accused
		Part              string      `query:"part" json:"part,omitempty" rule:"optionalBlank,enum=reports;applications"` // absent: both
		ContinuationToken string      `query:"continuationToken" json:"continuationToken"`
	}
	// ListServerReports returns a page of the server's report queue, the newest first. It has the reports about DMs and about users
	// outside a community, those about illegal content, and those that no moderator of their community can see.
	ListServerReports struct {
		Status            string  `query:"status" json:"status" rule:"optionalBlank,enum=open;resolved;dismissed"`
		UserID            *UserID `query:"userId" json:"userId" rule:"optionalBlank,uuid"`
		ContinuationToken string  `query:"continuationToken" json:"continuationToken"`
	}
	// CloseReports closes entries of a community's report queue. It skips applications, closed entries and those that are left to
	// others, and fails if none is left. Without a Status, an entry is resolved if a sanction or removal has followed it, and
	// otherwise dismissed. Those who have reported get the Reply as a StaffMessage. Those who have appealed or inquired always get one.
	CloseReports struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		ReportIDs   []AnyID     `json:"reportIds" rule:"arrayMax=100,arrayMin=1,eachUUID,array"`
		Status      string      `json:"status,omitempty" rule:"optional,enum=resolved;dismissed"`
		Reply       string      `json:"reply,omitempty" rule:"optional,trim,atMost=1000,string"`
	}
	// CloseServerReports closes entries of the server's report queue. It works like CloseReports.
	CloseServerReports struct {
		ReportIDs []AnyID `json:"reportIds" rule:"arrayMax=100,arrayMin=1,eachUUID,array"`
		Status    string  `json:"status,omitempty" rule:"optional,enum=resolved;dismissed"`
		Reply     string  `json:"reply,omitempty" rule:"optional,trim,atMost=1000,string"`
	}
	// DeleteReportedMessage deletes the message or the thread name of an open entry in the server's queue.
	DeleteReportedMessage struct {
		ReportID AnyID `path:"reportId" json:"reportId" rule:"pathUUID"`
	}
)

// Operations on reports.
var (
	ReportCreateForMessage = Define[ReportMessage, None](Operation{
		Name: "report.message", Method: "POST", Path: "/api/reports/message/{messageId}", Status: 204, Home: KindEdge,
	})
	ReportCreateForUser = Define[ReportUser, None](Operation{
		Name: "report.user", Method: "POST", Path: "/api/reports/user/{userId}", Status: 204, Home: KindEdge,
	})
	// ReportCounts returns the number of open entries in each report queue that the caller sees. It leaves out queues without any.
	ReportCounts = Define[None, []ReportCount](Operation{
		Name: "report.counts", Method: "GET", Path: "/api/reports/counts", Rate: RateBurst, Home: KindEdge,
	})
	ReportList = DefineGranted[ListReports, TimedGrant, ReportPage](Operation{
		Name: "report.list", Method: "GET", Path: "/api/reports/community/{communityId}", Rate: RateBurst,
		Home: KindCommunity, Key: "communityId", Permission: ActionReviewReports,
	})
	ReportClose = Define[CloseReports, Done](Operation{
		Name: "report.close", Method: "POST", Path: "/api/reports/community/{communityId}/close", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionReviewReports, Audit: Logged("status"),
	})
	ReportListOnServer = Define[ListServerReports, ReportPage](Operation{
		Name: "report.listOnServer", Method: "GET", Path: "/api/reports/server", Rate: RateBurst,
		Home: KindEdge, Permission: ActionReviewServerReports,
	})
	ReportCloseOnServer = Define[CloseServerReports, Done](Operation{
		Name: "report.closeOnServer", Method: "POST", Path: "/api/reports/server/close", Status: 204,
		Home: KindInstance, Key: KeySingleton, Permission: ActionReviewServerReports, Audit: Logged("status"),
	})
	ReportDeleteMessage = Define[DeleteReportedMessage, Done](Operation{
		Name: "report.deleteMessage", Method: "DELETE", Path: "/api/reports/server/{reportId}/message", Status: 204,
		Home: KindInstance, Key: KeySingleton, Permission: ActionReviewServerReports, Audit: Logged(),
	})
)

// EventReportsChanged reports that an entry of a report queue is new or has changed. Only those who see the entry get it.
var EventReportsChanged = DefineEvent[ReportsChanged]("reportsChanged")

// ReportsChanged is the payload of reportsChanged.
type ReportsChanged struct {
	CommunityID *CommunityID `json:"communityId"` // null: the server's queue

	// Opened is the kind of a new or reopened entry.
	Opened string `json:"opened,omitempty" enum:"message,user,automod,raid,removals,contacts,appeal,inquiry,application"`
}
