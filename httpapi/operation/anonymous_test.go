package operation

import (
	"context"
	"io"
	"net/netip"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

func TestCallsOfOneNetworkInAMinute(t *testing.T) {
	const tries, trusted = 1500, "198.51.100.7"
	logIn, register, preview := &protocol.SessionLogin.Operation, &protocol.UserRegister.Operation, &protocol.InvitePublic.Operation
	taken, unknown := protocol.Conflict(protocol.ReasonUsernameTaken, ""), protocol.NotFound(protocol.ReasonInviteNotFound, "")
	for _, row := range []struct {
		op     *protocol.Operation
		code   string
		result error
		want   int
	}{
		{logIn, "", nil, 1010},
		{logIn, "", protocol.ErrSecondFactorRequired, 1010},
		{logIn, "", protocol.ErrUnauthorized, 10},
		{logIn, "", context.Canceled, 10},
		{logIn, "", &protocol.Error{Reason: protocol.ReasonServerBusy, RetryAfter: time.Second}, tries},
		{register, "", protocol.Unavailable(protocol.ReasonServerBusy, ""), 10},
		{preview, "", nil, 1020},
		{preview, "", unknown, 20},
		{register, "private", nil, 310},
		{register, "private", taken, 310},
		{register, "private", &protocol.Error{Code: protocol.CodeInvalid}, 1010},
		{register, "private", protocol.Forbidden(protocol.ReasonInviteLimitReached, ""), 1010},
		{register, "private", protocol.ErrInvitesPaused, 1010},
		{logIn, "", protocol.Unauthorized(protocol.ReasonAccountBanned, ""), 1010},
		{logIn, "", protocol.Forbidden(protocol.ReasonSSORequired, ""), 1010},
		{logIn, "", protocol.ErrRateLimited, 1010},
		{logIn, "", io.ErrUnexpectedEOF, 1010},
		{&protocol.EmailResetPassword.Operation, "", &protocol.Error{Code: protocol.CodeInvalid}, 1010},
		{register, "public", nil, 10},
		{register, " ", nil, 10},
		{register, "", taken, 10},
		{register, "guess", unknown, 10},
		{&protocol.SessionRefresh.Operation, "", protocol.ErrUnauthorized, tries},
	} {
		now := time.Now()
		s := newLimitedService(&now)
		s.cfg.TrustedNetworks = []netip.Prefix{netip.MustParsePrefix("198.51.100.0/24")}
		s.cfg.IsPrivateInvite = func(_ context.Context, code string) (bool, error) { return code == "private", nil }
		for address, want := range map[string]int{"192.0.2.1": row.want, trusted: tries} {
			allowed := 0
			for range tries {
				now = now.Add(time.Minute / tries)
				c := Call{Name: row.op.Name, Caller: protocol.Caller{Address: address}}
				c.Input.Body = []byte(`{"code":"` + row.code + `"}`)
				if _, err := s.Count(t.Context(), &c, row.op.Rate); err == nil {
					s.Finish(t.Context(), &c, row.result)
					allowed++
				}
			}
			if allowed != want {
				t.Errorf("%s from %s, %q, %v: %d calls, want %d", row.op.Name, address, row.code, row.result, allowed, want)
			}
		}
	}
}
