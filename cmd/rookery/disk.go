package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/disk"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	walSegment          = 16 << 20       // one file of Postgres's write-ahead log; Postgres stops if it has no room for the next
	spaceToStart        = 4 * walSegment // a new database takes about this much
	diskWarningInterval = time.Hour
)

// databaseDir returns the directory of the embedded Postgres, or "" if the server uses an external one.
func (c *config) databaseDir() string {
	if c.databaseURL != "" {
		return ""
	}
	return absolutePath(filepath.Join(c.data, postgresDir))
}

// hasFullDisk reports whether the embedded Postgres has too little disk space to run.
func (c *config) hasFullDisk() bool { return disk.Measure(c.databaseDir()).HasLessThan(walSegment) }

var errFullDisk = errors.New("the disk is full")

// blameFullDisk names a full disk in the error of a failed start. Postgres can't, because it has no room for its log.
func (c *config) blameFullDisk(err error) error {
	u := disk.Fullest(absolutePath(c.data), c.databaseDir())
	if err == nil || errors.Is(err, errFullDisk) || !u.HasLessThan(spaceToStart) {
		return err
	}
	return fmt.Errorf("%w: only %d MB are free in %s; free up space, but delete nothing in its folder %s (%w)",
		errFullDisk, u.Free>>20, u.Dir, postgresDir, err)
}

// measureDisk measures the fullest of the disks on which this node keeps data.
func (s *server) measureDisk() disk.Usage {
	u := disk.Fullest(absolutePath(s.cfg.data), s.cfg.databaseDir(), s.blobs.NewFileDir())
	s.disk.Store(&u)
	return u
}

// lowDisk returns nil if this node had enough space at the last measurement.
func (s *server) lowDisk() *protocol.LowDisk {
	u := s.disk.Load()
	if !u.IsLow() {
		return nil
	}
	return &protocol.LowDisk{Path: u.Dir, FreeBytes: u.Free, ReserveBytes: u.Reserve()}
}

// watchDisk returns the periodic task that warns the operator and the owners of a disk that is filling up.
func (s *server) watchDisk() func(context.Context) {
	var warnedAt time.Time
	sweeper := &blob.Sweeper{DB: s.db, Blobs: s.blobs, Log: s.log}
	return func(ctx context.Context) {
		u := s.measureDisk()
		if u.IsScarce() && s.blobs.NewFileDir() != "" { // an owner who sees no effect would delete more than necessary
			_, _ = sweeper.SweepDeleted(ctx, protocol.InstantOf(time.Now())) // the scheduled sweep reports errors
		}
		if !u.IsLow() || time.Since(warnedAt) < diskWarningInterval {
			return
		}
		warnedAt = time.Now()
		s.log.Warn("disk space is low: uploads, imports and replays are refused when only the reserve is left",
			"dir", u.Dir, "free_mb", u.Free>>20, "reserve_mb", u.Reserve()>>20)
		if err := s.db.EmailOwners(ctx, persistence.EmailLowDisk, fmt.Sprintf("%d MB", u.Free>>20)); err != nil {
			s.log.Warn("the owners get no email about the disk", "error", err)
		}
	}
}
