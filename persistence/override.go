package persistence

import (
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// isGated is an SQL condition: the channel c is private. is_private is also true for channels that overrides hide.
const isGated = `(c.is_private AND NOT c.private_by_override)`

// overrideJSON is an SQL expression: the row o as a protocol.Override.
const overrideJSON = `jsonb_build_object('roleId', o.role_id, 'userId', o.user_id, 'allow', o.allow, 'deny', o.deny,
	'targetType', CASE WHEN o.role_id IS NOT NULL THEN 'ROLE' WHEN o.user_id IS NOT NULL THEN 'MEMBER' ELSE 'EVERYONE' END)`

// overrideLists returns a query: the OverrideLists of the community $1, from the overrides o that meet a condition.
func overrideLists(condition string) string {
	return `
	SELECT array_agg(id), list FROM (
		SELECT c.id, jsonb_agg(` + overrideJSON + ` ORDER BY o.target_id) AS list
		FROM channel c JOIN permission_override o ON o.channel_id = c.id
		WHERE c.community_id = $1 AND c.deleted_at IS NULL AND ` + condition + ` GROUP BY c.id
		UNION ALL
		SELECT k.id, jsonb_agg(` + overrideJSON + ` ORDER BY o.target_id)
		FROM category k JOIN permission_override o ON o.category_id = k.id
		WHERE k.community_id = $1 AND ` + condition + ` GROUP BY k.id
	) AS lists GROUP BY list`
}

var (
	selectOverrides         = query(overrideLists(`true`))
	selectOverridesOfMember = query(overrideLists(`o.user_id = $2`))

	deleteOverrides = query(`DELETE FROM permission_override WHERE channel_id = ANY ($1) OR category_id = $2`)

	// insertOverrides gives the channels $1 and the category $2, which may be null, the overrides in the JSON list $3. It
	// leaves out deleted accounts, of which a community hears nothing if they had left it.
	insertOverrides = query(`
		INSERT INTO permission_override (id, channel_id, category_id, target_id, role_id, user_id, allow, deny)
		SELECT gen_random_uuid(), place.channel_id, place.category_id,
			coalesce(o."roleId", o."userId", '00000000-0000-0000-0000-000000000000'), o."roleId", o."userId",
			coalesce(o.allow, '{}'), coalesce(o.deny, '{}')
		FROM (SELECT unnest($1::uuid[]), NULL::uuid UNION ALL SELECT NULL, $2::uuid WHERE $2::uuid IS NOT NULL) AS place (channel_id, category_id),
			jsonb_to_recordset($3::jsonb) AS o ("roleId" uuid, "userId" uuid, allow text[], deny text[])
		WHERE o."userId" IS NULL OR EXISTS (SELECT FROM app_user u WHERE u.id = o."userId")`)

	// updateOverridden stores for the channels $1 whether an override names READ_CHANNEL ($4), and whether one denies it ($5).
	updateOverridden = query(`
		UPDATE channel c SET preset = $2, permissions_synced = $3, view_overridden = $4,
			is_private = ` + isGated + ` OR $5, private_by_override = $5 AND NOT ` + isGated + `,
			view_changed_at = CASE WHEN $6 THEN now() ELSE view_changed_at END
		WHERE c.id = ANY ($1)`)

	reviewChannels = query(`
		INSERT INTO notification_review (channel_id)
		SELECT c.id FROM unnest($1::uuid[]) AS c (id) WHERE EXISTS (SELECT FROM notification n WHERE n.channel_id = c.id)`)

	updateCategoryPreset = query(`UPDATE category SET preset = $2 WHERE id = $1`)

	// moveOverrides gives the overrides of the placeholder $1 to the user $2, except where that user has one.
	moveOverrides = query(`
		UPDATE permission_override o SET user_id = $2, target_id = $2 WHERE o.user_id = $1 AND NOT EXISTS (
			SELECT FROM permission_override own WHERE own.user_id = $2 AND (own.channel_id = o.channel_id OR own.category_id = o.category_id))`)
)

// OverrideList is a list of overrides with the channels and categories that have it.
type OverrideList struct {
	Of        []protocol.AnyID
	Overrides []protocol.Override
}

// OverrideChange gives channels, a category, or both the same overrides in place of their own.
type OverrideChange struct {
	Category    *protocol.CategoryID
	Channels    []protocol.ChannelID
	Preset      string
	Overrides   []protocol.Override
	Synced      bool // the channels follow their category from now on
	ViewChanged bool // somebody may gain or lose sight of the channels
}

// QueueOverrides adds a change to a batch. Only RestoreRole also inserts overrides: channels have columns that depend on them.
func QueueOverrides(b *pgx.Batch, change OverrideChange) { queueOverrides(b, change, false) }

func queueOverrides(b *pgx.Batch, change OverrideChange, isLostSightKnown bool) {
	var allowsView, deniesView bool
	for _, o := range change.Overrides {
		allowsView = allowsView || slices.Contains(o.Allow, protocol.ActionReadChannel.String())
		deniesView = deniesView || slices.Contains(o.Deny, protocol.ActionReadChannel.String())
	}
	b.Queue(deleteOverrides, change.Channels, change.Category)
	if len(change.Overrides) > 0 {
		b.Queue(insertOverrides, change.Channels, change.Category, change.Overrides)
	}
	b.Queue(updateOverridden, change.Channels, change.Preset, change.Synced, allowsView || deniesView, deniesView, change.ViewChanged)
	if change.ViewChanged && !isLostSightKnown {
		b.Queue(reviewChannels, change.Channels)
	}
	if change.Category != nil {
		b.Queue(updateCategoryPreset, change.Category, change.Preset)
	}
}
