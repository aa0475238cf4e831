package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/disk"
	"github.com/rookery-chat/rookery/protocol"
)

// ownSeries is the series of this database, while this node holds the lock.
type ownSeries struct {
	series
	lock     *persistence.BackupLock
	state    persistence.BackupState // when the series was opened
	location string                  // the destination and the folder
	stored   []protocol.Backup       // the complete backups, newest first
	found    contents                // their entries
}

var errVanished = errors.New("all earlier backups are gone from the destination: check that its disk is mounted")

var errSharedSeries = errors.New("a clone of this server uses the same folder, so the next backup begins a new one")

// openOwnSeries begins a new series if the current one has a backup that the database has no record of. Then the machine
// or its Postgres was cloned or rolled back.
func openOwnSeries(
	ctx context.Context, db *persistence.DB, lock *persistence.BackupLock, in *blob.Destination, address blob.Address,
) (*ownSeries, error) {
	for {
		state, err := db.BackupState(ctx)
		if err != nil {
			return nil, err
		}
		folder := seriesFolder(state)
		s := &ownSeries{lock: lock, state: state, location: locationOf(address, folder)}
		s.series = series{destination: in, folder: folder, checksumKey: state.ChecksumKey, expected: expectedBackups(state, s.location)}
		if found, err := s.provenContents(ctx); !errors.Is(err, errSharedSeries) {
			s.stored, s.found = s.completeIn(found), found
			return s, err
		}
		if err := lock.ReplaceSeries(ctx); err != nil {
			return nil, err
		}
	}
}

// provenContents returns errSharedSeries unless this database has written all backups of the series.
func (s *ownSeries) provenContents(ctx context.Context) (contents, error) {
	found, err := s.contents(ctx)
	for name := range found {
		if !hasName(s.state.Runs, name) {
			return nil, errSharedSeries
		}
	}
	return found, err
}

func hasName(backups []protocol.Backup, name string) bool {
	return slices.ContainsFunc(backups, func(b protocol.Backup) bool { return b.Name == name })
}

func (s *ownSeries) completeIn(found contents) []protocol.Backup {
	return slices.DeleteFunc(slices.Clone(s.state.Runs), func(b protocol.Backup) bool { return !found.isComplete(b.Name) })
}

// add stores a backup, and then deletes those that it replaces. An error that comes with a Summary is a warning.
func (s *ownSeries) add(ctx context.Context, source Source, name string, plan Plan) (*Summary, error) {
	if err := plan.checkKeySetting(s.state); err != nil {
		return nil, err
	}
	if mayBeTakenOver, err := source.DB.MayBeTakenOver(ctx); err != nil {
		return nil, err
	} else if mayBeTakenOver {
		plan.Keep = math.MaxInt // or a week would replace all backups from before the break-in
	}
	var warning error
	for _, b := range s.state.Runs {
		if b.IsStored && len(s.found[b.Name]) > 0 && !s.found.isComplete(b.Name) {
			warning = errors.Join(warning, fmt.Errorf("backup %s has lost its archive or file list, so the rest was deleted", b.Name))
		}
	}
	_ = s.deleteBackups(ctx, keepAll) // what interrupted backups have left; prune tries again, and reports the error
	target := s.withKeyID(keyIDOf(source.Recipients))
	// The empty list keeps a clone from deleting files that this backup has stored, but not listed yet.
	if err := s.destination.Write(ctx, target.listPath(name), func(io.Writer) error { return nil }); err != nil {
		return nil, err
	}
	if _, err := s.provenContents(ctx); err != nil {
		return nil, err
	}
	var previous protocol.Backup
	if len(s.stored) > 0 {
		previous = s.stored[0]
	} else if s.location == s.state.Location && newestStored(s.state) != nil {
		warning = errVanished
	}
	stopPings := pingUntilStopped(ctx, s.lock.Check)
	summary, check, err := target.write(ctx, source, name, Stored{Name: previous.Name, KeyID: s.found.keyID(previous.Name)})
	stopPings()
	if full, ok := errors.AsType[*disk.FullError](err); ok { // after other errors, the next attempt continues with the stored files
		err = fmt.Errorf("the backup doesn't fit in %s: %d MB are free, and copies of uploads must leave %d MB, the archive %d MB",
			full.Dir, full.Free>>20, (2*full.Reserve())>>20, full.Reserve()>>20)
		if slices.ContainsFunc(s.state.Runs, func(b protocol.Backup) bool { return b.Name == name && b.IsUnconfirmed }) {
			return nil, errors.Join(err, s.prune(ctx, keepAll))
		}
		return nil, errors.Join(err, s.prune(ctx, plan.keepWhenFull))
	}
	if err != nil {
		return nil, err
	}
	if found, err := s.contents(ctx); err == nil && !found.isComplete(name) {
		return nil, errors.New("the destination has accepted the backup, but doesn't have it")
	}
	if err := summary.CheckMissing(min(previous.MissingFiles, summary.Files-1)); err != nil {
		warning = errors.Join(warning, fmt.Errorf("%w: check that the file storage is mounted", err))
	}
	if summary.Damaged > 0 {
		warning = errors.Join(warning, fmt.Errorf("%d of the uploads can't be repaired, because their copy is damaged or unreadable: "+
			"%s in the destination names them", summary.Damaged, s.folder+checkStateName))
	}
	if err := s.prune(ctx, plan.keepAfterBackup); err != nil {
		warning = errors.Join(warning, fmt.Errorf("older backups could not be deleted: %w", err))
	}
	stopPings = pingUntilStopped(ctx, s.lock.Check)
	warning = errors.Join(warning, s.endCheck(ctx, check))
	stopPings()
	if warning != nil {
		return summary, fmt.Errorf("the backup is stored, but %w", warning)
	}
	return summary, nil
}

// prune deletes backups, and the files that the remaining ones don't need.
func (s *ownSeries) prune(ctx context.Context, keep rotation) error {
	unused, err := s.sharedEntries(ctx) // before the proof, so it has no files of a clone
	if err := cmp.Or(err, s.deleteBackups(ctx, keep)); err != nil {
		return err
	}
	for _, b := range s.stored {
		delete(unused, s.folder+checkStateName)
		own := s.withKeyID(s.found.keyID(b.Name))
		err := own.eachFile(ctx, b.Name, func(f pooledFile) error {
			delete(unused, own.poolPath(f.path))
			return nil
		})
		if err != nil {
			return err
		}
	}
	return s.deleteIn(ctx, "", slices.Collect(maps.Keys(unused)))
}

// deleteBackups records which backups remain, even if it can't delete some.
func (s *ownSeries) deleteBackups(ctx context.Context, keep rotation) error {
	found, err := s.provenContents(ctx)
	if err != nil {
		return err
	}
	others, err := s.otherFolders(ctx)
	kept := keep(s.completeIn(found))
	for name, entries := range found {
		if hasName(kept, name) {
			continue
		}
		if deleteErr := s.deleteIn(ctx, s.folder, entries); deleteErr != nil {
			err = deleteErr
		} else {
			delete(found, name)
		}
	}
	s.stored, s.found = s.completeIn(found), found
	return cmp.Or(err, s.lock.SetStored(ctx, s.location, s.stored, len(others)))
}

func (s *ownSeries) otherFolders(ctx context.Context) ([]string, error) {
	folders, err := seriesFolders(ctx, s.destination)
	return slices.DeleteFunc(folders, func(folder string) bool { return folder == s.folder }), err
}

// deleteOthers deletes the other series, which in a default destination are from before a restore.
func (s *ownSeries) deleteOthers(ctx context.Context) error {
	others, err := s.otherFolders(ctx)
	for _, folder := range others {
		other := &ownSeries{destination: s.destination, folder: folder, lock: s.lock}
		sizes, listErr := s.destination.Sizes(ctx, folder)
		err = errors.Join(err, listErr, other.deleteAll(ctx, slices.Collect(maps.Keys(sizes))))
	}
	return err
}

func (s *ownSeries) deleteIn(ctx context.Context, folder string, paths []string) error {
	for _, path := range paths {
		if err := s.lock.Check(ctx); err != nil {
			return err
		}
		if err := whileBusy(ctx, func() error { return s.destination.Delete(ctx, folder+path) }); err != nil {
			return err
		}
	}
	return nil
}
