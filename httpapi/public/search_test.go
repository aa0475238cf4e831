package public

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func TestSearchMatchesOnlyVisibleText(t *testing.T) {
	t.Parallel()
	for _, filler := range []string{"", strings.Repeat(" *a*", maxMessageCost)} { // the second isn't formatted
		for query, want := range map[string]int{
			"larch": 1, "OILY larch": 1, "larch butler": 0, "quoted": 0, "ember": 0, "cellar": 0, "former": 0, "embedded": 0, "title": 0,
		} {
			p := pageWithPost("Ada", persistence.PublicMessage{})
			p.Query = query
			found := p.visibleMatches([]persistence.PublicMessage{{
				IsImported: true,
				Spans: []protocol.Span{
					plain("> quoted\noily **larch** ||butler|| "),
					{Type: protocol.SpanUser, Text: new("@Ember"), UserID: &protocol.UserID{2}},
					{Type: protocol.SpanChannel, Text: new("#cellar")}, plain("@former"), plain(filler),
				},
				Extra: &protocol.MessageExtra{
					Embeds: []protocol.Embed{{Title: "embedded"}}, Thread: &protocol.NamedThread{Name: "title", Automatic: true},
				},
			}})
			if len(found) != want {
				t.Errorf("%q finds %d messages, want %d", query, len(found), want)
			}
		}
	}
}
