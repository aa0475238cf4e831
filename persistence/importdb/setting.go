package importdb

import (
	"fmt"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// A setting is a value that an import gives to a row which it, or an earlier import, has stored. import_row lists each
// setting like a row, so it is set at most once: what users change or remove afterwards stays that way. Earlier releases
// imported rows without their settings, and users may have changed these rows since. Such a row refuses the setting.
//
// The first value of a setting is the ID of its row. In the SQL, t is that row, and i is the setting.
var (
	Topics = newSetting("topic of a channel", "channel", `topic = i.topic`,
		rowCheck{`t.topic IS NULL`, "its channel has a topic on this server"}, column("topic", "text"))

	// ChannelCategories syncs a channel with its category only if that changes no permission.
	ChannelCategories = newSetting("category of a channel", "channel", `category_id = i.category_id, permissions_synced = NOT EXISTS (
			SELECT FROM permission_override o WHERE o.channel_id = t.id OR o.category_id = i.category_id)`,
		rowCheck{`coalesce(t.category_id = i.category_id, true)
			AND NOT EXISTS (SELECT FROM category k WHERE k.id = i.category_id AND k.community_id <> t.community_id)`,
			"the channel has another category"},
		reference("category_id", "category", mustExist))

	ArchivedChannels = newSetting("archiving of a channel", "channel", `archived_at = coalesce(t.archived_at, i.archived_at)`,
		rowCheck{`NOT EXISTS (SELECT FROM message m WHERE m.channel_id = t.id AND NOT ` + persistence.IsImported("message", "m.id") + `)`,
			"the channel is in use on this server: it stays open"},
		column("archived_at", "timestamptz"))

	// Nicknames are only for placeholders. A nickname would hide the name that the user of an account has chosen.
	Nicknames = newSetting("nickname of a member", "membership", `nickname = i.nickname, folded_nickname = i.folded_nickname`,
		rowCheck{`t.nickname IS NULL AND ` + isPlaceholder("t.user_id"), "its user has an account or a nickname on this server"},
		column("nickname", "text"), column("folded_nickname", "text"))

	AltTexts = newSetting("alt text of a file", "file", `description = i.description`,
		rowCheck{`t.description = ''`, "its file has one on this server"}, column("description", "text"))

	TimeZones = newSetting("time zone of quiet hours", "user_notification_settings", `time_zone = i.time_zone`,
		rowCheck{`t.time_zone IS NULL`, "its user has a time zone on this server"}, column("time_zone", "text"))

	// RolePositions keeps Member last. A null position is that of Member.
	RolePositions = newSetting("position of a role", "role", `position = `+importedPosition,
		rowCheck{isInDefaultOrder, "the roles were reordered on this server"}, column("position", "integer"))

	// RoleSplits has the splits in which a role differs from their parents. actions are the role's other actions.
	RoleSplits = newSetting("splits of a role", "role", `granted_actions = i.granted, withheld_actions = i.withheld`,
		rowCheck{`t.actions @> i.actions AND t.actions <@ i.actions AND t.granted_actions || t.withheld_actions = '{}' AND NOT t.self_assignable`,
			"the role has other permissions on this server"},
		column("actions", "text[]"), column("granted", "text[]"), column("withheld", "text[]"))

	// RoleStyles has a role's color, and whether its members get a heading of their own.
	RoleStyles = newSetting("style of a role", "role", `color = i.color, hoist = i.hoist`,
		rowCheck{`t.color IS NULL AND t.hoist`, "the role has another style on this server"},
		column("color", "text"), column("hoist", "boolean"))

	// Presets says which channels may get their overrides: see Import.StoreOverrides.
	Presets = newSetting("overrides of a channel", "channel", `preset = i.preset`,
		rowCheck{`NOT EXISTS (SELECT FROM permission_override o WHERE o.channel_id = t.id)`, "the channel has overrides on this server"},
		column("preset", "text"))
)

// importedPosition is an SQL expression: the position that the setting i gives the role t.
var importedPosition = `coalesce(
	CASE WHEN i.position IS NOT NULL THEN greatest(least(i.position, ` + memberPosition + ` - 1), 1) END, ` + memberPosition + `)`

// memberPosition is an SQL expression: the position of Member in the community of the role t.
var memberPosition = fmt.Sprintf(`
	(SELECT coalesce(max(last.position), %d) FROM role last WHERE last.community_id = t.community_id AND last.kind = '%s')`,
	protocol.PositionMember, protocol.RoleMember)

// isInDefaultOrder is an SQL condition: in the community of the role t, nobody has moved an imported role that still waits
// for its position. One moved role counts for all, because a mix of two orders would be neither.
var isInDefaultOrder = fmt.Sprintf(`NOT EXISTS (
	SELECT FROM role o WHERE o.community_id = t.community_id AND %s
		AND NOT EXISTS (SELECT FROM import_row p WHERE p.kind = 'position of a role' AND p.id = o.id)
		AND o.position <> CASE o.kind WHEN '%s' THEN %d WHEN '%s' THEN %d ELSE %s END)`,
	persistence.IsImported("role", "o.id"), protocol.RoleCommunityAdmin, protocol.PositionAdmin, protocol.RoleModerator, protocol.PositionModerator,
	memberPosition)

// newSetting declares a setting of the rows of a table. Databases have the name, so it must not change.
func newSetting(name, table, assignments string, unchanged rowCheck, columns ...tableColumn) *Table {
	detailKinds[table] = append(detailKinds[table], name)
	id := "i." + table + "_id"
	unchanged.condition = `EXISTS (
		SELECT FROM ` + table + ` t WHERE t.id = ` + id + ` AND ` + persistence.IsImported(table, "t.id") + ` AND ` + unchanged.condition + `)`
	t := &Table{name: name, checks: []rowCheck{unchanged}, columns: append([]tableColumn{reference(table+"_id", table, mustExist)}, columns...)}
	t.sql = query(`
	WITH ` + t.inputSQL(table) + `, changed AS (
		UPDATE ` + table + ` t SET ` + assignments + ` FROM i WHERE t.id = ` + id + ` AND i.run_id IS NULL AND i.missing = '{}'
	), recorded AS (
		INSERT INTO import_row (kind, id, run_id) SELECT '` + name + `', ` + id + `, $1::integer FROM i
		WHERE i.run_id IS NULL AND NOT i.missing && ARRAY[` + strings.Join(t.requiredColumns(), ", ") + `] ON CONFLICT DO NOTHING
	)
	SELECT CASE WHEN i.run_id = $1 THEN 2 WHEN i.run_id IS NOT NULL THEN 3 WHEN i.missing = '{}' THEN 1 ELSE 4 END, i.missing FROM i ORDER BY i.n`)
	return t
}
