package persistence

import (
	"context"
	"slices"
	"strconv"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

const raidColumns = `join_threshold, message_threshold, window_seconds, pause_invites, hold_newcomers, lockdown_seconds,
	min_account_seconds, min_member_seconds, hold_reported, invites_paused_until, hold_since, hold_until, last_raid,
	detection_chosen, hold_reported_chosen`

// invitesPaused is an SQL condition: the community c has paused its invites at a time, which is an SQL expression.
func invitesPaused(at string) string {
	return `EXISTS (SELECT FROM raid_protection p WHERE p.community_id = c.id AND p.invites_paused_until > ` + at + `)`
}

var (
	selectRaidProtection = query(`SELECT ` + raidColumns + ` FROM raid_protection WHERE community_id = $1`)

	putRaidProtection = query(`
		INSERT INTO raid_protection (community_id, ` + raidColumns + `)
		VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16)
		ON CONFLICT (community_id) DO UPDATE
			SET (` + raidColumns + `) = ($2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16)`)

	// selectInvitePaused returns whether the invite $1 leads into communities, and all have paused their invites at the time $2.
	selectInvitePaused = query(`
		SELECT coalesce(bool_and(` + invitesPaused("$2") + `), false)
		FROM instance_invite_default_community d JOIN community c ON c.id = d.community_id WHERE d.invite_id = $1`)

	// lockRaiders returns those of the users $2 who can be banned in bulk, and keeps their accounts from being deleted.
	lockRaiders = query(`
		SELECT u.id FROM app_user u WHERE u.role <> 'OWNER' AND u.leaving_at IS NULL AND u.id = ANY (ARRAY (
			SELECT user_id FROM newcomer WHERE community_id = $1 AND user_id = ANY ($2) AND joined_at >= $3
			UNION SELECT ` + flooders + ` AND user_id = ANY ($2)))
		ORDER BY u.id FOR KEY SHARE OF u`)

	markRaidUndone = query(`UPDATE raid_protection SET last_raid = $2 WHERE community_id = $1`)

	// A community has no row until the settings first change.
	_ = auditSubject(protocol.AuditRaidSettings, `
		SELECT join_threshold AS "joinThreshold", message_threshold AS "messageThreshold",
			coalesce(window_seconds, `+strconv.Itoa(protocol.DefaultRaidSettings.WindowSeconds)+`) AS "windowSeconds",
			coalesce(lockdown_seconds, `+strconv.Itoa(protocol.DefaultRaidSettings.LockdownSeconds)+`) AS "lockdownSeconds",
			pause_invites AS "pauseInvites", hold_newcomers AS "holdNewcomers",
			min_account_seconds AS "minAccountSeconds", min_member_seconds AS "minMemberSeconds", hold_reported AS "holdReported"
		FROM community c LEFT JOIN raid_protection p ON p.community_id = c.id WHERE c.id = target.community_id`)

	_ = auditSubject(protocol.AuditLockdown, `
		SELECT invites_paused_until AS "invitesPausedUntil", hold_until AS "holdUntil", (last_raid->>'detectedAt')::timestamptz AS "detectedAt"
		FROM raid_protection p WHERE p.community_id = target.community_id`)
)

// RaidProtection is a community's row of the table raid_protection. The times may be in the past.
type RaidProtection struct {
	Settings           protocol.RaidSettings
	InvitesPausedUntil protocol.Instant
	HoldSince          protocol.Instant // those who joined at this time or later are held
	HoldUntil          protocol.Instant
	LastRaid           *protocol.Raid

	// An admin has set these parts of Settings, so protocol.AddGuards leaves them alone.
	IsDetectionChosen, IsHoldReportedChosen bool
}

// StoreRaidProtection replaces the row of a community.
func (db *DB) StoreRaidProtection(ctx context.Context, lease Lease, community protocol.CommunityID, p RaidProtection) error {
	return db.fencedExec(ctx, lease, "store raid protection", putRaidProtection, p.args(community)...)
}

func (p *RaidProtection) args(community protocol.CommunityID) []any {
	s := p.Settings
	return []any{
		community, s.JoinThreshold, s.MessageThreshold,
		s.WindowSeconds, s.PauseInvites, s.HoldNewcomers, s.LockdownSeconds, s.MinAccountSeconds, s.MinMemberSeconds, s.HoldReported,
		p.InvitesPausedUntil, p.HoldSince, p.HoldUntil, p.LastRaid, p.IsDetectionChosen, p.IsHoldReportedChosen,
	}
}

// RaidBan is the permanent ban of many newcomers, or their kick if its Act says so.
type RaidBan struct {
	Act   ModerationAct // without a target
	Users []protocol.UserID
	Raid  *protocol.Raid // becomes RaidProtection.LastRaid, unless nobody is banned

	DeleteMessageSeconds int // Act.Cleanup, for the logs
}

// BannedRaiders is the result of a RaidBan.
type BannedRaiders struct {
	Users []protocol.UserID
	Lost  LostAccess // by any of them
}

// BanRaiders does what BanMember does, with the same number of statements for any number of users. It skips instance owners
// and users who aren't newcomers.
func (db *DB) BanRaiders(ctx context.Context, lease Lease, ban RaidBan) (banned BannedRaiders, err error) {
	act := ban.Act
	part := &protocol.AuditRecord{
		Kind: protocol.ModerationBan.Name, Community: act.Community, Actor: act.Moderator, Reason: protocol.ValueOr(act.Reason, ""),
	}
	if act.Action == protocol.LogKick {
		part.Kind = protocol.ModerationKick.Name
	}
	part.Add("deleteMessageSeconds", nil, ban.DeleteMessageSeconds)
	err = db.fencedTx(ctx, lease, "ban raiders", func(tx pgx.Tx) (err error) {
		banned.Users, err = Collect(ctx, tx, pgx.RowTo[protocol.UserID], lockRaiders, act.Community, ban.Users, protocol.NewcomersSince(act.At))
		if err != nil || len(banned.Users) == 0 {
			return err
		}
		b := &pgx.Batch{}
		if banned.Lost.Bots, err = queueBotKickLog(ctx, tx, b, act, banned.Users...); err != nil {
			return err
		}
		queueTrashMembers(ctx, b, act, 0 /* until */, banned.Users...)
		queueActParts(ctx, b, part, banned.Users)
		if act.Action != protocol.LogKick {
			b.Queue(putBans, act.Community, act.At, banned.Users, act.Moderator, act.Reason, nil /* forever */, act.Cleanup.Since != 0)
			b.Queue(markRaidUndone, act.Community, ban.Raid)
		}
		queueRemoval(b, act.Community, &banned.Lost, slices.Concat(banned.Users, banned.Lost.Bots)...)
		queueCleanup(ctx, b, act, banned.Users...)
		if err := queueSanctionMessages(ctx, tx, b, act, 0 /* until */, banned.Users...); err != nil {
			return err
		}
		return tx.SendBatch(ctx, b).Close()
	})
	return banned, err
}
