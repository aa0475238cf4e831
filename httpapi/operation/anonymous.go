package operation

import (
	"context"
	"errors"
	"net/netip"
	"slices"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/httpapi/login"
	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Anonymous callers are counted per network, and a network may be a whole school. So the operations on the way in don't
// simply count against the limits of their class.

// unguessable are the operations that check no secret, or only a signature. They have the limits ratelimit.Visits.
var unguessable = []string{
	protocol.SessionRefresh.Name, protocol.SessionLogout.Name, protocol.OnboardingGet.Name, protocol.InstancePublic.Name,
}

// refundable are the operations whose calls are a ratelimit.Attempt.
var refundable = []string{
	protocol.SessionLogin.Name, protocol.SessionSecondFactor.Name, protocol.SessionPasskeyChallenge.Name, protocol.SessionPasskey.Name,
	protocol.DesktopRedeem.Name, protocol.SSOStart.Name, protocol.SSOLogin.Name, protocol.ArrivalInviteGet.Name,
	protocol.InvitePublic.Name, protocol.PlaceholderGet.Name, protocol.UserRegister.Name, protocol.AccountReset.Name,
	protocol.EmailResetPassword.Name, ResetForm, ConfirmEmailForm,
}

// Names of the calls that pages make.
const (
	ResetForm        = "POST /reset"
	ConfirmEmailForm = "POST /confirm-email"
	// PageSuffix follows the name of an operation. The page then has the same limits, but counts separately.
	PageSuffix = " page"
)

// reasonsWithoutGuess refuse a caller whose password, code or ticket was right.
var reasonsWithoutGuess = []protocol.Reason{
	protocol.ReasonAccountBanned, protocol.ReasonBannedFromCommunity, protocol.ReasonRegistrationClosed, protocol.ReasonEmailOtherAccount,
	protocol.ReasonInviteDisabled, protocol.ReasonInviteExhausted, protocol.ReasonInviteExpired, protocol.ReasonInviteLimitReached,
	protocol.ReasonInvitesPaused, protocol.ReasonSSORequired, protocol.ReasonSSODenied, protocol.ReasonSSONotAllowed,
	protocol.ReasonSSONotLinked, protocol.ReasonSSOAccountExists, protocol.ReasonPasswordGuessable,
}

const inviteLookupTimeout = 5 * time.Second

// IsTrusted reports whether an address is exempt from the limits per network.
func (s *Service) IsTrusted(address netip.Addr) bool {
	return slices.ContainsFunc(s.cfg.TrustedNetworks, func(network netip.Prefix) bool { return network.Contains(address) })
}

func (s *Service) countAnonymous(ctx context.Context, c *Call, limits []ratelimit.Limit) (usage ratelimit.Usage, err error) {
	from := ratelimit.SourceOf(c.Caller)
	if c.Name == protocol.SessionRefresh.Name {
		if user := s.cfg.Logins.RefreshingUser(c.LoginRequest()); user != "" {
			return s.cfg.Limiter.HitFrom(ctx, c.Name+"|"+user, from, ratelimit.Refreshes)
		}
	}
	address, _ := netip.ParseAddr(c.Caller.Address) // no network contains an unknown address
	switch {
	case s.IsTrusted(address):
		return usage, nil
	case slices.Contains(refundable, strings.TrimSuffix(c.Name, PageSuffix)):
		c.attempt, usage, err = s.cfg.Limiter.Begin(ctx, c.Name, from, c.target(), limits)
		if err != nil || c.Name != protocol.UserRegister.Name {
			return usage, err
		}
		var isPublic bool
		c.isInvited, isPublic = s.classifyRegistration(ctx, c)
		if isPublic { // anyone can repeat it, so it is limited too, but must not hold up those with an invite
			c.attempt.Cancel(ctx)
			c.attempt, usage, err = s.cfg.Limiter.Begin(ctx, c.Name+"|public", from, "", limits)
		}
		return usage, err
	case slices.Contains(unguessable, c.Name):
		limits = ratelimit.Visits
	}
	return s.cfg.Limiter.HitFrom(ctx, c.Name, from, limits)
}

// target returns the account whose password a call tries, or "".
func (c *Call) target() string {
	if c.Name != protocol.SessionLogin.Name {
		return ""
	}
	return login.UsernameOf(c.Input)
}

// Finish takes the result of a call that Count has allowed, and refunds the call if it was no guess. It may wait for
// Redis. Only the first result of a call counts.
func (s *Service) Finish(ctx context.Context, c *Call, err error) {
	if c.attempt == nil {
		return
	}
	var reason protocol.Reason
	var wasTurnedAway bool // at the edge; a busy actor names no time, and refuses after the password was hashed
	if refusal, ok := errors.AsType[*protocol.Error](err); ok {
		reason, wasTurnedAway = refusal.Reason, refusal.Reason == protocol.ReasonServerBusy && refusal.RetryAfter > 0
	}
	hasSucceeded := err == nil || reason == protocol.ErrSecondFactorRequired.Reason
	isTaken := reason == protocol.ReasonUsernameTaken || reason == protocol.ReasonEmailTaken
	wasNotChecked := protocol.HasCode(err, protocol.CodeInvalid) || protocol.HasCode(err, protocol.CodeRateLimited)
	switch {
	case wasTurnedAway:
		c.attempt.Cancel(ctx)
	case c.isInvited && (hasSucceeded || isTaken):
		c.attempt.Refund(ctx, ratelimit.RefundedRegistrations, hasSucceeded)
	case c.isInvited, persistence.IsUnreachable(err):
		c.attempt.RefundRefusal(ctx)
	case c.Name == protocol.UserRegister.Name, c.hasRegistered:
		c.attempt.Keep(ctx)
	case hasSucceeded:
		c.attempt.Refund(ctx, ratelimit.Refunds, true)
	case wasNotChecked, slices.Contains(reasonsWithoutGuess, reason):
		c.attempt.RefundRefusal(ctx)
	default:
		c.attempt.Keep(ctx)
	}
	c.attempt = nil
}

// classifyRegistration reports whether a registration has a private code, or else a public one or none. A guess is neither.
func (s *Service) classifyRegistration(ctx context.Context, c *Call) (isPrivate, isPublic bool) {
	code, _ := c.Input.BodyFields()["code"].(string)
	if code = strings.TrimSpace(code); code == "" {
		return false, true
	}
	ctx, cancel := context.WithTimeout(ctx, inviteLookupTimeout)
	defer cancel()
	isPrivate, err := s.cfg.IsPrivateInvite(ctx, code)
	return err == nil && isPrivate, err == nil && !isPrivate
}
