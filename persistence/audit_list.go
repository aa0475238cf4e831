package persistence

import (
	"bytes"
	"context"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// AuditQuery selects a page of an audit log. Zero filters select all entries.
type AuditQuery struct {
	Community protocol.CommunityID // zero: the server's log
	Reader    protocol.Caller
	Grant     protocol.AuditGrant

	Actor, User *protocol.UserID
	Kinds       []string
	Token       string // from the previous page. For a malformed token the page is empty
	Limit       int
}

// args returns $1 to $6 of the queries below, and then the further ones.
func (q AuditQuery) args(further ...any) []any {
	return append([]any{q.Reader.UserID, q.Grant.Listed, q.Reader.Owner, q.Grant.Readable, q.Grant.ListsAll, q.Community}, further...)
}

// isHiddenEntry is an SQL condition about the entry e, with the arguments of AuditQuery.args. A channel's settings are
// for those who list it, and what happens inside is for its readers. The deletion of a private channel reveals nothing.
// An old or imported entry about a message can lack its channel, which then counts as private and deleted.
const isHiddenEntry = `(NOT $3::boolean AND CASE
	WHEN e.channel_id IS NULL AND NOT e.was_private
		THEN (SELECT true FROM category k WHERE k.id = e.target_id AND k.id <> ALL (coalesce($2::uuid[], '{}'))) IS NOT NULL
	WHEN e.channel_id = ANY ($4::uuid[]) THEN false
	WHEN split_part(e.kind, '.', 1) IN ('channel', 'forum', 'override') AND ($5::boolean OR e.channel_id = ANY ($2)) THEN false
	ELSE coalesce((SELECT true FROM channel c WHERE c.id = e.channel_id AND c.deleted_at IS NULL),
		e.was_private AND e.actor_id IS DISTINCT FROM $1::uuid) END)`

// mayReadLog is an SQL condition: the user $1 may read the log of the row's community_id.
var mayReadLog = hasPrivilege(protocol.ActionViewModerationLogs)

// auditColumns are those of a storedAuditEntry.
const auditColumns = `e.id, e.created_at, e.kind, e.source, e.actor_id, ` + isHiddenEntry + `, e.user_id, e.had_user AND e.user_id IS NULL,
	e.channel_id, e.target_id, e.target_name, e.reason, e.changes, (extract(epoch FROM e.created_at) * 1000000)::bigint`

// auditPage selects storedAuditEntry rows. The filter by user skips hidden entries, or it would reveal whom they are about.
func auditPage(inLog string) string {
	return query(`SELECT ` + auditColumns + ` FROM audit_entry e
		WHERE ` + inLog + ` AND ($7::uuid IS NULL OR e.actor_id = $7) AND ($8::uuid IS NULL OR e.user_id = $8 AND NOT ` + isHiddenEntry + `)
			AND ($9::text[] IS NULL OR e.kind = ANY ($9)) AND ($11::uuid IS NULL OR (e.created_at, e.id) < ($10::timestamptz, $11))
		ORDER BY e.created_at DESC, e.id DESC LIMIT $12`)
}

var (
	selectServerAudit    = auditPage("e.community_id IS NULL AND $6::uuid IS NULL")
	selectCommunityAudit = auditPage("e.community_id = $6")

	// planForArguments lets Postgres choose the index that fits the filters in use.
	planForArguments = query(`SELECT set_config('plan_cache_mode', 'force_custom_plan', true)`)

	// selectAuditNames returns the names of the things $7 in the log $6, or null for hidden ones. What no longer exists
	// has its last name in that log. See AuditQuery.args.
	selectAuditNames = query(`
		SELECT wanted.id, found.name FROM unnest($7::uuid[]) AS wanted (id) CROSS JOIN LATERAL (
			SELECT 1 AS rank, CASE WHEN $3 OR id = ANY ($2) THEN name END AS name FROM channel WHERE id = wanted.id AND deleted_at IS NULL
			UNION ALL SELECT 1, CASE WHEN $3 OR id = ANY ($2) THEN name END FROM category WHERE id = wanted.id
			UNION ALL SELECT 1, name FROM role WHERE id = wanted.id AND ($3 OR community_id = $6)
			UNION ALL SELECT 1, name FROM community WHERE id = wanted.id AND deleted_at IS NULL AND $3
			UNION ALL (SELECT 2, CASE WHEN NOT ` + isHiddenEntry + ` THEN e.target_name END FROM audit_entry e
				WHERE e.target_id = wanted.id AND e.target_name IS NOT NULL AND e.community_id IS NOT DISTINCT FROM $6
				ORDER BY e.created_at DESC LIMIT 1)
			ORDER BY 1 LIMIT 1) AS found`)
)

type storedAuditEntry struct {
	protocol.AuditEntry
	Microseconds int64 // CreatedAt in full precision
}

func (e *storedAuditEntry) token() string { return fmt.Sprintf("%d_%s", e.Microseconds, e.ID) }

func parseAuditToken(token string) (at time.Time, id protocol.AnyID, ok bool) {
	const timeBits = 58 // within the range of Postgres
	timeText, idText, _ := strings.Cut(token, "_")
	microseconds, errTime := strconv.ParseInt(timeText, 10, timeBits)
	id, errID := protocol.ParseID[protocol.AnyID](idText)
	return time.UnixMicro(microseconds), id, token == "" || errTime == nil && errID == nil
}

// AuditLog reads a page of an audit log, without what it says about channels that the reader can't see.
func (db *DB) AuditLog(ctx context.Context, q AuditQuery) (protocol.AuditLog, error) {
	log := protocol.AuditLog{Entries: []protocol.AuditEntry{}, Users: []protocol.PublicUser{}, Names: map[string]string{}}
	stored, err := db.auditEntries(ctx, q)
	if err != nil || len(stored) == 0 {
		return log, err
	}
	if len(stored) > q.Limit {
		stored = stored[:q.Limit]
		log.ContinuationToken = new(stored[q.Limit-1].token())
	}
	for i := range stored {
		e := stored[i].AuditEntry
		if e.Hidden {
			e = protocol.AuditEntry{
				ID: e.ID, CreatedAt: e.CreatedAt, Kind: e.Kind, Source: e.Source, ActorID: e.ActorID, Hidden: true, Changes: []protocol.AuditChange{},
			}
		}
		log.Entries = append(log.Entries, e)
	}
	err = db.addAuditNames(ctx, q, &log)
	return log, err
}

// auditEntries reads one entry more than the limit.
func (db *DB) auditEntries(ctx context.Context, q AuditQuery) (stored []storedAuditEntry, err error) {
	at, id, ok := parseAuditToken(q.Token)
	if !ok || q.Limit < 1 {
		return nil, nil
	}
	sql := selectCommunityAudit
	if q.Community.IsZero() {
		sql = selectServerAudit
	}
	b := &pgx.Batch{}
	b.Queue(planForArguments)
	queueList(b, &stored, scanStruct[storedAuditEntry], sql, q.args(q.Actor, q.User, q.Kinds, at, id, q.Limit+1)...)
	err = db.pool.SendBatch(ctx, b).Close()
	return stored, TranslateError(err, "read audit log")
}

var quotedID = regexp.MustCompile(`"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"`)

// addAuditNames adds the users and names for all IDs in the entries. It replaces those of hidden things in the changes.
func (db *DB) addAuditNames(ctx context.Context, q AuditQuery, log *protocol.AuditLog) error {
	var ids []protocol.UserID // or of anything else
	isListed := map[string]bool{}
	for _, quoted := range quotedID.FindAllString(string(encodeAuditValue(log.Entries)), -1) {
		if id, err := protocol.ParseID[protocol.UserID](strings.Trim(quoted, `"`)); err == nil && !isListed[quoted] {
			ids, isListed[quoted] = append(ids, id), true
		}
	}
	names, err := CollectMap[protocol.AnyID, *string](ctx, db.pool, selectAuditNames, q.args(ids)...)
	if err != nil {
		return TranslateError(err, "read names for the audit log")
	}
	for id, name := range names {
		if name != nil {
			log.Names[id.String()] = *name
		} else {
			hideInChanges(log.Entries, id)
		}
	}
	users, err := db.PublicUsers(ctx, ids)
	log.Users = append(log.Users, users...)
	return err
}

func hideInChanges(entries []protocol.AuditEntry, id protocol.AnyID) {
	hidden, zero := encodeAuditValue(id), encodeAuditValue(protocol.AnyID{})
	for i := range entries {
		for n := range entries[i].Changes {
			c := &entries[i].Changes[n]
			c.Before, c.After = bytes.ReplaceAll(c.Before, hidden, zero), bytes.ReplaceAll(c.After, hidden, zero)
		}
	}
}
