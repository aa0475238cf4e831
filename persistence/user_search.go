package persistence

import (
	"context"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/fulltext"
	"github.com/rookery-chat/rookery/protocol"
)

// searchWindow is the maximum number of users with a matching name that a search reads. Without this limit, a search
// would read all users if nearly all of them match but are left out as members of UserSearch.Community.
const searchWindow = `10000`

// byUsername is an SQL expression by which lists of users are sorted. An index has the same order.
const byUsername = `u.username COLLATE "C"`

// nameContains is an SQL condition: the username or the display name of the user u contains a text. nameArgs makes $1 to $3:
//   - $1 is a LIKE pattern with the text folded, that is, without case and accents. It is '%%' if the text is empty.
//   - $2 has hashes of short substrings of the text. With them, the index on name_parts finds candidates for the LIKE.
//   - $3 is a LIKE pattern in lower case, for users whose folded names are not stored yet.
const nameContains = `(u.name_parts @> $2::integer[] AND u.folded_name LIKE $1
	OR u.folded_name IS NULL AND lower(u.username || E'\n' || coalesce(u.display_name, '')) LIKE $3)`

// afterUser is an SQL condition: the user u comes after the user $4 in the order of byUsername, or $4 is null.
const afterUser = `($4::uuid IS NULL OR ` + byUsername + ` > (SELECT username FROM app_user WHERE id = $4))`

var (
	selectUserByName = query(`SELECT ` + publicUserColumns + ` FROM app_user u WHERE u.username = $1`)

	selectUsers = query(`
		SELECT ` + publicUserColumns + ` FROM app_user u
		WHERE ` + byUsername + ` > CASE WHEN $1::uuid IS NULL THEN '' ELSE (SELECT username FROM app_user WHERE id = $1) END
		ORDER BY ` + byUsername + ` LIMIT $2`)

	// searchUsers leaves out the members of the community $6, so that the caller $7 can invite the other users. That
	// would reveal the members to outsiders, so $6 is ignored unless the caller is a member or an instance owner ($8).
	// It always leaves out placeholders, because clients search for people who can answer.
	searchUsers = query(`
		SELECT ` + publicUserColumns + ` FROM (
			SELECT ` + publicUserColumns + ` FROM app_user u WHERE NOT u.placeholder AND ($1 = '%%' OR ` + nameContains + `) AND ` + afterUser + `
			ORDER BY ` + byUsername + ` LIMIT ` + searchWindow + `
		) AS u
		WHERE $6::uuid IS NULL OR NOT EXISTS (SELECT FROM membership m WHERE m.community_id = $6 AND m.user_id = u.id
			AND ($8 OR EXISTS (SELECT FROM membership own WHERE own.community_id = $6 AND own.user_id = $7)))
		ORDER BY ` + byUsername + ` LIMIT $5`)
)

// UserByName finds a user by the exact username. It returns NotFound if there is none.
func (db *DB) UserByName(ctx context.Context, name string) (protocol.PublicUser, error) {
	return readRow(ctx, db, "read user by name", errNoUser, scanStruct[protocol.PublicUser], selectUserByName, name)
}

// Users lists at most limit users, sorted by username. If the user "after" was deleted, the page has no start and is empty.
func (db *DB) Users(ctx context.Context, after protocol.UserID, limit int) (protocol.UserPage, error) {
	list, err := listRows(ctx, db, "list users", scanStruct[protocol.PublicUser], selectUsers, after, limit+1)
	p := protocol.UserPage{Users: list}
	if len(list) > limit { // there is a next page
		p.Users, p.ContinuationToken = list[:limit], &list[limit-1].ID
	}
	return p, err
}

// UserSearch says which users to find.
type UserSearch struct {
	Part          string          // a text in the username or display name; empty: all users
	After         protocol.UserID // the last user of the previous page
	Limit         int
	Community     protocol.CommunityID // leave out the members of this community; zero: leave out nobody
	Caller        protocol.UserID      // who searches
	CallerIsOwner bool                 // Caller is an owner of the instance
}

// SearchUsers finds users by a part of their username or display name, ignoring case and accents. It
// sorts them by username. If more than searchWindow users match, it may find only some of them.
func (db *DB) SearchUsers(ctx context.Context, s UserSearch) ([]protocol.PublicUser, error) {
	args := append(nameArgs(s.Part), s.After, s.Limit, s.Community, s.Caller, s.CallerIsOwner)
	return listRows(ctx, db, "search users", scanStruct[protocol.PublicUser], searchUsers, args...)
}

// nameArgs returns an option for pgx and the arguments $1 to $3 of nameContains. The option makes Postgres plan the
// query for each call, because the best plan depends on how rare the text is.
func nameArgs(part string) []any {
	folded := fulltext.FoldName(part)
	unfolded := strings.ToLower(strings.TrimSpace(part))
	return []any{pgx.QueryExecModeDescribeExec, containsPattern(folded), fulltext.PiecesOf(folded), containsPattern(unfolded)}
}

var likeEscapes = strings.NewReplacer(`\`, `\\`, `%`, `\%`, `_`, `\_`)

// containsPattern returns a pattern for LIKE that matches everything that contains the text.
func containsPattern(text string) string { return "%" + likeEscapes.Replace(text) + "%" }

// So that searches ignore case and accents, app_user has folded names in folded_name. name_parts has hashes of
// their pieces of one to three characters (fulltext.AppendPieces), for an index. Nodes of earlier releases store
// neither, so both columns may be null.
var (
	selectUnfolded = query(`
		SELECT id, username, display_name, email FROM app_user WHERE folded_name IS NULL
		ORDER BY id LIMIT $1 FOR NO KEY UPDATE SKIP LOCKED`)

	selectNames  = query(`SELECT id, username, display_name, email FROM app_user WHERE id = $1`)
	updateFolded = query(`UPDATE app_user SET folded_name = $2, name_parts = $3 WHERE id = $1`)
)

// userNames has the texts by which users are found.
type userNames struct {
	ID          protocol.UserID
	Username    string
	DisplayName *string
	Email       *string
}

// folded returns the values of the columns folded_name and name_parts. name_parts also covers the e-mail address, which
// only the list of accounts for administrators searches.
func (n *userNames) folded() (text string, parts []int32) {
	username, display := fulltext.FoldName(n.Username), ""
	if n.DisplayName != nil {
		display = fulltext.FoldName(*n.DisplayName)
	}
	parts = fulltext.AppendPieces(fulltext.AppendPieces(nil, username), display)
	if n.Email != nil {
		parts = fulltext.AppendPieces(parts, fulltext.FoldName(*n.Email))
	}
	slices.Sort(parts)
	return username + "\n" + display, slices.Compact(parts)
}

// storeFoldedNames stores the folded names of the users whom a query selects, and returns the number of users. sql is
// selectNames or selectUnfolded, and arg its argument.
func storeFoldedNames(ctx context.Context, tx pgx.Tx, sql string, arg any) (folded int, err error) {
	list, err := collect(ctx, tx, scanStruct[userNames], sql, arg)
	if err != nil || len(list) == 0 {
		return 0, err
	}
	b := &pgx.Batch{}
	for i := range list {
		text, parts := list[i].folded()
		b.Queue(updateFolded, list[i].ID, text, parts)
	}
	return len(list), tx.SendBatch(ctx, b).Close()
}

func storeFoldedNamesOf(ctx context.Context, tx pgx.Tx, user protocol.UserID) error {
	_, err := storeFoldedNames(ctx, tx, selectNames, user)
	return err
}

// FoldMissingNames stores folded names for some users who have none. It returns their number; 0: all users have them.
func (db *DB) FoldMissingNames(ctx context.Context) (folded int, err error) {
	const maxUsers = 500 // limits how many rows the transaction locks
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		folded, err = storeFoldedNames(ctx, tx, selectUnfolded, maxUsers)
		return err
	})
	return folded, translateError(err, "fold names of users")
}
