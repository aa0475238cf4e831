package rules

import "github.com/rookery-chat/rookery/protocol"

// GuardedRaidSettings hold the accounts of a raid. Invites stay open, because a rush of real people looks the same.
func GuardedRaidSettings() protocol.RaidSettings {
	s := protocol.DefaultRaidSettings
	s.JoinThreshold, s.MessageThreshold, s.HoldNewcomers = 30, 5, true
	return s
}

// MentionSpamRules returns new AutoMod rules. They spare those of the roles that moderate.
func MentionSpamRules(name, nameForNewAccounts string, roles []protocol.Role) []protocol.AutoModRule {
	all := protocol.AutoModSettings{
		Name: name, Kind: protocol.AutoModMentions, Enabled: true, Limit: 10, Block: true, Alert: true,
	}
	for _, r := range roles {
		if Moderates(actionsOf(r)) {
			all.ExemptRoleIDs = append(all.ExemptRoleIDs, r.ID)
		}
	}
	young := all
	young.Name, young.Limit, young.AccountAgeHours = nameForNewAccounts, 5, 24
	return []protocol.AutoModRule{{ID: protocol.NewID[protocol.AnyID](), AutoModSettings: all}, {ID: protocol.NewID[protocol.AnyID](), AutoModSettings: young}}
}
