package persistence

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectHasUnsettled = query(`SELECT EXISTS (SELECT FROM trash_account WHERE decision IS NOT NULL)`)

	// selectUnsettled waits for the end of each deletion. Those who can't log in yet come first, and people before their bots.
	selectUnsettled = query(`
		SELECT id, decision = 'restore', erases_messages, is_back FROM trash_account c
		WHERE decision IS NOT NULL AND (is_back OR NOT EXISTS (SELECT FROM app_user WHERE id = c.id)
			AND NOT EXISTS (SELECT FROM gone_user WHERE user_id = c.id))
		ORDER BY is_back, bot_owner_id IS NOT NULL, deleted_at DESC LIMIT 100`)

	markAccountBack = query(`
		UPDATE trash_account c SET is_back = true WHERE id = $1 AND NOT is_back AND (decision = 'purge' OR ` + hasItsOwner + `)`)

	// prepareRestoration runs before the rows come back.
	prepareRestoration = []string{
		// A trigger counts the bytes as the files come back.
		query(`
			UPDATE trash_row SET content = content || '{"storage_used_bytes": 0, "still_online": false}'
				|| CASE WHEN EXISTS (SELECT FROM app_user WHERE email COLLATE "C" = content ->> 'email')
					THEN '{"email": null, "folded_name": null}'::jsonb ELSE '{}' END
				|| CASE WHEN EXISTS (SELECT FROM app_user WHERE username COLLATE "C" = content ->> 'username')
						OR EXISTS (SELECT FROM former_username WHERE username = lower(content ->> 'username') AND expires_at > now())
					THEN jsonb_build_object('folded_name', NULL,
						'username', left(content ->> 'username', 23) || '-' || left(gen_random_uuid()::text, 8)) ELSE '{}' END
			WHERE item_id = $1 AND source = 'app_user'`),
		// A friendship or block with another account in the trash waits for that one.
		query(`
			UPDATE trash_row t SET item_id = other.id FROM trash_account other
			WHERE t.item_id = $1 AND t.source IN ('friendship', 'user_block') AND NOT other.is_back AND other.id = ANY (ARRAY[
				content ->> 'user_a_id', content ->> 'user_b_id', content ->> 'blocker_id', content ->> 'blocked_id']::uuid[])`),
		query(`
			UPDATE import_row i SET foreign_id = t.content ->> 'foreign_id' FROM trash_row t
			WHERE t.item_id = $1 AND t.source = 'import_row' AND i.kind = 'app_user' AND i.id = (t.content ->> 'id')::uuid`),
		// A probation starts over, because no owner could see it meanwhile.
		query(`UPDATE trash_row SET content = content - 'started_at' WHERE item_id = $1 AND source = 'probation'`),
		query(`
			DELETE FROM deleted_account WHERE id = ANY ($1::uuid || ARRAY (
				SELECT (content ->> 'id')::uuid FROM trash_row WHERE item_id = $1 AND source = 'former_username'))`),
		restoreTrashFiles,
	}

	// prepareErasure adds a nameless account, from which the job for erasures finds the messages.
	prepareErasure = []string{
		query(`
			INSERT INTO app_user (id, username, password_hash, banned, banned_at, erasing_at)
			VALUES ($1, replace(gen_random_uuid()::text, '-', ''), '', true, now(), now())`),
		recordErasedAuthor,
	}

	selectTraceSources = query(`
		SELECT s FROM unnest($2::text[]) AS s WHERE (SELECT true FROM trash_row WHERE item_id = $1 AND source = s LIMIT 1)`)

	// forgetTrashedAccounts deletes the item of a restored account at once, because its next deletion needs the same ID.
	forgetTrashedAccounts = query(`
		WITH gone AS (DELETE FROM trash_account WHERE id = ANY ($1) AND (is_back OR NOT erases_messages) RETURNING id, decision, groups),
		restored AS (DELETE FROM trash_item WHERE id IN (SELECT id FROM gone WHERE decision = 'restore')),
		purged AS (UPDATE trash_item SET kept_until = NULL WHERE id IN (SELECT id FROM gone WHERE decision = 'purge'))
		SELECT unnest(groups) FROM gone`)
)

type unsettledAccount struct {
	User                             protocol.UserID
	Restores, ErasesMessages, IsBack bool
}

// ReturnedAccount is an account that actors must read again.
type ReturnedAccount struct {
	User protocol.UserID
	FormerMemberships
	IsComplete bool // it has all its traces: call ForgetTrashedAccounts when the actors have acknowledged it
}

// TrashStep is the result of SettleTrashedAccounts.
type TrashStep struct {
	Returned []ReturnedAccount
	HasMore  bool // the time ran out
}

// HasUnsettledAccounts reports whether SettleTrashedAccounts has work, now or later.
func (db *DB) HasUnsettledAccounts(ctx context.Context) (bool, error) {
	return readValueOrZero[bool](ctx, db, "look for accounts to restore or purge", selectHasUnsettled)
}

// SettleTrashedAccounts restores and purges accounts for about timeLimit. One that fails doesn't hold up the others.
func (db *DB) SettleTrashedAccounts(ctx context.Context, timeLimit time.Duration) (step TrashStep, err error) {
	deadline := time.Now().Add(timeLimit)
	accounts, err := listRows(ctx, db, "list accounts to restore or purge", scanStruct[unsettledAccount], selectUnsettled)
	for _, a := range accounts {
		if err := db.settleAccount(ctx, a, deadline, &step); err != nil {
			db.log.Warn("restoring or purging an account failed and will be retried", "user", a.User, "error", err)
		}
		step.HasMore = !time.Now().Before(deadline)
		if step.HasMore {
			break
		}
	}
	return step, err
}

func (db *DB) settleAccount(ctx context.Context, a unsettledAccount, deadline time.Time, step *TrashStep) (err error) {
	if !a.Restores && !a.ErasesMessages {
		return db.ForgetTrashedAccounts(ctx, []protocol.UserID{a.User})
	}
	if !a.IsBack {
		if err := db.InTx(ctx, func(tx pgx.Tx) error { return a.bringBack(ctx, tx) }); err != nil {
			return replaceNoRows(err, nil)
		}
	}
	returned := ReturnedAccount{User: a.User}
	returned.IsComplete, err = db.restoreTraces(ctx, a, deadline)
	if err != nil || a.IsBack && !returned.IsComplete {
		return err
	}
	b := &pgx.Batch{}
	queueList(b, &returned.Communities, pgx.RowTo[protocol.CommunityID], selectCommunityIDs, a.User)
	queueList(b, &returned.Groups, pgx.RowTo[protocol.GroupID], selectGroupIDs, a.User)
	if err = db.pool.SendBatch(ctx, b).Close(); err == nil {
		step.Returned = append(step.Returned, returned)
	}
	return err
}

// bringBack inserts the account. It returns pgx.ErrNoRows for a bot that must wait for its owner.
func (a unsettledAccount) bringBack(ctx context.Context, tx pgx.Tx) error {
	if err := execExpectingChange(ctx, tx, pgx.ErrNoRows, markAccountBack, a.User); err != nil {
		return err
	}
	if !a.Restores {
		return tx.SendBatch(ctx, batchOf(prepareErasure, a.User)).Close()
	}
	var tables []string
	b := batchOf(prepareRestoration, a.User)
	queueList(b, &tables, pgx.RowTo[string], selectTraceSources, a.User, append([]string{"app_user", "bot"}, tablesOf(accountRow)...))
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return err
	}
	for _, table := range tables {
		if _, err := restoreRows(ctx, tx, table, `t.item_id = $1`, a.User); err != nil {
			return err
		}
	}
	for _, l := range linksOf(ownerLink) {
		if _, err := tx.Exec(ctx, l.restore, a.User, nil /* no limit */); err != nil {
			return err
		}
	}
	if _, err := tx.Exec(ctx, insertRestoredProbation, a.User, protocol.ProbationActions().Names()); err != nil {
		return err
	}
	return execExpectingChange(ctx, tx, errNoUser, lockAccount, a.User) // someone may just have taken the name
}

// restoreTraces restores at least one batch.
func (db *DB) restoreTraces(ctx context.Context, a unsettledAccount, deadline time.Time) (isComplete bool, err error) {
	links, sources := linksOf(authorLink), []string{}
	if a.Restores {
		links, sources = linksOf(ownerLink, authorLink, otherLink), tablesOf(activityRow)
	}
	statements := map[string]string{}
	for _, l := range links {
		sources = append(sources, l.source)
		statements[l.source] = l.restore
	}
	for goesOn := true; ; {
		left, err := listByIndex(ctx, db, "list traces", pgx.RowTo[string], selectTraceSources, a.User, sources)
		if err != nil || len(left) == 0 || !goesOn {
			return len(left) == 0, err
		}
		hasProgressed, err := db.restoreTraceBatch(ctx, a.User, left[0], statements[left[0]])
		if err != nil {
			return false, err
		}
		goesOn = hasProgressed && time.Now().Before(deadline)
	}
}

// restoreTraceBatch restores links with their statement, or else rows.
func (db *DB) restoreTraceBatch(ctx context.Context, user protocol.UserID, source, statement string) (hasProgressed bool, err error) {
	if statement != "" {
		rows, err := db.execByIndex(ctx, statement, user, rowsPerBatch)
		return rows > 0, err
	}
	return true, db.InTx(ctx, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, disableTableScans); err != nil {
			return err
		}
		const batch = `t.id = ANY (ARRAY (SELECT id FROM trash_row WHERE item_id = $1 AND source = $2 LIMIT $3))`
		_, err := restoreRows(ctx, tx, source, batch, user, source, rowsPerBatch)
		return err
	})
}

// ForgetTrashedAccounts takes settled accounts out of the trash, and deletes the empty groups that were kept for them.
func (db *DB) ForgetTrashedAccounts(ctx context.Context, users []protocol.UserID) error {
	return TranslateError(db.InTx(ctx, func(tx pgx.Tx) error {
		groups, err := Collect(ctx, tx, pgx.RowTo[protocol.GroupID], forgetTrashedAccounts, users)
		if err == nil {
			_, err = tx.Exec(ctx, markEmptyGroupsDeleted, groups, time.Now())
		}
		return err
	}), "take accounts out of the trash")
}

func batchOf(statements []string, args ...any) *pgx.Batch {
	b := &pgx.Batch{}
	for _, statement := range statements {
		b.Queue(statement, args...)
	}
	return b
}
