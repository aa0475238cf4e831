package protocol

// Limits of changing one's username.
const (
	// UsernameReservationDays is how long only its former user can take a username, and moderators see it.
	UsernameReservationDays = 30
	// MaxFormerUsernames is how many usernames can be reserved for one user, so that no one hoards them.
	MaxFormerUsernames = 3
)

// ReasonTooManyUsernames means that the caller has MaxFormerUsernames, and can only go back to one of them.
var ReasonTooManyUsernames = defineReason("TOO_MANY_USERNAMES")

// SetUsername changes the caller's username, and also their display name if it's the same. Their sessions continue. The old
// username no longer logs in, and is reserved for the caller for UsernameReservationDays.
type SetUsername struct {
	Username string `json:"username" rule:"trim,username,max=32,min=2,string"` // as in RegisterUser
}

// Operations on usernames.
var (
	AccountSetUsername = Define[SetUsername, PublicUser](Operation{
		Name: "account.setUsername", Method: "PUT", Path: "/api/account/username", Rate: RateNickname,
		Home: KindUser, Key: KeyCaller, Reauth: true,
	})
)
