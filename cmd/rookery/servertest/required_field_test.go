package servertest

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// nestedValues has the smallest valid value of each type that occurs inside requests.
var nestedValues = []struct {
	name        string
	request     string // the caller, the operation, and its input with %s for the value
	value       string
	conditional string // fields that this value needs, but others don't
}{
	{"CommandDefinition", `dice command.set {"communityId":"$community","commands":[%s]}`, `{"name":"a","description":"d"}`, "description"},
	{"CommandOption", inCommand(`"options":[%s]`), `{"type":"STRING","name":"a","description":"d"}`, ""},
	{"Choice", inCommand(`"options":[{"type":"STRING","name":"a","description":"d","choices":[%s]}]`), `{"name":"a"}`, ""},
	{"DiscordCommandFields", inCommand(`"discord":%s`), `{}`, ""},
	{"OptionValue", `target command.use {"channelId":"$general","commandId":"$roll","options":[%s]}`, `{"name":"secret"}`, ""},
	{"Modal", inModal(`%s`), `{"customId":"a","title":"T","fields":[{"text":"a"}]}`, ""},
	{"ModalField", inModal(`{"customId":"a","title":"T","fields":[%s]}`), `{"text":"a"}`, "text"},
	{"FieldValue", `target modal.submit {"channelId":"$second","interactionId":"$form","fields":[%s]}`, `{"customId":"a"}`, ""},
	{"SpanInput", `me message.send {"channelId":"$general","attachments":[],"spans":[%s]}`, `{"type":"PLAINTEXT","text":"a"}`, "text"},
	{"RichContent", inRich(`%s`), `{}`, ""},
	{"AllowedMentions", inRich(`{"mentions":%s}`), `{}`, ""},
	{"Embed", inRich(`{"embeds":[%s]}`), `{}`, ""},
	{"EmbedField", inRich(`{"embeds":[{"fields":[%s]}]}`), `{}`, ""},
	{"EmbedPicture", inRich(`{"embeds":[{"image":%s}]}`), `{}`, ""},
	{"ActionRow", inRich(`{"components":[%s]}`), `{"components":[{"type":"USER_SELECT","customId":"a"}]}`, ""},
	{"Component", inRow(`%s`), `{"type":"USER_SELECT","customId":"a"}`, "customId"},
	{"SelectOption", inRow(`{"type":"STRING_SELECT","customId":"a","options":[%s]}`), `{"label":"A","value":"a"}`, ""},
	{"DefaultValue", inRow(`{"type":"USER_SELECT","customId":"a","defaultValues":[%s]}`), `{"type":"USER"}`, ""},
	{"PollAnswer", `me poll.create {"channelId":"$general","question":"Lunch?","answers":[%s]}`, `{"text":"Yes"}`, ""},
	{"ForumTag", `me forum.update {"id":"$forum","tags":[%s]}`, `{"name":"Hull"}`, ""},
	{"Override", `me override.change {"id":"$second","overwrites":[%s]}`, `{"targetType":"EVERYONE"}`, ""},
	{"ListedCommunity", `me preference.arrange {"communities":[%s]}`, `{}`, ""},
	{"AutoModSettings", `me automod.create {"communityId":"$community","rule":%s}`, `{"name":"A","kind":"INVITES","block":true}`, "block"},
	{"CustomLook", `me appearance.update {"customDark":%s}`, `{"base":"#112233","accent":"#445566","tint":2,"shade":"night"}`, ""},
	{"Schedule", inEvent(`%s`), `{"timeZone":"Europe/Paris","start":"2090-05-01T20:00"}`, ""},
	{"Repeat", inEvent(`{"timeZone":"Europe/Paris","start":"2090-05-01T20:00","repeat":%s}`), `{"frequency":"daily"}`, ""},
	{"ApplicationAnswer", `me application.submit {"communityId":"$gatedCommunity","code":"$gatedInvite","answers":[%s]}`,
		`{"question":"Why?","answer":"Birds"}`, ""},
	{"RoleMapping", `owner sso.saveProvider {"slug":"a","name":"A","issuer":"discord","clientId":"a","enabled":false,
		"allowsRegistration":false,"roleMappings":[%s]}`, `{"claim":"groups","value":"a","roleId":"$role"}`, ""},
	{"SubscriptionKeys", `witness push.subscribe {"endpoint":"https://push.example.org/a","keys":%s}`, `{"auth":"DS6v-sGLYHRG84o8kVip7w",
		"p256dh":"BJlEFM_j8uLM6m3OSsYEUtgn9Z_Y7cUY9UO_Nt12eRY2dK96vbbImB-BVWtYoIX3ghjmXGz3SjZ8jTFjmnql49I"}`, ""},
}

func inCommand(field string) string {
	return `dice command.save {"command":{"name":"a","description":"d",` + field + `}}`
}

func inModal(modal string) string {
	return `dice interaction.answer {"id":"$interaction","type":"MODAL","modal":` + modal + `}`
}

func inRich(rich string) string {
	return `dice message.send {"channelId":"$general","attachments":[],"spans":[{"type":"PLAINTEXT","text":"a"}],"rich":` + rich + `}`
}

func inRow(component string) string {
	return inRich(`{"components":[{"components":[` + component + `]}]}`)
}

func inEvent(schedule string) string {
	return `me scheduledEvent.create {"communityId":"$community","name":"Quiz","channelId":"$voice","schedule":` + schedule + `}`
}

// TestRequiredFields compares the tag "required", from which schemas and client types are made, with validation that is written by hand.
func TestRequiredFields(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url)
	it := newInteractionTestIn(t, newStage(t, url, n, n).newScene(t, personaOf('A')))
	it.tokens["owner"] = it.stage.newCommunity(t, personaOf('O')).token
	it.bot = dialNative(t, n, it.tokens["dice"])
	it.bot.awaitEvent("ready")
	it.vars["roll"] = it.must("dice", "command.set", nativeCommands).Get("0.id").Str
	it.vars["form"] = it.start("command.use", useRoll).Get("id").Str
	it.must("dice", "interaction.answer", `{"id":"$form","type":"MODAL","modal":{"customId":"a","title":"T",
		"fields":[{"label":"A","component":{"type":"TEXT_INPUT","customId":"a","style":"SHORT","optional":true}}]}}`)

	required := map[string][]string{}
	for _, op := range protocol.Operations() {
		for f := range op.Request().Fields() {
			addRequiredFields(required, f.Type, f.Tag)
		}
	}
	for _, row := range nestedValues {
		value, parts := it.fill(t, row.value), strings.SplitN(row.request, " ", 3)
		fields := slices.Sorted(maps.Keys(value))
		want := slices.Sorted(slices.Values(append(strings.Fields(row.conditional), required[row.name]...)))
		if !slices.Equal(fields, want) {
			t.Errorf("the value of %s has the fields %v, want the required and conditional ones %v", row.name, fields, want)
		}
		delete(required, row.name)
		if strings.Contains(row.request, "$interaction") {
			it.start("command.use", useRoll)
		}
		sendWithout := func(field string) answer {
			rest := maps.Clone(value)
			delete(rest, field)
			encoded, _ := json.Marshal(rest) // it was decoded from JSON
			return it.try(parts[0], parts[1], fmt.Sprintf(parts[2], encoded))
		}
		for _, field := range fields {
			if got := sendWithout(field); got.status != http.StatusBadRequest && got.status != http.StatusConflict {
				t.Errorf("%s without %s: got %s, want a refusal", row.name, field, got)
			}
		}
		if got := sendWithout(""); got.status >= 300 { // last, because some requests succeed only once
			t.Errorf("%s with %v: got %s, want success", row.name, fields, got)
		}
	}
	for name := range required {
		t.Errorf("%s has no row in nestedValues", name)
	}
}

// addRequiredFields adds the JSON names of the required fields of each struct in a field of a request, by the name of the struct.
func addRequiredFields(required map[string][]string, t reflect.Type, tag reflect.StructTag) {
	switch _, isKnown := required[t.Name()]; {
	case isKnown || tag.Get("json") == "-":
	case slices.Contains([]reflect.Kind{reflect.Pointer, reflect.Slice, reflect.Map}, t.Kind()):
		addRequiredFields(required, t.Elem(), tag)
	case t.Kind() != reflect.Struct || t == reflect.TypeFor[protocol.ActionSet](): // a list in JSON
	case protocol.IsPatch(reflect.Zero(t).Interface()):
		value, _ := t.FieldByName("Value")
		addRequiredFields(required, value.Type, tag)
	default:
		required[t.Name()] = nil
		for f := range t.Fields() {
			if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); f.Tag.Get("required") == "true" {
				required[t.Name()] = append(required[t.Name()], name)
			}
			addRequiredFields(required, f.Type, f.Tag)
		}
	}
}
