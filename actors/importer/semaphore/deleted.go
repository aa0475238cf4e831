package semaphore

import (
	"context"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// readPairs passes on two columns of a table in batches, without the rows in which one is null.
func (s *source) readPairs(ctx context.Context, table, first, second string, onRows func(rows [][]*string) error) error {
	if !s.columns[table][first] || !s.columns[table][second] {
		return nil
	}
	return s.readBatches(ctx, `SELECT `+s.columnList(table, first, second)+` FROM `+quote(table)+` t
		WHERE (t.`+quote(first)+`, t.`+quote(second)+`) IS NOT NULL`, batchRows, onRows)
}

func (s *source) communityNames(ctx context.Context) (map[protocol.CommunityID]string, error) {
	names := map[protocol.CommunityID]string{}
	return names, s.readPairs(ctx, "Community", "id", "name", func(rows [][]*string) error {
		for _, row := range rows {
			names[protocol.CommunityID(s.idOf(*row[0]))] = firstRunes(*row[1], maxName)
		}
		return nil
	})
}

// fileParents has the columns that tie a file to a community or message. The file's own row doesn't always.
var fileParents = []struct{ table, file, parent string }{
	{"File", "id", "fileCommunityId"}, {"File", "id", "fileMessageId"}, {"MessageAttachment", "fileId", "messageId"},
	{"Community", "avatar", "id"}, {"Community", "banner", "id"},
}

// forgetFiles lets the files of purged communities be copied again.
func (s *source) forgetFiles(ctx context.Context, to *importer.Store) error {
	if !to.Import.HasRenewals() {
		return nil
	}
	for _, p := range fileParents {
		err := s.readPairs(ctx, p.table, p.file, p.parent, func(rows [][]*string) error {
			offers := make([]importdb.Offer, len(rows))
			for i, row := range rows {
				offers[i] = importdb.Offer{ID: s.idOf(*row[0]), Parent: s.idOf(*row[1])}
			}
			return to.Import.Forget(ctx, "file", offers...)
		})
		if err != nil {
			return err
		}
	}
	return nil
}
