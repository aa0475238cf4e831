package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// mayRestore returns an SQL condition on the deleted community c.
func mayRestore(user, isInstanceOwner string) string {
	return `(` + isInstanceOwner + `::boolean OR c.owner_id = ` + user + ` AND NOT c.removed_by_server AND NOT ` + lacksFactor(user) + `)`
}

// releaseCommunities returns a statement that leaves the deleted communities c that match a condition to PurgeDeleted, with
// all their channels.
func releaseCommunities(condition string) string {
	return query(`
		WITH released AS (UPDATE community c SET kept_until = NULL WHERE c.deleted_at IS NOT NULL AND ` + condition + ` RETURNING id)
		UPDATE channel c SET kept_until = NULL FROM released r WHERE c.community_id = r.id`)
}

var (
	trashCommunity = query(`
		UPDATE community SET deleted_at = $2, kept_until = ` + endOfTrashPeriod + `, removed_by_server = $3, deleter_id = $4
		WHERE id = $1 RETURNING name, (SELECT u.id FROM app_user u WHERE u.id = owner_id AND NOT (u.banned OR u.placeholder OR $3)),
			kept_until IS NOT NULL`)

	trashChannelsOfCommunity = query(`
		UPDATE channel SET deleted_at = $2, kept_until = 'infinity', ` + endPublication + ` WHERE community_id = $1 AND deleted_at IS NULL`)

	releaseUnlessKept = releaseCommunities(`c.id = $1 AND c.kept_until IS NULL`)
	releaseCommunity  = releaseCommunities(`c.id = $1`)

	deleteVisitorInvites = query(`
		DELETE FROM instance_invite WHERE id IN (SELECT (publication ->> 'inviteId')::uuid FROM channel WHERE community_id = $1)`)

	removeFromInvites = query(`
		WITH removed AS (DELETE FROM instance_invite_default_community WHERE community_id = $1 RETURNING invite_id)
		UPDATE community SET former_invites = ARRAY (SELECT invite_id FROM removed) WHERE id = $1`)

	restoreInvites = query(`
		INSERT INTO instance_invite_default_community (id, invite_id, community_id)
		SELECT gen_random_uuid(), i.id, c.id FROM community c JOIN instance_invite i ON i.id = ANY (c.former_invites) WHERE c.id = $1
		ON CONFLICT DO NOTHING`)

	selectAliasGroupIDs = query(`SELECT id FROM alias_group WHERE community_id = $1`)

	selectLiveOrTrashedCommunity = query(`SELECT c.id FROM community c WHERE c.id = $1 AND ` + isLiveOrTrashed)
	selectTrashedCommunities     = selectTrashPage("community", mayRestore("$3", "$4"))

	lockTrashedCommunity = query(`
		SELECT FROM community c WHERE c.id = $1 AND c.kept_until IS NOT NULL AND ` + mayRestore("$2", "$3") + ` FOR NO KEY UPDATE`)

	// restoreCommunity tries as many names as there are communities, so one is free.
	restoreCommunity = query(`
		UPDATE community c SET deleted_at = NULL, kept_until = NULL, removed_by_server = false,
			former_invites = NULL, deleter_id = NULL, name = (
			SELECT free.name FROM generate_series(1, (SELECT count(*) FROM community)) AS n,
				LATERAL (SELECT CASE n WHEN 1 THEN c.name ELSE left(c.name, 99 - length(n::text)) || ' ' || n END) AS free (name)
			WHERE NOT EXISTS (SELECT FROM community o WHERE o.name = free.name AND o.deleted_at IS NULL) ORDER BY n LIMIT 1)
		WHERE c.id = $1`)

	restoreChannelsOfCommunity = query(`
		UPDATE channel SET deleted_at = NULL, kept_until = NULL WHERE community_id = $1 AND kept_until = 'infinity'`)
)

// CommunityDeletion describes a community that goes to the trash.
type CommunityDeletion struct {
	ID       protocol.CommunityID
	Channels []protocol.ChannelID
	By       protocol.Caller
	ByServer bool // the server's staff have decided it, so the community's owner can't undo it
	At       protocol.Instant
}

// DeleteCommunity moves a community with its channels to the trash. It returns the alias groups of the
// community, because the members' sockets are still subscribed to their topics.
func (db *DB) DeleteCommunity(ctx context.Context, lease Lease, d CommunityDeletion) (aliases []protocol.AliasGroupID, err error) {
	b := &pgx.Batch{}
	var trashed struct {
		Name     string
		Restorer protocol.UserID // zero: only the server's owners can restore it
		IsKept   bool
	}
	queueRowOrZero(b, &trashed, trashCommunity, d.ID, d.At, d.ByServer, d.By.UserID)
	queueInOwnLog(b, d.ID, protocol.CommunityDelete.Name, d.By)
	queueCommunityDeletion(b, d.ID, d.Channels, d.At)
	queueList(b, &aliases, pgx.RowTo[protocol.AliasGroupID], selectAliasGroupIDs, d.ID)
	err = db.fencedBatch(ctx, lease, "delete community", b)
	switch {
	case err != nil, !trashed.IsKept, d.By.Owner, d.By.UserID == trashed.Restorer:
	case trashed.Restorer.IsZero():
		if err := db.EmailOwners(ctx, EmailCommunityDeleted, trashed.Name); err != nil {
			db.log.Warn("the server's owners get no email about a deleted community", "community", d.ID, "error", err)
		}
	default:
		db.QueueSecurityNotice(ctx, trashed.Restorer, EmailCommunityDeleted, trashed.Name)
	}
	return aliases, err
}

// queueCommunityDeletion must follow trashCommunity.
func queueCommunityDeletion(b *pgx.Batch, id protocol.CommunityID, channels []protocol.ChannelID, at protocol.Instant) {
	b.Queue(deleteVisitorInvites, id)
	b.Queue(trashChannelsOfCommunity, id, at)
	b.Queue(releaseUnlessKept, id)
	b.Queue(orphanForwardsFrom, channels)
	b.Queue(removeFromInvites, id) // invites to the instance no longer add users to this community
}

// queueInOwnLog repeats an entry of the server's audit log, which the owner of a community can't read.
func queueInOwnLog(b *pgx.Batch, id protocol.CommunityID, kind string, by protocol.Caller) {
	record := protocol.NewAuditRecord(kind, by)
	record.Community = id
	b.Queue(insertAudit.SQL, Columns([]*AuditRow{NewAuditRow(record)})...)
}

// CheckLiveOrTrashed returns protocol.ErrNotInTrash unless a community exists or can be restored.
func (db *DB) CheckLiveOrTrashed(ctx context.Context, id protocol.CommunityID) error {
	_, err := readRowOrError(ctx, db, "look for community "+id.String(), protocol.ErrNotInTrash,
		pgx.RowTo[protocol.CommunityID], selectLiveOrTrashedCommunity, id)
	return err
}

// TrashedCommunities lists the communities that the caller may restore.
func (db *DB) TrashedCommunities(ctx context.Context, caller protocol.Caller, token string) (protocol.TrashPage, error) {
	return db.trashPage(ctx, selectTrashedCommunities, token, caller.UserID, caller.Owner)
}

// RestoreCommunity takes a community out of the trash, with the channels that it had at its deletion.
func (db *DB) RestoreCommunity(ctx context.Context, lease Lease, id protocol.CommunityID, caller protocol.Caller,
	now protocol.Instant) (rows CommunityRows, err error) {
	b := &pgx.Batch{}
	b.Queue(restoreInvites, id)
	b.Queue(restoreCommunity, id)
	b.Queue(restoreChannelsOfCommunity, id)
	queueInOwnLog(b, id, protocol.CommunityRestore.Name, caller)
	rows.queue(b, id, now)
	err = db.changeTrashedCommunity(ctx, lease, id, caller, b)
	return rows, err
}

// PurgeCommunity leaves a community in the trash to PurgeDeleted.
func (db *DB) PurgeCommunity(ctx context.Context, lease Lease, id protocol.CommunityID, caller protocol.Caller) error {
	b := &pgx.Batch{}
	b.Queue(releaseCommunity, id)
	return db.changeTrashedCommunity(ctx, lease, id, caller, b)
}

// changeTrashedCommunity runs a batch if the community is among the caller's TrashedCommunities.
func (db *DB) changeTrashedCommunity(ctx context.Context, lease Lease, id protocol.CommunityID, by protocol.Caller, b *pgx.Batch) error {
	refusal := protocol.ErrForbidden
	if by.Owner {
		refusal = protocol.ErrNotInTrash
	}
	return db.fencedTx(ctx, lease, "change deleted community", func(tx pgx.Tx) error {
		if err := execExpectingChange(ctx, tx, refusal, lockTrashedCommunity, id, by.UserID, by.Owner); err != nil {
			return err
		}
		return tx.SendBatch(ctx, b).Close()
	})
}
