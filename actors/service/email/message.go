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
	"github.com/rookery-chat/rookery/protocol"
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
	Language, Server, Subject, Body, Button, Link, Advice string
	summary
}

func (c *Config) contentOf(e *persistence.Email, token string) (content, error) {
	language := cmp.Or(catalogs[e.Language], catalogs[protocol.DefaultLanguage])
	text, isKnown := language.texts[e.Kind]
	if !isKnown { // queued by a newer node, which can take a retry
		return content{}, fmt.Errorf("this release has no email of the kind %s", e.Kind)
	}
	path := "/settings/security"
	switch e.Kind {
	case persistence.EmailConfirmation:
		path = "/confirm-email?token=" + token
	case persistence.EmailPasswordReset:
		path = "/reset?token=" + token
	case persistence.EmailSummary:
		path = "/inbox"
	case persistence.EmailLowDisk:
		path = "/instance/overview"
	case persistence.EmailBackupProblem, persistence.EmailBackupAction:
		path = "/instance/backups"
	case testKind, persistence.EmailCommunityDeleted, persistence.EmailPendingRetention:
		path = "/"
	default:
	}
	server := cmp.Or(oneLine(e.ServerName), "Rookery")
	fill := strings.NewReplacer("{user}", oneLine(e.Username), "{server}", server, "{detail}", oneLine(e.Detail),
		"{time}", e.CreatedAt.Time().Format(language.timeLayout)).Replace
	return content{
		Language: e.Language, Server: server, Subject: text.subject, Body: fill(text.body), Link: c.PublicURL + path,
		Button: cmp.Or(text.button, language.noticeButton), Advice: fill(cmp.Or(text.advice, language.noticeAdvice)),
		summary: c.summaryOf(e, language),
	}, nil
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
	m.Subject(text.Server + ": " + text.Subject)
	m.SetMessageIDWithValue(rand.Text() + "@" + c.ownHost())
	m.SetGenHeader("Auto-Submitted", "auto-generated") // RFC 3834: no out-of-office replies
	var lines, footer strings.Builder
	for _, line := range text.Lines {
		fmt.Fprintf(&lines, "%s\n%s\n\n", line.Text, line.URL)
	}
	if end := text.Unsubscribe; end.URL != "" { // RFC 8058
		m.SetGenHeaderPreformatted(mail.HeaderListUnsubscribe, "<"+end.URL+">")
		m.SetGenHeader(mail.HeaderListUnsubscribePost, "List-Unsubscribe=One-Click")
		fmt.Fprintf(&footer, "\n%s:\n%s\n", end.Text, end.URL)
	}
	m.SetBodyString(mail.TypeTextPlain, fmt.Sprintf("%s\n\n%s%s:\n%s\n\n%s\n%s", text.Body, &lines, text.Button, text.Link, text.Advice, &footer))
	return m, errors.Join(m.From(names.ASCIIAddress(c.From)), m.AddAlternativeHTMLTemplate(htmlPart, text))
}

// oneLine shortens a text, and removes what could end a header or make the text pass for a paragraph of the server.
func oneLine(text string) string {
	words := strings.FieldsFunc(text, func(r rune) bool { return unicode.In(r, unicode.White_Space, unicode.Cc, unicode.Bidi_Control) })
	line := []rune(strings.Join(words, " "))
	return string(line[:min(len(line), maxLine)])
}
