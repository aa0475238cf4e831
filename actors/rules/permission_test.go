package rules_test

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

func TestChannelActions(t *testing.T) {
	none, every := protocol.ActionSet{}, protocol.EveryAction()
	reads := protocol.NewActionSet(protocol.ActionReadChannel, protocol.ActionReadMessage)
	manages := protocol.NewActionSet(protocol.ActionUpdateChannel)
	reader, manager := rules.Member{Joined: true, RoleActions: reads}, rules.Member{Joined: true, RoleActions: manages}
	owner := rules.Member{Joined: true, InstanceOwner: true}
	public, closed, entered := rules.Channel{}, rules.Channel{Private: true}, rules.Channel{Private: true, Listing: rules.Listed}
	for name, c := range map[string]struct {
		member  rules.Member
		channel rules.Channel
		want    protocol.ActionSet
		listed  bool
	}{
		"public channel":      {reader, public, reads, true},
		"private channel":     {reader, closed, none, false},
		"own private channel": {reader, entered, reads, true},
		"no role":             {rules.Member{Joined: true}, public, none, false},
		"no role, but listed": {rules.Member{Joined: true}, entered,
			protocol.NewActionSet(protocol.ActionReadChannel, protocol.ActionReadMessage), true},
		"no role, and listed by roles": {rules.Member{Joined: true},
			rules.Channel{Private: true, Listing: rules.ListedByRoles}, none, false},
		"former member whose rows have remained":  {rules.Member{RoleActions: every}, entered, none, false},
		"manager, private channel":                {manager, closed, none, true},
		"instance owner without a role":           {owner, public, every, true},
		"instance owner, private channel":         {owner, closed, none, true},
		"instance owner, own private channel":     {owner, entered, every, true},
		"instance owner outside of the community": {rules.Member{InstanceOwner: true}, entered, none, false},
	} {
		got := rules.ChannelActions(c.member, c.channel)
		if listed := rules.ListsChannel(c.member, c.channel); got != c.want || listed != c.listed {
			t.Errorf("%s: actions %v, listed %t", name, got.Names(), listed)
		}
		want := c.want
		if c.member.InstanceOwner {
			want = every
		}
		if got := rules.CallerActions(protocol.Caller{Owner: c.member.InstanceOwner}, got); got != want {
			t.Errorf("%s: a request may do %v", name, got.Names())
		}
	}
}
