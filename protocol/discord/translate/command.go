package translate

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

var (
	commandTypes = numbering{1: protocol.CommandChat, protocol.CommandUser, protocol.CommandMessage}
	optionTypes  = numbering{
		1: protocol.OptionSubcommand, protocol.OptionGroup, protocol.OptionString, protocol.OptionInteger, protocol.OptionBoolean,
		protocol.OptionUser, protocol.OptionChannel, protocol.OptionRole, protocol.OptionMentionable, protocol.OptionNumber, protocol.OptionAttachment,
	}
)

// DefinitionOf converts the command of a request.
func DefinitionOf(c *discord.Command) protocol.CommandDefinition {
	d := protocol.CommandDefinition{
		Type: commandTypes.name(cmp.Or(c.Type, 1)), Name: c.Name, Names: translationsOf(c.Names),
		Description: c.Description, Descriptions: translationsOf(c.Descriptions), Options: optionsOf(c.Options),
		NotInDMs: !bool(protocol.ValueOr(c.InDMs, true)), AdminsOnly: !bool(protocol.ValueOr(c.IsEnabled, true)),
		Discord: &protocol.DiscordCommandFields{Contexts: c.Contexts, IntegrationTypes: c.IntegrationTypes, NSFW: bool(c.NSFW)},
	}
	if c.Permissions != nil {
		d.Needs, d.AdminsOnly = c.Permissions.Needs()
		d.AdminsOnly = d.AdminsOnly || *c.Permissions == 0
		d.Discord.Permissions = strconv.FormatUint(uint64(*c.Permissions), 10)
	}
	if len(c.Contexts) > 0 {
		d.NotInDMs, d.OnlyInDMs = !slices.Contains(c.Contexts, discord.ContextBotDM), !slices.Contains(c.Contexts, discord.ContextGuild)
	}
	return d
}

// translationsOf leaves out the translations that were null.
func translationsOf(sent map[string]string) protocol.Translations {
	kept := maps.Clone(sent)
	maps.DeleteFunc(kept, func(_, text string) bool { return text == "" })
	return kept
}

func optionsOf(sent []discord.CommandOption) (options []protocol.CommandOption) {
	for i := range sent {
		o := &sent[i]
		option := protocol.CommandOption{
			Type: optionTypes.name(o.Type), Name: o.Name, Names: translationsOf(o.Names),
			Description: o.Description, Descriptions: translationsOf(o.Descriptions), Options: optionsOf(o.Options),
			Required: bool(o.Required), Choices: ChoicesOf(o.Choices), Autocomplete: bool(o.Autocomplete),
			ChannelTypes: channelTypesOf(o.ChannelTypes), MinValue: o.MinValue, MaxValue: o.MaxValue, MinLength: o.MinLength, MaxLength: o.MaxLength,
		}
		option.Required = option.Required && !option.IsSubcommand()
		options = append(options, option)
	}
	return options
}

// ChoicesOf converts the choices of a request.
func ChoicesOf(sent []discord.Choice) (choices []protocol.Choice) {
	for _, c := range sent {
		value, _ := c.Value.(string)
		if number, isNumber := c.Value.(float64); isNumber {
			value = strconv.FormatFloat(number, 'f', -1, 64)
		}
		choices = append(choices, protocol.Choice{Name: c.Name, Names: translationsOf(c.Names), Value: value})
	}
	return choices
}

// Commands translates the caller's commands.
func (v *View) Commands(commands ...protocol.BotCommand) (discord.List[discord.Command], error) {
	refs := Refs(discord.KindUser, v.Caller.UserID)
	for i := range commands {
		refs = append(refs, discord.RefTo(discord.KindCommand, commands[i].ID), discord.RefTo(discord.KindCommunity, orZero(commands[i].CommunityID)))
	}
	ids, err := v.IDs(refs...)
	list := make([]discord.Command, len(commands))
	for i := range commands {
		c, sent := &commands[i], orZero(commands[i].Discord)
		list[i] = discord.Command{
			ID: ids.Of(discord.KindCommand, c.ID), ApplicationID: ids.Of(discord.KindUser, c.BotID),
			GuildID: ids.Of(discord.KindCommunity, orZero(c.CommunityID)), Version: discord.NewSnowflake(c.UpdatedAt, c.ID),
			Type: commandTypes.number(c.Type), Name: c.Name, Names: c.Names, Description: c.Description, Descriptions: c.Descriptions,
			Options: commandOptions(c.Options), Permissions: permissionsOfCommand(&c.CommandDefinition), InDMs: new(discord.Bool(!c.NotInDMs)),
			Contexts: sent.Contexts, IntegrationTypes: sent.IntegrationTypes, NSFW: discord.Bool(sent.NSFW),
		}
		if len(sent.IntegrationTypes) == 0 {
			list[i].IntegrationTypes = []int{0} // added to guilds
		}
	}
	return list, err
}

func permissionsOfCommand(c *protocol.CommandDefinition) *discord.Permissions {
	bits, err := strconv.ParseUint(orZero(c.Discord).Permissions, 10, 64)
	switch {
	case err == nil:
		return new(discord.Permissions(bits))
	case c.AdminsOnly:
		return new(discord.Permissions)
	case !c.Needs.IsEmpty():
		return new(discord.PermissionsOf(c.Needs))
	}
	return nil
}

func commandOptions(options []protocol.CommandOption) (list []discord.CommandOption) {
	for i := range options {
		o := &options[i]
		out := discord.CommandOption{
			Type: optionTypes.number(o.Type), Name: o.Name, Names: o.Names, Description: o.Description, Descriptions: o.Descriptions,
			Options: commandOptions(o.Options), Required: discord.Bool(o.Required), Autocomplete: discord.Bool(o.Autocomplete),
			ChannelTypes: channelTypes(o.ChannelTypes), MinValue: o.MinValue, MaxValue: o.MaxValue, MinLength: o.MinLength, MaxLength: o.MaxLength,
		}
		for _, c := range o.Choices {
			out.Choices = append(out.Choices, discord.Choice{Name: c.Name, Names: c.Names, Value: typedValue(c.Value, o.Type)})
		}
		list = append(list, out)
	}
	return list
}

// typedValue returns a checked value as the JSON type of its option.
func typedValue(value, optionType string) any {
	switch optionType {
	case protocol.OptionBoolean:
		return value == "true"
	case protocol.OptionInteger, protocol.OptionNumber:
		number, _ := strconv.ParseFloat(value, 64)
		return number
	}
	return value
}
