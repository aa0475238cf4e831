package persistence

import (
	"context"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/fulltext"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/letters"
)

// searchWindow is the maximum number of users with a matching name that a search reads. A search can leave out strangers, and the
// members of a community. Without this limit, it would read all users if it leaves out nearly all of them.
const searchWindow = `10000`

// maxListedMembers is the number of members in the caller's communities up to which a search reads only them. Beyond it, they are
// frequent enough to be found among the users with a matching name.
const maxListedMembers = 2000

// byUsername is an SQL expression by which lists of users are sorted. An index has the same order.
const byUsername = `u.username COLLATE "C"`

// For searches, app_user has two columns. Both are null in rows of release 2671042, until FoldMissingNames fills them.
//   - folded_name has the username and the display name, folded: without case and accents.
//   - name_parts has hashes of their pieces, for an index. A piece is a substring of one to three characters.

// nameContains is an SQL condition: the username or the display name of the user u contains a text. nameArgs makes $1 to $3:
//   - $1 is a regular expression for the folded text, with all variants of its letters. It is empty if the text is.
//   - $2 has hashes of pieces of the text. With them, the index on name_parts finds candidates for $1.
//   - $3 is a LIKE pattern in lower case, for users whose folded names are not stored yet.
const nameContains = `(` + hasNamePieces + ` AND u.folded_name ~ $1
	OR u.folded_name IS NULL AND lower(u.username || E'\n' || coalesce(u.display_name, '')) LIKE $3)`

// hasNamePieces is a part of nameContains. The first four elements of $2 (letters.MaxSpellings) are NameQuery.OneOf,
// filled up with nulls. The others are NameQuery.AllOf.
const hasNamePieces = `u.name_parts @> ($2::integer[])[5:] AND (($2::integer[])[1] IS NULL OR u.name_parts && ($2::integer[])[:4])`

// afterUser is an SQL condition: the user u comes after the user $4 in the order of byUsername, or $4 is null.
const afterUser = `($4::uuid IS NULL OR ` + byUsername + ` > (SELECT username FROM app_user WHERE id = $4))`

var (
	selectUserByName = query(`SELECT ` + publicUserColumns + ` FROM app_user u WHERE u.username = $1 AND ($2 OR NOT ` + isApplicant + `)`)

	// selectUsers returns the $2 users that follow the user $1. If $1 is null, it starts at the first user.
	selectUsers = query(`
		SELECT ` + publicUserColumns + ` FROM app_user u
		WHERE ` + byUsername + ` > CASE WHEN $1::uuid IS NULL THEN '' ELSE (SELECT username FROM app_user WHERE id = $1) END
			AND NOT ` + isApplicant + `
		ORDER BY ` + byUsername + ` LIMIT $2`)

	// selectCircle reads a circle of the user $1, with at most $2 members.
	selectCircle = query(`
		SELECT ARRAY (` + acquaintances + `), shared.ids, ARRAY (
			SELECT m.user_id FROM unnest(shared.ids) AS c (id), LATERAL (
				SELECT user_id FROM membership WHERE community_id = c.id ORDER BY user_id LIMIT $2) AS m LIMIT $2)
		FROM (SELECT ARRAY (SELECT own.community_id FROM (` + permittedCommunities("$1", protocol.ActionReadMember) + `) AS own
			WHERE ` + isLiveCommunity("own.community_id") + `) AS ids OFFSET 0) AS shared`)

	selectIDByName = query(`SELECT id FROM app_user WHERE username = $1`)

	// searchUsers finds at most $5 users by name, but no placeholders, who could not answer. The outer WHERE leaves out the
	// members of the community $6, so that the caller can invite the others. That would reveal who is a member. So it leaves
	// out nobody unless the caller $7 is a member too, or an instance owner ($8). $9 to $11 are a searchScope.
	searchUsers = query(`
		SELECT ` + publicUserColumns + ` FROM (
			SELECT ` + publicUserColumns + ` FROM app_user u
			WHERE NOT u.placeholder AND ($1 = '' OR ` + nameContains + `) AND ` + afterUser + `
				AND ($8 OR NOT ` + isApplicant + `) -- only owners find applicants
				AND ($9::uuid[] IS NULL OR u.id = ANY ($9))
			ORDER BY ` + byUsername + ` LIMIT ` + searchWindow + `
		) AS u
		WHERE ($6::uuid IS NULL OR NOT EXISTS (SELECT FROM membership m WHERE m.community_id = $6 AND m.user_id = u.id
			AND ($8 OR EXISTS (SELECT FROM membership own WHERE own.community_id = $6 AND own.user_id = $7))))
			AND ($10::uuid[] IS NULL OR u.id = ANY ($11::uuid[])
				OR ` + RowExists(`FROM membership m WHERE m.user_id = u.id AND array_position($10, m.community_id) > 0`) + `)
		ORDER BY ` + byUsername + ` LIMIT $5`)
)

// UserByName finds a user by the exact username. It returns NotFound if there is none.
func (db *DB) UserByName(ctx context.Context, name string, findsApplicants bool) (protocol.PublicUser, error) {
	return readRowOrError(ctx, db, "read user by name", errNoUser, scanStruct[protocol.PublicUser], selectUserByName, name, findsApplicants)
}

// Users lists at most limit users, sorted by username. If the user "after" was deleted, the page is empty.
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
	FindsEveryone bool                 // and not only the circle of Caller
}

// circle has those whom a user can find by a part of their name.
type circle struct {
	Acquaintances []protocol.UserID      // the user, the user's friends, and the members of the user's groups
	Communities   []protocol.CommunityID // whose members the user may list
	Members       []protocol.UserID      // of Communities; incomplete if there are more than maxListedMembers
}

// searchScope restricts searchUsers. The zero value doesn't.
type searchScope struct {
	only        []protocol.UserID      // the users to read
	communities []protocol.CommunityID // a user must be in one of these,
	orAmong     []protocol.UserID      // or among these
}

func (c circle) scope() searchScope {
	if len(c.Members) <= maxListedMembers {
		return searchScope{only: slices.Concat(c.Acquaintances, c.Members)}
	}
	return searchScope{communities: c.Communities, orAmong: c.Acquaintances}
}

// SearchUsers finds the users of the caller's circle by a part of their username or display name, ignoring case and accents, and
// sorts them by username. Before them comes the user with exactly that username, who can be anyone. If more than searchWindow users
// match, it may find only some of them.
func (db *DB) SearchUsers(ctx context.Context, s UserSearch) ([]protocol.PublicUser, error) {
	var scope searchScope
	if !s.FindsEveryone {
		c, err := readRowOrError(ctx, db, "read whom a user can find", errNoUser, scanStruct[circle], selectCircle, s.Caller,
			maxListedMembers+1)
		if err != nil {
			return nil, err
		}
		scope = c.scope()
	}
	username := strings.ToLower(strings.TrimPrefix(strings.TrimSpace(s.Part), "@"))
	exact, err := readValueOrZero[protocol.UserID](ctx, db, "look up a username", selectIDByName, username)
	if err != nil {
		return nil, err
	}
	found := []protocol.PublicUser{}
	switch {
	case exact.IsZero():
	case s.After.IsZero():
		anyName := s
		anyName.Part = ""
		if found, err = db.searchUsersIn(ctx, searchScope{only: []protocol.UserID{exact}}, anyName); err != nil {
			return nil, err
		}
	case s.After == exact: // the previous page had nothing else
		s.After = protocol.UserID{}
	}
	others, err := db.searchUsersIn(ctx, scope, s)
	found = append(found, slices.DeleteFunc(others, func(u protocol.PublicUser) bool { return u.ID == exact })...)
	return found[:min(len(found), s.Limit)], err
}

// searchUsersIn reads one user more than s.Limit, because SearchUsers may drop one.
func (db *DB) searchUsersIn(ctx context.Context, scope searchScope, s UserSearch) ([]protocol.PublicUser, error) {
	args := append(nameArgs(s.Part), s.After, s.Limit+1, s.Community, s.Caller, s.CallerIsOwner, scope.only, scope.communities,
		scope.orAmong)
	return listRows(ctx, db, "search users", scanStruct[protocol.PublicUser], searchUsers, args...)
}

// nameArgs returns the arguments $1 to $3 of nameContains, after a QueryExecMode, which pgx does not count as an argument.
// That mode makes Postgres plan the query for each call, because the best plan depends on how rare the text is.
func nameArgs(part string) []any {
	q := fulltext.ParseName(part)
	pieces := make([]*int32, letters.MaxSpellings)
	for i := range q.OneOf {
		pieces[i] = &q.OneOf[i]
	}
	for i := range q.AllOf {
		pieces = append(pieces, &q.AllOf[i])
	}
	unfolded := strings.ToLower(strings.TrimSpace(part))
	return []any{pgx.QueryExecModeDescribeExec, q.Pattern, pieces, containsPattern(unfolded)}
}

var likeEscapes = strings.NewReplacer(`\`, `\\`, `%`, `\%`, `_`, `\_`)

// containsPattern returns a pattern for LIKE that matches everything that contains the text.
func containsPattern(text string) string { return "%" + likeEscapes.Replace(text) + "%" }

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
func (n *userNames) folded() (text string, pieces []int32) {
	username, display := fulltext.FoldName(n.Username), ""
	if n.DisplayName != nil {
		display = fulltext.FoldName(*n.DisplayName)
	}
	pieces = fulltext.AppendPieces(fulltext.AppendPieces(nil, username), display)
	if n.Email != nil {
		pieces = fulltext.AppendPieces(pieces, fulltext.FoldName(*n.Email))
	}
	slices.Sort(pieces)
	return username + "\n" + display, slices.Compact(pieces)
}

// storeFoldedNames stores the folded names of the users whom a query selects, and returns the number of users. sql is
// selectNames or selectUnfolded, and arg its argument.
func storeFoldedNames(ctx context.Context, tx pgx.Tx, sql string, arg any) (count int, err error) {
	list, err := Collect(ctx, tx, scanStruct[userNames], sql, arg)
	if err != nil || len(list) == 0 {
		return 0, err
	}
	b := &pgx.Batch{}
	for _, names := range list {
		text, pieces := names.folded()
		b.Queue(updateFolded, names.ID, text, pieces)
	}
	return len(list), tx.SendBatch(ctx, b).Close()
}

func storeFoldedNamesOf(ctx context.Context, tx pgx.Tx, user protocol.UserID) error {
	_, err := storeFoldedNames(ctx, tx, selectNames, user)
	return err
}

// FoldMissingNames stores folded names for some users who have none. It returns their number; 0: all users have them.
func (db *DB) FoldMissingNames(ctx context.Context) (count int, err error) {
	const maxUsers = 500 // limits how many rows the transaction locks
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		count, err = storeFoldedNames(ctx, tx, selectUnfolded, maxUsers)
		return err
	})
	return count, TranslateError(err, "fold names of users")
}
