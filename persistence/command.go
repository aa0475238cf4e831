package persistence

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

const commandColumns = `c.id, c.bot_id, c.community_id, c.updated_at, c.definition`

var (
	selectCommands = query(`
		SELECT ` + commandColumns + ` FROM bot_command c WHERE c.bot_id = $1 AND c.community_id IS NOT DISTINCT FROM $2 ORDER BY c.id`)

	selectIsOutsider = query(`
		SELECT $2::uuid IS NOT NULL AND NOT EXISTS (SELECT FROM membership m JOIN community c ON c.id = m.community_id
			WHERE m.user_id = $1 AND m.community_id = $2 AND c.deleted_at IS NULL)`)

	deleteOtherCommands = query(`DELETE FROM bot_command WHERE bot_id = $1 AND community_id IS NOT DISTINCT FROM $2 AND id <> ALL ($3)`)

	upsertCommand = query(`
		INSERT INTO bot_command (id, bot_id, community_id, updated_at, name, size, definition) VALUES ($1, $2, $3, $4, $5, $6, $7)
		ON CONFLICT (id) DO UPDATE SET updated_at = $4, name = $5, size = $6, definition = $7`)

	// selectOfferedCommands returns the commands of the bots that can read the channel $2 of the community $1, or that are
	// among the members $3 of a group. $4, unless it is NULL, selects one command. Bots are found by their roles, because a
	// community has far fewer roles than members.
	selectOfferedCommands = query(`
		WITH bots AS MATERIALIZED (
			SELECT r.bot_id AS id FROM role r WHERE r.community_id = $1 AND r.bot_id IS NOT NULL AND ` + readsChannel("r.bot_id", "$2") + `
			UNION SELECT unnest($3::uuid[]))
		SELECT ` + commandColumns + ` FROM (
			SELECT b.*, sum(b.size) OVER (ORDER BY b.name, b.id) AS total_size FROM bots JOIN bot_command b ON b.bot_id = bots.id
			WHERE (b.community_id IS NULL OR b.community_id = $1) AND ($4::uuid IS NULL OR b.id = $4)
		) c WHERE c.total_size <= $5 ORDER BY c.name, c.id`)

	selectActsAsAdmin = query(`
		SELECT NOT ` + lacksFactor("$1") + ` AND EXISTS (SELECT FROM role_assignment a JOIN role r ON r.id = a.role_id
			WHERE a.user_id = $1 AND a.community_id = $2 AND r.kind = $3) AND $2 NOT IN (` + suspendingCommunities("$1") + `)`)
)

func scanCommand(row pgx.CollectableRow) (c protocol.BotCommand, err error) {
	err = row.Scan(&c.ID, &c.BotID, &c.CommunityID, &c.UpdatedAt, &c.CommandDefinition)
	return c, err
}

// Commands lists the commands of a bot in a community, or its global ones if community is nil. It returns
// protocol.ErrForbidden if the bot is no member.
func (db *DB) Commands(ctx context.Context, bot protocol.UserID, community *protocol.CommunityID) (list []protocol.BotCommand, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		list, err = commandsOf(ctx, tx, bot, community)
		return err
	})
	return list, TranslateError(err, "list commands")
}

func commandsOf(ctx context.Context, tx pgx.Tx, bot protocol.UserID, community *protocol.CommunityID) ([]protocol.BotCommand, error) {
	if err := refuseIf(ctx, tx, protocol.ErrForbidden, selectIsOutsider, bot, community); err != nil {
		return nil, err
	}
	return Collect(ctx, tx, scanCommand, selectCommands, bot, community)
}

// ChangeCommands replaces what Commands lists by the result of change, and reports whether anything differs. change must
// leave its argument as it is, and give a new UpdatedAt to each command that it changes.
func (db *DB) ChangeCommands(
	ctx context.Context, bot protocol.UserID, community *protocol.CommunityID, change func([]protocol.BotCommand) ([]protocol.BotCommand, error),
) (hasChanged bool, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, lockAccount, bot); err != nil {
			return err
		}
		before, err := commandsOf(ctx, tx, bot, community)
		if err != nil {
			return err
		}
		after, err := change(before)
		if err != nil {
			return err
		}
		batch, kept := &pgx.Batch{}, []protocol.AnyID{}
		for i := range after {
			c := &after[i]
			kept = append(kept, c.ID)
			if slices.ContainsFunc(before, func(old protocol.BotCommand) bool { return old.ID == c.ID && old.UpdatedAt == c.UpdatedAt }) {
				continue
			}
			definition, err := json.Marshal(&c.CommandDefinition)
			if err != nil {
				return err
			}
			batch.Queue(upsertCommand, c.ID, bot, community, c.UpdatedAt, c.Name, len(definition), definition)
		}
		hasChanged = batch.Len() > 0 || len(after) != len(before)
		batch.Queue(deleteOtherCommands, bot, community, kept)
		return tx.SendBatch(ctx, batch).Close()
	})
	return hasChanged, TranslateError(err, "change commands")
}

// OfferedCommands lists by name the commands of the bots that can read a conversation, or only the one with the ID only.
func (db *DB) OfferedCommands(ctx context.Context, in *protocol.InteractionGrant, only protocol.AnyID) ([]protocol.BotCommand, error) {
	return listRows(ctx, db, "list offered commands", scanCommand, selectOfferedCommands,
		in.Community, in.In.Channel, in.Members, only, protocol.MaxListedBytes)
}

// ActsAsAdmin reports whether a user has the role Community Admin, and can use its privileges.
func (db *DB) ActsAsAdmin(ctx context.Context, user protocol.UserID, community protocol.CommunityID) (bool, error) {
	return readValueOrZero[bool](ctx, db, "read roles", selectActsAsAdmin, user, community, protocol.RoleCommunityAdmin)
}
