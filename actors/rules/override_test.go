package rules_test

import (
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	roleA, roleB, roleC = protocol.RoleID{1}, protocol.RoleID{2}, protocol.RoleID{3}
	ada, bob            = protocol.UserID{4}, protocol.UserID{5}
)

// override returns an override for a role, a user or, with nil, everyone. Each action in changes begins with + or -.
func override(target any, changes string) protocol.Override {
	o := protocol.Override{TargetType: protocol.TargetEveryone, Allow: []string{}, Deny: []string{}}
	switch id := target.(type) {
	case protocol.RoleID:
		o.TargetType, o.RoleID = protocol.TargetRole, &id
	case protocol.UserID:
		o.TargetType, o.UserID = protocol.TargetMember, &id
	}
	for change := range strings.FieldsSeq(changes) {
		if change[0] == '+' {
			o.Allow = append(o.Allow, change[1:])
		} else {
			o.Deny = append(o.Deny, change[1:])
		}
	}
	return o
}

func overrides(list ...protocol.Override) *rules.Overrides { return rules.NewOverrides(list) }

func TestOverridesDecide(t *testing.T) {
	roles := []protocol.Role{
		{ID: roleA, Actions: strings.Fields("READ_CHANNEL READ_MESSAGE CREATE_MESSAGE ATTACH_FILES JOIN_CHANNEL SPEAK")},
		{ID: roleB, Actions: []string{"CREATE_MESSAGE"}},
	}
	member := rules.HolderOf(roles...)
	member.User = ada
	timedOut, pending, owner := member, member, member
	timedOut.TimedOut, pending.Pending, owner.InstanceOwner = true, true, true
	muter := rules.Member{Joined: true, RoleActions: protocol.NewActionSet(protocol.ActionMuteParticipant)}
	with := func(list ...protocol.Override) rules.Channel { return rules.Channel{Overrides: overrides(list...)} }
	silent, hidden := override(nil, "-CREATE_MESSAGE"), override(nil, "-READ_CHANNEL")
	type decision = protocol.PermissionDecision
	for name, c := range map[string]struct {
		member  rules.Member
		channel rules.Channel
		want    decision
	}{
		"roles":             {member, with(), decision{Action: "CREATE_MESSAGE", Allowed: true, DecidedBy: "roles", RoleIDs: []protocol.RoleID{roleA, roleB}}},
		"no role has it":    {member, with(hidden), decision{Action: "PIN_MESSAGE", DecidedBy: "roles"}},
		"everyone":          {member, with(silent), decision{Action: "CREATE_MESSAGE", DecidedBy: "everyone"}},
		"others' overrides": {member, with(silent, override(roleC, "+CREATE_MESSAGE"), override(bob, "+CREATE_MESSAGE")), decision{Action: "CREATE_MESSAGE", DecidedBy: "everyone"}},
		"any role's allow wins": {member, with(override(roleA, "-SPEAK"), override(roleB, "+SPEAK")),
			decision{Action: "SPEAK", Allowed: true, DecidedBy: "role", RoleIDs: []protocol.RoleID{roleB}}},
		"role over everyone": {member, with(override(nil, "+SPEAK"), override(roleA, "-SPEAK")),
			decision{Action: "SPEAK", DecidedBy: "role", RoleIDs: []protocol.RoleID{roleA}}},
		"member over role":       {member, with(override(roleA, "+SPEAK"), override(ada, "-SPEAK")), decision{Action: "SPEAK", DecidedBy: "member"}},
		"no files without posts": {member, with(silent, override(ada, "+ATTACH_FILES")), decision{Action: "ATTACH_FILES", DecidedBy: "implied"}},
		"no speaking outside":    {member, with(override(nil, "-JOIN_CHANNEL")), decision{Action: "SPEAK", DecidedBy: "implied"}},
		"roles imply nothing":    {muter, with(silent), decision{Action: "MUTE_PARTICIPANT", Allowed: true, DecidedBy: "roles"}},
		"hidden":                 {member, with(hidden, override(ada, "+SPEAK")), decision{Action: "SPEAK", DecidedBy: "hidden"}},
		"what hides":             {member, with(hidden), decision{Action: "READ_CHANNEL", DecidedBy: "everyone"}},
		"private is a gate":      {member, rules.Channel{Private: true, Overrides: overrides(override(ada, "+READ_CHANNEL"))}, decision{Action: "READ_CHANNEL", DecidedBy: "private"}},
		"owner":                  {owner, with(hidden), decision{Action: "READ_CHANNEL", Allowed: true, DecidedBy: "owner"}},
		"timeout":                {timedOut, with(override(ada, "+SPEAK")), decision{Action: "SPEAK", DecidedBy: "timeout"}},
		"pending":                {pending, with(override(ada, "+PIN_MESSAGE")), decision{Action: "PIN_MESSAGE", DecidedBy: "pending"}},
		"archived":               {owner, rules.Channel{Archived: true}, decision{Action: "CREATE_MESSAGE", DecidedBy: "archived"}},
	} {
		c.want.RoleIDs = append([]protocol.RoleID{}, c.want.RoleIDs...)
		list := rules.Explain(c.member, c.channel, roles)
		if got := list[slices.IndexFunc(list, func(d decision) bool { return d.Action == c.want.Action })]; !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: %+v", name, got)
		}
		if action, _ := protocol.ParseAction(c.want.Action); rules.ChannelActions(c.member, c.channel).Has(action) != c.want.Allowed {
			t.Errorf("%s: ChannelActions differs from its explanation", name)
		}
	}

	viewing := protocol.NewActionSet(protocol.ActionReadChannel, protocol.ActionReadMessage)
	if got := rules.ChannelActions(rules.Member{Joined: true}, with(override(nil, "+READ_CHANNEL"))); got != viewing {
		t.Errorf("a member without roles has %v in a channel that everyone sees", got.Names())
	}
	if got := rules.ChannelActions(rules.Member{User: ada}, with(override(ada, "+READ_CHANNEL"))); !got.IsEmpty() {
		t.Errorf("an outsider has %v", got.Names())
	}
	pending.TimedOut = true
	if got := rules.ChannelActions(pending, rules.Channel{Archived: true}); got != viewing {
		t.Errorf("all masks together leave %v", got.Names())
	}
}

func TestCheckOverrides(t *testing.T) {
	for name, list := range map[string][]protocol.Override{
		"no target":            {{}},
		"everyone twice":       {override(nil, ""), override(nil, "")},
		"everyone with a role": {{TargetType: "EVERYONE", RoleID: &roleA}},
		"role without a role":  {{TargetType: "ROLE"}},
		"role with a user":     {{TargetType: "ROLE", RoleID: &roleA, UserID: &ada}},
		"zero role":            {override(protocol.RoleID{}, "+SPEAK")},
		"role twice":           {override(roleA, "+SPEAK"), override(roleA, "+VIDEO")},
		"member twice":         {override(ada, "+SPEAK"), override(ada, "+VIDEO")},
		"in both lists":        {override(nil, "+SPEAK -SPEAK")},
		"twice in one list":    {override(nil, "+SPEAK +SPEAK")},
		"not about a channel":  {override(nil, "+BAN_USER")},
		"reading by itself":    {override(nil, "-READ_MESSAGE")},
		"unknown":              {override(nil, "+FLY")},
	} {
		if rules.CheckOverrides(list) == nil {
			t.Errorf("%s: accepted", name)
		}
	}
	valid := []protocol.Override{override(ada, "+VIDEO"), override(roleB, ""), override(roleA, "+SPEAK"), override(nil, "-READ_CHANNEL")}
	if err := rules.CheckOverrides(valid); err != nil {
		t.Error(err)
	}
	if got := overrides(valid...).List(); !reflect.DeepEqual(got, []protocol.Override{valid[3], valid[2], valid[0]}) {
		t.Errorf("stored as %+v", got)
	}
}

func TestOverrideEditor(t *testing.T) {
	actions := strings.Fields("READ_CHANNEL READ_MESSAGE CREATE_MESSAGE REPLY_IN_THREADS")
	above, own := protocol.Role{ID: roleA, Actions: actions}, protocol.Role{ID: roleB, Actions: actions}
	editor := rules.OverrideEditor{
		Actions: protocol.ParseActionSet(actions), RolesAbove: []protocol.Role{above}, PeerRoles: []protocol.Role{own},
		Peer: func(u protocol.UserID) (rules.Member, bool) { return rules.HolderOf(own), u == ada },
	}
	silent, aboveWrites, ownWrites := override(nil, "-CREATE_MESSAGE"), override(roleA, "+CREATE_MESSAGE"), override(roleB, "+CREATE_MESSAGE")
	readOnly, video := overrides(silent, aboveWrites, ownWrites), override(roleC, "+VIDEO")
	for name, c := range map[string]struct {
		before, after *rules.Overrides
		want          protocol.Reason
	}{
		"read-only":                   {nil, readOnly, ""},
		"back to normal":              {readOnly, nil, ""},
		"silences a role above":       {nil, overrides(silent), protocol.ReasonOutranked},
		"silences the own role":       {nil, overrides(silent, aboveWrites), ""},
		"hides from a role above":     {nil, overrides(override(nil, "-READ_CHANNEL")), protocol.ReasonOutranked},
		"removes a peer's allow":      {readOnly, overrides(silent, aboveWrites), protocol.ReasonOutranked},
		"denies a peer":               {nil, overrides(override(roleB, "-CREATE_MESSAGE")), protocol.ReasonOutranked},
		"lifts the own role's deny":   {overrides(override(roleB, "-READ_CHANNEL")), nil, protocol.ReasonOutranked},
		"denies a lower role":         {nil, overrides(override(roleC, "-READ_CHANNEL")), ""},
		"denies a member of the rank": {nil, overrides(override(ada, "-CREATE_MESSAGE")), protocol.ReasonOutranked},
		"denies a lower member":       {nil, overrides(override(bob, "-CREATE_MESSAGE")), ""},
		"adds what it lacks":          {nil, overrides(video), protocol.ReasonPermissionNotHeld},
		"removes what it lacks":       {overrides(video), nil, protocol.ReasonPermissionNotHeld},
		"keeps what it lacks":         {overrides(video), overrides(video, ownWrites), ""},
	} {
		var got protocol.Reason
		if err, isRefused := errors.AsType[*protocol.Error](editor.CheckChange(c.before, c.after)); isRefused {
			got = err.Reason
		}
		if got != c.want {
			t.Errorf("%s: %q", name, got)
		}
	}
}

func TestRefusalsSayWhy(t *testing.T) {
	reads, posts := protocol.NewActionSet(protocol.ActionReadMessage), protocol.NewActionSet(protocol.ActionCreateMessage)
	archived := protocol.ChannelSettings{Archived: true}
	for _, c := range []struct {
		access protocol.Access
		want   protocol.Reason
	}{
		{protocol.Access{Actions: reads}, protocol.ReasonForbidden},
		{protocol.Access{Actions: reads, Denied: posts}, protocol.ReasonDeniedInChannel},
		{protocol.Access{Actions: reads, Pending: true}, protocol.ReasonRulesNotAccepted},
		{protocol.Access{Actions: reads, Settings: archived}, protocol.ReasonChannelArchived},
		{protocol.Access{Denied: posts, Settings: archived}, protocol.ReasonForbidden}, // can't see the channel
	} {
		if err := rules.CheckAccess(&c.access, protocol.ActionCreateMessage); err == nil || err.Reason != c.want {
			t.Errorf("%+v: %v", c.access, err)
		}
	}
}

func TestHigherRoleKeepsManagement(t *testing.T) {
	t.Parallel()
	actions := []string{"READ_CHANNEL", "READ_MESSAGE", "UPDATE_CHANNEL"}
	editor := rules.OverrideEditor{
		FromDiscord: true, Actions: protocol.ParseActionSet(actions), RolesAbove: []protocol.Role{{ID: roleA, Actions: actions}},
	}
	if editor.CheckChange(nil, overrides(override(nil, "-UPDATE_CHANNEL"))) == nil {
		t.Error("a denial for everyone has restricted a higher role")
	}
}
