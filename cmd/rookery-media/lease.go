package main

import (
	"encoding/binary"
	"errors"
	"io"
	"time"

	"golang.org/x/sys/unix"
)

var errLeaseEnded = errors.New("its node may be out of the cluster")

// uptime reads the clock in which the parent states the end of a lease, see sendLeases in package sfu.
func uptime() time.Duration {
	var now unix.Timespec
	_ = unix.ClockGettime(unix.CLOCK_MONOTONIC, &now) // fails only for an unknown clock
	return time.Duration(now.Nano())
}

// watchLease returns errLeaseEnded, or nil at the end of the input. A child that is sent no lease needs none.
func watchLease(input io.Reader) error {
	ends := make(chan time.Duration)
	go func() {
		defer close(ends)
		for end := time.Duration(0); binary.Read(input, binary.BigEndian, &end) == nil; {
			ends <- end
		}
	}()
	var expired <-chan time.Time
	for {
		select {
		case end, isOpen := <-ends:
			if !isOpen {
				return nil
			}
			const catchUpTime = 50 * time.Millisecond // after a slow start, newer leases are waiting in the input
			expired = time.After(max(end-uptime(), catchUpTime))
		case <-expired:
			return errLeaseEnded
		}
	}
}
