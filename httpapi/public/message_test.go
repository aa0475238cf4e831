package public

import (
	"bytes"
	"cmp"
	"encoding/json"
	"encoding/xml"
	"strings"
	"testing"

	"golang.org/x/net/html"
	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// pageWithPost returns the page of a post, in which every other text that members choose is name.
func pageWithPost(name string, post persistence.PublicMessage) *page {
	tags := []protocol.ForumTag{{ID: protocol.AnyID{3}, Name: name}}
	channels := []persistence.PublicChannel{{ID: protocol.ChannelID{1}, Name: name, Community: name, Contact: name, IsForum: true, Tags: tags}}
	p := &page{site: &Site{}, wording: wordingIn("en"), Channel: &channels[0], Channels: channels}
	post.AuthorID, post.Author = protocol.UserID{2}, name
	p.show([]persistence.PublicMessage{post})
	p.Post = p.Messages[0]
	p.Title, p.Description, p.Canonical, p.Structured = p.Post.Title, p.Post.Summary(), "/", p.structuredData(0)
	return p
}

func plain(text string) protocol.Span {
	return protocol.Span{Type: protocol.SpanPlaintext, Text: &text}
}

func TestContent(t *testing.T) {
	t.Parallel()
	secret := new("secret")
	for want, spans := range map[string][]protocol.Span{
		"<strong>a</strong><br><em>b</em> 🎉":    {plain("**a**\n*b* :tada:")},
		`<ol dir="auto"><li value="3">`:         {plain("3. a\n4. b")},
		"<tr><th>a</th><th>b</th></tr><tr><td>": {plain("| a | b |\n|---|---|\n| c | d |")},
		"<code>&lt;b&gt;":                       {plain("```go\n<b>\n```")},
		`rel="nofollow ugc">a</a>`:              {plain("[a](https://example.com)")},
		`ugc">https://example.com</a>获取`:        {plain("请访问https://example.com获取更多")},
		"<div>\u200fMinecraft رائعة":            {plain("Minecraft رائعة")},
		"14 November 2023":                      {plain("<t:1700000000:D>")},
		">*a* *a* ":                             {plain(strings.Repeat("*a* ", maxMessageCost))},
		"@Ada":                                  {{Type: protocol.SpanUser, Text: secret, UserID: &protocol.UserID{2}}},
		"<code>@member":                         {plain("`"), {Type: protocol.SpanUser, Text: secret, UserID: &protocol.UserID{9}}, plain("`")},
		"#Ada":                                  {{Type: protocol.SpanChannel, Text: secret, ChannelID: &protocol.ChannelID{1}}},
		"#channel":                              {{Type: protocol.SpanCommunity, Text: secret, CommunityID: &protocol.AnyID{9}}},
		"Hi @member":                            {plain("Hi "), plain("@secret")},
		"a\uFFFD[31m":                           {plain("a\x1b[31m")},
		"<title>Release 3 ·":                    {plain("@everyone\n**Release 3**\nText")},
		"@group":                                {{Type: protocol.SpanRole, Text: secret}},
		"my own words":                          {plain("> **secret**: secret\nmy own words")},
	} {
		got, err := render("post", pageWithPost("Ada", persistence.PublicMessage{Spans: spans, IsImported: true}))
		if body := string(got.Body); err != nil || !strings.Contains(body, want) || strings.Contains(body, *secret) {
			t.Errorf("want %s, got %v %.5000s", want, err, body)
		}
	}
}

func TestEmbeds(t *testing.T) {
	t.Parallel()
	id := protocol.AnyID{9}.String()
	extra := &protocol.MessageExtra{Embeds: []protocol.Embed{{Title: "<@" + id + ">", Description: "<@&" + id + "> <#" + id + ">"}}}
	for isImported, want := range map[bool]string{false: "@member @group #channel", true: ""} {
		if got := pageWithPost("Ada", persistence.PublicMessage{Extra: extra, IsImported: isImported}).Description; got != want {
			t.Errorf("imported: %t: got %q, want %q", isImported, got, want)
		}
	}
}

func TestSpoilersStayOnThePage(t *testing.T) {
	t.Parallel()
	p := pageWithPost("Ada", persistence.PublicMessage{
		Spans: []protocol.Span{plain("**It was ||the butler||**")}, Files: []protocol.Attachment{{Filename: "SPOILER_butler.png", MimeType: "image/png"}},
	})
	post, _ := render("post", p)
	list, _ := render("list", p)
	feed, _ := p.renderFeed()
	head, body, _ := strings.Cut(string(post.Body), "<article")
	for _, text := range []string{head, string(list.Body), string(feed.Body)} {
		if !strings.Contains(text, "It was") || strings.Contains(text, "butler") || strings.Contains(text, FilesPath) {
			t.Error(text)
		}
	}
	if !strings.Contains(body, "the butler") || !strings.Contains(body, "<details") {
		t.Error(body)
	}
}

var hostilePieces = []string{
	"</script>", "<script>", "<!--", "</title>", `"><video onerror=x>`, "' onclick='x", "]]>", "&lt;", "&#0;", "\x01", "\uFFFE", "\u2028", "\\", "{{.}}",
	"javascript:x", "[a](", "https://example.com/", ")", "```", "`", "||", "**", "\n", "> ", "1. ", "# ", "| a |\n|---|\n", " ", "ü",
}

func TestTextStaysText(t *testing.T) {
	t.Parallel()
	texts := rapid.SliceOfN(rapid.SampledFrom(hostilePieces), 1, 12)
	for _, piece := range hostilePieces {
		checkStaysText(t, piece+"a")
		checkStaysText(t, "https://example.com/"+piece)
	}
	for seed := range 300 {
		checkStaysText(t, strings.Join(texts.Example(seed), ""))
	}
}

func FuzzTextStaysText(f *testing.F) {
	for _, piece := range hostilePieces {
		f.Add(piece)
	}
	f.Fuzz(func(t *testing.T, text string) { checkStaysText(t, "a"+strings.ToValidUTF8(text, "")) })
}

func checkStaysText(t *testing.T, text string) {
	t.Helper()
	p := pageWithPost(text, persistence.PublicMessage{
		Spans: []protocol.Span{plain(text)}, Files: []protocol.Attachment{{Filename: text}, {Description: text, MimeType: "image/png"}},
		Extra: &protocol.MessageExtra{
			Thread: &protocol.NamedThread{Name: text, TagIDs: []protocol.AnyID{{3}}},
			Poll:   &protocol.Poll{Question: text, Answers: []protocol.PollAnswer{{Text: text}}},
			Embeds: []protocol.Embed{{Title: text, URL: text, Description: text, Fields: []protocol.EmbedField{{Name: text, Value: text}}}},
		},
	})
	p.Query, p.Channel.Guidelines = text, text
	p.Guidelines = p.guidelines()
	for _, name := range []string{"post", "list", "search", "index"} {
		response, err := render(name, p)
		scripts := scriptsIn(t, response.Body)
		var data struct{ Headline string }
		if err != nil || len(scripts) != 1 || json.Unmarshal([]byte(scripts[0]), &data) != nil || data.Headline != text {
			t.Fatalf("%q in %s: %v, with the scripts %q", text, name, err, scripts)
		}
	}
	response, err := p.renderFeed()
	var feed atomFeed
	if err = cmp.Or(err, xml.Unmarshal(response.Body, &feed)); err != nil || len(feed.Entries) != 1 {
		t.Fatalf("%q in the feed: %v", text, err)
	}
	isValidXML := !strings.ContainsFunc(text, func(r rune) bool { return r < ' ' || r == 0xFFFE || r == 0xFFFF })
	if entry := feed.Entries[0]; isValidXML && entry.Title != text || len(scriptsIn(t, entry.Content.Text)) > 0 {
		t.Fatalf("%q in the feed: %s", text, response.Body)
	}
}

// scriptsIn parses HTML as a browser does. It returns script elements, and whatever else hostilePieces try to create.
func scriptsIn(t *testing.T, document []byte) (scripts []string) {
	t.Helper()
	root, err := html.Parse(bytes.NewReader(document))
	if err != nil {
		t.Fatal(err)
	}
	for n := range root.Descendants() {
		if n.Type == html.TextNode && n.Parent.Data == "script" || n.Type == html.CommentNode || n.Type == html.ElementNode && n.Data == "video" {
			scripts = append(scripts, n.Data)
		}
		for _, a := range n.Attr {
			if strings.HasPrefix(a.Key, "on") || a.Key == "href" && strings.HasPrefix(strings.TrimSpace(a.Val), "javascript:") {
				scripts = append(scripts, a.Val)
			}
		}
	}
	return scripts
}
