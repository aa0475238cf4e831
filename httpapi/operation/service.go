package operation

import (
	"context"
	"net/netip"

	"github.com/rookery-chat/rookery/httpapi/login"
	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/replybudget"
)

// Config configures a Service. A field is required unless its comment says what nil means.
type Config struct {
	// Do passes an operation to the dispatcher. It returns a *protocol.Error for every failure that the client may see.
	Do func(ctx context.Context, op *protocol.Operation, caller protocol.Caller, in protocol.Input) (any, error)
	// Start is Do with a callback, and does not block. If it cannot send the operation to its actor without waiting, it
	// returns a function that waits and sends, which the caller must run. Otherwise it returns nil.
	Start func(op *protocol.Operation, caller protocol.Caller, in protocol.Input, onDone func(any, error)) (waitAndSend func())

	Logins  *login.Service     // nil: one without a database, for tests
	Limiter *ratelimit.Limiter // nil: no rate limits

	// TrustedNetworks have no limits per network; nil: none.
	TrustedNetworks []netip.Prefix
	// IsPrivateInvite is persistence.DB.IsPrivateInvite. Only a Service with a Limiter needs it.
	IsPrivateInvite func(ctx context.Context, code string) (bool, error)
}

// Service runs the calls of operations for the HTTP server and for sockets.
type Service struct {
	cfg     Config
	replies *replybudget.Budget
}

// New returns a Service.
func New(cfg Config) *Service {
	if cfg.Logins == nil {
		cfg.Logins = login.New(login.Config{Do: cfg.Do})
	}
	return &Service{cfg, replybudget.New()}
}

// Logins returns Config.Logins.
func (s *Service) Logins() *login.Service { return s.cfg.Logins }

// Replies returns the budget for the replies of both edges.
func (s *Service) Replies() *replybudget.Budget { return s.replies }

// Limiter returns Config.Limiter, with which the HTTP server also limits upgrades to websockets.
func (s *Service) Limiter() *ratelimit.Limiter { return s.cfg.Limiter }
