package discord

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol/boundedjson"
)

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

	Emoji *PartialEmoji `json:"emoji,omitempty"`
	URL   string        `json:"url,omitempty"`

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
}

// SelectOption is an entry of a select menu.
type SelectOption struct {
	Label       string        `json:"label"`
	Value       Scalar        `json:"value"`
	Description string        `json:"description,omitempty"`
	Emoji       *PartialEmoji `json:"emoji,omitempty"`
	Default     Bool          `json:"default"`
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
		if err := boundedjson.Unmarshal(*r.Components.Value, &components); err != nil {
			return nil, Invalid("components", err.Error())
		}
	}
	return components, nil
}

// ActionRows returns the action rows of a request. It turns layout components ("components V2") into the request's content
// and embeds: a container becomes an embed, and all buttons and menus go below the message.
func (r *MessageRequest) ActionRows() ([]Component, error) {
	components, err := r.SentComponents()
	isLayout := func(c Component) bool { return c.Type != ComponentRow }
	if err != nil || !slices.ContainsFunc(components, isLayout) {
		return components, err
	}
	var flat flatLayout
	var outside Embed // collects what is in no container
	if err := flat.fill(&outside, components); err != nil {
		return nil, err
	}
	if outside.Image.URL != "" || outside.Thumbnail.URL != "" {
		flat.embeds = slices.Insert(flat.embeds, 0, Embed{Image: outside.Image, Thumbnail: outside.Thumbnail})
	}
	r.Content, r.Embeds = Some(outside.Description), Some(flat.embeds)
	return flat.rows, nil
}

// maxLayoutComponents also counts pictures. Discord allows 40 components, and 10 pictures in a gallery.
const maxLayoutComponents = 500

// flatLayout is what layout components have become so far.
type flatLayout struct {
	embeds []Embed
	rows   []Component
	count  int // of components and pictures

	isAccessoryRow bool // the last row has the buttons of sections
}

func (f *flatLayout) fill(embed *Embed, components []Component) error {
	var text strings.Builder
	err := f.add(components, embed, &text)
	embed.Description = strings.TrimSpace(text.String())
	return err
}

func (f *flatLayout) add(components []Component, into *Embed, text *strings.Builder) error {
	for i := range components {
		if f.count += 1 + len(components[i].Items); f.count > maxLayoutComponents {
			return Invalid("components", fmt.Sprintf("Must have %d or fewer components and pictures in total.", maxLayoutComponents))
		}
		switch c := &components[i]; c.Type {
		case ComponentRow:
			f.rows, f.isAccessoryRow = append(f.rows, *c), false
		case ComponentText:
			text.WriteString(c.Content)
			text.WriteByte('\n')
		case ComponentSeparator:
			text.WriteByte('\n')
		case ComponentFile: // it is an attachment, which clients show anyway
		case ComponentGallery:
			f.addPictures(c.Items, into)
		case ComponentSection:
			if err := f.add(c.Components, into, text); err != nil {
				return err
			}
			f.addAccessory(c.Accessory, into)
		case ComponentContainer:
			embed, position := Embed{Color: c.AccentColor}, len(f.embeds)
			if err := f.fill(&embed, c.Components); err != nil {
				return err
			}
			f.embeds = slices.Insert(f.embeds, position, embed)
		default:
			return Invalid("components", fmt.Sprintf("A component of the type %d can't be used in this place", c.Type))
		}
	}
	return nil
}

func (f *flatLayout) addPictures(items []Component, into *Embed) {
	for i := range items {
		if into.Image.URL == "" {
			into.Image = items[i].Media
		} else {
			f.embeds = append(f.embeds, Embed{Color: into.Color, Image: items[i].Media})
		}
	}
}

func (f *flatLayout) addAccessory(c *Component, into *Embed) {
	const maxRowButtons = 5
	switch last := len(f.rows) - 1; {
	case c == nil:
	case c.Type == ComponentThumbnail:
		if into.Thumbnail.URL == "" {
			into.Thumbnail = c.Media
		}
	case f.isAccessoryRow && len(f.rows[last].Components) < maxRowButtons:
		f.rows[last].Components = append(f.rows[last].Components, *c)
	default:
		f.rows, f.isAccessoryRow = append(f.rows, Component{Type: ComponentRow, Components: []Component{*c}}), true
	}
}
