package protocol

// A first contact is a DM, an addition to a group DM or a community, or a friend request, for a user who has never answered
// the sender. InstanceSettings.FirstContactsPerDay limits how many of the last 24 hours can be unanswered.
const (
	// DefaultFirstContacts is the limit of a new server.
	DefaultFirstContacts = 20
	// NewAccountDivisor reduces the limit for accounts under a day old.
	NewAccountDivisor = 4
)

// Errors of first contacts.
var (
	ReasonFirstContactLimit = defineReason("FIRST_CONTACT_LIMIT")
	ReasonDMWhileTimedOut   = defineReason("DM_WHILE_TIMED_OUT")
	ReasonDMBeforeRules     = defineReason("DM_BEFORE_RULES")

	ErrFirstContactLimit = Forbidden(ReasonFirstContactLimit,
		"You can't contact that many new people until some reply, or until tomorrow. "+
			"If you all know each other, an admin of your community can set Who it's for to People I know")
	ErrDMWhileTimedOut = Forbidden(ReasonDMWhileTimedOut, "You can contact the members of this community when your timeout ends")
	ErrDMBeforeRules   = Forbidden(ReasonDMBeforeRules, "You can contact the members of this community once you accept its rules")
)

// ContactAlert says that the accused has tried to reach more strangers than a day allows.
type ContactAlert struct {
	Unanswered       int     `json:"unanswered"` // first contacts in the 24 hours before the alert
	AccountCreatedAt Instant `json:"accountCreatedAt"`
}
