package persistence

import (
	"errors"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgtype"
)

// A subquery is a query whose rows are one column of a larger statement. So many small queries share one snapshot, one
// set of locks and one list of arguments. R is the result of the statement.
type subquery[R any] struct {
	sql  string
	read func(result *R, rows []record) error
}

// listInto reads the rows of a query into a list in the result, which is never nil afterward.
func listInto[R, T any](sql string, scan pgx.RowToFunc[T], target func(*R) *[]T) subquery[R] {
	return subquery[R]{sql, func(result *R, rows []record) (err error) {
		list := make([]T, len(rows))
		for i := 0; i < len(rows) && err == nil; i++ {
			list[i], err = scan(&rows[i])
		}
		*target(result) = list
		return err
	}}
}

// rowInto scans the row of a query, if it has one. See fieldPointers for the targets.
func rowInto[R any](sql string, targets func(*R) []any) subquery[R] {
	return subquery[R]{sql, func(result *R, rows []record) error {
		if len(rows) == 0 {
			return nil
		}
		return rows[0].Scan(fieldPointers(targets(result)...)...)
	}}
}

type subqueries[R any] []subquery[R]

// columns returns the statement's select list.
func (s subqueries[R]) columns() string {
	columns := make([]string, len(s))
	for i, q := range s {
		columns[i] = `ARRAY (SELECT record_send(result) FROM (` + q.sql + `) AS result)`
	}
	return strings.Join(columns, ",\n")
}

// scan reads the current row of the statement.
func (s subqueries[R]) scan(rows pgx.Rows, result *R) error {
	types := rows.Conn().TypeMap()
	for i, column := range rows.RawValues() {
		var encoded [][]byte
		if err := types.Scan(pgtype.ByteaArrayOID, rows.FieldDescriptions()[i].Format, column, &encoded); err != nil {
			return err
		}
		records, err := decodeRecords(types, encoded)
		if err == nil {
			err = s[i].read(result, records)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// record is a row of a subquery, and a pgx.CollectableRow.
type record struct {
	types  *pgtype.Map
	fields []pgconn.FieldDescription
	values [][]byte
}

func decodeRecords(types *pgtype.Map, encoded [][]byte) ([]record, error) {
	records := make([]record, len(encoded))
	var fields []pgconn.FieldDescription
	for i := range encoded {
		scanner := pgtype.NewCompositeBinaryScanner(types, encoded[i])
		values := make([][]byte, 0, len(fields))
		for scanner.Next() {
			values = append(values, scanner.Bytes())
			if i == 0 {
				fields = append(fields, pgconn.FieldDescription{DataTypeOID: scanner.OID(), Format: pgtype.BinaryFormatCode})
			}
		}
		if err := scanner.Err(); err != nil {
			return nil, err
		}
		records[i] = record{types, fields, values}
	}
	return records, nil
}

func (r *record) FieldDescriptions() []pgconn.FieldDescription { return r.fields }
func (r *record) RawValues() [][]byte                          { return r.values }
func (r *record) Values() ([]any, error)                       { return nil, errors.ErrUnsupported }
func (r *record) Scan(targets ...any) error {
	return pgx.ScanRow(r.types, r.fields, r.values, targets...)
}
