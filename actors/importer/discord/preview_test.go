package discord

import (
	"cmp"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestPreviewsFindTheirLinks(t *testing.T) {
	t.Parallel()
	const id, bot = "1200000000000001000", `{"id": "1100000000000000009", "name": "feed", "isBot": true}`
	person := author(ada, "Ada")
	for _, c := range []struct{ by, text, embeds, want string }{
		{bot, "https://youtu.be/aB_1?si=2", "https://www.youtube.com/watch?v=aB_1", "https://youtu.be/aB_1?si=2"},
		{bot, "http://A.test/ä", "https://www.a.test/%C3%A4/", "http://A.test/ä"},
		{bot, "||https://x.com/a/status/1?s=2||", "https://twitter.com/a/status/1", ""},
		{bot, "https://a.test", "https://b.test", "embed"},
		{person, "https://b.test https://short.test/1", "https://long.test https://b.test/", "https://short.test/1 https://b.test"},
		{person, "https://b.test ||https://short.test/1||", "https://long.test", ""},
		{bot, "||https://short.test/1||", "https://long.test", ""},
		{person, "https://b.test https://short.test/1", "https://long.test", ""},
		{person, "no link", "https://b.test", "embed"},
	} {
		embeds := `"embeds": [{"title": "T", "url": "` + strings.ReplaceAll(c.embeds, " ", `"}, {"title": "T", "url": "`) + `"}]`
		r := read(t, writeFolder(t, map[string]string{"a.json": document(t, generalChannel, exported, written(id, c.by, c.text, embeds))}), Options{})
		var got []string
		for _, e := range protocol.ValueOr(r.messages[id].Extra, protocol.MessageExtra{}).Embeds {
			got = append(got, cmp.Or(e.Link, "embed"))
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: got %q, want %q", c.text, got, c.want)
		}
	}
}
