package discord

import "encoding/json"

// Values of Component.Type.
const (
	ComponentRow               = 1
	ComponentButton            = 2
	ComponentStringSelect      = 3
	ComponentTextInput         = 4
	ComponentUserSelect        = 5
	ComponentRoleSelect        = 6
	ComponentMentionableSelect = 7
	ComponentChannelSelect     = 8
	ComponentSection           = 9
	ComponentText              = 10
	ComponentThumbnail         = 11
	ComponentGallery           = 12
	ComponentFile              = 13
	ComponentSeparator         = 14
	ComponentContainer         = 17
	ComponentLabel             = 18
)

// Component is a component of any type, in a message or a modal.
type Component struct {
	Type       int         `json:"type"`
	ID         int         `json:"id"`
	Components []Component `json:"components,omitempty"`
	CustomID   string      `json:"custom_id,omitempty"`
	Style      int         `json:"style,omitempty"`
	Label      string      `json:"label,omitempty"`
	Disabled   Bool        `json:"disabled,omitempty"`

	Emoji *ComponentEmoji `json:"emoji,omitempty"`
	URL   string          `json:"url,omitempty"`

	Placeholder   string         `json:"placeholder,omitempty"`
	MinValues     *int           `json:"min_values,omitempty"`
	MaxValues     *int           `json:"max_values,omitempty"`
	Options       []SelectOption `json:"options,omitempty"`
	DefaultValues []DefaultValue `json:"default_values,omitempty"`
	ChannelTypes  []ChannelType  `json:"channel_types,omitempty"`

	// Only requests have the remaining fields.
	Value       string     `json:"value,omitempty"`
	MinLength   int        `json:"min_length,omitempty"`
	MaxLength   int        `json:"max_length,omitempty"`
	Required    *Bool      `json:"required,omitempty"` // true by default
	Description string     `json:"description,omitempty"`
	Component   *Component `json:"component,omitempty"` // of a label
	Content     string     `json:"content,omitempty"`
	Accessory   *Component `json:"accessory,omitempty"` // of a section
	AccentColor Color      `json:"accent_color,omitempty"`

	Media EmbedPicture `json:"media,omitzero"` // of a thumbnail, or of an item of a gallery
	Items []Component  `json:"items,omitempty"`

	BeforeEmbed int `json:"-"` // of a row from ActionRows; see protocol.ActionRow
}

// ComponentEmoji is a PartialEmoji whose ID is absent instead of null.
type ComponentEmoji struct {
	ID       Snowflake `json:"id,omitempty"`
	Name     string    `json:"name"`
	Animated bool      `json:"animated,omitempty"`
}

// SelectOption is an entry of a select menu.
type SelectOption struct {
	Label       string          `json:"label"`
	Value       Scalar          `json:"value"`
	Description string          `json:"description,omitempty"`
	Emoji       *ComponentEmoji `json:"emoji,omitempty"`
	Default     Bool            `json:"default"`
}

// DefaultValue is selected at the start.
type DefaultValue struct {
	ID   Snowflake `json:"id"`
	Type string    `json:"type"` // "user", "role" or "channel"
}

// Scalar is a text that requests may also send as a number.
type Scalar string

// UnmarshalJSON implements json.Unmarshaler.
func (s *Scalar) UnmarshalJSON(b []byte) error {
	if len(b) > 0 && b[0] == '"' {
		return json.Unmarshal(b, (*string)(s))
	}
	return json.Unmarshal(b, (*json.Number)(s))
}

// SentComponents returns the components of a request as they are.
func (r *MessageRequest) SentComponents() (components []Component, err error) {
	if r.Components.Value != nil {
		if err := Unmarshal(*r.Components.Value, &components); err != nil {
			return nil, Invalid("components", err.Error())
		}
	}
	return components, nil
}
