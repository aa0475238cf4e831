package blob

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	cloudblob "gocloud.dev/blob"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	// Uploads store their bytes before the row. Orphans count before they can be deleted, or a day's uploads that an older
	// database lacks could pass as two small groups.
	countedOrphanAge = time.Hour
	minOrphanAge     = 24 * time.Hour

	maxOrphansPerPass = 100_000        // bounds the memory; the next pass finds the rest
	maxPassTime       = 12 * time.Hour // an older pass was abandoned when another node finished the job
)

// orphanPass reads all folders before it deletes anything.
type orphanPass struct {
	began      time.Time
	nextFolder int                      // index in folders
	storages   map[string]*foundOrphans // by storage type; only storages that the database owns
}

type foundOrphans struct {
	files, orphans int      // without thumbnails, parts of imports and half-written files
	deletable      []string // paths of all kinds
	isJudged       bool

	lastFiles map[string]string // in a bucket, the last path that each listing must reach, by its prefix
}

// areUnusuallyMany reports whether crashes during uploads can't explain the orphans.
func (f *foundOrphans) areUnusuallyMany() bool {
	return f.orphans > 20 || f.orphans > 2 && f.orphans*10 > f.files
}

// SweepOrphans does the next step of a pass that deletes old orphans. If they may be another database's files, it keeps
// them, and records their number for the owners.
func (s *Sweeper) SweepOrphans(ctx context.Context, now protocol.Instant) (more bool, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	p := &s.pass
	if len(p.storages) == 0 || now.Time().Sub(p.began) > maxPassTime {
		*p, err = s.newPass(ctx, now.Time())
		return len(p.storages) > 0, err
	}
	if p.nextFolder < len(folders) {
		return true, s.readNextFolder(ctx)
	}
	storageType := slices.Sorted(maps.Keys(p.storages))[0]
	found := p.storages[storageType]
	switch {
	case !found.isJudged:
		err = s.judgeOrphans(ctx, storageType, found)
		found.isJudged = err == nil
	case len(found.deletable) > 0:
		err = s.deleteNextOrphans(ctx, storageType, found)
	default:
		delete(p.storages, storageType)
	}
	return len(p.storages) > 0, err
}

func (s *Sweeper) newPass(ctx context.Context, now time.Time) (orphanPass, error) {
	p := orphanPass{began: now, storages: map[string]*foundOrphans{}}
	for _, storageType := range s.Blobs.StorageTypes() {
		isOwn, err := s.Blobs.MayDelete(ctx, s.DB, storageType)
		if err != nil {
			return orphanPass{}, err
		}
		if !isOwn {
			continue
		}
		found := &foundOrphans{}
		if storageType != protocol.StorageLocal {
			if found.lastFiles, err = s.DB.LastFilePaths(ctx, storageType); err != nil {
				return orphanPass{}, err
			}
		}
		p.storages[storageType] = found
	}
	return p, nil
}

func (s *Sweeper) readNextFolder(ctx context.Context) error {
	for storageType, found := range s.pass.storages {
		prefix := prefixToList(storageType, folders[s.pass.nextFolder])
		if prefix == "" {
			continue
		}
		unlisted := found.lastFiles[prefix]
		err := s.Blobs.list(ctx, storageType, cloudblob.ListOptions{Prefix: prefix}, func(page []*cloudblob.ListObject) error {
			if slices.ContainsFunc(page, func(b *cloudblob.ListObject) bool { return b.Key == unlisted }) {
				unlisted = ""
			}
			return s.findOrphans(ctx, page, found)
		})
		if err == nil && unlisted != "" { // in a listing that is cut short, many orphans could pass as a few
			err = s.Blobs.confirmAbsent(ctx, storageType, unlisted)
		}
		if err != nil {
			s.pass = orphanPass{} // a retry would count a part of the folder twice
			return err
		}
	}
	s.pass.nextFolder++
	return nil
}

// prefixToList returns "" for a folder that was listed with an earlier one. Providers bill each request to a bucket, so
// there the folders "a0/" to "af/" are listed together, as "a".
func prefixToList(storageType, folder string) string {
	switch {
	case storageType == protocol.StorageLocal, len(folder) != len("a0/"):
		return folder
	case strings.HasSuffix(folder, "0/"):
		return folder[:1]
	}
	return ""
}

func (s *Sweeper) findOrphans(ctx context.Context, page []*cloudblob.ListObject, found *foundOrphans) error {
	ages := map[string]time.Duration{}
	for _, b := range page {
		if isFile(b.Key) {
			found.files++
		}
		age := s.pass.began.Sub(b.ModTime)
		if age > countedOrphanAge && ownPath.MatchString(b.Key) {
			ages[b.Key] = age
		}
	}
	if len(ages) == 0 {
		return nil
	}
	orphans, err := s.DB.OrphanPaths(ctx, slices.Collect(maps.Keys(ages)))
	for _, path := range orphans {
		if isFile(path) {
			found.orphans++
		}
		if s.IsConfirmed || ages[path] > minOrphanAge && len(found.deletable) < maxOrphansPerPass {
			found.deletable = append(found.deletable, path)
		}
	}
	return err
}

func (s *Sweeper) judgeOrphans(ctx context.Context, storageType string, found *foundOrphans) error {
	if s.IsConfirmed {
		if err := s.Blobs.Delete(ctx, storageType, guestMarker); err != nil {
			return err
		}
		return s.DB.SetKeptOrphans(ctx, storageType, 0)
	}
	guest, err := s.Blobs.readMarker(ctx, storageType, guestMarker)
	if err != nil {
		return err
	}
	keptBefore, err := s.DB.KeptOrphans(ctx, []string{storageType}) // new uploads must not make the same orphans look few
	if err != nil {
		return err
	}
	kept := 0
	if found.orphans > 0 && (guest != "" || keptBefore > 0 || found.areUnusuallyMany()) {
		kept = found.orphans
		found.deletable = slices.DeleteFunc(found.deletable, func(path string) bool { return !strings.HasSuffix(path, ".tmp") })
		s.log().Warn("orphaned files are kept, because a newer or another database may need them: "+
			"if none does, run rookery storage delete-orphans", "storage", storageType, "orphans", kept, "files", found.files)
	}
	return s.DB.SetKeptOrphans(ctx, storageType, kept)
}

func (s *Sweeper) deleteNextOrphans(ctx context.Context, storageType string, found *foundOrphans) error {
	next := found.deletable[:min(len(found.deletable), deletedFilesPerStep)]
	isOwn, err := s.Blobs.MayDelete(ctx, s.DB, storageType)
	if err != nil || !isOwn {
		found.deletable = nil
		return err
	}
	paths, err := s.DB.DeletableOrphans(ctx, next)
	if err != nil {
		return err
	}
	found.deletable = found.deletable[len(next):]
	var deleted []string
	defer func() { s.logDeleted("deleted orphaned files", deleted) }()
	for _, path := range paths {
		if err := s.Blobs.Delete(ctx, storageType, path); err != nil {
			return err
		}
		deleted = append(deleted, path)
	}
	return nil
}
