package writebehind

import (
	"slices"

	"github.com/rookery-chat/rookery/persistence"
)

// execution is one run of a statement, with all rows that it stores.
type execution struct {
	statement *persistence.Statement
	rows      []persistence.Row
}

// plan merges the rows of a batch into few executions. Each owner's rows stay in order, but inserts are sorted by stage.
//
// It gives each row a level. Levels run one after the other; within a level all rows of a statement share an execution.
// Example, with inserts of messages m (stage 1) and replies r (stage 2), and an update u (stage 0):
//
//	owner A: m1 r1 m2 r2 u1       level 0: m1 m2 m3
//	owner B: m3 r3                level 1: r1 r2 r3
//	                              level 2: u1
func plan(batch []queuedWrite) []execution {
	var levels [][]execution
	owners := make(map[persistence.Owner]*ownerLevels)
	for _, q := range batch {
		for _, row := range q.Rows {
			owner := owners[q.Owner]
			if owner == nil {
				owner = &ownerLevels{highest: -1}
				owners[q.Owner] = owner
			}
			level := owner.next(row)
			for len(levels) <= level {
				levels = append(levels, nil)
			}
			levels[level] = addRow(levels[level], row)
		}
	}
	return slices.Concat(levels...)
}

func addRow(level []execution, row persistence.Row) []execution {
	s := row.Statement()
	for i := range level {
		if level[i].statement == s {
			level[i].rows = append(level[i].rows, row)
			return level
		}
	}
	return append(level, execution{statement: s, rows: []persistence.Row{row}})
}

// ownerLevels chooses the levels of one owner's rows. The caller must pass them to next in the order of Enqueue.
type ownerLevels struct {
	levelOfStage1 int // the level that the next row of stage 1 gets; stage 2 gets the following level, and so on
	highest       int // highest level so far; -1: none

	statement *persistence.Statement // of the previous row, if it has stage 0; otherwise nil
	keys      map[any]struct{}       // keys of this owner's rows that share an execution with the previous row
}

// next returns the level of the owner's next row. A row of stage 0 gets a new level after all earlier rows. As an exception,
// it shares the level of the previous row if it has the same statement and a key that is new in that execution.
func (o *ownerLevels) next(row persistence.Row) int {
	s := row.Statement()
	if s.Stage > 0 {
		o.statement, o.keys = nil, nil
		level := o.levelOfStage1 + s.Stage - 1
		o.highest = max(o.highest, level)
		return level
	}
	keyed, isKeyed := row.(persistence.Keyed)
	repeatsKey := false
	if isKeyed {
		_, repeatsKey = o.keys[keyed.Key()]
	}
	if s != o.statement || repeatsKey { // the row cannot share the previous row's execution, so start a new level
		o.highest++
		o.statement, o.keys = s, nil
		o.levelOfStage1 = o.highest + 1 // later inserts must run after this row
	}
	if isKeyed {
		if o.keys == nil {
			o.keys = make(map[any]struct{})
		}
		o.keys[keyed.Key()] = struct{}{}
	}
	return o.highest
}
