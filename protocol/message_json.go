package protocol

import (
	"bytes"
	"encoding/json"
	"strconv"

	"github.com/rookery-chat/rookery/protocol/internal/rawjson"
)

// These functions write the JSON of messages by hand. With encoding/json and its reflection, encoding would take a
// tenth of the CPU time of sending a message. A test checks that the output equals that of encoding/json.

// AppendJSON appends the message as a JSON object.
func (m *Message) AppendJSON(b []byte) []byte {
	b = m.AppendHead(b)
	b = append(b, `,"spans":`...)
	b = AppendSpans(b, m.Spans)
	b = append(b, `,"reactions":`...)
	b = AppendReactions(b, m.Reactions)
	b = append(b, `,"attachments":`...)
	b = AppendAttachments(b, m.Attachments)
	b = m.AppendReplyFields(b)
	if m.Extra != nil {
		b = m.Extra.AppendJSON(append(b, `,"extra":`...))
	}
	return append(AppendDerivedFromExtra(b, m.LinkPreviews, m.Webhook), '}')
}

// AppendDerivedFromExtra appends the fields linkPreviews and webhook to an open object, unless they are empty.
func AppendDerivedFromExtra(b []byte, previews []LinkPreview, webhook *MessageWebhook) []byte {
	if len(previews) > 0 {
		b = appendReflected(append(b, `,"linkPreviews":`...), previews)
	}
	if webhook != nil {
		b = appendReflected(append(b, `,"webhook":`...), webhook)
	}
	return b
}

// AppendJSON appends the MessageExtra as a JSON object. It uses encoding/json, because few messages have one.
func (e *MessageExtra) AppendJSON(b []byte) []byte { return appendReflected(b, e) }

func appendReflected(b []byte, value any) []byte {
	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(value); err != nil {
		panic("protocol: " + err.Error()) // a type that JSON cannot represent
	}
	return append(b, bytes.TrimSuffix(text.Bytes(), []byte{'\n'})...)
}

// AppendHead appends the JSON object up to "lastReplyAt" and leaves it open. It is for callers that get the other parts
// from Postgres as JSON. They must append ,"spans":[...],"reactions":[...],"attachments":[...], AppendReplyFields, then ,"extra":{...} if
// the message has a MessageExtra, then AppendDerivedFromExtra, and finally the closing brace.
func (m *Message) AppendHead(b []byte) []byte {
	b = appendID(append(b, `{"id":`...), &m.ID)
	b = appendID(append(b, `,"channelId":`...), m.ChannelID)
	b = appendID(append(b, `,"directMessageGroupId":`...), m.DirectMessageGroupID)
	b = appendID(append(b, `,"authorId":`...), m.AuthorID)
	b = appendInstant(append(b, `,"sentAt":`...), &m.SentAt)
	b = appendInstant(append(b, `,"editedAt":`...), m.EditedAt)
	b = appendInstant(append(b, `,"deletedAt":`...), m.DeletedAt)
	b = appendNumber(append(b, `,"pendingAttachments":`...), m.PendingAttachments)
	b = appendText(append(b, `,"searchText":`...), m.SearchText)
	b = strconv.AppendBool(append(b, `,"pinned":`...), m.Pinned)
	b = appendInstant(append(b, `,"pinnedAt":`...), m.PinnedAt)
	b = appendID(append(b, `,"pinnedBy":`...), m.PinnedBy)
	b = appendID(append(b, `,"deletedBy":`...), m.DeletedBy)
	b = appendText(append(b, `,"deletedByReason":`...), m.DeletedByReason)
	b = appendID(append(b, `,"parentMessageId":`...), m.ParentMessageID)
	if m.ClientNonce != "" {
		b = rawjson.AppendString(append(b, `,"clientNonce":`...), m.ClientNonce)
	}
	b = strconv.AppendInt(append(b, `,"replyCount":`...), int64(m.ReplyCount), 10)
	return appendInstant(append(b, `,"lastReplyAt":`...), m.LastReplyAt)
}

// AppendReplyFields appends the fields of an inline reply, each after a comma. Other messages have none.
func (m *Message) AppendReplyFields(b []byte) []byte {
	if m.ReplyToID != nil {
		b = appendID(append(b, `,"replyToId":`...), m.ReplyToID)
	}
	if q := m.ReplyTo; q != nil {
		b = appendID(append(b, `,"replyTo":{"id":`...), &q.ID)
		b = appendID(append(b, `,"authorId":`...), q.AuthorID)
		b = AppendSpans(append(b, `,"spans":`...), q.Spans)
		b = appendInstant(append(b, `,"sentAt":`...), &q.SentAt)
		b = appendInstant(append(b, `,"deletedAt":`...), q.DeletedAt)
		if q.ParentMessageID != nil {
			b = appendID(append(b, `,"parentMessageId":`...), q.ParentMessageID)
		}
		if q.Name != "" {
			b = rawjson.AppendString(append(b, `,"name":`...), q.Name)
		}
		b = append(b, '}')
	}
	b = appendIf(b, m.ReplyToDeleted, `,"replyToDeleted":true`)
	return appendIf(b, m.ReplyNotifies, `,"replyNotifies":true`)
}

// AppendSpans appends spans as a JSON array. This form must not change, because Postgres stores it and queries
// search for ids in the text.
func AppendSpans(b []byte, spans []Span) []byte {
	b = append(b, '[')
	for i := range spans {
		if i > 0 {
			b = append(b, ',')
		}
		s := &spans[i]
		b = appendID(append(b, `{"id":`...), &s.ID)
		b = appendID(append(b, `,"messageId":`...), &s.MessageID)
		b = strconv.AppendInt(append(b, `,"position":`...), int64(s.Position), 10)
		b = rawjson.AppendString(append(b, `,"type":`...), s.Type)
		b = appendText(append(b, `,"text":`...), s.Text)
		b = appendID(append(b, `,"userId":`...), s.UserID)
		b = appendText(append(b, `,"specialKind":`...), s.SpecialKind)
		b = appendID(append(b, `,"communityId":`...), s.CommunityID)
		b = appendID(append(b, `,"aliasId":`...), s.AliasID)
		if s.RoleID != nil {
			b = appendID(append(b, `,"roleId":`...), s.RoleID)
		}
		if s.ChannelID != nil {
			b = appendID(append(b, `,"channelId":`...), s.ChannelID)
		}
		if s.EmojiID != nil {
			b = appendID(append(b, `,"emojiId":`...), s.EmojiID)
		}
		b = appendIf(b, s.Bold, `,"bold":true`)
		b = appendIf(b, s.Italic, `,"italic":true`)
		b = appendIf(b, s.Strikethrough, `,"strikethrough":true`)
		b = appendIf(b, s.Code, `,"code":true`)
		b = appendIf(b, s.Literal, `,"literal":true`)
		b = appendIf(b, s.Fallback, `,"fallback":true`)
		b = append(b, '}')
	}
	return append(b, ']')
}

// AppendReactions appends reactions as a JSON array.
func AppendReactions(b []byte, list []Reaction) []byte {
	b = append(b, '[')
	for i := range list {
		if i > 0 {
			b = append(b, ',')
		}
		b = rawjson.AppendString(append(b, `{"emoji":`...), list[i].Emoji)
		b = append(b, `,"userIds":[`...)
		for j := range list[i].UserIDs {
			if j > 0 {
				b = append(b, ',')
			}
			b = appendID(b, &list[i].UserIDs[j])
		}
		b = append(b, ']')
		if list[i].Count != 0 {
			b = strconv.AppendInt(append(b, `,"count":`...), int64(list[i].Count), 10)
		}
		if list[i].Me {
			b = append(b, `,"me":true`...)
		}
		b = append(b, '}')
	}
	return append(b, ']')
}

// AppendAttachments appends attachments as a JSON array.
func AppendAttachments(b []byte, list []Attachment) []byte {
	b = append(b, '[')
	for i := range list {
		if i > 0 {
			b = append(b, ',')
		}
		a := &list[i]
		b = appendID(append(b, `{"id":`...), &a.ID)
		b = rawjson.AppendString(append(b, `,"filename":`...), a.Filename)
		b = rawjson.AppendString(append(b, `,"mimeType":`...), a.MimeType)
		b = rawjson.AppendString(append(b, `,"fileType":`...), a.FileType)
		b = strconv.AppendInt(append(b, `,"size":`...), a.Size, 10)
		b = strconv.AppendBool(append(b, `,"hasThumbnail":`...), a.HasThumbnail)
		b = appendNumber(append(b, `,"width":`...), a.Width)
		b = appendNumber(append(b, `,"height":`...), a.Height)
		if a.Memo != nil {
			b = strconv.AppendInt(append(b, `,"memo":{"durationMs":`...), int64(a.Memo.DurationMs), 10)
			b = append(rawjson.AppendString(append(b, `,"waveform":`...), a.Memo.Waveform), '}')
		}
		if a.Description != "" {
			b = rawjson.AppendString(append(b, `,"description":`...), a.Description)
		}
		b = append(b, '}')
	}
	return append(b, ']')
}

func appendIf(b []byte, condition bool, text string) []byte {
	if condition {
		return append(b, text...)
	}
	return b
}

func appendID[T any](b []byte, id *ID[T]) []byte {
	if id == nil {
		return append(b, "null"...)
	}
	b = append(b, '"')
	b = id.append(b)
	return append(b, '"')
}

func appendInstant(b []byte, i *Instant) []byte {
	if i == nil {
		return append(b, "null"...)
	}
	b = append(b, '"')
	b = i.append(b)
	return append(b, '"')
}

func appendNumber(b []byte, n *int) []byte {
	if n == nil {
		return append(b, "null"...)
	}
	return strconv.AppendInt(b, int64(*n), 10)
}

func appendText(b []byte, s *string) []byte {
	if s == nil {
		return append(b, "null"...)
	}
	return rawjson.AppendString(b, *s)
}
