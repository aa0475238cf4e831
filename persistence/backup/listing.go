package backup

import (
	"context"
	"errors"
	"maps"
	"regexp"
	"slices"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
)

const listingAttempts = 3

// keyIDInEntry matches an encrypted backup's list of files, or its pool.
var keyIDInEntry = regexp.MustCompile(`files-([0-9a-f]{12})/?$`)

// expectedBackups returns the names of the backups that the database expects in a location.
func expectedBackups(state persistence.BackupState, location string) []string {
	names := slices.Clone(state.Locations[location])
	for _, b := range state.Runs {
		if b.IsStored || b.IsRunning {
			names = append(names, b.Name)
		}
	}
	return names
}

// contents lists the folder. Rotation deletes the uploads of a backup that isn't listed, and the rest of one that is listed in part.
// So contents asks for each entry that should be there and isn't listed, and fails if the destination keeps omitting one.
func (s series) contents(ctx context.Context) (found contents, err error) {
	for range listingAttempts {
		if found, err = s.listContents(ctx); !errors.Is(err, blob.ErrIncompleteListing) {
			break
		}
	}
	return found, err
}

func (s series) listContents(ctx context.Context) (contents, error) {
	entries, err := s.destination.Names(ctx, s.folder)
	if err != nil {
		return nil, err
	}
	found := contents{}
	for _, entry := range entries {
		if match := backupEntry.FindStringSubmatch(entry); match != nil {
			found[match[1]] = append(found[match[1]], entry)
		}
	}
	for _, entry := range s.unlisted(entries, found) {
		if err := whileBusy(ctx, func() error { return s.destination.ConfirmAbsent(ctx, s.folder+entry) }); err != nil {
			return nil, err
		}
	}
	return found, nil
}

// unlisted returns the entries that would prove a listing incomplete if they existed.
func (s series) unlisted(entries []string, found contents) []string {
	lists := map[string]bool{listSuffix: true}
	for _, entry := range entries {
		if match := keyIDInEntry.FindStringSubmatch(entry); match != nil {
			lists[listSuffix+"-"+match[1]] = true
		}
	}
	wanted := map[string]bool{checkStateName: true} // it sorts after all backups, so a listing that is cut short lacks it
	for _, name := range slices.AppendSeq(slices.Clone(s.expected), maps.Keys(found)) {
		switch {
		case found.isComplete(name):
		case found.hasArchive(name):
			for suffix := range lists {
				wanted[name+suffix] = true
			}
		default:
			wanted[name+archiveSuffix], wanted[name+encryptedSuffix] = true, true
		}
	}
	for _, entry := range entries {
		delete(wanted, entry)
	}
	return slices.Sorted(maps.Keys(wanted))
}
