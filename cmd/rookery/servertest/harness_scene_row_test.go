package servertest

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// sceneRow is a row that a scene has yet to store.
type sceneRow struct {
	table, columns string
	values         []any
}

// insertNew adds a row with a new id, and returns the id.
func (s *scene) insertNew(table, columns string, values ...any) protocol.AnyID {
	id := newID()
	s.insert(table, "id,"+columns, append([]any{id}, values...)...)
	return id
}

// insert adds a row, which insertRows stores.
func (s *scene) insert(table, columns string, values ...any) {
	s.rows = append(s.rows, sceneRow{table, columns, values})
}

// referencedTables are the tables to whose rows others refer, in the order in which they must be filled.
var referencedTables = []string{"app_user", "community", "role", "channel", "direct_message_group", "message", "file", "instance_invite", "alias_group"}

// insertRows stores the rows of the scene with one statement for each table and choice of columns. A statement for
// each row would take Postgres twice as long, and the tests make thousands of scenes.
func (s *scene) insertRows(t *testing.T) {
	t.Helper()
	var statements []sceneRow // each with the values of all its rows, one after the other
	for _, r := range s.rows {
		i := slices.IndexFunc(statements, func(other sceneRow) bool { return other.table == r.table && other.columns == r.columns })
		if i < 0 {
			i = len(statements)
			statements = append(statements, sceneRow{table: r.table, columns: r.columns})
		}
		statements[i].values = append(statements[i].values, r.values...)
	}
	s.rows = nil
	rank := func(r sceneRow) int {
		return cmp.Or(slices.Index(referencedTables, r.table)+1, len(referencedTables)+1)
	}
	slices.SortStableFunc(statements, func(a, b sceneRow) int { return rank(a) - rank(b) })
	var batch pgx.Batch
	for _, r := range statements {
		width := strings.Count(r.columns, ",") + 1
		var sql strings.Builder
		sql.WriteString("INSERT INTO " + r.table + " (" + r.columns + ") VALUES ")
		for i := range r.values {
			sql.WriteString([]string{"($", ",$"}[min(i%width, 1)] + strconv.Itoa(i+1))
			if i%width == width-1 {
				sql.WriteString([]string{"),", ")"}[(i+1)/len(r.values)])
			}
		}
		batch.Queue(sql.String(), r.values...)
	}
	if err := s.stage.db.SendBatch(within(t), &batch).Close(); err != nil {
		t.Fatalf("store a scene: %v", err)
	}
}

// partTables have rows that are part of the first row to which they refer, as a member is part of a group.
var partTables = []string{"bot", "role_assignment", "direct_message_group_member", "instance_invite_default_community"}

// keepOnly drops the unstored rows that the named values do not need. It keeps the named rows, the rows to which a kept
// row refers, and the parts of a kept row. Outside referencedTables it also keeps the rows that refer only to kept ones,
// such as the block between two users.
func (s *scene) keepOnly(names []string) {
	named := map[any]bool{} // ids, usernames and codes
	for _, name := range names {
		named[s.vars[name]] = true
		if id, err := protocol.ParseID[protocol.AnyID](s.vars[name]); err == nil {
			named[id] = true
		}
	}
	references, kept := s.references(), make([]bool, len(s.rows))
	var keep func(i int)
	keep = func(i int) {
		if !kept[i] {
			kept[i] = true
			for _, other := range references[i] {
				keep(other)
			}
		}
	}
	for i, r := range s.rows {
		if id, name := r.keys(); named[id] || named[name] {
			keep(i)
		}
	}
	isDropped := func(i int) bool { return !kept[i] }
	for grown := true; grown; {
		grown = false
		for i, r := range s.rows {
			needs := references[i]
			if slices.Contains(partTables, r.table) {
				needs = needs[:1]
			}
			if !kept[i] && !slices.Contains(referencedTables, r.table) && !slices.ContainsFunc(needs, isDropped) {
				keep(i)
				grown = true
			}
		}
	}
	all := s.rows
	s.rows = nil
	for i, r := range all {
		if kept[i] {
			s.rows = append(s.rows, r)
		}
	}
}

// keys returns the row's id, and the username or code by which requests can name it too. Each may be nil.
func (r sceneRow) keys() (id, name any) {
	if strings.HasPrefix(r.columns, "id,") {
		id = r.values[0]
	}
	if r.table == "app_user" || r.table == "instance_invite" {
		name = r.values[1]
	}
	return id, name
}

// references returns for each unstored row the indexes of the rows to which it refers.
func (s *scene) references() [][]int {
	indexes := map[any]int{}
	for i, r := range s.rows {
		if id, _ := r.keys(); id != nil {
			indexes[id] = i
		}
	}
	references := make([][]int, len(s.rows))
	for i, r := range s.rows {
		for _, value := range r.values {
			if id, ok := value.(protocol.AnyID); ok {
				if other, ok := indexes[id]; ok && other != i {
					references[i] = append(references[i], other)
				}
			}
		}
	}
	return references
}
