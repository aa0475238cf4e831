package httpapi

import (
	"fmt"
	"net/http"
	"slices"
	"time"
)

// Plain names of the cookies that hold the tokens of a login. "Plain" means without Config.CookieSuffix.
const (
	accessCookie  = "access_token"
	refreshCookie = "refresh_token"
)

// cookieNames returns the names under which browsers keep a cookie. Instances on one host name overwrite each other's
// plain cookies, because browsers send cookies to every port of a host. So each instance also sets the cookie under a
// name with its own suffix. The plain name is still needed, because other programs know only that name.
func (s *Server) cookieNames(plain string) []string {
	if s.cfg.CookieSuffix == "" {
		return []string{plain}
	}
	return []string{plain, plain + "_" + s.cfg.CookieSuffix}
}

// setCookies sets a cookie under each of its names. It does not use http.SetCookie, because existing clients expect the
// attributes in a different order.
func (s *Server) setCookies(x *exchange, plain, value string, age time.Duration, sameSite string) {
	expires := s.now().Add(age).UTC().Format(http.TimeFormat)
	secure := ""
	if s.cfg.SecureCookies && !isFromPlainPage(x.r) {
		secure = "; Secure"
	}
	for _, name := range s.cookieNames(plain) {
		x.w.Header().Add("Set-Cookie", fmt.Sprintf("%s=%s; Max-Age=%d; Path=/; Expires=%s; HttpOnly%s; SameSite=%s",
			name, value, int(age.Seconds()), expires, secure, sameSite))
	}
}

// isFromPlainPage reports whether a request comes from a page that a browser loaded from this server over plain HTTP. The
// browser would discard a Secure cookie. Browsers send Sec-Fetch-Site with every request to an HTTPS address.
func isFromPlainPage(r *http.Request) bool {
	return r.TLS == nil && r.Header.Get("Sec-Fetch-Site") == "" && r.Header.Get("X-Forwarded-Proto") != "https" &&
		r.Header.Get("Origin") == "http://"+r.Host
}

// clearCookies makes the browser delete a cookie under each of its names.
func (s *Server) clearCookies(h http.Header, plain string) {
	for _, name := range s.cookieNames(plain) {
		h.Add("Set-Cookie", name+"=; Path=/; Expires=Thu, 01 Jan 1970 00:00:00 GMT")
	}
}

// cookieValues returns the distinct values that a cookie has under its names. The value under the plain name comes
// first. It might be the newer one, because other programs set only that name. But it might also come
// from another instance on the same host name, in which case its token is not valid here.
func (s *Server) cookieValues(r *http.Request, plain string) []string {
	if isFromApp(r) {
		return nil
	}
	var values []string
	for _, name := range s.cookieNames(plain) {
		if cookie, err := r.Cookie(name); err == nil && cookie.Value != "" && !slices.Contains(values, cookie.Value) {
			values = append(values, cookie.Value)
		}
	}
	return values
}
