package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// PinRow pins or unpins a message.
type PinRow struct {
	ID     protocol.MessageID
	Pinned bool
	At     protocol.Instant // 0 if Pinned is false
	By     protocol.UserID  // zero if Pinned is false
}

var pinMessages = newStatement(Statement{
	Name: "pin messages",
	SQL: `
	UPDATE message m SET pinned = p.pinned, pinned_at = p.at, pinned_by = (SELECT u.id FROM app_user u WHERE u.id = p.by)
	FROM unnest($1::uuid[], $2::bool[], $3::timestamptz[], $4::uuid[]) AS p (id, pinned, at, by)
	WHERE m.id = p.id AND m.deleted_at IS NULL`,
})

// Statement implements Row.
func (*PinRow) Statement() *Statement { return pinMessages }

// Key implements Keyed.
func (r *PinRow) Key() any { return r.ID }

// selectPins returns the pins of the conversation $1 that follow the message $2: all if $2 is NULL, none if $2 has been unpinned.
var selectPins = forChannelsAndGroups(func(column string) string {
	return query(`SELECT ` + messageColumns + `, u.id, u.username, u.display_name, u.avatar_file_id` + messageTable + `
	LEFT JOIN app_user u ON u.id = m.author_id
	WHERE m.` + column + ` = $1 AND m.pinned AND m.deleted_at IS NULL AND ` + threadVisible + `
		AND ($2::uuid IS NULL OR (m.pinned_at, m.id) > (SELECT p.pinned_at, p.id FROM message p WHERE p.id = $2 AND p.` + column + ` = $1 AND p.pinned))
	ORDER BY m.pinned_at, m.id LIMIT $3`)
})

// Pins lists at most limit pinned messages, in the order in which they were pinned.
func (db *DB) Pins(ctx context.Context, in protocol.Place, after protocol.MessageID, limit int) ([]protocol.PinnedMessage, error) {
	return listRows(ctx, db, "list pins of "+in.ID().String(), scanPin, selectPins.forPlace(in), in.ID(), after, limit)
}

func scanPin(row pgx.CollectableRow) (protocol.PinnedMessage, error) {
	var scan messageScan
	var author protocol.Author
	var username *string // nil: the account of the author was deleted
	if err := row.Scan(append(scan.targets(), &author.ID, &username, &author.DisplayName, &author.AvatarID)...); err != nil {
		return protocol.PinnedMessage{}, err
	}
	scanned, err := scan.message()
	pin := protocol.PinnedMessage{Message: scanned.Message}
	if username != nil {
		author.Username = *username
		pin.Author = &author
	}
	return pin, err
}
