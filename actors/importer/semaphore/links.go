package semaphore

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// idOrZero converts a foreign key of the source from text to a UUID. It returns the zero id for NULL and for "".
func idOrZero[ID ~[16]byte](s *source, text *string) ID {
	if text == nil || *text == "" {
		return ID{}
	}
	return ID(s.idOf(*text))
}

// linkUsers is the step that sets the avatar and the banner of each user, and who has banned the user. These columns
// refer to files and to other users, so they can only be set after those have been imported.
func (s *source) linkUsers(ctx context.Context, to *importer.Store) error {
	// columnList selects NULL for a column that an older version of Semaphore lacks.
	sql := `SELECT ` + s.columnList("User", "id", "avatarUrl", "bannerUrl", "bannedById") + ` FROM "User" t`
	return s.readBatches(ctx, sql, batchRows, func(rows [][]*string) error {
		var list []importdb.UserLinks
		for _, values := range rows {
			id, avatar, banner, bannedBy := values[0], values[1], values[2], values[3]
			if id != nil && (avatar != nil || banner != nil || bannedBy != nil) {
				list = append(list, importdb.UserLinks{
					User: protocol.UserID(s.idOf(*id)), BannedBy: idOrZero[protocol.UserID](s, bannedBy),
					Avatar: idOrZero[protocol.FileID](s, avatar), Banner: idOrZero[protocol.FileID](s, banner),
				})
			}
		}
		return to.Do(ctx, func(tx pgx.Tx) error { return to.Import.LinkUsers(ctx, tx, list) })
	})
}

// linkCommunities is the step that sets the avatar and the banner of each community, after the files have been
// imported.
func (s *source) linkCommunities(ctx context.Context, to *importer.Store) error {
	sql := `SELECT ` + s.columnList("Community", "id", "avatar", "banner") + ` FROM "Community" t`
	return s.readBatches(ctx, sql, batchRows, func(rows [][]*string) error {
		var list []importdb.CommunityLinks
		for _, values := range rows {
			id, avatar, banner := values[0], values[1], values[2]
			if id != nil && (avatar != nil || banner != nil) {
				list = append(list, importdb.CommunityLinks{
					Community: protocol.CommunityID(s.idOf(*id)),
					Avatar:    idOrZero[protocol.FileID](s, avatar), Banner: idOrZero[protocol.FileID](s, banner),
				})
			}
		}
		return to.Do(ctx, func(tx pgx.Tx) error { return to.Import.LinkCommunities(ctx, tx, list) })
	})
}

// leaveOutRecordings is the step that reports each recording of a call as not imported, because its files are on the old
// media server. Recordings are what users cut clips from; the clips themselves are imported.
func (s *source) leaveOutRecordings(ctx context.Context, to *importer.Store) error {
	return s.readBatches(ctx, `SELECT t.id FROM "EgressSession" t`, batchRows, func(rows [][]*string) error {
		for _, values := range rows {
			to.LeaveOut(locationOf("EgressSession", values[0]), kindRecording,
				"recordings end with their server; clips are imported")
		}
		return nil
	})
}
