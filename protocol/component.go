package protocol

import (
	"cmp"
	"strings"
)

// Limits of components, which are at least Discord's. Lengths are in code points.
const (
	MaxActionRows       = 20  // per message
	MaxRowButtons       = 5   // a select menu needs a row of its own
	MaxCustomID         = 100 // Component.CustomID, Modal.CustomID
	MaxButtonLabel      = 80
	MaxButtonURL        = 512
	MaxComponentEmoji   = 64
	MaxSelectOptions    = 25  // also the most values that a user can select
	MaxSelectText       = 100 // each text of a SelectOption
	MaxPlaceholder      = 150
	MaxInputText        = 4000 // of a text input, and of ModalField.Text
	MaxModalFields      = 5
	MaxModalLabel       = 45 // Modal.Title, ModalField.Label
	MaxModalDescription = 100
)

// Types of components.
const (
	ComponentButton            = "BUTTON"
	ComponentStringSelect      = "STRING_SELECT"
	ComponentUserSelect        = "USER_SELECT"
	ComponentRoleSelect        = "ROLE_SELECT"
	ComponentMentionableSelect = "MENTIONABLE_SELECT" // users and roles
	ComponentChannelSelect     = "CHANNEL_SELECT"
	ComponentTextInput         = "TEXT_INPUT" // only in a modal
)

// Styles of buttons, and of text inputs.
const (
	ButtonPrimary   = "PRIMARY"
	ButtonSecondary = "SECONDARY"
	ButtonSuccess   = "SUCCESS"
	ButtonDanger    = "DANGER"
	ButtonLink      = "LINK" // opens its URL, and causes no interaction

	InputShort     = "SHORT"
	InputParagraph = "PARAGRAPH"
)

// The kinds of channels to which a bot can limit a choice. A forum doesn't count as a text channel.
const (
	ChoosesText     = "TEXT"
	ChoosesVoice    = "VOICE"
	ChoosesForum    = "FORUM"
	ChoosesCategory = "CATEGORY"
	ChoosesThread   = "THREAD" // accepted from bots, but users can't choose threads
)

// ActionRow is a line of buttons, or one select menu, below a message.
type ActionRow struct {
	ID         int         `json:"id,omitempty"` // means something only to the bot
	Components []Component `json:"components" required:"true"`

	BeforeEmbed int `json:"beforeEmbed,omitempty"` // the row stands above this embed, counted from 1; 0: below the message
}

// Component is a button, a select menu or a text input. Its texts are plain.
type Component struct {
	Type     string `json:"type" required:"true" enum:"BUTTON,STRING_SELECT,USER_SELECT,ROLE_SELECT,MENTIONABLE_SELECT,CHANNEL_SELECT,TEXT_INPUT"`
	ID       int    `json:"id,omitempty"`       // means something only to the bot
	CustomID string `json:"customId,omitempty"` // unique in the message or modal; a link has none, and all others need it
	// Buttons and text inputs need a style, and select menus have none.
	Style    string `json:"style,omitempty" enum:"PRIMARY,SECONDARY,SUCCESS,DANGER,LINK,SHORT,PARAGRAPH"`
	Disabled bool   `json:"disabled,omitempty"`

	// Buttons.
	Label string `json:"label,omitempty"` // of a button, which needs it or an emoji
	Emoji string `json:"emoji,omitempty"` // as in a Reaction
	URL   string `json:"url,omitempty"`   // what a button of the style LINK opens; it needs one

	// Select menus.
	Placeholder   string         `json:"placeholder,omitempty"` // of a select menu or a text input
	MinValues     *int           `json:"minValues,omitempty"`   // of a select menu; by default 1
	MaxValues     *int           `json:"maxValues,omitempty"`   // of a select menu; by default 1
	Options       []SelectOption `json:"options,omitempty"`     // only for the type STRING_SELECT, which needs them
	DefaultValues []DefaultValue `json:"defaultValues,omitempty"`
	ChannelTypes  []string       `json:"channelTypes,omitempty"` // TEXT, VOICE, FORUM, CATEGORY or THREAD; empty: all

	// Text inputs.
	Value     string `json:"value,omitempty"` // the initial text of a text input
	MinLength int    `json:"minLength,omitempty"`
	MaxLength int    `json:"maxLength,omitempty"` // of a text input; by default 4,000
	Optional  bool   `json:"optional,omitempty"`  // a text input, or a select menu in a modal, may stay empty
}

// SelectOption is an entry of a select menu.
type SelectOption struct {
	Label       string `json:"label" required:"true"`
	Value       string `json:"value" required:"true"`
	Description string `json:"description,omitempty"`
	Emoji       string `json:"emoji,omitempty"` // as in a Reaction
	Default     bool   `json:"default,omitempty"`
}

// DefaultValue is a user, role or channel that is selected at the start.
type DefaultValue struct {
	Type string `json:"type" required:"true" enum:"USER,ROLE,CHANNEL"`
	ID   AnyID  `json:"id"`
}

// Modal is a form with which a bot answers an interaction.
type Modal struct {
	CustomID string       `json:"customId" required:"true"`
	Title    string       `json:"title" required:"true"`
	Fields   []ModalField `json:"fields" required:"true"`
}

// ModalField is a text input or a select menu with its label, or else only a Text.
type ModalField struct {
	ID          int        `json:"id,omitempty"`    // means something only to the bot
	Label       string     `json:"label,omitempty"` // needed with a component
	Description string     `json:"description,omitempty"`
	Component   *Component `json:"component,omitempty"`
	Text        string     `json:"text,omitempty"`  // Markdown; needed without a component
	IsRow       bool       `json:"isRow,omitempty"` // a Discord bot has sent it as an action row, and expects one back
}

// IsSelect reports whether the component is a select menu.
func (c *Component) IsSelect() bool { return strings.HasSuffix(c.Type, "_SELECT") }

// ValueRange returns how many values a user must select at least and may select at most.
func (c *Component) ValueRange() (least, most int) {
	return ValueOr(c.MinValues, 1), ValueOr(c.MaxValues, 1)
}

// FindComponent returns the button or select menu with a custom ID, or nil.
func FindComponent(rows []ActionRow, customID string) *Component {
	for _, row := range rows {
		for i := range row.Components {
			if c := &row.Components[i]; c.CustomID == customID && customID != "" {
				return c
			}
		}
	}
	return nil
}

// DescribeComponents returns a line for each row, for clients that can't show components: "[Yes] [No] [Help] (URL)".
func DescribeComponents(rows []ActionRow) string {
	lines := make([]string, len(rows))
	for i, row := range rows {
		texts := make([]string, len(row.Components))
		for j := range row.Components {
			texts[j] = row.Components[j].describe()
		}
		lines[i] = strings.Join(texts, " ")
	}
	return strings.Join(lines, "\n")
}

func (c *Component) describe() string {
	if c.IsSelect() {
		labels := make([]string, len(c.Options))
		for i, o := range c.Options {
			labels[i] = o.Label
		}
		return "[" + strings.TrimSuffix(cmp.Or(c.Placeholder, "Select")+": "+strings.Join(labels, ", "), ": ") + "]"
	}
	emoji := c.Emoji
	if _, isCustom := ParseCustomReaction(emoji); isCustom {
		emoji = ""
	}
	text := "[" + cmp.Or(strings.TrimSpace(emoji+" "+c.Label), "Button") + "]"
	if c.URL != "" {
		text += " (" + c.URL + ")"
	}
	return text
}

// ComponentsSize estimates how many bytes of memory the rows use.
func ComponentsSize(rows []ActionRow) (size int) {
	const componentSize, optionSize = 288, 80
	for _, row := range rows {
		for i := range row.Components {
			c := &row.Components[i]
			size += componentSize + len(c.CustomID) + len(c.Label) + len(c.URL) + len(c.Placeholder) + optionSize*len(c.DefaultValues)
			for _, o := range c.Options {
				size += optionSize + len(o.Label) + len(o.Value) + len(o.Description)
			}
		}
	}
	return size
}
