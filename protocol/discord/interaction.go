package discord

// Interaction is the payload of INTERACTION_CREATE.
type Interaction struct {
	ID            Snowflake `json:"id"`
	ApplicationID Snowflake `json:"application_id"`
	Type          int       `json:"type"`
	Token         string    `json:"token"`
	Version       int       `json:"version"`
	Data          any       `json:"data"` // a CommandData, ComponentData or ModalData

	Context     int               `json:"context"`
	GuildID     Snowflake         `json:"guild_id,omitempty"`
	Guild       *InteractionGuild `json:"guild,omitempty"`
	GuildLocale string            `json:"guild_locale,omitempty"`
	ChannelID   Snowflake         `json:"channel_id"`
	Channel     Channel           `json:"channel"`
	Member      *Member           `json:"member,omitempty"`
	User        *User             `json:"user,omitempty"` // only in DMs
	Locale      string            `json:"locale"`
	Message     *Message          `json:"message,omitempty"`

	AppPermissions      Permissions       `json:"app_permissions"`
	Owners              IntegrationOwners `json:"authorizing_integration_owners"`
	Entitlements        Empty             `json:"entitlements"`
	AttachmentSizeLimit int64             `json:"attachment_size_limit"`
}

// InteractionGuild is a guild as an interaction contains it.
type InteractionGuild struct {
	ID       Snowflake `json:"id"`
	Locale   string    `json:"locale"`
	Features Empty     `json:"features"`
}

// IntegrationOwners says where a bot is installed.
type IntegrationOwners struct {
	Guild string `json:"0"` // its ID; "0" in DMs
}

// CommandData is what a user has entered for a command.
type CommandData struct {
	ID       Snowflake     `json:"id"`
	Type     int           `json:"type"`
	Name     string        `json:"name"`
	GuildID  Snowflake     `json:"guild_id,omitempty"` // only of a guild's own command
	TargetID Snowflake     `json:"target_id,omitempty"`
	Options  []OptionValue `json:"options,omitempty"`
	Resolved *Resolved     `json:"resolved,omitempty"`
}

// OptionValue is the value of an option, or a subcommand or group with those of its options.
type OptionValue struct {
	Type    int                `json:"type"`
	Name    string             `json:"name"`
	Value   any                `json:"value,omitempty"`
	Focused bool               `json:"focused,omitempty"`
	Options *List[OptionValue] `json:"options,omitempty"`
}

// ComponentData says which component a user has used.
type ComponentData struct {
	Type     int           `json:"component_type"`
	ID       int           `json:"id"`
	CustomID string        `json:"custom_id"`
	Values   *List[string] `json:"values,omitempty"` // of a select menu
	Resolved *Resolved     `json:"resolved,omitempty"`
}

// ModalData is what a user has entered into a modal.
type ModalData struct {
	CustomID   string           `json:"custom_id"`
	Components List[ModalValue] `json:"components"`
	Resolved   *Resolved        `json:"resolved,omitempty"`
}

// ModalValue is a component of a submitted modal.
type ModalValue struct {
	Type       int           `json:"type"`
	ID         int           `json:"id"`
	Components []ModalValue  `json:"components,omitempty"` // of an action row
	Component  *ModalValue   `json:"component,omitempty"`  // of a label
	CustomID   string        `json:"custom_id,omitempty"`
	Value      *string       `json:"value,omitempty"`
	Values     *List[string] `json:"values,omitempty"`
}

// Resolved has the objects whose IDs are among the values of an interaction.
type Resolved struct {
	Users       map[Snowflake]User       `json:"users,omitempty"`
	Members     map[Snowflake]*Member    `json:"members,omitempty"`
	Roles       map[Snowflake]Role       `json:"roles,omitempty"`
	Channels    map[Snowflake]Channel    `json:"channels,omitempty"`
	Messages    map[Snowflake]Message    `json:"messages,omitempty"`
	Attachments map[Snowflake]Attachment `json:"attachments,omitempty"`
}

// InteractionMetadata says in a message what it answers. It also serves as the older field "interaction".
type InteractionMetadata struct {
	ID     Snowflake         `json:"id"`
	Type   int               `json:"type"`
	Name   string            `json:"name,omitempty"`
	User   User              `json:"user"`
	Owners IntegrationOwners `json:"authorizing_integration_owners"`

	Opener *InteractionMetadata `json:"triggering_interaction_metadata,omitempty"` // of a modal; it repeats ID
}

// Callback is a bot's first answer to an interaction.
type Callback struct {
	Type int `json:"type"`
	Data struct {
		MessageRequest
		Choices  []Choice `json:"choices"`
		CustomID string   `json:"custom_id"`
		Title    string   `json:"title"`
	} `json:"data"`
}

// CallbackResponse is the reply to a Callback with the parameter with_response.
type CallbackResponse struct {
	Interaction struct {
		ID          Snowflake `json:"id"`
		Type        int       `json:"type"`
		MessageID   Snowflake `json:"response_message_id,omitempty"`
		IsLoading   bool      `json:"response_message_loading"`
		IsEphemeral bool      `json:"response_message_ephemeral"`
	} `json:"interaction"`
	Resource struct {
		Type    int      `json:"type"`
		Message *Message `json:"message,omitempty"`
	} `json:"resource"`
}
