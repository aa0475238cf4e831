package backup

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/persistence/blob"
)

var errOtherChecksum = errors.New("its checksum has changed")

// checkArchives rereads the stored backups in turn, from newer to older: at least one, and more until it has read
// smallCheckBytes. It returns a warning about those that are damaged or unreadable.
func (s series) checkArchives(ctx context.Context, previous checkState, next *checkState) (warning error) {
	found, err := s.contents(ctx)
	if err != nil {
		next.FailedBackups = previous.FailedBackups
		return fmt.Errorf("the archives could not be checked: %w", err)
	}
	maps.DeleteFunc(next.Checksums, func(path, _ string) bool {
		name, _, _ := strings.Cut(strings.TrimPrefix(path, s.folder), ".")
		return !found.isComplete(name)
	})
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(found)), func(name string) bool { return !found.isComplete(name) })
	turn, _ := slices.BinarySearch(names, previous.LastChecked)
	var bytesRead int64
	for _, name := range slices.Backward(slices.Concat(names[turn:], names[:turn])) {
		if bytesRead < smallCheckBytes {
			next.LastChecked = name
		} else if !slices.Contains(previous.FailedBackups, name) {
			continue
		}
		size, err := s.withKeyID(found.keyID(name)).checkArchive(ctx, name, next.Checksums)
		bytesRead += size
		switch {
		case err == nil || blob.IsArchived(err):
			continue
		case errors.Is(err, errOtherChecksum):
			warning = errors.Join(warning, fmt.Errorf("backup %s is damaged: check the disk, and delete %s.*", name, s.folder+name))
		default:
			warning = errors.Join(warning, fmt.Errorf("backup %s could not be read: %w", name, err))
			bytesRead = smallCheckBytes // the others would probably fail too, and just as slowly
		}
		next.FailedBackups = append(next.FailedBackups, name)
	}
	return warning
}

// checkArchive reads an archive and its list. Release 1.1.0 keeps no checksums, so the first reading replaces a missing one.
func (s series) checkArchive(ctx context.Context, name string, checksums map[string]string) (bytesRead int64, err error) {
	for _, path := range []string{s.archivePath(name), s.listPath(name)} {
		sum, size, err := s.readChecksum(ctx, path)
		if bytesRead += size; err != nil {
			return bytesRead, err
		}
		text := hex.EncodeToString(sum[:])
		if checksums[path] = cmp.Or(checksums[path], text); checksums[path] != text {
			return bytesRead, errOtherChecksum
		}
	}
	return bytesRead, nil
}
