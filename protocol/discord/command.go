package discord

import (
	"encoding/json"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/boundedjson"
)

// Values of Command.Contexts and Interaction.Context.
const (
	ContextGuild = 0
	ContextBotDM = 1
	ContextGroup = 2
)

// Command is an application command, in requests and replies.
type Command struct {
	ID            Snowflake `json:"id"`
	ApplicationID Snowflake `json:"application_id"`
	GuildID       Snowflake `json:"guild_id,omitempty"`
	Version       Snowflake `json:"version"`

	Type             int               `json:"type"` // 1 by default
	Name             string            `json:"name"`
	Names            map[string]string `json:"name_localizations"`
	Description      string            `json:"description"`
	Descriptions     map[string]string `json:"description_localizations"`
	Options          []CommandOption   `json:"options,omitempty"`
	Permissions      *Permissions      `json:"default_member_permissions"` // nil: everybody; 0: administrators
	InDMs            *Bool             `json:"dm_permission"`              // true by default; Contexts replaces it
	Contexts         []int             `json:"contexts"`
	IntegrationTypes []int             `json:"integration_types"`
	NSFW             Bool              `json:"nsfw"`
	IsEnabled        *Bool             `json:"default_permission,omitempty"` // false: like Permissions 0
}

// With returns the command after an edit, which replaces whole fields.
func (c *Command) With(changes map[string]json.RawMessage) (edited Command, err error) {
	fields := map[string]json.RawMessage{}
	encoded, err := json.Marshal(c)
	if err == nil {
		err = json.Unmarshal(encoded, &fields)
	}
	for name, value := range changes {
		if name != "type" {
			fields[name] = value
		}
	}
	if err == nil {
		encoded, err = json.Marshal(fields)
	}
	if err == nil && boundedjson.Unmarshal(encoded, &edited) != nil {
		err = ErrInvalidForm
	}
	return edited, err
}

// CommandOption is a parameter, a subcommand or a group of subcommands.
type CommandOption struct {
	Type         int               `json:"type"`
	Name         string            `json:"name"`
	Names        map[string]string `json:"name_localizations,omitempty"`
	Description  string            `json:"description"`
	Descriptions map[string]string `json:"description_localizations,omitempty"`
	Options      []CommandOption   `json:"options,omitempty"`
	Required     Bool              `json:"required,omitempty"`
	Choices      []Choice          `json:"choices,omitempty"`
	Autocomplete Bool              `json:"autocomplete,omitempty"`
	ChannelTypes []ChannelType     `json:"channel_types,omitempty"`
	MinValue     *float64          `json:"min_value,omitempty"`
	MaxValue     *float64          `json:"max_value,omitempty"`
	MinLength    *int              `json:"min_length,omitempty"`
	MaxLength    *int              `json:"max_length,omitempty"`
}

// Choice is a value that a bot offers for an option.
type Choice struct {
	Name  string            `json:"name"`
	Names map[string]string `json:"name_localizations,omitempty"`
	Value any               `json:"value"` // a string or a float64
}

// Needs returns the actions that a member must have to show all bits of p. adminsOnly is true if p has a bit that only
// Community Admins show, as each bit does that stands for nothing here.
func (p Permissions) Needs() (actions protocol.ActionSet, adminsOnly bool) {
	for _, e := range equivalents {
		if bits := e.bit | e.implied; p&bits != 0 {
			actions, p = actions.Union(e.needs), p&^bits
		}
	}
	return actions, p != 0
}
