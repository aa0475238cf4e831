package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

// keptManual is how many manual backups are kept besides the scheduled ones.
const keptManual = 3

// ownSeries is the series of this database, while this node holds the lock.
type ownSeries struct {
	series
	lock *persistence.BackupLock
	runs []protocol.Backup // newest first
}

var errSharedSeries = errors.New("a clone of this server uses the same folder, so the next backup begins a new one")

// openOwnSeries begins a new series if the current one has a backup that the database has no record of. Then the machine
// or its Postgres was cloned or rolled back.
func openOwnSeries(ctx context.Context, db *persistence.DB, lock *persistence.BackupLock, in *blob.Destination) (*ownSeries, error) {
	for {
		state, err := db.BackupState(ctx)
		if err != nil {
			return nil, err
		}
		s := &ownSeries{series{in, seriesPrefix + state.Series + "/"}, lock, state.Runs}
		if _, err := s.provenContents(ctx); !errors.Is(err, errSharedSeries) {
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
		if !slices.ContainsFunc(s.runs, func(run protocol.Backup) bool { return run.Name == name }) {
			return nil, errSharedSeries
		}
	}
	return found, err
}

// add stores a backup, and then deletes those that it replaces.
func (s *ownSeries) add(ctx context.Context, source Source, name string, keep int) (*Summary, error) {
	kept, err := s.deleteBackups(ctx, keepAll) // what interrupted backups have left
	if err != nil {
		return nil, err
	}
	// The empty list keeps a clone from deleting files that this backup has stored, but not listed yet.
	if err := s.destination.Write(ctx, s.folder+name+listSuffix, func(io.Writer) error { return nil }); err != nil {
		return nil, err
	}
	if _, err := s.provenContents(ctx); err != nil {
		return nil, err
	}
	previous := ""
	if len(kept) > 0 {
		previous = kept[0]
	}
	summary, err := s.write(ctx, source, name, previous)
	if errors.Is(err, protocol.ErrNoDiskSpace) { // after other errors, the next attempt continues with the stored files
		return nil, errors.Join(err, s.prune(ctx, keepAll))
	}
	if err != nil {
		return nil, err
	}
	if err := s.prune(ctx, keepNewest(keep)); err != nil {
		return nil, fmt.Errorf("the backup is stored, but older ones could not be deleted: %w", err)
	}
	return summary, nil
}

// A rotation chooses the backups to keep from the complete ones. Both lists have the newest first.
type rotation func(complete []protocol.Backup) []protocol.Backup

func keepAll(complete []protocol.Backup) []protocol.Backup { return complete }
func keepNone([]protocol.Backup) []protocol.Backup         { return nil }

// keepNewest counts backups, so that a wrong clock deletes none. Manual backups never replace a scheduled one, and end
// with the scheduled one before them.
func keepNewest(scheduled int) rotation {
	return func(complete []protocol.Backup) (kept []protocol.Backup) {
		left := map[protocol.BackupKind]int{protocol.BackupScheduled: scheduled, protocol.BackupManual: keptManual}
		for _, b := range complete {
			if left[b.Kind] > 0 && left[protocol.BackupScheduled] > 0 {
				left[b.Kind]--
				kept = append(kept, b)
			}
		}
		return kept
	}
}

// prune deletes backups, and the files that the remaining ones don't need.
func (s *ownSeries) prune(ctx context.Context, keep rotation) error {
	unused, err := s.destination.Sizes(ctx, s.poolPath("")) // before the proof, so it has no files of a clone
	if err != nil {
		return err
	}
	kept, err := s.deleteBackups(ctx, keep)
	if err != nil {
		return err
	}
	for _, name := range kept {
		err := s.eachFile(ctx, name, func(f pooledFile) error {
			delete(unused, f.path)
			return nil
		})
		if err != nil {
			return err
		}
	}
	return s.deleteIn(ctx, s.poolPath(""), slices.Collect(maps.Keys(unused)))
}

// deleteBackups returns the names of the remaining backups, newest first.
func (s *ownSeries) deleteBackups(ctx context.Context, keep rotation) (kept []string, err error) {
	found, err := s.provenContents(ctx)
	if err != nil {
		return nil, err
	}
	for _, b := range keep(slices.DeleteFunc(slices.Clone(s.runs), func(b protocol.Backup) bool { return !found.isComplete(b.Name) })) {
		kept = append(kept, b.Name)
		delete(found, b.Name)
	}
	for _, entries := range found {
		if err := s.deleteIn(ctx, s.folder, entries); err != nil {
			return nil, err
		}
	}
	folders, err := seriesFolders(ctx, s.destination)
	if err != nil {
		return nil, err
	}
	others := slices.DeleteFunc(folders, func(folder string) bool { return folder == s.folder })
	return kept, s.lock.SetStored(ctx, kept, len(others))
}

func (s *ownSeries) deleteIn(ctx context.Context, folder string, paths []string) error {
	for _, path := range paths {
		if err := s.lock.Check(ctx); err != nil {
			return err
		}
		if err := s.destination.Delete(ctx, folder+path); err != nil {
			return err
		}
	}
	return nil
}
