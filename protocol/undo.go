package protocol

// PreviewUndo returns what UndoActions would undo, without changing anything.
type PreviewUndo struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	ActorID     UserID      `path:"actorId" json:"actorId" rule:"pathUUID"`
	Since       string      `query:"since" json:"since" rule:"string"` // a time in RFC 3339 format
}

// UndoActions undoes what a person or bot has done in a community since a time. It begins with the newest action, and uses the
// caller's permissions. Each request does a part: repeat it while the reply has a token. For a deleted account, ActorID is the ID of
// one of its entries in the audit log. A UUID of all zeros stands for all deleted accounts.
type UndoActions struct {
	CommunityID       CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	ActorID           UserID      `path:"actorId" json:"actorId" rule:"pathUUID"`
	Since             string      `json:"since" rule:"string"` // a time in RFC 3339 format
	ContinuationToken string      `json:"continuationToken" rule:"optional,string"`

	// LinkIDs are the UndoPreview.Links that work again. Other invites and webhooks come back with a new link.
	LinkIDs []AnyID `json:"linkIds,omitempty" rule:"optional,arrayMax=1000,eachUUID,array"`
}

// MaxUndoLinks limits UndoPreview.Links.
const MaxUndoLinks = 1000

// UndoLink is a deleted invite or webhook.
type UndoLink struct {
	ID   AnyID     `json:"id"` // of its item in the trash
	Kind TrashKind `json:"kind"`
	Name string    `json:"name"`
}

// UndoState says whether an action can be undone.
type UndoState string

// States of actions.
const (
	UndoPossible UndoState = "POSSIBLE"
	UndoManual   UndoState = "MANUAL"  // it stays, at least in part, such as a lifted ban
	UndoFinal    UndoState = "FINAL"   // what it has deleted or overwritten is lost
	UndoGone     UndoState = "GONE"    // it was undone, changed again by someone else, or has left the trash
	UndoRefused  UndoState = "REFUSED" // the caller lacks a permission, or a limit is reached
)

// UndoGroup counts the actions of one kind and state.
type UndoGroup struct {
	Kind  string    `json:"kind"` // of the audit log's entries
	State UndoState `json:"state" enum:"POSSIBLE,MANUAL,FINAL,GONE,REFUSED"`
	Count int       `json:"count"`
	Names []string  `json:"names"` // of up to five targets
}

// UndoPreview is the reply to PreviewUndo.
type UndoPreview struct {
	Groups   []UndoGroup `json:"groups"`
	Messages int         `json:"messages"` // removed ones that would come back; the rest of a deleted channel doesn't count

	Posts     int        `json:"posts,omitempty"`     // messages of their webhooks that would be removed; there may be more
	Links     []UndoLink `json:"links,omitempty"`     // only for owners
	Appointed []UserID   `json:"appointed,omitempty"` // who got a role from them and has acted since; undo that separately
}

// UndoProgress is the reply to UndoActions. An action counts as failed if any part of it has.
type UndoProgress struct {
	Undone            int         `json:"undone"`
	Failed            []UndoGroup `json:"failed"`
	ContinuationToken *string     `json:"continuationToken,omitempty"`
}

// Operations that undo many actions. Each step has its own entry in the audit log.
var (
	AuditPreviewUndo = DefineGranted[PreviewUndo, TrashGrant, UndoPreview](Operation{
		Name: "audit.previewUndo", Method: "GET", Path: "/api/audit-log/community/{communityId}/undo/{actorId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionViewModerationLogs, PeopleOnly: true,
	})
	AuditUndo = DefineGranted[UndoActions, TrashGrant, UndoProgress](Operation{
		Name: "audit.undo", Method: "POST", Path: "/api/audit-log/community/{communityId}/undo/{actorId}", Status: 200,
		Home: KindCommunity, Key: "communityId", Permission: ActionViewModerationLogs, PeopleOnly: true,
		Audit: NotLogged,
	})
)

// GrantAppeal takes back the sanction that an open appeal is about, with the messages, roles and nickname that it has removed.
// It closes the appeal, and tells the member. The caller needs the permission to lift the sanction.
type GrantAppeal struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	ReportID    AnyID       `path:"reportId" json:"reportId" rule:"pathUUID"`
	Reply       string      `json:"reply,omitempty" rule:"optional,trim,atMost=1000,string"`
}

// GrantedAppeal is the reply to GrantAppeal.
type GrantedAppeal struct {
	IsPartial bool `json:"isPartial"` // something hasn't come back: the caller may not restore it, or it's lost
}

// ReportGrant grants an appeal. Each step has its own entry in the audit log.
var ReportGrant = DefineGranted[GrantAppeal, TrashGrant, GrantedAppeal](Operation{
	Name: "report.grant", Method: "POST", Path: "/api/reports/community/{communityId}/{reportId}/grant", Status: 200,
	Home: KindCommunity, Key: "communityId", Permission: ActionReviewReports, PeopleOnly: true, Audit: NotLogged,
})
