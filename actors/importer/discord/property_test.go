package discord

import (
	"bytes"
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/actors/importer/markup"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// anyValue returns a generator of JSON values.
func anyValue(depth int) *rapid.Generator[any] {
	simple := rapid.OneOf(rapid.String().AsAny(), rapid.Int().AsAny(), rapid.Bool().AsAny(), rapid.Just[any](nil))
	if depth == 0 {
		return simple
	}
	inner := anyValue(depth - 1)
	return rapid.OneOf(simple, rapid.SliceOfN(inner, 0, 4).AsAny(), rapid.MapOfN(rapid.String(), inner, 0, 4).AsAny())
}

// anyDocument returns a document with its messages.
func anyDocument(t *rapid.T) (text []byte, messages []json.RawMessage) {
	for _, fields := range rapid.SliceOfN(rapid.MapOfN(rapid.String(), anyValue(2), 0, 5), 0, 8).Draw(t, "messages") {
		raw, err := json.Marshal(fields)
		if err != nil {
			t.Fatal(err)
		}
		messages = append(messages, raw)
	}
	text, err := json.Marshal(struct {
		Guild    any               `json:"guild"`
		Messages []json.RawMessage `json:"messages"`
		Count    any               `json:"messageCount"`
	}{anyValue(2).Draw(t, "guild"), append([]json.RawMessage{}, messages...), anyValue(1).Draw(t, "count")})
	if err != nil {
		t.Fatal(err)
	}
	if rapid.Bool().Draw(t, "indented") {
		var indented bytes.Buffer
		if err := json.Indent(&indented, text, "", "  "); err != nil {
			t.Fatal(err)
		}
		text = indented.Bytes()
	}
	return text, messages
}

// split returns the messages that the splitter finds without a problem.
func split(text []byte) (messages []json.RawMessage, err error) {
	err = newSplitter(bytes.NewReader(text)).document(func(string, []byte) bool { return true }, func(raw []byte, problem error) error {
		var compact bytes.Buffer
		if problem == nil && json.Compact(&compact, raw) == nil {
			messages = append(messages, compact.Bytes())
		}
		return nil
	})
	return messages, err
}

// TestSplitFindsAllMessages: the splitter finds exactly the messages of valid documents, and those before the end of a truncated one.
func TestSplitFindsAllMessages(t *testing.T) {
	t.Parallel()
	testenv.Check(t, func(t *rapid.T) {
		text, want := anyDocument(t)
		got, err := split(text)
		if err != nil || !sameMessages(got, want) {
			t.Fatalf("%s\nmessages %s, error %v", text, got, err)
		}
		cut := rapid.IntRange(0, len(text)-1).Draw(t, "cut")
		got, err = split(text[:cut])
		if err == nil || len(got) > len(want) || !sameMessages(got, want[:len(got)]) {
			t.Fatalf("%s\nmessages %s, error %v", text[:cut], got, err)
		}
	})
}

func sameMessages(a, b []json.RawMessage) bool {
	return bytes.Equal(bytes.Join(toBytes(a), []byte("\n")), bytes.Join(toBytes(b), []byte("\n")))
}

func toBytes(list []json.RawMessage) (all [][]byte) {
	for _, m := range list {
		all = append(all, m)
	}
	return all
}

// TestDamageCostsOneMessage: a damaged byte in an indented export costs at most the message that has it.
func TestDamageCostsOneMessage(t *testing.T) {
	t.Parallel()
	ids := []string{"1200000000000001000", "1200000000000002000", "1200000000000003000", "1200000000000004000"}
	var messages []string
	for _, id := range ids {
		messages = append(messages, written(id, author(ada, "Ada"), "Hello [{"+id+"}]"))
	}
	whole := document(t, generalChannel, exported, messages...)
	starts := make([]int, len(ids)+1)
	for i, id := range ids {
		starts[i] = strings.Index(whole, `{`+"\n"+`      "id": "`+id)
	}
	starts[len(ids)] = strings.Index(whole, `"messageCount"`) - len("\n  ],\n  ")
	for damaged := range ids {
		for at := starts[damaged] + 1 + testenv.Size(damaged, 0); at < starts[damaged+1]-len(",\n    "); at += testenv.Size(len(ids), 1) {
			for _, replacement := range []byte("{}[]\",:\\\n x\x00") { // all bytes that the splitter distinguishes
				text := []byte(whole)
				text[at] = replacement
				found, err := readableMessages(text)
				for i, id := range ids {
					if i != damaged && !found[id] {
						t.Fatalf("message %d is lost too: %v\n%s", i, err, text)
					}
				}
			}
		}
	}
}

// readableMessages returns the ids of the messages that the splitter finds in a document.
func readableMessages(document []byte) (map[string]bool, error) {
	found := map[string]bool{}
	err := newSplitter(bytes.NewReader(document)).document(func(string, []byte) bool { return true }, func(raw []byte, problem error) error {
		var m message
		if problem == nil && json.Unmarshal(raw, &m) == nil {
			found[m.ID] = true
		}
		return nil
	})
	return found, err
}

// TestMarkdownKeepsText: text without marks stays as it is, and no text is lost or invalid.
func TestMarkdownKeepsText(t *testing.T) {
	t.Parallel()
	e := &Export{channelNames: map[string]string{"general": generals}, places: map[string]*place{}}
	users := []mentioned{{ada, "Ada"}, {ben, "Ada B"}}
	testenv.Check(t, func(t *rapid.T) {
		pieces := rapid.SliceOf(rapid.OneOf(rapid.String(), rapid.SampledFrom([]string{
			"`", "```", "\n", "<@" + ada + ">", "<#5>", "@Ada B", "@everyone", "<t:1:R>", "<a:b:1>", ">>> ", "-# ", "\\", "<", ">", "#general", "<https://a.example>",
		}))).Draw(t, "pieces")
		all := e.newText(users)
		all.addMarkdown(strings.Join(pieces, ""))
		if !utf8.ValidString(markup.Plain(all.Spans())) {
			t.Fatalf("invalid text %q", markup.Plain(all.Spans()))
		}
		plain := strings.NewReplacer("`", "", "\\", "", "<", "", "@", "", "#", "", ">>>", "").Replace(strings.Join(pieces, ""))
		if all = e.newText(users); plain != "" {
			all.addMarkdown(plain)
			if markup.Plain(all.Spans()) != plain || len(all.Spans()) != 1 {
				t.Fatalf("%q became %v", plain, all.Spans())
			}
		}
	})
}

// FuzzExport reads anything as an export. Whatever it is, the records must be usable.
func FuzzExport(f *testing.F) {
	a := author(ada, "Ada")
	f.Add(document(f, generalChannel, exported, written("1200000000000001000", a, "Hello <@"+ben+">", `"mentions": [`+a+`]`)))
	f.Add(document(f, directChannel, exported, written("1200000000000001000", a, "", `"embeds": [{"title": "x"}]`), "5"))
	f.Add(`{"guild": {"id": "1"}, "channel": {"id": "2", "type": "11", "categoryId": "2"}, "messages": [{"id": "2"}, {]}`)
	f.Fuzz(func(t *testing.T, text string) {
		e, err := Open(t.Context(), writeFolder(t, map[string]string{"a.json": text}), Options{})
		if err != nil {
			return
		}
		defer e.Close()
		parts, err := e.Parts(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		found := newRecords()
		for _, p := range parts {
			if err := p.Read(t.Context(), found); err != nil {
				t.Fatal(err)
			}
		}
		for id, m := range found.messages {
			_, hasChannel := found.channels[m.Channel]
			_, hasConversation := found.conversations[m.Conversation]
			if !isID(string(id)) || hasChannel == hasConversation || !m.HasContent() || m.SentAt.IsZero() {
				t.Errorf("unusable message %+v", m)
			}
		}
	})
}

// TestReadError: an error of the disk is no end of the file.
func TestReadError(t *testing.T) {
	t.Parallel()
	err := newSplitter(&failingReader{}).document(func(string, []byte) bool { return true }, func([]byte, error) error { return nil })
	if !errors.Is(err, errUnreadable) {
		t.Error(err)
	}
}

type failingReader struct{ started bool }

func (r *failingReader) Read(p []byte) (int, error) {
	if r.started {
		return 0, errors.New("input/output error")
	}
	r.started = true
	return copy(p, `{"messages": [{"id": "1`), nil
}
