package protocol

// The thief of a session doesn't know its password, but could give its privileges to an account whose password they do know.
// So an account that gets access from a session without a fresh login is on probation: it can't do anything irreversible
// until the server's owners have had time to object.

// Handover says what an operation can hand over. Its audit record names the account, or a role with its holders.
type Handover int

// The values of Operation.HandsOver.
const (
	HandsOverNothing     Handover = iota
	HandsOverAccount              // a way into an account, or the ownership of the server
	HandsOverPermissions          // on the server; they count only if the account ends up with one of ProbationActions
)

// MaxProbations is the most entries that RetentionStatus lists.
const MaxProbations = 100

// ErrOnProbation takes the place of ErrReauthenticationRequired if a password wouldn't help.
var ErrOnProbation = Forbidden(ReasonOnProbation,
	"This account got its access from a session without a fresh login. Wait 7 days, or ask a server owner to approve it")

// WaitsForProbation reports whether the operation needs reauthentication for more than the caller's own ways to log in.
func (o *Operation) WaitsForProbation() bool { return o.Reauth && (o.IsLogged() || o.OwnersOnly) }

// ProbationActions returns the permissions on the server that lead to something irreversible.
func ProbationActions() ActionSet {
	var actions []Action
	for _, op := range operations {
		if op.Resource == ResourceInstance && (op.WaitsForProbation() || op.HandsOver != HandsOverNothing) {
			actions = append(actions, op.Permission)
		}
	}
	return NewActionSet(actions...)
}

// Probation is one reason why an account is on probation.
type Probation struct {
	UserID   UserID  `json:"userId"`
	Username string  `json:"username"`
	Cause    string  `json:"cause"`    // the kind of its entry in the audit log
	CausedBy *string `json:"causedBy"` // a username; null: the account is deleted
	EndsAt   Instant `json:"endsAt"`
}

// ApproveUser ends the probation of an account, if it has one.
type ApproveUser struct {
	ID UserID `path:"id" json:"id" rule:"pathUUID"`
}

// UserApprove ends the probation of an account, if it has one. An account that got its access from a session without a fresh login
// can't do anything irreversible for 7 days. The reply to RetentionStatusGet lists such accounts.
var UserApprove = Define[ApproveUser, Success](Operation{
	Name: "user.approve", Method: "POST", Path: "/api/users/admin/{id}/approve", Status: 200,
	Home: KindEdge, Permission: ActionUpdateUser, OwnersOnly: true, Reauth: true, Audit: Logged(),
})
