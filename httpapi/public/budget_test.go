package public

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const prose = "We glued the planks with **epoxy** and left them overnight, which worked well enough for the first two strakes of the hull.\n"

var costlyPieces = []string{"*a* ", "a\n", "- a\n", "> > > a\n", "www.a ", "[", "<#1>", ":a: ", "a|b\n-|-\n", "||a|| ", "`a` "}

// repeated returns a full page of messages, each with a piece repeated up to a length.
func repeated(piece string, length int) []persistence.PublicMessage {
	messages := make([]persistence.PublicMessage, 1+repliesPerPage)
	for i := range messages {
		messages[i].Spans = []protocol.Span{plain(strings.Repeat(piece, length/len(piece)))}
		messages[i].ParentID[0] = byte(min(i, 1))
	}
	return messages
}

func renderPost(t testing.TB, messages []persistence.PublicMessage) string {
	t.Helper()
	p := &page{site: &Site{}, wording: wordingIn("en"), Channel: &persistence.PublicChannel{}}
	p.show(messages)
	p.Post = p.Messages[0]
	p.Description, p.Structured = p.Post.Summary(), p.structuredData(0)
	response, err := render("post", p)
	if err != nil {
		t.Fatal(err)
	}
	return string(response.Body)
}

func TestCostlyPagesHaveFewElements(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for _, piece := range costlyPieces {
		for _, inEmbed := range []bool{false, true} {
			messages := repeated(piece, 3000)
			for i := range messages {
				if m := &messages[i]; inEmbed {
					m.Spans, m.Extra = nil, &protocol.MessageExtra{Embeds: []protocol.Embed{{Description: *m.Spans[0].Text}}}
				}
			}
			messages[repliesPerPage] = persistence.PublicMessage{Spans: []protocol.Span{plain(prose)}}
			body := renderPost(t, messages)
			if tags := strings.Count(body, "</"); tags > pageBudget || !strings.Contains(body, "<strong>epoxy") {
				t.Errorf("%q, in an embed: %t: %d tags, or the ordinary reply has lost its format", piece, inEmbed, tags)
			}
		}
	}
}

func TestLongPostsStayReadable(t *testing.T) {
	t.Parallel()
	longest := repeated(prose, protocol.MaxMessageText)
	if slices.Contains(chooseFormatted(append(longest[:3:3], repeated(prose, 2000)[3:]...)), false) {
		t.Error("three of the longest messages and 48 long replies aren't all formatted")
	}
	_, body, _ := strings.Cut(renderPost(t, longest), "<article")
	if got, want := strings.Count(body, "strakes"), len(longest)*(protocol.MaxMessageText/len(prose)); got != want {
		t.Errorf("the page has %d of %d sentences", got, want)
	}
}

func TestPlainTextHidesAsMuch(t *testing.T) {
	t.Parallel()
	filler := plain("\n" + strings.Repeat("*a* ", maxMessageCost))
	for _, span := range []protocol.Span{
		plain("||secret||"), plain("`||` ||secret||"), plain("||secret\n> b||"), plain("> secret"), plain(">>> a\nsecret"),
		plain("@secret"), {Type: protocol.SpanUser, Text: new("secret")},
	} {
		p := pageWithPost("Ada", persistence.PublicMessage{
			Spans: []protocol.Span{plain("**own**\n"), span, filler}, IsImported: true,
			Extra: &protocol.MessageExtra{Embeds: []protocol.Embed{{Title: "secret"}}},
		})
		list, _ := render("list", p)
		feed, _ := p.renderFeed()
		if all := string(list.Body) + string(feed.Body); strings.Contains(all, "secret") || !strings.Contains(all, "**own**") {
			t.Errorf("%q: %.2000s", *span.Text, all)
		}
	}
	checkStaysText(t, strings.Join(hostilePieces, "")+*filler.Text)
}

func BenchmarkPage(b *testing.B) {
	for _, piece := range append([]string{prose}, costlyPieces...) {
		for name, length := range map[string]int{"long": 2000, "longest": protocol.MaxMessageText} {
			b.Run(name+"/"+protocol.Shorten(piece, 10), func(b *testing.B) {
				messages := repeated(piece, length)
				for b.Loop() {
					renderPost(b, messages)
				}
			})
		}
	}
}
