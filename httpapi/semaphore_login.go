package httpapi

import "github.com/rookery-chat/rookery/protocol"

// errUseOtherLogin makes Semaphore Chat's apps point to their button for the browser, where every way to log in works.
var errUseOtherLogin = protocol.Forbidden("PASSWORD_SIGN_IN_OFF", "This account needs more than a password. Log in through the browser")

// explainLoginToSemaphore replaces the errors of a password login that Semaphore Chat's clients would call a fault of the server.
// They never show a server's text there, only their own for a few codes.
func (x *exchange) explainLoginToSemaphore(err error) error {
	if x.route.name != protocol.SessionLogin.Name || x.Device.ID.IsZero() {
		return err
	}
	isApp := x.Device.HasNoCookies // their web client has no such button, so its users append the code
	switch {
	case protocol.HasReason(err, protocol.ReasonSSORequired), isApp && protocol.HasReason(err, protocol.ReasonSecondFactorRequired):
		return errUseOtherLogin
	case protocol.HasReason(err, protocol.ReasonCodeIncorrect):
		return protocol.ErrUnauthorized
	}
	return err
}
