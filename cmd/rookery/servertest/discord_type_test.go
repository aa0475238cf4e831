package servertest

import (
	"bytes"
	"fmt"
	"maps"
	"net/http"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/rookery-chat/rookery/actors/gateway/gatewaytest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// Strict libraries refuse an object that lacks a required field, or has null in its place. So the tests of Discord's API
// collect the JSON that they receive, and TypeScript checks it against the package discord-api-types.

// discordReplyTypes has the type of each reply with a body. The first pattern that matches "METHOD PATH" counts.
var discordReplyTypes = []struct{ pattern, name string }{
	{"* /applications/@me", "RESTGetCurrentApplicationResult"},
	{"* /oauth2/applications/@me", "RESTGetAPIOAuth2CurrentApplicationResult"},
	{"POST /applications/*/commands", "APIApplicationCommand"},
	{"* /applications/*/commands", "APIApplicationCommand[]"},
	{"* /applications/*/commands/*", "APIApplicationCommand"},
	{"POST /applications/*/guilds/*/commands", "APIApplicationCommand"},
	{"* /applications/*/guilds/*/commands", "APIApplicationCommand[]"},
	{"* /applications/*/guilds/*/commands/permissions", "RESTGetAPIGuildApplicationCommandsPermissionsResult"},
	{"* /applications/*/guilds/*/commands/*", "APIApplicationCommand"},
	{"* /applications/*/emojis", "RESTGetAPIApplicationEmojisResult"},
	{"* /channels/*", "APIChannel"},
	{"GET /channels/*/invites", "RESTGetAPIChannelInvitesResult"},
	{"POST /channels/*/invites", "RESTPostAPIChannelInviteResult"},
	{"GET /channels/*/messages", "APIMessage[]"},
	{"POST /channels/*/messages", "APIMessage"},
	{"* /channels/*/messages/pins", "RESTGetAPIChannelMessagesPinsResult"},
	{"* /channels/*/messages/*", "APIMessage"},
	{"* /channels/*/messages/*/reactions/*", "APIUser[]"},
	{"* /channels/*/messages/*/threads", "RESTPostAPIChannelMessagesThreadsResult"},
	{"* /channels/*/pins", "APIMessage[]"},
	{"* /channels/*/polls/*/answers/*", "RESTGetAPIPollAnswerVotersResult"},
	{"* /channels/*/polls/*/expire", "APIMessage"},
	{"* /channels/*/thread-members", "APIThreadMember[]"},
	{"* /channels/*/thread-members/*", "APIThreadMember"},
	{"* /channels/*/threads", "RESTPostAPIChannelThreadsResult"},
	{"* /channels/*/threads/archived/*", "RESTGetAPIChannelThreadsArchivedPublicResult"},
	{"GET /channels/*/webhooks", "APIWebhook[]"},
	{"POST /channels/*/webhooks", "APIWebhook"},
	{"* /gateway", "APIGatewayInfo"},
	{"* /gateway/bot", "APIGatewayBotInfo"},
	{"* /guilds/*", "APIGuild"},
	{"* /guilds/*/audit-logs", "APIAuditLog"},
	{"* /guilds/*/bans", "APIBan[]"},
	{"* /guilds/*/bans/*", "APIBan"},
	{"* /guilds/*/bulk-ban", "RESTPostAPIGuildBulkBanResult"},
	{"GET /guilds/*/channels", "RESTGetAPIGuildChannelsResult"},
	{"POST /guilds/*/channels", "RESTPostAPIGuildChannelResult"},
	{"GET /guilds/*/emojis", "APIEmoji[]"},
	{"POST /guilds/*/emojis", "APIEmoji"},
	{"* /guilds/*/emojis/*", "APIEmoji"},
	{"* /guilds/*/invites", "RESTGetAPIGuildInvitesResult"},
	{"* /guilds/*/members", "APIGuildMember[]"},
	{"* /guilds/*/members/search", "APIGuildMember[]"},
	{"* /guilds/*/members/*", "APIGuildMember"},
	{"POST /guilds/*/roles", "APIRole"},
	{"* /guilds/*/roles", "APIRole[]"},
	{"* /guilds/*/roles/*", "APIRole"},
	{"GET /guilds/*/scheduled-events", "APIGuildScheduledEvent[]"},
	{"POST /guilds/*/scheduled-events", "APIGuildScheduledEvent"},
	{"* /guilds/*/scheduled-events/*", "APIGuildScheduledEvent"},
	{"* /guilds/*/scheduled-events/*/exceptions", ""},
	{"* /guilds/*/scheduled-events/*/exceptions/*", ""},
	{"* /guilds/*/scheduled-events/*/users", "APIGuildScheduledEventUser[]"},
	{"* /guilds/*/soundboard-sounds", "RESTGetAPIGuildSoundboardSoundsResult"},
	{"GET /guilds/*/stickers", "APISticker[]"},
	{"POST /guilds/*/stickers", "APISticker"},
	{"* /guilds/*/stickers/*", "APISticker"},
	{"* /guilds/*/threads/active", "RESTGetAPIGuildThreadsResult"},
	{"* /guilds/*/webhooks", "APIWebhook[]"},
	{"* /interactions/*/*/callback", "RESTPostAPIInteractionCallbackWithResponseResult"},
	{"* /invites/*", "APIInvite"},
	{"* /sticker-packs", "RESTGetStickerPacksResult"},
	{"* /stickers/*", "APISticker"},
	{"* /users/*", "APIUser"},
	{"* /users/@me/channels", "RESTPostAPICurrentUserCreateDMChannelResult"},
	{"* /users/@me/guilds", "RESTGetAPICurrentUserGuildsResult"},
	{"* /webhooks/*", "APIWebhook"},
	{"POST /webhooks/*/*", "APIMessage"},
	{"* /webhooks/*/*", "RESTGetAPIWebhookWithTokenResult"},
	{"* /webhooks/*/*/messages/*", "APIMessage"},
}

// typePrelude makes Discord's types fit JSON, which has the values of enums in place of their names.
const typePrelude = `import type * as api from %q;
type Wire<T> = T extends string ? ` + "`${T}`" + ` : T extends object
	? { readonly [K in keyof T]: K extends ` + "`${string}flags`" + ` ? number : Wire<T[K]> } : T;
type Dispatch<Name, All = api.GatewayDispatchPayload> = All extends { t: infer T extends string; d: infer Data }
	? Name extends ` + "`${T}`" + ` ? Data : never : never;
`

// typeSamples is the JSON that one test has received.
type typeSamples struct {
	mu      sync.Mutex
	byShape map[string]typeSample
}

type typeSample struct{ typeName, text string }

var (
	samplesByTest sync.Map // *typeSamples by *testing.T
	jsonString    = regexp.MustCompile(`:"(\\.|[^"\\])*"`)
)

// expectType fails the test at its end unless JSON has a type of TypeScript.
func expectType(t *testing.T, typeName, text string) {
	stored, exists := samplesByTest.LoadOrStore(t, &typeSamples{byShape: map[string]typeSample{}})
	samples := stored.(*typeSamples)
	if !exists {
		t.Cleanup(func() {
			samplesByTest.Delete(t)
			samples.check(t)
		})
	}
	samples.mu.Lock()
	defer samples.mu.Unlock()
	samples.byShape[typeName+jsonString.ReplaceAllString(text, `:""`)] = typeSample{typeName, text}
}

func (s *typeSamples) check(t *testing.T) {
	testenv.Program(t, "node")
	compiler := testenv.File(t, "httpapi/web/client/node_modules/.bin/tsc")
	types := testenv.File(t, "deploy/examples/tickets/node_modules/discord-api-types/v10.js")
	program := bytes.NewBufferString(fmt.Sprintf(typePrelude, types))
	for i, shape := range slices.Sorted(maps.Keys(s.byShape)) {
		// In two steps, because a literal with a declared type may have no further fields.
		fmt.Fprintf(program, "const sample%d = %s as const;\n", i, s.byShape[shape].text)
		fmt.Fprintf(program, "const typed%d: Wire<%s> = sample%[1]d;\n", i, s.byShape[shape].typeName)
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "samples.ts"), program.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(compiler, "--noEmit", "--strict", "--skipLibCheck", "--singleThreaded", "--lib", "es2022", "--module", "nodenext", "samples.ts")
	cmd.Dir = dir
	if output, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("the server has sent JSON that doesn't have Discord's types (%v):\n%s", err, output)
	}
}

// expectReplyType calls expectType for a successful reply of /api/v10.
func expectReplyType(t *testing.T, res *http.Response, body string) {
	t.Helper()
	route, isDiscord := strings.CutPrefix(res.Request.URL.Path, "/api/v10")
	if !isDiscord || res.StatusCode >= http.StatusMultipleChoices || body == "" {
		return
	}
	for _, reply := range discordReplyTypes {
		if matches, _ := path.Match(reply.pattern, res.Request.Method+" "+route); matches {
			if reply.name != "" { // the package has no type for it otherwise
				expectType(t, "api."+reply.name, body)
			}
			return
		}
	}
	t.Errorf("discordReplyTypes lacks %s %s", res.Request.Method, route)
}

// connectTyped is gatewaytest.Connect that calls expectType for each dispatch that the test reads.
func connectTyped(t *testing.T, n *node, token string, intents discord.Intents) *gatewaytest.Client {
	t.Helper()
	c := gatewaytest.Connect(t, n.url(), token, intents)
	c.OnDispatch = func(m gatewaytest.Message) { expectType(t, fmt.Sprintf("Dispatch<%q>", m.Name), string(m.Data)) }
	c.OnDispatch(c.Ready)
	return c
}
