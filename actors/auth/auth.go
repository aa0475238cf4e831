package auth

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/expiring"
)

const (
	// loadTimeout bounds one load of an account, for which several requests may wait.
	loadTimeout = 5 * time.Second
	// verifiedLifetime is how long the cache of verified tokens keeps a token.
	verifiedLifetime = 10 * time.Second
	// maxVerifiedTokens limits that cache. A token takes about 300 bytes.
	maxVerifiedTokens = 1 << 14
)

// Clients compare the texts of these errors.
var (
	ErrRevoked = protocol.Unauthorized(protocol.ReasonTokenRevoked, "Token has been revoked")
	ErrBanned  = protocol.Unauthorized(protocol.ReasonAccountBanned, "Account has been banned")
)

// Config configures an Authenticator. Both secrets, DB and Node are required.
type Config struct {
	AccessSecret  []byte // signs access tokens
	RefreshSecret []byte // signs refresh tokens
	DB            *persistence.DB
	Node          *cluster.Node
	Log           *slog.Logger     // nil: no logs
	Now           func() time.Time // nil: time.Now
}

// Authenticator authenticates callers by their tokens and passwords.
type Authenticator struct {
	*Passwords

	cfg      Config
	accounts *accounts
	verified expiring.Cache[tokenHash, accessToken] // valid access tokens, for verifyAccess

	accessSecret atomic.Pointer[[]byte]
	importedKeys atomic.Pointer[[]string] // the keys with which other chat servers signed imported refresh tokens
}

// New returns the Authenticator of a node and starts the actor that receives the invalidations of other nodes.
func New(cfg Config) (*Authenticator, error) {
	if len(cfg.AccessSecret) == 0 || len(cfg.RefreshSecret) == 0 {
		return nil, errors.New("auth: Config.AccessSecret and Config.RefreshSecret must be set")
	}
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	passwordsAtOnce := max(1, runtime.GOMAXPROCS(0)/2) // other requests need processors, too
	a := &Authenticator{cfg: cfg, Passwords: newPasswords(passwordsAtOnce)}
	a.ReplaceAccessSecret(cfg.AccessSecret)
	a.accounts = newAccounts(cfg.Now, a.loadAccount)
	a.verified = expiring.New[tokenHash, accessToken](maxVerifiedTokens, verifiedLifetime)
	cfg.Node.OnLoss(a.accounts.invalidateAll) // messages to this node were lost, perhaps invalidations
	cfg.Node.OnDeath(a.handleDeadNode)
	if _, err := cfg.Node.Spawn(ActorName, a.actorProps()); err != nil {
		return nil, fmt.Errorf("start actor %q: %w", ActorName, err)
	}
	return a, nil
}

// Authenticate returns the caller to whom an access token or a bot's token belongs. It returns a *protocol.Error when
// the token is refused. Any other error means that the account could not be loaded.
func (a *Authenticator) Authenticate(ctx context.Context, token string) (protocol.Caller, error) {
	if err := a.cfg.Node.AwaitServing(ctx); err != nil { // the node may have missed invalidations
		return protocol.Caller{}, err
	}
	if bot, hash, isBotToken := protocol.ParseBotToken(token); isBotToken {
		return a.authenticateBot(ctx, bot, hash)
	}
	t, err := a.verifyAccess(token)
	if err != nil {
		return protocol.Caller{}, protocol.ErrUnauthorized
	}
	return a.authorize(ctx, t.caller)
}

// authorize returns the caller with the account's current rights (Owner, Actions), unless the account or token is refused.
func (a *Authenticator) authorize(ctx context.Context, caller protocol.Caller) (protocol.Caller, error) {
	account, err := a.accounts.get(ctx, caller.UserID)
	if err != nil {
		return protocol.Caller{}, err
	}
	if account != nil {
		caller.Profile = account.Profile
	}
	if caller.Bot { // has no rights on the instance
		owner, err := a.checkBot(ctx, account, caller.Session)
		if err != nil {
			return protocol.Caller{}, err
		}
		caller.LacksFactor = owner.LacksFactor // whoever gets into the owner's account can reset the bot's token
		return caller, nil
	}
	if err := checkAccount(account, caller.Token, caller.Session); err != nil { // deleted, banned, or token revoked
		return protocol.Caller{}, err
	}
	caller.Owner, caller.Actions = account.Role == protocol.RoleOwner, account.Actions
	caller.Applicant = account.IsApplicant
	if caller.LacksFactor = account.LacksFactor && !caller.Operator; caller.LacksFactor {
		caller.Owner, caller.Actions = false, protocol.ActionSet{}
	}
	return caller, nil
}

// loadAccount reads an account from Postgres. It returns nil when the user does not exist.
func (a *Authenticator) loadAccount(user protocol.UserID) (*persistence.AccountState, error) {
	ctx, cancel := context.WithTimeout(context.Background(), loadTimeout)
	defer cancel()
	account, err := a.cfg.DB.AccountState(ctx, user, protocol.InstantOf(a.cfg.Now()))
	if protocol.HasCode(err, protocol.CodeNotFound) {
		return nil, nil
	}
	return &account, err
}

// Generation returns a number that changes whenever the user's account may have changed. To use Recheck later, read the
// generation before the call of Authenticate: then Recheck also notices a change that happened during that call.
func (a *Authenticator) Generation(user protocol.UserID) uint32 {
	return a.accounts.generationCounter(user).Load()
}

// Recheck checks whether a caller whom Authenticate accepted earlier is still accepted. It returns the caller with the
// current rights, and the current generation for the next call. It returns the same errors as Authenticate.
//
// Pass the generation from the last check. If the account still has that generation, Recheck returns the caller unchanged,
// except for an applicant.
func (a *Authenticator) Recheck(
	ctx context.Context, caller protocol.Caller, generation uint32,
) (checked protocol.Caller, current uint32, err error) {
	if err := a.cfg.Node.AwaitServing(ctx); err != nil {
		return caller, generation, err
	}
	current = a.Generation(caller.UserID)
	if current != generation || caller.Applicant {
		caller, err = a.authorize(ctx, caller)
	}
	return caller, current, err
}
