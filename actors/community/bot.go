package community

import (
	"context"
	"fmt"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var errTooManyBots = protocol.Conflict(protocol.ReasonTooManyBotsInCommunity, fmt.Sprintf("A community can have at most %d bots", protocol.MaxBotsInCommunity))

// roleOfBot returns the role that a bot has got when it was added. isBot is false for people and for non-members.
func (s *State) roleOfBot(user protocol.UserID) (role protocol.Role, isBot bool) {
	return find(s.roles, func(r protocol.Role) bool { return r.BotID != nil && *r.BotID == user })
}

func (s *State) botCount() (n int) {
	for i := range s.roles {
		if s.roles[i].BotID != nil {
			n++
		}
	}
	return n
}

// addBot adds a bot as a member, with a new role that is the lowest above Member.
func (s *State) addBot(t turn.Turn, req protocol.AddBot) (turn.Outcome, error) {
	if err := s.checkCallerHasActions(t, req.Actions); err != nil {
		return turn.Outcome{}, err
	}
	_, isRetry := s.roleByID(protocol.RoleID(req.ID))
	switch {
	case isRetry:
		return s.publishBotAgain(req.BotID)
	case s.roster.has(req.BotID):
		return turn.Outcome{}, errAlreadyMember
	case s.botCount() >= protocol.MaxBotsInCommunity:
		return turn.Outcome{}, errTooManyBots
	case len(s.roles) >= protocol.MaxRoles:
		return turn.Outcome{}, errTooManyRoles
	}
	added := s.newMember(t, req.ID, req.BotID)
	role, moved, err := s.newRole(t, protocol.CreateRole{ID: protocol.RoleID(req.ID), Actions: req.Actions, ExactActions: new(true), Hoist: new(false)})
	if err != nil {
		return turn.Outcome{}, err
	}
	role.BotID, added.BotRole, added.MovedRoles = &req.BotID, &role, moved
	others := s.roles // the task must not read the state
	return turn.AwaitResult(func(ctx context.Context) (protocol.Bot, error) {
		bot, err := s.db.OfferedBot(ctx, req.BotID, t.Caller.UserID)
		if err != nil {
			return bot, err
		}
		role.Name = rules.BotRoleName(bot.User, func(name string) bool {
			return !rules.ReservedRole(name) && !slices.ContainsFunc(others, func(r protocol.Role) bool { return r.Name == name })
		})
		s.expectSocketsOf(ctx, req.BotID)
		_, err = s.db.AddMember(ctx, t.Lease, added)
		return bot, err
	}, func(t turn.Turn, bot protocol.Bot) (turn.Outcome, error) {
		s.addRole(added.Role) // does nothing if the role exists
		s.replaceRoles(moved...)
		s.addRole(role)
		s.roster.put(req.BotID, []protocol.RoleID{added.Role.ID, role.ID})
		out, err := s.publishMember(t, req.BotID, &protocol.CommunityBot{User: bot.User, OwnerID: bot.OwnerID, RoleID: role.ID, AddedAt: role.CreatedAt})
		created := s.toMembers(protocol.EventRoleCreated.With(protocol.RoleChanged{CommunityID: s.id, RoleID: role.ID, RoleName: role.Name}))
		out.Events = slices.Concat(s.roleUpdatedEvents(moved), []protocol.Event{created}, out.Events)
		return out, err
	})
}

// publishBotAgain answers a retry of addBot. An earlier activation may have failed before it published the member.
func (s *State) publishBotAgain(bot protocol.UserID) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) ([]protocol.CommunityBot, error) {
		s.expectSocketsOf(ctx, bot)
		return s.db.CommunityBots(ctx, s.id)
	}, func(t turn.Turn, bots []protocol.CommunityBot) (turn.Outcome, error) {
		added, exists := find(bots, func(b protocol.CommunityBot) bool { return b.User.ID == bot })
		if !exists {
			return turn.Outcome{}, protocol.ErrBotNotFound
		}
		return s.publishMember(t, bot, &added)
	})
}

// removeBot removes a bot unless it outranks the caller. An equal rank is enough, so the user who added it can remove it.
func (s *State) removeBot(t turn.Turn, req protocol.RemoveBot) (turn.Outcome, error) {
	if _, isBot := s.roleOfBot(req.BotID); !isBot {
		return turn.Outcome{}, protocol.ErrBotNotFound
	}
	if rules.Outranks(s.standing(req.BotID), s.callerStanding(t.Caller)) {
		return turn.Outcome{}, errKickRank
	}
	return s.removeByModerator(t, req.BotID)
}

// botsBelow returns the bots that the caller outranks. A ban of their owner kicks only those, which the caller could also ban.
func (s *State) botsBelow(caller protocol.Caller) (bots []protocol.UserID) {
	for i := range s.roles {
		if bot := s.roles[i].BotID; bot != nil && s.outranks(caller, *bot) {
			bots = append(bots, *bot)
		}
	}
	return bots
}

// botKicks returns the sanctions of the bots that a ban has kicked with their owner. The state must still have them.
func (s *State) botKicks(ban persistence.ModerationAct, bots []protocol.UserID) (kicks []sanction) {
	for _, bot := range bots {
		kicks = append(kicks, s.removal(persistence.ModerationAct{Moderator: ban.Moderator, Target: bot, Action: protocol.LogKick}, nil))
	}
	return kicks
}

// dropRoleOfBot removes the role of a former member who is a bot, which Postgres has deleted, and returns the event.
func (s *State) dropRoleOfBot(user protocol.UserID) []protocol.Event {
	role, isBot := s.roleOfBot(user)
	if !isBot {
		return nil
	}
	return []protocol.Event{s.forgetRole(role.ID)}
}
