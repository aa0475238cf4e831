package httpapi

import (
	"net/http"
	"net/url"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/login"
)

// isFromApp reports whether a client keeps its tokens itself. A web page may say so too. That is safe only because
// cookieValues then finds no cookies: otherwise a script could exchange the refresh cookie for a token that it can read.
func isFromApp(r *http.Request) bool { return r.Header.Get("X-Client-Type") == "app" }

func isFromWebPage(r *http.Request) bool {
	site := r.Header.Get("Sec-Fetch-Site")
	return strings.HasPrefix(r.Header.Get("Origin"), "http") || site == "same-origin" || site == "same-site"
}

// readDevice sets x.Device, and decides whether the refresh token of a login operation travels in bodies or in cookies.
func (x *exchange) readDevice() error {
	if !isFromApp(x.r) {
		return x.readSemaphoreDevice()
	}
	x.useNoCookies()
	return nil
}

// useNoCookies is for a client that stores its own tokens, and may name its session.
func (x *exchange) useNoCookies() {
	name, _ := url.PathUnescape(x.r.Header.Get("X-Device-Name")) // empty if it is malformed
	x.Device.Name = login.CleanDeviceName(name)
	x.Device.HasNoCookies = true
	x.TokensInBody = true
	x.Cookies = login.Cookies{}
}
