package protocol

// ErrSecretUnreadable means that a stored secret can't be decrypted: its key was lost, or its row was tampered with.
var ErrSecretUnreadable = Conflict(ReasonSecretUnreadable,
	"The server can't decrypt the stored secret, so it must be set up again. Use another method, or ask a server admin")
