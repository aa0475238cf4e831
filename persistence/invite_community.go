package persistence

import (
	"context"
	"strconv"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// shortenedCode is an SQL expression: see protocol.ShownInviteCode.
func shortenedCode(code string) string {
	return `(left(` + code + `, ` + strconv.Itoa(protocol.ShownInviteCode) + `) || '…')`
}

// SQL about the invites i to the community $1.
const (
	communityInvites = `instance_invite i JOIN instance_invite_default_community here ON here.invite_id = i.id AND here.community_id = $1`
	leadsElsewhere   = `EXISTS (SELECT FROM instance_invite_default_community d WHERE d.invite_id = i.id AND d.community_id <> $1)`
)

var (
	// selectAllInvites has the columns of scanInvite, for the viewer $2, who is an instance owner if $3. The search $4 must
	// not match longer prefixes, which would reveal a shortened code character by character.
	selectAllInvites = query(`
		SELECT i.id, CASE WHEN $3 OR i.created_by = $2 OR i.code = $4 OR NOT (` + leadsElsewhere + ` OR ` + invitesToInstance + `) THEN i.code
				ELSE ` + shortenedCode("i.code") + ` END,
			i.created_by, i.max_uses, i.uses, i.valid_until, i.created_at, i.disabled OR NOT ` + creatorMayStillInvite + `,
			json_build_array(json_build_object('id', i.entry_id, 'inviteId', i.id, 'communityId', $1::uuid)),
			'[]'::json, i.username, i.display_name, ` + accountsPerDay + `
		FROM (
			SELECT i.*, here.id AS entry_id, maker.username, maker.display_name
			FROM ` + communityInvites + ` LEFT JOIN app_user maker ON maker.id = i.created_by
			WHERE (i.created_at, i.id) < (coalesce($7, 'infinity'::timestamptz), $8::uuid)
				AND ($4::text IN ('', i.code, i.id::text) OR ` + shortenedCode("i.code") + ` IN ($4, $4 || '…')
					OR strpos(lower(concat_ws(' ', maker.username, maker.display_name)), lower($4)) > 0)
			ORDER BY i.created_at DESC, i.id DESC OFFSET 0 -- sorts first, so that only one page of creators is checked
		) AS i
		WHERE NOT $5 OR NOT i.disabled AND (i.valid_until IS NULL OR i.valid_until >= $6) AND ` + creatorMayStillInvite + `
		ORDER BY i.created_at DESC, i.id DESC LIMIT $9`)

	lockCommunityInvite = query(`
		SELECT i.id, i.code, i.created_by, ` + leadsElsewhere + ` FROM ` + communityInvites + ` WHERE i.id = $2 OR i.code = $3 FOR UPDATE OF i`)

	deleteInviteCommunity = query(`DELETE FROM instance_invite_default_community WHERE community_id = $1 AND invite_id = $2`)
)

// AllInvites reads a page of the invites to a community.
func (db *DB) AllInvites(ctx context.Context, viewer protocol.Caller, req protocol.ListAllInvites, now protocol.Instant) (protocol.InvitePage, error) {
	limit, before := min(req.Limit, protocol.MaxInvitePage), protocol.ParseMemberCursor(req.ContinuationToken) // also a time and an ID
	list, err := listRows(ctx, db, "list invites of community", scanInvite, selectAllInvites,
		req.CommunityID, viewer.UserID, viewer.Owner, req.Search, req.Status != "", now, before.JoinedAt, zeroNotNull(before.ID), limit+1)
	if len(list) <= limit {
		return protocol.InvitePage{Invites: list}, err
	}
	next := protocol.MemberCursor{JoinedAt: list[limit-1].CreatedAt, ID: protocol.AnyID(list[limit-1].ID)}
	return protocol.InvitePage{Invites: list[:limit], ContinuationToken: next.String()}, err
}

// InviteDeletion names an invite to a community by its ID or its code.
type InviteDeletion struct {
	Community protocol.CommunityID
	ID        protocol.InviteID
	Code      string
	By        protocol.UserID
	IsManager bool
	At        protocol.Instant
}

// DeleteCommunityInvite deletes an invite for its creator or a manager, who has no say over its other communities.
// The trash keeps what a manager deletes, unless it leads to other communities too.
func (db *DB) DeleteCommunityInvite(ctx context.Context, lease Lease, d InviteDeletion) error {
	return db.fencedTx(ctx, lease, "delete invite", func(tx pgx.Tx) error {
		var creator protocol.UserID
		var isShared bool
		err := tx.QueryRow(ctx, lockCommunityInvite, d.Community, d.ID, d.Code).Scan(&d.ID, &d.Code, &creator, &isShared)
		switch {
		case err != nil:
			return replaceNoRows(err, errInviteNotFound)
		case creator != d.By && !d.IsManager:
			return errInviteNotOwned
		case creator != d.By && isShared:
			_, err = tx.Exec(ctx, deleteInviteCommunity, d.Community, d.ID)
		case isShared || !d.IsManager:
			_, err = tx.Exec(ctx, deleteInvite, d.Code)
		default:
			b, item := &pgx.Batch{}, NewTrashItem(AuditOf(ctx), protocol.TrashedInvite, d.Community, d.At)
			item.Target, item.By = protocol.AnyID(d.ID), d.By
			queueTrashObject(b, item)
			err = tx.SendBatch(ctx, b).Close()
		}
		return err
	})
}
