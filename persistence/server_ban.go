package persistence

import (
	"context"
	"errors"
	"slices"

	"github.com/google/uuid"
	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// The cleanup of a server ban is one act for each user, so that they can be restored separately. What it removes in channels
// goes to the trash of their communities. The rest goes to an item of the kind SERVER_BAN, whose ID is the act's:
// see cleanup_profile.go and cleanup_dm.go.

// serverBanItems ends a query for the restorable items of the user u. During a ban, those of earlier bans don't count.
const serverBanItems = `FROM trash_item ban WHERE ban.user_id = u.id AND ban.kind = 'SERVER_BAN' AND ban.kept_until IS NOT NULL
	AND ban.deleted_at >= coalesce(u.banned_at, '-infinity')`

var (
	// setBan bans the account $1 at the time $3, by the user $4. If $2 is false, it unbans, unless the account is being deleted.
	// A second ban changes only the reason $5, if it has one.
	setBan = query(`
		UPDATE app_user u SET banned = $2 OR leaving_at IS NOT NULL OR erasing_at IS NOT NULL,
			banned_at = CASE WHEN $2 AND banned THEN banned_at WHEN $2 THEN $3::timestamptz END,
			banned_by = CASE WHEN $2 AND banned THEN banned_by WHEN $2 THEN $4::uuid END,
			ban_reason = CASE WHEN $2 THEN coalesce(nullif($5::text, ''), CASE WHEN banned THEN ban_reason END) END
		WHERE u.id = $1
		RETURNING ` + adminUserColumns)

	lockAccountForBan = query(`SELECT role, banned FROM app_user WHERE id = $1 FOR NO KEY UPDATE`)

	// putServerBanItem runs before each addition to the item, which is purged at once if the trash is turned off.
	putServerBanItem = query(`
		INSERT INTO trash_item (id, act_id, kind, target_id, user_id, deleter_id, deleted_at, kept_until, by_server_staff)
		SELECT act_id, act_id, 'SERVER_BAN', user_id, user_id, moderator_id, created_at, created_at + ` + trashPeriod + `, true
		FROM cleanup WHERE act_id = $1 AND community_id IS NULL ON CONFLICT DO NOTHING`)

	// lockServerCleanup makes an unban wait for a step of the cleanup.
	lockServerCleanup = query(`SELECT user_id, sent_before = 'infinity' FROM cleanup WHERE act_id = $1 AND community_id IS NULL FOR SHARE`)

	stopServerCleanups = query(`DELETE FROM cleanup WHERE user_id = $1 AND community_id IS NULL`)

	actsOfServerBan = `ARRAY (SELECT ban.id FROM app_user u, LATERAL (SELECT ban.id ` + serverBanItems + `) AS ban WHERE u.id = $1)`

	// restoreServerBan leaves out deleted channels. Their items stay in the trash of their community.
	restoreServerBan = query(`
		UPDATE trash_item i SET restoring = true WHERE i.act_id = ANY (` + actsOfServerBan + `) AND i.kept_until IS NOT NULL
			AND NOT EXISTS (SELECT FROM channel c WHERE c.id = i.channel_id AND c.deleted_at IS NOT NULL)`)

	selectItemWithProfile = query(`
		SELECT ban.id FROM app_user u, LATERAL (SELECT ban.id, ban.deleted_at ` + serverBanItems + `
			AND EXISTS (SELECT FROM trash_row WHERE item_id = ban.id AND source = 'profile' AND NOT content ? 'unbanned')) AS ban
		WHERE u.id = $1 AND NOT u.banned ORDER BY ban.deleted_at DESC LIMIT 1`)

	selectRestoringItemsOfBan = query(`
		SELECT id, channel_id, user_id FROM trash_item WHERE restoring AND act_id = ANY (` + actsOfServerBan + `)
		ORDER BY channel_id NULLS FIRST LIMIT $2`)

	// closeReportsOfBanned leaves open what the users have asked of the staff, alerts about their own moderation, and
	// reports of illegal content, whose files may have to be quarantined.
	closeReportsOfBanned = query(`
		UPDATE report r SET status = 'resolved', closed_by = $1, updated_at = $3
		WHERE r.user_id = ANY ($2) AND r.status = 'open' AND r.kind IN ('message', 'user', 'contacts')
			AND NOT EXISTS (SELECT FROM report_complaint c WHERE c.report_id = r.id AND c.category = 'illegal')
			AND (r.kind = 'contacts' OR ` + seesOnServer("$1") + `) AND $1 IN (` + serverAdmins + `) RETURNING r.id`)

	// exportServerBans has what the cleanups of server bans keep of the user $1, outside of channels.
	exportServerBans = query(`
		SELECT json_build_object('kind', own.kind, 'text', own.text, 'removedAt', ` + iso("i.deleted_at") + `)
		FROM trash_item i JOIN trash_row kept ON kept.item_id = i.id, LATERAL (
			SELECT field, kept.content ->> source FROM (VALUES
				('displayName', 'display_name'), ('bio', 'bio'), ('status', 'status'), ('nickname', 'nickname')) AS f (field, source)
			UNION ALL SELECT 'directMessage', ` + trashedText + ` FROM message m, (SELECT '' AS part, NULL::json AS saved) AS t
			WHERE kept.source = 'direct_message_group' AND m.direct_message_group_id = (kept.content ->> 'group_id')::uuid
				AND m.author_id = $1 AND m.deleted_at IS NULL
		) AS own (kind, text) WHERE i.user_id = $1 AND i.kind = 'SERVER_BAN' AND own.text IS NOT NULL ORDER BY i.deleted_at, own.kind`)
)

var (
	errBanSelf  = protocol.Forbidden(protocol.ReasonTargetIsSelf, "Cannot ban yourself")
	errBanOwner = protocol.Forbidden(protocol.ReasonTargetIsOwner, "Cannot ban an instance owner")
)

// AccountBan describes the ban of an account, or the end of its ban.
type AccountBan struct {
	User   protocol.UserID
	By     protocol.UserID // the administrator
	Banned bool            // false: the ban ends
	At     protocol.Instant

	Reason       *string
	CleanupSince protocol.Instant // 0: the ban has no cleanup
	Restores     bool             // what the cleanups of the ending ban have removed
}

// storedBan is the result of AccountBan.store.
type storedBan struct {
	user      protocol.AdminUser
	wasBanned bool
	ownerless []string // names of the communities that have lost their owner
}

// SetAccountBan bans an account and ends all its logins, or ends its ban. It returns the account as administrators see
// it. It returns Forbidden for the administrator's own account, and for the ban of an instance owner.
func (db *DB) SetAccountBan(ctx context.Context, lease Lease, ban AccountBan) (protocol.AdminUser, error) {
	var stored storedBan
	err := db.fencedTx(ctx, lease, "ban account", func(tx pgx.Tx) (err error) {
		record := AuditOf(ctx)
		if stored, err = ban.store(ctx, tx, actOfBan(record, ban.User)); err != nil {
			return err
		}
		// The comparison of the account before and after would find no change.
		if record != nil && stored.wasBanned == ban.Banned && ban.hasDetails() {
			return storeAudit(ctx, tx, record)
		}
		return nil
	})
	if err == nil {
		db.emailOwnerLoss(ctx, stored.ownerless)
	}
	return stored.user, err
}

// BanAccounts applies a ban to several users in one transaction, and closes the entries about them that its administrator
// sees in the server's queue. It skips the users whom SetAccountBan refuses. Each user gets their own entry in the audit log.
func (db *DB) BanAccounts(ctx context.Context, lease Lease, ban AccountBan,
	users []protocol.UserID) (banned []protocol.UserID, closed protocol.AnnounceReports, err error) {
	var ownerless []string
	err = db.fencedTx(ctx, lease, "ban accounts", func(tx pgx.Tx) (err error) {
		record := AuditOf(ctx)
		var entries []*protocol.AuditRecord
		for _, ban.User = range users {
			act := actOfBan(record, ban.User)
			stored, err := ban.store(ctx, tx, act)
			if errors.Is(err, errNoUser) || errors.Is(err, errBanSelf) || errors.Is(err, errBanOwner) {
				continue
			} else if err != nil {
				return err
			}
			banned = append(banned, ban.User)
			ownerless = append(ownerless, stored.ownerless...)
			if record != nil && (!stored.wasBanned || ban.hasDetails()) {
				entry := *record
				entry.ID, entry.Kind, entry.User = act, protocol.UserBan.Name, ban.User
				entry.Values = append(slices.Clone(record.Values),
					protocol.AuditValue{Field: "banned", Before: stored.wasBanned, After: true})
				entries = append(entries, &entry)
			}
		}
		record.Add("itemCount", nil, len(banned))
		if closed.Changed, err = Collect(ctx, tx, pgx.RowTo[protocol.AnyID], closeReportsOfBanned, ban.By, banned, ban.At); err != nil {
			return err
		}
		return storeAudit(ctx, tx, entries...)
	})
	if err == nil {
		db.emailOwnerLoss(ctx, ownerless)
	}
	return banned, closed, err
}

// actOfBan returns the same ID for all repetitions of a command.
func actOfBan(record *protocol.AuditRecord, user protocol.UserID) protocol.AnyID {
	if record == nil {
		return protocol.NewID[protocol.AnyID]()
	}
	return protocol.AnyID(uuid.NewSHA1(uuid.UUID(record.ID), user[:]))
}

func (ban AccountBan) hasDetails() bool {
	return protocol.ValueOr(ban.Reason, "") != "" || ban.CleanupSince != 0 || ban.Restores
}

func (ban AccountBan) store(ctx context.Context, tx pgx.Tx, act protocol.AnyID) (stored storedBan, err error) {
	var role string
	err = tx.QueryRow(ctx, lockAccountForBan, ban.User).Scan(&role, &stored.wasBanned)
	switch {
	case err != nil:
		return stored, replaceNoRows(err, errNoUser)
	case ban.User == ban.By:
		return stored, errBanSelf
	case ban.Banned && role == protocol.RoleOwner:
		return stored, errBanOwner
	}
	b := &pgx.Batch{}
	switch {
	case ban.Banned:
		if stored.ownerless, err = recordOwnerLoss(ctx, tx, ban.User); err != nil {
			return stored, err
		}
		keepNone := protocol.SessionID{}
		if _, err := endSessionsExcept(ctx, tx, ban.User, keepNone, ban.At); err != nil {
			return stored, err
		}
		b.Queue(forgetRegistration, ban.User)
		if ban.CleanupSince != 0 { // without the reason, which isn't for the moderators of communities
			b.Queue(insertCleanup, act, []protocol.UserID{ban.User}, nil, nil, ban.By, nil, ban.At, ban.CleanupSince)
			b.Queue(putServerBanItem, act)
		}
	case ban.Restores:
		b.Queue(stopServerCleanups, ban.User)
		b.Queue(restoreServerBan, ban.User)
	default:
		b.Queue(limitCleanups, nil, ban.User, ban.At)
	}
	scanUser := func(row pgx.Row) error { return row.Scan(fieldPointers(&stored.user)...) }
	b.Queue(setBan, ban.User, ban.Banned, ban.At, ban.By, ban.Reason).QueryRow(scanUser)
	err = tx.SendBatch(ctx, b).Close()
	return stored, err
}

// beginServerCleanupStep returns the user of a server ban's cleanup, or pgx.ErrNoRows if it has ended.
func beginServerCleanupStep(ctx context.Context, tx pgx.Tx, act protocol.AnyID) (user protocol.UserID, isBanned bool, err error) {
	if err = tx.QueryRow(ctx, lockServerCleanup, act).Scan(&user, &isBanned); err == nil {
		_, err = tx.Exec(ctx, putServerBanItem, act)
	}
	return user, isBanned, err
}

// RestoringItemsOfBan lists up to limit items that are coming back because a user was unbanned.
func (db *DB) RestoringItemsOfBan(ctx context.Context, user protocol.UserID, limit int) ([]RestoringItem, error) {
	return listRows(ctx, db, "list the items of a server ban", scanStruct[RestoringItem], selectRestoringItemsOfBan, user, limit)
}

// ItemWithProfile returns the newest item that has the profile of an unbanned user, or zero.
func (db *DB) ItemWithProfile(ctx context.Context, user protocol.UserID) (protocol.AnyID, error) {
	return readRowOrZero(ctx, db, "find a profile in the trash", pgx.RowTo[protocol.AnyID], selectItemWithProfile, user)
}

// FinishRestoringBan deletes the item of a server ban when its profile and groups are back.
func (db *DB) FinishRestoringBan(ctx context.Context, item protocol.AnyID) error {
	return db.exec(ctx, "finish restoring after a server ban", deleteTrashItem, item)
}
