package admin

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"

	"github.com/rookery-chat/rookery/persistence/disk"
)

const (
	minOpenFiles = 8192    // each client connection counts as an open file
	maxExamined  = 100_000 // doctor checks the Unix user of at most this many files, so that it ends within seconds
)

// checkFiles checks that the server can read its own files, and that others cannot read its secrets.
func (e *examination) checkFiles(context.Context) {
	const subject = "files"
	serverUID, err := e.serverUser()
	if errors.Is(err, fs.ErrNotExist) { // there is no data directory
		e.note(subject, "name the data directory with --data, unless this server is new", "%s does not exist", e.Data)
		return
	} else if err != nil {
		e.problem(subject, "run doctor as the server's user", "%v", err)
		return
	}
	foreign, err := e.findForeignFile(serverUID)
	switch {
	case err != nil:
		e.problem(subject, "run doctor as user "+UserName(serverUID), "%v", err)
	case foreign != "":
		e.problem(subject, "chown -R "+UserName(serverUID)+" "+filepath.Dir(foreign),
			"%s does not belong to user %s, as whom the server runs", foreign, UserName(serverUID))
	default:
		e.ok(subject, "all belong to user %s", UserName(serverUID))
	}
	const groupAndOthers = 0o077 // permission bits
	secretsFile := e.Secrets
	if info, err := os.Stat(secretsFile); err == nil && info.Mode().Perm()&groupAndOthers != 0 {
		e.problem("secrets", "chmod 600 "+secretsFile, "other users of this machine can read the keys that sign all sessions")
	}
}

// findForeignFile returns the first file in the data directory that does not belong to serverUID. It returns "" if there
// is none among the first maxExamined files.
func (e *examination) findForeignFile(serverUID int) (foreign string, err error) {
	examined := 0
	err = filepath.WalkDir(e.Data, func(path string, entry fs.DirEntry, err error) error {
		isInPostgresDir := filepath.Dir(path) == e.Postgres
		switch {
		case errors.Is(err, fs.ErrNotExist):
			return nil // the server deleted the file during the walk
		case err != nil:
			return err
		case isInPostgresDir && entry.IsDir(): // belongs to the embedded Postgres, which may run as another user
			return filepath.SkipDir
		case path == e.Data: // may belong to root, as a Kubernetes volume does
			return nil
		case path == filepath.Join(e.Data, "lost+found"): // the file system of a volume creates it
			return filepath.SkipDir
		}
		if info, err := entry.Info(); err == nil && uidOf(info) != serverUID {
			foreign = path
		}
		examined++
		if foreign != "" || examined == maxExamined {
			return filepath.SkipAll
		}
		return nil
	})
	return foreign, err
}

// checkDisks checks the free space where the server stores data.
func (e *examination) checkDisks(context.Context) {
	const subject = "disk"
	for _, dir := range []string{e.Data, e.Files} { // e.Files is a separate directory for uploads, or empty
		switch u := disk.Measure(dir); {
		case u.Total == 0: // checkFiles reports a missing data directory
		case u.IsLow():
			report := e.note
			if u.IsScarce() {
				report = e.problem
			}
			report(subject, "delete files or add space", "only %d MB are free in %s, and uploads stop at %d MB", u.Free>>20, dir, u.Reserve()>>20)
		default:
			e.ok(subject, "%.1f GB are free in %s", float64(u.Free)/(1<<30), dir)
		}
	}
}

// checkOpenFiles checks that the limit on open files allows the server enough client connections.
func (e *examination) checkOpenFiles(context.Context) {
	const subject = "open files"
	limit, who := OpenFileLimit(), "a server that is started here" // it would inherit the limit of this process
	if e.server != nil {
		limit, who = e.server.OpenFileLimit, "the server"
	}
	if limit < minOpenFiles {
		e.problem(subject, "set LimitNOFILE=1048576 in the systemd unit, or run ulimit -n 1048576 before the server",
			"%s can have only %d, and each client needs one", who, limit)
		return
	}
	e.ok(subject, "%s can have %d", who, limit)
}

// OpenFileLimit returns how many files and connections this process may have open, or 0 if that is unknown.
func OpenFileLimit() uint64 {
	var limit unix.Rlimit
	if unix.Getrlimit(unix.RLIMIT_NOFILE, &limit) != nil {
		return 0
	}
	return limit.Cur
}
