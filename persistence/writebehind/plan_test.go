package writebehind_test

import (
	"fmt"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
)

// testRow is the n-th row of a test, for any statement.
type testRow struct {
	statement *persistence.Statement
	lease, n  int
	key       int
}

func (r testRow) Statement() *persistence.Statement { return r.statement }
func (r testRow) Size() int                         { return 1 }
func (r testRow) Key() any                          { return r.key }

// mayChangePlaces reports whether b may be stored before a, or in the same execution. Both have the same actor, and a
// was enqueued first.
func mayChangePlaces(a, b testRow) bool {
	if a.statement.Stage > 0 && b.statement.Stage > 0 {
		return b.statement.Stage <= a.statement.Stage
	}
	return a.statement == b.statement && a.key != b.key
}

// For every batch, plan stores each row once, and the rows of each actor in an allowed order.
func TestPlanKeepsOrder(t *testing.T) {
	statements := []*persistence.Statement{
		{Name: "insert parent", Stage: 1}, {Name: "insert child", Stage: 2}, {Name: "insert other child", Stage: 2},
		{Name: "update"}, {Name: "delete"},
	}
	testenv.Check(t, func(t *rapid.T) {
		var writes []writebehind.Write
		var rows []testRow
		for n := range rapid.IntRange(1, 40).Draw(t, "rows") {
			r := testRow{
				statement: rapid.SampledFrom(statements).Draw(t, "statement"), n: n,
				lease: rapid.IntRange(0, 3).Draw(t, "owner"), key: rapid.IntRange(0, 2).Draw(t, "key"),
			}
			o := persistence.Lease{Kind: "channel", ID: fmt.Sprint(r.lease), Epoch: 1}
			writes = append(writes, writebehind.Write{Lease: o, Rows: []persistence.Row{r}})
			rows = append(rows, r)
		}
		type position struct{ execution, index int }
		positions := map[int]position{} // by number of the row
		for i, execution := range writebehind.Plan(writes) {
			for j, row := range execution {
				r := row.(testRow)
				if _, repeated := positions[r.n]; repeated {
					t.Fatalf("row %d is stored twice", r.n)
				}
				if r.statement != execution[0].Statement() {
					t.Fatalf("execution %d has rows of different statements", i)
				}
				positions[r.n] = position{i, j}
			}
		}
		if len(positions) != len(rows) {
			t.Fatalf("%d of %d rows are stored", len(positions), len(rows))
		}
		for j, b := range rows {
			for _, a := range rows[:j] {
				if a.lease != b.lease {
					continue
				}
				first, second := positions[a.n], positions[b.n]
				if first.execution == second.execution && first.index > second.index {
					t.Fatalf("rows %d and %d change places within an execution", a.n, b.n)
				}
				if second.execution <= first.execution && !mayChangePlaces(a, b) {
					t.Fatalf("row %d (%s) is not stored after row %d (%s)", b.n, b.statement.Name, a.n, a.statement.Name)
				}
			}
		}
	})
}

// Any number of alternating inserts of two stages needs only two executions.
func TestPlanMergesStages(t *testing.T) {
	parent, child := &persistence.Statement{Stage: 1}, &persistence.Statement{Stage: 2}
	var writes []writebehind.Write
	for n := range 100 {
		rows := []persistence.Row{testRow{statement: parent, n: n}, testRow{statement: child, n: n}}
		writes = append(writes, writebehind.Write{Rows: rows})
	}
	if got := len(writebehind.Plan(writes)); got != 2 {
		t.Errorf("%d executions, want 2", got)
	}
}

// A notice is stored after its message, even if another actor in the batch has a reply, which has a higher stage than
// other messages.
func TestNoticesAreStoredAfterMessages(t *testing.T) {
	parent := protocol.NewID[protocol.MessageID]()
	write := func(lease string, m *protocol.Message) writebehind.Write {
		m.ID = protocol.NewID[protocol.MessageID]()
		return writebehind.Write{
			Lease: persistence.Lease{Kind: "channel", ID: lease, Epoch: 1},
			Rows:  []persistence.Row{&persistence.MessageRow{Message: m}, &persistence.NoticeRow{Message: m.ID}},
		}
	}
	stored := map[protocol.MessageID]bool{}
	for _, execution := range writebehind.Plan([]writebehind.Write{
		write("a", &protocol.Message{}), write("b", &protocol.Message{ParentMessageID: &parent}),
	}) {
		for _, r := range execution {
			switch r := r.(type) {
			case *persistence.MessageRow:
				stored[r.Message.ID] = true
			case *persistence.NoticeRow:
				if !stored[r.Message] {
					t.Error("a notice is stored before its message")
				}
			}
		}
	}
}
