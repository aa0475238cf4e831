package httpapi

import (
	"bytes"
	"cmp"
	"encoding/json"
	"net/http"

	"github.com/rookery-chat/rookery/protocol"
)

// Current clients of Semaphore Chat identify themselves only at login and refresh, with the header X-Device-Id. Their
// access tokens record that, as protocol.Caller.UsesFlags.

var errNativeClient = protocol.BadRequest(protocol.ReasonValidationFailed, "Native clients must send the headers X-Device-Id, with a UUID, and User-Agent")

// readSemaphoreDevice is readDevice for the headers of Semaphore Chat's clients. Browsers send none of them.
func (x *exchange) readSemaphoreDevice() error {
	header := x.r.Header
	x.Device.ID, _ = protocol.ParseID[protocol.AnyID](header.Get("X-Device-Id")) // zero if it is missing or malformed
	clientType := header.Get("X-Client-Type")
	if isFromWebPage(x.r) { // otherwise a script could get the refresh token
		clientType = "web"
	}
	if clientType == "desktop-native" || clientType == "mobile-native" {
		if x.Device.ID.IsZero() || x.r.UserAgent() == "" {
			return errNativeClient
		}
		x.useNoCookies()
	}
	x.TokensInBody = isDesktopClient(x.r.UserAgent()) || clientType == "electron" || x.Device.HasNoCookies
	claimsDesktop := x.TokensInBody && isFromWebPage(x.r) // some browsers let a script choose the User-Agent
	if x.route.name == protocol.SessionRefresh.Name && (!x.Device.ID.IsZero() || claimsDesktop) {
		// The new token goes the way that the old one came.
		token, _ := x.Input.BodyFields()["refreshToken"].(string)
		if x.TokensInBody = token != ""; x.TokensInBody {
			x.Cookies.Refresh = nil
		}
	}
	return nil
}

// semaphoreStatuses has the statuses of success that differ from our own. Semaphore Chat's apps take any other for a failure.
var semaphoreStatuses = map[*protocol.Operation]int{
	&protocol.InviteAccept.Operation:   http.StatusOK,
	&protocol.StorageRecount.Operation: http.StatusOK,
	&protocol.VoiceMute.Operation:      http.StatusOK,
}

// writeSemaphoreReply writes the reply of an operation as a client with protocol.Caller.UsesFlags expects it.
func (x *exchange) writeSemaphoreReply(op *protocol.Operation, reply any) error {
	status := cmp.Or(semaphoreStatuses[op], op.SuccessStatus())
	if op == &protocol.VoiceDeclineGroup.Operation { // our own API answers without a body
		group, _ := protocol.ParseID[protocol.GroupID](x.Input.Path["dmGroupId"]) // the operation has checked it
		status, reply = http.StatusCreated, &protocol.GroupVoiceNoted{Success: true, Message: "Call declined", GroupID: group}
	}
	if reply != nil || op == &protocol.NotificationOverrideGet.Operation { // which gets null instead of no body
		encoded, err := encodeReply(new(bytes.Buffer), reply)
		if err != nil {
			return err
		}
		converted, _ := protocol.WithFlags(encoded)
		reply = json.RawMessage(withRoleColours(op, converted))
	}
	return x.writeHeldReply(status, reply)
}
