package login

import (
	"cmp"
	"context"
	"log/slog"
	"time"

	"github.com/rookery-chat/rookery/httpapi/login/passkey"
	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Config configures a Service. A field is required unless its comment says what nil means.
type Config struct {
	// Do passes an operation to the dispatcher. It returns a *protocol.Error for every failure that the client may see.
	Do func(ctx context.Context, op *protocol.Operation, caller protocol.Caller, in protocol.Input) (any, error)
	// DoWith is Do for an operation of this package: the dispatcher checks the request, and passes its *protocol.Command to run.
	DoWith func(ctx context.Context, op *protocol.Operation, caller protocol.Caller, in protocol.Input, run func(context.Context, any) error) error
	// EndSockets closes the sockets of ended sessions, and ends their calls.
	EndSockets func(ctx context.Context, user protocol.UserID, end protocol.EndSessions) error
	// IdentifyBySSO returns the account of the user whom an identity provider has sent back. It may create the account.
	IdentifyBySSO func(ctx context.Context, req protocol.FinishSSO) (protocol.SSOLoginResult, error)
	// PublishDesktopSignIn sends the event to the user's devices.
	PublishDesktopSignIn func(ctx context.Context, user protocol.UserID, event protocol.DesktopSignIn)

	Auth    Authenticator
	DB      *persistence.DB    // stores sessions
	Limiter *ratelimit.Limiter // nil: no rate limits
	Log     *slog.Logger       // nil: no logs
	Now     func() time.Time   // nil: time.Now

	PublicURL string // the origin at which browsers reach the server; may be empty
}

// Authenticator issues and checks tokens and passwords. *auth.Authenticator implements it and documents
// the methods in detail.
type Authenticator interface {
	// ReadAccess verifies only the signature of an access token. It accepts expired and revoked tokens.
	ReadAccess(token string) (caller protocol.Caller, expires time.Time, err error)
	// ReadRefresh verifies the signature and lifetime of a refresh token. Its session may have ended.
	ReadRefresh(token string) (user protocol.UserID, tokenID protocol.AnyID, err error)
	IssueAccess(user protocol.UserID, username, role string, session protocol.SessionID, usesFlags bool) (token string, err error)
	IssueRefresh(user protocol.UserID) (token string, tokenID protocol.AnyID, err error)
	// Verify checks a password against a hash. No password matches an empty hash, but the check takes as long as with a
	// real hash. isOutdated reports that the hash was made with an older method and should be replaced.
	Verify(ctx context.Context, hash, password string) (ok, isOutdated bool, err error)
	Hash(ctx context.Context, password string) (string, error)
	// InvalidateAccount removes a user's account from the caches of all nodes. After an error, a node may still use it.
	InvalidateAccount(ctx context.Context, user protocol.UserID) error
}

// Service runs the login operations for the HTTP server and for sockets.
type Service struct {
	cfg      Config
	handlers map[string]Handler // by name of the operation
	passkeys *passkey.Verifier
}

// New returns a Service.
func New(cfg Config) *Service {
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	s := &Service{cfg: cfg}
	s.passkeys = &passkey.Verifier{PublicURL: cfg.PublicURL, DB: cfg.DB, Log: cfg.Log, Now: cfg.Now}
	s.handlers = map[string]Handler{
		protocol.SessionLogin.Name:        s.logInWithPassword,
		protocol.SessionRefresh.Name:      s.refresh,
		protocol.DesktopRedeem.Name:       s.redeemDesktopCode,
		protocol.SessionLogout.Name:       s.logout,
		protocol.SessionList.Name:         s.listSessions,
		protocol.SessionRevoke.Name:       s.revokeSession,
		protocol.SessionRevokeOthers.Name: s.revokeOtherSessions,
		protocol.AccountPassword.Name:     s.changePassword,
		protocol.AccountDelete.Name:       s.deleteOwnAccount(&protocol.AccountDelete.Operation),
		protocol.AccountErase.Name:        s.deleteOwnAccount(&protocol.AccountErase.Operation),
	}
	for name, newHandler := range registered {
		s.handlers[name] = newHandler(s)
	}
	return s
}

// Handler runs a login operation. Browsers get its tokens as cookies, and other clients in the reply.
type Handler func(ctx context.Context, r *Request) (*Reply, error)

// Handler returns the handler of a login operation, or nil for any other operation.
func (s *Service) Handler(op *protocol.Operation) Handler {
	handle := s.handlers[op.Name]
	if handle == nil {
		return nil
	}
	return func(ctx context.Context, r *Request) (*Reply, error) {
		if r.Caller.Bot && !op.AllowsBots() { // most of these operations don't pass the dispatcher
			return nil, protocol.ErrNotForBots
		}
		return handle(ctx, r)
	}
}

// Request is one call of a login operation.
type Request struct {
	Operation string // name, for logs
	ID        string // for logs
	Caller    protocol.Caller
	Input     protocol.Input

	Cookies Cookies // only over HTTP
	// TokensInBody means that the client has no cookies, so it sends and receives its refresh token in the body.
	TokensInBody bool
	Device       Device
}

// Device is what apps and current clients of Semaphore Chat say about themselves in the headers of login operations.
type Device struct {
	ID           protocol.AnyID // of an installation of Semaphore Chat; zero for all other clients
	Name         string         // for the list of sessions; empty: the name follows from the User-Agent
	HasNoCookies bool
}

// Cookies are the tokens that a browser sent as cookies. There can be two of each kind, because the HTTP server
// sets each cookie under two names.
type Cookies struct {
	Access, Refresh []string
}

// Reply is the result of a Handler.
type Reply struct {
	Body any
	// AccessToken and RefreshToken are new tokens for the cookies of browsers; empty: the cookies stay.
	AccessToken, RefreshToken string
	// ClearAccess and ClearRefresh make browsers delete the cookie.
	ClearAccess, ClearRefresh bool
	// EndOldSession, unless it is nil, closes the sockets of the session that a change of the password has ended. The edge
	// calls it, and makes sure that the client gets the reply first: it needs the new tokens to reconnect.
	EndOldSession func()
	// HasRegistered means that the login has created an account, other than by an arrival from Discord.
	HasRegistered bool
}

// perform passes a request to the dispatcher, for the part of an operation that runs in an actor.
func (s *Service) perform(ctx context.Context, r *Request, op *protocol.Operation) (any, error) {
	return s.cfg.Do(protocol.WithRequestID(ctx, r.ID), op, r.Caller, r.Input)
}

// logProblem logs a problem of a request.
func (s *Service) logProblem(ctx context.Context, r *Request, text string, err error) {
	user := ""
	if !r.Caller.Anonymous() {
		user = r.Caller.UserID.String()
	}
	s.cfg.Log.LogAttrs(ctx, slog.LevelWarn, text, slog.Any("error", err), slog.String("operation", r.Operation),
		slog.String("user", user), slog.String("request", r.ID))
}
