package importer_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord"
	"github.com/rookery-chat/rookery/actors/importer/slack"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
)

type linkingExport struct{ *export }

func (linkingExport) LinkTarget(address string) importer.Key {
	return cmp.Or(new(discord.Export).LinkTarget(address), new(slack.Source).LinkTarget(address))
}

func TestLinksLeadHere(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	from := linkingExport{newExport()}
	id := func(table string, key importer.Key) string {
		return persistence.ImportedID(from.Origin(), table, key).String()
	}
	here := "https://chat.test/c/" + id("community", "c") + "/" + id("channel", "2")
	var typed, want []string
	for before, after := range map[string]string{
		"https://discord.com/channels/1/2/3.":                   here + "/" + id("message", "3") + ".",
		"[a](<https://ptb.discordapp.com/channels/1/2>)":        "[a](<" + here + ">)",
		"https://a.slack.com/archives/D1/p1700000000000100?x=1": "https://chat.test/dm/" + id("direct_message_group", "d") + "/" + id("message", "D1/1700000000.000100"),
		"https://discord.com/channels/1/2/404":                  "",
		"`https://discord.com/channels/1/2/3`":                  "",
	} {
		typed, want = append(typed, before), append(want, cmp.Or(after, before))
	}
	from.records = append(from.records, importer.Channel{Key: "2", Community: "c", Name: "two"},
		importer.Message{Key: "3", Channel: "2", SentAt: at(9)}, importer.Message{Key: "D1/1700000000.000100", Conversation: "d", SentAt: at(9)},
		importer.Message{Key: "links", Channel: "2", SentAt: at(8), Text: []importer.Span{{Text: strings.Join(typed, " ")}}})
	for _, urls := range [][]string{{"https://chat.test"}, {"", "http://localhost:3000", "https://chat.test"}} { // the second completes an earlier import
		to := newTargetWithOwner(t)
		for _, to.URL = range urls {
			run(t, to, from)
		}
		got := list(t, to.DB, `SELECT spans::jsonb -> 0 ->> 'text' FROM message WHERE id = '`+id("message", "links")+`'`)
		if !slices.Equal(strings.Fields(got[0]), want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
