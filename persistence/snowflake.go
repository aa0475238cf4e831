package persistence

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// The table snowflake has the IDs that Discord's API shows for our UUIDs. A row is added when a bot first needs it. It
// outlives its target until the next DeleteUnusedSnowflakes, because the event about a deletion needs it.

// discordOrigin is import_run.origin for exports from Discord. Runs that read the API append a slash and the guild.
const discordOrigin = protocol.DiscordOrigin

// datedKinds are the kinds whose tables have the column created_at.
var datedKinds = []discord.Kind{
	discord.KindUser, discord.KindCommunity, discord.KindChannel, discord.KindCategory, discord.KindGroup, discord.KindRole,
	discord.KindEmoji, discord.KindSticker, discord.KindWebhook, discord.KindEvent,
}

// forDatedKinds joins the SQL fragments of all datedKinds. A kind is also the name of its table.
func forDatedKinds(fragment func(kind string) string) string {
	var b strings.Builder
	for _, kind := range datedKinds {
		b.WriteString(fragment(string(kind)))
	}
	return b.String()
}

func whenKindThenCreatedAt(kind string) string {
	return ` WHEN '` + kind + `' THEN (SELECT created_at FROM ` + kind + ` WHERE id = n.target)`
}

func unionUnusedSnowflakes(kind string) string {
	return ` UNION ALL SELECT id, kind FROM snowflake s
		WHERE kind = '` + kind + `' AND NOT EXISTS (SELECT FROM ` + kind + ` WHERE id = s.target)`
}

// discordRows is an SQL expression for FROM: the import_rows r that have an ID from Discord.
const discordRows = `import_row r JOIN import_run run ON run.id = r.run_id AND split_part(run.origin, '/', 1) = '` + discordOrigin + `' AND r.foreign_id IS NOT NULL`

var (
	selectSnowflakes = query(`
		SELECT s.kind, s.target, s.id FROM unnest($1::text[], $2::uuid[]) AS n (kind, target)
		JOIN snowflake s ON s.kind = n.kind AND s.target = n.target AND NOT s.superseded`)

	selectSnowflakeTargets = query(`SELECT kind, target, id FROM snowflake WHERE id = ANY ($2) AND kind = ANY ($1)`)

	// selectSnowflakeSources returns a snowflakeSource for each target, in order. An account that has claimed a
	// placeholder has the placeholder's ID.
	selectSnowflakeSources = query(`
		WITH claimed AS MATERIALIZED (
			SELECT claim.foreign_id AS account, min(r.foreign_id) AS foreign_id
			FROM ` + discordRows + ` JOIN import_row claim ON claim.kind = '` + ClaimedPlaceholder + `' AND claim.id = r.id
			WHERE r.kind = 'app_user' AND claim.foreign_id = ANY ($2::uuid[]::text[]) GROUP BY claim.foreign_id
		)
		SELECT CASE n.kind` + forDatedKinds(whenKindThenCreatedAt) + ` END,
			coalesce((SELECT r.foreign_id FROM ` + discordRows + ` WHERE r.kind = n.kind AND r.id = n.target), claimed.foreign_id, '')
		FROM unnest($1::text[], $2::uuid[]) WITH ORDINALITY AS n (kind, target, position)
		LEFT JOIN claimed ON n.kind = 'app_user' AND claimed.account = n.target::text ORDER BY n.position`)

	// insertSnowflakes lets only fixed IDs repeat in another kind: on Discord, an old guild shares its ID with its first channel.
	insertSnowflakes = query(`
		INSERT INTO snowflake (kind, target, id, fixed)
		SELECT * FROM unnest($1::text[], $2::uuid[], $3::bigint[], $4::boolean[]) AS n (kind, target, id, fixed)
		WHERE n.fixed OR NOT EXISTS (SELECT FROM snowflake s WHERE s.id = n.id) ORDER BY n.kind, n.target ON CONFLICT DO NOTHING`)

	// selectImportedTargets returns those of the mappings that an import from Discord has stored.
	selectImportedTargets = query(`
		SELECT n.kind, coalesce(claim.foreign_id::uuid, n.target), n.id
		FROM unnest($1::text[], $2::uuid[], $3::bigint[]) AS n (kind, target, id)
		JOIN import_row r ON r.kind = n.kind AND r.id = n.target AND r.foreign_id IS NOT NULL
		LEFT JOIN import_row claim ON claim.kind = '` + ClaimedPlaceholder + `' AND claim.id = n.target`)

	// The account $2 claims the placeholder $1. Bots have stored their data under the ID from Discord, so that ID wins.
	// Other IDs of both users still lead to the account.
	supersedeSnowflake = query(`
		UPDATE snowflake SET superseded = true WHERE kind = 'app_user' AND target = $2 AND NOT fixed
			AND EXISTS (SELECT FROM ` + discordRows + ` WHERE r.kind = 'app_user' AND r.id = $1)`)
	moveSnowflake = query(`
		UPDATE snowflake s SET target = $2, superseded = s.superseded OR NOT s.fixed
			OR EXISTS (SELECT FROM snowflake o WHERE o.kind = 'app_user' AND o.target = $2 AND NOT o.superseded)
		WHERE s.kind = 'app_user' AND s.target = $1`)

	deleteUnusedSnowflakes = query(`
		DELETE FROM snowflake WHERE (id, kind) IN (
			SELECT id, kind FROM snowflake s WHERE kind = 'thread' AND NOT EXISTS (SELECT FROM message WHERE id = s.target)` +
		forDatedKinds(unionUnusedSnowflakes) + `
			LIMIT $1)`)

	selectLabels = query(`
		SELECT 'channel', id, community_id, name, forum IS NOT NULL, false, NULL::uuid FROM channel WHERE id = ANY ($1) AND deleted_at IS NULL
		UNION ALL SELECT 'category', id, community_id, name, false, false, NULL FROM category WHERE id = ANY ($1)
		UNION ALL SELECT 'role', id, community_id, name, false, false, NULL FROM role WHERE id = ANY ($1)
		UNION ALL SELECT 'custom_emoji', e.id, e.community_id, e.name, false, f.mime_type = 'image/gif', f.id
			FROM custom_emoji e JOIN file f ON f.id = e.file_id WHERE e.id = ANY ($1)
		UNION ALL SELECT 'sticker', s.id, s.community_id, s.name, false, f.mime_type = 'image/gif', f.id
			FROM sticker s JOIN file f ON f.id = s.file_id WHERE s.id = ANY ($1)`)
)

// snowflakeSource is what a new ID is made from.
type snowflakeSource struct {
	CreatedAt protocol.Instant // 0: not known
	ForeignID string           // from Discord; that of an emoji is GUILD/ID. Empty: none
}

// mappingColumns returns the arrays for unnest.
func mappingColumns(list []discord.Mapping) (kinds []string, targets []protocol.AnyID, ids []int64) {
	for _, m := range list {
		kinds, targets, ids = append(kinds, string(m.Kind)), append(targets, m.ID), append(ids, int64(m.Snowflake))
	}
	return kinds, targets, ids
}

// Snowflake returns one ID, like Snowflakes.
func (db *DB) Snowflake(ctx context.Context, ref discord.Ref) (discord.Snowflake, error) {
	ids, err := db.Snowflakes(ctx, []discord.Mapping{{Ref: ref}})
	return ids[ref], err
}

// Snowflakes returns an ID for each of the wanted Refs, and adds the missing rows. A new row gets the wanted Snowflake if
// that is not 0, else the ID that its target had on Discord, else one from the time of the target's creation.
func (db *DB) Snowflakes(ctx context.Context, wanted []discord.Mapping) (map[discord.Ref]discord.Snowflake, error) {
	const maxAttempts = 20
	ids, missing := make(map[discord.Ref]discord.Snowflake, len(wanted)), slices.Clone(wanted)
	for attempt := range maxAttempts {
		kinds, targets, _ := mappingColumns(missing)
		stored, err := listRows(ctx, db, "read snowflakes", scanStruct[discord.Mapping], selectSnowflakes, kinds, targets)
		if err != nil {
			return nil, err
		}
		for _, m := range stored {
			ids[m.Ref] = m.Snowflake
		}
		if missing = slices.DeleteFunc(missing, func(m discord.Mapping) bool { return ids[m.Ref] != 0 }); len(missing) == 0 {
			return ids, nil
		}
		if err := db.addSnowflakes(ctx, missing, attempt); err != nil {
			return nil, err
		}
	}
	return nil, fmt.Errorf("no free snowflake for %s %s", missing[0].Kind, missing[0].ID)
}

// addSnowflakes tries to add rows. Each attempt tries the next higher IDs.
func (db *DB) addSnowflakes(ctx context.Context, wanted []discord.Mapping, attempt int) error {
	kinds, targets, ids := mappingColumns(wanted)
	sources, err := listRows(ctx, db, "read the sources of snowflakes", scanStruct[snowflakeSource], selectSnowflakeSources, kinds, targets)
	if err != nil {
		return err
	}
	fixed := make([]bool, len(wanted))
	for i, s := range sources {
		if imported, err := discord.ParseSnowflake(s.ForeignID[strings.LastIndexByte(s.ForeignID, '/')+1:]); err == nil {
			ids[i] = max(int64(imported), 0) // Discord has no IDs with the highest bit
		}
		if fixed[i] = ids[i] != 0 && attempt == 0; ids[i] == 0 {
			ids[i] = int64(discord.NewSnowflake(s.timeOf(targets[i]), targets[i]))
		}
		ids[i] += int64(attempt)
	}
	return db.exec(ctx, "add snowflakes", insertSnowflakes, kinds, targets, ids, fixed)
}

func (s snowflakeSource) timeOf(target protocol.AnyID) protocol.Instant {
	switch {
	case s.CreatedAt != 0:
		return s.CreatedAt
	case !target.Time().IsZero():
		return protocol.InstantOf(target.Time())
	}
	return protocol.InstantOf(time.Now())
}

// RefsOf returns what the IDs stand for among some kinds. It also knows imported IDs that have no row yet, except those of emoji.
func (db *DB) RefsOf(ctx context.Context, kinds []discord.Kind, ids []discord.Snowflake) (map[discord.Snowflake]discord.Ref, error) {
	numbers := make([]int64, len(ids))
	for i, id := range ids {
		numbers[i] = int64(id)
	}
	found, err := listRows(ctx, db, "resolve snowflakes", scanStruct[discord.Mapping], selectSnowflakeTargets, kinds, numbers)
	refs := make(map[discord.Snowflake]discord.Ref, len(ids))
	for _, m := range found {
		refs[m.Snowflake] = m.Ref
	}
	var candidates []discord.Mapping
	for _, id := range ids {
		for _, kind := range kinds {
			if _, isKnown := refs[id]; !isKnown {
				target := ImportedID(discordOrigin, string(kind), id.String())
				candidates = append(candidates, discord.Mapping{Ref: discord.RefTo(kind, target), Snowflake: id})
			}
		}
	}
	if err != nil || len(candidates) == 0 {
		return refs, err
	}
	candidateKinds, targets, numbers := mappingColumns(candidates)
	found, err = listRows(ctx, db, "resolve imported snowflakes", scanStruct[discord.Mapping], selectImportedTargets,
		candidateKinds, targets, numbers)
	for _, m := range found {
		refs[m.Snowflake] = m.Ref
	}
	return refs, err
}

// Labels describes those of the IDs that are channels, categories, roles, emoji or stickers.
func (db *DB) Labels(ctx context.Context, ids []protocol.AnyID) ([]discord.Label, error) {
	return listRows(ctx, db, "read labels", scanStruct[discord.Label], selectLabels, ids)
}

// DeleteUnusedSnowflakes deletes at most limit rows whose targets were deleted, and reports whether there were any.
func (db *DB) DeleteUnusedSnowflakes(ctx context.Context, limit int) (bool, error) {
	return db.execAndReportChange(ctx, "delete unused snowflakes", deleteUnusedSnowflakes, limit)
}
