package rules

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// readersByField says who reads each text of a message besides its spans. Notifications, quotes and reports read the
// same as search.
var readersByField = map[string]string{
	"Attachments.Description": "automod",
	"Attachments.Filename":    "automod", // a forward gets its files from its conversation

	"Extra.Name":            "automod search",
	"Extra.Thread.Name":     "automod search forward",
	"Extra.Forwarded.Title": "automod search forward",
	"Extra.Forwarded.From":  "search", // only imports set it
	"Extra.Stickers.Name":   "automod search forward",

	"Extra.Poll.Question":      "automod search title",
	"Extra.Poll.Answers.Text":  "automod search",
	"Extra.Poll.Answers.Emoji": "automod search",

	"Extra.Embeds.Author":        "automod search forward",
	"Extra.Embeds.AuthorURL":     "automod forward",
	"Extra.Embeds.Title":         "automod search forward title",
	"Extra.Embeds.URL":           "automod search forward",
	"Extra.Embeds.Description":   "automod search forward",
	"Extra.Embeds.Fields.Name":   "automod search forward",
	"Extra.Embeds.Fields.Value":  "automod search forward",
	"Extra.Embeds.Image.URL":     "automod search forward",
	"Extra.Embeds.Thumbnail.URL": "automod search forward",
	"Extra.Embeds.Footer":        "automod search forward",

	"Extra.Components.Components.Label":               "automod search",
	"Extra.Components.Components.Emoji":               "automod search",
	"Extra.Components.Components.URL":                 "automod search",
	"Extra.Components.Components.Placeholder":         "automod search",
	"Extra.Components.Components.Options.Label":       "automod search",
	"Extra.Components.Components.Options.Description": "automod",
	"Extra.Components.Components.Options.Emoji":       "automod",

	// The server copies these from elsewhere.
	"Extra.EndedPoll.Poll.Question":      "search",
	"Extra.EndedPoll.Poll.Answers.Text":  "search",
	"Extra.EndedPoll.Poll.Answers.Emoji": "search",
	"Extra.Interaction.Command":          "search",
	"Extra.Embeds.Link":                  "",
	"Extra.Embeds.Site":                  "forward",

	// Readers don't see these.
	"Extra.RemovedPreviews":                     "forward",
	"Extra.Embeds.AuthorIconURL":                "forward",
	"Extra.Embeds.FooterIconURL":                "forward",
	"Extra.Embeds.Image.MimeType":               "forward",
	"Extra.Embeds.Thumbnail.MimeType":           "forward",
	"Extra.OriginalText":                        "",
	"Extra.Components.Components.CustomID":      "",
	"Extra.Components.Components.ChannelTypes":  "",
	"Extra.Components.Components.Value":         "",
	"Extra.Components.Components.Options.Value": "",
	"Attachments.MimeType":                      "",
	"Attachments.Memo.Waveform":                 "",
}

// derivedOrInternal are the fields of a Message that its author doesn't write, and its spans.
var derivedOrInternal = []string{
	"Spans", "SearchText", "ReplyTo", "LinkPreviews", "Webhook", "Reactions", "DeletedByReason", "Nonce", "ClientNonce",
}

func TestEveryTextHasItsReaders(t *testing.T) {
	t.Parallel()
	const marker = "marker"
	fields := slices.DeleteFunc(textFields(reflect.TypeFor[protocol.Message]()), func(path string) bool {
		first, _, _ := strings.Cut(path, ".")
		return slices.Contains(derivedOrInternal, first)
	})
	for path := range readersByField {
		if !slices.Contains(fields, path) {
			t.Errorf("a message has no text %s", path)
		}
	}
	for _, path := range fields {
		want, isListed := readersByField[path]
		if !isListed {
			t.Errorf("%s is new: add it to partsOf if readers see it, and list it in readersByField", path)
			continue
		}
		var m protocol.Message
		setText(reflect.ValueOf(&m).Elem(), strings.Split(path, "."), marker)
		if strings.HasPrefix(path, "Extra.EndedPoll") {
			m.Extra.EndedPoll.Results.Counts = []int{0}
		}
		if strings.Contains(path, "Options") || strings.HasSuffix(path, "Placeholder") {
			m.Extra.Components[0].Components[0].Type = protocol.ComponentStringSelect
		}
		if got := readersOf(t, &m, marker); got != want {
			t.Errorf("%s is read by %q, want %q", path, got, want)
		}
	}
}

func readersOf(t *testing.T, m *protocol.Message, text string) string {
	t.Helper()
	var readers []string
	add := func(reader, read string) {
		if strings.Contains(read, text) {
			readers = append(readers, reader)
		}
	}
	EachText(m.Extra, m.Attachments, func(text Text) { add("automod", text.Value) })
	m.Spans = AddFallback(m.ID, nil, m.Extra)
	add("search", protocol.ValueOr(SearchText(m.Spans), ""))
	_, forward, _ := ForwardOf(m) // nil if it is refused
	encoded, err := json.Marshal(forward)
	if err != nil {
		t.Fatal(err)
	}
	add("forward", string(encoded))
	add("title", TitleOf(m))
	return strings.Join(readers, " ")
}

// textFields returns the paths of all strings in a type, except those with a fixed set of values.
func textFields(typ reflect.Type) (paths []string) {
	switch typ.Kind() {
	case reflect.String:
		return []string{""}
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return textFields(typ.Elem())
	case reflect.Struct:
		for field := range typ.Fields() {
			for _, rest := range textFields(field.Type) {
				if field.Tag.Get("enum") == "" {
					paths = append(paths, strings.TrimSuffix(field.Name+"."+rest, "."))
				}
			}
		}
		return paths
	default:
		return nil
	}
}

func setText(v reflect.Value, path []string, text string) {
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		setText(v.Elem(), path, text)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		setText(v.Index(0), path, text)
	case reflect.Struct:
		setText(v.FieldByName(path[0]), path[1:], text)
	default:
		v.SetString(text)
	}
}

func TestTextsOfPlainMessageAllocateNothing(t *testing.T) {
	files := []protocol.Attachment{{Filename: "cat.png"}}
	for _, extra := range []*protocol.MessageExtra{nil, {Bot: true}} {
		if n := testing.AllocsPerRun(100, func() { EachText(extra, files, func(Text) {}) }); n > 0 {
			t.Errorf("%v allocations with %+v", n, extra)
		}
	}
}
