package semaphore

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
)

// Kinds for what a newer version of Semaphore has added.
const (
	kindVersion      importer.Kind = "Semaphore version" // the capital letter makes it the first of a report
	kindUnknownRow   importer.Kind = "rows of unknown tables"
	kindUnknownValue importer.Kind = "values of unknown columns"
)

// The newest release of Semaphore that the import knows, and its last migration.
const (
	knownVersion   = "0.19"
	knownMigration = "20261227110046_add_encrypted_attachment_resource_type"
)

// otherColumns are the known columns that no table lists: special steps or SQL expressions read them, this server computes
// them again, or they only matter for a feature that reportLosses reports.
var otherColumns = map[string][]string{
	"User":           {"avatarUrl", "bannerUrl", "bannedById", "storageUsedBytes", "lastActiveAt"},
	"Community":      {"avatar", "banner"},
	"UserRoles":      {"communityId", "isInstanceRole"},
	"Role":           {"position", "colour", "hoist"},
	"Channel":        {"preset"},
	overwriteTable:   {"id", "channelId", "targetType", "roleId", "userId", "allow", "deny", "createdAt", "updatedAt"},
	"InstanceInvite": {"uses"},
	"Message": append([]string{
		"pendingAttachments", "searchText", "searchVector", "replyCount", "lastReplyAt", "clientNonce", "sealedKeyRef", "sealedRevision",
	}, messageColumns...),
	"MessageSpan":        append([]string{"messageId", "position"}, spanFields...),
	"File":               {"deletedAt", "width", "height"},
	"RefreshToken":       {"tokenHash", "familyId", "consumed", "consumedAt", "clientType"},
	"UserDictionaryWord": {"createdAt"},
	"ReplayClip":         {"hasVoices"},
	"UserIdentity":       {"provenWith", "lastUsedAt"},
	providerTable:        append([]string{"id", "publicUrl", "revision", "updatedAt"}, providerColumns...),

	"DirectMessageGroup":     {"isGroup"},
	"InstanceSettings":       {"passwordSignIn", "deviceLinkSignIn", "encryptedDms"},
	"UserAppearanceSettings": {"newDesign"},
}

// ignoredTables need no line.
var ignoredTables = []string{
	"_prisma_migrations", "PasswordResetToken", "MessageNonceTombstone", // bookkeeping
	"EgressSession", "ReplayChunk", // leaveOutRecordings reports them
	"CommunityCustomLink", "EntranceSound", // reportLosses reports these, and the encryption
	encryptionTable, "E2eeDevice", "E2eeDeviceList", "E2eeHandover", "E2eeSealedKey", "E2eeSendingKey", "MessageSealedReaction",
}

// knownColumns returns the columns that the import knows, by table.
func knownColumns() map[string][]string {
	known := maps.Clone(otherColumns)
	single := []table{
		settingsTable, fileTable, logins, pushSubscriptions, customEmoji, sounds, webhooks, timeZones, identities, dictionaryWords,
	}
	for _, t := range slices.Concat(single, people, communities, invites, conversations, aboutMessages) {
		names := []string{"id"}
		for _, c := range t.columns {
			names = append(names, c.from)
		}
		known[t.name] = append(names, known[t.name]...)
	}
	for _, l := range losses {
		known[l.table] = append(slices.Clip(known[l.table]), l.column)
	}
	return known
}

// versionWarning returns a warning if the source is newer than the import, and otherwise "". A database that was copied
// without its list of migrations counts as newer if it has an unknown table or column.
func (s *source) versionWarning(ctx context.Context) (warning string, err error) {
	isNewer := s.hasUnknownColumns()
	if s.columns["_prisma_migrations"]["migration_name"] {
		const sql = `SELECT EXISTS (SELECT FROM _prisma_migrations WHERE migration_name COLLATE "C" > $1)`
		err = s.tx.QueryRow(ctx, sql, knownMigration).Scan(&isNewer)
	}
	if !isNewer {
		return "", err
	}
	return "the old server is newer than Semaphore " + knownVersion + ", the newest that this Rookery knows. " +
		"What it has added is lost, even if it restricts access. Upgrade Rookery first if you can", err
}

func (s *source) hasUnknownColumns() bool {
	known := knownColumns()
	for table, columns := range s.columns {
		for name := range columns {
			if !slices.Contains(ignoredTables, table) && !slices.Contains(known[table], name) {
				return true
			}
		}
	}
	return false
}

// reportUnknown is the step that reports the tables and columns which the import does not know, unless they are empty.
func (s *source) reportUnknown(ctx context.Context, to *importer.Store) error {
	warning, err := s.versionWarning(ctx)
	if err != nil {
		return err
	}
	if warning != "" { // the browser shows only the report
		to.LeaveOut("the database", kindVersion, warning)
	}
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

// countChosen returns an SQL aggregate for a column of the table $1, whose name is also the given argument. It doesn't count what
// nobody has entered: NULL, empty values, and a constant default. It compares texts, so that it never runs the default's SQL.
func countChosen(column string, argument int) string {
	value := `t.` + quote(column) + `::text`
	return `count(*) FILTER (WHERE ` + value + ` NOT IN ('', '{}', '[]', 'null') AND ` + value + ` IS DISTINCT FROM (
		SELECT regexp_replace(column_default, '^''(.*)''::.*$', '\1') FROM information_schema.columns
		WHERE table_schema = current_schema() AND table_name::text = $1 AND column_name::text = $` + strconv.Itoa(argument) + `))`
}

func (s *source) reportColumns(ctx context.Context, to *importer.Store, table string, known []string) error {
	var unknown, counters []string
	args := []any{table}
	for _, name := range slices.Sorted(maps.Keys(s.columns[table])) {
		if !slices.Contains(known, name) {
			unknown, args = append(unknown, name), append(args, name)
			counters = append(counters, countChosen(name, len(args)))
		}
	}
	if len(unknown) == 0 {
		return nil
	}
	var counts []int64
	sql := `SELECT ARRAY[` + strings.Join(counters, ", ") + `] FROM ` + quote(table) + ` t`
	if err := s.tx.QueryRow(ctx, sql, args...).Scan(&counts); err != nil {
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
