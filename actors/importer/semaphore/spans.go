package semaphore

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/protocol"
)

// Limits of a message, whose text is a list of spans: pieces of plain text and mentions. The limits are higher than
// those for new messages, because older versions of Semaphore had no limits.
const (
	maxSpans    = 1000
	maxSpanText = 100_000 // characters
)

// spanFields are the columns of the table MessageSpan that selectMessages reads. The name of the mentioned channel follows.
var spanFields = []string{
	"id", "type", "text", "userId", "specialKind", "communityId", "aliasId", "channelId", "emojiId", "bold", "italic", "strikethrough", "code",
}

// spanColumns returns the list for a SELECT in which span is a row of MessageSpan.
func (s *source) spanColumns() string {
	var list []string
	for _, name := range spanFields {
		if s.columns["MessageSpan"][name] {
			list = append(list, fmt.Sprintf("left(span.%s::text, %d)", quote(name), maxSpanText+1))
		} else {
			list = append(list, "NULL")
		}
	}
	publicName := "NULL"
	if s.columns["MessageSpan"]["channelId"] {
		publicName = fmt.Sprintf(`(SELECT left(c.name, %d) FROM "Channel" c WHERE c.id = span."channelId" AND NOT c."isPrivate")`, maxName)
	}
	return strings.Join(append(list, publicName), ", ")
}

// spanRow is the result of spanColumns.
type spanRow []*string

func (r spanRow) get(column string) *string  { return r[slices.Index(spanFields, column)] }
func (r spanRow) isTrue(column string) bool  { return protocol.ValueOr(r.get(column), "") == "true" }
func (r spanRow) publicChannelName() *string { return r[len(spanFields)] }

const changeShortened = "its text is too long: shortened"

// spans converts the JSON array of spans that selectMessages returns.
func (s *source) spans(m *importer.MessageRow, list *string) []protocol.Span {
	spans := []protocol.Span{}
	if list == nil {
		return spans
	}
	var rows []spanRow
	if err := json.Unmarshal([]byte(*list), &rows); err != nil {
		noteChange(m, "its text cannot be read: left empty")
		return spans
	}
	if len(rows) > maxSpans {
		rows = rows[:maxSpans]
		noteChange(m, changeShortened)
	}
	for i, row := range rows {
		span := s.span(m, row)
		span.MessageID, span.Position = m.ID, i
		spans = append(spans, span)
	}
	if s.columns["MessageSpan"]["bold"] {
		markLiteral(spans)
	}
	return spans
}

// markLiteral treats spans like those that a client with flags sends, because such clients show Markdown as it was typed.
func markLiteral(spans []protocol.Span) {
	sent := make([]protocol.SpanInput, len(spans))
	for i, s := range spans {
		sent[i] = protocol.SpanInput{Type: s.Type, Text: s.Text, Bold: s.Bold, Italic: s.Italic, Strikethrough: s.Strikethrough, Code: s.Code}
	}
	protocol.MarkLiteral(sent)
	for i := range spans {
		spans[i].Literal = sent[i].Literal
	}
}

func (s *source) span(m *importer.MessageRow, row spanRow) protocol.Span {
	text := protocol.ValueOr(row.get("text"), "")
	if utf8.RuneCountInString(text) > maxSpanText {
		text = firstRunes(text, maxSpanText)
		noteChange(m, changeShortened)
	}
	span := protocol.Span{
		Type: protocol.SpanPlaintext, Text: &text, UserID: idOrNil[protocol.UserID](s, row.get("userId")),
		CommunityID: idOrNil[protocol.AnyID](s, row.get("communityId")), AliasID: idOrNil[protocol.AnyID](s, row.get("aliasId")),
		Bold: row.isTrue("bold"), Italic: row.isTrue("italic"), Strikethrough: row.isTrue("strikethrough"), Code: row.isTrue("code"),
	}
	if id := row.get("id"); id != nil {
		span.ID = s.idOf(*id)
	}
	if spanType := row.get("type"); spanType != nil && slices.Contains(protocol.SpanTypes, *spanType) {
		span.Type = *spanType
	} else if spanType != nil {
		noteChange(m, "a part of it has a type that this server does not know: only the text of that part is imported")
	}
	if special := row.get("specialKind"); special != nil && (*special == protocol.SpecialHere || *special == protocol.SpecialChannel) {
		span.SpecialKind = special
	} else if special != nil {
		noteChange(m, "it has a mention that this server does not know: only its text is imported")
	}
	switch span.Type {
	case protocol.SpanEmoji:
		if span.EmojiID = idOrNil[protocol.AnyID](s, row.get("emojiId")); span.EmojiID == nil { // it was deleted
			span.Type = protocol.SpanPlaintext
		}
	case protocol.SpanChannel: // Semaphore stores no text
		span.ChannelID, text = idOrNil[protocol.ChannelID](s, row.get("channelId")), protocol.PrivateChannelMention
		if name := row.publicChannelName(); name != nil {
			text = "#" + *name
		} else if span.ChannelID == nil {
			span.Type, text = protocol.SpanPlaintext, protocol.UnknownChannelMention
		}
	}
	return span
}

func noteChange(m *importer.MessageRow, change string) {
	if !slices.Contains(m.Changes, change) {
		m.Changes = append(m.Changes, change)
	}
}
