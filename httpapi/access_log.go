package httpapi

import (
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// AccessLog says which requests are logged.
type AccessLog string

// Values of AccessLog.
const (
	LogFailures AccessLog = "failures" // requests with an error status, and slow requests
	LogAll      AccessLog = "all"      // all requests except successful health checks
	LogNone     AccessLog = "off"
)

// slowRequest is the duration from which a request counts as slow. LogFailures logs it even if it succeeded.
const slowRequest = time.Second

var tokenPathParts = []string{"hook", "interaction", "/cdn/attachments/", "calendar", ".ics"}

// loggedPath hides the tokens of webhooks, interactions, attachments and calendar feeds, also in a mistyped path that has no
// route. They are the only segments of those paths that are longer than a UUID. It also hides the words of a dictionary,
// which come from private messages.
func loggedPath(path string) string {
	const uuidLength = 36
	lower := strings.ToLower(path)
	if dictionary := protocol.DictionaryGet.Path + "/"; strings.HasPrefix(lower, dictionary) {
		return dictionary + "WORD"
	}
	mayHaveToken := slices.ContainsFunc(tokenPathParts, func(part string) bool { return strings.Contains(lower, part) })
	if !mayHaveToken && !strings.Contains(path, protocol.WebhookTokenPrefix) {
		return path
	}
	segments := strings.Split(path, "/")
	for i, segment := range segments {
		if len(segment) > uuidLength {
			segments[i] = "TOKEN"
		}
	}
	return strings.Join(segments, "/")
}

// logAccess logs the request if the configuration demands it.
func (x *exchange) logAccess() {
	took := x.s.now().Sub(x.start)
	hasFailed := x.response.status >= http.StatusBadRequest
	isSocket := x.response.status == http.StatusSwitchingProtocols // a websocket can stay open for hours
	isSlow := took >= slowRequest && !isSocket
	routeName := ""
	if x.route != nil {
		routeName = x.route.name
	}
	isProbe := routeName == "/healthz" || routeName == "/readyz" // load balancers send these every few seconds
	if isProbe && !hasFailed {
		return
	}
	isWanted := hasFailed || isSlow || x.s.cfg.AccessLog == LogAll
	if !isWanted || x.s.cfg.AccessLog == LogNone || !x.s.log.Enabled(x.r.Context(), slog.LevelInfo) {
		return
	}
	attributes := []slog.Attr{
		slog.String("method", x.r.Method), slog.String("path", loggedPath(x.r.URL.Path)), slog.String("route", routeName),
		slog.Int("status", x.response.status), slog.Int64("bytes", x.response.bytes), slog.Duration("took", took),
		slog.String("user", userText(x.Caller.UserID)), slog.String("request", x.RequestID),
	}
	if !x.s.cfg.HideAddresses {
		attributes = append(attributes, slog.String("address", addressText(x.address)))
	}
	x.s.log.LogAttrs(x.r.Context(), slog.LevelInfo, "request", attributes...)
}
