package persistence

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgtype"

	"github.com/rookery-chat/rookery/protocol"
)

// StoredPage is a page of messages that was read from the database, as JSON for clients.
type StoredPage struct {
	Text json.RawMessage // a protocol.MessagePage, ThreadPage or AroundPage
	More bool            // there is a next page, for which Text has a continuation token
	// If a message from LowestSeq to HighestSeq changes, the page is stale (see CachedPages). The range also includes
	// the first message of the next page, because More depends on it. Both are 0 if the page is empty.
	LowestSeq, HighestSeq int64
	quotedSeqs            []int64 // the page is also stale if one of these messages changes, because it quotes them
}

func (p *StoredPage) covers(seq int64) bool {
	return p.LowestSeq <= seq && seq <= p.HighestSeq || slices.Contains(p.quotedSeqs, seq)
}

// include records on which messages the page depends if it has a row.
func (p *StoredPage) include(row *messageScan) error {
	err := row.resolveQuote()
	p.includeSeq(row.m.Seq)
	p.quotedSeqs = append(p.quotedSeqs, row.quotedSeqs...)
	return err
}

func (p *StoredPage) includeSeq(seq int64) {
	if p.HighestSeq == 0 { // the range is still empty
		p.LowestSeq = seq
	}
	p.LowestSeq, p.HighestSeq = min(p.LowestSeq, seq), max(p.HighestSeq, seq)
}

// MessagePage reads the page of messages that g describes, newest message first. It checks no permissions: the actor of the
// conversation issues a PageGrant only if the client may read the page.
func (db *DB) MessagePage(ctx context.Context, in protocol.Place, g protocol.PageGrant) (*StoredPage, error) {
	sql, args := pageQuery(in, g)
	rows, _ := db.pool.Query(ctx, sql, args...) // buildPage returns the error
	reverse := g.Newer                          // the queries for newer messages return the oldest first
	page, err := buildPage(rows, "messages" /* JSON field of the list */, in, g.Limit, reverse)
	return page, TranslateError(err, "list messages of "+in.String())
}

// pageQuery returns the query for a page and its arguments. It asks for one extra message, to see if there is a next page.
func pageQuery(in protocol.Place, g protocol.PageGrant) (string, []any) {
	q, id, limit := messageQueries.forPlace(in), in.ID(), g.Limit+1
	switch {
	case !g.CursorID.IsZero() && g.Newer: // after the message with this ID
		return q.after, []any{id, limit, g.CursorID}
	case !g.CursorID.IsZero(): // before the message with this ID
		return q.before, []any{id, limit, g.CursorID}
	case g.Newer: // after the seq g.Cursor, which is 0 for the oldest messages
		return q.newer, []any{id, limit, g.Cursor}
	case g.Cursor == 0: // the newest messages
		return q.recent, []any{id, limit}
	default: // before the seq g.Cursor
		return q.older, []any{id, limit, g.Cursor}
	}
}

// buildPage makes a JSON object with the messages of rows in the field listName, in the order of the rows or reversed.
// If there are more than limit messages, it leaves out the rest and adds a continuation token.
func buildPage(rows pgx.Rows, listName string, in protocol.Place, limit int, reverse bool) (*StoredPage, error) {
	const usualMessageBytes = 1024
	page := &StoredPage{}
	var row messageScan
	buffer := make([]byte, 0, limit*usualMessageBytes)
	messages := make([][]byte, 0, limit) // parts of buffer: the JSON of each message, after a comma
	var lastSeq int64
	_, err := pgx.ForEachRow(rows, row.targets(), func() error {
		if err := page.include(&row); err != nil {
			return err
		}
		if len(messages) == limit { // the page is full, so this row belongs to the next page
			page.More = true
			return nil
		}
		start := len(buffer)
		buffer = row.appendJSON(append(buffer, ','))
		messages, lastSeq = append(messages, buffer[start:]), row.m.Seq
		return nil
	})
	if err != nil {
		return nil, err
	}
	if reverse {
		slices.Reverse(messages)
	}
	token := ""
	if page.More {
		token = `,"continuationToken":"` + protocol.Cursor{In: in, Seq: lastSeq}.Token() + `"`
	}
	if len(messages) > 0 {
		messages[0] = messages[0][1:] // without its comma
	}
	parts := slices.Concat([][]byte{[]byte(`{"` + listName + `":[`)}, messages, [][]byte{[]byte(`]` + token + `}`)})
	page.Text = bytes.Join(parts, nil)
	return page, nil
}

// messageScan receives a row with messageColumns. The DriverBytes fields hold JSON that is copied to clients without being
// decoded. They point into the buffer of the driver, so they are valid only until the next row is scanned.
type messageScan struct {
	m                  protocol.Message
	spans, attachments pgtype.DriverBytes // spans is an array; attachments is an array without its brackets
	extra              pgtype.DriverBytes // a protocol.MessageExtra; empty: none
	emoji              []string           // users[i] has reacted with emoji[i]
	users              []protocol.UserID
	original           pgtype.DriverBytes // see originalColumn
	quotedSeqs         []int64            // set by resolveQuote
}

// targets returns pointers for Rows.Scan, in the order of messageColumns.
func (r *messageScan) targets() []any {
	m := &r.m
	return []any{&m.ID, &m.ChannelID, &m.DirectMessageGroupID, &m.AuthorID, &m.SentAt, &m.EditedAt, &m.DeletedAt,
		&m.PendingAttachments, &m.SearchText, &m.Pinned, &m.PinnedAt, &m.PinnedBy, &m.DeletedBy, &m.DeletedByReason,
		&m.ParentMessageID, &m.ReplyCount, &m.LastReplyAt, &m.Seq, &m.Nonce, &r.spans, &r.emoji, &r.users, &r.attachments, &r.extra,
		&m.ReplyNotifies, &r.original}
}

// userReactions returns the reactions of all users, in the order in which they were made.
func (r *messageScan) userReactions() (list []protocol.Reacted) {
	for i, emoji := range r.emoji {
		list = append(list, protocol.Reacted{Emoji: emoji, User: r.users[i]})
	}
	return list
}

// appendJSON appends the message to b, as clients get it. Call resolveQuote first.
func (r *messageScan) appendJSON(b []byte) []byte {
	r.m.ClientNonce = protocol.ClientNonceOf(r.m.Nonce)
	b = r.m.AppendHead(b) // the opening brace and all fields except those below
	b = append(append(b, `,"spans":`...), r.spans...)
	b = protocol.AppendReactions(append(b, `,"reactions":`...), protocol.GroupReactions(r.userReactions()))
	b = append(append(b, `,"attachments":[`...), r.attachments...)
	b = r.m.AppendReplyFields(append(b, ']'))
	if len(r.extra) > 0 {
		b = append(append(b, `,"extra":`...), r.extra...)
		b = r.appendDerivedFromExtra(b)
	}
	return append(b, '}')
}

// appendDerivedFromExtra decodes the extra only if it has a link preview or a webhook.
func (r *messageScan) appendDerivedFromExtra(b []byte) []byte {
	var extra protocol.MessageExtra
	hasAny := bytes.Contains(r.extra, []byte(`"link":`)) || bytes.Contains(r.extra, []byte(`"webhookId":`))
	if !hasAny || json.Unmarshal(r.extra, &extra) != nil {
		return b
	}
	return protocol.AppendDerivedFromExtra(b, extra.LinkPreviews(), extra.Webhook())
}

// message returns the message with all its JSON fields decoded.
func (r *messageScan) message() (MessageWithReactions, error) {
	if err := r.resolveQuote(); err != nil {
		return MessageWithReactions{}, err
	}
	m := MessageWithReactions{Message: r.m, UserReactions: r.userReactions()}
	m.ClientNonce = protocol.ClientNonceOf(m.Nonce)
	m.Spans, m.Attachments = []protocol.Span{}, []protocol.Attachment{}
	if err := json.Unmarshal(r.spans, &m.Spans); err != nil {
		return m, fmt.Errorf("read spans of message %s: %w", m.ID, err)
	}
	if len(r.attachments) > 0 {
		array := append(append([]byte{'['}, r.attachments...), ']')
		if err := json.Unmarshal(array, &m.Attachments); err != nil {
			return m, fmt.Errorf("read attachments of message %s: %w", m.ID, err)
		}
	}
	if len(r.extra) > 0 {
		if err := json.Unmarshal(r.extra, &m.Extra); err != nil {
			return m, fmt.Errorf("read embeds and stickers of message %s: %w", m.ID, err)
		}
		m.SetExtra(m.Extra)
	}
	m.Reactions = protocol.GroupReactions(m.UserReactions)
	return m, nil
}

func scanMessage(row pgx.CollectableRow) (MessageWithReactions, error) {
	var r messageScan
	if err := row.Scan(r.targets()...); err != nil {
		return MessageWithReactions{}, err
	}
	return r.message()
}
