package discord

import (
	"context"
	"io"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/protocol"
)

const exported = "2024-06-01T10:00:00.1234567+00:00"

func TestMessageWithEverything(t *testing.T) {
	t.Parallel()
	a, b := author(ada, "Ada"), author(ben, "Ben")
	folder := writeFolder(t, map[string]string{
		"general.json": document(t, generalChannel, exported,
			written("1200000000000001000", a, "Who waters the **tomatoes**, <@"+ben+">?", `"mentions": [`+b+`]`, `"timestampEdited": "2024-01-26T09:00:00.5+02:00"`, `"isPinned": true`,
				`"attachments": [{"id": "1200000000000001001", "url": "general.json_Files\\plan-0052d0ec55c7ea0a.png", "fileName": "plan.png", "fileSizeBytes": 3}]`,
				`"reactions": [{"emoji": {"id": "", "name": "👍"}, "count": 2, "users": [`+a+`, `+b+`]}, {"emoji": {"id": "77", "name": "party"}, "count": 1, "users": [`+b+`]}]`),
			written("1200000000000002000", b, "I do.", `"type": "Reply"`, `"reference": {"messageId": "1200000000000001000", "channelId": null, "guildId": null}`),
			written("1200000000000003000", b, "Pinned a message.", `"type": "ChannelPinnedMessage"`, `"reference": {"messageId": "1200000000000001000"}`)),
		"general.json_Files/plan-0052d0ec55c7ea0a.png": "png",
	})
	r := read(t, folder, Options{})
	r.wantReports(t, "general.json: message 1200000000000003000 | messages | "+reasonNotice)
	got := r.messages["1200000000000001000"]
	want := importer.Message{
		Key: "1200000000000001000", Channel: generals, Author: ada, SentAt: got.SentAt, Order: 1200000000000001000, EditedAt: got.EditedAt,
		Text:      []importer.Span{{Text: "Who waters the **tomatoes**, "}, {Text: "@Ben", User: ben}, {Text: "?"}},
		Reactions: []importer.Reaction{{Emoji: "👍", User: ada}, {Emoji: "👍", User: ben}, {Emoji: ":party:", Custom: guildID + "/77", User: ben}},
		Files:     []importer.File{{Key: "1200000000000001001", Name: "plan.png", Path: "general.json_Files/plan-0052d0ec55c7ea0a.png"}},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("message:\n%+v\nwant:\n%+v", got, want)
	}
	if !got.SentAt.Equal(timeOf("1200000000000001000")) || !got.EditedAt.Equal(time.Date(2024, 1, 26, 7, 0, 0, 5e8, time.UTC)) {
		t.Errorf("sent %v, edited %v", got.SentAt, got.EditedAt)
	}
	if text := r.text("1200000000000002000"); text != "I do." || r.messages["1200000000000002000"].ReplyTo != want.Key {
		t.Errorf("answer: %q", text)
	}
	if pin := r.pins["1200000000000001000"]; pin.User != ben || !pin.At.Equal(timeOf("1200000000000003000")) || len(r.pins) != 1 {
		t.Errorf("pins: %+v", r.pins)
	}
	if u := r.users[ben]; u.Username != "ben" || u.DisplayName != "ben" || !r.members[ben] || !r.readers[importer.ChannelMember{Channel: generals, User: ben}] {
		t.Errorf("user %+v, members %v, readers %v", u, r.members, r.readers)
	}
	c := r.channels[generals]
	if c.Name != "general" || c.Topic != "Anything" || c.Category != "1200000000000000010" || !c.Private || r.categories[c.Category].Name != "Lobby" || r.communities[guildID].Name != "Garden club" {
		t.Errorf("channel %+v, categories %v, communities %v", c, r.categories, r.communities)
	}
	if opened := read(t, folder, Options{Public: true}); opened.channels[generals].Private || len(opened.readers) != 0 {
		t.Errorf("public: channel %+v, readers %v", opened.channels[generals], opened.readers)
	}
}

// TestThreads: threads, posts of forums and threads without a first message become threads, and private threads become channels.
func TestThreads(t *testing.T) {
	t.Parallel()
	a := author(ada, "Ada")
	thread := func(id, kind, parent, parentName, name string) string {
		return `{"id": "` + id + `", "type": "` + kind + `", "categoryId": "` + parent + `", "category": "` + parentName + `", "name": "` + name + `", "topic": null}`
	}
	const onMessage, alone, deleted, post, private, forum = "1200000000000001000", "1200000000000005000", "1200000000000006000",
		"1200000000000007000", "1200000000000008000", "1200000000000000200"
	started := func(id, thread string) string {
		return written(id, a, "Started a thread.", `"type": "ThreadCreated"`, `"reference": {"messageId": null, "channelId": "`+thread+`"}`)
	}
	r := read(t, writeFolder(t, map[string]string{
		"z.json": document(t, generalChannel, exported, written(onMessage, a, "Seeds?"), started("1200000000000004000", onMessage), started("1200000000000005001", alone)),
		"a.json": document(t, thread(onMessage, "GuildPublicThread", generals, "general", "Seeds"), exported,
			written("1200000000000001500", a, "", `"type": "21"`), written("1200000000000002000", a, "Peas")),
		"b.json": document(t, thread(alone, "GuildPublicThread", generals, "general", "Tools"), exported, written("1200000000000005500", a, "Spade")),
		"c.json": document(t, thread(deleted, "11", generals, "general", "Lost"), exported, written("1200000000000006500", a, "Where?")),
		"d.json": document(t, thread(post, "GuildPublicThread", forum, "help", "My roses"), exported, written(post, a, "They are sad"), written("1200000000000007500", a, "Water")),
		"e.json": document(t, thread(private, "GuildPrivateThread", generals, "general", "Surprise"), exported, written("1200000000000008500", a, "Cake")),
		"f.json": document(t, thread("1200000000000009000", "GuildPublicThread", "1200000000000009000", "circle", "circle"), exported, written("1200000000000009500", a, "Round")),
	}), Options{Public: true})
	r.wantReports(t,
		"z.json: message 1200000000000004000 | messages | it only announces a thread, which is imported",
		"a.json: message 1200000000000001500 | messages | it only refers to the first message of its thread")
	for _, want := range []struct{ id, channel, thread, text, name string }{
		{onMessage, generals, "", "Seeds?", "Seeds"},
		{"1200000000000002000", generals, onMessage, "Peas", ""},
		{alone, generals, "", "Started a thread: Tools", "Tools"},
		{"1200000000000005500", generals, alone, "Spade", ""},
		{deleted, generals, "", "", "Lost"},
		{"1200000000000006500", generals, deleted, "Where?", ""},
		{post, forum, "", "They are sad", "My roses"},
		{"1200000000000007500", forum, post, "Water", ""},
		{"1200000000000008500", private, "", "Cake", ""},
		{"1200000000000009500", "1200000000000009000", "", "Round", ""},
	} {
		m := r.messages[importer.Key(want.id)]
		if string(m.Channel) != want.channel || string(m.Thread) != want.thread || r.text(m.Key) != want.text {
			t.Errorf("%s: channel %s, thread %s, text %q, want %+v", want.id, m.Channel, m.Thread, r.text(m.Key), want)
		}
		var thread protocol.NamedThread
		if m.Extra != nil {
			thread = *m.Extra.Thread
		}
		if thread.Name != want.name || thread.Emptied != (want.id == deleted) || m.IsStandIn != (want.id == deleted || want.id == alone) {
			t.Errorf("%s: thread %+v, stand-in %t, want the name %q", want.id, thread, m.IsStandIn, want.name)
		}
		delete(r.messages, importer.Key(want.id))
	}
	if len(r.messages) > 0 {
		t.Errorf("unexpected messages: %v", r.messages)
	}
	if names := channelNames(r); !slices.Equal(names, []string{"Surprise", "circle", "general", "help"}) {
		t.Errorf("channels: %v", names)
	}
	if !r.channels[forum].Forum || r.channels[generals].Forum {
		t.Errorf("only help is a forum: %+v", r.channels)
	}
	if c := r.channels[private]; !c.Private || !r.readers[importer.ChannelMember{Channel: private, User: ada}] {
		t.Errorf("private thread: %+v, readers %v", c, r.readers)
	}
}

func channelNames(r *records) (names []string) {
	for _, c := range r.channels {
		names = append(names, c.Name)
	}
	slices.Sort(names)
	return names
}

// TestPartitionsAndOverlap: the files of a channel belong together whatever their names are, and the newest export of a message counts.
func TestPartitionsAndOverlap(t *testing.T) {
	t.Parallel()
	a := author(ada, "Ada")
	r := read(t, writeFolder(t, map[string]string{
		"old copy.json":                     document(t, generalChannel, "2024-01-01T00:00:00Z", written("1200000000000001000", a, "First"), written("1200000000000002000", a, "Secnod")),
		"backup/NEW.JSON":                   "\ufeff" + document(t, generalChannel, "2024-05-01T00:00:00Z", written("1200000000000002000", a, "Second")),
		"new [part 2].json":                 document(t, generalChannel, "2024-05-01T00:00:01Z", written("1200000000000003000", a, "Third")),
		"x.json_Files/log.json":             document(t, directChannel, exported, written("1200000000000009000", a, "An attachment")),
		"media/notes-0052d0ec55c7ea0a.json": document(t, directChannel, exported, written("1200000000000009000", a, "An attachment")),
	}), Options{})
	const unused = " | exported files | nothing that is imported uses it"
	r.wantReports(t, "media/notes-0052d0ec55c7ea0a.json"+unused, "x.json_Files/log.json"+unused)
	if len(r.messages) != 3 || r.text("1200000000000001000") != "First" || r.text("1200000000000002000") != "Second" || r.text("1200000000000003000") != "Third" {
		t.Errorf("messages: %v", r.messages)
	}
}

func TestDirectConversation(t *testing.T) {
	t.Parallel()
	a, b := author(ada, "Ada"), author(ben, "Ben")
	for name, want := range map[string]struct {
		messages []string
		members  []importer.Key
	}{
		"both": {[]string{written("1200000000000001000", a, "Hello"), written("1200000000000002000", b, "Hi")}, []importer.Key{ada, ben}},
		"one":  {[]string{written("1200000000000001000", a, "Hello?")}, []importer.Key{ada, "silent/1200000000000000900"}},
	} {
		r := read(t, writeFolder(t, map[string]string{"dm.json": document(t, directChannel, exported, want.messages...)}), Options{})
		r.wantReports(t)
		members := slices.Sorted(slices.Values(r.conversations["1200000000000000900"].Members))
		if !slices.Equal(members, want.members) || len(r.channels) > 0 || len(r.communities) > 0 || r.messages["1200000000000001000"].Conversation != "1200000000000000900" {
			t.Errorf("%s: members %v, messages %v", name, members, r.messages)
		}
		for _, key := range members {
			if r.users[key].Username == "" {
				t.Errorf("%s: %s is no user", name, key)
			}
		}
	}
}

// TestContent: what is no text becomes text or a file.
func TestContent(t *testing.T) {
	t.Parallel()
	bot := `{"id": "1100000000000000009", "name": "builds", "discriminator": "0000", "isBot": true, "avatarUrl": "media\\builds-0052D.png"}`
	const embed = `{"title": "Build 7", "url": "https://ci.example/7", "timestamp": null, "description": "It **works**, <@&55>", "color": "#00FF00",
		"image": {"url": "C:\\Users\\me\\media\\graph-0A2D0.png", "canonicalUrl": "https://ci.example/graph.png"}, "fields": [{"name": "Time", "value": "3 min", "isInline": true}], "images": []}`
	for name, want := range map[string]struct {
		message, text string
		extra         protocol.MessageExtra // without those of the author
		files         int                   // with pictures
	}{
		"embed": {written("1200000000000001000", bot, "", `"embeds": [`+embed+`]`), "", protocol.MessageExtra{Embeds: []protocol.Embed{{
			Title: "Build 7", URL: "https://ci.example/7", Description: "It **works**, @role", Color: 0xff00, Fields: []protocol.EmbedField{{Name: "Time", Value: "3 min", Inline: true}},
			Image: &protocol.EmbedPicture{URL: "https://ci.example/graph.png"},
		}}}, 1},
		"preview": {written("1200000000000001000", bot, "see https://ci.example/7", `"embeds": [`+embed+`]`), "see https://ci.example/7", protocol.MessageExtra{Embeds: []protocol.Embed{{
			Link: "https://ci.example/7", Title: "Build 7", Description: "It **works**, <@&55>", Image: &protocol.EmbedPicture{URL: "https://ci.example/graph.png"},
		}}}, 1},
		"hidden preview":   {written("1200000000000001000", bot, "||https://ci.example/7||", `"embeds": [`+embed+`]`), "||https://ci.example/7||", protocol.MessageExtra{}, 0},
		"sticker":          {written("1200000000000001000", bot, "", `"stickers": [{"id": "5", "name": "Wave", "format": "Png", "sourceUrl": "media/wave-0A2D1.png"}]`), "", protocol.MessageExtra{Stickers: []protocol.Sticker{{Name: "Wave"}}}, 1},
		"animated sticker": {written("1200000000000001000", bot, "", `"stickers": [{"id": "5", "name": "Wave", "format": "Lottie", "sourceUrl": "media/wave-0A2D1.png"}]`), "", protocol.MessageExtra{Stickers: []protocol.Sticker{{Name: "Wave"}}}, 0},
		"forwarded": {written("1200000000000001000", bot, "", `"reference": {"type": "Forward", "messageId": "5", "channelId": "`+generals+`"}`,
			`"forwardedMessage": {"timestamp": "2024-01-01T00:00:00Z", "content": "Rain", "attachments": [{"id": "8", "url": "https://cdn.example/a.png", "fileName": "a.png"}]}`),
			"Rain", protocol.MessageExtra{Forwarded: &protocol.Forwarded{From: "#general", SentAt: new(protocol.InstantOf(time.Date(2024, 1, 1, 0, 0, 0, 0, time.UTC)))}}, 1},
		"command": {written("1200000000000001000", bot, "4", `"type": "20"`, `"interaction": {"id": "9", "name": "roll", "user": `+author(ada, "Ada")+`}`), "> **Ada**: /roll\n4", protocol.MessageExtra{}, 0},
	} {
		r := read(t, writeFolder(t, map[string]string{
			"general.json": document(t, generalChannel, exported, want.message), "media/graph-0A2D0.png": "png", "media/wave-0A2D1.png": "png", "media/builds-0052D.png": "png",
		}), Options{Public: true})
		r.reports = slices.DeleteFunc(r.reports, func(report string) bool { return strings.HasPrefix(report, "media/") }) // of other cases
		if name == "hidden preview" {
			r.wantReports(t, "general.json: message 1200000000000001000 | repaired messages | the link of a preview is in a spoiler, in code, or uncertain: only the link is imported")
		} else {
			r.wantReports(t)
		}
		m := r.messages["1200000000000001000"]
		want.extra.Name, want.extra.Bot = "builds", true
		if r.text(m.Key) != want.text || len(m.Files)+len(m.Pictures) != want.files || !reflect.DeepEqual(m.Extra, &want.extra) {
			t.Errorf("%s: text %q, files %v, pictures %v, extra %+v; want %+v", name, r.text(m.Key), m.Files, m.Pictures, m.Extra, want)
		}
		if u := r.users[m.Author]; u.Key != "1100000000000000009" || m.Avatar == nil || m.Avatar.File.Path != "media/builds-0052D.png" || m.Avatar.Community != guildID {
			t.Errorf("%s: author %+v, avatar %v", name, u, m.Avatar)
		}
	}
}

// TestEmptyExport: a bot that must not read messages exports them without content.
func TestEmptyExport(t *testing.T) {
	t.Parallel()
	var messages []string
	for i := range minEmpty {
		messages = append(messages, written("12000000000000010"+string(rune('0'+i/10))+string(rune('0'+i%10)), author(ada, "Ada"), ""))
	}
	r := read(t, writeFolder(t, map[string]string{"general.json": document(t, generalChannel, exported, messages...)}), Options{})
	if len(r.reports) != minEmpty+1 || !strings.Contains(r.reports[minEmpty], "Message Content Intent") {
		t.Errorf("reports: %v", r.reports)
	}
}

func TestStoppedImport(t *testing.T) {
	t.Parallel()
	e, err := Open(t.Context(), writeFolder(t, map[string]string{"a.json": document(t, generalChannel, exported, written("1200000000000001000", author(ada, "Ada"), "Hello"))}), Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	parts, _ := e.Parts(t.Context())
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := parts[1].Read(ctx, newRecords()); err == nil {
		t.Error("the part was read after the import was stopped")
	}
}

func TestOpenExplains(t *testing.T) {
	t.Parallel()
	for want, files := range map[string]map[string]string{
		"no JSON files":               {"notes.md": ""},
		"other formats":               {"general.html": "<html>"},
		"data package of one":         {"messages/index.json": "{}"},
		"it is no export of a":        {"package.json": `{"name": "x"}`},
		"its channel has no valid id": {"a.json": document(t, `{"id": "general", "type": "GuildTextChat"}`, exported)},
	} {
		if _, err := Open(t.Context(), writeFolder(t, files), Options{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: %v, want %q", slices.Collect(maps.Keys(files)), err, want)
		}
	}
}

func readAll(t *testing.T, e *Export, path string) (string, error) {
	in, err := e.OpenFile(t.Context(), path)
	if err != nil {
		return "", err
	}
	defer in.Close()
	text, err := io.ReadAll(in)
	return string(text), err
}
