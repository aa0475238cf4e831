package community

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const maxScreenedAccounts = 8192

// autoMod is the state of AutoMod. Each change of the rules replaces it.
type autoMod struct {
	rules   []protocol.AutoModRule // never modified in place
	filter  *automod.Filter        // of the enabled rules; nil if there are none
	repeats automod.Repeats
	// When the members registered whose names have been checked against these rules.
	registeredAt map[protocol.UserID]protocol.Instant
}

func newAutoMod(list []protocol.AutoModRule) autoMod {
	a := autoMod{rules: list}
	if enabled := slices.DeleteFunc(slices.Clone(list), func(r protocol.AutoModRule) bool { return !r.Enabled }); len(enabled) > 0 {
		a.filter, a.registeredAt = automod.Shared(automod.Digest(enabled), enabled), map[protocol.UserID]protocol.Instant{}
	}
	return a
}

func registerAutoMod(k *turn.Kind[State]) {
	turn.On(k, protocol.AutoModList, (*State).listAutoModRules)
	turn.On(k, protocol.AutoModCreate, (*State).createAutoModRule, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.AutoModUpdate, (*State).updateAutoModRule, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.AutoModDelete, (*State).deleteAutoModRule, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.AutoModDryRun, (*State).grantDryRun)
	turn.On(k, protocol.GuardListMissing, (*State).listMissingGuards)
	turn.On(k, protocol.GuardChoose, (*State).chooseAudience, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.GuardAdd, (*State).addGuards, turn.Structural, turn.NeedsAcknowledgement)
	turn.OnMessage(k, (*State).answerScreening)
	turn.OnMessage(k, (*State).removeCopies)
	turn.OnMessage(k, (*State).askToRemoveCopies) // a timer
	turn.OnMessage(k, (*State).storeAnswers)      // likewise
	turn.OnMessage(k, (*State).screenName, turn.Structural)
	turn.OnMessage(k, (*State).timeOutByAutoMod, turn.Structural, turn.NeedsAcknowledgement)
}

// isExemptRole reports whether a role lifts a rule. People who can edit the rules are exempt from all of them. Bots
// aren't: many ask for every permission, and then relay the text of strangers.
func (s *State) isExemptRole(rule *protocol.AutoModSettings, role protocol.RoleID, isProgram bool) bool {
	return slices.Contains(rule.ExemptRoleIDs, role) || (!isProgram && s.roster.rights[role].actions.Has(protocol.AutoModUpdate.Permission))
}

// screenOf returns the rules that apply to an author. channel is zero for names.
func (s *State) screenOf(user protocol.UserID, isProgram bool, channel protocol.ChannelID) automod.Screen {
	return s.autoMod.filter.All().Where(func(r *protocol.AutoModRule) bool {
		isExempt := func(role protocol.RoleID) bool { return s.isExemptRole(&r.AutoModSettings, role, isProgram) }
		return (r.CheckBots || !isProgram) && !slices.Contains(r.ExemptChannelIDs, channel) && !slices.ContainsFunc(s.roster.rolesOf(user), isExempt)
	})
}

// changesExemptions reports whether other rules apply to a member after a change of roles.
func (s *State) changesExemptions(before, after []protocol.RoleID) bool {
	isGainedOrLost := func(role protocol.RoleID) bool { return slices.Contains(before, role) != slices.Contains(after, role) }
	return slices.ContainsFunc(s.autoMod.rules, func(r protocol.AutoModRule) bool { return slices.ContainsFunc(r.ExemptRoleIDs, isGainedOrLost) })
}

// answerScreening answers a channel in which a user is about to write. The first time, it also checks the user's name,
// which may be older than the rules.
func (s *State) answerScreening(_ turn.Turn, m *protocol.AskScreening) (turn.Outcome, error) {
	registeredAt, isKnown := s.autoMod.registeredAt[m.User]
	byAge := s.screenOf(m.User, m.IsProgram, m.Channel).Where(func(r *protocol.AutoModRule) bool { return r.AccountAgeHours > 0 })
	if isKnown || (byAge.IsEmpty() && s.nameScreenOf(m.User).IsEmpty()) {
		return turn.Outcome{Reply: s.screening(m, registeredAt)}, nil
	}
	return s.withAccount(m.User, func(t turn.Turn, account persistence.ScreenedAccount) (turn.Outcome, error) {
		out := turn.Outcome{Reply: s.screening(m, account.RegisteredAt)}
		if known := s.autoMod.registeredAt; known != nil {
			if len(known) >= maxScreenedAccounts {
				clear(known)
			}
			known[m.User] = account.RegisteredAt
		}
		if current := s.nicknames[m.User]; s.reviewName(t.Now, m.User, account, current).nickname != current {
			out.Messages = s.requestNameScreening(m.User)
		}
		return out, nil
	})
}

func (s *State) withAccount(user protocol.UserID, next func(turn.Turn, persistence.ScreenedAccount) (turn.Outcome, error)) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (persistence.ScreenedAccount, error) { return s.db.ScreenedAccount(ctx, user) }, next)
}

func (s *State) screening(m *protocol.AskScreening, registeredAt protocol.Instant) *protocol.Screening {
	screen := s.screenOf(m.User, m.IsProgram, m.Channel)
	if screen.IsEmpty() {
		return &protocol.Screening{}
	}
	answer := &protocol.Screening{Digest: screen.Filter.Digest, Applying: screen.Applying, RegisteredAt: registeredAt}
	if answer.Digest != m.KnownDigest {
		answer.Rules = screen.Filter.Rules
	}
	return answer
}

// timeOutByAutoMod never shortens a timeout, and doesn't renew one for each message of a burst.
func (s *State) timeOutByAutoMod(t turn.Turn, m *protocol.AutoModTimeout) (turn.Outcome, error) {
	if !s.roster.has(m.User) || s.timeouts[m.User] > t.Now {
		return turn.Outcome{}, nil
	}
	reason := "AutoMod: " + m.RuleName
	out, err := s.startTimeout(t, protocol.TimeoutMember{UserID: m.User, DurationSeconds: m.Seconds, Reason: &reason}, nil /* reply */)
	record := &protocol.AuditRecord{
		ID: s.autoMod.repeats.ActOfTimeout(m.User), Kind: protocol.ModerationTimeout.Name, Source: protocol.AuditByAutoMod,
		Reason: reason, Target: m.Rule,
	}
	record.Add("durationSeconds", nil, m.Seconds)
	return s.loggedMemberChange(out, m.User, record), err
}
