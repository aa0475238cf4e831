package preview

import (
	"encoding/json"
	"html"
	"net/url"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

var pageURL = &url.URL{Scheme: "https", Host: "a.test", Path: "/dir/page"}

var pages = []struct {
	name, contentType, page string
	want                    metadata
}{
	{name: "Open Graph wins", page: `<title>T</title><meta name="twitter:title" content="W"><meta property="og:title" content="A &amp; B">
		<meta property="og:title" content="second"><meta name=description content=plain><META PROPERTY="OG:description" content=" one
		line "/><meta property="og:site_name" content="Site"><meta property="og:image" content="../i.png">`,
		want: metadata{title: "A & B", description: "one line", site: "Site", pageTitle: "T", imageURL: "https://a.test/i.png"}},
	{name: "Twitter", page: `<meta property="og:title" content=" "><meta name="twitter:title" content="W"><meta name="twitter:image" content="//b.test/i">`,
		want: metadata{title: "W", imageURL: "https://b.test/i"}},
	{name: "oEmbed", page: `<link type="text/xml+oembed" href="x"><link rel=alternate type="application/json+oembed" href="/o?a=1&amp;b=2">`,
		want: metadata{oEmbedURL: "https://a.test/o?a=1&b=2"}},
	{name: "no markup", page: `<script>'<meta property="og:title" content="S">'</script><!-- <title>C</title> --><body><svg><title>I</title>`},
	{name: "other schemes", page: `<meta property="og:image" content="file:///etc/passwd"><link type="application/json+oembed" href="javascript:x">`},
	{name: "charset in the header", contentType: "text/html; charset=iso-8859-1", page: "<title>Gr\xfc\xdfe</title>", want: metadata{pageTitle: "Grüße"}},
	{name: "charset in the page", page: "<meta charset=shift_jis><title>\x93\xfa\x96\x7b</title>", want: metadata{pageTitle: "日本"}},
	{name: "late UTF-8, cut off", page: "<script>" + strings.Repeat(" ", 3000) + "</script><title>Да</title>\xe6\x97",
		want: metadata{pageTitle: "Да"}},
	{name: "http-equiv", contentType: "text/html; charset=none", want: metadata{pageTitle: "日本"},
		page: `<!-- <meta charset=koi8-r> --><meta content="text/html; charset=EUC-JP" http-equiv=content-type>` +
			"<title>\xc6\xfc\xcb\xdc</title>"},
	{name: "UTF-16", contentType: "text/html; charset=utf-8", page: "\xff\xfe<\x00t\x00i\x00t\x00l\x00e\x00>\x00\xfc\x00", want: metadata{pageTitle: "ü"}},
	{name: "wrongly UTF-16", page: "<meta charset=UTF-16><title>ü</title>", want: metadata{pageTitle: "ü"}},
	{name: "refresh", page: `<meta http-equiv=Refresh content="0; URL='/new'">`, want: metadata{refreshURL: "https://a.test/new"}},
	{name: "reload", page: `<meta http-equiv=refresh content="5;url=page">`},
	{name: "late refresh", page: `<meta http-equiv=refresh content="900;url=/logout">`},
	{name: "base", page: `<base href="//b.test/c/"><meta property="og:image" content="i">`, want: metadata{imageURL: "https://b.test/c/i"}},
	{name: "space", page: `<meta property="og:image" content=" /i?a=%31&amp;b=x y ">`, want: metadata{imageURL: "https://a.test/i?a=%31&b=x%20y"}},
	{name: "late UTF-8", page: strings.Repeat(" ", 2000) + "<title>Grüße</title>\xc3", want: metadata{pageTitle: "Grüße"}},
	{name: "invisible", page: "<title>a\u202eb&#1;</title>", want: metadata{pageTitle: "ab"}},
	{name: "cut off", page: `<title>T</title><meta property="og:title" content="ha`, want: metadata{pageTitle: "T"}},
}

func TestParsePage(t *testing.T) {
	t.Parallel()
	for _, c := range pages {
		if got := parsePage([]byte(c.page), c.contentType, pageURL); got != c.want {
			t.Errorf("%s: got %+v, want %+v", c.name, got, c.want)
		}
	}
}

var oEmbeds = map[string]metadata{
	`{"type":"video","title":"T","author_name":"A","provider_name":"P","thumbnail_url":"https://a.test/t","url":"https://a.test/v","html":"<iframe>"}`: {
		title: "T", author: "A", site: "P", imageURL: "https://a.test/t",
	},
	`{"type":"photo","url":"https://a.test/p","thumbnail_url":"https://a.test/t"}`: {imageURL: "https://a.test/p"},
	`{"title":7,"author_name":"A","thumbnail_url":"/relative"}`:                    {author: "A"},
	`{"title":"Tom &amp; Ada&#8217;s cut&copy"}`:                                   {title: "Tom & Ada’s cut&copy"},
	`<html>`: {},
}

func TestParseOEmbed(t *testing.T) {
	t.Parallel()
	for answer, want := range oEmbeds {
		if got := parseOEmbed([]byte(answer)); got != want {
			t.Errorf("%s: got %+v, want %+v", answer, got, want)
		}
	}
}

func TestKnownOEmbedURL(t *testing.T) {
	t.Parallel()
	for link, want := range map[string]string{
		"https://youtu.be/x?t=1":             "https://www.youtube.com/oembed?format=json&url=https%3A%2F%2Fyoutu.be%2Fx%3Ft%3D1",
		"https://www.youtube.com/about":      "",
		"https://youtube.com.a.test/watch?v": "",
	} {
		if u, _ := url.Parse(link); knownOEmbedURL(u) != want {
			t.Errorf("%s: got %q", link, knownOEmbedURL(u))
		}
	}
}

// checkMetadata checks what must hold whatever a website sends.
func checkMetadata(t interface{ Fatalf(string, ...any) }, m metadata) {
	for _, text := range []string{m.title, m.pageTitle, m.author, m.site, m.description} {
		if !rules.Storable(text) || strings.ContainsFunc(text, unicode.IsControl) || utf8.RuneCountInString(text) > maxDescription {
			t.Fatalf("invalid text %q", text)
		}
	}
	for _, address := range []string{m.imageURL, m.oEmbedURL, m.refreshURL} {
		if address != "" && !strings.HasPrefix(address, "http://") && !strings.HasPrefix(address, "https://") {
			t.Fatalf("invalid URL %q", address)
		}
	}
}

func TestParsersOnAnyInput(t *testing.T) {
	t.Parallel()
	piece := rapid.OneOf(rapid.String(), rapid.SampledFrom([]string{
		`<meta property="og:title" content="`, `<meta property="og:image" content="`, `<meta name="description" content="`,
		`<link type="application/json+oembed" href="`, `">`, `<title>`, `</title>`, `<meta charset="utf-16">`, `<script>`, `&#0;`,
		"\xff", "\x00", "HTTP://", "data:", strings.Repeat("long ", 200),
	}))
	testenv.Check(t, func(r *rapid.T) {
		text := strings.Join(rapid.SliceOf(piece).Draw(r, "pieces"), "")
		checkMetadata(r, parsePage([]byte(text), "text/html", pageURL))
		answer, _ := json.Marshal(map[string]string{"title": text, "author_name": text, "thumbnail_url": text})
		checkMetadata(r, parseOEmbed(answer))
	})
}

func TestTitleSurvivesEscaping(t *testing.T) {
	t.Parallel()
	testenv.Check(t, func(r *rapid.T) {
		title := rules.FitLine(rapid.String().Draw(r, "title"), protocol.MaxEmbedTitle)
		page := `<meta property="og:title" content="` + html.EscapeString(title) + `">`
		answer, _ := json.Marshal(map[string]string{"title": html.EscapeString(title)})
		if fromPage, fromAnswer := parsePage([]byte(page), "", pageURL).title, parseOEmbed(answer).title; fromPage != title || fromAnswer != title {
			r.Fatalf("%q became %q and %q", title, fromPage, fromAnswer)
		}
	})
}

func FuzzParsePage(f *testing.F) {
	for _, c := range pages {
		f.Add([]byte(c.page), c.contentType)
	}
	f.Fuzz(func(t *testing.T, page []byte, contentType string) {
		checkMetadata(t, parsePage(page, contentType, pageURL))
	})
}

func FuzzParseOEmbed(f *testing.F) {
	for answer := range oEmbeds {
		f.Add([]byte(answer))
	}
	f.Fuzz(func(t *testing.T, answer []byte) { checkMetadata(t, parseOEmbed(answer)) })
}
