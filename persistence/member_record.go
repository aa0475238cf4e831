package persistence

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	// recordJoin stores how the user $1 has joined the community $2, or all their communities if that is null: with the
	// invite $3, or added by the user $4.
	recordJoin = query(`
		INSERT INTO member_join (community_id, user_id, joined_at, invite_code, inviter_id)
		SELECT community_id, user_id, joined_at, nullif($3, ''), coalesce($4, (SELECT created_by FROM instance_invite WHERE code = $3))
		FROM membership WHERE user_id = $1 AND community_id = coalesce($2, community_id)
		ON CONFLICT (community_id, user_id) DO UPDATE SET joined_at = excluded.joined_at, left_at = NULL,
			invite_code = CASE WHEN member_join.joined_at = excluded.joined_at THEN member_join.invite_code ELSE excluded.invite_code END,
			inviter_id = CASE WHEN member_join.joined_at = excluded.joined_at THEN member_join.inviter_id ELSE excluded.inviter_id END`)

	// selectMemberRecord finds the invite of someone who joined under an earlier release by the time of its use.
	selectMemberRecord = query(`
		SELECT u.id, CASE WHEN last.joined_at IS NOT NULL THEN u.created_at END, m.id IS NOT NULL, last.joined_at,
			CASE WHEN m.id IS NULL THEN j.left_at END, coalesce(j.invite_code, used.code), coalesce(j.inviter_id, used.created_by),
			ARRAY (SELECT role_id FROM role_assignment WHERE community_id = $1 AND user_id = $2 ORDER BY role_id),
			(SELECT expires_at FROM community_timeout WHERE community_id = $1 AND user_id = $2 AND expires_at > $3),
			EXISTS (SELECT FROM community_ban
				WHERE community_id = $1 AND user_id = $2 AND active AND (expires_at IS NULL OR expires_at > $3)),
			CASE WHEN last.joined_at IS NOT NULL THEN ` + formerUsernames + ` END
		FROM app_user u LEFT JOIN membership m ON m.community_id = $1 AND m.user_id = $2
		LEFT JOIN member_join j ON j.community_id = $1 AND j.user_id = $2 AND (m.id IS NULL OR j.joined_at = m.joined_at)
		CROSS JOIN LATERAL (SELECT coalesce(m.joined_at, j.joined_at) AS joined_at) AS last
		LEFT JOIN LATERAL (
			SELECT i.code, i.created_by FROM instance_invite_usage x JOIN instance_invite i ON i.id = x.invite_id
			JOIN instance_invite_default_community d ON d.invite_id = i.id AND d.community_id = $1
			WHERE x.user_id = $2 AND x.used_at BETWEEN last.joined_at - interval '10 seconds' AND last.joined_at + interval '10 seconds' LIMIT 1
		) AS used ON j.invite_code IS NULL AND j.inviter_id IS NULL
		WHERE u.id = $2`)

	selectSanctions = query(`
		SELECT l.id, l.action, l.metadata -> 'voiceMute' IS NOT NULL, l.metadata -> 'deafen' IS NOT NULL,
			e.actor_id, e.reason, l.created_at, (l.metadata ->> 'expiresAt')::timestamptz
		FROM ` + moderationLog + ` WHERE e.community_id = $1 AND e.user_id = $2 AND l.target_user_id IS NOT NULL
		ORDER BY e.created_at DESC, e.id DESC LIMIT $3`)

	selectWarnings = query(`
		SELECT id, actor_id, coalesce(reason, ''), created_at FROM audit_entry
		WHERE community_id = $1 AND user_id = $2 AND kind = 'moderation.warn' AND NOT undone
		ORDER BY created_at DESC, id DESC LIMIT $3`)

	selectMemberNotes = query(`
		SELECT id, author_id, text, created_at FROM member_note WHERE community_id = $1 AND user_id = $2 AND user_id <> $3 ORDER BY id DESC`)
	selectNotesAreFull = query(`SELECT count(*) >= $4 FROM member_note WHERE community_id = $1 AND user_id = $2 AND id <> $3`)
	insertMemberNote   = query(`
		INSERT INTO member_note (community_id, user_id, id, author_id, text, created_at) VALUES ($1, $2, $3, $4, $5, $6) ON CONFLICT (id) DO NOTHING`)
	selectIsOwnNote = query(`
		SELECT author_id IS NOT DISTINCT FROM $3 FROM member_note
		WHERE community_id = $1 AND id = $2 AND user_id <> $3 AND (author_id = $3 OR $4)`)

	exportJoins = query(`
		SELECT json_build_object('communityId', community_id, 'joinedAt', ` + iso("joined_at") + `, 'leftAt', ` + iso("left_at") + `,
			'withInvite', invite_code IS NOT NULL, 'inviterId', inviter_id)
		FROM member_join WHERE user_id = $1 ORDER BY joined_at, id`)

	// exportMemberNotes has the notes by the user. Those about the user could name a reporter.
	exportMemberNotes = query(`
		SELECT json_build_object('communityId', community_id, 'userId', user_id, 'text', text, 'createdAt', ` + iso("created_at") + `)
		FROM member_note WHERE author_id = $1 AND ` + hasPrivilege(protocol.MemberRecordGet.Permission) + ` ORDER BY id`)
)

// MemberRecord reads a user's record as a moderator sees it. It returns NotFound if there is no such user.
func (db *DB) MemberRecord(ctx context.Context, community protocol.CommunityID, user, viewer protocol.UserID, now protocol.Instant) (protocol.MemberRecord, error) {
	const doing = "read record of a member"
	r, err := readRowOrError(ctx, db, doing, errNoUser, scanLeadingFields[protocol.MemberRecord], selectMemberRecord, community, user, now)
	if err != nil {
		return r, err
	}
	if isInviter := r.InviterID != nil && *r.InviterID == viewer; r.InviteCode != nil && !isInviter {
		r.InviteCode = new(fmt.Sprintf("%.*s…", protocol.ShownInviteCode, *r.InviteCode))
	}
	b := &pgx.Batch{}
	queueList(b, &r.Sanctions, scanStruct[protocol.Sanction], selectSanctions, community, user, protocol.MaxMemberSanctions)
	queueList(b, &r.Notes, scanStruct[protocol.MemberNote], selectMemberNotes, community, user, viewer)
	queueList(b, &r.Warnings, scanStruct[protocol.MemberNote], selectWarnings, community, user, protocol.MaxMemberSanctions)
	err = db.pool.SendBatch(ctx, b).Close()
	return r, TranslateError(err, doing)
}

var (
	errNoNote       = protocol.NotFound(protocol.ReasonNoteNotFound, "Note not found, or written by someone else")
	errTooManyNotes = protocol.Conflict(protocol.ReasonTooManyNotes, fmt.Sprintf("There can be %d notes about one user", protocol.MaxMemberNotes))
)

// AddMemberNote stores a note about a user. A repeated call with the same ID changes nothing.
func (db *DB) AddMemberNote(ctx context.Context, lease Lease, community protocol.CommunityID, user protocol.UserID, n protocol.MemberNote) error {
	return db.fencedTx(ctx, lease, "add note", func(tx pgx.Tx) error {
		if err := refuseIf(ctx, tx, errNoUser, selectNoSuchUser, user); err != nil {
			return err
		}
		if err := refuseIf(ctx, tx, errTooManyNotes, selectNotesAreFull, community, user, n.ID, protocol.MaxMemberNotes); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, insertMemberNote, community, user, n.ID, n.AuthorID, n.Text, n.CreatedAt)
		return err
	})
}

// DeleteMemberNote deletes one of a moderator's own notes. A manager can also move any note about someone else to the trash.
func (db *DB) DeleteMemberNote(ctx context.Context, lease Lease, item *TrashItemRow, isManager bool) error {
	return db.fencedTx(ctx, lease, "delete note", func(tx pgx.Tx) error {
		var isOwn bool
		if err := tx.QueryRow(ctx, selectIsOwnNote, item.Community, item.Target, item.By, isManager).Scan(&isOwn); err != nil {
			return replaceNoRows(err, errNoNote)
		}
		b := &pgx.Batch{}
		if isOwn {
			b.Queue(trashObjects[item.Kind].remove, item.Target)
		} else {
			queueTrashObject(b, item)
		}
		return tx.SendBatch(ctx, b).Close()
	})
}
