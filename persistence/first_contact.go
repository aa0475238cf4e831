package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// The SQL in this file calls the two accounts "sender" and "recipient". It counts a contact when a group, membership or friend
// request is created, and at the first message of a DM, so that other messages cost nothing.

const (
	hasContactBudget = `EXISTS (SELECT FROM instance_settings WHERE first_contacts_per_day > 0)`

	// declinePeriod is how long a declined friend request can't be repeated.
	declinePeriod = `interval '7 days'`

	// chargedUser is who pays for the contacts of the user $1. Otherwise each new bot would bring a new budget.
	chargedUser = `coalesce((SELECT owner_id FROM bot WHERE user_id = $1), $1)`
)

var (
	// hasAnswered includes acquaintances, those who took the first step, and those who have written where the sender added them.
	hasAnswered = `(` + knows("recipient.id", "sender.id") + `
		OR ` + RowExists(`FROM friendship f WHERE (f.status = 'ACCEPTED' OR f.user_a_id = recipient.id)
			AND least(f.user_a_id, f.user_b_id) = least(sender.id, recipient.id)
			AND greatest(f.user_a_id, f.user_b_id) = greatest(sender.id, recipient.id)`) + `
		OR ` + RowExists(`FROM direct_message_group_member own
			JOIN direct_message_group_member other ON other.group_id = own.group_id AND other.user_id = recipient.id,
			LATERAL (SELECT author_id, extra FROM message WHERE direct_message_group_id = own.group_id ORDER BY seq DESC LIMIT 50) AS m
			WHERE own.user_id = sender.id AND m.author_id = recipient.id AND `+isWritten) + `
		OR ` + RowExists(`FROM member_join j JOIN membership brought USING (community_id, user_id)
			WHERE j.user_id = recipient.id AND j.inviter_id = sender.id AND brought.unasked AND `+isChosen("brought")) + `)`

	// moderatesRecipient needs a chosen community, because anyone can create one and add others to it.
	moderatesRecipient = RowExists(`FROM membership theirs WHERE theirs.user_id = recipient.id
		AND ` + isLiveCommunity("theirs.community_id") + `
		AND theirs.community_id IN (` + permittedCommunities("sender.id", protocol.ActionTimeoutUser) + `
			EXCEPT ` + suspendingCommunities("sender.id") + `) AND ` + isChosen("theirs"))

	// isSendersStaff needs that too.
	isSendersStaff = `(recipient.id IN (` + serverAdmins + `)
		OR ` + RowExists(`FROM membership own JOIN membership theirs USING (community_id)
		WHERE own.user_id = sender.id AND theirs.user_id = recipient.id AND `+isLiveCommunity("own.community_id")+`
			AND `+isStaffOf("recipient.id", "own.community_id")+` AND `+isChosen("theirs")) + `)`

	// postponeCounting marks the new DM $2 of the user $1. Empty DMs show in their recipients' lists, so they have a limit too.
	postponeCounting = query(`
		UPDATE direct_message_group SET is_uncounted = true WHERE id = $2 AND (SELECT first_contacts_per_day FROM instance_settings) > (
			SELECT count(*) FROM direct_message_group
			WHERE is_uncounted AND created_at > now() - interval '24 hours' AND $1 IN (pair_low, pair_high))`)

	markCounted = query(`
		UPDATE direct_message_group SET is_uncounted = false WHERE id = $1 AND is_uncounted
		RETURNING ARRAY (SELECT user_id FROM direct_message_group_member WHERE group_id = $1)`)

	// unansweredContacts completes a query for the recipients who count against the sender's budget.
	unansweredContacts = `FROM first_contact c JOIN app_user recipient ON recipient.id = c.recipient_id
		WHERE c.sender_id = sender.id AND c.contacted_at > now() - interval '24 hours' AND NOT ` + hasAnswered

	// lockSender makes a user's first contacts wait for each other, so that they can't exceed the budget together.
	lockSender = query(`SELECT pg_advisory_xact_lock(hashtextextended('first contact ' || ` + chargedUser + `, 0))`)

	// putFirstContacts leaves out those of the users $2 who already count.
	putFirstContacts = query(`
		INSERT INTO first_contact AS c (sender_id, recipient_id, contacted_at)
		SELECT sender.id, recipient.id, now() FROM app_user sender, app_user recipient
		WHERE sender.id = ` + chargedUser + ` AND recipient.id = ANY ($2) AND recipient.id <> sender.id AND NOT recipient.bot
			AND ` + hasContactBudget + ` AND sender.id NOT IN (` + serverAdmins + `)
			AND NOT ` + hasAnswered + ` AND NOT ` + moderatesRecipient + ` AND NOT ` + isSendersStaff + `
			AND NOT ` + RowExists(`FROM app_user acting WHERE acting.id = $1 AND acting.bot AND `+shareCommunity("recipient", "acting")) + `
		ON CONFLICT (sender_id, recipient_id) DO UPDATE SET contacted_at = now() WHERE c.contacted_at <= now() - interval '24 hours'`)

	selectContactBudget = query(`
		SELECT contacts.*, coalesce(s.first_contacts_per_day, 0), sender.created_at > now() - interval '24 hours'
		FROM app_user sender, instance_settings s, LATERAL (
			SELECT count(*), count(*) FILTER (WHERE recipient.id IN (SELECT user_id FROM direct_message_group_member WHERE group_id = $2))
			` + unansweredContacts + `) AS contacts
		WHERE sender.id = ` + chargedUser)

	// putContactReports adds one entry a day to the server's queue. The sender's community with most of the recipients gets one too,
	// because its moderators can act with a timeout. They must not close that of the admins, who alone can remove the DMs.
	putContactReports = query(`
		INSERT INTO report (id, kind, subject, community_id, on_server, user_id, count, created_at, updated_at, details)
		SELECT queue.id, 'contacts', concat_ws(' ', 'contacts', sender.id, queue.community_id), queue.community_id,
			queue.community_id IS NULL, sender.id, 1, now(), now(), jsonb_build_object('contacts', jsonb_build_object(
				'unanswered', cardinality(reached.ids), 'accountCreatedAt', ` + iso("sender.created_at") + `))
		FROM app_user sender, LATERAL (SELECT ARRAY (SELECT recipient.id ` + unansweredContacts + `) AS ids) AS reached, LATERAL (
			SELECT $2::uuid, NULL::uuid
			UNION ALL (SELECT $3::uuid, own.community_id FROM membership own JOIN membership theirs USING (community_id)
				WHERE own.user_id = sender.id AND theirs.user_id = ANY (reached.ids) AND ` + isLiveCommunity("own.community_id") + `
					AND own.community_id NOT IN (` + permittedCommunities("sender.id", protocol.ActionUpdateRole) + `)
				GROUP BY 2 HAVING count(*) * 2 > cardinality(reached.ids) ORDER BY count(*) DESC, 2 LIMIT 1)
		) AS queue (id, community_id)
		WHERE sender.id = ` + chargedUser + ` AND NOT EXISTS (
			SELECT FROM report WHERE user_id = sender.id AND kind = 'contacts' AND updated_at > now() - interval '24 hours')
		ON CONFLICT (subject) WHERE ` + isMergeable + ` DO UPDATE
			SET count = report.count + 1, updated_at = now(), details = excluded.details
		RETURNING id`)

	putDecline = query(`
		INSERT INTO first_contact (sender_id, recipient_id, contacted_at, declined_at)
		SELECT $1, $2, $3, now() WHERE ` + hasContactBudget + `
		ON CONFLICT (sender_id, recipient_id) DO UPDATE SET declined_at = now()`)

	selectWasDeclined = query(`
		SELECT declined_at > now() - ` + declinePeriod + ` AND ` + hasContactBudget + ` FROM first_contact
		WHERE sender_id = $1 AND recipient_id = $2 AND declined_at IS NOT NULL`)

	// selectRestriction returns why a community of one of the users $2 keeps the user $1 from them, even after leaving it: a hold
	// or, if $3 and the budget are on, a timeout or its rules. Friends don't count, nor do users who already have a DM with $1 or
	// share another community.
	selectRestriction = query(`
		WITH restricted AS MATERIALIZED (
			SELECT * FROM (
				SELECT n.community_id, 'hold' AS cause FROM newcomer n JOIN app_user u ON u.id = n.user_id
				WHERE n.user_id = $1 AND ` + heldUntil + ` > now()
				UNION ALL SELECT *, 'timeout' FROM (` + suspendingCommunities("$1") + `) AS timeout WHERE $3 AND ` + hasContactBudget + `
				UNION ALL SELECT community_id, 'rules' FROM membership WHERE user_id = $1 AND pending AND NOT unasked
					AND $3 AND ` + hasContactBudget + `
			) AS r WHERE ` + isLiveCommunity("r.community_id") + `)
		SELECT restricted.cause FROM restricted JOIN membership m USING (community_id), app_user sender, app_user recipient
		WHERE m.user_id = ANY ($2) AND m.user_id <> $1 AND sender.id = $1 AND recipient.id = m.user_id
			AND NOT ` + areFriends("sender", "recipient") + `
			AND NOT EXISTS (SELECT FROM direct_message_group_member own JOIN direct_message_group_member other USING (group_id)
				WHERE own.user_id = $1 AND other.user_id = m.user_id)
			AND NOT EXISTS (SELECT FROM membership own JOIN membership other USING (community_id)
				JOIN community c ON c.id = own.community_id AND c.deleted_at IS NULL
				WHERE own.user_id = $1 AND NOT own.pending AND other.user_id = m.user_id
					AND c.id NOT IN (SELECT community_id FROM restricted)
					AND ` + isChosen("other") + `)
		ORDER BY 1 LIMIT 1`)

	sweepFirstContacts = query(`
		DELETE FROM first_contact WHERE (sender_id, recipient_id) IN (SELECT sender_id, recipient_id FROM first_contact
			WHERE greatest(contacted_at + interval '24 hours', declined_at + ` + declinePeriod + `) < $1 LIMIT $2 FOR UPDATE SKIP LOCKED)`)

	// exportFirstContacts doesn't say who has declined, which the sender isn't shown elsewhere either.
	exportFirstContacts = query(`
		SELECT json_build_object('userId', recipient_id, 'contactedAt', ` + iso("contacted_at") + `)
		FROM first_contact WHERE sender_id = $1 ORDER BY contacted_at, recipient_id`)
)

var restrictionErrors = map[string]error{
	"hold": protocol.ErrDMWhileHeld, "timeout": protocol.ErrDMWhileTimedOut, "rules": protocol.ErrDMBeforeRules,
}

// LimitFirstContacts makes this process apply the budget for first contacts. announce gets new reports, and must not block.
func (db *DB) LimitFirstContacts(announce func(*protocol.AnnounceReports)) {
	db.announceContactReports.Store(&announce)
}

func (db *DB) limitsFirstContacts() bool { return db.announceContactReports.Load() != nil }

// checkRestrictions returns an error if a community keeps the sender from one of the users.
func (db *DB) checkRestrictions(ctx context.Context, tx pgx.Tx, sender protocol.UserID, users ...protocol.UserID) error {
	cause, err := firstRowOrNil(ctx, tx, pgx.RowTo[string], selectRestriction, sender, users, db.limitsFirstContacts())
	if cause == nil {
		return err
	}
	return restrictionErrors[*cause]
}

// contactBudget is the state of a sender's first contacts.
type contactBudget struct {
	Unanswered   int
	InGroup      int // those of them who are in the group DM to which the sender is adding people
	PerDay       int
	IsNewAccount bool
}

func (b contactBudget) limit() int {
	if b.IsNewAccount {
		return (b.PerDay + protocol.NewAccountDivisor - 1) / protocol.NewAccountDivisor
	}
	return b.PerDay
}

// allows reports whether the sender may keep the contacts that a request has just added. One group DM can take a new account past
// its limit, whether its members are added at once or one by one.
func (b contactBudget) allows(added int) bool {
	return b.Unanswered-added-b.InGroup < b.limit() && b.Unanswered <= b.PerDay
}

// chargeFirstContacts counts the strangers among the users, or returns ErrFirstContactLimit. Pass the transaction's error to
// reportIfOverBudget.
func (db *DB) chargeFirstContacts(ctx context.Context, tx pgx.Tx, sender protocol.UserID, users ...protocol.UserID) error {
	return db.chargeGroupAddition(ctx, tx, nil /* group */, sender, users)
}

// chargeGroupAddition is chargeFirstContacts for users who are about to be added to a group DM.
func (db *DB) chargeGroupAddition(ctx context.Context, tx pgx.Tx, group *protocol.GroupID, sender protocol.UserID,
	users []protocol.UserID) error {
	if !db.limitsFirstContacts() {
		return nil
	}
	if _, err := tx.Exec(ctx, lockSender, sender); err != nil {
		return err
	}
	added, err := tx.Exec(ctx, putFirstContacts, sender, users)
	if err != nil || added.RowsAffected() == 0 {
		return err
	}
	budget, err := firstRowOrNil(ctx, tx, scanStruct[contactBudget], selectContactBudget, sender, group)
	if budget == nil || budget.allows(int(added.RowsAffected())) {
		return err
	}
	return protocol.ErrFirstContactLimit
}

// chargeNewGroup charges its creator, unless that can wait for the first message.
func (db *DB) chargeNewGroup(ctx context.Context, tx pgx.Tx, n NewGroup) error {
	if a, _ := n.pair(); !a.IsZero() && db.limitsFirstContacts() {
		if _, err := tx.Exec(ctx, lockSender, n.Creator); err != nil {
			return err
		}
		if postponed, err := tx.Exec(ctx, postponeCounting, n.Creator, n.ID); err != nil || postponed.RowsAffected() > 0 {
			return err
		}
	}
	return db.chargeFirstContacts(ctx, tx, n.Creator, n.Members...)
}

// CountFirstMessage charges the user who is about to write or call first in a DM, or returns ErrFirstContactLimit.
func (db *DB) CountFirstMessage(ctx context.Context, group protocol.GroupID, sender protocol.UserID) error {
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		var members []protocol.UserID
		if err := tx.QueryRow(ctx, markCounted, group).Scan(&members); err != nil {
			return replaceNoRows(err, nil)
		}
		return db.chargeFirstContacts(ctx, tx, sender, members...)
	})
	return db.reportIfOverBudget(ctx, sender, TranslateError(err, "count a first message"))
}

// admitAddition checks and charges the addition of a member, which older releases allowed even during a hold.
func (db *DB) admitAddition(ctx context.Context, tx pgx.Tx, adder, member protocol.UserID) error {
	if !db.limitsFirstContacts() {
		return nil
	}
	if err := db.checkRestrictions(ctx, tx, adder, member); err != nil && !protocol.HasReason(err, protocol.ReasonDMWhileHeld) {
		return err
	}
	return db.chargeFirstContacts(ctx, tx, adder, member)
}

// reportIfOverBudget returns refusal, and reports a sender who had already reached their limit. That can't be part of the refused
// transaction, which is rolled back.
func (db *DB) reportIfOverBudget(ctx context.Context, sender protocol.UserID, refusal error) error {
	if !protocol.HasReason(refusal, protocol.ReasonFirstContactLimit) {
		return refusal
	}
	var opened []protocol.AnyID
	budget, err := readRowOrZero(ctx, db, "count first contacts", scanStruct[contactBudget], selectContactBudget, sender, nil /* group */)
	if err == nil && budget.Unanswered >= budget.limit() {
		opened, err = listRows(ctx, db, "report first contacts", pgx.RowTo[protocol.AnyID], putContactReports,
			sender, protocol.NewID[protocol.AnyID](), protocol.NewID[protocol.AnyID]())
	}
	if err != nil {
		db.log.Warn("a user has reached the limit of first contacts, but the report was not stored", "user", sender, "error", err)
	} else if len(opened) > 0 {
		(*db.announceContactReports.Load())(&protocol.AnnounceReports{Opened: opened})
	}
	return refusal
}

// SweepFirstContacts deletes a batch of the rows that no longer count. more reports whether there may be others.
func (db *DB) SweepFirstContacts(ctx context.Context, now protocol.Instant) (more bool, err error) {
	tag, err := db.pool.Exec(ctx, sweepFirstContacts, now, sweepBatch)
	return tag.RowsAffected() == sweepBatch, TranslateError(err, "sweep first contacts")
}
