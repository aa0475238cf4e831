package persistence

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// AuditRow stores an entry of an audit log. Use NewAuditRow to create one.
type AuditRow struct {
	ID           protocol.AnyID
	Community    protocol.CommunityID
	Kind, Source string
	Actor, User  protocol.UserID
	Channel      protocol.ChannelID
	Target       protocol.AnyID
	TargetName   string
	Reason       string
	Changes      json.RawMessage
}

// insertAudit drops the entries of a community that no longer exists, so that they don't end up in the server's log.
var insertAudit = newStatement(Statement{
	Name: "insert audit log",
	SQL: `
	INSERT INTO audit_entry (id, community_id, kind, source, actor_id, user_id, had_user, channel_id, was_private,
		target_id, target_name, reason, changes)
	SELECT n.id, co.id, n.kind, n.source, (SELECT u.id FROM app_user u WHERE u.id = n.actor_id FOR KEY SHARE),
		(SELECT u.id FROM app_user u WHERE u.id = n.user_id FOR KEY SHARE), n.user_id IS NOT NULL,
		n.channel_id, coalesce(c.is_private, n.channel_id IS NOT NULL),
		n.target_id, nullif(n.target_name, ''), nullif(n.reason, ''), n.changes::jsonb
	FROM unnest($1::uuid[], $2::uuid[], $3::text[], $4::text[], $5::uuid[], $6::uuid[], $7::uuid[], $8::uuid[], $9::text[], $10::text[], $11::json[])
		AS n (id, community_id, kind, source, actor_id, user_id, channel_id, target_id, target_name, reason, changes)
	LEFT JOIN channel c ON c.id = n.channel_id
	LEFT JOIN community co ON co.id = coalesce(n.community_id, c.community_id)
	WHERE co.id IS NOT NULL OR num_nonnulls(n.community_id, n.channel_id) = 0
	ON CONFLICT (id) DO NOTHING`,
})

// Statement implements Row.
func (*AuditRow) Statement() *Statement { return insertAudit }

// NewAuditRow returns the row of a record. It ignores the record's Subject.
func NewAuditRow(r *protocol.AuditRecord) *AuditRow { return newAuditRow(r, "", nil) }

func newAuditRow(r *protocol.AuditRecord, targetName string, ofSubject []protocol.AuditChange) *AuditRow {
	changes := append([]protocol.AuditChange{}, ofSubject...)
	for _, v := range r.Values {
		if v.Before == nil && v.After == false { // a request that switches something off, which diffValues takes for no value
			changes = append(changes, protocol.AuditChange{Field: v.Field, After: encodeAuditValue(false)})
		}
		changes = append(changes, diffValues(protocol.AuditChange{Field: v.Field}, asJSONValue(v.Before), asJSONValue(v.After))...)
	}
	return &AuditRow{
		ID: cmp.Or(r.ID, protocol.NewID[protocol.AnyID]()), Community: r.Community, Kind: r.Kind,
		Source: string(cmp.Or(r.Source, protocol.AuditByUser)), Actor: r.Actor, User: r.User, Channel: r.Channel,
		Target: r.Target, TargetName: targetName, Reason: protocol.CleanAuditReason(r.Reason), Changes: encodeAuditValue(changes),
	}
}

type auditKey struct{}

// WithAudit returns a context that makes DB.Fenced and DB.InTx store a record in their transaction. If several
// transactions use the context, the first one that has something to record does.
func WithAudit(ctx context.Context, r *protocol.AuditRecord) context.Context {
	r.ID = cmp.Or(r.ID, protocol.NewID[protocol.AnyID]())
	return context.WithValue(ctx, auditKey{}, r)
}

// AuditOf returns the record from WithAudit, or nil.
func AuditOf(ctx context.Context) *protocol.AuditRecord {
	r, _ := ctx.Value(auditKey{}).(*protocol.AuditRecord)
	return r
}

// actOf returns the ID of the act that a context records. Everything that the act causes carries it.
func actOf(ctx context.Context) protocol.AnyID {
	if record := AuditOf(ctx); record != nil {
		return record.ID
	}
	return protocol.NewID[protocol.AnyID]()
}

// insertActParts skips users who are banned permanently, so that repeating a ban logs nothing. It must run before putBans.
var insertActParts = query(`
	INSERT INTO audit_entry (id, act_id, community_id, kind, source, actor_id, user_id, had_user, reason, changes)
	SELECT gen_random_uuid(), $1, $2, $3, 'USER', $4, target, true, nullif($6, ''), $7::json FROM unnest($5::uuid[]) AS target
	WHERE NOT EXISTS (SELECT FROM community_ban WHERE community_id = $2 AND user_id = target AND active AND expires_at IS NULL)`)

// queueActParts logs r for each of the users whom an act affects, if its own entry doesn't name them. They are undone with the act.
func queueActParts(ctx context.Context, b *pgx.Batch, r *protocol.AuditRecord, users []protocol.UserID) {
	row := NewAuditRow(r)
	b.Queue(insertActParts, actOf(ctx), r.Community, r.Kind, r.Actor, users, row.Reason, row.Changes)
}

// audited runs change, and stores a record of it in the same transaction. r may be nil.
func audited(ctx context.Context, tx pgx.Tx, r *protocol.AuditRecord, change func(pgx.Tx) error) error {
	if r == nil {
		return change(tx)
	}
	before, err := readAuditSubject(ctx, tx, r)
	if err != nil {
		return err
	}
	if err := change(tx); err != nil {
		return err
	}
	after, err := readAuditSubject(ctx, tx, r)
	if err != nil {
		return err
	}
	changes := diffValues(protocol.AuditChange{}, before, after)
	if err := recordHandover(ctx, tx, r, changes); err != nil {
		return err
	}
	if isUnchanged := r.Subject != "" && len(changes) == 0; isUnchanged || r.IsSkipped {
		return nil
	}
	name, _ := cmp.Or(after["name"], before["name"]).(string)
	return storeAuditRows(ctx, tx, newAuditRow(r, name, changes))
}

// StoreAudit stores the record of something that has no transaction.
func (db *DB) StoreAudit(ctx context.Context, r *protocol.AuditRecord) error {
	return TranslateError(storeAudit(ctx, db.pool, r), "log "+r.Kind)
}

// storeAudit stores records with one statement. It ignores their Subject.
func storeAudit(ctx context.Context, q querier, records ...*protocol.AuditRecord) error {
	var rows []*AuditRow
	for _, r := range records {
		if !r.IsSkipped {
			rows = append(rows, NewAuditRow(r))
		}
	}
	return storeAuditRows(ctx, q, rows...)
}

func storeAuditRows(ctx context.Context, q querier, rows ...*AuditRow) error {
	if len(rows) == 0 {
		return nil
	}
	if _, err := q.Exec(ctx, insertAudit.SQL, Columns(rows)...); err != nil {
		return fmt.Errorf("write to the audit log: %w", err)
	}
	return nil
}
