package protocol

import "strings"

// clientNoncePrefix marks a Message.Nonce that the client has sent as clientNonce. So both kinds share one column.
const clientNoncePrefix = "clientNonce:"

// StoredNonce returns the Message.Nonce for the two fields of a request.
func StoredNonce(nonce, clientNonce string) string {
	if clientNonce != "" {
		return clientNoncePrefix + clientNonce
	}
	return nonce
}

// ClientNonceOf returns the clientNonce in a Message.Nonce, or "" if there is none.
func ClientNonceOf(stored string) string {
	if clientNonce, ok := strings.CutPrefix(stored, clientNoncePrefix); ok {
		return clientNonce
	}
	return ""
}

// ReasonNonceConflict means that a clientNonce belongs to a message in another place.
var ReasonNonceConflict = defineReason("NONCE_CONFLICT")

// Errors for a repeated clientNonce.
var (
	ErrNonceConflict  = Conflict(ReasonNonceConflict, "This clientNonce was already used for a message somewhere else")
	ErrSentAndDeleted = &Error{Code: CodeGone, Reason: ReasonMessageDeleted, Message: "This message was already sent and has been deleted"}
)
