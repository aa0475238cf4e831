package persistence

import (
	"context"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/fulltext"
	"github.com/rookery-chat/rookery/protocol"
)

// firstByName returns a part of selectMembersByPrefix. An index must have the order of the SQL expression name. The
// subqueries hide the range from the planner, which would take many a prefix for rare, and then read and sort all its matches.
func firstByName(name, rest string) string {
	name += ` COLLATE "C"`
	return `(SELECT m.id, ` + name + ` AS name FROM membership m ` + rest + ` AND m.community_id = $1
		AND ` + name + ` BETWEEN (SELECT $2::text) AND (SELECT $4::text) ORDER BY 2 LIMIT $3)`
}

// selectMembersByPrefix returns up to $3 members of the community $1 with a name between $2 and $4, sorted by that name.
var selectMembersByPrefix = query(`
	SELECT ` + membershipColumns + `, ` + publicUserColumns + ` FROM (
		SELECT id, min(name) AS name FROM (
			` + firstByName(`left(u.folded_name, 32)`, `JOIN app_user u ON u.id = m.user_id`) + `
			UNION ALL ` + firstByName(`left(split_part(u.folded_name, chr(10), 2), 32)`, `JOIN app_user u ON u.id = m.user_id`) + `
			UNION ALL ` + firstByName(`m.folded_nickname`, `WHERE m.nickname IS NOT NULL`) + `
		) AS named GROUP BY id ORDER BY 2, id LIMIT $3
	) AS found JOIN membership m ON m.id = found.id JOIN app_user u ON u.id = m.user_id AND NOT u.banned
	ORDER BY found.name, found.id`)

// CompleteMembers is like SearchMembers, but begins with the members who have a name that equals the text or starts with it.
// The larger the community, the more often those fill the list, which saves the search inside names.
func (db *DB) CompleteMembers(ctx context.Context, community protocol.CommunityID, text string, limit int) ([]protocol.Membership, error) {
	prefix := fulltext.FoldName(text)
	if prefix == "" {
		return db.SearchMembers(ctx, community, text, protocol.UserID{}, limit)
	}
	list, err := listRows(ctx, db, "complete a member's name", scanMember, selectMembersByPrefix,
		pgx.QueryExecModeDescribeExec /* plans for this community's size */, community, prefix, limit, prefix+string(utf8.MaxRune))
	if err != nil || len(list) == limit {
		return list, err
	}
	const candidates = 100 // so that "lee" finds Bruce Lee among many Kathleens
	others, err := db.SearchMembers(ctx, community, text, protocol.UserID{}, max(limit, candidates))
	prefix = fulltext.ComparableName(text)
	atWordStart := slices.DeleteFunc(slices.Clone(others), func(m protocol.Membership) bool { return !hasWordWith(prefix, m) })
	for _, other := range append(atWordStart, others...) {
		if len(list) < limit && !slices.ContainsFunc(list, func(m protocol.Membership) bool { return m.ID == other.ID }) {
			list = append(list, other)
		}
	}
	return list, err
}

func hasWordWith(prefix string, m protocol.Membership) bool {
	names := m.User.Username + " " + protocol.ValueOr(m.User.DisplayName, "") + " " + protocol.ValueOr(m.Nickname, "")
	words := strings.FieldsFunc(fulltext.ComparableName(names), func(r rune) bool { return !unicode.IsLetter(r) })
	return slices.ContainsFunc(words, func(word string) bool { return strings.HasPrefix(word, prefix) })
}
