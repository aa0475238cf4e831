package httpapi

import (
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/httpapi/login"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/replybudget"
)

// handler serves a route. It writes the response, or returns an error that exchange.fail writes.
type handler func(x *exchange) error

// isForPeople has the names of the operations that bots may not call. Some, such as the export, never reach the dispatcher.
var isForPeople = func() map[string]bool {
	names := map[string]bool{}
	for _, op := range protocol.Operations() {
		names[op.Name] = !op.AllowsBots()
	}
	return names
}()

// runHandler finds the route of a request, makes the checks that all routes share, and runs the handler. Existing
// clients rely on the order of the errors: first a malformed body, then an unknown route, then a missing token.
func (s *Server) runHandler(x *exchange) (err error) {
	x.route, x.Input.Path = s.router.find(x.r.Method, x.r.URL.EscapedPath())
	if x.route == nil || !x.route.rawBody { // rawBody: the handler reads the body itself
		if x.Input.Body, err = readBody(x.w, x.r, maxBodyOf(x.route)); err != nil {
			return err
		}
	}
	if x.route == nil {
		return s.serveWeb(x) // a page or file of the web client, or else the error for an unknown route
	}
	if x.route.rawBody { // an upload needs more time than the default timeouts of the http.Server allow
		rc := http.NewResponseController(x.w)                         // errors are ignored: some tests have no connection
		_ = rc.SetReadDeadline(time.Now().Add(s.uploadTimePer128KiB)) // the handler extends it while it reads
		_ = rc.SetWriteDeadline(time.Time{})                          // no deadline
	}
	if x.route.isLogin {
		x.Cookies = login.Cookies{Access: s.cookieValues(x.r, accessCookie), Refresh: s.cookieValues(x.r, refreshCookie)}
		if err = x.readDevice(); err != nil {
			return err
		}
	}
	x.Input.Query = queryValues(x.r.URL)
	switch { // for public routes, the caller stays the zero Caller
	case x.route.acceptsLinks: // a signed link can replace the access token
		x.Caller, err = s.authenticateFile(x)
	case !x.route.public:
		x.Caller, err = s.authenticate(x, s.accessTokens(x.r))
	}
	if err != nil {
		return err
	}
	if x.Caller.Bot && isForPeople[x.route.name] {
		return protocol.ErrNotForBots
	}
	if x.Caller.MustAwaitApproval(x.route.name) { // before a handler reads an upload
		return protocol.ErrAwaitingApproval
	}
	x.Caller = x.describeClient(x.Caller)
	x.Caller.Reason = protocol.ParseAuditReason(x.r.Header.Get(protocol.AuditReasonHeader))
	x.Name = x.route.name
	usage, err := s.cfg.Service.Count(x.r.Context(), &x.Call, x.route.rate) // counts a hit against the rate limits
	if err != nil {
		return err
	}
	setUsageHeaders(x.w.Header(), &usage)
	err = x.route.handler(x)
	s.cfg.Service.Finish(x.r.Context(), &x.Call, err)
	return x.explainLoginToSemaphore(err)
}

// maxBodyOf returns the size limit for the JSON or form of a request. r is nil for an unknown route.
func maxBodyOf(r *route) int64 {
	if r == nil {
		return protocol.MaxRequestSize
	}
	return protocol.MaxBody(r.name)
}

func unknownRoute(r *http.Request) error {
	return &protocol.Error{Code: protocol.CodeUnknownRoute, Reason: protocol.ReasonNotFound, Message: "Cannot " + r.Method + " " + r.URL.RequestURI()}
}

// operationHandler returns the handler of an operation that needs nothing special from HTTP. Most operations use it.
func (s *Server) operationHandler(op *protocol.Operation) handler {
	class := replybudget.ClassOf(op)
	return func(x *exchange) error {
		if err := x.awaitTurn(class); err != nil {
			return err
		}
		reply, err := s.performHTTP(x, op)
		if err != nil {
			return err
		}
		return x.writeOperationReply(op, reply)
	}
}

func (x *exchange) writeOperationReply(op *protocol.Operation, reply any) error {
	if x.Caller.UsesFlags {
		return x.writeSemaphoreReply(op, reply)
	}
	return x.writeHeldReply(op.SuccessStatus(), reply)
}

// performHTTP runs an operation for an HTTP request.
func (s *Server) performHTTP(x *exchange, op *protocol.Operation) (any, error) {
	ctx := x.r.Context()
	switch op {
	case &protocol.VoiceTokenGet.Operation, &protocol.VoiceTokenGroup.Operation, &protocol.VoiceInfoGet.Operation,
		&protocol.SSOStart.Operation, &protocol.SSOStartOwn.Operation, &protocol.SSOSettingsGet.Operation, &protocol.SSOProviderCheck.Operation,
		&protocol.ArrivalStartErasure.Operation, &protocol.WebhookCreate.Operation, &protocol.WebhookRenew.Operation, &protocol.WebhookGet.Operation,
		&protocol.WebhookList.Operation, &protocol.WebhookListInCommunity.Operation, &protocol.CalendarFeedDownload.Operation:
		// These replies contain the URL for voice and video, a webhook, an event or a redirect. The operation may derive it from
		// Origin, which is this server's address as the client sees it.
		ctx = protocol.WithPeer(ctx, protocol.Peer{Address: x.Caller.Address, Agent: x.Caller.Agent, Origin: s.origin(x.r)})
	case &protocol.VoiceCheckAddress.Operation:
		ctx = protocol.WithPeer(ctx, protocol.Peer{UsesCDN: usesCDN(x.r.Header)})
	case &protocol.DoctorRun.Operation:
		ctx = protocol.WithPeer(ctx, protocol.Peer{ProxyWarning: proxyWarning(x.r.Header, x.address, s.origin(x.r))})
	}
	return s.cfg.Service.Perform(ctx, &x.Call, op)
}

// performAs runs an operation whose reply the handler itself needs, such as a grant. T is the type of the reply.
func performAs[T any](x *exchange, op *protocol.Operation) (*T, error) {
	reply, err := x.s.performHTTP(x, op)
	if err != nil {
		return nil, err
	}
	typed, ok := reply.(*T)
	if !ok {
		return nil, fmt.Errorf("operation %s returned %T", op.Name, reply)
	}
	return typed, nil
}

// queryValues returns the parameters of a query. If a parameter is repeated, its last value wins. Malformed parameters
// are omitted.
func queryValues(u *url.URL) map[string]string {
	if u.RawQuery == "" {
		return nil
	}
	values := u.Query()
	last := make(map[string]string, len(values))
	for name, list := range values {
		last[name] = list[len(list)-1]
	}
	return last
}

// authenticate returns the caller of the first valid token. If no token is valid, it returns the error for the last
// token, or protocol.ErrUnauthorized if there are no tokens.
func (s *Server) authenticate(x *exchange, accessTokens []string) (protocol.Caller, error) {
	refusal := error(protocol.ErrUnauthorized)
	for _, token := range accessTokens {
		caller, err := s.cfg.Auth.Authenticate(x.r.Context(), token)
		clientErr, isClientErr := errors.AsType[*protocol.Error](err)
		switch {
		case err == nil:
			return caller, nil
		case isClientErr && clientErr.Code == protocol.CodeUnauthorized:
			refusal = err // another token may be valid
		case isClientErr || isCanceled(err) || persistence.IsUnreachable(err): // exchange.fail handles these
			return caller, err
		default:
			x.log(slog.LevelError, "the access token could not be checked; the client received 503", err)
			return caller, protocol.ErrUnavailable // so that the client tries again
		}
	}
	return protocol.Caller{}, refusal
}

// accessTokens returns the access token in the Authorization header or, if there is none, those in the cookies.
func (s *Server) accessTokens(r *http.Request) []string {
	if token := bearerToken(r); token != "" {
		return []string{token}
	}
	return s.cookieValues(r, accessCookie)
}

// bearerToken returns the token of the Authorization header, or "" if its scheme is neither Bearer nor Bot.
func bearerToken(r *http.Request) string {
	scheme, token, ok := strings.Cut(r.Header.Get("Authorization"), " ")
	if !ok || !strings.EqualFold(scheme, "Bearer") && !strings.EqualFold(scheme, "Bot") {
		return ""
	}
	return strings.TrimSpace(token)
}

// addressText formats an address for sessions and logs. It returns "" for an unknown address.
func addressText(a netip.Addr) string {
	if !a.IsValid() {
		return ""
	}
	return a.String()
}
