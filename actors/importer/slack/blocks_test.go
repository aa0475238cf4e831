package slack

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/protocol/slack"
)

// withDay returns an export with one channel and these elements in its day file.
func withDay(elements ...string) archivetest.Files {
	return archivetest.Files{
		"users.json": `[{"id":"U1","name":"ann"}]`, "channels.json": `[{"id":"C1","name":"general"}]`,
		"general/2023-11-14.json": "[" + strings.Join(elements, ",") + "]",
	}
}

func TestBlocks(t *testing.T) {
	t.Parallel()
	section := func(elements string) string { return `{"type":"rich_text_section","elements":[` + elements + `]}` }
	rich := func(elements ...string) string {
		return `{"type":"rich_text","elements":[` + strings.Join(elements, ",") + `]}`
	}
	text := func(text string) string { return `{"type":"text","text":"` + text + `"}` }
	const (
		header = `{"type":"header","text":{"type":"plain_text","text":"Frost <1>"}},{"type":"section","text":{"type":"mrkdwn","text":"*Cover* the beds"}}`
		table  = `{"type":"table","rows":[[{"type":"raw_text","text":"seed"}],[{"type":"raw_text","text":"a|b"},{"type":"raw_text","text":"3"}]]}`
		app    = `"bot_id":"B1",`
	)
	for _, c := range []struct{ name, fields, blocks, want, report string }{
		{"the text of an app adds something", app + `"text":"Warning",`, header, "[bot ]Warning\n**Frost <1>**\n**Cover** the beds", ""},
		{"the text of an app repeats the blocks", app + `"text":"Cover the beds",`, header, "[bot ]**Frost <1>**\n**Cover** the beds", ""},
		{"rich text of an app", app + `"text":"New",`, rich(section(text("Details"))), "[bot ]New\nDetails", ""},
		{"the text of a user is the rich text", `"text":"a. _one_",`, rich(section(text("one two"))), "a. _one_", ""},
		{"a table", `"text":"Order",`, rich(section(text("Order"))) + "," + table, "Order\n| seed | |\n| --- | --- |\n| a¦b | 3 |", ""},
		{"a table in a card", `"text":"Order","attachments":[{"text":"*All*","blocks":[` + table + `]}],`, "",
			"[embed  () **All**\n| seed | |\n| --- | --- |\n| a¦b | 3 |]Order", ""},
		{"only rich text", "", rich(
			section(`{"type":"text","text":"2*3 ","style":{"bold":true}},{"type":"user","user_id":"U1"},{"type":"emoji","name":"tada"},{"type":"link","url":"https://example.org/?a&b","text":"page"}`),
			`{"type":"rich_text_list","style":"ordered","elements":[`+section(text("one"))+`,`+section(text("two"))+`]}`,
			`{"type":"rich_text_quote","elements":[`+text(`# a\nb`)+`]}`,
			`{"type":"rich_text_preformatted","elements":[`+text("x < *y*")+`]}`),
			"**2\\*3** [user U1 @ann]🎉[page](https://example.org/?a&b)\n1. one\n2. two\n> \\# a\n> b\n```\nx < *y*\n```", ""},
		{"buttons", "", `{"type":"actions","elements":[{"type":"button","text":{"type":"plain_text","text":"Open"},"url":"https://example.org"},{"type":"static_select"}]}`,
			"[Open](https://example.org)", slack.LostControls},
		{"an image at Slack", "", `{"type":"image","alt_text":"a leaf","image_url":"https://files.slack.com/a?t=xoxe-1"}`, "a leaf", slack.LostImage},
		{"an unknown block", "", `5,{"type":"poll","title":"When?"}`, "When?", slack.LostBlock},
	} {
		_, out := read(t, withDay(`{"user":"U1","ts":"1700000000.000100",`+c.fields+`"blocks":[`+c.blocks+`]}`).Folder(t, "x"))
		messages := archivetest.Of[importer.Message](out)
		if len(messages) != 1 {
			t.Errorf("%s: %+v %q", c.name, messages, out.LeftOut)
			continue
		}
		if got := archivetest.TextOf(messages[0]); got != c.want {
			t.Errorf("%s:\ngot  %q\nwant %q", c.name, got, c.want)
		}
		if isReported := out.HasLeftOut(c.report); isReported != (c.report != "") {
			t.Errorf("%s: report %q", c.name, out.LeftOut)
		}
	}
}

func TestChangesAreNoMessages(t *testing.T) {
	t.Parallel()
	const inThread = `"user":"U1","text":"later","thread_ts":"1700000000.000100"}`
	_, out := read(t, withDay(
		`{"type":"message","ts":"1700000001.000100",`+inThread,
		`{"type":"message","subtype":"message_changed","ts":"1700000002.000100",`+inThread,
		`{"type":"message_changed","ts":"1700000003.000100",`+inThread,
		`{"subtype":"message_deleted","ts":"1700000004.000100",`+inThread,
		`{"subtype":"message_replied","ts":"1700000005.000100","reply_count":1,`+inThread).Folder(t, "x"))
	if got := archivetest.Of[importer.Message](out); len(got) != 1 || len(out.LeftOut) != 4 || !out.HasLeftOut("element 3", "records a change") {
		t.Errorf("%+v %q", got, out.LeftOut)
	}
}

func TestNothingIsDroppedSilently(t *testing.T) {
	t.Parallel()
	_, out := read(t, withDay(`{"user":"U1","ts":"1700000000.000100","text":"a","client_msg_id":"1","metadata":{"event":"x"},"empty":[{"a":""}],
		"reactions":[{"name":"tada","users":["U1"],"count":60}],"files":[{"id":"F1","name":"a","plain_text":"mail","thumb_64":"x"}],
		"attachments":[{"text":"`+strings.Repeat("a", 5000)+`"}]}`).With(archivetest.Files{
		"channels.json": `[{"id":"C1","name":"general","is_archived":true,"pins":[{"type":"F"}]}]`,
		"canvases.json": `[{"id":"F2"}]`, "__uploads/F1/a": "used", "__uploads/F9/b": "unused",
	}).Zip(t, "x.zip"))
	const message = "general/2023-11-14.json: element 1"
	want := []string{
		"channels.json: element 1: pins: it pins a file, and this server pins only messages",
		message + `: fields: the field "metadata" of messages is not imported`,
		message + `: fields: the field "files.plain_text" of messages is not imported`,
		message + " (1700000000.000100): reactions: the export does not say from whom they are",
		message + " (1700000000.000100): messages: its embeds are too long or too many, or have an invalid link: shortened",
		"__uploads/F9/b: exported files: nothing that is imported uses it",
		"canvases.json: exported files: nothing that is imported uses it",
	}
	if !slices.Equal(out.LeftOut, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(out.LeftOut, "\n"), strings.Join(want, "\n"))
	}
}
