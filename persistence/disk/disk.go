package disk

import (
	"context"
	"fmt"
	"io"
	"syscall"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	maxReserve = 1 << 30  // the default size of Postgres's write-ahead log
	maxWarning = 20 << 30 // a tenth of a very large disk lasts for months

	checkedBytes  = 256 << 10 // a writer writes this much between two measurements
	watchInterval = 100 * time.Millisecond
)

// Usage is the space on the disk of a directory, in bytes. The numbers are 0 if the file system does not report them.
type Usage struct {
	Dir         string
	Total, Used uint64
	Free        uint64 // without the blocks that only root can use
}

// Measure returns the usage of the disk of a directory.
func Measure(dir string) Usage {
	var fs syscall.Statfs_t
	if syscall.Statfs(dir, &fs) != nil {
		return Usage{Dir: dir}
	}
	block := blockSize(&fs)
	return Usage{Dir: dir, Total: fs.Blocks * block, Used: (fs.Blocks - fs.Bfree) * block, Free: fs.Bavail * block}
}

// Fullest returns the usage of the directory with the least free space. It ignores those that it cannot measure.
func Fullest(dirs ...string) (fullest Usage) {
	for _, dir := range dirs {
		u := Measure(dir)
		if u.Total > 0 && (fullest.Total == 0 || u.Free < fullest.Free) {
			fullest = u
		}
	}
	return fullest
}

// Reserve returns how much space files must leave.
func (u Usage) Reserve() uint64 { return min(maxReserve, u.Total/4) }

// IsLow reports whether it is time to warn the owners.
func (u Usage) IsLow() bool { return u.IsScarce() || u.Free < min(u.Total/10, maxWarning) }

// IsScarce reports whether the largest files may no longer fit.
func (u Usage) IsScarce() bool { return u.Free < 2*u.Reserve() }

// HasLessThan reports whether less than size is known to be free.
func (u Usage) HasLessThan(size uint64) bool { return u.Total > 0 && u.Free < size }

// FullError names the disk for the operator. Clients only see protocol.ErrNoDiskSpace, which it wraps.
type FullError struct{ Usage }

func (e *FullError) Error() string {
	return fmt.Sprintf("not enough disk space in %s: %d MB are free, and %d MB must stay free for the database",
		e.Dir, e.Free>>20, e.Reserve()>>20)
}

func (e *FullError) Unwrap() error { return protocol.ErrNoDiskSpace }

// CheckRoom returns a *FullError if size more bytes in dir would not leave the reserve.
func CheckRoom(dir string, size int64) error {
	u := Measure(dir)
	if u.HasLessThan(u.Reserve() + uint64(max(size, 0))) {
		return &FullError{u}
	}
	return nil
}

// KeepReserve returns a writer that fails with a *FullError before file, which is in dir, takes the reserve.
func KeepReserve(dir string, file io.Writer) io.Writer { return &writer{dir: dir, file: file} }

type writer struct {
	dir       string
	file      io.Writer
	allowance int // bytes until the next measurement
}

func (w *writer) Write(p []byte) (int, error) {
	if len(p) > w.allowance {
		next := max(len(p), checkedBytes)
		if err := CheckRoom(w.dir, int64(next)); err != nil {
			return 0, err
		}
		w.allowance = next
	}
	w.allowance -= len(p)
	return w.file.Write(p)
}

// Watch is KeepReserve for work that makes Postgres write to dir. When only the reserve is left, it cancels the work
// and returns a *FullError.
func Watch(ctx context.Context, dir string, work func(context.Context) error) error {
	if err := CheckRoom(dir, 0); err != nil {
		return err
	}
	watched, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	go func() {
		for ticks := time.Tick(watchInterval); watched.Err() == nil; <-ticks {
			if err := CheckRoom(dir, 0); err != nil {
				cancel(err)
			}
		}
	}()
	err := work(watched)
	if err != nil && ctx.Err() == nil && watched.Err() != nil {
		return context.Cause(watched)
	}
	return err
}
