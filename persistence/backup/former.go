package backup

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errCurrentDestination = protocol.Conflict(protocol.ReasonBackupSetting, "Nothing was deleted, because this is the current destination")
	errCurrentUnusable    = protocol.Conflict(protocol.ReasonBackupSetting,
		"Nothing was deleted, because the current destination can't be used")
	errUnproven = protocol.Conflict(protocol.ReasonConflict,
		"Nothing was deleted, because the folder has a backup that this server has no record of, so a clone may use it")
)

// ErrNoFormerBackups means that a destination has no folder of this server.
var ErrNoFormerBackups = errors.New("this server has no backups there")

func seriesFolder(state persistence.BackupState) string { return seriesPrefix + state.Series + "/" }

// locationOf names a series in the database. It has no credentials, so it may not be enough to open a bucket.
func locationOf(address blob.Address, folder string) string { return address.String() + "/" + folder }

// isIn reports whether a location is in a destination of the same spelling.
func isIn(location string, address blob.Address) bool {
	return address != "" && path.Dir(path.Clean(location)) == path.Clean(address.String())
}

// former lists the backups outside the destination. It reads the data folder, because release 1.0.0 kept no record of what it left there.
func (p Plan) former(ctx context.Context, state persistence.BackupState) []protocol.FormerBackups {
	list := p.leftInDataFolder(ctx, state)
	for _, location := range slices.Sorted(maps.Keys(state.Locations)) {
		if isIn(location, p.Destination) || isIn(location, p.DataFolder) {
			continue
		}
		folder := path.Base(location) + "/"
		list = append(list, protocol.FormerBackups{
			Destination: strings.TrimSuffix(location, "/"+folder), Folder: folder, Names: state.Locations[location],
			IsOwn: folder == seriesFolder(state),
		})
	}
	return list
}

func (p Plan) leftInDataFolder(ctx context.Context, state persistence.BackupState) []protocol.FormerBackups {
	list := []protocol.FormerBackups{}
	if p.DataFolder == "" || p.DataFolder == p.Destination {
		return list
	}
	dataFolder, err := blob.OpenDestination(ctx, p.DataFolder)
	if err != nil { // usually, there is none
		return list
	}
	defer dataFolder.Close()
	folders, _ := seriesFolders(ctx, dataFolder)
	for _, folder := range folders {
		found, _ := series{destination: dataFolder, folder: folder}.contents(ctx)
		current := state.Locations[locationOf(p.Destination, folder)]
		if len(current) > 0 && found.isComplete(current[len(current)-1]) {
			return list[:0] // the destination is another path to the data folder
		}
		left := protocol.FormerBackups{
			Destination: string(p.DataFolder), Folder: folder, Names: slices.AppendSeq([]string{}, maps.Keys(found)),
			IsDataFolder: true, IsOwn: folder == seriesFolder(state),
		}
		slices.Sort(left.Names)
		if entries, _ := dataFolder.Names(ctx, folder); len(found) > 0 || left.IsOwn && slices.ContainsFunc(entries, isShared) {
			list = append(list, left)
		}
	}
	return list
}

// DeleteFormer deletes this server's folder in a former destination. After a failure, the next call continues.
func (s *Scheduler) DeleteFormer(ctx context.Context, address blob.Address) error {
	return s.withLock(ctx, func(lock *persistence.BackupLock, state persistence.BackupState) error {
		ctx := s.lifetime // deleting many files can take longer than the request
		destination, err := blob.OpenDestination(ctx, address)
		if err != nil {
			return err
		}
		defer destination.Close()
		former := &ownSeries{destination: destination, folder: seriesFolder(state), lock: lock, state: state}
		paths, err := s.listUnlessCurrent(ctx, former)
		if errors.Is(err, errCurrentDestination) {
			return errors.Join(err, s.forgetSpelling(ctx, lock, address))
		}
		if err != nil {
			return err
		}
		if err := former.prove(ctx, address == s.plan.DataFolder); err != nil {
			return err
		}
		if s.plan.mayBeNewClone(state) && address != s.plan.DataFolder {
			return errMayBeClone
		}
		if err := former.deleteAll(ctx, paths); err != nil {
			return err
		}
		s.log.Info("deleted the backups in a former destination", "destination", address.String())
		ofOtherSeries := func(location string) bool { return !strings.HasSuffix(location, former.folder) }
		return forget(ctx, lock, slices.DeleteFunc(s.plan.formerIn(address, state), ofOtherSeries))
	})
}

var errMayBeClone = protocol.Conflict(protocol.ReasonConflict,
	"Nothing was deleted, because this server may be a clone: try again six hours after the next backup would have been due")

// mayBeNewClone is true until an original would have stored a backup that fails the proof. Clones start without a destination.
func (p Plan) mayBeNewClone(state persistence.BackupState) bool {
	last := newestStored(state)
	return p.Destination == "" && last != nil && p.Schedule.Next(last.StartedAt.Time().Local()).Add(overdueAfter).After(state.Now)
}

// ForgetFormer stops listing a former destination, whose backups the operator has deleted or wants to keep.
func (s *Scheduler) ForgetFormer(ctx context.Context, address blob.Address) error {
	return s.withLock(ctx, func(lock *persistence.BackupLock, state persistence.BackupState) error {
		locations := s.plan.formerIn(address, state)
		if len(locations) == 0 || address == s.plan.DataFolder {
			return fmt.Errorf("the server can only forget a former destination besides its data folder, and %s is none", address)
		}
		return forget(ctx, lock, locations)
	})
}

func (s *Scheduler) withLock(ctx context.Context, use func(*persistence.BackupLock, persistence.BackupState) error) error {
	if s.source.DB.IsCopy() {
		return errTestCopy
	}
	lock, err := s.source.DB.LockBackups(ctx)
	if err != nil {
		return err
	}
	defer lock.Release()
	state, err := s.source.DB.BackupState(ctx)
	if err != nil {
		return err
	}
	return use(lock, state)
}

// formerIn returns the recorded locations in a destination that isn't the current one.
func (p Plan) formerIn(address blob.Address, state persistence.BackupState) []string {
	return slices.DeleteFunc(slices.Collect(maps.Keys(state.Locations)), func(location string) bool {
		return !isIn(location, address) || isIn(location, p.Destination)
	})
}

func forget(ctx context.Context, lock *persistence.BackupLock, locations []string) (err error) {
	for _, location := range locations {
		err = errors.Join(err, lock.Forget(ctx, location))
	}
	return err
}

// prove returns an error unless the series exists and is this database's alone.
func (s *ownSeries) prove(ctx context.Context, isDataFolder bool) error {
	folders, err := seriesFolders(ctx, s.destination)
	if err != nil || !slices.Contains(folders, s.folder) {
		return cmp.Or(err, ErrNoFormerBackups)
	}
	_, err = s.provenContents(ctx)
	switch {
	case !errors.Is(err, errSharedSeries):
		return err
	case isDataFolder && len(s.state.Runs) > persistence.BackupHistory:
		return nil // release 1.0.0 forgot the runs of what it left there, and clones don't share a data folder
	}
	return errUnproven
}

// listUnlessCurrent lists a series while the current destination has a marker. No comparison of addresses would recognize
// every link, mount and alias of a bucket.
func (s *Scheduler) listUnlessCurrent(ctx context.Context, former *ownSeries) (paths []string, err error) {
	marker := "probe-" + strings.ToLower(rand.Text())
	list := func() error {
		_, err := former.destination.Size(ctx, former.folder+marker) // a listing may be incomplete
		if !errors.Is(err, blob.ErrNotFound) {
			return cmp.Or[error](err, errCurrentDestination)
		}
		sizes, err := former.destination.Sizes(ctx, former.folder)
		paths = slices.Collect(maps.Keys(sizes))
		if slices.ContainsFunc(paths, func(p string) bool { return path.Base(p) == marker }) { // in a subfolder
			return errCurrentDestination
		}
		return err
	}
	if s.plan.Destination == "" {
		err = list()
		return paths, err
	}
	current, err := s.openDestination(ctx)
	if err != nil {
		return nil, errCurrentUnusable
	}
	defer current.Close()
	err = withMarker(ctx, current, former.folder+marker, list)
	if errors.Is(err, errUnwritable) {
		return nil, errCurrentUnusable
	}
	return paths, err
}

// forgetSpelling records the backups under the destination's present address instead of another one that leads there.
func (s *Scheduler) forgetSpelling(ctx context.Context, lock *persistence.BackupLock, address blob.Address) error {
	return s.withSeries(ctx, lock, func(own *ownSeries) error {
		if err := lock.SetStored(ctx, own.location, own.stored, own.state.OtherSeries); err != nil {
			return err
		}
		return forget(ctx, lock, s.plan.formerIn(address, own.state))
	})
}

// deleteAll deletes those of the paths that backups have written, the archives first. Then it removes the folders that are empty.
func (s *ownSeries) deleteAll(ctx context.Context, paths []string) error {
	isForeign := func(p string) bool { return !backupEntry.MatchString(p) && !isShared(p) }
	paths = slices.DeleteFunc(paths, isForeign)
	slices.Sort(paths)
	if err := s.deleteIn(ctx, s.folder, paths); err != nil {
		return err
	}
	if dir := s.destination.Dir(); dir != "" {
		removeEmptyFolders(filepath.Join(dir, s.folder))
		return nil
	}
	left, err := s.destination.Sizes(ctx, s.folder) // the first listing may have been incomplete
	for p := range left {
		if _, wasListed := slices.BinarySearch(paths, p); !wasListed && !isForeign(p) {
			return fmt.Errorf("%w, so some backups are left: try again", blob.ErrIncompleteListing)
		}
	}
	return err
}

func removeEmptyFolders(dir string) {
	entries, _ := os.ReadDir(dir)
	for _, entry := range entries {
		if entry.IsDir() {
			removeEmptyFolders(filepath.Join(dir, entry.Name()))
		}
	}
	_ = os.Remove(dir) // fails unless it's empty
}
