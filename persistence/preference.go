package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// mutesJSON is an SQL expression: the protocol.ChannelMute list of the membership m.
var mutesJSON = `(SELECT coalesce(jsonb_agg(jsonb_build_object('id', key, 'until', ` + iso(`nullif(value::timestamptz, 'infinity')`) + `)), '[]')
	FROM jsonb_each_text(m.mutes) WHERE value::timestamptz > now())`

// preferenceFields are arguments for json_build_object: the protocol.CommunityPreferences of the membership m.
var preferenceFields = `'level', m.notification_level, 'suppressEveryone', m.suppress_everyone, 'suppressRoles', m.suppress_roles,
	'hideMuted', m.hide_muted, 'mutes', ` + mutesJSON + `, 'position', m.list_position, 'folder', m.folder,
	'eventsSeenAt', ` + iso("m.events_seen_at")

const ownMembership = `m.user_id = $1 AND m.community_id = (SELECT id FROM community WHERE id = $2 AND deleted_at IS NULL)`

var (
	selectPreferences = query(`
		SELECT coalesce(json_agg(json_build_object('communityId', m.community_id, ` + preferenceFields + `) ORDER BY m.joined_at, m.id), '[]')
		FROM membership m WHERE m.user_id = $1 AND ` + isLiveCommunity("m.community_id") + `
			AND (m.suppress_everyone OR m.suppress_roles OR m.hide_muted
				OR num_nonnulls(m.notification_level, m.mutes, m.list_position, m.events_seen_at) > 0)`)

	updatePreferences = query(`
		UPDATE membership m SET notification_level = CASE WHEN $3 THEN $4 ELSE notification_level END,
			suppress_everyone = coalesce($5, suppress_everyone), suppress_roles = coalesce($6, suppress_roles),
			hide_muted = coalesce($7, hide_muted), events_seen_at = greatest($8, events_seen_at)
		WHERE ` + ownMembership)

	// muteChannel sets the mute of $5. It keeps only mutes that are in effect, of what the user can still hear from or
	// what is in the trash.
	muteChannel = query(`
		UPDATE membership m SET mutes = (
			SELECT jsonb_object_agg(key, value)
			FROM jsonb_each_text(coalesce(m.mutes, '{}') || jsonb_build_object($5::uuid, ` + newMutedUntil + `))
			WHERE value::timestamptz > now() AND key::uuid IN (
				SELECT unnest(ARRAY[c.id, c.category_id]) FROM channel c JOIN readable_channels($1) AS readable ON readable.id = c.id
				WHERE c.community_id = $2
				UNION ALL SELECT trashed FROM channel c, unnest(ARRAY[c.id, c.category_id]) AS trashed
				WHERE c.community_id = $2 AND c.deleted_at IS NOT NULL AND m.mutes ? trashed::text))
		WHERE ` + ownMembership)

	arrangeCommunities = query(`
		UPDATE membership m SET list_position = array_position($2::uuid[], m.community_id),
			folder = nullif(($3::text[])[array_position($2::uuid[], m.community_id)], '')
		WHERE m.id = ANY (ARRAY (SELECT id FROM membership WHERE user_id = $1 ORDER BY id FOR NO KEY UPDATE))
			AND ` + isLiveCommunity("m.community_id"))
)

// UpdatePreferences returns ErrForbidden if the user is not a member.
func (db *DB) UpdatePreferences(ctx context.Context, user protocol.UserID, p protocol.UpdatePreferences) error {
	return db.changeNoise(ctx, user, updatePreferences, p.CommunityID, p.Level.Given, p.Level.Value,
		p.SuppressEveryone, p.SuppressRoles, p.HideMuted, p.EventsSeenAt)
}

// SetChannelMute is SetMute for a channel or category. It ignores one that the user can't read.
func (db *DB) SetChannelMute(ctx context.Context, user protocol.UserID, in protocol.CommunityID, m protocol.ChannelMute, isMuted bool) error {
	return db.changeNoise(ctx, user, muteChannel, in, isMuted, m.Until, zeroNotNull(m.ID))
}

// changeNoise runs a statement that changes what notifies the user $1, and returns ErrForbidden if it finds no row.
func (db *DB) changeNoise(ctx context.Context, user protocol.UserID, sql string, args ...any) error {
	if err := db.catchUp(ctx, user); err != nil {
		return err
	}
	err := execExpectingChange(ctx, db.pool, protocol.ErrForbidden, sql, append([]any{user}, args...)...)
	return TranslateError(err, "change what notifies a user")
}

// ArrangeCommunities stores the order and the folders of a user's communities.
func (db *DB) ArrangeCommunities(ctx context.Context, user protocol.UserID, list []protocol.ListedCommunity) error {
	ids, folders := make([]protocol.CommunityID, len(list)), make([]string, len(list))
	for i, entry := range list {
		ids[i], folders[i] = entry.CommunityID, entry.Folder
	}
	return db.exec(ctx, "arrange communities", arrangeCommunities, user, ids, folders)
}

// Preferences reads a user's preferences for all communities.
func (db *DB) Preferences(ctx context.Context, user protocol.UserID) (protocol.Preferences, error) {
	list, err := readRowOrZero(ctx, db, "read preferences", pgx.RowTo[[]protocol.CommunityPreferences], selectPreferences, user)
	return protocol.Preferences{Communities: list}, err
}
