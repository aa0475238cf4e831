package service

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	afterActor(protocol.CommandList, (*Service).listCommands)
	atEdge(protocol.CommandListOwn, (*Service).listOwnCommands)
	atEdge(protocol.CommandSet, (*Service).setCommands)
	atEdge(protocol.CommandSave, (*Service).saveCommand)
	atEdge(protocol.CommandDelete, (*Service).deleteCommand)
}

func (s *Service) listCommands(c command[protocol.ListCommands], grant *protocol.InteractionGrant) (list protocol.UsableCommands, err error) {
	list = protocol.UsableCommands{Commands: []protocol.BotCommand{}, Bots: []protocol.Author{}}
	if grant.CannotWrite || grant.In.Kind() == protocol.KindChannel && !grant.Actions.Has(protocol.CommandUse.Permission) {
		return list, nil
	}
	commands, err := s.usableCommands(c, c.Caller, grant, protocol.AnyID{} /* all */)
	if err != nil || len(commands) == 0 {
		return list, err
	}
	bots := make([]protocol.UserID, len(commands))
	for i := range commands {
		bots[i], commands[i].Discord = commands[i].BotID, nil
	}
	list.Commands = commands
	list.Bots, err = s.cfg.DB.Authors(c, bots)
	return list, err
}

// usableCommands returns the commands that a user who may write in a conversation may use there, or only one of them.
func (s *Service) usableCommands(
	ctx context.Context, user protocol.Caller, grant *protocol.InteractionGrant, only protocol.AnyID,
) ([]protocol.BotCommand, error) {
	commands, err := s.cfg.DB.OfferedCommands(ctx, grant, only)
	isAdmin := user.Owner
	isRefused := func(c protocol.BotCommand) bool {
		return !rules.MayUseCommand(&c.CommandDefinition, grant.In, grant.Actions, isAdmin)
	}
	if err == nil && !isAdmin && slices.ContainsFunc(commands, isRefused) {
		isAdmin, err = s.cfg.DB.ActsAsAdmin(ctx, user.UserID, grant.Community)
	}
	return slices.DeleteFunc(commands, isRefused), err
}

func (s *Service) listOwnCommands(c command[protocol.ListOwnCommands]) ([]protocol.BotCommand, error) {
	return s.cfg.DB.Commands(c, c.Caller.UserID, c.Req.CommunityID)
}

func (s *Service) setCommands(c command[protocol.SetCommands]) (list []protocol.BotCommand, err error) {
	err = s.changeCommands(c, c.Caller.UserID, c.Req.CommunityID, func(before []protocol.BotCommand) ([]protocol.BotCommand, error) {
		list = make([]protocol.BotCommand, len(c.Req.Commands))
		for i := range list {
			definition := &c.Req.Commands[i]
			definition.Type = cmp.Or(definition.Type, protocol.CommandChat)
			list[i] = newCommand(c.Caller.UserID, c.Req.CommunityID)
			if known := indexOfName(before, definition); known >= 0 {
				list[i] = before[known]
			}
			redefine(&list[i], definition)
		}
		return list, nil
	})
	return list, err
}

func (s *Service) saveCommand(c command[protocol.SaveCommand]) (saved protocol.BotCommand, err error) {
	c.Req.Command.Type = cmp.Or(c.Req.Command.Type, protocol.CommandChat)
	err = s.changeCommands(c, c.Caller.UserID, c.Req.CommunityID, func(before []protocol.BotCommand) ([]protocol.BotCommand, error) {
		after, i := slices.Clone(before), indexOfName(before, &c.Req.Command)
		if c.Req.ID != nil {
			if i = indexOfID(before, *c.Req.ID); i < 0 {
				return nil, protocol.ErrCommandNotFound
			}
		} else if i < 0 {
			after, i = append(after, newCommand(c.Caller.UserID, c.Req.CommunityID)), len(after)
		}
		redefine(&after[i], &c.Req.Command)
		saved = after[i]
		return after, nil
	})
	return saved, err
}

func (s *Service) deleteCommand(c command[protocol.DeleteCommand]) (protocol.None, error) {
	return protocol.None{}, s.changeCommands(c, c.Caller.UserID, c.Req.CommunityID, func(before []protocol.BotCommand) ([]protocol.BotCommand, error) {
		i := indexOfID(before, c.Req.ID)
		if i < 0 {
			return nil, protocol.ErrCommandNotFound
		}
		return slices.Concat(before[:i], before[i+1:]), nil
	})
}

// changeCommands checks and stores the result of change. Bots send all their commands at each start, so it publishes an
// event only if something differs.
func (s *Service) changeCommands(
	ctx context.Context, bot protocol.UserID, community *protocol.CommunityID, change func([]protocol.BotCommand) ([]protocol.BotCommand, error),
) error {
	hasChanged, err := s.cfg.DB.ChangeCommands(ctx, bot, community, func(before []protocol.BotCommand) ([]protocol.BotCommand, error) {
		after, err := change(before)
		if err != nil {
			return nil, err
		}
		definitions := make([]protocol.CommandDefinition, len(after))
		for i := range after {
			definitions[i] = after[i].CommandDefinition
		}
		return after, protocol.CheckCommands(definitions)
	})
	if err != nil || !hasChanged {
		return err
	}
	event := protocol.EventCommandsChanged.With(protocol.CommandsChanged{BotID: bot, CommunityID: community})
	if community != nil {
		event = event.To(protocol.CommunityTopic(*community))
	}
	_, err = s.publish(ctx, bot, &protocol.PublishEvent{Event: event, ToCommunities: community == nil})
	return err
}

func newCommand(bot protocol.UserID, community *protocol.CommunityID) protocol.BotCommand {
	return protocol.BotCommand{ID: protocol.NewID[protocol.AnyID](), BotID: bot, CommunityID: community}
}

// redefine raises UpdatedAt if the definition differs. It compares JSON, in which an empty list equals a missing one.
func redefine(c *protocol.BotCommand, definition *protocol.CommandDefinition) {
	before, _ := json.Marshal(&c.CommandDefinition) // both were decoded from JSON
	after, _ := json.Marshal(definition)
	if !slices.Equal(before, after) {
		c.CommandDefinition, c.UpdatedAt = *definition, max(now(), c.UpdatedAt+1)
	}
}

func indexOfName(commands []protocol.BotCommand, wanted *protocol.CommandDefinition) int {
	return slices.IndexFunc(commands, func(c protocol.BotCommand) bool { return c.Type == wanted.Type && c.Name == wanted.Name })
}

func indexOfID(commands []protocol.BotCommand, id protocol.AnyID) int {
	return slices.IndexFunc(commands, func(c protocol.BotCommand) bool { return c.ID == id })
}
