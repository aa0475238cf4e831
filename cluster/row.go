package cluster

import (
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// row is a node of the referee's table, with what this node has observed of it. Times come from this node's monotonic clock:
// if the referee's clock decided, its next jump would put all nodes out.
type row struct {
	protocol.NodeRecord

	silence   time.Duration // since its last heartbeat
	reportAge time.Duration // since Unreachable has changed
	seenAt    time.Time     // when this node first read that heartbeat
}

// observe returns the rows of a table that was read at a time, which is elapsed after the previous rows.
func observe(previous []row, nodes []protocol.NodeRecord, now time.Time, elapsed time.Duration) []row {
	rows := make([]row, len(nodes))
	for i := range nodes {
		r := row{NodeRecord: nodes[i], seenAt: now}
		if before := findRow(previous, r.ID); before != nil {
			r.silence = max(0, min(r.Age, elapsed))
			if r.HeartbeatAt.Equal(before.HeartbeatAt) {
				r.silence, r.seenAt = before.silence+elapsed, before.seenAt
			}
			if slices.Equal(r.Unreachable, before.Unreachable) {
				r.reportAge = before.reportAge + elapsed
			}
		}
		rows[i] = r
	}
	return rows
}

func findRow(rows []row, id string) *row {
	if i := slices.IndexFunc(rows, func(r row) bool { return r.ID == id }); i >= 0 {
		return &rows[i]
	}
	return nil
}
