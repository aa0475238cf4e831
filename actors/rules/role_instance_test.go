package rules_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

func TestInstanceActions(t *testing.T) {
	all := rules.DefaultInstanceRoles(1)
	admin, creator := all[0].Actions, all[1].Actions
	for _, c := range []struct {
		name            string
		actions, before []string // the new permissions of the role, and the present ones
		want            string
	}{
		{"Instance Admin", admin, nil, ""},
		{"permissions only for custom roles", []string{"CREATE_COMMUNITY", "READ_ALL_COMMUNITIES", "DELETE_COMMUNITY", "UNBAN_USER", "READ_MEMBER"}, nil, ""},
		{"unchanged default role", creator, creator, ""},
		{"permissions of communities", []string{"READ_USER", "KICK_USER", "CREATE_MESSAGE", "KICK_USER"}, nil, "Actions not valid for instance roles: KICK_USER, CREATE_MESSAGE"},
		{"permission that the role has", []string{"KICK_USER", "PIN_MESSAGE"}, []string{"KICK_USER"}, "Actions not valid for instance roles: PIN_MESSAGE"},
	} {
		got := ""
		if err := rules.CheckInstanceActions(c.actions, c.before); err != nil {
			got = errorText(t, err)
		}
		if got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

// Users may assign a role only if they have all of its permissions. Instance Admins may assign all unchanged
// default roles. The same rule decides whose accounts they may change.
func TestRoleAssignment(t *testing.T) {
	stored := map[string]protocol.Role{}
	for _, d := range rules.DefaultInstanceRoles(1) {
		stored[d.Name] = d
	}
	admin, creator, manager, inviter := stored["Instance Admin"], stored["Community Creator"], stored["User Manager"], stored["Invite Manager"]
	widened := creator
	widened.Actions = append(slices.Clone(creator.Actions), "READ_ALL_COMMUNITIES")
	restricted := admin
	restricted.Actions = slices.DeleteFunc(slices.Clone(admin.Actions), func(a string) bool { return a == "BAN_USER" })
	custom := protocol.Role{Name: "Instance Admin", Actions: []string{"UNBAN_USER"}}
	for _, c := range []struct {
		name  string // the caller's roles, and the role that he assigns
		owner bool
		held  []protocol.Role
		role  protocol.Role
		want  string // the permissions that the caller lacks
	}{
		{"admin, admin", false, []protocol.Role{admin}, admin, ""},
		{"admin, creator", false, []protocol.Role{admin}, creator, ""},
		{"admin, user manager", false, []protocol.Role{admin}, manager, ""},
		{"admin, invite manager", false, []protocol.Role{admin}, inviter, ""},
		{"admin, custom role", false, []protocol.Role{admin}, custom, "UNBAN_USER"},
		{"admin, creator with more", false, []protocol.Role{admin}, widened, "READ_ALL_COMMUNITIES"},
		{"restricted admin, creator", false, []protocol.Role{restricted}, creator, ""},
		{"restricted admin, user manager", false, []protocol.Role{restricted}, manager, "BAN_USER"},
		{"user manager, user manager", false, []protocol.Role{manager}, manager, ""},
		{"user manager, invite manager", false, []protocol.Role{manager}, inviter,
			"READ_INSTANCE_INVITE, CREATE_INSTANCE_INVITE, DELETE_INSTANCE_INVITE, UPDATE_INSTANCE_INVITE"},
		{"both, invite manager", false, []protocol.Role{manager, inviter}, inviter, ""},
		{"custom role of that name, user manager", false, []protocol.Role{custom}, manager,
			"READ_USER, UPDATE_USER, BAN_USER, MANAGE_USER_STORAGE, READ_INSTANCE_STATS"},
		{"owner", true, nil, widened, ""},
	} {
		got := ""
		if err := rules.CheckRoleAssignment(c.owner, c.held, c.role); err != nil {
			got = strings.TrimPrefix(errorText(t, err), "Cannot grant permissions you do not have: ")
		}
		if got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
		if err := rules.CheckAccountChange(c.owner, c.held, []protocol.Role{c.role}); (err != nil) != (c.want != "") {
			t.Errorf("%s: change the account of a user with this role: %v", c.name, err)
		}
	}
	if err := rules.CheckAccountChange(false, nil, nil); err != nil {
		t.Errorf("a user without roles: %v", err)
	}
}
