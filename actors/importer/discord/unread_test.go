package discord

import (
	"strings"
	"testing"
)

func TestNothingIsDroppedSilently(t *testing.T) {
	t.Parallel()
	withRole := strings.Replace(author(ada, "Ada"), `"roles": []`, `"roles": [{"id": "5", "name": "Gardener"}]`, 1)
	export := document(t, generalChannel, exported, written("1200000000000001000", withRole, "Vote", `"poll": {"question": "When?"}`, `"\u001b[2J": 1`,
		`"embeds": [{"title": "Clip", "video": {"url": "https://example.org/a.mp4"}, "images": [{"url": "a"}, {"url": "b"}]}]`))
	r := read(t, writeFolder(t, map[string]string{
		"general.json": strings.Replace(export, `"messageCount"`, `"events": ["Fair"], "messageCount"`, 1), "old.html": "<html>",
	}), Options{})
	const in = "general.json: message 1200000000000001000 | "
	r.wantReports(t,
		in+`fields | the field "poll" of messages is not imported`,
		in+`fields | the field with another name of messages is not imported`,
		in+`repaired messages | an embed has a video: left out`,
		in+"repaired messages | an embed has several images: only the first is imported",
		`general.json | fields | the field "events" of exported files is not imported`,
		"old.html | exported files | nothing that is imported uses it")
}
