package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"filippo.io/age"

	"github.com/rookery-chat/rookery/persistence/blob"
)

// ErrSeveralSeries means that the newest backup may be the wrong one, such as that of an empty replacement server.
var ErrSeveralSeries = errors.New("there are backups of several servers, or from before and after a restore")

// Stored is a complete backup in a destination.
type Stored struct {
	Folder, Name string
	KeyID        string // the same for backups that are encrypted to the same keys; empty: not encrypted
}

func (s Stored) archivePath() string {
	return series{folder: s.Folder, keyID: s.KeyID}.archivePath(s.Name)
}

// List returns the backups of all series, oldest first. The destination may also be the folder of one series.
func List(ctx context.Context, destination *blob.Destination) (list []Stored, err error) {
	folders, err := seriesFolders(ctx, destination)
	if err != nil {
		return nil, err
	}
	for _, folder := range append(folders, "") {
		found, err := series{destination: destination, folder: folder}.contents(ctx)
		if err != nil {
			return nil, err
		}
		for name := range found {
			if found.isComplete(name) {
				list = append(list, Stored{folder, name, found.keyID(name)})
			}
		}
	}
	slices.SortFunc(list, func(a, b Stored) int { return strings.Compare(a.Name, b.Name) })
	return list, nil
}

// Manifest reads the manifest of the backup.
func (s Stored) Manifest(ctx context.Context, destination *blob.Destination, keys ...age.Identity) (Manifest, error) {
	file, _, err := destination.Open(ctx, s.archivePath())
	if err != nil {
		return Manifest{}, err
	}
	defer file.Close()
	archive, err := decryptArchive(file, keys)
	if err != nil {
		return Manifest{}, err
	}
	return readManifest(archive)
}

// Find opens an archive file, or a backup in a destination: the one with the given name, or else the newest.
func Find(ctx context.Context, address blob.Address, name string, progress Progress, keys ...age.Identity) (*Archive, error) {
	file := string(address)
	info, err := os.Stat(file)
	if err == nil && info.Mode().IsRegular() && name != "" { // one of the file's Alternatives
		address = blob.Address(filepath.Dir(file))
	}
	if base := path.Base(address.String()); address.IsBucket() && backupEntry.MatchString(base) {
		address, name = blob.Address(strings.Replace(file, "/"+base, "", 1)), cmp.Or(name, base)
	}
	if !address.IsBucket() && name == "" && (err != nil || !info.IsDir()) {
		a, err := Open(file, progress, keys...)
		if !errors.Is(err, errNeedsPool) {
			return a, err
		}
		a, findErr := Find(ctx, blob.Address(filepath.Dir(file)), filepath.Base(file), progress, keys...)
		if findErr != nil {
			return nil, fmt.Errorf("%w: %w", err, findErr)
		}
		return a, nil
	}
	destination, err := blob.OpenDestination(ctx, address)
	if err != nil {
		return nil, err
	}
	a := &Archive{series: series{destination: destination}, progress: progress, keys: keys}
	if err := a.openStored(ctx, strings.TrimSuffix(strings.TrimSuffix(name, encryptedSuffix), archiveSuffix)); err != nil {
		a.Close()
		return nil, fmt.Errorf("%s: %w", address, err)
	}
	return a, nil
}

func (a *Archive) openStored(ctx context.Context, name string) error {
	all, err := List(ctx, a.series.destination)
	list := slices.DeleteFunc(slices.Clone(all), func(s Stored) bool { return name != "" && s.Name != name })
	switch {
	case err != nil:
		return err
	case len(list) == 0:
		return errors.New(strings.TrimSpace("there is no complete backup " + name))
	case slices.ContainsFunc(list, func(s Stored) bool { return s.Folder != list[0].Folder }):
		return ErrSeveralSeries
	}
	newest := list[len(list)-1]
	if name == "" {
		if err := requireNoNewerArchive(ctx, a.series.destination, newest); err != nil {
			return err
		}
	}
	for _, s := range slices.Backward(all) {
		if s.Folder == newest.Folder && s.Name < newest.Name {
			a.Alternatives = append(a.Alternatives, "--backup "+s.Name)
		}
	}
	file, size, err := a.series.destination.Open(ctx, newest.archivePath())
	if err != nil {
		return err
	}
	a.series.folder, a.name, a.file, a.size = newest.Folder, newest.Name, file, size
	a.series.keyID = newest.KeyID
	return a.loadManifest()
}

// requireNoNewerArchive notices an incomplete copy of a folder. A backup writes its archive last, so it never leaves one alone.
func requireNoNewerArchive(ctx context.Context, destination *blob.Destination, newest Stored) error {
	found, err := series{destination: destination, folder: newest.Folder}.contents(ctx)
	for name := range found {
		if name > newest.Name && found.hasArchive(name) {
			return fmt.Errorf("the newest backup, %s, lacks its list of files: copy the whole folder, or use an older one with --backup %s",
				name, newest.Name)
		}
	}
	return err
}

// archivesBeside returns the other files in the folder of an archive that have its extension, newest first.
func archivesBeside(name string) (others []string) {
	modified := map[string]time.Time{}
	entries, _ := os.ReadDir(filepath.Dir(name)) // the result is only advice
	for _, entry := range entries {
		if entry.Name() == filepath.Base(name) || filepath.Ext(name) == "" || filepath.Ext(entry.Name()) != filepath.Ext(name) {
			continue
		}
		if info, err := entry.Info(); err == nil && info.Mode().IsRegular() {
			other := filepath.Join(filepath.Dir(name), entry.Name())
			others = append(others, other)
			modified[other] = info.ModTime()
		}
	}
	slices.SortStableFunc(others, func(a, b string) int { return modified[b].Compare(modified[a]) })
	return others
}
