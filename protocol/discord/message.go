package discord

import (
	"encoding/json"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// Values of Message.Type.
const (
	MessageDefault     = 0
	MessagePinned      = 6
	MessageUserJoin    = 7
	MessageReply       = 19
	MessageCommand     = 20
	MessageMenuCommand = 23
	MessagePollResult  = 46
)

// Bits of Message.Flags.
const (
	FlagSuppressEmbeds        = 1 << 2
	FlagHasThread             = 1 << 5
	FlagEphemeral             = 1 << 6
	FlagLoading               = 1 << 7
	FlagSuppressNotifications = 1 << 12
	FlagVoiceMessage          = 1 << 13
	FlagHasSnapshot           = 1 << 14
	FlagComponentsV2          = 1 << 15
)

// MessageContent has the fields that a message shares with the copy in a forward.
type MessageContent struct {
	Type            int                 `json:"type"`
	Content         string              `json:"content"`
	Embeds          List[Embed]         `json:"embeds"`
	Attachments     List[Attachment]    `json:"attachments"`
	Components      List[Component]     `json:"components"`
	Stickers        []StickerItem       `json:"sticker_items,omitempty"`
	Mentions        List[MentionedUser] `json:"mentions"`
	MentionRoles    List[Snowflake]     `json:"mention_roles"`
	Timestamp       Time                `json:"timestamp"`
	EditedTimestamp Time                `json:"edited_timestamp"`
	Flags           int                 `json:"flags"`
}

// Message is a message.
type Message struct {
	ID        Snowflake `json:"id"`
	ChannelID Snowflake `json:"channel_id"` // of the thread, if the message is in one
	Author    User      `json:"author"`
	MessageContent
	MentionEveryone bool       `json:"mention_everyone"`
	TTS             bool       `json:"tts"`
	Pinned          bool       `json:"pinned"`
	Reactions       []Reaction `json:"reactions,omitempty"`
	Nonce           Nonce      `json:"nonce,omitempty"`
	WebhookID       Snowflake  `json:"webhook_id,omitempty"`
	ApplicationID   Snowflake  `json:"application_id,omitempty"`
	Thread          *Channel   `json:"thread,omitempty"` // that begins with this message
	Poll            *Poll      `json:"poll,omitempty"`

	InteractionMetadata *InteractionMetadata `json:"interaction_metadata,omitempty"`
	Interaction         *InteractionMetadata `json:"interaction,omitempty"` // only in the first answer to a command

	Reference *MessageReference `json:"message_reference,omitempty"`
	// Referenced is set in replies. It points to nil if the original was deleted.
	Referenced **Message  `json:"referenced_message,omitempty"`
	Snapshots  []Snapshot `json:"message_snapshots,omitempty"`

	GuildID Snowflake `json:"guild_id,omitempty"`
	Member  *Member   `json:"member,omitempty"` // only in events
}

// MentionedUser is a user whom a message mentions.
type MentionedUser struct {
	User
	Member *Member `json:"member,omitempty"` // only in events
}

// Snapshot is the content of a forward.
type Snapshot struct {
	Message MessageContent `json:"message"`
}

// Values of MessageReference.Type.
const (
	ReferenceReply   = 0
	ReferenceForward = 1
)

// MessageReference names the original of a reply or a forward.
type MessageReference struct {
	Type            int       `json:"type"`
	MessageID       Snowflake `json:"message_id,omitempty"`
	ChannelID       Snowflake `json:"channel_id,omitempty"`
	GuildID         Snowflake `json:"guild_id,omitempty"`
	FailIfNotExists *Bool     `json:"fail_if_not_exists,omitempty"` // only in requests; true by default
}

// Attachment is a file of a message.
type Attachment struct {
	ID          Snowflake `json:"id"`
	Filename    string    `json:"filename"`
	ContentType string    `json:"content_type,omitempty"`
	Size        int64     `json:"size"`
	URL         string    `json:"url"`
	ProxyURL    string    `json:"proxy_url"`
	Width       *int      `json:"width,omitempty"`
	Height      *int      `json:"height,omitempty"`
	Description string    `json:"description,omitempty"`
	Memo
}

// Memo has the fields that only the attachment of a voice message has.
type Memo struct {
	DurationSecs float64 `json:"duration_secs,omitempty"`
	Waveform     string  `json:"waveform,omitempty"`
}

// Reaction counts the users who have chosen an emoji. Burst reactions don't exist here.
type Reaction struct {
	Emoji        PartialEmoji   `json:"emoji"`
	Count        int            `json:"count"`
	CountDetails ReactionCounts `json:"count_details"`
	Me           bool           `json:"me"`
	MeBurst      bool           `json:"me_burst"`
	BurstColors  Empty          `json:"burst_colors"`
}

// ReactionCounts repeats the count of a reaction.
type ReactionCounts struct {
	Normal int `json:"normal"`
	Burst  int `json:"burst"`
}

// Nonce is chosen by the sender of a message. Requests send a string or a number.
type Nonce string

// UnmarshalJSON implements json.Unmarshaler.
func (n *Nonce) UnmarshalJSON(b []byte) error {
	var number json.Number
	if json.Unmarshal(b, &number) == nil {
		*n = Nonce(number)
		return nil
	}
	return json.Unmarshal(b, (*string)(n))
}

// MessageRequest creates or edits a message. An edit keeps what is absent, and removes what is null.
type MessageRequest struct {
	Content         Optional[string]              `json:"content"`
	Embeds          Optional[[]Embed]             `json:"embeds"`
	Components      Optional[json.RawMessage]     `json:"components"`
	Attachments     Optional[[]AttachmentRequest] `json:"attachments"`
	Flags           Optional[int]                 `json:"flags"`
	AllowedMentions *AllowedMentions              `json:"allowed_mentions"`

	// Edits ignore the remaining fields.
	Reference    *MessageReference `json:"message_reference"`
	Nonce        Nonce             `json:"nonce"`
	EnforceNonce Bool              `json:"enforce_nonce"`
	StickerIDs   []Snowflake       `json:"sticker_ids"`
	Poll         *PollRequest      `json:"poll"`
}

// AttachmentRequest names a file that a message keeps, or describes the part files[ID] of the request.
type AttachmentRequest struct {
	ID          Snowflake `json:"id"`
	Filename    string    `json:"filename"`
	Description string    `json:"description"`
	IsSpoiler   bool      `json:"is_spoiler"`
	Memo
}

// AsksForSpoiler reports whether the file is to be covered.
func (a *AttachmentRequest) AsksForSpoiler() bool {
	return a.IsSpoiler || strings.HasPrefix(a.Filename, protocol.SpoilerPrefix)
}

// AllowedMentions limits whom a message notifies.
type AllowedMentions struct {
	Parse       []string    `json:"parse"` // "users", "roles" and "everyone" allow all mentions of that kind
	Users       []Snowflake `json:"users"`
	Roles       []Snowflake `json:"roles"`
	RepliedUser Bool        `json:"replied_user"`
}
