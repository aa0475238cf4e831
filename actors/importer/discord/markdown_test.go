package discord

import (
	"reflect"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
)

func TestMarkdown(t *testing.T) {
	t.Parallel()
	thread := &place{file: &file{guild: &guild{ID: guildID}, channel: channel{ID: "8", Type: "GuildPublicThread", Name: "Seeds"}}, parent: generals}
	general := &place{file: &file{guild: &guild{ID: guildID}, channel: channel{ID: generals, Type: "GuildTextChat", Name: "general"}}}
	e := &Export{
		channelNames: map[string]string{"general": generals}, roles: map[string]*knownRole{"7": {role: role{Name: "Gardeners"}, guild: guildID}},
		places: map[string]*place{generals: general, "8": thread},
	}
	type spans = []importer.Span
	adaSpan, benSpan, here := importer.Span{Text: "@Ada", User: ada}, importer.Span{Text: "@Ada B", User: ben}, importer.Span{Text: "@here", Here: true}
	toGeneral := importer.Span{Text: "#general", Channel: generals}
	for _, c := range []struct {
		from string
		want spans
	}{
		{"", nil},
		{"**bold** ||spoiler||", spans{{Text: "**bold** ||spoiler||"}}},
		{"<@" + ada + "><@!" + ben + ">", spans{adaSpan, benSpan}},
		{"<@1234>", spans{{Text: "@unknown", User: "1234"}}},
		{"Hi @Ada B, @Ada and @Eve", spans{{Text: "Hi "}, benSpan, {Text: ", "}, adaSpan, {Text: " and @Eve"}}},
		{"mail@Ada.example", spans{{Text: "mail@Ada.example"}}},
		{"@here @everyone", spans{here, {Text: " "}, {Text: "@everyone", Everyone: true}}},
		{"<#" + generals + "> #general, <#8> <#9>", spans{toGeneral, {Text: " "}, toGeneral, {Text: ", #Seeds #unknown"}}},
		{"https://a.example/#general", spans{{Text: "https://a.example/#general"}}},
		{"# Title\n#nothing", spans{{Text: "# Title\n#nothing"}}},
		{"<@&7> <@&9>", spans{{Text: "@Gardeners @role"}}},
		{"<:rose:5> <a:rose:5> <:rose>", spans{{Text: ":rose: :rose: <:rose>"}}},
		{"<t:1700000000:R>, <t:1700000000:t>, <t:1700000000:D>, <t:x>", spans{{Text: "<t:1700000000:R>, <t:1700000000:t>, <t:1700000000:D>, <t:x>"}}},
		{"</roll:5> <id:guide> <https://a.example/b>", spans{{Text: "/roll #guide <https://a.example/b>"}}},
		{"`<@" + ada + ">` ```\n@here\n-# x\n``` @here", spans{{Text: "`<@" + ada + ">` ```\n@here\n-# x\n``` "}, here}},
		{`\<@1> \@here`, spans{{Text: `\<@1> \@here`}}},
		{"a\n>>> b\n-# 1 < 2 > 0", spans{{Text: "a\n>>> b\n-# 1 < 2 > 0"}}},
		{"https://a.example/?to=a,@here ``a ` @here``", spans{{Text: "https://a.example/?to=a,@here ``a ` @here``"}}},
		{"[<:rose:5> rose](https://a.example/_@here)", spans{{Text: "[:rose: rose](https://a.example/_@here)"}}},
	} {
		text := e.newText([]mentioned{{ada, "Ada"}, {ben, "Ada B"}})
		text.addMarkdown(c.from)
		if !reflect.DeepEqual(text.Spans(), c.want) {
			t.Errorf("%q: %+v, want %+v", c.from, text.Spans(), c.want)
		}
	}
}
