package persistence

import (
	"context"
	"reflect"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/internal/declared"
	"github.com/rookery-chat/rookery/protocol"
)

// Row is a value that package writebehind stores. It must not change after it was enqueued.
type Row interface {
	// Statement returns the statement that stores this row. Rows with the same statement are stored together.
	Statement() *Statement
}

// Keyed is a row that must not be stored in the same execution of its statement as another row with the same key. For
// example, one UPDATE cannot give a message two new texts.
type Keyed interface {
	Row
	Key() any // comparable
}

// Sized is a row that may use much more memory than rowSize, for example because it has a text.
type Sized interface {
	Row
	Size() int // about how many bytes it uses
}

// rowSize is about how many bytes of memory a row uses, without its texts.
const rowSize = 256

// SizeOf returns about how many bytes of memory a row uses.
func SizeOf(r Row) int {
	if s, ok := r.(Sized); ok {
		return s.Size()
	}
	return rowSize
}

// Statement stores any number of rows of one type in one execution. Its arguments are arrays. Rules:
//
//   - It must be safe to run again, because the answer to its COMMIT may be lost. So an INSERT ends with
//     ON CONFLICT (id) DO NOTHING, and an UPDATE sets values instead of adding to them. The INSERT must name
//     the column, (id): otherwise it would hide violations of other unique keys.
//   - Rows of one actor are stored in the order of Enqueue. Rows of different actors must not depend on each other.
type Statement struct {
	Name string // for errors and logs
	SQL  string
	// Read, if set, gives the rows what Args needs from Postgres. It runs before each attempt of the transaction, which then holds no
	// locks while it waits for this node. So it doesn't see the transaction's changes, but it gets all of its rows.
	Read func(ctx context.Context, conn *pgx.Conn, rows, transaction []Row) error
	// Args returns the arguments of one execution; rows is never empty. newStatement sets it to Columns by default.
	Args func(rows []Row) []any
	// Scan, if set, gives the rows their results. It runs before the commit, and again if the transaction is retried.
	Scan func(rows []Row, result pgx.Rows) error
	// Stage lets the writer sort the inserts of one actor, lowest stage first, so that they need fewer executions. Messages
	// have stage 1 and reactions 3, so "message, reaction, message, reaction" becomes two messages and then two reactions.
	// 0: the rows are not sorted. They keep their position among all rows of their actor.
	Stage int
}

// newStatement declares a statement whose SQL text TestPrepareAllQueries checks.
func newStatement(s Statement) *Statement {
	query(s.SQL) // registers the text for the test
	if s.Args == nil {
		s.Args = Columns[Row]
	}
	return &s
}

// Column returns the value of field for every row, as an array argument.
func Column[R Row, T any](rows []Row, field func(R) T) []T {
	column := make([]T, len(rows))
	for i, r := range rows {
		column[i] = field(r.(R))
	}
	return column
}

// Columns returns an array argument for each field of the rows: $1 has the first field of every row, $2 the second, and
// so on. The rows are structs of one type, or pointers to them, whose fields are exported. A field that is a struct
// itself becomes an argument for each of its fields: a protocol.Place becomes an array of channels and one of groups.
func Columns[R any](rows []R) []any {
	sample := reflect.ValueOf(new(R)).Elem() // supplies the types of the columns, even if there are no rows
	if len(rows) > 0 {
		sample = reflect.ValueOf(rows[0]) // if R is an interface, only a row has the type of the struct
	}
	var columns []reflect.Value
	for _, f := range appendFields(nil, reflect.Indirect(sample)) {
		columns = append(columns, reflect.MakeSlice(reflect.SliceOf(f.Type()), len(rows), len(rows)))
	}
	var fields []reflect.Value // of one row; reused for the next
	for i, r := range rows {
		fields = appendFields(fields[:0], reflect.Indirect(reflect.ValueOf(r)))
		for n, f := range fields {
			columns[n].Index(i).Set(f)
		}
	}
	args := make([]any, len(columns))
	for n, c := range columns {
		args[n] = c.Interface()
	}
	return args
}

// appendFields appends the fields of v to list, and flattens nested structs. If v is not a struct, it appends v itself.
func appendFields(list []reflect.Value, v reflect.Value) []reflect.Value {
	if v.Kind() != reflect.Struct {
		return append(list, v)
	}
	for n := range v.NumField() {
		list = appendFields(list, v.Field(n))
	}
	return list
}

// query declares an SQL text for TestPrepareAllQueries and returns it.
var query = declared.Query

// byPlace has two versions of a query (or of several): for channels, and for groups of direct messages.
type byPlace[Q any] struct{ channel, group Q }

// forChannelsAndGroups calls newQuery for each version, with the name of the column that holds the ID of the place.
func forChannelsAndGroups[Q any](newQuery func(column string) Q) byPlace[Q] {
	return byPlace[Q]{channel: newQuery("channel_id"), group: newQuery("direct_message_group_id")}
}

func (q byPlace[Q]) forPlace(p protocol.Place) Q {
	if p.Kind() == protocol.KindDM {
		return q.group
	}
	return q.channel
}
