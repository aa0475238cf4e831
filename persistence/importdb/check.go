package importdb

import (
	"context"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	// selectImportReferences returns a referencedRow for each of the IDs $1 that exists. It locks the rows, so that nobody
	// deletes them before the messages are stored. The export may be forged, so only imported groups count,
	// and only imported users as an 'author'. An imported user is returned twice: as a 'user' and as an 'author'.
	selectImportReferences = query(`
		WITH users AS (SELECT id FROM app_user WHERE id = ANY ($1) ORDER BY id FOR KEY SHARE),
			aliases AS (SELECT id FROM alias_group WHERE id = ANY ($1) ORDER BY id FOR KEY SHARE),
			channels AS (SELECT id FROM channel WHERE id = ANY ($1) AND deleted_at IS NULL ORDER BY id FOR KEY SHARE),
			dm_groups AS (
				SELECT id FROM direct_message_group g WHERE id = ANY ($1) AND ` + persistence.IsImported("direct_message_group", "g.id") + ` ORDER BY id FOR KEY SHARE)
		SELECT 'user', id FROM users
		UNION ALL SELECT 'author', id FROM users WHERE ` + persistence.IsImported("app_user", "users.id") + `
		UNION ALL SELECT 'erased', id FROM import_row WHERE kind = '` + persistence.ErasedAuthor + `' AND id = ANY ($1)
		UNION ALL SELECT 'alias', id FROM aliases
		UNION ALL SELECT 'role', id FROM role WHERE id = ANY ($1)
		UNION ALL SELECT 'channel', id FROM channels
		UNION ALL SELECT 'direct_message_group', id FROM dm_groups`)

	selectImportParents = query(`SELECT id, coalesce(channel_id, direct_message_group_id), parent_message_id FROM message WHERE id = ANY ($1)`)
)

type referencedRow struct {
	Kind string // user, author (a user in whose name an import may write), erased, alias, role, channel or direct_message_group
	ID   protocol.AnyID
}

// possibleParent is a message to which imported messages may reply.
type possibleParent struct {
	ID     protocol.MessageID
	Place  protocol.AnyID     // channel or group
	Parent protocol.MessageID // zero: it is not a reply itself
}

// RowResult says what has happened to a row or message. Row and Message embed it.
type RowResult struct {
	Outcome Outcome
	Reason  string   // why the row was refused, if Outcome is Refused
	Changes []string // what was changed so that it could be stored
}

func (r *RowResult) refuse(reason string) { r.Outcome, r.Reason = Refused, reason }

func (r *RowResult) recordChange(change string) {
	if !slices.Contains(r.Changes, change) {
		r.Changes = append(r.Changes, change)
	}
}

// messageBatch checks the messages of one call of InsertMessages.
type messageBatch struct {
	existing map[referencedRow]bool
	parents  map[protocol.MessageID]possibleParent // messages accepted so far, and stored ones that the batch replies to
}

// readReferences returns a messageBatch that knows which of the users, places and threads in the messages exist.
func readReferences(ctx context.Context, tx pgx.Tx, messages []*Message) (*messageBatch, error) {
	var ids []protocol.AnyID
	var parents []protocol.MessageID
	for _, m := range messages {
		ids = appendIfSet(ids, m.AuthorID, m.PinnedBy, m.DeletedBy)
		ids = appendIfSet(ids, m.ChannelID)
		ids = appendIfSet(ids, m.DirectMessageGroupID)
		for _, s := range m.Spans {
			ids = appendIfSet(ids, s.UserID)
			ids = appendIfSet(ids, s.AliasID)
			ids = appendIfSet(ids, s.RoleID)
		}
		if m.ParentMessageID != nil {
			parents = append(parents, *m.ParentMessageID)
		}
	}
	existing, err := persistence.Collect(ctx, tx, pgx.RowToStructByPos[referencedRow], selectImportReferences, ids)
	if err != nil {
		return nil, fmt.Errorf("look for users and places of messages: %w", err)
	}
	stored, err := persistence.Collect(ctx, tx, pgx.RowToStructByPos[possibleParent], selectImportParents, parents)
	if err != nil {
		return nil, fmt.Errorf("look for threads: %w", err)
	}
	b := &messageBatch{existing: setOf(existing), parents: map[protocol.MessageID]possibleParent{}}
	for _, p := range stored {
		b.parents[p.ID] = p
	}
	return b, nil
}

func appendIfSet[T any](list []protocol.AnyID, ids ...*protocol.ID[T]) []protocol.AnyID {
	for _, id := range ids {
		if id != nil {
			list = append(list, protocol.AnyID(*id))
		}
	}
	return list
}

// ReasonNoChannel is why a message is refused whose channel is missing or in the trash.
const ReasonNoChannel = "its channel does not exist"

// RequiredPlace returns the channel or group that a message needs. refusal is not empty if it names both or neither.
func (m *Message) RequiredPlace() (place Requirement, refusal string) {
	switch {
	case (m.ChannelID == nil) == (m.DirectMessageGroupID == nil):
		return place, "it is not in exactly one channel or direct conversation"
	case m.ChannelID != nil:
		return Requirement{"channel", m.ChannelID.String(), ReasonNoChannel}, ""
	}
	return Requirement{"direct_message_group", m.DirectMessageGroupID.String(), "its direct conversation does not exist"}, ""
}

// check sets the outcome of a message: Added or Refused. It clears references to rows that do not exist.
func (b *messageBatch) check(m *Message) {
	place, refusal := m.RequiredPlace()
	if refusal == "" && !b.existing[referencedRow{place.Table, m.Place().ID()}] {
		refusal = place.Reason
	}
	if m.AuthorID != nil && b.existing[referencedRow{"erased", protocol.AnyID(*m.AuthorID)}] {
		refusal = ReasonErased
	}
	if refusal != "" {
		m.refuse(refusal)
		return
	}
	m.Outcome = Added
	clearUnknown(b, m, "author", &m.AuthorID, "its author was not imported: left empty")
	clearUnknown(b, m, "user", &m.PinnedBy, "who pinned it does not exist: left empty")
	clearUnknown(b, m, "user", &m.DeletedBy, "who deleted it does not exist: left empty")
	for s := range m.Spans {
		clearUnknown(b, m, "user", &m.Spans[s].UserID, "it mentions a user who does not exist: only the text stays")
		clearUnknown(b, m, "alias", &m.Spans[s].AliasID, "it mentions a group that does not exist: only the text stays")
		clearUnknown(b, m, "role", &m.Spans[s].RoleID, "it mentions a role that does not exist: only the text stays")
		if span := &m.Spans[s]; span.Type == protocol.SpanRole && span.RoleID == nil {
			span.Type = protocol.SpanPlaintext
		}
	}
	if m.ReplyToID != nil && *m.ReplyToID == m.ID {
		m.ReplyToID = nil
		m.recordChange("it replies to itself: it is an ordinary message")
	}
	b.setParent(m)
	accepted := possibleParent{ID: m.ID, Place: m.Place().ID()} // later messages of the batch may reply to m
	if m.ParentMessageID != nil {
		accepted.Parent = *m.ParentMessageID
	}
	b.parents[m.ID] = accepted
}

// setParent makes a reply refer to the first message of its thread, because threads have only one level. That message
// must have been accepted before, so replies cannot form a cycle.
func (b *messageBatch) setParent(m *Message) {
	if m.ParentMessageID == nil {
		return
	}
	parent, found := b.parents[*m.ParentMessageID]
	switch {
	case !found || parent.Place != m.Place().ID() || parent.ID == m.ID:
		m.ParentMessageID = nil
		m.recordChange("the message to which it replies does not exist there: it is outside of the thread now")
	case !parent.Parent.IsZero():
		m.ParentMessageID = parent.Parent.Ptr()
		m.recordChange("it replies to a reply: it is in the same thread now")
	}
}

// clearUnknown sets the field *id of m to nil if no row of this kind has that ID, and records the change for the report.
func clearUnknown[T any](b *messageBatch, m *Message, kind string, id **protocol.ID[T], change string) {
	if *id != nil && !b.existing[referencedRow{kind, protocol.AnyID(**id)}] {
		*id = nil
		m.recordChange(change)
	}
}
