package protocol

// ErrEmailNotConfigured refuses a request that would send an email.
var ErrEmailNotConfigured = Conflict(ReasonEmailNotConfigured, "Email is not set up on this server")

// AccountEmail is the email address of the caller.
type AccountEmail struct {
	Address        *string `json:"address"`
	IsConfirmed    bool    `json:"isConfirmed"` // only a confirmed address gets reset links and notices
	Language       string  `json:"language"`
	PendingAddress *string `json:"pendingAddress"` // replaces address when the link that was sent to it is used
	WasRefused     bool    `json:"wasRefused"`     // the mail server has refused the email to pendingAddress
	Summary        bool    `json:"summary"`        // the address gets a summary of missed mentions and DMs
}

// SetEmailSummary turns the caller's email summary of missed mentions and DMs on or off. Only a confirmed address gets it.
type SetEmailSummary struct {
	Summary bool `json:"summary" rule:"nonempty,bool"`
}

// SetEmail starts changing the caller's email address by sending a confirmation link to it. The address changes when the link is used,
// and the caller's language immediately.
type SetEmail struct {
	Email    string `json:"email" rule:"trim,email"`
	Language string `json:"language" rule:"optional,language"` // absent: the account's
}

// SetEmailLanguage sets the language of the caller's account. It is the older form of SetLanguage.
type SetEmailLanguage struct {
	Language string `json:"language" rule:"language"`
}

// ConfirmEmail confirms the caller's email address with the token of a confirmation link. The link alone isn't enough, because a
// stranger at a mistyped address could then confirm it and reset the password.
type ConfirmEmail struct {
	Token string `json:"token" rule:"trim,max=128,string,nonempty"`
}

// ForgotPassword emails a password reset link, if the address is the confirmed one of an account. The reply is always the same.
type ForgotPassword struct {
	Email string `json:"email" rule:"trim,email"`
}

// EmailDeliveries counts the emails of the last 24 hours.
type EmailDeliveries struct {
	Sent      int     `json:"sent"`
	Queued    int     `json:"queued"`
	Failed    int     `json:"failed"`
	LastError *string `json:"lastError"` // of the newest email that wasn't sent
}

// EmailStatus describes how the server sends email.
type EmailStatus struct {
	Server     string          `json:"server"` // host and port; empty: email is not set up
	From       string          `json:"from"`
	Deliveries EmailDeliveries `json:"deliveries"`

	IsSetByFlags bool           `json:"isSetByFlags"` // so owners can't change it
	Settings     *EmailSettings `json:"settings"`     // what an owner has saved; null if flags win
	PublicURL    string         `json:"publicUrl"`    // of --public-url, which wins over that of settings; may be empty
}

// SendTestEmail sends a test email immediately, without retries, and returns the SMTP server's answer.
type SendTestEmail SetEmail

// TestEmailResult answers SendTestEmail.
type TestEmailResult struct {
	IsAccepted bool   `json:"isAccepted"`
	Answer     string `json:"answer"` // of the SMTP server, or why it couldn't be reached
}

// Operations on email.
var (
	// EmailGet returns the caller's email address and email settings.
	EmailGet = Define[None, AccountEmail](Operation{
		Name: "email.get", Method: "GET", Path: "/api/account/email", Home: KindEdge,
	})
	EmailSet = Define[SetEmail, AccountEmail](Operation{
		Name: "email.set", Method: "PUT", Path: "/api/account/email", Home: KindEdge, Reauth: true, Rate: RateReset,
	})
	// EmailRemove removes the caller's email address.
	EmailRemove = Define[None, AccountEmail](Operation{
		Name: "email.remove", Method: "DELETE", Path: "/api/account/email", Home: KindEdge, Reauth: true,
	})
	// EmailCancel cancels a change of the caller's email address that isn't confirmed yet.
	EmailCancel = Define[None, AccountEmail](Operation{
		Name: "email.cancel", Method: "DELETE", Path: "/api/account/email/pending", Home: KindEdge,
	})
	EmailSetLanguage = Define[SetEmailLanguage, AccountEmail](Operation{
		Name: "email.setLanguage", Method: "PUT", Path: "/api/account/email/language", Home: KindEdge,
	})
	EmailSetSummary = Define[SetEmailSummary, AccountEmail](Operation{
		Name: "email.setSummary", Method: "PUT", Path: "/api/account/email/summary", Home: KindEdge,
	})
	EmailConfirm = Define[ConfirmEmail, Success](Operation{
		Name: "email.confirm", Method: "POST", Path: "/api/account/email/confirm", Status: 200, Home: KindEdge, Rate: RateReset,
	})
	EmailForgotPassword = Define[ForgotPassword, Text](Operation{
		Name: "email.forgotPassword", Method: "POST", Path: "/api/auth/forgot-password", Status: 200, Home: KindEdge,
		Public: true, Rate: RateReset,
	})
	// EmailResetPassword sets a new password with the token of a reset link. It is AccountReset with the route and the reply of
	// Semaphore Chat.
	EmailResetPassword = Define[ResetPassword, Text](Operation{
		Name: "email.resetPassword", Method: "POST", Path: "/api/auth/reset-password", Status: 200, Home: KindEdge,
		Public: true, Rate: RateReset,
	})
	// EmailStatusGet returns how the server sends email, and counts the emails of the last 24 hours.
	//
	// It is for owners, because the errors of a mail server can name the addresses of users.
	EmailStatusGet = Define[None, EmailStatus](Operation{
		Name: "email.status", Method: "GET", Path: "/api/instance/email", Home: KindEdge,
		Permission: ActionReadInstanceSettings, OwnersOnly: true,
	})
	EmailTest = Define[SendTestEmail, TestEmailResult](Operation{
		Name: "email.test", Method: "POST", Path: "/api/instance/email/test", Status: 200, Home: KindEdge,
		Permission: ActionUpdateInstanceSettings, OwnersOnly: true, Rate: RatePassword, Audit: Logged(),
	})
)
