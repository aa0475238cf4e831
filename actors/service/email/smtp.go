package email

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/url"
	"regexp"
	"time"

	"github.com/wneessen/go-mail"
	"github.com/wneessen/go-mail/smtp"

	"github.com/rookery-chat/rookery/protocol/names"
)

const sessionTimeout = 30 * time.Second

var errPasswordLost = errors.New("the saved password was lost with the encryption key: enter it again")

// Check connects to the SMTP server and logs in, but sends nothing.
func (c *Config) Check(ctx context.Context) error {
	return c.inSession(ctx, func(*mail.Client, *smtp.Client) error { return nil })
}

func (c *Config) transmit(ctx context.Context, message *mail.Msg) error {
	return c.inSession(ctx, func(client *mail.Client, session *smtp.Client) error {
		// With SMTPUTF8, a relay may bounce the email if the next server lacks that extension.
		session.SkipSMTPUTF8(names.IsASCII(message.GetFrom()[0].Address + message.GetTo()[0].Address))
		if err := client.SendWithSMTPClient(session, message); !message.IsDelivered() {
			return err
		}
		return nil // even if the connection has failed afterwards: a retry would send a duplicate
	})
}

func (c *Config) inSession(ctx context.Context, use func(*mail.Client, *smtp.Client) error) error {
	if c.User != "" && c.Password == "" {
		return errPasswordLost
	}
	ctx, cancel := context.WithTimeout(ctx, sessionTimeout)
	defer cancel()
	conn, err := c.dial(ctx)
	if err != nil {
		return err
	}
	// go-mail ignores the context once it is connected, and leaves the connection open after some errors.
	context.AfterFunc(ctx, func() { _ = conn.Close() })
	client, err := c.newClient(conn)
	if err != nil {
		return err
	}
	session, err := client.DialToSMTPClientWithContext(ctx)
	if err == nil {
		defer func() { _ = client.CloseWithSMTPClient(session) }()
		err = use(client, session)
	}
	if err != nil && ctx.Err() != nil {
		return fmt.Errorf("%s did not answer in time: check the port and the encryption mode", c.Address())
	}
	return err
}

func (c *Config) dial(ctx context.Context) (net.Conn, error) {
	if c.TLS == ImplicitTLS {
		return new(tls.Dialer).DialContext(ctx, "tcp", c.Address())
	}
	return new(net.Dialer).DialContext(ctx, "tcp", c.Address())
}

func (c *Config) newClient(conn net.Conn) (*mail.Client, error) {
	options := []mail.Option{
		mail.WithDialContextFunc(func(context.Context, string, string) (net.Conn, error) { return conn, nil }),
		mail.WithTimeout(2 * sessionTimeout), mail.WithHELO(c.ownHost()),
	}
	if c.TLS != StartTLS {
		options = append(options, mail.WithTLSPolicy(mail.NoTLS)) // means no STARTTLS
	}
	if c.User != "" {
		// Servers announce mechanisms that their password store can't check, but these two always work. Without TLS,
		// go-mail uses them only on the same machine.
		options = append(options, mail.WithOpportunisticSMTPAuth(mail.SMTPAuthPlain, mail.SMTPAuthLogin),
			mail.WithUsername(c.User), mail.WithPassword(c.Password))
	}
	return mail.NewClient(c.Host, options...)
}

// ownHost returns the name of this server in SMTP. Mail servers distrust the host names of containers.
func (c *Config) ownHost() string {
	u, err := url.Parse(c.PublicURL)
	if err != nil || u.Hostname() == "" || net.ParseIP(u.Hostname()) != nil {
		return "localhost.localdomain"
	}
	return u.Hostname()
}

var (
	anyAddress = regexp.MustCompile(`\S+@\S+`)
	// aboutSender matches refusals that the operator can correct. Postfix and Exim delay them until after RCPT TO, and large
	// providers until after DATA. The status codes (RFC 3463) mean a bad sender, a sending limit, and security policy.
	aboutSender = regexp.MustCompile(`(?i)\b5\.(1\.[78]|4\.5|7\.\d+)\b|sender|sendas|not verified|authenticat|helo |client host|` +
		`relay(ing)? (access|denied|not)`)
)

// isPermanent reports whether a retry would fail in the same way.
func isPermanent(err error) bool {
	refusal, isRefusal := errors.AsType[*mail.SendError](err)
	if !isRefusal {
		return errors.Is(err, errBadRecipient)
	}
	return refusal.ErrorCode() >= 500 && refusal.Reason != mail.ErrSMTPMailFrom && !aboutSender.MatchString(anyAddress.ReplaceAllString(err.Error(), ""))
}
