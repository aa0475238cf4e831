package protocol

// Limits of the commands of bots, which are Discord's. Lengths are in code points.
const (
	MaxChatCommands       = 100 // of a bot, globally and in each community
	MaxContextCommands    = 15  // likewise, for each of the types USER and MESSAGE
	MaxCommandName        = 32
	MaxCommandDescription = 100
	MaxCommandOptions     = 25 // on each level
	MaxChoices            = 25
	MaxChoiceText         = 100
	MaxCommandText        = 8000 // names, descriptions and choices of a command together, without translations
	MaxLocales            = 40   // translations of one text
	MaxOptionText         = 6000 // the value of an option of the type STRING

	MaxCommandBytes = 512 << 10 // the JSON of a bot's commands, globally and in each community
	MaxListedBytes  = 1 << 20   // the JSON of the commands in a conversation; those last by name are left out
)

// Types of commands.
const (
	CommandChat    = "CHAT"    // typed after a slash
	CommandUser    = "USER"    // in the menu of a user
	CommandMessage = "MESSAGE" // in the menu of a message
)

// Types of options. Every value is a text: "true" or "false", a decimal number, or an ID.
const (
	OptionSubcommand  = "SUBCOMMAND"
	OptionGroup       = "GROUP" // of subcommands
	OptionString      = "STRING"
	OptionInteger     = "INTEGER" // at most 2^53 - 1, with either sign
	OptionBoolean     = "BOOLEAN"
	OptionUser        = "USER"
	OptionChannel     = "CHANNEL" // or a category
	OptionRole        = "ROLE"
	OptionMentionable = "MENTIONABLE" // a user or a role
	OptionNumber      = "NUMBER"
	OptionAttachment  = "ATTACHMENT" // a MESSAGE_ATTACHMENT that the user has uploaded for no message
)

// Translations has a text by locale, such as "de" or "en-US".
type Translations = map[string]string

// CommandDefinition is a command as its bot describes it.
type CommandDefinition struct {
	Type         string          `json:"type" enum:"CHAT,USER,MESSAGE"` // by default CHAT
	Name         string          `json:"name" required:"true"`
	Names        Translations    `json:"names,omitempty"`        // translations by locale, such as "de"
	Description  string          `json:"description,omitempty"`  // the type CHAT needs it, and the others have none
	Descriptions Translations    `json:"descriptions,omitempty"` // translations by locale
	Options      []CommandOption `json:"options,omitempty"`

	Needs      ActionSet `json:"needs,omitzero"`       // permissions that a user must have in the channel
	AdminsOnly bool      `json:"adminsOnly,omitempty"` // a user must have every permission of the community
	NotInDMs   bool      `json:"notInDms,omitempty"`
	OnlyInDMs  bool      `json:"onlyInDms,omitempty"`

	// Keeps what a bot has sent and the other fields don't give back, so that it reads what it wrote.
	Discord *DiscordCommandFields `json:"discord,omitempty"`
}

// DiscordCommandFields are fields of a Discord command that have no exact equivalent here.
type DiscordCommandFields struct {
	Permissions      string `json:"permissions,omitempty"`
	Contexts         []int  `json:"contexts,omitempty"`
	IntegrationTypes []int  `json:"integrationTypes,omitempty"`
	NSFW             bool   `json:"nsfw,omitempty"`
}

// CommandOption is a parameter of a command, a subcommand, or a group of subcommands.
type CommandOption struct {
	Type string `json:"type" required:"true" enum:"SUBCOMMAND,GROUP,STRING,INTEGER,BOOLEAN,USER,CHANNEL,ROLE,MENTIONABLE,NUMBER,ATTACHMENT"`

	Name         string          `json:"name" required:"true"`
	Names        Translations    `json:"names,omitempty"`
	Description  string          `json:"description" required:"true"`
	Descriptions Translations    `json:"descriptions,omitempty"`
	Options      []CommandOption `json:"options,omitempty"` // of a subcommand or group
	Required     bool            `json:"required,omitempty"`
	Choices      []Choice        `json:"choices,omitempty"` // the only allowed values
	Autocomplete bool            `json:"autocomplete,omitempty"`
	ChannelTypes []string        `json:"channelTypes,omitempty"` // TEXT, VOICE, FORUM, CATEGORY or THREAD; empty: all
	MinValue     *float64        `json:"minValue,omitempty"`
	MaxValue     *float64        `json:"maxValue,omitempty"`
	MinLength    *int            `json:"minLength,omitempty"`
	MaxLength    *int            `json:"maxLength,omitempty"`
}

// Choice is a value that a bot offers for an option.
type Choice struct {
	Name  string       `json:"name" required:"true"`
	Names Translations `json:"names,omitempty"`
	Value string       `json:"value"` // needed in an option of the type INTEGER or NUMBER
}

// BotCommand is a registered command.
type BotCommand struct {
	ID          AnyID        `json:"id"`
	BotID       UserID       `json:"botId"`
	CommunityID *CommunityID `json:"communityId,omitempty"` // absent: global, for all communities and DMs of the bot
	UpdatedAt   Instant      `json:"updatedAt"`
	CommandDefinition
}

// UsableCommands is the answer to ListCommands.
type UsableCommands struct {
	Commands []BotCommand `json:"commands"` // ordered by name
	Bots     []Author     `json:"bots"`     // of these commands
}

// Requests about commands. Without a CommunityID, those of bots are about global commands.
type (
	// ListCommands returns the bot commands that the caller may use in a channel or DM. Only bots that can read the conversation offer
	// commands there.
	ListCommands struct {
		ChannelID            *ChannelID `json:"channelId" rule:"optional,uuid"`
		DirectMessageGroupID *GroupID   `json:"directMessageGroupId" rule:"optional,uuid"`
	}
	// ListOwnCommands returns the commands of the calling bot.
	ListOwnCommands struct {
		CommunityID *CommunityID `query:"communityId" json:"communityId" rule:"queryUUID"` // absent: the global commands
	}
	// SetCommands replaces the commands of the calling bot. A command whose type and name are known keeps its ID.
	SetCommands struct {
		CommunityID *CommunityID        `json:"communityId" rule:"optional,uuid"` // absent: the global commands
		Commands    []CommandDefinition `json:"commands" rule:"arrayMax=130,array"`
	}
	// SaveCommand adds or replaces one command of the calling bot. Without an ID, it replaces the command with the same type and name,
	// if there is one.
	SaveCommand struct {
		CommunityID *CommunityID      `json:"communityId" rule:"optional,uuid"` // absent: a global command
		ID          *AnyID            `json:"id" rule:"optional,uuid"`
		Command     CommandDefinition `json:"command" rule:"object"`
	}
	// DeleteCommand deletes a command of the calling bot.
	DeleteCommand struct {
		ID          AnyID        `path:"id" json:"id" rule:"pathUUID"`
		CommunityID *CommunityID `query:"communityId" json:"communityId" rule:"queryUUID"` // absent: a global command
	}
)

// Operations on commands. All but the first are for bots.
var (
	CommandList = DefineGranted[ListCommands, InteractionGrant, UsableCommands](Operation{
		Name: "command.list", Method: "POST", Path: "/api/commands/list", Status: 200, Rate: RateBurst,
		Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionReadMessage,
	})
	CommandListOwn = Define[ListOwnCommands, []BotCommand](Operation{
		Name: "command.mine", Method: "GET", Path: "/api/commands", Home: KindEdge, BotsOnly: true,
	})
	CommandSet = Define[SetCommands, []BotCommand](Operation{
		Name: "command.set", Method: "PUT", Path: "/api/commands", Home: KindEdge,
		BotsOnly: true, Rate: RateCommandChange,
	})
	CommandSave = Define[SaveCommand, BotCommand](Operation{
		Name: "command.save", Method: "POST", Path: "/api/commands", Status: 200, Home: KindEdge,
		BotsOnly: true, Rate: RateCommandChange,
	})
	CommandDelete = Define[DeleteCommand, None](Operation{
		Name: "command.delete", Method: "DELETE", Path: "/api/commands/{id}", Status: 204, Home: KindEdge,
		BotsOnly: true, Rate: RateCommandChange,
	})
)

// EventCommandsChanged reports that a bot's commands have changed, so call CommandList again. The members of the communities in which
// they have changed get it. Changes of roles, overrides and members also change that list, but have only their own events.
var EventCommandsChanged = DefineEvent[CommandsChanged]("commandsChanged")

// CommandsChanged is the payload of commandsChanged.
type CommandsChanged struct {
	BotID       UserID       `json:"botId"`
	CommunityID *CommunityID `json:"communityId,omitempty"` // absent: the global commands
}

// ErrCommandNotFound means that a command was deleted, or that the caller can't use it in this conversation.
var (
	ReasonCommandNotFound = defineReason("COMMAND_NOT_FOUND")
	ErrCommandNotFound    = NotFound(ReasonCommandNotFound, "Command not found")
)
