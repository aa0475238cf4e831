package rules_test

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

func TestActionsOfProgramsThatDoNotKnowSplits(t *testing.T) {
	const (
		create = "-"
		ours   = "MENTION_EVERYONE CHANGE_NICKNAME EMBED_LINKS CREATE_POLL REPLY_IN_THREADS"
	)
	for _, c := range []struct{ before, sent, lacks, want string }{
		{create, "", "", ""},
		{create, "CREATE_MESSAGE", "", "CREATE_MESSAGE ATTACH_FILES " + ours},
		{create, "CREATE_MESSAGE", ours, "CREATE_MESSAGE ATTACH_FILES"},
		{create, "SPEAK CREATE_MESSAGE", "", "CREATE_MESSAGE SPEAK " + ours},
		{create, "CREATE_MESSAGE CREATE_POLL", "", "CREATE_MESSAGE ATTACH_FILES CREATE_POLL REPLY_IN_THREADS"},
		{"SPEAK", "SPEAK CREATE_MESSAGE", "", "CREATE_MESSAGE ATTACH_FILES SPEAK " + ours},
		{"CREATE_MESSAGE ATTACH_FILES", "CREATE_MESSAGE KICK_USER", "", "CREATE_MESSAGE KICK_USER ATTACH_FILES"},
		{"CREATE_MESSAGE ATTACH_FILES CREATE_POLL", "CREATE_MESSAGE SPEAK", "", "CREATE_MESSAGE SPEAK CREATE_POLL"},
		{"CREATE_MESSAGE ATTACH_FILES SPEAK", "KICK_USER", "", "KICK_USER SPEAK"},
	} {
		grantable := protocol.EveryAction().Without(protocol.ParseActionSet(strings.Fields(c.lacks)))
		got := rules.NewRoleActions(strings.Fields(c.sent), grantable)
		if c.before != create {
			got = rules.ChangedRoleActions(strings.Fields(c.sent), protocol.ParseActionSet(strings.Fields(c.before)), grantable)
		}
		if got == nil || strings.Join(got, " ") != c.want {
			t.Errorf("%+v: %v", c, got)
		}
	}
}

func TestEveryNewerActionHasAnOlderParent(t *testing.T) {
	older := protocol.WithoutSplits(protocol.EveryAction().Names())
	if len(older) != 55 || protocol.ParseActionSet(older).WithSplits() != protocol.EveryAction() {
		t.Errorf("actions without a parent: %v", older)
	}
}

func TestRepliesFollowSendingForOlderPrograms(t *testing.T) {
	t.Parallel()
	const send, reply, both = "CREATE_MESSAGE", "REPLY_IN_THREADS", "CREATE_MESSAGE REPLY_IN_THREADS"
	for _, c := range []struct {
		before, sent string
		wanted       *bool
		want         string
	}{
		{"", send, nil, both}, {both, send, nil, both}, {send, send, nil, send}, {both, reply, nil, ""}, {"", reply, nil, reply},
		{both, send, new(false), send}, {both, "", new(true), reply},
	} {
		got := rules.DecideReplies(strings.Fields(c.sent), protocol.ParseActionSet(strings.Fields(c.before)), protocol.EveryAction(), c.wanted)
		if strings.Join(got, " ") != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}
