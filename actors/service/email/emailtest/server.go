package emailtest

import (
	"crypto/tls"
	"encoding/pem"
	"io"
	"log"
	"mime"
	"mime/multipart"
	"net"
	"net/http/httptest"
	"net/mail"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"
)

// The login that a Server demands.
const (
	User     = "rookery"
	Password = "smtp password"
)

// Message is a received email, decoded.
type Message struct {
	Header                    mail.Header
	Subject, Text, HTML       string
	IsEncrypted, UsesSMTPUTF8 bool
}

var linkPattern = regexp.MustCompile(`https?://[^/\s]+(/\S*?(?:\?token=(\w+))?)\s`)

// Link returns the path and query of the email's link.
func (m Message) Link() string { return linkPattern.FindStringSubmatch(m.Text)[1] }

// Token returns the token in the email's link.
func (m Message) Token() string { return linkPattern.FindStringSubmatch(m.Text)[2] }

// Server receives email.
type Server struct {
	Port     int
	CertFile string // the same certificate for all Servers; a client trusts it with $SSL_CERT_FILE

	tlsMode   string
	mailboxes sync.Map // address → *mailbox
}

type mailbox struct {
	messages chan Message
	refusals chan *smtp.SMTPError
}

// Start starts a server until the test ends. tlsMode is a value of --smtp-tls.
func Start(t testing.TB, tlsMode string) *Server {
	t.Helper()
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := &Server{Port: listener.Addr().(*net.TCPAddr).Port, CertFile: filepath.Join(t.TempDir(), "smtp.pem"), tlsMode: tlsMode}
	https := httptest.NewTLSServer(nil) // only for its certificate
	https.Close()
	if err := os.WriteFile(s.CertFile, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: https.Certificate().Raw}), 0o600); err != nil {
		t.Fatal(err)
	}
	server := smtp.NewServer(smtp.BackendFunc(func(c *smtp.Conn) (smtp.Session, error) { return &session{server: s, conn: c}, nil }))
	server.AllowInsecureAuth, server.EnableSMTPUTF8, server.ErrorLog = true, true, log.New(io.Discard, "", 0)
	switch config := (&tls.Config{Certificates: https.TLS.Certificates}); tlsMode {
	case "starttls":
		server.TLSConfig = config
	case "tls":
		listener = tls.NewListener(listener, config)
	}
	go func() { _ = server.Serve(listener) }()
	t.Cleanup(func() { _, _ = server.Close(), listener.Close() })
	return s
}

// Flags returns the settings that make Rookery use this server, except for --public-url.
func (s *Server) Flags() []string {
	return []string{
		"--smtp-host", "127.0.0.1", "--smtp-port", strconv.Itoa(s.Port), "--smtp-tls", s.tlsMode,
		"--smtp-user", User, "--smtp-password", Password, "--smtp-from", "Chat <chat@example.test>",
	}
}

// RefuseNext answers the next email to an address with an SMTP error code.
func (s *Server) RefuseNext(address string, code int) {
	s.RefuseNextWith(address, code, "Mailbox unavailable")
}

// RefuseNextWith is RefuseNext with the text of the answer.
func (s *Server) RefuseNextWith(address string, code int, text string) {
	s.mailbox(address).refusals <- &smtp.SMTPError{Code: code, Message: text}
}

// Next waits for the next email to an address.
func (s *Server) Next(t testing.TB, address string) Message {
	t.Helper()
	select {
	case m := <-s.mailbox(address).messages:
		return m
	case <-time.After(2 * time.Minute):
		t.Fatalf("%s got no email", address)
		return Message{}
	}
}

func (s *Server) mailbox(address string) *mailbox {
	const capacity = 100
	box, _ := s.mailboxes.LoadOrStore(address, &mailbox{make(chan Message, capacity), make(chan *smtp.SMTPError, capacity)})
	return box.(*mailbox)
}

type session struct {
	server     *Server
	conn       *smtp.Conn
	isLoggedIn bool
	usesUTF8   bool
	recipient  *mailbox
}

func (s *session) Reset()                   {}
func (s *session) Logout() error            { return nil }
func (s *session) AuthMechanisms() []string { return []string{sasl.Plain} }

func (s *session) Auth(string) (sasl.Server, error) {
	return sasl.NewPlainServer(func(_, user, password string) error {
		if s.isLoggedIn = user == User && password == Password; !s.isLoggedIn {
			return smtp.ErrAuthFailed
		}
		return nil
	}), nil
}

func (s *session) Mail(_ string, options *smtp.MailOptions) error {
	s.usesUTF8 = options.UTF8
	if !s.isLoggedIn {
		return smtp.ErrAuthRequired
	}
	return nil
}

func (s *session) Rcpt(address string, _ *smtp.RcptOptions) error {
	s.recipient = s.server.mailbox(address)
	select {
	case refusal := <-s.recipient.refusals:
		return refusal
	default:
		return nil
	}
}

func (s *session) Data(r io.Reader) error {
	raw, err := mail.ReadMessage(r)
	if err != nil {
		return err
	}
	m := Message{Header: raw.Header, UsesSMTPUTF8: s.usesUTF8}
	_, m.IsEncrypted = s.conn.TLSConnectionState()
	if m.Subject, err = new(mime.WordDecoder).DecodeHeader(raw.Header.Get("Subject")); err != nil {
		return err
	}
	_, parameters, err := mime.ParseMediaType(raw.Header.Get("Content-Type"))
	if err != nil {
		return err
	}
	parts := multipart.NewReader(raw.Body, parameters["boundary"])
	for _, text := range []*string{&m.Text, &m.HTML} {
		part, err := parts.NextPart()
		if err != nil {
			return err
		}
		decoded, err := io.ReadAll(part)
		if err != nil {
			return err
		}
		*text = string(decoded)
	}
	s.recipient.messages <- m
	return nil
}
