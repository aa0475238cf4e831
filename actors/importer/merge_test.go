package importer_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/actors/importer/discord"
	"github.com/rookery-chat/rookery/actors/importer/mattermost"
	"github.com/rookery-chat/rookery/actors/importer/slack"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// selectContents describes each message, without the fallback.
const selectContents = `
	SELECT concat_ws(' ', (SELECT string_agg(CASE WHEN s->>'type' = 'EMOJI' THEN '[' || (s->>'text') || ']' ELSE s->>'text' END, '' ORDER BY n)
			FROM json_array_elements(m.spans) WITH ORDINALITY AS e (s, n) WHERE n <= json_array_length(m.spans) - coalesce((m.extra->>'fallbackSpans')::int, 0)),
		'reply:' || (SELECT o.seq FROM message o WHERE o.id = m.reply_to_id), 'thread:' || (m.extra->'thread'->>'name'),
		'emptied:' || (m.extra->'thread'->>'emptied'), 'edited:' || (m.edited_at IS NOT NULL OR NULL),
		(SELECT string_agg(concat_ws(':', CASE WHEN e->'link' IS NULL THEN 'embed' ELSE 'preview' END, e->>'title', f.resource_type, e->'thumbnail'->>'width'), ' ')
			FROM json_array_elements(m.extra->'embeds') e LEFT JOIN file f ON f.id = (e->'thumbnail'->>'fileId')::uuid),
		(SELECT string_agg(coalesce('[' || c.name || ']', r.emoji), ' ') FROM message_reaction r
			LEFT JOIN custom_emoji c ON r.emoji = 'custom:' || c.id WHERE r.message_id = m.id))
	FROM message m ORDER BY m.sent_at, m.seq`

func wantRows(t *testing.T, to importer.Target, sql string, want ...string) {
	t.Helper()
	if got := list(t, to.DB, sql); !slices.Equal(got, want) {
		t.Errorf("got:\n%s\nwant:\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// flattened is what an earlier release has made of richDiscord.
type flattened struct{ *export }

func (flattened) Origin() string { return "discord" }

func newFlattened() flattened {
	message := func(day int, channel importer.Key, text string) importer.Message {
		return importer.Message{Key: importer.Key(fmt.Sprint(100 + day)), Channel: channel, Author: "7", SentAt: at(day), Text: []importer.Span{{Text: text}}}
	}
	first, title := message(1, "10", ":PartyBlob: at 22:13 UTC https://a.test/x"), message(7, "20", "**Lost**")
	first.Reactions, title.Author = []importer.Reaction{{Emoji: ":PartyBlob:", User: "7"}}, ""
	return flattened{&export{records: []importer.Record{
		importer.User{Key: "7", Username: "ada"}, importer.Community{Key: "1", Name: "Club"},
		importer.Channel{Key: "10", Community: "1", Name: "general"}, importer.Channel{Key: "20", Community: "1", Name: "help"},
		first, message(2, "10", "> **ada**: hi\nYes"), message(3, "10", "> **ada**: hi\nNo :PartyBlob:"), message(4, "10", "> **ada**: hi\nGone"),
		message(5, "20", "**Roses**\nSad"), title,
	}}}
}

func discordFile(channel string, messages ...string) string {
	return `{"guild": {"id": "1", "name": "Club"}, "channel": {` + channel + `}, "messages": [` + strings.Join(messages, ",") + `]}`
}

func discordMessage(day int, content, more string) string {
	return fmt.Sprintf(`{"id": "%d", "type": "Default", "timestamp": "2024-01-%02dT00:00:00Z", "content": %q, "author": {"id": "7", "name": "ada"}%s}`,
		100+day, day, content, more)
}

func richDiscord() archivetest.Files {
	const (
		blob  = `{"id": "55", "name": "PartyBlob", "imageUrl": "media/blob.png"}`
		reply = `, "type": "Reply", "reference": {"messageId": "101"}`
	)
	return archivetest.Files{
		"media/blob.png": pngImage, "media/page.png": pngImage,
		"general.json": discordFile(`"id": "10", "type": "GuildTextChat", "name": "general"`,
			discordMessage(1, "<:PartyBlob:55> at <t:1700000000:t> https://a.test/x", `, "inlineEmojis": [`+blob+`],
				"reactions": [{"emoji": `+blob+`, "count": 1, "users": [{"id": "7", "name": "ada"}]}],
				"embeds": [{"title": "Page", "url": "https://a.test/x", "thumbnail": {"url": "media/page.png"}}]`),
			discordMessage(2, "Yes", reply), discordMessage(3, "No :PartyBlob:", reply+`, "inlineEmojis": [`+blob+`]`), discordMessage(4, "Gone", reply)),
		"seeds.json": discordFile(`"id": "103", "type": "GuildPublicThread", "categoryId": "10", "category": "general", "name": "Seeds"`),
		"roses.json": discordFile(`"id": "105", "type": "GuildPublicThread", "categoryId": "20", "category": "help", "name": "Roses"`, discordMessage(5, "Sad", "")),
		"lost.json":  discordFile(`"id": "107", "type": "GuildPublicThread", "categoryId": "20", "category": "help", "name": "Lost"`),
	}
}

func runDiscord(t *testing.T, to importer.Target, files archivetest.Files) string {
	t.Helper()
	from, err := discord.Open(t.Context(), files.Folder(t, "export"), discord.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer from.Close()
	return run(t, to, from)
}

const (
	richFirst    = "[:partyblob:] at <t:1700000000:t> https://a.test/x preview:Page:LINK_PREVIEW:3 [partyblob]"
	emptiedPost  = "thread:Lost emptied:true" // its time, which comes from its id, is the earliest
	selectForums = `SELECT c.name || ' ' || count(l.message_id) FROM channel c LEFT JOIN thread_listing l ON l.channel_id = c.id WHERE c.forum IS NOT NULL GROUP BY c.name`
)

func TestDiscordKeepsEverything(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	runDiscord(t, to, richDiscord())
	wantRows(t, to, selectContents, emptiedPost, richFirst, "Yes reply:1", "No [:partyblob:] reply:1 thread:Seeds", "Gone reply:1", "Sad thread:Roses")
	wantRows(t, to, selectForums, "help 2")
	wantRows(t, to, `SELECT id::text FROM message_attachment`)
}

// TestCompletion imports again what an earlier release has flattened, before and after changes on this server.
func TestCompletion(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	run(t, to, newFlattened())
	execSQL(t, to, `UPDATE message SET edited_at = now() WHERE search_text LIKE '%no :partyblob:'`)
	execSQL(t, to, `DELETE FROM message WHERE search_text LIKE '%gone'`)
	runDiscord(t, to, richDiscord())
	const editedHere = "> **ada**: hi\nNo :PartyBlob: thread:Seeds edited:true"
	wantRows(t, to, selectContents, emptiedPost, richFirst, "Yes reply:1", editedHere, "Sad thread:Roses")
	wantRows(t, to, selectForums, "help 2")

	const state = `SELECT t::text FROM message t UNION ALL SELECT t::text FROM message_reaction t UNION ALL SELECT t::text FROM file t
		UNION ALL SELECT t::text FROM custom_emoji t UNION ALL SELECT t::text FROM channel t ORDER BY 1`
	for _, change := range []string{
		`SELECT`,
		`UPDATE message SET extra = '{"removedPreviews": ["https://a.test/x"]}' WHERE extra->'embeds' IS NOT NULL`,
		`UPDATE message SET extra = replace(extra::text, 'Roses', 'Tulips')::json`,
		`UPDATE channel SET forum = NULL`,
		`DELETE FROM custom_emoji`,
	} {
		execSQL(t, to, change)
		before := list(t, to.DB, state)
		runDiscord(t, to, richDiscord())
		wantRows(t, to, state, before...)
	}

	edited := richDiscord()
	edited["roses.json"] = strings.Replace(edited["roses.json"], `"Sad"`, `"Fine", "timestampEdited": "2024-02-01T00:00:00Z"`, 1)
	runDiscord(t, to, edited)
	wantRows(t, to, `SELECT search_text FROM message WHERE edited_at = '2024-02-01Z'`, "fine \ntulips")
}

// TestThreadsWithoutTheirChannel imports the threads of a text channel separately, which look like the posts of a forum.
func TestThreadsWithoutTheirChannel(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	channel := archivetest.Files{"general.json": discordFile(`"id": "10", "type": "GuildTextChat", "name": "general"`,
		discordMessage(1, "Hello", ""), discordMessage(3, "Seeds?", ""))}
	threads := archivetest.Files{"seeds.json": richDiscord()["seeds.json"]}
	to := newTargetWithOwner(t)
	runDiscord(t, to, channel)
	runDiscord(t, to, threads)
	wantRows(t, to, selectContents, "Seeds? thread:Seeds", "Hello")
	wantRows(t, to, selectForums)

	to = newTargetWithOwner(t)
	runDiscord(t, to, threads)
	wantRows(t, to, selectForums, "general 1")
	runDiscord(t, to, channel)
	wantRows(t, to, selectForums)
}

func TestSlackKeepsEverything(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	from, err := slack.Open(t.Context(), slack.Config{Path: archivetest.Files{
		"channels.json": `[{"id": "C1", "name": "general"}]`, "users.json": `[{"id": "U1", "name": "ada"}]`, "emojis/our-big_logo.png": pngImage,
		"general/2024-01-01.json": `[{"user": "U1", "ts": "1704067200.000100", "reactions": [{"name": "our-big_logo", "users": ["U1"]}],
			"text": ":our-big_logo: :other: <!date^1700000000^{ago}|then> <https://a.test/?a&amp;b>",
			"attachments": [{"from_url": "https://a.test/", "original_url": "https://a.test/?a&amp;b", "title": "Page", "image_url": "https://a.test/i.png"}]}]`,
	}.Folder(t, "export")})
	if err != nil {
		t.Fatal(err)
	}
	defer from.Close()
	to := newTargetWithOwner(t)
	if out := run(t, to, from); !strings.Contains(out, "the image of a link preview") {
		t.Errorf("the report doesn't mention the image:\n%s", out)
	}
	wantRows(t, to, selectContents, "[:our_big_logo:] :other: <t:1700000000:R> https://a.test/?a&b preview:Page [our_big_logo]")
}

func TestNamesInOtherScripts(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	from, err := slack.Open(t.Context(), slack.Config{Path: archivetest.Files{
		"channels.json": `[{"id": "C1", "name": "general"}]`, "users.json": `[{"id": "U1", "name": "mara.lópez"}]`,
		"emojis/了解.png": pngImage, "emojis/草.png": pngImage, "emojis/Да・нет.png": pngImage, "emojis/x.png": pngImage,
		"general/2024-01-01.json": `[{"user": "U1", "ts": "1704067200.000100", "reactions": [{"name": "草", "users": ["U1"]}],
			"text": "注意:はい:了解:です :Да・нет: :x:"}]`,
	}.Folder(t, "export")})
	if err != nil {
		t.Fatal(err)
	}
	defer from.Close()
	to := newTargetWithOwner(t)
	run(t, to, from)
	wantRows(t, to, selectContents, "注意:はい[:了解:]です [:да_нет:] ❌ [草]")
	wantRows(t, to, `SELECT name FROM custom_emoji WHERE name LIKE 'emoji%'`, "emoji_x")
	wantRows(t, to, `SELECT username FROM app_user WHERE username LIKE 'mara%'`, "mara.lopez-imported")
}

func TestMattermostKeepsEmoji(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	from, err := mattermost.Open(t.Context(), mattermost.Config{Path: archivetest.Files{
		"data/emoji/1/image": pngImage, "data/emoji/2/image": "no image",
		"import.jsonl": `{"type": "team", "team": {"name": "a"}}
			{"type": "team", "team": {"name": "b"}}
			{"type": "channel", "channel": {"team": "b", "name": "c", "type": "O"}}
			{"type": "user", "user": {"username": "ada"}}
			{"type": "post", "post": {"team": "b", "channel": "c", "user": "ada", "create_at": 1704067200000, "message": ":logo: :bad:", ` +
			`"reactions": [{"user": "ada", "emoji_name": "logo"}]}}
			{"type": "emoji", "emoji": {"name": "logo", "image": "emoji/1/image"}}
			{"type": "emoji", "emoji": {"name": "bad", "image": "emoji/2/image"}}
`}.Folder(t, "export")})
	if err != nil {
		t.Fatal(err)
	}
	defer from.Close()
	to := newTargetWithOwner(t)
	run(t, to, from)
	wantRows(t, to, selectContents, "[:logo:] :bad: [logo]")
	wantRows(t, to, `SELECT c.name || ' ' || e.name FROM custom_emoji e JOIN community c ON c.id = e.community_id ORDER BY 1`, "a logo", "b logo")
}
