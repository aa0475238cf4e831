package protocol

// PreviewUndo returns what UndoActions would undo, without changing anything.
type PreviewUndo struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	ActorID     UserID      `path:"actorId" json:"actorId" rule:"pathUUID"`
	Since       string      `query:"since" json:"since" rule:"string"` // a time in RFC 3339 format
}

// UndoActions undoes what a person or bot has done in a community since a time. It begins with the newest action, and uses the
// caller's permissions. Each request does a part: repeat it while the reply has a token. A UUID of all zeros as ActorID stands for
// all deleted accounts, which the audit log doesn't tell apart.
type UndoActions struct {
	CommunityID       CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	ActorID           UserID      `path:"actorId" json:"actorId" rule:"pathUUID"`
	Since             string      `json:"since" rule:"string"` // a time in RFC 3339 format
	ContinuationToken string      `json:"continuationToken" rule:"optional,string"`
}

// UndoState says whether an action can be undone.
type UndoState string

// States of actions.
const (
	UndoPossible UndoState = "POSSIBLE"
	UndoManual   UndoState = "MANUAL"  // it stays, but nothing is lost: staff can change it back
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
}

// UndoProgress is the reply to UndoActions.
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
