package importdb

import (
	"context"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
)

// An export may list a file without its content. Such a file is imported with 0 bytes, and a later import can add the content.

var (
	// selectCompleteFiles returns the imported files among $1, except those that still exist with 0 bytes.
	selectCompleteFiles = query(`
		SELECT r.id::text FROM import_row r WHERE r.kind = 'file' AND r.id = ANY ($1::uuid[])
			AND NOT EXISTS (SELECT FROM file f WHERE f.id = r.id AND f.size = 0 AND f.deleted_at IS NULL)`)

	// fillEmptyFiles adds the content. It resets width, height and thumbnail_tries, so the server examines the files again.
	fillEmptyFiles = query(`
		UPDATE file f SET size = c.size::bigint, checksum = c.checksum, mime_type = c.mime_type, file_type = c.file_type, storage_type = c.storage_type,
			storage_path = c.storage_path, thumbnail_path = c.thumbnail_path, width = NULL, height = NULL, thumbnail_tries = 0
		FROM unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::text[], $6::text[], $7::text[], $8::text[])
			AS c (id, size, checksum, mime_type, file_type, storage_type, storage_path, thumbnail_path)
		WHERE f.id = c.id::uuid AND f.size = 0 AND c.size::bigint > 0 AND f.deleted_at IS NULL RETURNING f.id::text`)
)

// FilesNeedingNoContent returns the IDs of those imported files that already have their content, or were deleted after the import.
func (i *Import) FilesNeedingNoContent(ctx context.Context, ids []string) (map[string]bool, error) {
	list, err := persistence.Collect(ctx, i.conn, pgx.RowTo[string], selectCompleteFiles, ids)
	return setOf(list), persistence.TranslateError(err, "look for imported files")
}

func setOf[T comparable](list []T) map[T]bool {
	set := make(map[T]bool, len(list))
	for _, v := range list {
		set[v] = true
	}
	return set
}

// addContents completes files that an earlier import stored without content. rows belong to the table Files.
func (i *Import) addContents(ctx context.Context, tx pgx.Tx, rows []*Row) error {
	isNewOrRefused := func(r *Row) bool { return r.Outcome == Added || r.Outcome == Refused }
	existing := slices.DeleteFunc(slices.Clone(rows), isNewOrRefused) // the files that were stored before
	if len(existing) == 0 {
		return nil
	}
	args := []any{}
	for _, name := range []string{"id", "size", "checksum", "mime_type", "file_type", "storage_type", "storage_path", "thumbnail_path"} {
		args = append(args, valuesOf(existing, Files.index(name)))
	}
	filledIDs, err := persistence.Collect(ctx, tx, pgx.RowTo[string], fillEmptyFiles, args...)
	if err != nil {
		return fmt.Errorf("add contents of files: %w", err)
	}
	for _, r := range existing {
		isFromEarlierImport := r.Outcome == Known // a file that this run has stored is already counted in the report
		if isFromEarlierImport && slices.Contains(filledIDs, *r.Values[0] /* ID */) {
			r.Outcome = Added
			r.recordChange("only its name was here: its content is added")
		}
	}
	return nil
}
