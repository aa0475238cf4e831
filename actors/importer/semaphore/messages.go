package semaphore

import (
	"context"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// batchMessages is how many messages are stored in one transaction.
const batchMessages = 1000

// messageColumns are the columns of the table Message that selectMessages reads. The spans and the name of the
// webhook follow.
var messageColumns = []string{
	"id", "channelId", "directMessageGroupId", "authorId", "sentAt", "editedAt", "deletedAt", "pinned", "pinnedAt", "pinnedBy",
	"deletedBy", "deletedByReason", "parentMessageId", "replyToId", "linkPreviews", "webhookId",
}

// selectMessages returns the query for all messages. It has the spans of a message as a JSON array.
//
// The messages of each channel and of each direct conversation are sorted by time. A reply (m) must come after its
// parent (p). So a reply with an earlier time is sorted by its parent's time, and among equal times replies come last.
// OFFSET 0 makes Postgres sort the messages before it reads their spans.
func (s *source) selectMessages() string {
	// It reads one span and one character more than the limits allow, so that source.spans can report the cut.
	selectSpans := fmt.Sprintf(`
		SELECT CASE WHEN sum(octet_length(element::text)) > %[1]d THEN '%[2]s' ELSE json_agg(element)::text END
		FROM (
			SELECT json_build_array(%[3]s) AS element FROM "MessageSpan" span WHERE span."messageId" = t.id
			ORDER BY span.position, span.id LIMIT %[4]d
		) AS span`, archive.MaxValue, tooLarge, s.spanColumns(), maxSpans+1)
	return `SELECT ` + s.columnList("Message", messageColumns...) + `,
		(` + selectSpans + `)::text, ` + s.columnList("Message", s.selectWebhookName()) + `
		FROM (
			SELECT m.* FROM "Message" m LEFT JOIN "Message" p ON p.id = m."parentMessageId" WHERE NOT ` + s.isEncrypted("m") + `
			ORDER BY m."channelId", m."directMessageGroupId", greatest(m."sentAt", p."sentAt"), p.id IS NOT NULL, m.id OFFSET 0
		) AS t`
}

// tooLarge stands in the result of selectMessages for spans that exceed archive.MaxValue.
const tooLarge = "too large"

// copyMessages is the step that copies messages with their spans.
func (s *source) copyMessages(ctx context.Context, to *importer.Store) error {
	done := int64(0)
	return s.readBatches(ctx, s.selectMessages(), batchMessages, func(rows [][]*string) error {
		batch := make([]*importer.MessageRow, 0, len(rows))
		for _, values := range rows {
			id := values[0]
			location := locationOf("Message", id) // names the row in the report
			if id == nil {
				to.LeaveOut(location, importer.KindMessage, "it has no id")
				continue
			}
			if spans := values[len(messageColumns)]; spans != nil && *spans == tooLarge {
				to.LeaveOut(location, importer.KindMessage, archive.ErrTooLong.Error())
				continue
			}
			batch = append(batch, s.message(location, values))
		}
		done += int64(len(rows))
		to.Progress(done)
		storeNothingElse := func(pgx.Tx) error { return nil }
		return to.InsertMessages(ctx, batch, storeNothingElse)
	})
}

// message converts a row of selectMessages.
func (s *source) message(location string, values []*string) *importer.MessageRow {
	m := &importer.MessageRow{Location: location}
	get := func(column string) *string { return values[slices.Index(messageColumns, column)] }
	// checked runs the check c on a column and collects its notes in m.Changes. The check must be one that never
	// refuses a row, because checked would ignore the refusal.
	checked := func(column string, c check) *string {
		return c(value{text: get(column), source: s, changes: &m.Changes, refused: new("")})
	}
	m.ID = protocol.MessageID(s.idOf(*get("id"))) // idOf keeps a UUID, and derives one from any other text
	// This only tests whether the id is a UUID, so the type parameter does not matter.
	if _, err := protocol.ParseID[protocol.AnyID](*get("id")); err != nil {
		m.Changes = append(m.Changes, "its id is not a UUID: it got a new one")
	}
	m.ChannelID = idOrNil[protocol.ChannelID](s, get("channelId"))
	m.DirectMessageGroupID = idOrNil[protocol.GroupID](s, get("directMessageGroupId"))
	m.AuthorID = idOrNil[protocol.UserID](s, get("authorId"))
	m.SentAt = s.sentAt(m, get("sentAt"))
	m.EditedAt = parseCheckedTime(checked("editedAt", pastTimeOrNull))
	m.DeletedAt = parseCheckedTime(checked("deletedAt", pastTimeOrNull))
	if pinned := get("pinned"); pinned != nil && *pinned == "true" {
		m.Pinned, m.PinnedBy = true, idOrNil[protocol.UserID](s, get("pinnedBy"))
		m.PinnedAt = parseCheckedTime(checked("pinnedAt", pastTimeOrNull))
		if m.PinnedAt == nil {
			m.PinnedAt = &m.SentAt
		}
	}
	m.DeletedBy = idOrNil[protocol.UserID](s, get("deletedBy"))
	m.DeletedByReason = checked("deletedByReason", textUpTo(maxText))
	m.ParentMessageID = idOrNil[protocol.MessageID](s, get("parentMessageId"))
	m.ReplyToID = idOrNil[protocol.MessageID](s, get("replyToId"))
	m.Spans = s.spans(m, values[len(messageColumns)])
	setExtra(m, idOrNil[protocol.WebhookID](s, get("webhookId")), values[len(messageColumns)+1], get("linkPreviews"))
	m.SearchText = rules.SearchText(m.Spans)
	return m
}

// idOrNil converts a foreign key of the source. It returns nil for NULL and for "".
func idOrNil[ID ~[16]byte](s *source, text *string) *ID {
	if text == nil || *text == "" {
		return nil
	}
	return new(ID(s.idOf(*text)))
}

// parseCheckedTime parses the text that a check for times, such as pastTime, has returned. It returns nil for nil.
func parseCheckedTime(text *string) *protocol.Instant {
	if text == nil {
		return nil
	}
	var at protocol.Instant
	if err := at.UnmarshalJSON([]byte(`"` + *text + `"`)); err != nil {
		return nil // impossible: the check has formatted it
	}
	return &at
}

// sentAt returns the time of a message. An impossible time becomes the nearest possible one, so that the messages keep
// their order. The result is never later than the time of the import.
func (s *source) sentAt(m *importer.MessageRow, text *string) protocol.Instant {
	if text != nil {
		if at, ok := parseTime(*text); ok && at <= s.now {
			return at
		}
	}
	m.Changes = append(m.Changes, "its time is impossible: changed to the nearest possible one")
	// The check endTime returns the nearest possible time. Its note for the report does not fit a message, and is discarded.
	unreported := value{text: text, source: s, changes: new([]string), refused: new("")}
	if nearest := endTime(unreported); nearest != nil { // nil only if text is NULL
		return min(*parseCheckedTime(nearest), s.now)
	}
	return s.now
}
