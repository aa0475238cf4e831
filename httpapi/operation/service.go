package operation

import (
	"cmp"
	"context"
	"log/slog"
	"time"

	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Config configures a Service. A field is required unless its comment says what nil means.
type Config struct {
	// Do passes an operation to the dispatcher. It returns a *protocol.Error for every failure that the client may see.
	Do func(ctx context.Context, op *protocol.Operation, caller protocol.Caller, in protocol.Input) (any, error)
	// Start is Do with a callback, and does not block. If it cannot send the operation to its actor without waiting, it
	// returns a function that waits and sends, which the caller must run. Otherwise it returns nil.
	Start func(op *protocol.Operation, caller protocol.Caller, in protocol.Input, onDone func(any, error)) (waitAndSend func())
	// EndSockets closes the sockets of ended sessions.
	EndSockets func(ctx context.Context, user protocol.UserID, end protocol.EndSessions) error

	Auth    Authenticator
	DB      *persistence.DB    // stores sessions
	Limiter *ratelimit.Limiter // nil: no rate limits
	Log     *slog.Logger       // nil: no logs
	Now     func() time.Time   // nil: time.Now
}

// Authenticator issues and checks tokens and passwords. *auth.Authenticator implements it and documents
// the methods in detail.
type Authenticator interface {
	// ReadAccess verifies only the signature of an access token. It accepts expired and revoked tokens.
	ReadAccess(token string) (caller protocol.Caller, expires time.Time, err error)
	// ReadRefresh verifies the signature and lifetime of a refresh token. Its session may have ended.
	ReadRefresh(token string) (user protocol.UserID, tokenID protocol.AnyID, err error)
	IssueAccess(user protocol.UserID, username, role string, session protocol.SessionID) (token string, err error)
	IssueRefresh(user protocol.UserID) (token string, tokenID protocol.AnyID, err error)
	// Verify checks a password against a hash. No password matches an empty hash, but the check takes as long as with a
	// real hash. isOutdated reports that the hash was made with an older method and should be replaced.
	Verify(ctx context.Context, hash, password string) (ok, isOutdated bool, err error)
	Hash(ctx context.Context, password string) (string, error)
	// InvalidateAccount removes a user's account from the caches of all nodes.
	InvalidateAccount(ctx context.Context, user protocol.UserID)
}

// Service runs the calls of operations for the HTTP server and for sockets.
type Service struct {
	cfg    Config
	logins map[string]Login // by name of the operation
}

// New returns a Service.
func New(cfg Config) *Service {
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	s := &Service{cfg: cfg}
	s.logins = map[string]Login{
		protocol.SessionLogin.Name:        s.login,
		protocol.SessionRefresh.Name:      s.refresh,
		protocol.SessionLogout.Name:       s.logout,
		protocol.SessionList.Name:         s.listSessions,
		protocol.SessionRevoke.Name:       s.revokeSession,
		protocol.SessionRevokeOthers.Name: s.revokeOtherSessions,
		protocol.AccountPassword.Name:     s.changePassword,
		protocol.AccountDelete.Name:       s.deleteAccount(&protocol.AccountDelete.Operation),
		protocol.AccountErase.Name:        s.deleteAccount(&protocol.AccountErase.Operation),
	}
	return s
}

// Login runs a login operation. Browsers get its tokens as cookies, and other clients in the reply.
type Login func(ctx context.Context, c *Call) (*LoginReply, error)

// FindLogin returns the function that runs a login operation, or nil for any other operation.
func (s *Service) FindLogin(op *protocol.Operation) Login { return s.logins[op.Name] }

// LoginReply is the result of a Login.
type LoginReply struct {
	Body any
	// AccessToken and RefreshToken are new tokens for the cookies of browsers; empty: the cookies stay.
	AccessToken, RefreshToken string
	// ClearAccess and ClearRefresh make browsers delete the cookie.
	ClearAccess, ClearRefresh bool
	// EndOldSession, unless it is nil, closes the sockets of the session that a change of the password has ended. The edge
	// calls it, and makes sure that the client gets the reply first: it needs the new tokens to reconnect.
	EndOldSession func()
}

// Limiter returns Config.Limiter, with which the HTTP server also limits upgrades to websockets.
func (s *Service) Limiter() *ratelimit.Limiter { return s.cfg.Limiter }
