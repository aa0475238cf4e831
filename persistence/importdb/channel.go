package importdb

import (
	"context"
	"errors"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	// configureChannel leaves a channel in its category if its name is taken in the new one.
	configureChannel = query(`
		UPDATE channel c SET slowmode_seconds = $2, user_limit = $3, position = $4,
			category_id = CASE WHEN EXISTS (SELECT FROM channel o WHERE o.community_id = c.community_id AND o.name = c.name AND o.id <> c.id
				AND o.category_id IS NOT DISTINCT FROM k.id AND o.deleted_at IS NULL) THEN c.category_id ELSE k.id END,
			permissions_synced = c.permissions_synced AND c.category_id IS NOT DISTINCT FROM k.id
		FROM (SELECT (SELECT id FROM category WHERE id = $5) AS id) AS k WHERE c.id = $1`)
	configureForum = query(`
		UPDATE channel c SET forum = $2 WHERE c.id = $1 AND (c.forum IS NOT NULL OR c.type = 'TEXT' AND NOT ` + hasOrdinaryMessage + ` AND ` + mayChangeKind + `)`)
	placeCategory = query(`UPDATE category SET position = $2 WHERE id = $1`)

	// selectOverridden returns the community and the category of the channel or category $1.
	selectOverridden = query(`
		SELECT community_id, category_id FROM channel WHERE id = $1 AND deleted_at IS NULL UNION ALL SELECT community_id, NULL FROM category WHERE id = $1`)

	// gateChannel makes the channel $1 private. What is left of an earlier list must not count despite overrides.
	gateChannel = query(`
		WITH gated AS (
			UPDATE channel c SET is_private = true, private_by_override = false, hidden_by = NULL
			WHERE id = $1 AND NOT ` + isGated + ` RETURNING id)
		UPDATE channel_membership cm SET follows_roles = true FROM gated WHERE cm.channel_id = gated.id`)
	ungateChannel = query(`UPDATE channel SET private_by_override = true WHERE id = $1`) // QueueOverrides then corrects both columns

	// deleteFormerReaders removes those whom an import has added to the channel $1, except the users $2 and instance owners.
	deleteFormerReaders = query(`
		WITH former AS (
			DELETE FROM channel_membership m USING app_user u WHERE m.channel_id = $1 AND m.user_id <> ALL ($2) AND u.id = m.user_id
				AND u.role <> 'OWNER' AND m.added_by IS NULL RETURNING m.id
		)
		DELETE FROM import_row r USING former WHERE r.kind = 'channel_membership' AND r.id = former.id`)
)

// ChannelSettings are the settings of a channel besides its permissions.
type ChannelSettings struct {
	ID                                   protocol.AnyID
	SlowmodeSeconds, UserLimit, Position int
	Category                             protocol.AnyID // one that doesn't exist: none
}

// Store replaces the settings.
func (s ChannelSettings) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, configureChannel, s.ID, s.SlowmodeSeconds, s.UserLimit, s.Position, s.Category)
	return persistence.TranslateError(err, "store settings of a channel")
}

// ForumSettings make a channel a forum.
type ForumSettings struct {
	ID    protocol.AnyID
	Forum protocol.Forum
}

// Store replaces the settings, unless the channel can't be a forum.
func (s ForumSettings) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, configureForum, s.ID, s.Forum)
	return persistence.TranslateError(err, "store settings of a forum")
}

// CategoryPosition is the place of a category.
type CategoryPosition struct {
	ID       protocol.AnyID
	Position int
}

// Store moves the category.
func (p CategoryPosition) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, placeCategory, p.ID, p.Position)
	return persistence.TranslateError(err, "store position of a category")
}

// Permissions decide who can do what in a channel or category.
type Permissions struct {
	ID         protocol.AnyID
	IsCategory bool
	IsPrivate  bool
	Overrides  []protocol.Override
	SyncedWith protocol.CategoryID // a category with the same overrides; zero: none
}

// Store replaces the permissions. A channel that an earlier import has made private, for lack of them, stops being so.
func (p Permissions) Store(ctx context.Context, tx pgx.Tx) error {
	var community protocol.CommunityID
	var category protocol.CategoryID
	if err := tx.QueryRow(ctx, selectOverridden, p.ID).Scan(&community, &category); errors.Is(err, pgx.ErrNoRows) {
		return nil
	} else if err != nil {
		return err
	}
	roles, err := persistence.RolesIn(ctx, tx, community)
	if err != nil {
		return err
	}
	change := persistence.OverrideChange{Preset: protocol.PresetNormal, Synced: !category.IsZero() && category == p.SyncedWith, ViewChanged: true}
	for _, o := range p.Overrides {
		if o.RoleID == nil || slices.ContainsFunc(roles, func(r protocol.Role) bool { return r.ID == *o.RoleID }) {
			change.Preset, change.Overrides = protocol.PresetCustom, append(change.Overrides, o)
		}
	}
	if p.IsCategory {
		change.Category = new(protocol.CategoryID(p.ID))
	} else {
		change.Channels = []protocol.ChannelID{protocol.ChannelID(p.ID)}
	}
	private, err := persistence.Collect(ctx, tx, pgx.RowToStructByPos[PrivateChannel], selectImportedPrivate, change.Channels)
	if err != nil {
		return err
	}
	b := &pgx.Batch{}
	b.Queue(dropStaleOpenRoles, p.ID) // or the new overrides would put them into effect
	if p.IsPrivate {
		b.Queue(gateChannel, p.ID)
	} else if len(private) > 0 && private[0].AsImported {
		b.Queue(ungateChannel, p.ID)
	}
	persistence.QueueOverrides(b, change)
	b.Queue(dropStaleOpenRoles, p.ID)
	return persistence.TranslateError(tx.SendBatch(ctx, b).Close(), "store overrides")
}

// Readers are all members of a private channel at the origin.
type Readers struct {
	Channel protocol.AnyID
	Users   []protocol.UserID // not nil
}

// Store removes the others.
func (r Readers) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, deleteFormerReaders, r.Channel, r.Users)
	return persistence.TranslateError(err, "remove members of a channel")
}
