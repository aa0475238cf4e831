package protocol

// Types of spans. A span is a part of a message: text, a code block, a mention or a custom emoji.
const (
	SpanPlaintext = "PLAINTEXT"
	SpanUser      = "USER_MENTION"
	SpanSpecial   = "SPECIAL_MENTION"
	SpanCommunity = "COMMUNITY_MENTION"
	SpanAlias     = "ALIAS_MENTION"
	SpanRole      = "ROLE_MENTION"    // always has a text, which clients show that don't know the type
	SpanChannel   = "CHANNEL_MENTION" // the server writes its text
	SpanCodeBlock = "CODE_BLOCK"      // the text has no fences
	SpanEmoji     = "EMOJI"           // a custom emoji, with the text :name:
)

// SpanTypes lists all types of spans.
var SpanTypes = []string{SpanPlaintext, SpanUser, SpanSpecial, SpanCommunity, SpanAlias, SpanRole, SpanChannel, SpanCodeBlock, SpanEmoji}

// SpanInput is a span as clients send it. Unknown fields are ignored.
type SpanInput struct {
	Type        string  `json:"type" required:"true" enum:"PLAINTEXT,USER_MENTION,SPECIAL_MENTION,COMMUNITY_MENTION,ALIAS_MENTION,ROLE_MENTION,CHANNEL_MENTION,CODE_BLOCK,EMOJI"`
	Text        *string `json:"text"`                // needed for PLAINTEXT, CODE_BLOCK, EMOJI and ROLE_MENTION
	UserID      *string `json:"userId"`              // for USER_MENTION
	SpecialKind *string `json:"specialKind"`         // for SPECIAL_MENTION: "here" or "channel"
	CommunityID *string `json:"communityId"`         // for COMMUNITY_MENTION
	AliasID     *string `json:"aliasId"`             // for ALIAS_MENTION: the ID of an alias group
	RoleID      *string `json:"roleId,omitempty"`    // needed for ROLE_MENTION
	ChannelID   *string `json:"channelId,omitempty"` // for CHANNEL_MENTION
	EmojiID     *string `json:"emojiId,omitempty"`   // for EMOJI: the ID of a custom emoji

	Bold          bool `json:"bold,omitempty"`
	Italic        bool `json:"italic,omitempty"`
	Strikethrough bool `json:"strikethrough,omitempty"`
	Code          bool `json:"code,omitempty"`
	Literal       bool `json:"literal,omitempty"` // the text has no format, although it may look like Markdown
}

// Span is a part of a message. Type says which of the other fields are set.
type Span struct {
	ID          AnyID      `json:"id"`
	MessageID   MessageID  `json:"messageId"`
	Position    int        `json:"position"` // index in the message
	Type        string     `json:"type" enum:"PLAINTEXT,USER_MENTION,SPECIAL_MENTION,COMMUNITY_MENTION,ALIAS_MENTION,ROLE_MENTION,CHANNEL_MENTION,CODE_BLOCK,EMOJI"`
	Text        *string    `json:"text"` // CODE_BLOCK: without fences; EMOJI: :name:
	UserID      *UserID    `json:"userId"`
	SpecialKind *string    `json:"specialKind"` // "here" or "channel"
	CommunityID *AnyID     `json:"communityId"` // the ID of a community, or of a channel when the text is a #channel
	AliasID     *AnyID     `json:"aliasId"`     // the ID of an alias group
	RoleID      *RoleID    `json:"roleId,omitempty"`
	ChannelID   *ChannelID `json:"channelId,omitempty"`
	EmojiID     *AnyID     `json:"emojiId,omitempty"` // the ID of a custom emoji

	// Bold is a flag, like Italic, Strikethrough, Code and Literal. A message with a flag or a CODE_BLOCK span contains no Markdown.
	Bold          bool `json:"bold,omitempty"`
	Italic        bool `json:"italic,omitempty"`
	Strikethrough bool `json:"strikethrough,omitempty"`
	Code          bool `json:"code,omitempty"`
	Literal       bool `json:"literal,omitempty"` // the text has no format, although it may look like Markdown

	// Fallback marks a last span in which the server describes a MessageExtra. It has no format, whatever the others have.
	Fallback bool `json:"fallback,omitempty"`
}

// DeletedUserMention is the text of a mention whose user was deleted. Functions in the database write it too.
const DeletedUserMention = "@Deleted user"

// Texts of channel mentions that must not reveal a name.
const (
	PrivateChannelMention = "#private-channel"
	UnknownChannelMention = "#unknown-channel"
)

// IsText reports whether the span is text or a code block, and so neither a mention nor an emoji.
func (s *Span) IsText() bool { return s.Type == SpanPlaintext || s.Type == SpanCodeBlock }

// hasFlags reports whether the span shows that its message contains no Markdown.
func (s *Span) hasFlags() bool {
	return s.Bold || s.Italic || s.Strikethrough || s.Code || s.Literal || s.Type == SpanCodeBlock
}
