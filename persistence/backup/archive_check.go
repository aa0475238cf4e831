package backup

import (
	"context"
	"encoding/hex"
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/persistence/blob"
)

// checkArchives rereads the archives and lists of earlier backups in turn, from newer to older: at least one backup, and more
// until it has read smallCheckBytes. Release 1.1.0 recorded no checksums, so the first reading stands in for a missing one.
func (s series) checkArchives(ctx context.Context, previous checkState, next *checkState) error {
	found, err := s.contents(ctx)
	if err != nil {
		return err
	}
	names := slices.Sorted(maps.Keys(found))
	turn, _ := slices.BinarySearch(names, previous.LastChecked)
	var bytesRead int64
	for _, name := range slices.Backward(slices.Concat(names[turn:], names[:turn])) {
		own := s.withKeyID(found.keyID(name))
		if isNew := next.Checksums[own.archivePath(name)] != ""; isNew || !found.isComplete(name) {
			continue
		}
		hasTurn, isDamaged := bytesRead < smallCheckBytes, false
		if hasTurn {
			next.LastChecked = name
		}
		for _, path := range []string{own.archivePath(name), own.listPath(name)} {
			next.Checksums[path] = previous.Checksums[path]
			if !hasTurn && !slices.Contains(previous.DamagedBackups, name) {
				continue
			}
			sum, size, err := s.readChecksum(ctx, path)
			if err == nil && next.Checksums[path] == "" {
				next.Checksums[path] = hex.EncodeToString(sum[:])
			}
			bytesRead += size
			isDamaged = isDamaged || !blob.IsArchived(err) && (err != nil || next.Checksums[path] != hex.EncodeToString(sum[:]))
		}
		if isDamaged {
			next.DamagedBackups = append(next.DamagedBackups, name)
		}
	}
	return ctx.Err()
}
