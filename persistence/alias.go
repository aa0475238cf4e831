package persistence

import (
	"context"
	"math"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectCommunityOfAlias   = query(`SELECT community_id FROM alias_group WHERE id = $1`)
	hasAtLeastNAliases       = query(`SELECT count(*) >= $2 FROM alias_group WHERE community_id = $1`)
	aliasHasMoreThanNMembers = query(`SELECT count(*) > $2 FROM alias_group_member WHERE alias_group_id = $1`)

	selectAliases = query(`
		SELECT g.id, g.name, g.community_id, (SELECT count(*) FROM alias_group_member a WHERE a.alias_group_id = g.id)
		FROM alias_group g WHERE g.community_id = $1 ORDER BY g.name COLLATE "C", g.id`)

	selectAlias        = query(`SELECT id, name, community_id, created_at FROM alias_group WHERE id = $1`)
	selectAliasMembers = query(`
		SELECT u.id, u.username, u.display_name, u.avatar_file_id
		FROM alias_group_member a JOIN app_user u ON u.id = a.user_id WHERE a.alias_group_id = $1 ORDER BY ` + byUsername)

	lockAlias        = query(`SELECT id FROM alias_group WHERE id = $1 AND community_id = $2 FOR UPDATE`)
	selectAliasTaken = query(`SELECT EXISTS (SELECT FROM alias_group WHERE community_id = $1 AND name = $2 AND id <> $3)`)
	insertAlias      = query(`INSERT INTO alias_group (id, name, community_id, created_at) VALUES ($1, $2, $3, $4)`)
	renameAlias      = query(`UPDATE alias_group SET name = $2 WHERE id = $1`)

	// removeAliasMentions removes the mentions of the alias group $1 from at most $2 messages.
	removeAliasMentions = removeMentions("alias_id",
		`spans = replace(m.spans::text, '"aliasId":"' || $1::uuid || '"', '"aliasId":null')::json`)

	// insertAliasMembers returns only the users who were not members before.
	insertAliasMembers = query(`
		INSERT INTO alias_group_member (id, alias_group_id, user_id)
		SELECT gen_random_uuid(), $1, n FROM unnest($2::uuid[]) AS n
		ON CONFLICT (alias_group_id, user_id) DO NOTHING RETURNING user_id`)

	deleteAliasMember       = query(`DELETE FROM alias_group_member WHERE alias_group_id = $1 AND user_id = $2`)
	deleteOtherAliasMembers = query(`
		DELETE FROM alias_group_member WHERE alias_group_id = $1 AND user_id <> ALL ($2) RETURNING user_id`)
)

var (
	errTooManyAliases = protocol.Conflict(protocol.ReasonTooManyAliasGroups, "The community has as many alias groups as it can have")
	errNoAlias        = protocol.NotFound(protocol.ReasonAliasGroupNotFound, "Alias group not found")
)

// CommunityOfAlias finds the community of an alias group, which never changes, or returns NotFound.
func (db *DB) CommunityOfAlias(ctx context.Context, id protocol.AliasGroupID) (protocol.CommunityID, error) {
	operation := "find community of alias group " + id.String()
	return readRowOrError(ctx, db, operation, errNoAlias, pgx.RowTo[protocol.CommunityID], selectCommunityOfAlias, id)
}

// Aliases lists the alias groups of a community by name.
func (db *DB) Aliases(ctx context.Context, community protocol.CommunityID) ([]protocol.AliasSummary, error) {
	return listRows(ctx, db, "list alias groups", scanStruct[protocol.AliasSummary], selectAliases, community)
}

// Alias reads an alias group with its members, who are sorted by name. It returns NotFound if there is no such group.
func (db *DB) Alias(ctx context.Context, id protocol.AliasGroupID) (*protocol.AliasGroup, error) {
	g := &protocol.AliasGroup{}
	b := &pgx.Batch{}
	queueAlias(b, id, g)
	err := db.pool.SendBatch(ctx, b).Close()
	return g, TranslateError(replaceNoRows(err, errNoAlias), "read alias group "+id.String())
}

// queueAlias adds queries to a batch. When the batch runs, they store the alias group with its members in *g.
func queueAlias(b *pgx.Batch, id protocol.AliasGroupID, g *protocol.AliasGroup) {
	b.Queue(selectAlias, id).QueryRow(func(row pgx.Row) error {
		return row.Scan(&g.ID, &g.Name, &g.CommunityID, &g.CreatedAt)
	})
	b.Queue(selectAliasMembers, id).Query(func(rows pgx.Rows) (err error) {
		g.Members, err = pgx.CollectRows(rows, scanStruct[protocol.Author])
		g.MemberCount = len(g.Members)
		return err
	})
}

// checkAliasName returns a conflict if another group of the community has this name. id is the group that wants it.
func checkAliasName(ctx context.Context, tx pgx.Tx, community protocol.CommunityID, name string,
	id protocol.AliasGroupID) error {
	errTaken := protocol.Conflict(protocol.ReasonAliasGroupNameTaken, `Alias group "`+name+`" already exists in this community`)
	return refuseIf(ctx, tx, errTaken, selectAliasTaken, community, name, id)
}

// CreateAlias stores an alias group with its members, and returns it. If a group with this ID exists, an earlier
// request has created it, but its answer was lost: then CreateAlias returns the existing group.
//
// errMembers is the result of the caller's check of the members. CreateAlias returns it only if the name is free,
// because clients expect that order of errors.
func (db *DB) CreateAlias(ctx context.Context, lease Lease, g protocol.AliasGroup, members []protocol.UserID,
	errMembers error) (*protocol.AliasGroup, error) {
	stored := &protocol.AliasGroup{}
	err := db.fencedTx(ctx, lease, "create alias group", func(tx pgx.Tx) error {
		existing, err := tx.Exec(ctx, lockAlias, g.ID, g.CommunityID)
		if err != nil {
			return err
		}
		b := &pgx.Batch{}
		if isNew := existing.RowsAffected() == 0; isNew { // lockAlias has selected no row
			if err := checkNewAlias(ctx, tx, g, errMembers); err != nil {
				return err
			}
			b.Queue(insertAlias, g.ID, g.Name, g.CommunityID, g.CreatedAt)
			b.Queue(insertAliasMembers, g.ID, members)
		}
		queueAlias(b, g.ID, stored)
		return tx.SendBatch(ctx, b).Close()
	})
	return stored, err
}

func checkNewAlias(ctx context.Context, tx pgx.Tx, g protocol.AliasGroup, errMembers error) error {
	if err := checkAliasName(ctx, tx, g.CommunityID, g.Name, g.ID); err != nil {
		return err
	}
	if errMembers != nil {
		return errMembers
	}
	return refuseIf(ctx, tx, errTooManyAliases, hasAtLeastNAliases, g.CommunityID, protocol.MaxAliasGroups)
}

// changeAlias locks an alias group of the community and runs change in the same transaction, or returns NotFound.
func (db *DB) changeAlias(ctx context.Context, lease Lease, community protocol.CommunityID, id protocol.AliasGroupID,
	change func(pgx.Tx) error) error {
	return db.fencedTx(ctx, lease, "change alias group", func(tx pgx.Tx) error {
		if err := execExpectingChange(ctx, tx, errNoAlias, lockAlias, id, community); err != nil {
			return err
		}
		return change(tx)
	})
}

// RenameAlias gives an alias group another name, and returns the group. It returns a conflict if the name is taken.
func (db *DB) RenameAlias(ctx context.Context, lease Lease, community protocol.CommunityID, id protocol.AliasGroupID,
	name string) (*protocol.AliasGroup, error) {
	g := &protocol.AliasGroup{}
	err := db.changeAlias(ctx, lease, community, id, func(tx pgx.Tx) error {
		if err := checkAliasName(ctx, tx, community, name, id); err != nil {
			return err
		}
		b := &pgx.Batch{}
		b.Queue(renameAlias, id, name)
		queueAlias(b, id, g)
		return tx.SendBatch(ctx, b).Close()
	})
	return g, err
}

// DeleteAlias moves an alias group to the trash.
//
// First it removes the group's mentions from messages, in many short transactions. During one long transaction, nobody
// could edit these messages or mention the group. Then it deletes the group. Triggers in the database remove the
// mentions that were added in the meantime.
func (db *DB) DeleteAlias(ctx context.Context, lease Lease, item *TrashItemRow) error {
	community, id := item.Community, protocol.AliasGroupID(item.Target)
	onlyCheck := func(pgx.Tx) error { return nil }
	if err := db.changeAlias(ctx, lease, community, id, onlyCheck); err != nil {
		return err // the lease is lost, or there is no such group
	}
	const noTimeLimit time.Duration = math.MaxInt64
	if _, err := db.changeInBatches(ctx, noTimeLimit, []string{removeAliasMentions}, id, rowsPerBatch); err != nil {
		return TranslateError(err, "remove mentions of alias group")
	}
	return db.changeAlias(ctx, lease, community, id, func(tx pgx.Tx) error {
		b := &pgx.Batch{}
		b.Queue(disableTableScans)
		queueTrashObject(b, item)
		return tx.SendBatch(ctx, b).Close()
	})
}

// AliasChange lists the users who became members of an alias group, and the users who are no longer members.
type AliasChange struct {
	Joined, Left []protocol.UserID
}

// AddAliasMember adds a user to an alias group. errMember is the result of the caller's check of the user.
// AddAliasMember returns it only if the group exists, because clients expect that order of errors.
func (db *DB) AddAliasMember(ctx context.Context, lease Lease, community protocol.CommunityID,
	id protocol.AliasGroupID, user protocol.UserID, errMember error) error {
	return db.changeAlias(ctx, lease, community, id, func(tx pgx.Tx) error {
		if errMember != nil {
			return errMember
		}
		errIsMember := protocol.Conflict(protocol.ReasonAlreadyMember, "User is already a member of this group")
		if err := execExpectingChange(ctx, tx, errIsMember, insertAliasMembers, id, []protocol.UserID{user}); err != nil {
			return err
		}
		// The count includes the new member. Returning errFull rolls back the insert.
		errFull := protocol.Conflict(protocol.ReasonAliasGroupFull, "The group has as many members as it can have")
		return refuseIf(ctx, tx, errFull, aliasHasMoreThanNMembers, id, protocol.MaxAliasMembers)
	})
}

// RemoveAliasMember removes a user from an alias group. It returns NotFound if the user is not a member.
func (db *DB) RemoveAliasMember(ctx context.Context, lease Lease, community protocol.CommunityID,
	id protocol.AliasGroupID, user protocol.UserID) error {
	errNoMember := protocol.NotFound(protocol.ReasonMemberNotFound, "User is not a member of this group")
	return db.changeAlias(ctx, lease, community, id, func(tx pgx.Tx) error {
		return execExpectingChange(ctx, tx, errNoMember, deleteAliasMember, id, user)
	})
}

// SetAliasMembers makes users the only members of an alias group. The caller must limit their number.
// errMembers is the result of the caller's check of the users. It is returned only if the group exists.
func (db *DB) SetAliasMembers(ctx context.Context, lease Lease, community protocol.CommunityID,
	id protocol.AliasGroupID, users []protocol.UserID, errMembers error) (AliasChange, error) {
	var c AliasChange
	err := db.changeAlias(ctx, lease, community, id, func(tx pgx.Tx) error {
		if errMembers != nil {
			return errMembers
		}
		b := &pgx.Batch{}
		queueList(b, &c.Left, pgx.RowTo[protocol.UserID], deleteOtherAliasMembers, id, users)
		queueList(b, &c.Joined, pgx.RowTo[protocol.UserID], insertAliasMembers, id, users)
		return tx.SendBatch(ctx, b).Close()
	})
	return c, err
}
