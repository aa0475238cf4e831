package rules_test

import (
	"errors"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// errorText returns the text of an error that its caller sees.
func errorText(t *testing.T, err error) string {
	t.Helper()
	e, ok := errors.AsType[*protocol.Error](err)
	if !ok {
		t.Fatalf("callers do not see this error: %v", err)
	}
	return e.Message
}

func TestCheckGrant(t *testing.T) {
	held := protocol.NewActionSet(protocol.ActionKickUser, protocol.ActionReadMember)
	for _, c := range []struct {
		owner   bool
		actions []string
		want    string
	}{
		{false, nil, ""},
		{false, []string{"KICK_USER"}, ""},
		{false, []string{"READ_MEMBER", "KICK_USER"}, ""},
		{false, []string{"KICK_USER", "BAN_USER", "READ_ROLE", "BAN_USER"}, "Cannot grant permissions you do not have: BAN_USER, READ_ROLE"},
		{false, []string{"FLY"}, "Cannot grant permissions you do not have: FLY"},
		{true, []string{"BAN_USER"}, ""},
	} {
		got := ""
		if err := rules.CheckGrant(c.owner, held, c.actions); err != nil {
			got = errorText(t, err)
			if !protocol.HasCode(err, protocol.CodeForbidden) {
				t.Errorf("%v: %v", c.actions, err)
			}
		}
		if got != c.want {
			t.Errorf("owner %v, %v: %q, want %q", c.owner, c.actions, got, c.want)
		}
	}
}

func TestReservedRole(t *testing.T) {
	for name, want := range map[string]bool{
		"Owner": true, "Community Admin": true, "Admin": true, "Moderator": true, "Member": true,
		"oWnEr": true, " Admin ": true, "Owners": false, "VIP": false, "": false,
		"Ad\u200bmin": true, "Community\u00a0 Admin": true, "Ｏｗｎｅｒ": true, "\u2066Moderator\u2069": true, "Ädmin": true, "Admins": false,
		"Alle": false, "Mitglied": false, // earlier releases accept them
	} {
		if got := rules.ReservedRole(name); got != want {
			t.Errorf("%q: %v", name, got)
		}
	}
}
