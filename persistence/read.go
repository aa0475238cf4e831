package persistence

import (
	"context"
	"errors"
	"reflect"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// querier is a pool, a connection or a transaction.
type querier interface {
	Exec(ctx context.Context, sql string, args ...any) (pgconn.CommandTag, error)
	Query(ctx context.Context, sql string, args ...any) (pgx.Rows, error)
	QueryRow(ctx context.Context, sql string, args ...any) pgx.Row
}

// fieldPointers returns the arguments for Rows.Scan. Each target must be a pointer. A pointer to a struct is expanded into
// pointers to its fields, in order, and so are nested structs.
func fieldPointers(targets ...any) []any {
	fields := make([]reflect.Value, 0, 16)
	for _, t := range targets {
		fields = appendFields(fields, reflect.ValueOf(t).Elem())
	}
	pointers := make([]any, len(fields))
	for i, f := range fields {
		pointers[i] = f.Addr().Interface()
	}
	return pointers
}

// scanStruct reads a row into a struct: the columns are the fields of T, as in fieldPointers.
func scanStruct[T any](row pgx.CollectableRow) (v T, err error) {
	err = row.Scan(fieldPointers(&v)...)
	return v, err
}

// scanLeadingFields is like scanStruct, for rows that have only the first fields. The other fields stay zero.
func scanLeadingFields[T any](row pgx.CollectableRow) (v T, err error) {
	err = row.Scan(fieldPointers(&v)[:len(row.FieldDescriptions())]...)
	return v, err
}

// Collect runs a query and scans all its rows. It does not wrap errors.
func Collect[T any](ctx context.Context, q querier, scan pgx.RowToFunc[T], sql string, args ...any) ([]T, error) {
	rows, _ := q.Query(ctx, sql, args...) // CollectRows returns the error
	return pgx.CollectRows(rows, scan)
}

// listRows runs a query on the pool and scans all its rows. Here and below, operation describes the query in errors.
func listRows[T any](ctx context.Context, db *DB, operation string, scan pgx.RowToFunc[T], sql string, args ...any) ([]T, error) {
	list, err := Collect(ctx, db.pool, scan, sql, args...)
	return list, TranslateError(err, operation)
}

// listByIndex is like listRows, but makes Postgres use indexes instead of table scans.
func listByIndex[T any](ctx context.Context, db *DB, operation string, scan pgx.RowToFunc[T], sql string, args ...any) ([]T, error) {
	var list []T
	b := &pgx.Batch{}
	b.Queue(disableTableScans)
	queueList(b, &list, scan, sql, args...)
	err := db.pool.SendBatch(ctx, b).Close() // fills list
	return list, TranslateError(err, operation)
}

// readRowOrError reads the first row of a query. It returns errNone if there is none.
func readRowOrError[T any](ctx context.Context, db *DB, operation string, errNone error, scan pgx.RowToFunc[T], sql string, args ...any) (T, error) {
	rows, _ := db.pool.Query(ctx, sql, args...) // CollectOneRow returns the error
	row, err := pgx.CollectOneRow(rows, scan)
	return row, TranslateError(replaceNoRows(err, errNone), operation)
}

// readRowOrZero is like readRowOrError, but returns the zero value if there is no row.
func readRowOrZero[T any](ctx context.Context, db *DB, operation string, scan pgx.RowToFunc[T], sql string, args ...any) (T, error) {
	return readRowOrError(ctx, db, operation, nil /* errNone */, scan, sql, args...)
}

// readRowOrNil reads the first row of a query. It returns nil if there is none.
func readRowOrNil[T any](ctx context.Context, db *DB, operation string, scan pgx.RowToFunc[T], sql string, args ...any) (*T, error) {
	row, err := firstRowOrNil(ctx, db.pool, scan, sql, args...)
	return row, TranslateError(err, operation)
}

// readValueOrZero reads the value that a query selects. It returns the zero value if there is no row.
func readValueOrZero[T any](ctx context.Context, db *DB, operation, sql string, args ...any) (T, error) {
	return readRowOrZero(ctx, db, operation, pgx.RowTo[T], sql, args...)
}

// CollectMap returns the rows of a query as a map. The first column is the key, and the other columns are the value.
func CollectMap[K comparable, V any](ctx context.Context, q querier, sql string, args ...any) (map[K]V, error) {
	rows, _ := q.Query(ctx, sql, args...) // ForEachRow returns the error
	values := map[K]V{}
	var key K
	var value V
	_, err := pgx.ForEachRow(rows, fieldPointers(&key, &value), func() error {
		values[key] = value
		return nil
	})
	return values, err
}

func (db *DB) exec(ctx context.Context, operation, sql string, args ...any) error {
	_, err := db.pool.Exec(ctx, sql, args...)
	return TranslateError(err, operation)
}

// execAndReportChange runs a statement on the pool, and reports whether it has changed a row.
func (db *DB) execAndReportChange(ctx context.Context, operation, sql string, args ...any) (bool, error) {
	tag, err := db.pool.Exec(ctx, sql, args...)
	return tag.RowsAffected() > 0, TranslateError(err, operation)
}

// firstRowOrNil returns the first row of a query, or nil. Unlike readRowOrNil, it also works in a transaction and does not wrap errors.
func firstRowOrNil[T any](ctx context.Context, q querier, scan pgx.RowToFunc[T], sql string, args ...any) (*T, error) {
	list, err := Collect(ctx, q, scan, sql, args...)
	if err != nil || len(list) == 0 {
		return nil, err
	}
	return &list[0], nil
}

// execExpectingChange runs a statement and returns errUnchanged if it has changed no row.
func execExpectingChange(ctx context.Context, q querier, errUnchanged error, sql string, args ...any) error {
	tag, err := q.Exec(ctx, sql, args...)
	if err == nil && tag.RowsAffected() == 0 {
		return errUnchanged
	}
	return err
}

// refuseIf runs a query that selects one boolean, and returns errTrue if it is true.
func refuseIf(ctx context.Context, tx pgx.Tx, errTrue error, sql string, args ...any) error {
	result, err := firstRowOrNil(ctx, tx, pgx.RowTo[bool], sql, args...)
	if err == nil && result != nil && *result {
		return errTrue
	}
	return err
}

// queueList adds a query to a batch. When the batch runs, all rows of the query are stored in *list.
func queueList[T any](b *pgx.Batch, list *[]T, scan pgx.RowToFunc[T], sql string, args ...any) {
	b.Queue(sql, args...).Query(func(rows pgx.Rows) (err error) {
		*list, err = pgx.CollectRows(rows, scan)
		return err
	})
}

// queueEach adds a query to a batch. When the batch runs, it scans each row into the pointers in columns, and calls onRow.
func queueEach(b *pgx.Batch, columns []any, onRow func(), sql string, args ...any) {
	b.Queue(sql, args...).Query(func(rows pgx.Rows) error {
		_, err := pgx.ForEachRow(rows, columns, func() error { onRow(); return nil })
		return err
	})
}

// queueRowOrNil adds a query to a batch. When the batch runs, the first row is stored in *row, if there is one.
func queueRowOrNil[T any](b *pgx.Batch, row **T, scan pgx.RowToFunc[T], sql string, args ...any) {
	b.Queue(sql, args...).Query(func(rows pgx.Rows) error {
		first, err := pgx.CollectOneRow(rows, scan)
		if err == nil {
			*row = &first
		}
		return replaceNoRows(err, nil)
	})
}

// queueRowOrZero is like queueRowOrNil, but stores the columns in the value or struct to which v points, if there is a row.
func queueRowOrZero(b *pgx.Batch, v any, sql string, args ...any) {
	b.Queue(sql, args...).QueryRow(func(row pgx.Row) error { return replaceNoRows(row.Scan(fieldPointers(v)...), nil) })
}

func replaceNoRows(err, replacement error) error {
	if errors.Is(err, pgx.ErrNoRows) {
		return replacement
	}
	return err
}
