package rules

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
	"github.com/rookery-chat/rookery/protocol/names"
)

func invalid(field, brokenRule, text string) *protocol.Error {
	return protocol.Invalid([]protocol.FieldError{{Field: field, Rule: brokenRule, Message: text}})
}

var errEmptyMessage = invalid("spans", "isNotEmpty", "A message must have text or a file")

// CheckNotEmpty returns an error unless a message has visible text, a mention or a file. fileCount includes the files
// that will be uploaded later. A mention names a user, a group of users or a community, or is a special one such as @here.
func CheckNotEmpty(spans []protocol.Span, fileCount int) error {
	if fileCount > 0 {
		return nil
	}
	for i := range spans {
		s := &spans[i]
		isMention := s.UserID != nil || s.AliasID != nil || s.CommunityID != nil || s.SpecialKind != nil
		if isMention || (s.Text != nil && names.Visible(*s.Text)) {
			return nil
		}
	}
	return errEmptyMessage
}

// CanEdit reports whether a user is the author of a message. author is nil for a deleted account.
func CanEdit(user protocol.UserID, author *protocol.UserID) bool {
	return author != nil && !user.IsZero() && *author == user
}

// CanDelete reports whether a user may delete a message: as its author, or with one of the two permissions for deleting
// messages of others. actions are the permissions of the user in the channel.
func CanDelete(user protocol.UserID, author *protocol.UserID, actions protocol.ActionSet) bool {
	return CanEdit(user, author) ||
		actions.Has(protocol.ActionDeleteMessage) || actions.Has(protocol.ActionDeleteAnyMessage)
}

// Limits that are not in package protocol, because clients do not know them.
const (
	MaxSpecialKind   = 32 // bytes of a span's specialKind, such as "here" for the mention @here
	MaxReactionKinds = 20 // different emoji on one message
)

// NewSpans checks the spans that a client has sent, and returns them with ids and positions. It requires at least one span,
// so for a message with only a file, clients send a span with an empty text.
func NewSpans(message protocol.MessageID, sent []protocol.SpanInput) ([]protocol.Span, error) {
	if len(sent) == 0 {
		return nil, spansError("arrayMinLength", "At least one span is required")
	}
	if len(sent) > protocol.MaxSpans {
		return nil, spansError("arrayMaxSize", fmt.Sprintf("spans must contain no more than %d elements", protocol.MaxSpans))
	}
	spans := make([]protocol.Span, len(sent))
	length := 0
	for i, s := range sent {
		span, err := newSpan(s)
		if err != nil {
			return nil, err
		}
		if s.Text != nil {
			length += protocol.CountCharacters(*s.Text)
		}
		span.ID, span.MessageID, span.Position = protocol.NewID[protocol.AnyID](), message, i
		spans[i] = span
	}
	if length > protocol.MaxMessageText {
		return nil, spansError("maxLength", fmt.Sprintf("The text of a message must not be longer than %d characters", protocol.MaxMessageText))
	}
	dropHiddenMentions(spans)
	return spans, nil
}

// dropHiddenMentions turns mentions into text where readers see text, such as in code and links, so that they notify no one.
func dropHiddenMentions(spans []protocol.Span) {
	if !slices.ContainsFunc(spans, func(s protocol.Span) bool { return !s.IsText() }) {
		return
	}
	isShown := make([]bool, len(spans))
	for n := range markdown.All(protocol.ParseSpans(spans)) {
		if n.Type == markdown.Mention {
			isShown[n.Span] = true
		}
	}
	for i, s := range spans {
		if !s.IsText() && !isShown[i] {
			spans[i] = withText(s, protocol.ValueOr(s.Text, ""))
		}
	}
}

// withText returns a PLAINTEXT span that has the place and the flags of s.
func withText(s protocol.Span, text string) protocol.Span {
	return protocol.Span{
		ID: s.ID, MessageID: s.MessageID, Position: s.Position, Type: protocol.SpanPlaintext, Text: &text,
		Bold: s.Bold, Italic: s.Italic, Strikethrough: s.Strikethrough, Code: s.Code, Literal: s.Literal,
	}
}

// newSpan checks and converts one span. Its caller sets the fields ID, MessageID and Position.
func newSpan(s protocol.SpanInput) (protocol.Span, error) {
	if s.Type == protocol.SpanCodeBlock || (s.Type == protocol.SpanPlaintext && s.Code) { // code mentions no one
		s.UserID, s.SpecialKind, s.AliasID = nil, nil, nil
	}
	span := protocol.Span{
		Type: s.Type, Text: s.Text, SpecialKind: s.SpecialKind,
		Bold: s.Bold, Italic: s.Italic, Strikethrough: s.Strikethrough, Code: s.Code, Literal: s.Literal,
	}
	switch {
	case !slices.Contains(protocol.SpanTypes, s.Type):
		return span, spansError("isEnum", "type of a span must be one of the following values: "+strings.Join(protocol.SpanTypes, ", "))
	case s.Type == protocol.SpanPlaintext && s.Text == nil:
		return span, spansError("isString", "text of a PLAINTEXT span must be a string")
	case s.Text != nil && !Storable(*s.Text), s.SpecialKind != nil && !Storable(*s.SpecialKind):
		return span, spansError("isText", "text of a span must not contain NUL or invalid characters")
	case s.SpecialKind != nil && len(*s.SpecialKind) > MaxSpecialKind:
		return span, spansError("maxLength", fmt.Sprintf("specialKind of a span must be shorter than or equal to %d characters", MaxSpecialKind))
	case !parseOptionalID(&span.UserID, s.UserID):
		return span, spansError("isUuid", "userId of a span must be a UUID")
	case !parseOptionalID(&span.CommunityID, s.CommunityID):
		return span, spansError("isUuid", "communityId of a span must be a UUID")
	case !parseOptionalID(&span.AliasID, s.AliasID):
		return span, spansError("isUuid", "aliasId of a span must be a UUID")
	case s.Type == protocol.SpanRole && protocol.ValueOr(s.Text, "") == "":
		return span, spansError("isString", "a ROLE_MENTION span must have a text")
	case s.Type == protocol.SpanRole && (!parseOptionalID(&span.RoleID, s.RoleID) || span.RoleID == nil):
		return span, spansError("isUuid", "roleId of a span must be a UUID")
	case (s.Type == protocol.SpanCodeBlock || s.Type == protocol.SpanEmoji) && s.Text == nil:
		return span, spansError("isString", "text of a "+s.Type+" span must be a string")
	case s.Type == protocol.SpanEmoji && !parseOptionalID(&span.EmojiID, s.EmojiID):
		return span, spansError("isUuid", "emojiId of a span must be a UUID")
	case s.Type == protocol.SpanChannel && !parseOptionalID(&span.ChannelID, s.ChannelID):
		return span, spansError("isUuid", "channelId of a span must be a UUID")
	case s.Type == protocol.SpanChannel && s.Text == nil:
		span.Text = new(protocol.UnknownChannelMention)
	}
	return span, nil
}

// parseOptionalID parses text into *target, and reports whether it is valid. A nil text is valid and sets nothing.
func parseOptionalID[T any](target **protocol.ID[T], text *string) (valid bool) {
	if text == nil {
		return true
	}
	id, err := protocol.ParseID[protocol.ID[T]](*text)
	*target = id.Ptr() // nil if text is malformed or the UUID of all zeros
	return err == nil
}

func spansError(rule, text string) *protocol.Error { return invalid("spans", rule, text) }

// Storable reports whether Postgres can store a text: it refuses the NUL character and invalid UTF-8.
func Storable(text string) bool { return utf8.ValidString(text) && strings.IndexByte(text, 0) < 0 }

// SearchText is protocol.SearchText.
func SearchText(spans []protocol.Span) *string { return protocol.SearchText(spans) }

// CheckEmoji returns an error if a text cannot be a reaction. It accepts any visible text, because the custom emoji of
// imports are names such as :party:. The validation of protocol.AddReaction limits the length.
func CheckEmoji(emoji string) error {
	switch {
	case !Storable(emoji):
		return invalid("emoji", "isText", "emoji must not contain NUL or invalid characters")
	case !names.Visible(emoji):
		return invalid("emoji", "isVisible", "emoji must have a character that can be seen")
	}
	return nil
}
