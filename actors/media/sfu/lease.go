package sfu

import (
	"context"
	"encoding/binary"
	"io"
	"time"

	"golang.org/x/sys/unix"
)

// Nobody can be removed from the calls of a node that hangs or is cut off. So the parent keeps sending the child the end of
// its lease in the cluster, and the child exits at that time.
const leaseInterval = 250 * time.Millisecond

// uptime reads a clock that parent and child share, so that a pause of either doesn't prolong a lease.
func uptime() time.Duration {
	var now unix.Timespec
	_ = unix.ClockGettime(unix.CLOCK_MONOTONIC, &now) // fails only for an unknown clock
	return time.Duration(now.Nano())
}

func (s *Server) awaitLease(ctx context.Context) {
	for s.cfg.Lease != nil && s.cfg.Lease() <= 0 && ctx.Err() == nil {
		time.Sleep(leaseInterval)
	}
}

// sendLeases returns when the child's input is closed.
func (s *Server) sendLeases(child io.Writer) {
	for s.cfg.Lease != nil && binary.Write(child, binary.BigEndian, uptime()+s.cfg.Lease()) == nil {
		time.Sleep(leaseInterval)
	}
}
