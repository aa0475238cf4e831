package httpapi

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/url"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/login"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

// Current clients of Semaphore Chat identify themselves only at login and refresh, with the header X-Device-Id. Their
// access tokens record that, as protocol.Caller.UsesFlags.

const maxDeviceName = 64 // characters

var errNativeClient = protocol.BadRequest(protocol.ReasonValidationFailed, "Native clients must send the headers X-Device-Id, with a UUID, and User-Agent")

// readDevice sets x.Device, and decides whether the refresh token of a login operation travels in bodies or in cookies.
func (x *exchange) readDevice() error {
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
		x.Device.HasNoCookies, x.Device.Name, x.Cookies = true, deviceNameOf(header), login.Cookies{}
	}
	x.TokensInBody = isDesktopClient(x.r.UserAgent()) || clientType == "electron" || x.Device.HasNoCookies
	if x.route.name == protocol.SessionRefresh.Name && !x.Device.ID.IsZero() { // the new token goes the way that the old one came
		token, _ := x.Input.BodyFields()["refreshToken"].(string)
		if x.TokensInBody = token != ""; x.TokensInBody {
			x.Cookies.Refresh = nil
		}
	}
	return nil
}

func isFromWebPage(r *http.Request) bool {
	site := r.Header.Get("Sec-Fetch-Site")
	return strings.HasPrefix(r.Header.Get("Origin"), "http") || site == "same-origin" || site == "same-site"
}

func deviceNameOf(header http.Header) string {
	name, _ := url.PathUnescape(header.Get("X-Device-Name")) // empty if it is malformed
	characters := []rune(names.Clean(strings.ToValidUTF8(name, "")))
	return string(characters[:min(len(characters), maxDeviceName)])
}

// writeSemaphoreReply writes the reply of an operation as a client with protocol.Caller.UsesFlags expects it.
func (x *exchange) writeSemaphoreReply(op *protocol.Operation, reply any) error {
	status := op.SuccessStatus()
	if op == &protocol.InviteAccept.Operation {
		status = http.StatusOK
	}
	if reply != nil || op == &protocol.NotificationOverrideGet.Operation { // which gets null instead of no body
		encoded, err := encodeReply(new(bytes.Buffer), reply)
		if err != nil {
			return err
		}
		converted, _ := protocol.WithFlags(encoded)
		reply = json.RawMessage(converted)
	}
	return writeReply(x.w, x.r, status, reply)
}
