package push

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
)

func TestContentIsInTheReadersLanguage(t *testing.T) {
	t.Parallel()
	type extra = protocol.MessageExtra
	photo := []protocol.Attachment{{Filename: "SPOILER_it sinks.png", FileType: "IMAGE"}}
	for want, m := range map[string]struct {
		text  string
		extra extra
		files []protocol.Attachment
	}{
		"Bild":                  {files: photo},
		"Look":                  {text: "Look", files: photo},
		"Sprachnotiz":           {files: []protocol.Attachment{{FileType: "AUDIO", Memo: &protocol.Memo{}}}},
		"Launch · At noon":      {text: "At noon", extra: extra{Thread: &protocol.NamedThread{Name: "Launch"}}},
		"Umfrage: Tea?":         {extra: extra{Poll: &protocol.Poll{Question: "Tea?"}}},
		"Weitergeleitet · Bild": {extra: extra{Forwarded: &protocol.Forwarded{From: "#general"}}, files: photo},
		"Sticker: Rook":         {extra: extra{Stickers: []protocol.Sticker{{Name: "Rook"}}}, files: photo},
		"Build: 12":             {extra: extra{Embeds: []protocol.Embed{{Fields: []protocol.EmbedField{{Name: "Build", Value: "12"}}}}}},
		"Build failed":          {extra: extra{Embeds: []protocol.Embed{{Description: "Build **failed**"}}}},
	} {
		spans := rules.AddFallback(protocol.MessageID{}, []protocol.Span{{Type: protocol.SpanPlaintext, Text: &m.text}}, &m.extra)
		if got := describe(locales.Match("de").Push(), spans, &m.extra, m.files); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
