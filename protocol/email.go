package protocol

// ErrEmailNotConfigured refuses a request that would send an email.
var ErrEmailNotConfigured = Conflict(ReasonEmailNotConfigured, "Email is not set up on this server")
