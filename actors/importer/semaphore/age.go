package semaphore

import (
	"context"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// An older or incomplete copy of the old server's database looks as if much had been changed back or deleted. So a source
// must prove that it is current before an import follows it.

const ageStep, ageBaseline = "age of the source", "the source"

// Why an import doesn't follow the source.
const (
	withheldForAge   = "this database may be an older or incomplete copy of the one that was imported"
	withheldForLogin = "that needs a fresh login"
)

// age says how far a database has come.
type age struct {
	// Storage identifies the files of its table of users, so a restored dump has another. It is empty if it is unknown.
	Storage     string           `json:"storage"`
	Transaction int64            `json:"transaction"` // the next one's ID, which only grows
	Activity    protocol.Instant `json:"activity"`    // the time of the last one that its rows show

	// LastMessage is the ID of its newest message, if it has any. An old backup lacks it, even after new activity.
	LastMessage string `json:"lastMessage"`
	// Columns lists those that decide about access, as "table.column". One that can't be read would look as if it was reset.
	Columns []string `json:"columns"`
}

func (a age) continues(earlier age) bool {
	return a.Storage != "" && a.Storage == earlier.Storage && a.Transaction >= earlier.Transaction
}

// activityColumns have the times at which users did something.
var activityColumns = []struct{ table, column string }{
	{"User", "createdAt"}, {"User", "lastSeen"}, {"User", "lastActiveAt"}, {"RefreshToken", "lastUsedAt"}, {"Message", "sentAt"},
	{"Message", "editedAt"}, {"ReadReceipt", "lastReadAt"}, {"Membership", "joinedAt"}, {"ModerationLog", "createdAt"},
}

func (s *source) readAge(ctx context.Context) (a age, err error) {
	var knowsCluster bool
	err = s.tx.QueryRow(ctx, `SELECT txid_snapshot_xmax(txid_current_snapshot()),
		has_function_privilege('pg_control_system()', 'EXECUTE')`).Scan(&a.Transaction, &knowsCluster)
	if err == nil && knowsCluster {
		err = s.tx.QueryRow(ctx, `SELECT coalesce(system_identifier || pg_relation_filepath('"User"'), '') FROM pg_control_system()`).
			Scan(&a.Storage)
	}
	for _, c := range activityColumns {
		if err == nil && s.columns[c.table][c.column] {
			var last *string
			sql := fmt.Sprintf(`SELECT max(%[1]s)::text FROM %[2]s WHERE %[1]s <= now()`, quote(c.column), quote(c.table))
			err = s.tx.QueryRow(ctx, sql).Scan(&last)
			if at, isValid := parseTime(protocol.ValueOr(last, "")); isValid {
				a.Activity = max(a.Activity, at)
			}
		}
	}
	if err == nil && s.columns["Message"]["id"] && s.columns["Message"]["sentAt"] {
		const last = `SELECT id::text FROM "Message" WHERE "sentAt" <= now() ORDER BY "sentAt" DESC LIMIT 1`
		err = s.tx.QueryRow(ctx, `SELECT coalesce((`+last+`), '')`).Scan(&a.LastMessage)
	}
	a.Columns = s.accessColumns()
	return a, err
}

func (s *source) accessColumns() (readable []string) {
	overwrites := table{name: overwriteTable, columns: []column{{from: "deny"}}}
	for _, t := range slices.Concat(people, communities, invites, conversations, []table{followedSettings, overwrites}) {
		for _, c := range t.columns {
			if s.columns[t.name][c.from] {
				readable = append(readable, t.name+"."+c.from)
			}
		}
	}
	return readable
}

// checkAge is the first step. It sets s.isRepeated and s.whyWithheld.
func (s *source) checkAge(ctx context.Context, to *importer.Store) error {
	if to.Import == nil {
		return nil
	}
	now, err := s.readAge(ctx)
	if err != nil {
		return fmt.Errorf("read the source: %w", err)
	}
	if s.isRepeated, err = to.Import.HasRows(ctx, importdb.Users.Name()); err != nil {
		return err
	}
	var earlier age
	if s.isRepeated {
		if earlier, err = s.earlierAge(ctx, to); err != nil {
			return err
		}
		isCurrent, err := s.isCurrent(ctx, to, now, earlier)
		switch {
		case err != nil:
			return err
		case !isCurrent:
			s.whyWithheld = withheldForAge
			return nil
		case to.Import.KeepsMessages:
			s.whyWithheld = withheldForLogin
		}
	}
	now.Activity = max(now.Activity, earlier.Activity) // the newest row may have been deleted
	return to.Do(ctx, func(tx pgx.Tx) error { return to.Import.SetBaseline(ctx, tx, ageBaseline, s.idOf(ageBaseline), now) })
}

// earlierAge returns the age of the last current source. Earlier releases stored none, but it was no newer than their import.
func (s *source) earlierAge(ctx context.Context, to *importer.Store) (earlier age, err error) {
	isStored, err := to.Import.Baseline(ctx, ageBaseline, s.idOf(ageBaseline), &earlier)
	if err == nil && !isStored {
		earlier.Activity, err = to.Import.LastStartWithout(ctx, ageStep)
	}
	return earlier, err
}

// isCurrent accepts the same database at a later time, and a copy that has later activity and lacks nothing essential.
func (s *source) isCurrent(ctx context.Context, to *importer.Store, now, earlier age) (bool, error) {
	if slices.ContainsFunc(earlier.Columns, func(name string) bool { return !slices.Contains(now.Columns, name) }) {
		return false, nil
	}
	mainTables := map[string]string{"User": importdb.Users.Name()}
	if !now.continues(earlier) {
		if now.Activity <= earlier.Activity || s.origin == unknownOrigin {
			return false, nil
		}
		if earlier.LastMessage != "" && now.LastMessage != "" {
			var hasLast bool
			err := s.tx.QueryRow(ctx, `SELECT EXISTS (SELECT FROM "Message" WHERE id::text = $1)`, earlier.LastMessage).Scan(&hasLast)
			if err != nil || !hasLast {
				return false, err
			}
		}
		mainTables["Community"] = importdb.Communities.Name()
		mainTables["Channel"] = importdb.Channels.Name()
		mainTables["Message"] = "message"
	}
	for theirs, ours := range mainTables {
		var hasRows bool
		if s.columns[theirs] != nil {
			if err := s.tx.QueryRow(ctx, `SELECT EXISTS (SELECT FROM `+quote(theirs)+`)`).Scan(&hasRows); err != nil {
				return false, fmt.Errorf("read the source: %w", err)
			}
		}
		if !hasRows {
			if hadRows, err := to.Import.HasRows(ctx, ours); hadRows || err != nil {
				return false, err
			}
		}
	}
	return true, nil
}
