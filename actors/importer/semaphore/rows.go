package semaphore

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/persistence/importdb"
)

// maxForeignID limits Row.ForeignID, in characters. That field keeps the original id of a row whose id is not a UUID.
const maxForeignID = 500

const (
	batchRows  = 2000    // that are stored in one transaction
	batchBytes = 8 << 20 // a batch of large rows ends earlier

	// maxColumn is how many characters of a value are read. Every check has a lower limit, and so reports a value that was cut.
	maxColumn = 100_000
)

// table says how the rows of a table are copied.
type table struct {
	name    string          // in the source
	kind    importer.Kind   // what the report calls the rows
	into    *importdb.Table // the destination table
	columns []column        // one for each column of the destination table except the id, in the same order
	// order is the SQL after ORDER BY, or empty for any order. If rows conflict, for example because they have the same
	// name, the first row wins.
	order string
	where string // an SQL condition for the rows to read; empty: all
	// before is optional. It runs before each batch of rows is inserted, in the same transaction.
	before func(ctx context.Context, to *importer.Store, tx pgx.Tx, rows []*importer.Row) error
}

type column struct {
	from  string // a column of the source table, or an SQL expression in parentheses, in which t is the row
	check check
}

// columnList returns the list for a SELECT, with each column cast to text. An element of columns is the name of a
// column, or an SQL expression in parentheses. A column that the table lacks, as in older versions of Semaphore, is
// selected as NULL.
func (s *source) columnList(table string, columns ...string) string {
	list := make([]string, len(columns))
	for i, from := range columns {
		switch {
		case strings.HasPrefix(from, "("):
			list[i] = fmt.Sprintf("left(%s::text, %d)", from, maxColumn)
		case s.columns[table][from]: // the source table has this column
			list[i] = fmt.Sprintf("left(t.%s::text, %d)", quote(from), maxColumn)
		default:
			list[i] = "NULL::text"
		}
	}
	return strings.Join(list, ", ")
}

// selectTable returns a query for the id, tbl.columns and extraColumns, in this order.
func (s *source) selectTable(tbl table, extraColumns ...string) string {
	columns := []string{"id"}
	for _, c := range tbl.columns {
		columns = append(columns, c.from)
	}
	return `SELECT ` + s.columnList(tbl.name, append(columns, extraColumns...)...) + ` FROM ` + quote(tbl.name) + ` t`
}

// copyTable returns the step that copies a table.
func (s *source) copyTable(tbl table) func(context.Context, *importer.Store) error {
	return func(ctx context.Context, to *importer.Store) error {
		if err := s.readOwners(ctx, to); err != nil {
			return err
		}
		sql := s.selectTable(tbl)
		if tbl.where != "" {
			sql += ` WHERE ` + tbl.where
		}
		if tbl.order != "" {
			sql += ` ORDER BY ` + tbl.order
		}
		done := int64(0)
		return s.readBatches(ctx, sql, batchRows, func(rows [][]*string) error {
			batch := importer.Rows{Table: s.destination(tbl)}
			for _, values := range rows {
				if r := s.checkRow(tbl, to, values); r != nil {
					batch.Rows = append(batch.Rows, r)
				}
			}
			if err := s.follow(ctx, to, tbl, batch.Rows); err != nil {
				return err
			}
			err := to.Do(ctx, func(tx pgx.Tx) error {
				if tbl.before != nil {
					if err := tbl.before(ctx, to, tx, batch.Rows); err != nil {
						return err
					}
				}
				return to.InsertIn(ctx, tx, batch)
			}, batch) // Do counts the rows of batch for the report
			done += int64(len(rows))
			to.Progress(done)
			return err
		})
	}
}

// readOwners sets s.hasOtherOwners, which the checks read.
func (s *source) readOwners(ctx context.Context, to *importer.Store) (err error) {
	s.hasOtherOwners = s.cfg.WithoutStaff
	if to.Import != nil && !s.hasOtherOwners { // a dry run may have no database
		s.hasOtherOwners, err = to.Import.HasOtherOwners(ctx)
	}
	return err
}

// checkRow runs the checks on a row of the source. values has the id, followed by tbl.columns. If the row cannot be
// stored, checkRow reports that and returns nil.
func (s *source) checkRow(tbl table, to *importer.Store, values []*string) *importer.Row {
	sourceID, texts := values[0], values[1:]
	location := locationOf(tbl.name, sourceID)
	if sourceID == nil {
		to.LeaveOut(location, tbl.kind, "it has no id")
		return nil
	}
	r := &importer.Row{Location: location, Kind: tbl.kind}
	id := s.idOf(*sourceID).String()
	if id != strings.ToLower(*sourceID) { // idOf keeps a UUID, and derives one from any other text
		r.ForeignID = firstRunes(*sourceID, maxForeignID)
		r.Changes = append(r.Changes, "its id is not a UUID: it got a new one")
	}
	r.Values = append(r.Values, &id)
	refused := "" // a check that refuses the row writes its reason here
	for i, c := range tbl.columns {
		checked := c.check(value{text: texts[i], source: s, changes: &r.Changes, refused: &refused})
		r.Values = append(r.Values, checked)
	}
	if refused != "" {
		to.LeaveOut(location, tbl.kind, refused)
		return nil
	}
	slices.Sort(r.Changes)
	r.Changes = slices.Compact(r.Changes)
	return r
}

// locationOf says where a row is in the source, for reports.
func locationOf(table string, id *string) string {
	if id == nil {
		return table
	}
	return table + " " + firstRunes(*id, 100)
}

// readBatches runs a query whose columns are all texts. To save memory, it passes the result to onRows in batches of at
// most size rows and about batchBytes.
func (s *source) readBatches(ctx context.Context, sql string, size int, onRows func(rows [][]*string) error) error {
	// Without a cursor, the connection would stall in the middle of the result while onRows works, and firewalls close
	// idle connections.
	if _, err := s.tx.Exec(ctx, `DECLARE import NO SCROLL CURSOR FOR `+sql); err != nil { // "import" names the cursor
		return fmt.Errorf("read the source: %w", err)
	}
	for {
		count, err := s.fetch(ctx, size, onRows)
		if err != nil {
			return err
		}
		if count == 0 {
			break
		}
	}
	_, err := s.tx.Exec(ctx, `CLOSE import`)
	return err
}

// fetch passes on the next size rows of the cursor, and returns how many there were.
func (s *source) fetch(ctx context.Context, size int, onRows func(rows [][]*string) error) (count int, err error) {
	// The simple protocol keeps pgx from caching the statement, whose columns differ from one cursor to the next.
	rows, _ := s.tx.Query(ctx, fmt.Sprintf(`FETCH %d FROM import`, size), pgx.QueryExecModeSimpleProtocol) // rows.Err has the error
	defer rows.Close()
	var batch [][]*string
	bytes := 0
	for ; rows.Next(); count++ {
		values := make([]*string, len(rows.RawValues()))
		for i, v := range rows.RawValues() {
			if v != nil {
				values[i], bytes = new(string(v)), bytes+len(v)
			}
		}
		if batch = append(batch, values); bytes >= batchBytes {
			if err := onRows(batch); err != nil {
				return count, err
			}
			batch, bytes = nil, 0
		}
	}
	if err := rows.Err(); err != nil {
		return count, fmt.Errorf("read the source: %w", err)
	}
	if len(batch) == 0 {
		return count, nil
	}
	return count, onRows(batch)
}
