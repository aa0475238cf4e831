package discordapi

import (
	"encoding/json"
	"net/http"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	for _, path := range []string{"/applications/{application}/commands", "/applications/{application}/guilds/{guild}/commands"} {
		register(
			route{method: "GET", path: path, handle: listCommands},
			route{method: "PUT", path: path, handle: setCommands},
			route{method: "POST", path: path, handle: createCommand, status: http.StatusCreated},
			route{method: "GET", path: path + "/{command}", handle: getCommand},
			route{method: "PATCH", path: path + "/{command}", handle: editCommand},
			route{method: "DELETE", path: path + "/{command}", handle: deleteCommand},
		)
	}
	register(route{method: "GET", path: "/applications/{application}/guilds/{guild}/commands/permissions", handle: listCommandPermissions})
}

// commandScope checks {application}, and returns the fields that name {guild}, if the path has one.
func (r *request) commandScope() (translate.Fields, error) {
	application, err := r.id("application", discord.KindUser)
	if err != nil || application != protocol.AnyID(r.Caller.UserID) {
		return nil, unknownApplication(err)
	}
	if r.params["guild"] == "" {
		return translate.Fields{}, nil
	}
	community, err := r.guild()
	return translate.Fields{"communityId": community}, err
}

func unknownApplication(err error) error {
	if err == nil || discord.ErrUnknownUser.Is(err) {
		return discord.ErrUnknownApplication
	}
	return err
}

func listCommands(r *request) (any, error) {
	scope, err := r.commandScope()
	if err != nil {
		return nil, err
	}
	commands, err := translate.Do[[]protocol.BotCommand](r.View, protocol.CommandListOwn, scope)
	if err != nil {
		return nil, err
	}
	return r.Commands(commands...)
}

// listCommandPermissions is empty, because communities can't change who may use a command.
func listCommandPermissions(r *request) (any, error) {
	_, err := r.commandScope()
	return discord.Empty{}, err
}

func setCommands(r *request) (any, error) {
	scope, err := r.commandScope()
	if err != nil {
		return nil, err
	}
	var sent []discord.Command
	if err := r.read(&sent); err != nil {
		return nil, err
	}
	definitions := make([]protocol.CommandDefinition, len(sent))
	for i := range sent {
		definitions[i] = translate.DefinitionOf(&sent[i])
	}
	scope["commands"] = definitions
	commands, err := translate.Do[[]protocol.BotCommand](r.View, protocol.CommandSet, scope)
	if err != nil {
		return nil, err
	}
	return r.Commands(commands...)
}

func createCommand(r *request) (any, error) {
	scope, err := r.commandScope()
	if err != nil {
		return nil, err
	}
	var sent discord.Command
	if err := r.read(&sent); err != nil {
		return nil, err
	}
	return r.saveCommand(scope, &sent)
}

func (r *request) saveCommand(fields translate.Fields, sent *discord.Command) (any, error) {
	fields["command"] = translate.DefinitionOf(sent)
	saved, err := translate.Do[protocol.BotCommand](r.View, protocol.CommandSave, fields)
	if err != nil {
		return nil, err
	}
	return r.oneCommand(saved)
}

func (r *request) oneCommand(c protocol.BotCommand) (discord.Command, error) {
	list, err := r.Commands(c)
	return list[0], err
}

// command reads {command}, and returns the fields that name it.
func (r *request) command() (fields translate.Fields, c discord.Command, err error) {
	if fields, err = r.commandScope(); err != nil {
		return nil, c, err
	}
	id, err := r.id("command", discord.KindCommand)
	if err != nil {
		return nil, c, err
	}
	commands, err := translate.Do[[]protocol.BotCommand](r.View, protocol.CommandListOwn, fields)
	if err != nil {
		return nil, c, err
	}
	i := slices.IndexFunc(commands, func(c protocol.BotCommand) bool { return c.ID == id })
	if i < 0 {
		return nil, c, discord.ErrUnknownCommand
	}
	fields["id"] = id
	c, err = r.oneCommand(commands[i])
	return fields, c, err
}

func getCommand(r *request) (any, error) {
	_, c, err := r.command()
	return c, err
}

func editCommand(r *request) (any, error) {
	fields, old, err := r.command()
	if err != nil {
		return nil, err
	}
	body, err := r.jsonBody()
	if err != nil {
		return nil, err
	}
	var changes map[string]json.RawMessage
	if err := decode(body, &changes); err != nil {
		return nil, err
	}
	edited, err := old.With(changes)
	if err != nil {
		return nil, err
	}
	return r.saveCommand(fields, &edited)
}

func deleteCommand(r *request) (any, error) {
	fields, _, err := r.command()
	if err != nil {
		return nil, err
	}
	return nil, do(r, protocol.CommandDelete, fields)
}
