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
type content struct{ Language, Server, Subject, Body, Button, Link, Advice string }

func (c *Config) contentOf(e *persistence.Email, token string) (content, error) {
	language := cmp.Or(catalogs[e.Language], catalogs[protocol.DefaultEmailLanguage])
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
	case testKind:
		path = "/"
	default:
	}
	server := cmp.Or(oneLine(e.ServerName), "Rookery")
	fill := strings.NewReplacer("{user}", oneLine(e.Username), "{server}", server, "{detail}", oneLine(e.Detail),
		"{time}", e.CreatedAt.Time().Format(language.timeLayout)).Replace
	return content{
		Language: e.Language, Server: server, Subject: text.subject, Body: fill(text.body), Link: c.PublicURL + path,
		Button: cmp.Or(text.button, language.noticeButton), Advice: fill(cmp.Or(text.advice, language.noticeAdvice)),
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
	m.SetBodyString(mail.TypeTextPlain, fmt.Sprintf("%s\n\n%s:\n%s\n\n%s\n", text.Body, text.Button, text.Link, text.Advice))
	return m, errors.Join(m.From(names.ASCIIAddress(c.From)), m.AddAlternativeHTMLTemplate(htmlPart, text))
}

// oneLine shortens a text, and removes what could end a header or make the text pass for a paragraph of the server.
func oneLine(text string) string {
	words := strings.FieldsFunc(text, func(r rune) bool { return unicode.In(r, unicode.White_Space, unicode.Cc, unicode.Bidi_Control) })
	line := []rune(strings.Join(words, " "))
	return string(line[:min(len(line), maxLine)])
}
