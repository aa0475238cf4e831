package email

import (
	"cmp"
	"crypto/rand"
	_ "embed"
	"errors"
	"fmt"
	"html/template"
	"strings"
	"unicode"

	"github.com/wneessen/go-mail"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol/locales"
	"github.com/rookery-chat/rookery/protocol/names"
)

const testKind persistence.EmailKind = "TEST"

const maxLine = 500 // characters of a user's text or an SMTP server's answer

//go:embed message.html
var messageHTML string

var htmlPart = template.Must(template.New("message").Parse(messageHTML))

var errBadRecipient = errors.New("the recipient's address is not valid")

// content is an email in the recipient's language.
type content struct {
	Language     *locales.Language
	Server, Link string
	wording
	summary
}

func (c *Config) contentOf(e *persistence.Email, token string) (content, error) {
	language, server := locales.Match(e.Language), cmp.Or(oneLine(e.ServerName), "Rookery")
	text := wordingOf(e, language, server)
	if text == nil { // queued by a newer node, which can take a retry
		return content{}, fmt.Errorf("this release has no email of the kind %s", e.Kind)
	}
	path := "/settings/security"
	switch e.Kind {
	case persistence.EmailConfirmation:
		path = "/confirm-email?token=" + token
	case persistence.EmailPasswordReset:
		path = "/reset?token=" + token
	case persistence.EmailManyRemovals:
		path = e.Detail
	case persistence.EmailSummary, persistence.EmailDataLoss:
		path = "/inbox"
	case persistence.EmailApproved:
		community, _, _ := strings.Cut(e.Detail, " ")
		path = "/c/" + community
	case persistence.EmailOwnerLost:
		path = "/instance/communities"
	case persistence.EmailLowDisk:
		path = "/instance/overview"
	case persistence.EmailBackupProblem, persistence.EmailBackupAction:
		path = "/instance/backups"
	case testKind, persistence.EmailCommunityDeleted, persistence.EmailPendingRetention, persistence.EmailProbation:
		path = "/"
	default:
	}
	return content{language, server, c.PublicURL + path, *text, c.summaryOf(e, language)}, nil
}

func (c *Config) compose(e *persistence.Email, token string) (*mail.Msg, error) {
	text, err := c.contentOf(e, token)
	if err != nil {
		return nil, err
	}
	m := mail.NewMsg(mail.WithNoDefaultUserAgent())
	if m.To(names.ASCIIAddress(e.Address)) != nil {
		return nil, errBadRecipient
	}
	words := text.Language.Email()
	m.Subject(words.Subject(text.Server, text.Subject))
	m.SetMessageIDWithValue(rand.Text() + "@" + c.ownHost())
	m.SetGenHeader("Auto-Submitted", "auto-generated") // RFC 3834: no out-of-office replies
	var lines, footer strings.Builder
	for _, line := range text.Lines {
		fmt.Fprintf(&lines, "%s\n%s\n\n", line.Text, line.URL)
	}
	if end := text.Unsubscribe; end.URL != "" { // RFC 8058
		m.SetGenHeaderPreformatted(mail.HeaderListUnsubscribe, "<"+end.URL+">")
		m.SetGenHeader(mail.HeaderListUnsubscribePost, "List-Unsubscribe=One-Click")
		fmt.Fprintf(&footer, "\n%s\n%s\n", words.LinkLabel(end.Text), end.URL)
	}
	m.SetBodyString(mail.TypeTextPlain,
		fmt.Sprintf("%s\n\n%s%s\n%s\n\n%s\n%s", text.Body, &lines, words.LinkLabel(text.Button), text.Link, text.Advice, &footer))
	return m, errors.Join(m.From(names.ASCIIAddress(c.From)), m.AddAlternativeHTMLTemplate(htmlPart, text))
}

// oneLine shortens a text, and removes what could end a header or make the text pass for a paragraph of the server.
func oneLine(text string) string {
	words := strings.FieldsFunc(text, func(r rune) bool { return unicode.In(r, unicode.White_Space, unicode.Cc, unicode.Bidi_Control) })
	line := []rune(strings.Join(words, " "))
	return string(line[:min(len(line), maxLine)])
}
