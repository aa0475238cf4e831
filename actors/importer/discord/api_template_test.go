package discord

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

const legacyTemplate = `{"serialized_source_guild" : {"name": "Old", "roles": [
	{"id": 0, "name": "@everyone", "permissions": 68608}, {"id": 1, "name": "Member", "permissions": 0, "permissions_new": "0"}
], "channels": [{"id": 2, "type": 0, "name": "staff", "permission_overwrites": [
	{"id": 0, "type": "role", "allow": 0, "deny": 1024}, {"id": 7, "type": "member", "allow": 1024, "deny": 0},
	{"id": 1, "type": "role", "allow": 1024, "deny": 0, "allow_new": "17179870208", "deny_new": "0"}]}]}}`

func TestTemplateNotificationLevel(t *testing.T) {
	t.Parallel()
	for value, want := range map[string]string{"0": protocol.LevelAll, "1": protocol.LevelMentions} {
		source := strings.Replace(legacyTemplate, `"name": "Old"`, `"default_message_notifications": `+value, 1)
		b, err := Reader{}.Blueprint(t.Context(), source)
		if err != nil || b.DefaultNotificationLevel != want {
			t.Errorf("%s: %+v, %v; want the level %s", value, b, err, want)
		}
	}
}

func TestLegacyTemplate(t *testing.T) {
	t.Parallel()
	b, err := Reader{}.Blueprint(t.Context(), legacyTemplate)
	if err != nil {
		t.Fatal(err)
	}
	role, everyone, overrides := b.Roles[2], b.Roles[3], b.Overrides[b.Channels[0].ID.String()]
	if role.Name != "Member" || everyone.Name != "@everyone" || !slices.Contains(everyone.Actions, "REPLY_IN_THREADS") {
		t.Errorf("roles: %+v", b.Roles)
	}
	allowed := overrides[slices.IndexFunc(overrides, protocol.Override{RoleID: &role.ID}.HasTargetOf)].Allow
	if len(overrides) != 3 || overrides[0].Deny[0] != "READ_CHANNEL" || !slices.Equal(allowed, []string{"READ_CHANNEL", "MANAGE_THREADS"}) {
		t.Errorf("overrides: %+v", overrides)
	}
	for intact, damaged := range map[string]string{`"id": 1`: `"id": 0`, `"role"`: `"rule"`, `"roles"`: `"rules"`, `]}}`: ``} {
		_, err := Reader{}.Blueprint(t.Context(), strings.Replace(legacyTemplate, intact, damaged, 1))
		if !protocol.HasCode(err, protocol.ErrDiscordTemplate.Code) {
			t.Errorf("%s for %s: %v", damaged, intact, err)
		}
	}
}

func TestTemplateWithOnlyNumbers(t *testing.T) {
	t.Parallel()
	b, err := Reader{}.Blueprint(t.Context(), `{"serialized_source_guild": {"name": "Old",
		"roles": [{"id": 0, "name": "@everyone", "permissions": 104140353}], "channels": [{"id": 1, "type": 0, "name": "general"}]}}`)
	if err != nil || !slices.Contains(b.Roles[len(b.Roles)-1].Actions, "REPLY_IN_THREADS") {
		t.Errorf("%+v, %v", b, err)
	}
}
