package servertest

import (
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

var editedNames = [3]string{`"tern"`, `"wren"`, `"rook"`}

// editRows has a row for each operation that accepts a base.
var editRows = []struct {
	request string    // the caller, the operation, and the other fields of its input
	field   string    // with %s for the value
	values  [3]string // zero: editedNames
}{
	{request: `me alias.rename "groupId":"$alias",`, field: `"name":%s`},
	{`me application.configure "communityId":"$community","required":false,`, `"questions":[%s]`, editedNames},
	{request: `me automod.update "communityId":"$community","ruleId":"$autoModRule",`,
		field: `"rule":{"name":%s,"kind":"INVITES","block":true}`},
	{request: `me bot.update "botId":"$ownBot",`, field: `"description":%s`},
	{request: `me category.rename "communityId":"$community","id":"$category",`, field: `"name":%s`},
	{request: `me channel.update "id":"$general",`, field: `"topic":%s`},
	{request: `me community.update "id":"$community",`, field: `"description":%s`},
	{request: `me dm.update "id":"$dm",`, field: `"name":%s`},
	{request: `me emoji.rename "communityId":"$community","emojiId":"$customEmoji",`, field: `"name":%s`},
	{request: `me forum.update "id":"$forum",`, field: `"guidelines":%s`},
	{request: `me joining.update "communityId":"$community",`, field: `"rules":%s`},
	{request: `me nickname.set "communityId":"$community","userId":"$target",`, field: `"nickname":%s`},
	{request: `me nickname.setOwn "communityId":"$community",`, field: `"nickname":%s`},
	{request: `me profile.update `, field: `"bio":%s`},
	{`me raid.updateSettings "communityId":"$community",`, `"joinThreshold":%s`, [3]string{"50", "60", "70"}},
	{`me role.reorder "communityId":"$community",`, `"roleIds":["$adminRole",%s,"$openRole","$managedRoles"]`,
		[3]string{`"$given","$moderatorRole","$role"`, `"$moderatorRole","$given","$role"`, `"$moderatorRole","$role","$given"`}},
	{request: `me role.update "communityId":"$community","roleId":"$role",`, field: `"name":%s`},
	{request: `me scheduledEvent.update "communityId":"$community","eventId":"$event",`, field: `"name":%s`},
	{request: `me sound.update "communityId":"$community","soundId":"$sound",`, field: `"name":%s`},
	{request: `me sticker.update "communityId":"$community","stickerId":"$sticker",`, field: `"name":%s`},
	{request: `me thread.update "parentMessageId":"$post",`, field: `"name":%s`},
	{request: `me webhook.update "channelId":"$general","webhookId":"$webhook",`, field: `"name":%s`},
	{`me guard.choose "communityId":"$community",`, `"audience":%s`, [3]string{`"KNOWN"`, `"OPEN"`, `"APPROVAL"`}},
	{request: `owner instance.setTerms `, field: `"text":%s`},
	{request: `owner instance.update `, field: `"description":%s`},
	{request: `owner instanceRole.update "roleId":"$instanceRole",`, field: `"name":%s`},
	{request: `owner sso.saveProvider "slug":"a","issuer":"http://127.0.0.1:1/off","clientId":"a","enabled":false,
		"allowsRegistration":false,`, field: `"name":%s`},
	{`owner storage.quota "userId":"$target",`, `"quotaBytes":%s`, [3]string{"5000", "6000", "7000"}},
	{`owner trash.configure `, `"days":%s`, [3]string{"5", "6", "7"}},
	{`owner email.saveSettings "host":"127.0.0.1","port":1,"tls":"none","publicUrl":"http://127.0.0.1:1",`, `"from":%s`,
		[3]string{`"tern@example.com"`, `"wren@example.com"`, `"rook@example.com"`}},
}

// TestEditsRefuseConflicts has three forms start from the same value, for each operation that accepts a base.
func TestEditsRefuseConflicts(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url)
	it := newInteractionTestIn(t, newStage(t, url, n, n).newScene(t, personaOf('A')))
	it.tokens["owner"] = it.stage.newCommunity(t, personaOf('O')).token
	var managedRoles []string
	for _, role := range it.must("me", "role.list", `{"communityId":"$community"}`).Get("roles").Array() {
		if role.Get("botId").Exists() {
			managedRoles = append(managedRoles, role.Get("id").Str)
		}
	}
	it.vars["managedRoles"] = strings.Join(managedRoles, `","`)
	var tested []string
	for _, row := range editRows {
		parts := strings.SplitN(row.request, " ", 3)
		tested = append(tested, parts[1])
		if row.values[0] == "" {
			row.values = editedNames
		}
		with := func(i int) string { return fmt.Sprintf(row.field, row.values[i]) }
		first, second, third := with(0), with(1), with(2)
		for _, step := range []struct {
			name, fields string
			conflicts    bool
		}{
			{name: "without a base", fields: first},
			{name: "a change", fields: second + `,"base":{` + first + `}`},
			{name: "the same change", fields: second + `,"base":{` + first + `}`},
			{name: "no change", fields: first + `,"base":{` + first + `}`},
			{name: "another change", fields: third + `,"base":{` + first + `}`, conflicts: true},
			{name: "a change of the change", fields: third + `,"base":{` + second + `}`},
		} {
			got := it.try(parts[0], parts[1], "{"+parts[2]+step.fields+"}")
			isConflict := got.status == http.StatusConflict && strings.Contains(fmt.Sprint(got), string(protocol.ReasonEditConflict))
			if isConflict != step.conflicts || got.status >= 300 && !isConflict {
				t.Errorf("%s, %s: got %s", parts[1], step.name, got)
				break
			}
		}
	}
	for _, op := range protocol.Edits() {
		if !slices.Contains(tested, op.Name) {
			t.Errorf("%s has no row in editRows", op.Name)
		}
	}
}

// withoutBase has the reasons why the other operations with PUT or PATCH need no base.
var withoutBase = map[string]string{
	"one choice, which applies at once": `appearance.update backup.schedule clip.update community.mute community.setOwner dm.close dm.mute
		dm.pin email.setLanguage email.setSummary instance.requireFactor instance.setIcon language.set notification.setOverride
		notification.updateSettings poll.vote preference.arrange preference.mute preference.update presence.set privacy.set publication.set
		raid.setLockdown role.assignMany role.take saved.set scheduledEvent.setInterest scheduledEvent.setOccurrence sso.require
		dictionary.add thread.addFollower user.ban user.role voice.raiseHand voice.setSpeaker`,
	"one value of the caller's login": `account.addAuthenticator account.password account.renamePasskey account.setPassword
		account.setUsername email.set`,
	"no settings":             `import.append import.part interaction.editAnswer message.edit upload.append upload.create`,
	"only programs call it":   `alias.setMembers command.set role.setOfMember storage.settings`,
	"it expects a revision":   `override.set override.setOfCategory`,
	"it names single changes": `override.change override.changeOfCategory`,
}

func TestUpdatesAcceptBase(t *testing.T) {
	t.Parallel()
	var excused []string
	for _, names := range withoutBase {
		excused = append(excused, strings.Fields(names)...)
	}
	for _, op := range protocol.Operations() {
		isUpdate := op.Method == http.MethodPut || op.Method == http.MethodPatch
		if isUpdate && op.AcceptsBase() == slices.Contains(excused, op.Name) {
			t.Errorf("%s must be in either protocol.Edits or withoutBase", op.Name)
		}
	}
}

// savedDirectly has the files of the web client that may call an operation of protocol.Edits without settings/edit.ts.
var savedDirectly = map[string]string{
	"bot/bot-reach.tsx":           "a button that moves one role",
	"bot/webhook.tsx":             "switches and buttons that apply at once",
	"channel/channel-menu.tsx":    "archives",
	"channel/new-channel.tsx":     "completes a new channel",
	"import/discord-arrivals.tsx": "sends its own base",
	"instance/first-contacts.tsx": "answers one question",
	"instance/sso-provider.tsx":   "creates a provider",
	"state/event-detail.ts":       "starts or ends an event",
	"state/me.ts":                 "sets a picture or a new status",
	"state/retention.ts":          "cancels a shorter period",
	"state/thread-name.ts":        "locks or solves a thread",
}

func TestFormsSendBase(t *testing.T) {
	t.Parallel()
	acceptsBase := map[string]bool{}
	for _, op := range protocol.Operations() {
		acceptsBase[op.Name] = op.AcceptsBase()
	}
	call := regexp.MustCompile(`\b(command|edit|save|saveEdit)\(\s*"(\w+\.\w+)"`)
	client := os.DirFS("../../../httpapi/web/client")
	forms := 0
	paths, _ := fs.Glob(client, "*/*.ts*") // fails only for a bad pattern
	for _, path := range paths {
		source, err := fs.ReadFile(client, path)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range call.FindAllStringSubmatch(string(source), -1) {
			switch isEdit, name := match[1] != "command", match[2]; {
			case isEdit && !acceptsBase[name]:
				t.Errorf("%s sends a base to %s, which ignores it", path, name)
			case isEdit:
				forms++
			case acceptsBase[name] && savedDirectly[path] == "" && !strings.HasPrefix(path, "tests/"):
				t.Errorf("%s calls %s without a base: save the form with useDraft or useEdit", path, name)
			}
		}
	}
	if forms == 0 {
		t.Error("found no forms")
	}
}
