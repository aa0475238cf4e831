package email

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const recordTimeout = 5 * time.Second

// Sender sends the emails of a server. All exported fields are required.
type Sender struct {
	Flags           Config // if it has a Host, it wins over the saved settings
	DB              *persistence.DB
	Log             *slog.Logger
	SetQueueEnabled func(bool) error // Refresh calls it

	refreshing sync.Mutex
	isEnabled  atomic.Bool
}

// Send makes one attempt at a queued email. It returns an error only if another attempt may succeed.
func (s *Sender) Send(ctx context.Context, id protocol.AnyID) error {
	token := rand.Text() + rand.Text()
	queued, err := s.DB.BeginEmailAttempt(ctx, id, sha256.Sum256([]byte(token)))
	if queued == nil {
		return err
	}
	if queued.Kind == persistence.EmailSummary {
		if queued.Missed, err = s.DB.SummaryLines(ctx, id, queued.EmailRecipient); err != nil || len(queued.Missed) == 0 {
			return err
		}
	}
	config, err := s.Config(ctx)
	if err == nil {
		_, err = config.deliver(ctx, queued, token)
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), recordTimeout) // also while the node stops
	defer cancel()
	switch {
	case err == nil:
		return s.DB.EndEmailAttempt(ctx, id, persistence.EmailSent, "")
	case isPermanent(err):
		s.Log.Warn("the SMTP server has refused an email; its answer is in the server settings", "user", queued.User, "kind", queued.Kind)
		return s.DB.EndEmailAttempt(ctx, id, persistence.EmailRefused, oneLine(err.Error()))
	}
	return errors.Join(errNotSent, s.DB.EndEmailAttempt(ctx, id, persistence.EmailQueued, oneLine(err.Error())))
}

// errNotSent stands in for the SMTP server's answer in the log and the job queue, because that can name the recipient.
var errNotSent = errors.New("the email was not sent: run rookery doctor for the reason")

// SendTest sends a test email with the current settings.
func (s *Sender) SendTest(ctx context.Context, to persistence.EmailRecipient) (protocol.TestEmailResult, error) {
	config, err := s.Config(ctx)
	if err != nil {
		return protocol.TestEmailResult{}, err
	}
	return config.SendTest(ctx, to), nil
}

// SendTest sends a test email at once.
func (c *Config) SendTest(ctx context.Context, to persistence.EmailRecipient) protocol.TestEmailResult {
	answer, err := c.deliver(ctx, &persistence.Email{EmailRecipient: to, Kind: testKind}, "" /* no token */)
	if err != nil {
		answer = err.Error()
	}
	return protocol.TestEmailResult{IsAccepted: err == nil, Answer: oneLine(answer)}
}

func (c *Config) deliver(ctx context.Context, e *persistence.Email, token string) (answer string, err error) {
	message, err := c.compose(e, token)
	if err != nil {
		return "", err
	}
	err = c.transmit(ctx, message)
	return message.ServerResponse(), err
}
