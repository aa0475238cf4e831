package community

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
)

// An open community lets a few school classes arrive at once, and a group of friends share a link.
const raidJoins, raidAuthors = 100, 20

// guards are changes to the protection of a community.
type guards struct {
	names      []string               // of the missing ones
	rules      []protocol.AutoModRule // new or changed
	protection persistence.RaidProtection
}

// guardsFor returns what protocol.ChooseAudience changes.
func guardsFor(audience string, words locales.Template, roles []protocol.Role, own []protocol.AutoModRule,
	p persistence.RaidProtection) guards {
	p.Settings, p.IsDetectionChosen, p.IsHoldReportedChosen = protocol.DefaultRaidSettings, audience == protocol.AudienceApproval, false
	g, isGuarded := guards{protection: p}, audience != protocol.AudienceKnown
	if isGuarded {
		g = missingGuards(words, roles, own, p)
	}
	for _, rule := range own {
		if limitsVolume(rule.Kind) && rule.Enabled != isGuarded {
			rule.Enabled = isGuarded
			g.rules = append(g.rules, rule)
		}
	}
	return g
}

func limitsVolume(kind string) bool {
	return kind == protocol.AutoModAllowance || kind == protocol.AutoModRepeats
}

// missingGuards returns what a community lacks of the protection of an open one.
func missingGuards(words locales.Template, roles []protocol.Role, own []protocol.AutoModRule, p persistence.RaidProtection) guards {
	g := guards{names: []string{}, protection: p}
	var moderators []protocol.RoleID
	for _, r := range roles {
		if rules.Moderates(protocol.ParseActionSet(r.Actions)) {
			moderators = append(moderators, r.ID)
		}
	}
	addRule := func(name string, rule protocol.AutoModSettings) {
		hasSameJob := func(r protocol.AutoModRule) bool {
			return r.Kind == rule.Kind && (r.AccountAgeHours == 0) == (rule.AccountAgeHours == 0)
		}
		if !slices.ContainsFunc(own, hasSameJob) {
			rule.Enabled, rule.Block, rule.Alert, rule.ExemptRoleIDs = true, true, true, moderators
			g.names = append(g.names, name)
			g.rules = append(g.rules, protocol.AutoModRule{ID: protocol.NewID[protocol.AnyID](), AutoModSettings: rule})
		}
	}
	addRule(protocol.GuardMentions, protocol.AutoModSettings{Name: words.AutoModMentionSpam(), Kind: protocol.AutoModMentions, Limit: 10})
	addRule(protocol.GuardNewMentions, protocol.AutoModSettings{
		Name: words.AutoModNewAccounts(), Kind: protocol.AutoModMentions, Limit: 5, AccountAgeHours: 24,
	})
	addRule(protocol.GuardRepeats, protocol.AutoModSettings{Name: words.AutoModAllowance(), Kind: protocol.AutoModAllowance})
	settings := &g.protection.Settings
	if !p.IsDetectionChosen && settings.JoinThreshold+settings.MessageThreshold == 0 {
		// There is no lockdown, because a rush of real people looks the same as a raid.
		settings.JoinThreshold = raidJoins
		settings.MessageThreshold = raidAuthors
		g.names = append(g.names, protocol.GuardRaids)
	}
	if !p.IsHoldReportedChosen && !settings.HoldReported {
		settings.HoldReported = true
		g.names = append(g.names, protocol.GuardReports)
	}
	return g
}

func (s *State) missingGuards() guards {
	return missingGuards(locales.Match(s.row.Language).Template(), s.roles, s.autoMod.rules, s.protection)
}

func (s *State) listMissingGuards(turn.Turn, protocol.ListMissingGuards) (turn.Outcome, error) {
	return turn.Outcome{Reply: &protocol.GuardList{Guards: s.missingGuards().names}}, nil
}

func (s *State) addGuards(t turn.Turn, _ protocol.AddGuards) (turn.Outcome, error) {
	g := s.missingGuards()
	out := turn.Outcome{Reply: &protocol.GuardList{Guards: g.names}}
	if len(g.names) == 0 {
		return out, nil
	}
	return s.changeGuards(t, g, "" /* audience */, out)
}

func (s *State) chooseAudience(t turn.Turn, req protocol.ChooseAudience) (turn.Outcome, error) {
	if s.row.Audience != "" { // otherwise no one has a choice to lose
		if err := t.Base.Merge(&req, s.row); err != nil {
			return turn.Outcome{}, err
		}
	}
	g, row := guardsFor(req.Audience, locales.Match(s.row.Language).Template(), s.roles, s.autoMod.rules, s.protection), s.row
	row.Audience = req.Audience
	old, now := s.protection.Settings, g.protection.Settings
	t.Audit.Add("joinThreshold", old.JoinThreshold, now.JoinThreshold)
	t.Audit.Add("messageThreshold", old.MessageThreshold, now.MessageThreshold)
	t.Audit.Add("windowSeconds", old.WindowSeconds, now.WindowSeconds)
	t.Audit.Add("pauseInvites", old.PauseInvites, now.PauseInvites)
	t.Audit.Add("holdNewcomers", old.HoldNewcomers, now.HoldNewcomers)
	t.Audit.Add("lockdownSeconds", old.LockdownSeconds, now.LockdownSeconds)
	t.Audit.Add("minAccountSeconds", old.MinAccountSeconds, now.MinAccountSeconds)
	t.Audit.Add("minMemberSeconds", old.MinMemberSeconds, now.MinMemberSeconds)
	t.Audit.Add("holdReported", old.HoldReported, now.HoldReported)
	return s.changeGuards(t, g, req.Audience, turn.Outcome{Reply: &row})
}

func (s *State) changeGuards(t turn.Turn, g guards, audience string, success turn.Outcome) (turn.Outcome, error) {
	list := slices.Clone(s.autoMod.rules)
	var added []string
	for _, rule := range g.rules {
		if err := checkRuleActions(&rule.AutoModSettings, s.callerActions(t.Caller)); err != nil && rule.Enabled {
			return turn.Outcome{}, err
		}
		if i := s.autoModRuleIndex(rule.ID); i >= 0 {
			list[i] = rule
		} else {
			list, added = append(list, rule), append(added, rule.Name)
		}
	}
	if len(list) > protocol.MaxAutoModRules {
		return turn.Outcome{}, errTooManyAutoModRules
	}
	if t.Audit != nil && len(added) > 0 {
		t.Audit.Add("autoModRules", nil, added)
	}
	return turn.AwaitResult(func(ctx context.Context) (autoMod, error) {
		return newAutoMod(list), s.db.StoreGuards(ctx, t.Lease, s.id,
			persistence.Guards{Audience: audience, Protection: &g.protection, Rules: g.rules})
	}, func(t turn.Turn, changed autoMod) (turn.Outcome, error) {
		s.autoMod, s.protection = changed, g.protection
		var events []protocol.Event
		if audience != "" {
			s.row.Audience = audience
			events = append(events, s.communityUpdatedEvent(),
				s.toMembers(protocol.EventHoldChanged.With(protocol.HoldChanged{CommunityID: s.id})))
		}
		return s.invalidateAccess(t, allUsers, replyIfAcknowledged(success), events...)
	})
}
