package community

import (
	"context"
	"fmt"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errNoAutoModRule       = protocol.NotFound(protocol.ReasonAutoModRuleNotFound, "AutoMod rule not found")
	errTooManyAutoModRules = protocol.Conflict(protocol.ReasonTooManyAutoModRules,
		fmt.Sprintf("A community can have at most %d AutoMod rules", protocol.MaxAutoModRules))
	errAutoModTimeout = protocol.Forbidden(protocol.ReasonPermissionNotHeld, "A rule that times out needs the permission TIMEOUT_USER")
	errAutoModRemoval = protocol.Forbidden(protocol.ReasonPermissionNotHeld,
		"A rule that removes copies needs the permission DELETE_ANY_MESSAGE")
)

func (s *State) listAutoModRules(t turn.Turn, _ protocol.ListAutoModRules) (turn.Outcome, error) {
	list := make([]protocol.AutoModRule, len(s.autoMod.rules))
	for i, rule := range s.autoMod.rules {
		list[i] = s.ruleAsSeenBy(t.Caller, rule)
	}
	return turn.Outcome{Reply: &list}, nil
}

// ruleAsSeenBy returns a rule without the exempt roles and channels that don't exist or are hidden from the caller.
func (s *State) ruleAsSeenBy(caller protocol.Caller, rule protocol.AutoModRule) protocol.AutoModRule {
	rule.ExemptRoleIDs = slices.DeleteFunc(slices.Clone(rule.ExemptRoleIDs), func(id protocol.RoleID) bool {
		_, exists := s.roleByID(id)
		return !exists
	})
	rule.ExemptChannelIDs = slices.DeleteFunc(slices.Clone(rule.ExemptChannelIDs), func(id protocol.ChannelID) bool {
		c, exists := s.channelByID(id)
		return !exists || !s.lists(caller, c)
	})
	return rule
}

func (s *State) autoModRuleIndex(id protocol.AnyID) int {
	return slices.IndexFunc(s.autoMod.rules, func(r protocol.AutoModRule) bool { return r.ID == id })
}

func (s *State) createAutoModRule(t turn.Turn, req protocol.CreateAutoModRule) (turn.Outcome, error) {
	if isRetry := s.autoModRuleIndex(req.ID) >= 0; !isRetry && len(s.autoMod.rules) >= protocol.MaxAutoModRules {
		return turn.Outcome{}, errTooManyAutoModRules
	}
	return s.putAutoModRule(t, req.ID, req.Rule)
}

func (s *State) updateAutoModRule(t turn.Turn, req protocol.UpdateAutoModRule) (turn.Outcome, error) {
	i := s.autoModRuleIndex(req.RuleID)
	if i < 0 {
		return turn.Outcome{}, errNoAutoModRule
	}
	if err := t.Base.Merge(&req, map[string]any{"rule": s.ruleAsSeenBy(t.Caller, s.autoMod.rules[i])}); err != nil {
		return turn.Outcome{}, err
	}
	return s.putAutoModRule(t, req.RuleID, req.Rule)
}

func (s *State) putAutoModRule(t turn.Turn, id protocol.AnyID, sent protocol.AutoModSettings) (turn.Outcome, error) {
	settings, err := automod.CheckSettings(sent)
	if err != nil {
		return turn.Outcome{}, err
	}
	if err := checkRuleActions(&settings, s.callerActions(t.Caller)); err != nil {
		return turn.Outcome{}, err
	}
	reply := s.ruleAsSeenBy(t.Caller, protocol.AutoModRule{ID: id, AutoModSettings: settings})
	stored, list := reply, slices.Clone(s.autoMod.rules)
	if i := s.autoModRuleIndex(id); i < 0 {
		list = append(list, stored)
	} else {
		for _, exempt := range list[i].ExemptChannelIDs {
			c, exists := s.channelByID(exempt)
			mayBeRestored := !exists && len(stored.ExemptChannelIDs) < protocol.MaxChannels // only Postgres knows the trash
			if mayBeRestored || exists && !s.lists(t.Caller, c) {
				stored.ExemptChannelIDs = append(stored.ExemptChannelIDs, exempt)
			}
		}
		list[i] = stored
	}
	return s.changeAutoModRules(list, &settings, &reply, func(ctx context.Context) error { return s.db.PutAutoModRule(ctx, t.Lease, s.id, stored) })
}

func checkRuleActions(rule *protocol.AutoModSettings, callerActions protocol.ActionSet) error {
	if rule.Enabled && rule.TimeoutSeconds > 0 && !callerActions.Has(protocol.ActionTimeoutUser) {
		return errAutoModTimeout
	}
	if rule.Enabled && rule.RemoveCopies && !callerActions.Has(protocol.ActionDeleteAnyMessage) {
		return errAutoModRemoval
	}
	return nil
}

func (s *State) deleteAutoModRule(t turn.Turn, req protocol.DeleteAutoModRule) (turn.Outcome, error) {
	i := s.autoModRuleIndex(req.RuleID)
	if i < 0 {
		return turn.Outcome{}, errNoAutoModRule
	}
	remaining := slices.Delete(slices.Clone(s.autoMod.rules), i, i+1)
	return s.changeAutoModRules(remaining, nil /* unchecked */, nil /* reply */, func(ctx context.Context) error {
		return s.db.TrashObject(ctx, t.Lease, s.trashItemFor(ctx, t, protocol.TrashedRule, req.RuleID))
	})
}

// changeAutoModRules checks the entries of a new rule and compiles all rules outside the turn. Then it stores the change, and
// replies when no channel has the old rules.
func (s *State) changeAutoModRules(
	list []protocol.AutoModRule, unchecked *protocol.AutoModSettings, reply any, store func(context.Context) error,
) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (autoMod, error) {
		if unchecked != nil {
			if err := automod.CheckEntries(unchecked); err != nil {
				return autoMod{}, err
			}
		}
		return newAutoMod(list), store(ctx)
	}, func(t turn.Turn, changed autoMod) (turn.Outcome, error) {
		s.autoMod = changed
		return s.invalidateAccess(t, allUsers, replyIfAcknowledged(turn.Outcome{Reply: reply}))
	})
}

func (s *State) grantDryRun(t turn.Turn, req protocol.TryAutoModRule) (turn.Outcome, error) {
	grant := &protocol.DryRunGrant{}
	for _, c := range s.channels {
		if s.channelActions(t.Caller, c).Has(protocol.ActionReadMessage) && !slices.Contains(req.Rule.ExemptChannelIDs, c.ID) {
			grant.Channels = append(grant.Channels, c.ID)
		}
	}
	for _, role := range s.roles {
		if s.isExemptRole(&req.Rule, role.ID, false /* isProgram */) {
			grant.ExemptRoles = append(grant.ExemptRoles, role.ID)
		}
	}
	return turn.Outcome{Reply: grant}, nil
}
