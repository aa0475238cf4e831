package protocol

import (
	"encoding/json"
	"time"
)

// An interaction begins when a user uses a command, a component or a modal. The bot gets interactionCreated and answers
// once with interaction.answer, upon which the user gets interactionAnswered. Afterwards the bot may edit its answer and
// add more. An answer is a message of the conversation, or a private answer: a Message that only the user sees.

// Limits of interactions.
const (
	// AnswerDeadline is how long a bot has for its first answer. Clients report a failure after 3 seconds, and
	// withdraw it if the answer still arrives.
	AnswerDeadline = 10 * time.Second

	InteractionLifetime = 15 * time.Minute // for edits, follow-ups and the submission of a modal
	MaxFollowUps        = 50               // per interaction

	// A private answer lasts for InteractionLifetime after its last change, and for PrivateComponentsLifetime if it has
	// components.
	PrivateComponentsLifetime = 24 * time.Hour
	MaxListedPrivateAnswers   = 50
)

// Types of interactions.
const (
	InteractionCommand      = "COMMAND"
	InteractionAutocomplete = "AUTOCOMPLETE"
	InteractionComponent    = "COMPONENT"
	InteractionModal        = "MODAL"
)

// Types of a bot's first answer.
const (
	AnswerMessage        = "MESSAGE"
	AnswerThinking       = "THINKING" // a message that says so, until the bot edits it or sends a follow-up
	AnswerUpdate         = "UPDATE"   // edits the message of the component
	AnswerDeferredUpdate = "DEFERRED_UPDATE"
	AnswerChoices        = "CHOICES"
	AnswerModal          = "MODAL"
)

// InteractionSource says in the MessageExtra of an answer what it answers. It never has the values of options.
type InteractionSource struct {
	ID          AnyID  `json:"id"`
	Type        string `json:"type" enum:"COMMAND,COMPONENT,MODAL"`
	UserID      UserID `json:"userId"`
	Command     string `json:"command,omitempty"` // with its group and subcommand, such as "role add"
	CommandType string `json:"commandType,omitempty" enum:"CHAT,USER,MESSAGE"`
	FollowUp    bool   `json:"followUp,omitempty"` // not the first answer
	Thinking    bool   `json:"thinking,omitempty"` // a placeholder; the bot has failed if it lasts longer than 15 minutes
	Private     bool   `json:"private,omitempty"`  // a private answer: operations on messages don't find it
}

// OptionValue is the value of an option of a command.
type OptionValue struct {
	Name  string `json:"name" required:"true"`
	Value string `json:"value"`          // needed unless the option is focused or takes an empty text
	Type  string `json:"type,omitempty"` // set by the server
}

// FieldValue is what a user has entered into a field of a modal: one text, or the selected values.
type FieldValue struct {
	CustomID string   `json:"customId" required:"true"`
	Values   []string `json:"values"` // needed unless the field may stay empty
}

// Requests of users. Each names the conversation, and has a Nonce, which interactionAnswered repeats: that event can
// arrive before the reply, and reaches all of the user's devices. An error about a value has the name of its option, or
// the custom ID of its field, as the field.
type (
	// UseCommand runs a bot's command in a channel or DM. When the bot answers, the caller gets interactionAnswered, which can arrive
	// before the reply. An error about a value names its option as the field.
	UseCommand struct {
		ChannelID            *ChannelID    `json:"channelId" rule:"optional,uuid"`
		DirectMessageGroupID *GroupID      `json:"directMessageGroupId" rule:"optional,uuid"`
		ParentMessageID      *MessageID    `json:"parentMessageId" rule:"optional,uuid"` // in a thread
		CommandID            AnyID         `json:"commandId" rule:"uuid"`
		Subcommand           []string      `json:"subcommand" rule:"optional,arrayMax=2,array"` // its name, after that of its group
		Options              []OptionValue `json:"options" rule:"optional,arrayMax=25,array"`
		TargetID             *AnyID        `json:"targetId" rule:"optional,uuid"`            // the user or message, for commands of these types
		Focused              string        `json:"focused" rule:"optional,atMost=32,string"` // only in CompleteCommand
		Locale               string        `json:"locale" rule:"optional,atMost=16,string"`  // by default en-US
		Nonce                string        `json:"nonce" rule:"optional,atMost=64,string"`   // interactionAnswered repeats it
	}
	// CompleteCommand asks a bot for autocomplete choices for the option Focused of a command. They arrive in interactionAnswered. The
	// value of that option may be any text. Required options may be missing, and invalid values are left out.
	CompleteCommand UseCommand
	// UseComponent presses a bot's button or selects values, in a message or a private answer.
	UseComponent struct {
		ChannelID            *ChannelID `json:"channelId" rule:"optional,uuid"`
		DirectMessageGroupID *GroupID   `json:"directMessageGroupId" rule:"optional,uuid"`
		MessageID            MessageID  `json:"messageId" rule:"uuid"`
		CustomID             string     `json:"customId" rule:"atMost=100,nonempty,string"`
		Values               []string   `json:"values" rule:"optional,arrayMax=25,array"` // of options, or IDs
		Locale               string     `json:"locale" rule:"optional,atMost=16,string"`
		Nonce                string     `json:"nonce" rule:"optional,atMost=64,string"` // interactionAnswered repeats it
	}
	// SubmitModal sends the values of the modal with which a bot has answered an interaction.
	SubmitModal struct {
		ChannelID            *ChannelID   `json:"channelId" rule:"optional,uuid"`
		DirectMessageGroupID *GroupID     `json:"directMessageGroupId" rule:"optional,uuid"`
		InteractionID        AnyID        `json:"interactionId" rule:"uuid"`
		Fields               []FieldValue `json:"fields" rule:"arrayMax=5,array"`
		Locale               string       `json:"locale" rule:"optional,atMost=16,string"`
		Nonce                string       `json:"nonce" rule:"optional,atMost=64,string"` // interactionAnswered repeats it
	}
	// ListPrivateAnswers returns the latest answers of bots that only the caller sees in a channel or DM. It includes those in
	// threads, and has at most MaxListedPrivateAnswers, oldest first.
	ListPrivateAnswers ListCommands
	// DismissPrivateAnswer deletes an answer of a bot that only the caller sees.
	DismissPrivateAnswer GetMessage
)

// InteractionStarted means that the bot was sent the interaction.
type InteractionStarted struct {
	ID AnyID `json:"id"`
}

// Requests of bots. Content is the body of message.send for a new message, without the conversation, and that of
// message.edit for an edit. In these messages a bot needs no permission to send, attach files or embed links.
type (
	// AnswerInteraction gives the calling bot's first answer to an interaction. The bot has 10 seconds for it.
	AnswerInteraction struct {
		ID      AnyID  `path:"id" json:"id" rule:"pathUUID"`
		Type    string `json:"type" rule:"enum=MESSAGE;THINKING;UPDATE;DEFERRED_UPDATE;CHOICES;MODAL"`
		Private bool   `json:"private" rule:"optional,bool"` // with MESSAGE and THINKING
		// The body of message.send without the conversation, or with UPDATE that of message.edit.
		Content json.RawMessage `json:"content" rule:"optional,object"`
		Choices []Choice        `json:"choices" rule:"optional,arrayMax=25,array"`
		Modal   *Modal          `json:"modal" rule:"optional,object"`
	}
	// FollowUp sends another answer to an interaction, up to MaxFollowUps within 15 minutes. While the first answer is THINKING, it
	// replaces that instead, and ignores Private.
	FollowUp struct {
		ID      AnyID           `path:"id" json:"id" rule:"pathUUID"`
		Private bool            `json:"private" rule:"optional,bool"`
		Content json.RawMessage `json:"content" rule:"object"` // the body of message.send, without the conversation
	}
	// GetAnswer returns one of the calling bot's answers to an interaction.
	GetAnswer struct {
		ID AnyID `path:"id" json:"id" rule:"pathUUID"`
		// The answer's ID, or "original": the first answer, or after UPDATE and DEFERRED_UPDATE the message of the component.
		MessageID string `path:"messageId" json:"messageId" rule:"atMost=36,string"`
	}
	// DeleteAnswer deletes one of the calling bot's answers to an interaction.
	DeleteAnswer GetAnswer
	// EditAnswer edits one of the calling bot's answers to an interaction.
	EditAnswer struct {
		ID AnyID `path:"id" json:"id" rule:"pathUUID"`
		// The answer's ID, or "original", as in GetAnswer.
		MessageID string          `path:"messageId" json:"messageId" rule:"atMost=36,string"`
		Content   json.RawMessage `json:"content" rule:"object"` // the body of message.edit
	}
)

// OriginalAnswer is a value of GetAnswer.MessageID.
const OriginalAnswer = "original"

// AnswerResult is the reply to AnswerInteraction.
type AnswerResult struct {
	Message *Message `json:"message,omitempty"` // with MESSAGE, THINKING and UPDATE
}

// Operations of users on interactions. A command needs the permission to send, and a component only that to read. Members
// in a timeout, or who haven't accepted the rules, can use neither.
var (
	CommandUse = DefineGranted[UseCommand, InteractionGrant, InteractionStarted](Operation{
		Name: "command.use", Method: "POST", Path: "/api/commands/use", Rate: RateInteraction, PeopleOnly: true,
		Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionCreateMessage,
	})
	CommandComplete = DefineGranted[CompleteCommand, InteractionGrant, InteractionStarted](Operation{
		Name: "command.complete", Method: "POST", Path: "/api/commands/complete", Rate: RateAutocomplete, PeopleOnly: true,
		Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionCreateMessage,
	})
	ComponentUse = DefineGranted[UseComponent, InteractionGrant, InteractionStarted](Operation{
		Name: "component.use", Method: "POST", Path: "/api/components/use", Rate: RateInteraction, PeopleOnly: true,
		Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionReadMessage,
	})
	ModalSubmit = DefineGranted[SubmitModal, InteractionGrant, InteractionStarted](Operation{
		Name: "modal.submit", Method: "POST", Path: "/api/modals/submit", Rate: RateInteraction, PeopleOnly: true,
		Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionReadMessage,
	})
	PrivateAnswerList = DefineGranted[ListPrivateAnswers, InteractionGrant, []Message](Operation{
		Name: "privateAnswer.list", Method: "POST", Path: "/api/private-answers/list", Status: 200, Rate: RateBurst,
		Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionReadMessage,
	})
	PrivateAnswerDismiss = Define[DismissPrivateAnswer, None](Operation{
		Name: "privateAnswer.dismiss", Method: "DELETE", Path: "/api/private-answers/{id}", Status: 204, Home: KindEdge,
	})
)

// Operations of bots on the interactions that they were sent.
var (
	InteractionAnswer = Define[AnswerInteraction, AnswerResult](Operation{
		Name: "interaction.answer", Method: "POST", Path: "/api/interactions/{id}/answer", Status: 200,
		Home: KindEdge, BotsOnly: true, Rate: RateBurst,
	})
	InteractionFollowUp = Define[FollowUp, Message](Operation{
		Name: "interaction.followUp", Method: "POST", Path: "/api/interactions/{id}/messages",
		Home: KindEdge, BotsOnly: true, Rate: RateBurst,
	})
	InteractionGetAnswer = Define[GetAnswer, Message](Operation{
		Name: "interaction.getAnswer", Method: "GET", Path: "/api/interactions/{id}/messages/{messageId}",
		Home: KindEdge, BotsOnly: true, Rate: RateBurst,
	})
	InteractionEditAnswer = Define[EditAnswer, Message](Operation{
		Name: "interaction.editAnswer", Method: "PATCH", Path: "/api/interactions/{id}/messages/{messageId}",
		Home: KindEdge, BotsOnly: true, Rate: RateBurst,
	})
	InteractionDeleteAnswer = Define[DeleteAnswer, None](Operation{
		Name: "interaction.deleteAnswer", Method: "DELETE", Path: "/api/interactions/{id}/messages/{messageId}", Status: 204,
		Home: KindEdge, BotsOnly: true, Rate: RateBurst,
	})
)

// Events of interactions. The first goes to the bot, and the others to the user's own devices.
var (
	EventInteractionCreated  = DefineEvent[Interaction]("interactionCreated")
	EventInteractionAnswered = DefineEvent[InteractionAnswered]("interactionAnswered")
	// EventPrivateAnswer reports a new or edited answer of a bot that only this user sees. The user's own devices get it.
	EventPrivateAnswer = DefineEvent[NewMessage]("privateAnswer")
	// EventPrivateAnswerDeleted reports that an answer that only this user sees was deleted. The user's own devices get it.
	EventPrivateAnswerDeleted = DefineEvent[MessageDeleted]("privateAnswerDeleted")
)

// InteractionAnswered reports that a bot has given its first answer to the user's interaction. The user's own devices get it, possibly
// before the reply to the request.
type InteractionAnswered struct {
	ID      AnyID    `json:"id"`    // of the interaction
	Nonce   string   `json:"nonce"` // from the user's request
	BotID   UserID   `json:"botId"`
	Type    string   `json:"type" enum:"MESSAGE,THINKING,UPDATE,DEFERRED_UPDATE,CHOICES,MODAL"`
	Choices []Choice `json:"choices,omitempty"`
	Modal   *Modal   `json:"modal,omitempty"`
}

// Interaction reports that a user has used a bot's command, component or modal. Only that bot gets it, and has 10 seconds to call
// InteractionAnswer. The server has checked all of its values.
type Interaction struct {
	ID                   AnyID        `json:"id"`
	Type                 string       `json:"type" enum:"COMMAND,AUTOCOMPLETE,COMPONENT,MODAL"`
	Token                string       `json:"token"` // replaces the bot's token in the routes of Discord's API for answers
	BotID                UserID       `json:"botId"`
	User                 Author       `json:"user"`
	Locale               string       `json:"locale"`
	CommunityID          *CommunityID `json:"communityId,omitempty"`
	ChannelID            *ChannelID   `json:"channelId,omitempty"`
	DirectMessageGroupID *GroupID     `json:"directMessageGroupId,omitempty"`
	ParentMessageID      *MessageID   `json:"parentMessageId,omitempty"`
	UserActions          ActionSet    `json:"userActions"` // in the conversation
	BotActions           ActionSet    `json:"botActions"`

	// The user lacks a second factor that the server requires, so their roles may allow more than UserActions.
	UserLacksFactor bool `json:"userLacksFactor,omitempty"`
	// The bot's privileges are suspended for lack of a second factor, so its roles may allow more than BotActions.
	BotLacksFactor bool `json:"botLacksFactor,omitempty"`

	Command *UsedCommand `json:"command,omitempty"` // with COMMAND and AUTOCOMPLETE

	// With COMPONENT, and with a MODAL that a component has opened, Message is the message of the component. With a
	// command of the type MESSAGE, it is the target.
	Message    *Message     `json:"message,omitempty"`
	MessageSeq int64        `json:"messageSeq,omitempty"`
	Component  *Component   `json:"component,omitempty"`
	Values     []string     `json:"values,omitempty"` // of a select menu
	Modal      *Modal       `json:"modal,omitempty"`
	Fields     []FieldValue `json:"fields,omitempty"` // one for each component of the modal

	Resolved Resolved `json:"resolved,omitzero"`
}

// UsedCommand is a command with the values that a user has entered.
type UsedCommand struct {
	ID          AnyID         `json:"id"`
	Type        string        `json:"type" enum:"CHAT,USER,MESSAGE"`
	Name        string        `json:"name"`
	CommunityID *CommunityID  `json:"communityId,omitempty"` // absent: a global command
	Subcommand  []string      `json:"subcommand,omitempty"`
	Options     []OptionValue `json:"options,omitempty"`
	Focused     string        `json:"focused,omitempty"`
	TargetID    *AnyID        `json:"targetId,omitempty"`
}

// Resolved has what the IDs among the values of an interaction stand for.
type Resolved struct {
	Users       []Author        `json:"users,omitempty"`
	RoleIDs     []RoleID        `json:"roleIds,omitempty"`
	Channels    []ChosenChannel `json:"channels,omitempty"`
	Attachments []Attachment    `json:"attachments,omitempty"` // the bot can read them while the interaction lasts
}

// ChosenChannel is a channel or category that a user has chosen. The bot may be unable to see it otherwise.
type ChosenChannel struct {
	ID   AnyID  `json:"id"`
	Name string `json:"name"`
	Type string `json:"type" enum:"TEXT,VOICE,FORUM,CATEGORY"`
}

// Reasons of errors about interactions.
var (
	ReasonBotOffline          = defineReason("BOT_OFFLINE")
	ReasonComponentNotFound   = defineReason("COMPONENT_NOT_FOUND")   // it was removed or disabled, or its bot has left
	ReasonInteractionNotFound = defineReason("INTERACTION_NOT_FOUND") // or has expired
	ReasonAlreadyAnswered     = defineReason("ALREADY_ANSWERED")
)

// Errors of interactions.
var (
	ErrInteractionNotFound = NotFound(ReasonInteractionNotFound, "The interaction doesn't exist, or has expired")
	ErrAlreadyAnswered     = Conflict(ReasonAlreadyAnswered, "The interaction has already been answered")
)

// InteractionTokenPrefix distinguishes the token of an interaction from that of a webhook.
const InteractionTokenPrefix = "rki_"

// IsPrivateAnswer reports whether only one user sees the message.
func (m *Message) IsPrivateAnswer() bool {
	return m.Extra != nil && m.Extra.Interaction != nil && m.Extra.Interaction.Private
}

// IsThinking reports whether the message stands in for an answer that its bot has yet to give. e may be nil.
func (e *MessageExtra) IsThinking() bool {
	return e != nil && e.Interaction != nil && e.Interaction.Thinking
}
