package importdb

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// A repeated import of a whole database follows its changes with a three-way comparison. The baseline of a row has a digest
// of each field as the origin last had it. A field is replaced if the origin's differs from the baseline, and ours doesn't.
// Earlier releases stored no baselines. follow_table.go lists the fields, and gone.go handles deleted rows.

// Authority says what an import may do to the rows of earlier ones.
type Authority struct {
	IsDryRun bool
	// IsCurrent means that the source is proven to be no older than that of any earlier import. Otherwise it may only hide channels.
	IsCurrent bool
	// The source may make users owners of the instance, and change the credentials of accounts that are in use here.
	AddsOwners, ChangesUsedAccounts bool
}

// Verdict says what an import has done about a difference between the origin and this server.
type Verdict int

// Verdicts.
const (
	Applied       Verdict = iota
	AppliedAsSafe         // it is unknown which side has changed, and the origin's grants less
	KeptOurs              // both sides have changed
	KeptUnknown           // it is unknown which side has changed
	KeptDeleted           // the row was deleted here
	Impossible            // this server's rules forbid it
	Withheld              // the Authority is not current
)

// Difference is a row that was changed or deleted at the origin.
type Difference struct {
	ID      string
	Name    string // of a community, role or channel; otherwise empty
	Field   string // empty: the row was deleted
	Verdict Verdict
}

// field is a part of a row that changes as a whole. In its SQL, t is our row, i is the origin's, and "may" is the Authority.
type field struct {
	name    string   // for the report; baselines have it, so it must not change
	columns []string // of both rows

	ours, theirs string // expressions to compare and to store in place of the only column; may be empty
	alsoSets     string // assignments; may be empty
	onlySets     bool   // alsoSets has all assignments
	onlyIf       string // a condition for any change; may be empty
	safeIf       string // a condition under which theirs is taken without a baseline; empty: never
	unchangedIf  string // a condition under which ours counts as the baseline b although it differs; may be empty
	then         string // a statement on the ID $1 of each row that has taken the origin's value; may be empty

	hides       bool // safeIf also holds for an Authority that is not current
	isMinor     bool // a change here doesn't keep a row that the origin has deleted
	endsSession bool // the row is an account

	updateSQL string
}

// followed is a Table whose rows follow the origin.
type followed struct {
	*Table
	stored  string // the table that has the rows: for a setting, that of its row
	fields  []field
	returns bool // a row that was deleted here is added again if it has changed at the origin

	compareSQL string
}

var followedTables = map[*Table]*followed{}

func follow(t *Table, stored string, fields ...field) *followed {
	f := &followed{Table: t, stored: stored, fields: fields}
	f.compareSQL = query(f.comparisonSQL())
	for n := range fields {
		fields[n].updateSQL = query(f.updateOf(fields[n]))
	}
	followedTables[t] = f
	return f
}

// isLive returns an SQL condition: the row t of a table is not deleted.
func isLive(table string) string {
	switch table {
	case "app_user":
		return `t.leaving_at IS NULL AND t.erasing_at IS NULL`
	case "community", "channel", "message", "file", "direct_message_group":
		return `t.deleted_at IS NULL`
	}
	return `true`
}

// nameOf returns an SQL expression for Difference.Name. Reports outlive accounts, so it names no user.
func nameOf(table string) string {
	if slices.Contains([]string{"community", "role", "channel"}, table) {
		return `coalesce(t.name, '')`
	}
	return `''`
}

// isOfOrigin is an SQL condition: an import from the origin $1 has stored the import_row r.
const isOfOrigin = `r.run_id IN (SELECT id FROM import_run WHERE origin = $1)`

// givenSQL returns the part of a WITH clause that makes the rows i of the arguments from $first on.
func (f *followed) givenSQL(first int) string {
	var arrays, names, casts []string
	for _, c := range f.columns {
		if c.expression == "" {
			arrays = append(arrays, fmt.Sprintf("$%d::text[]", first+len(arrays)))
			names = append(names, c.name)
			casts = append(casts, "u."+c.name+"::"+c.cast+" AS "+c.name)
		}
	}
	return `i AS (SELECT n, ` + strings.Join(casts, ", ") + `
		FROM unnest(` + strings.Join(arrays, ", ") + `) WITH ORDINALITY AS u (` + strings.Join(names, ", ") + `, n))`
}

// digestSQL returns an expression for a field of the row t or i. It depends on neither the time zone nor the order of arrays.
func (f *followed) digestSQL(of field, row string) string {
	values, special := []string{"t.id"}, of.ours
	if row == "i" {
		values, special = []string{"i." + f.columns[0].name}, of.theirs
	}
	for _, name := range of.columns {
		value := sqlOr(special, row+"."+name)
		switch f.columns[f.index(name)].cast {
		case "timestamptz":
			value += ` AT TIME ZONE 'UTC'`
		case "text[]":
			value = `ARRAY (SELECT DISTINCT e COLLATE "C" FROM unnest(` + value + `) AS e ORDER BY 1)`
		}
		values = append(values, value)
	}
	return `left(encode(sha256(convert_to(jsonb_build_array(` + strings.Join(values, ", ") + `)::text, 'UTF8')), 'hex'), 16)`
}

func sqlOr(sql, byDefault string) string {
	if sql == "" {
		return byDefault
	}
	return "(" + sql + ")"
}

// comparisonSQL returns a query for a comparison of each row.
func (f *followed) comparisonSQL() string {
	perField := func(expression func(field) string) string {
		var list []string
		for _, each := range f.fields {
			list = append(list, expression(each))
		}
		return `ARRAY[` + strings.Join(list, ", ") + `]`
	}
	id, exists := "i."+f.columns[0].name, isLive(f.stored)
	if f.stored == "channel" || f.stored == "community" { // so that one which is restored from the trash is up to date
		exists = `true`
	}
	return `
	WITH may AS (SELECT $2::boolean AS add_owners, $3::boolean AS change_used_accounts), ` + f.givenSQL(4) + `
	SELECT r.id IS NOT NULL, coalesce(` + isOfOrigin + `, false), t.id IS NOT NULL, ` + nameOf(f.stored) + `,
		coalesce(b.foreign_id, '{}')::jsonb,
		` + perField(func(e field) string { return f.digestSQL(e, "i") }) + `,
		` + perField(func(e field) string { return f.digestSQL(e, "t") }) + `,
		` + perField(func(e field) string { return sqlOr(e.onlyIf, "true") + ` IS TRUE` }) + `,
		` + perField(func(e field) string { return sqlOr(e.safeIf, "false") + ` IS TRUE` }) + `,
		` + perField(func(e field) string { return sqlOr(e.unchangedIf, "false") + ` IS TRUE` }) + `
	FROM may, i
	LEFT JOIN LATERAL (SELECT * FROM import_row WHERE kind = '` + f.name + `' AND id = ` + id + ` OFFSET 0) AS r ON true
	LEFT JOIN LATERAL (SELECT * FROM import_row WHERE kind = '` + f.baselineKind() + `' AND id = ` + id + ` OFFSET 0) AS b ON true
	LEFT JOIN LATERAL (SELECT * FROM ` + f.stored + ` t WHERE t.id = ` + id + ` AND ` + exists + ` OFFSET 0) AS t ON true
	ORDER BY i.n`
}

func (f *followed) baselineKind() string { return persistence.BaselineOf + f.name }

// updateOf returns a statement that stores a field, unless a user has changed it since it had the digest in $1.
func (f *followed) updateOf(e field) string {
	var assignments []string
	if !e.onlySets {
		for _, name := range e.columns {
			assignments = append(assignments, name+` = `+sqlOr(e.theirs, "i."+name))
		}
	}
	if e.alsoSets != "" {
		assignments = append(assignments, e.alsoSets)
	}
	return `WITH ` + f.givenSQL(2) + ` UPDATE ` + f.stored + ` t SET ` + strings.Join(assignments, ", ") + `
		FROM i WHERE t.id = i.` + f.columns[0].name + ` AND ` + f.digestSQL(e, "t") + ` = ($1::text[])[i.n] RETURNING i.n`
}

var (
	putBaselines = query(`
		INSERT INTO import_row (kind, id, run_id, foreign_id) SELECT $1, u.id::uuid, $2::integer, u.baseline::text
		FROM unnest($3::text[], $4::jsonb[]) AS u (id, baseline)
		ON CONFLICT (kind, id) DO UPDATE SET run_id = excluded.run_id, foreign_id = excluded.foreign_id`)

	forgetImported = query(`DELETE FROM import_row WHERE kind = $1 AND id = ANY ($2::text[]::uuid[])`)
)

// comparison is a result of comparisonSQL. The slices have an element for each field.
type comparison struct {
	IsImported, IsOfOrigin, Exists bool
	Name                           string
	Baseline                       map[string]string
	Theirs, Ours                   []string
	IsAllowed, IsSafe, IsUnchanged []bool
}

// comparedRow is a row of the origin during Follow.
type comparedRow struct {
	*Row
	comparison
	nextBaseline map[string]string
	verdict      Verdict // about the current field
}

func (r *comparedRow) refuse(string) { r.verdict = Impossible }

// judge decides about the field n of a row that exists here. If differs is false, there is nothing to do or to report.
func (c comparison) judge(n int, e field, a Authority) (v Verdict, differs bool) {
	baseline, hasBaseline := c.Baseline[e.name]
	switch {
	case c.Theirs[n] == c.Ours[n] || c.Theirs[n] == baseline:
		return Applied, false
	case !a.IsCurrent && (!e.hides || !c.IsSafe[n]):
		return Withheld, true
	case !hasBaseline && c.IsSafe[n] && c.IsAllowed[n]:
		return AppliedAsSafe, true
	case !hasBaseline:
		return KeptUnknown, true
	case c.Ours[n] != baseline && !c.IsUnchanged[n]:
		return KeptOurs, true
	case !c.IsAllowed[n]:
		return Impossible, true
	}
	return Applied, true
}

// ErrOldSchema means that a dry run can't compare rows, because it doesn't migrate the database.
var ErrOldSchema = errors.New("the database has the schema of an older release")

// inTransaction runs f. It may return ErrOldSchema in a dry run.
func (i *Import) inTransaction(ctx context.Context, a Authority, f func(pgx.Tx) error) error {
	err := pgx.BeginFunc(ctx, i.conn, f)
	const undefinedColumn, undefinedTable = "42703", "42P01"
	if e, isPgErr := errors.AsType[*pgconn.PgError](err); isPgErr && a.IsDryRun && (e.Code == undefinedColumn || e.Code == undefinedTable) {
		return ErrOldSchema
	}
	return err
}

// Follow applies what has changed at the origin in rows of earlier imports, and records the baselines of all rows. Call it
// before Insert, so that a new row can take the name that another has given up. It ignores tables that don't follow.
func (i *Import) Follow(ctx context.Context, t *Table, rows []*Row, a Authority) (found []Difference, err error) {
	f := followedTables[t]
	if f == nil || len(rows) == 0 {
		return nil, nil
	}
	err = i.inTransaction(ctx, a, func(tx pgx.Tx) error {
		compared, err := f.compare(ctx, tx, i.origin, rows, a)
		if err != nil {
			return err
		}
		var existing []*comparedRow
		var returning []string
		for _, r := range compared {
			switch {
			case r.Exists && r.IsOfOrigin:
				existing = append(existing, r)
			case !r.IsImported && f.stored != f.name: // a setting that its row is about to get
				f.advanceAll(r)
			case r.Exists || r.IsImported && (!r.IsOfOrigin || !a.IsCurrent || t == Users): // a deleted account leaves no digests
			default:
				if changed := f.advanceAll(r); changed != "" && r.IsImported && f.returns {
					returning = append(returning, *r.Values[0])
				} else if changed != "" && r.IsImported {
					found = append(found, Difference{ID: *r.Values[0], Field: changed, Verdict: KeptDeleted})
				}
			}
		}
		for n := range f.fields {
			differences, err := f.followField(ctx, tx, n, existing, a)
			if err != nil {
				return err
			}
			found = append(found, differences...)
		}
		if a.IsDryRun {
			return nil
		}
		return i.storeBaselines(ctx, tx, f, compared, returning)
	})
	if err != nil {
		return nil, fmt.Errorf("look for changes in table %s: %w", f.stored, err)
	}
	return found, nil
}

// compare leaves out rows with values that Postgres refuses. Insert reports those.
func (f *followed) compare(ctx context.Context, tx pgx.Tx, origin string, rows []*Row, a Authority) ([]*comparedRow, error) {
	compared := make([]*comparedRow, len(rows))
	for n, r := range rows {
		compared[n] = &comparedRow{Row: r}
	}
	err := storeOrRefuse(ctx, tx, compared, func(ctx context.Context, tx pgx.Tx, part []*comparedRow) error {
		args := f.appendColumns([]any{origin, a.AddsOwners, a.ChangesUsedAccounts}, part)
		results, err := persistence.Collect(ctx, tx, pgx.RowToStructByPos[comparison], f.compareSQL, args...)
		for n, c := range results {
			part[n].comparison, part[n].nextBaseline = c, maps.Clone(c.Baseline)
		}
		return err
	})
	return slices.DeleteFunc(compared, func(r *comparedRow) bool { return r.verdict == Impossible }), err
}

func (f *followed) appendColumns(args []any, compared []*comparedRow) []any {
	rows := make([]*Row, len(compared))
	for n, r := range compared {
		rows[n] = r.Row
	}
	for column := range f.Columns() {
		args = append(args, valuesOf(rows, column))
	}
	return args
}

// advanceAll makes the origin's row the next baseline. It returns the name of a major field that has changed there, or "".
func (f *followed) advanceAll(r *comparedRow) (changed string) {
	for n, e := range f.fields {
		if baseline, has := r.Baseline[e.name]; has && baseline != r.Theirs[n] && !e.isMinor {
			changed = e.name
		}
		r.nextBaseline[e.name] = r.Theirs[n]
	}
	return changed
}

// followField handles the field n. A change that isn't applied keeps its baseline, so the next import considers it again.
func (f *followed) followField(ctx context.Context, tx pgx.Tx, n int, rows []*comparedRow, a Authority) (found []Difference, err error) {
	e := f.fields[n]
	var differing, toApply []*comparedRow
	for _, r := range rows {
		var differs bool
		if r.verdict, differs = r.judge(n, e, a); differs {
			differing = append(differing, r)
		} else if r.Theirs[n] == r.Ours[n] {
			r.nextBaseline[e.name] = r.Theirs[n]
		}
		if differs && r.verdict <= AppliedAsSafe && !a.IsDryRun {
			toApply = append(toApply, r)
		}
	}
	err = storeOrRefuse(ctx, tx, toApply, func(ctx context.Context, tx pgx.Tx, part []*comparedRow) error {
		return f.storeField(ctx, tx, n, part)
	})
	for _, r := range differing {
		if r.verdict <= AppliedAsSafe || r.verdict == KeptUnknown {
			r.nextBaseline[e.name] = r.Theirs[n]
		}
		found = append(found, Difference{ID: *r.Values[0], Name: r.Name, Field: e.name, Verdict: r.verdict})
	}
	return found, err
}

func (f *followed) storeField(ctx context.Context, tx pgx.Tx, n int, rows []*comparedRow) error {
	ours := make([]string, len(rows))
	for position, r := range rows {
		ours[position] = r.Ours[n]
	}
	stored, err := persistence.Collect(ctx, tx, pgx.RowTo[int], f.fields[n].updateSQL, f.appendColumns([]any{ours}, rows)...)
	if err != nil {
		return err
	}
	isStored := setOf(stored)
	for position, r := range rows {
		if !isStored[position+1] {
			r.verdict = KeptOurs
		} else if err := f.fields[n].finishChange(ctx, tx, *r.Values[0]); err != nil {
			return err
		}
	}
	return nil
}

func (e field) finishChange(ctx context.Context, tx pgx.Tx, id string) (err error) {
	if e.then != "" {
		_, err = tx.Exec(ctx, e.then, id)
	}
	if err != nil || !e.endsSession {
		return err
	}
	user, err := protocol.ParseID[protocol.UserID](id)
	if err != nil {
		return err
	}
	return persistence.RevokeAccessIn(ctx, tx, user, protocol.InstantOf(time.Now()))
}

func (i *Import) storeBaselines(ctx context.Context, tx pgx.Tx, f *followed, rows []*comparedRow, returning []string) error {
	changed := map[string]map[string]string{} // a source without primary keys may repeat an ID
	for _, r := range rows {
		if !maps.Equal(r.Baseline, r.nextBaseline) {
			changed[*r.Values[0]] = r.nextBaseline
		}
	}
	var ids []string
	var baselines []map[string]string
	for id, baseline := range changed {
		ids, baselines = append(ids, id), append(baselines, baseline)
	}
	b := &pgx.Batch{}
	b.Queue(putBaselines, f.baselineKind(), i.run, ids, baselines)
	b.Queue(forgetImported, f.name, returning)
	return tx.SendBatch(ctx, b).Close()
}
