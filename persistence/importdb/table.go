package importdb

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/rookery-chat/rookery/persistence"
)

// Table is a table into which an import copies rows. Values are passed in Postgres's text format, so that
// Postgres checks them. If a value of the other server does not fit its column, only that row is refused.
type Table struct {
	name    string
	columns []tableColumn
	checks  []rowCheck
	sql     string

	// variant changes a row that conflicts with another row, so that attempt n (starting at 1) may store it. It returns a
	// description of the change, or "" to give up. If variant is nil, conflicting rows are refused.
	variant func(t *Table, r *Row, n int) (change string)
}

type tableColumn struct {
	name, cast string // cast is the SQL type
	refTable   string // table to which the column refers; empty: none
	reference  referenceKind
	expression string // SQL that computes the value; empty: Row.Values has the value
	filter     string // SQL that computes what is stored from the given value; may be empty
}

// rowCheck refuses a row unless an SQL condition holds. In the condition, i is the row.
type rowCheck struct {
	condition string
	reason    string // for the report; it must not contain a single quote
}

// referenceKind says what a column requires of its target, the row it refers to. A target that fails this counts as missing.
type referenceKind int

const (
	mayBeMissing   referenceKind = iota // if the target is missing, the column becomes null; all other kinds refuse the row
	mustExist                           // the target exists, so the column must not be null
	mustExistIfSet                      // the target exists, or the column is null
	mustBeImported                      // the target exists and comes from an import (persistence.IsImported)
	mustBeNew                           // the target exists, and this run has stored it
	mustBeUnused                        // the target is an imported account that nobody has used on this server yet
)

func column(name, cast string) tableColumn { return tableColumn{name: name, cast: cast} }

func reference(name, refTable string, kind referenceKind) tableColumn {
	return tableColumn{name: name, cast: "uuid", refTable: refTable, reference: kind}
}

// computed returns a column whose value is an SQL expression. In the expression, i is the imported row.
func computed(name, sql string) tableColumn { return tableColumn{name: name, expression: sql} }

// storedAs returns the column with a filter.
func (c tableColumn) storedAs(sql string) tableColumn {
	c.filter = sql
	return c
}

// Outcome says what has happened to a row.
type Outcome int

// Outcomes of rows.
const (
	Pending Outcome = iota // it was not processed yet
	Added
	Counted // this run has stored it earlier, so the report of the run already includes it
	Known   // it was already there, or an earlier import has stored it
	Refused // Reason says why
)

// Row is a row of a Table.
type Row struct {
	Values    []*string // of the columns that Table.Columns lists; the first is the ID
	ForeignID string    // its ID on the other server; empty: the same

	RowResult // Import.Insert sets it
}

// newTable declares a table. The first column is id.
func newTable(name string, variant func(*Table, *Row, int) string, columns ...tableColumn) *Table {
	return newCheckedTable(name, variant, nil, columns...)
}

func newCheckedTable(name string, variant func(*Table, *Row, int) string, checks []rowCheck, columns ...tableColumn) *Table {
	t := &Table{name: name, variant: variant, checks: checks, columns: append([]tableColumn{column("id", "uuid")}, columns...)}
	t.sql = query(t.insertSQL())
	return t
}

// Columns returns the names of the columns whose values are given, in order.
func (t *Table) Columns() []string {
	var list []string
	for _, c := range t.columns {
		if c.expression == "" {
			list = append(list, c.name)
		}
	}
	return list
}

// index returns the position of a column in Row.Values.
func (t *Table) index(column string) int { return slices.Index(t.Columns(), column) }

// insertSQL returns the statement that stores rows. $1 is the run, $2 has the foreign IDs, and each further argument has
// the values of one column. For each row, the statement selects the Outcome (1 added, 2 counted, 3 known,
// 4 refused) and what the row is missing.
//
// "added" inserts the new rows that lack nothing that is required (&& means that two arrays overlap), and "recorded" lists
// them in import_row.
func (t *Table) insertSQL() string {
	var names, values []string
	required := t.requiredColumns()
	for _, c := range t.columns {
		names, values = append(names, c.name), append(values, c.storedValue()) // id and i.id
	}
	for _, c := range t.checks {
		required = append(required, `'`+c.reason+`'`)
	}
	return `
	WITH ` + t.inputSQL(t.name) + `, added AS (
		INSERT INTO ` + t.name + ` (` + strings.Join(names, ", ") + `)
		SELECT ` + strings.Join(values, ", ") + ` FROM i
		WHERE i.run_id IS NULL AND NOT i.present AND NOT i.missing && ARRAY[` + strings.Join(required, ", ") + `]::text[] ORDER BY i.n
		ON CONFLICT DO NOTHING RETURNING id
	), recorded AS (
		INSERT INTO import_row (kind, id, run_id, foreign_id) SELECT '` + t.name + `', i.id, $1::integer, nullif(i.foreign_id, '')
		FROM i JOIN added ON added.id = i.id ON CONFLICT DO NOTHING
	)
	SELECT CASE WHEN added.id IS NOT NULL THEN 1 WHEN i.run_id = $1 THEN 2 WHEN i.run_id IS NOT NULL OR i.present THEN 3 ELSE 4 END, i.missing
	FROM i LEFT JOIN added ON added.id = i.id ORDER BY i.n`
}

// inputSQL returns two parts of a WITH clause. "given" turns the arguments into typed rows. "i" adds to each row which run
// has already imported it, whether its ID is in the table, and what it is missing: references, and the reasons of checks.
func (t *Table) inputSQL(table string) string {
	var arrays, inputs, casts, missing []string // lists in the SQL, with examples below
	for position, c := range t.columns {
		if isComputed := c.expression != ""; isComputed {
			continue
		}
		input := "c" + strconv.Itoa(position)
		arrays = append(arrays, fmt.Sprintf("$%d::text[]", 3+len(arrays))) // $3::text[]
		inputs = append(inputs, input)                                     // c0
		casts = append(casts, input+"::"+c.cast+" AS "+c.name)             // c0::uuid AS id
		if c.refTable != "" {
			missing = append(missing, c.nameIfMissing()) // CASE WHEN NOT (...) THEN 'user_id' END
		}
	}
	for _, c := range t.checks {
		missing = append(missing, `CASE WHEN r.run_id IS NOT NULL THEN NULL WHEN NOT (`+c.condition+`) THEN '`+c.reason+`' END`)
	}
	id := "i." + t.columns[0].name
	return `given AS MATERIALIZED (
		SELECT n, foreign_id, ` + strings.Join(casts, ", ") + `
		FROM unnest($2::text[], ` + strings.Join(arrays, ", ") + `) WITH ORDINALITY AS u (foreign_id, ` + strings.Join(inputs, ", ") + `, n)
	), i AS MATERIALIZED (
		SELECT i.*, r.run_id, EXISTS (SELECT FROM ` + table + ` t WHERE t.id = ` + id + `) AS present,
			array_remove(ARRAY[` + strings.Join(missing, ", ") + `]::text[], NULL) AS missing
		FROM given i LEFT JOIN import_row r ON r.kind = '` + t.name + `' AND r.id = ` + id + `
	)`
}

// requiredColumns returns the references without which a row is refused, as SQL literals such as 'user_id'.
func (t *Table) requiredColumns() (required []string) {
	for _, c := range t.columns {
		if c.refTable != "" && c.reference != mayBeMissing {
			required = append(required, `'`+c.name+`'`)
		}
	}
	return required
}

// atMost is a check: a table has at most limit rows with the same values in some columns, counting the new rows before i.
func atMost(limit int, table, reason string, columns ...string) rowCheck {
	own, given := "o."+strings.Join(columns, ", o."), "i."+strings.Join(columns, ", i.")
	return rowCheck{`(SELECT count(*) FROM ` + table + ` o WHERE (` + own + `) = (` + given + `))
		+ count(*) FILTER (WHERE r.run_id IS NULL) OVER (PARTITION BY ` + given + ` ORDER BY i.n) <= ` + strconv.Itoa(limit), reason}
}

// storedValue is an SQL expression: the value that the row i gives the column.
func (c tableColumn) storedValue() string {
	switch {
	case c.expression != "":
		return c.expression
	case c.filter != "":
		return c.filter
	case c.refTable != "" && c.reference == mayBeMissing: // null if i.missing lists the column
		return `CASE WHEN '` + c.name + `' <> ALL (i.missing) THEN i.` + c.name + ` END`
	default:
		return "i." + c.name
	}
}

// nameIfMissing is an SQL expression: the name of the column if its target is missing (see referenceKind), else null.
func (c tableColumn) nameIfMissing() string {
	id := "i." + c.name
	isTarget := `p.id = ` + id
	if c.refTable == "community" || c.refTable == "channel" {
		isTarget += ` AND p.deleted_at IS NULL`
	}
	isValid := `EXISTS (SELECT FROM ` + c.refTable + ` p WHERE ` + isTarget + `)`
	switch c.reference {
	case mayBeMissing, mustExistIfSet:
		isValid = `(` + id + ` IS NULL OR ` + isValid + `)`
	case mustBeImported:
		isValid += ` AND ` + persistence.IsImported(c.refTable, id)
	case mustBeNew:
		isValid += ` AND EXISTS (SELECT FROM import_row r WHERE r.kind = '` + c.refTable + `' AND r.id = ` + id + ` AND r.run_id = $1::integer)`
	case mustBeUnused:
		isValid += ` AND ` + importedUnused(id)
	case mustExist: // nothing more is required
	}
	return `CASE WHEN NOT (` + isValid + `) THEN '` + c.name + `' END`
}

// importedUnused is an SQL condition: the user with this id was imported, and has neither been online here nor added a second factor.
func importedUnused(id string) string {
	return `EXISTS (
		SELECT FROM import_row r JOIN import_run run ON run.id = r.run_id JOIN app_user u ON u.id = r.id
		WHERE r.kind = 'app_user' AND r.id = ` + id + ` AND (u.last_seen IS NULL OR u.last_seen <= run.started_at)
			AND NOT EXISTS (SELECT FROM two_factor f WHERE f.user_id = u.id))`
}

// Insert stores rows with different IDs and sets their outcomes. An error means that the whole transaction has failed.
func (i *Import) Insert(ctx context.Context, tx pgx.Tx, t *Table, rows []*Row) error {
	if err := i.forgetRows(ctx, t, rows); err != nil {
		return err
	}
	if err := i.insertAll(ctx, tx, t, rows); err != nil {
		return err
	}
	isMembership := t == Members || t == ChannelMembers || t == RoleAssignments || t == CustomRoleAssignments
	for _, r := range rows {
		if isMembership && r.Reason == reasonConflict { // the user has it already, under another ID
			r.Outcome, r.Reason = Known, ""
		}
		if err := i.insertVariants(ctx, tx, t, r); err != nil {
			return err
		}
	}
	if t == Files { // an earlier import may have stored these files without their content
		return i.addContents(ctx, tx, rows)
	}
	if t == Reactions {
		return completeReactions(ctx, tx, rows)
	}
	return nil
}

// reasonConflict is the Row.Reason of rows that conflict with another row.
const reasonConflict = "there is already one like it"

// maxVariants limits the attempts to store a row that conflicts with others, for instance by its name.
const maxVariants = 201

// insertVariants stores a row in a different form if it conflicts with another row and the table has variants.
func (i *Import) insertVariants(ctx context.Context, tx pgx.Tx, t *Table, r *Row) error {
	if t.variant == nil || r.Outcome != Refused || r.Reason != reasonConflict {
		return nil
	}
	for n := 1; n <= maxVariants; n++ {
		changed := *r
		changed.Values = slices.Clone(r.Values)
		change := t.variant(t, &changed, n)
		if change == "" {
			break
		}
		if err := i.insertAll(ctx, tx, t, []*Row{&changed}); err != nil {
			return err
		}
		if changed.Outcome == Added {
			changed.recordChange(change)
			*r = changed
			return nil
		}
	}
	return nil
}

// insertAll stores rows with one statement, and refuses rows with values that Postgres refuses.
func (i *Import) insertAll(ctx context.Context, tx pgx.Tx, t *Table, rows []*Row) error {
	return storeOrRefuse(ctx, tx, rows, func(ctx context.Context, tx pgx.Tx, rows []*Row) error {
		return i.runInsertSQL(ctx, tx, t, rows)
	})
}

// storeOrRefuse calls store with all rows. If Postgres refuses a value, it calls store with each half of the rows, and
// so finds and refuses only the row with this value.
func storeOrRefuse[R interface{ refuse(reason string) }](ctx context.Context, tx pgx.Tx, rows []R,
	store func(context.Context, pgx.Tx, []R) error) error {
	if len(rows) == 0 {
		return nil
	}
	err := pgx.BeginFunc(ctx, tx, func(tx pgx.Tx) error { return store(ctx, tx, rows) }) // a savepoint
	pgErr, isPgErr := errors.AsType[*pgconn.PgError](err)
	switch {
	case !isPgErr || !isAboutValues(pgErr): // success, or an error that no row has caused
		return err
	case len(rows) == 1:
		rows[0].refuse(reasonOf(pgErr))
		return nil
	}
	if err := storeOrRefuse(ctx, tx, rows[:len(rows)/2], store); err != nil {
		return err
	}
	return storeOrRefuse(ctx, tx, rows[len(rows)/2:], store)
}

// isAboutValues reports whether values caused an error. Its class is then 22 (data), 23 (constraints) or 54 (limits).
func isAboutValues(e *pgconn.PgError) bool {
	return strings.HasPrefix(e.Code, "22") || strings.HasPrefix(e.Code, "23") || strings.HasPrefix(e.Code, "54")
}

// reasonOf describes an error without the value that caused it, so that equal reasons can be counted together.
func reasonOf(e *pgconn.PgError) string {
	switch {
	case e.Code == "23502": // a column must not be null
		return "it has no " + describeColumn(e.ColumnName)
	case e.Code == "23505": // a trigger has found a conflict, such as a reserved username
		return reasonConflict
	case e.ConstraintName != "":
		return "it breaks the rule " + e.ConstraintName
	}
	text, _, _ := strings.Cut(e.Message, ":")
	return "the database refuses a value (" + text + ")"
}

func (i *Import) runInsertSQL(ctx context.Context, tx pgx.Tx, t *Table, rows []*Row) error {
	foreignIDs := make([]string, len(rows))
	for n, r := range rows {
		foreignIDs[n] = r.ForeignID
	}
	args := []any{i.run, foreignIDs}
	for columnIndex := range t.Columns() {
		args = append(args, valuesOf(rows, columnIndex))
	}
	type result struct {
		Outcome int
		Missing []string
	}
	results, err := persistence.Collect(ctx, tx, pgx.RowToStructByPos[result], t.sql, args...)
	if err != nil {
		return fmt.Errorf("store rows of table %s: %w", t.name, err)
	}
	for n, r := range rows {
		t.setOutcome(r, Outcome(results[n].Outcome), results[n].Missing)
	}
	return nil
}

func valuesOf(rows []*Row, column int) []*string {
	values := make([]*string, len(rows))
	for n, r := range rows {
		values[n] = r.Values[column]
	}
	return values
}

// setOutcome stores the outcome of a row, and its reasons. missing has the columns whose targets are missing, and
// the reasons of the checks that failed.
func (t *Table) setOutcome(r *Row, outcome Outcome, missing []string) {
	r.Outcome, r.Reason = outcome, ""
	if outcome == Refused {
		r.Reason = reasonConflict // unless the loop finds that a required reference is missing
	}
	for _, c := range t.checks {
		if slices.Contains(missing, c.reason) {
			r.Reason = c.reason
		}
	}
	for _, c := range t.columns {
		switch {
		case !slices.Contains(missing, c.name): // there is nothing to explain
		case outcome == Refused && c.reference != mayBeMissing:
			r.Reason = c.reasonIfMissing()
		case outcome == Added:
			r.recordChange("its " + describeColumn(c.name) + " does not exist: left empty")
		}
	}
}

// reasonIfMissing says why a row is refused if the target of this column is missing.
func (c tableColumn) reasonIfMissing() string {
	switch c.reference {
	case mustBeUnused:
		return "its " + describeColumn(c.name) + " was not imported, or uses this server already"
	case mustBeImported, mustBeNew:
		return "its " + describeColumn(c.name) + " does not come from an import"
	default:
		return "its " + describeColumn(c.name) + " does not exist"
	}
}

// describeColumn turns "parent_message_id" into "parent message".
func describeColumn(name string) string {
	return strings.ReplaceAll(strings.TrimSuffix(name, "_id"), "_", " ")
}
