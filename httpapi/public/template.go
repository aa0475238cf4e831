package public

import (
	"bytes"
	"embed"
	"html/template"
	"net/mail"
	"slices"
	"sync"
	"time"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/httpapi/web"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

// Policy is the Content-Security-Policy of all documents.
const Policy = "default-src 'none'; style-src 'self'; font-src 'self'; img-src 'self'; " +
	"base-uri 'none'; form-action 'self'; frame-ancestors 'self'"

//go:embed *.html page.css
var sources embed.FS

var templates = template.Must(template.New("").Funcs(template.FuncMap{
	"channelPath": channelPath,
	"postPath":    postPath,
	"timestamp":   timestamp,
	"htmlOf":      htmlOf,
	"directed":    markdown.WithDirection,
	"maxQuery":    func() int { return maxQuery },
	"contact":     contact,
}).ParseFS(sources, "*.html"))

// Assets returns the styles and fonts by path. All are embedded, so it ignores errors.
var Assets = sync.OnceValue(func() map[string]Response {
	theme, _ := web.Theme.ReadFile("client/theme.css")
	own, _ := sources.ReadFile("page.css")
	all := map[string]Response{"/public/page.css": {Type: "text/css; charset=utf-8", Body: slices.Concat(theme, own)}}
	fonts, _ := web.Theme.ReadDir("client/fonts")
	for _, font := range fonts {
		content, _ := web.Theme.ReadFile("client/fonts/" + font.Name())
		all["/public/fonts/"+font.Name()] = Response{Type: "font/woff2", Body: content}
	}
	return all
})

// ErrorPage explains a status. It is in English, because another language would reveal the channel.
func ErrorPage(status int) Response {
	p := &page{wording: wordingIn("en"), NoIndex: true, Title: "Couldn't load this page", Description: "Try again in a minute."}
	if status == errNotFound.Status() {
		p.Title, p.Description = "Page not found", "It doesn't exist, or it isn't public."
	}
	response, _ := render("error", p) // has no input that could make it fail
	return response
}

func render(name string, data any) (Response, error) {
	var body bytes.Buffer
	err := templates.ExecuteTemplate(&body, name, data)
	return Response{Type: "text/html; charset=utf-8", Body: bytes.Map(replaceControl, body.Bytes())}, err
}

// replaceControl handles the characters of pasted terminal output that HTML forbids.
func replaceControl(r rune) rune {
	if r < ' ' && r != '\t' && r != '\n' && r != '\r' {
		return utf8.RuneError
	}
	return r
}

func contact(text string) []markdown.Node {
	address, err := mail.ParseAddress(text)
	if err != nil {
		return markdown.ParseLiteral(markdown.Span{Text: text})
	}
	link := textIn(markdown.Link, text)
	link.Detail = "mailto:" + address.Address
	return []markdown.Node{link}
}

func timestamp(at protocol.Instant) string {
	if at == 0 {
		return ""
	}
	return at.Time().UTC().Format(time.RFC3339)
}
