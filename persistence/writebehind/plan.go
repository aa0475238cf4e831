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

// plan merges the rows of a batch into few executions. It keeps each actor's order, but sorts consecutive inserts by stage.
//
// plan gives each row a level. Levels run one after the other; within a level all rows of a statement share an execution.
// Example, with inserts of messages m (stage 1) and replies r (stage 2), and an update u (stage 0):
//
//	actor A: m1 r1 m2 r2 u1       level 0: m1 m2 m3
//	actor B: m3 r3                level 1: r1 r2 r3
//	                              level 2: u1
func plan(batch []queuedWrite) []execution {
	var levels [][]execution
	leases := make(map[persistence.Lease]*leaseLevels)
	for _, q := range batch {
		for _, row := range q.Rows {
			lease := leases[q.Lease]
			if lease == nil {
				lease = &leaseLevels{highest: -1}
				leases[q.Lease] = lease
			}
			level := lease.next(row)
			for len(levels) <= level {
				levels = append(levels, nil)
			}
			levels[level] = addToExecution(levels[level], row)
		}
	}
	return slices.Concat(levels...)
}

func addToExecution(executions []execution, row persistence.Row) []execution {
	s := row.Statement()
	if i := slices.IndexFunc(executions, func(e execution) bool { return e.statement == s }); i >= 0 {
		executions[i].rows = append(executions[i].rows, row)
		return executions
	}
	return append(executions, execution{statement: s, rows: []persistence.Row{row}})
}

// leaseLevels chooses the levels of one actor's rows. The caller must pass them to next in the order of Enqueue.
type leaseLevels struct {
	levelOfStage1 int // the level that the next row of stage 1 gets; stage 2 gets the following level, and so on
	highest       int // highest level so far; -1: none

	previousStatement *persistence.Statement // nil if the previous row was an insert
	keys              map[any]struct{}       // of this actor's rows in the previous row's execution
}

// next returns the level of the actor's next row. An insert gets the level of its stage. A row of stage 0 gets a new level
// after all earlier rows, unless it can share the previous row's execution: it has the same statement and repeats no key.
func (o *leaseLevels) next(row persistence.Row) int {
	s := row.Statement()
	if isInsert := s.Stage > 0; isInsert {
		o.previousStatement, o.keys = nil, nil
		level := o.levelOfStage1 + s.Stage - 1
		o.highest = max(o.highest, level)
		return level
	}
	keyed, isKeyed := row.(persistence.Keyed)
	repeatsKey := false
	if isKeyed {
		_, repeatsKey = o.keys[keyed.Key()]
	}
	if s != o.previousStatement || repeatsKey { // the row cannot share the previous row's execution, so start a new level
		o.highest++
		o.previousStatement, o.keys = s, nil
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
