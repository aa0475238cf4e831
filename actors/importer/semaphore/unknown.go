package semaphore

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
)

// Kinds for what a newer version of Semaphore has added.
const (
	kindUnknownRow   importer.Kind = "rows of unknown tables"
	kindUnknownValue importer.Kind = "values of unknown columns"
)

// otherColumns are the known columns that no table lists: special steps or SQL expressions read them, or this server
// computes them again.
var otherColumns = map[string][]string{
	"User":           {"avatarUrl", "bannerUrl", "bannedById", "storageUsedBytes"},
	"Community":      {"avatar", "banner"},
	"UserRoles":      {"communityId", "isInstanceRole"},
	"Role":           {"position"},
	"Channel":        {"preset"},
	overwriteTable:   {"id", "channelId", "targetType", "roleId", "userId", "allow", "deny", "createdAt", "updatedAt"},
	"InstanceInvite": {"uses"},
	"Message":        append([]string{"pendingAttachments", "searchText", "replyCount", "lastReplyAt", "clientNonce"}, messageColumns...),
	"MessageSpan":    append([]string{"messageId", "position"}, spanFields...),
	"File":           {"deletedAt", "width", "height"},
	"RefreshToken":   {"tokenHash", "familyId", "consumed", "consumedAt", "deviceId", "clientType"},

	"DirectMessageGroup": {"isGroup"},
}

// ignoredTables need no line.
var ignoredTables = []string{
	"_prisma_migrations", "PasswordResetToken", "MessageNonceTombstone", // bookkeeping
	"EgressSession", // a step of its own reports it
}

// knownColumns returns the columns that the import knows, by table.
func knownColumns() map[string][]string {
	known := maps.Clone(otherColumns)
	single := []table{settingsTable, fileTable, logins, pushSubscriptions, customEmoji, sounds, webhooks, timeZones}
	for _, t := range slices.Concat(single, people, communities, invites, conversations, aboutMessages) {
		names := []string{"id"}
		for _, c := range t.columns {
			names = append(names, c.from)
		}
		known[t.name] = append(names, known[t.name]...)
	}
	return known
}

// reportUnknown is the step that reports the tables and columns which the import does not know, unless they are empty.
func (s *source) reportUnknown(ctx context.Context, to *importer.Store) error {
	// Unlike information_schema, pg_class also has the tables that the user of the database cannot read.
	rows, _ := s.tx.Query(ctx, `
		SELECT relname::text, has_table_privilege(oid, 'SELECT') FROM pg_class
		WHERE relnamespace = (SELECT oid FROM pg_namespace WHERE nspname = current_schema())
			AND relkind IN ('r', 'p') AND NOT relispartition ORDER BY 1`) // CollectRows returns the error
	tables, err := pgx.CollectRows(rows, pgx.RowToStructByPos[struct {
		Name       string
		IsReadable bool
	}])
	if err != nil {
		return err
	}
	known := knownColumns()
	for _, t := range tables {
		switch {
		case slices.Contains(ignoredTables, t.Name):
		case !t.IsReadable:
			to.LeaveOut(t.Name, "tables", fmt.Sprintf("the user of the database has no permission to read %q", t.Name))
		case known[t.Name] != nil:
			err = s.reportColumns(ctx, to, t.Name, known[t.Name])
		default:
			err = s.reportRows(ctx, to, t.Name)
		}
		if err != nil {
			return fmt.Errorf("read the table %q: %w", t.Name, err)
		}
	}
	return nil
}

func (s *source) reportRows(ctx context.Context, to *importer.Store, table string) error {
	var count int64
	err := s.tx.QueryRow(ctx, `SELECT count(*) FROM `+quote(table)).Scan(&count)
	if count > 0 {
		to.LeaveOutMany(table, kindUnknownRow, fmt.Sprintf("this server does not know the table %q", table), count)
	}
	return err
}

func (s *source) reportColumns(ctx context.Context, to *importer.Store, table string, known []string) error {
	var unknown, counters []string
	for _, name := range slices.Sorted(maps.Keys(s.columns[table])) {
		if !slices.Contains(known, name) {
			unknown, counters = append(unknown, name), append(counters, `count(t.`+quote(name)+`)`)
		}
	}
	if len(unknown) == 0 {
		return nil
	}
	var counts []int64
	if err := s.tx.QueryRow(ctx, `SELECT ARRAY[`+strings.Join(counters, ", ")+`] FROM `+quote(table)+` t`).Scan(&counts); err != nil {
		return err
	}
	for i, name := range unknown {
		if counts[i] > 0 {
			to.LeaveOutMany(table, kindUnknownValue, fmt.Sprintf("this server does not know the column %q", table+"."+name), counts[i])
		}
	}
	return nil
}

// reportUnusedFiles is the step that reports the old server's uploads to which no row of the table File refers.
func (s *source) reportUnusedFiles(ctx context.Context, to *importer.Store) error {
	if s.files == nil {
		return nil
	}
	usage := archive.NewUsage(s.files)
	sql := `SELECT ` + s.columnList("File", "storagePath", "thumbnailPath") + ` FROM "File" t`
	err := s.readBatches(ctx, sql, batchRows, func(rows [][]*string) error {
		for _, path := range slices.Concat(rows...) {
			if path == nil || len(*path) > maxPath {
				continue
			}
			for name := range relativeNames(*path) {
				if usage.Use(name) {
					break
				}
			}
		}
		return nil
	})
	if err == nil {
		usage.ReportUnused(to.LeaveOut)
	}
	return err
}
