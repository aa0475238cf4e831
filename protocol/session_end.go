package protocol

// Why sessions end, in EndSessions and CloseSockets. Native clients get these texts, and nodes compare them.
const (
	EndLoggedOut       = "logged out"
	EndRevoked         = "session revoked"
	EndPasswordChanged = "Password has been changed"
	EndPasswordReset   = "Password has been reset"
	EndAccountBanned   = "Account has been banned"
	EndAccountDeleted  = "Account has been deleted"
)
