package backup

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"
	"os"
	"path/filepath"

	"filippo.io/age"

	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/disk"
)

// errChanged means that the original of a file is no longer what an earlier backup has read.
var errChanged = errors.New("the file has changed in the storage")

// pool adds the files of one backup to those that the backups of its series share. It is safe for concurrent use.
type pool struct {
	series
	blobs      *blob.Store
	recipients []age.Recipient
	storedSize func(size int64) int64 // of a file in the pool
	list       io.Writer

	sizes     map[string]int64      // of the files that were in the pool before this backup
	recorded  map[string]pooledFile // by the previous backup
	continues bool                  // the previous backup has the same keys, and therefore this pool
	wasPlain  bool                  // the previous backup isn't encrypted
	check     *poolCheck
}

// write stores a backup. previous is the last complete one, or zero. The caller ends the check.
func (s series) write(ctx context.Context, source Source, name string, previous Stored) (summary *Summary, c *poolCheck, err error) {
	p := &pool{series: s, blobs: source.Blobs, recipients: source.Recipients, recorded: map[string]pooledFile{}}
	if p.storedSize, err = encryptedSizes(source.Recipients); err != nil {
		return nil, nil, err
	}
	if p.sizes, err = s.destination.Sizes(ctx, s.poolPath("")); err != nil {
		return nil, nil, err
	}
	if p.check, err = s.beginCheck(ctx, p.sizes); err != nil {
		return nil, nil, err
	}
	if previous.Name != "" {
		p.continues, p.wasPlain = previous.KeyID == s.keyID, previous.KeyID == ""
		earlier := s.withKeyID(previous.KeyID)
		err := cmp.Or(earlier.checkRoomForArchive(previous.Name), earlier.eachFile(ctx, previous.Name, p.remember), p.checkRoomForNewKeys())
		if err != nil {
			return nil, nil, err
		}
	}
	source.pool = p
	archiveSum, listSum := sha256.New(), sha256.New()
	err = s.destination.Write(ctx, s.archivePath(name), func(archive io.Writer) error {
		return s.destination.Write(ctx, s.listPath(name), func(list io.Writer) (err error) {
			p.list = io.MultiWriter(list, listSum)
			summary, err = Create(ctx, source, io.MultiWriter(archive, archiveSum))
			return err
		})
	})
	if err != nil {
		return nil, nil, err
	}
	summary.Checked, summary.Repaired, summary.Damaged = p.check.checked, p.check.repaired, int64(len(p.check.damaged))
	p.check.checksums[s.archivePath(name)] = hex.EncodeToString(archiveSum.Sum(nil))
	p.check.checksums[s.listPath(name)] = hex.EncodeToString(listSum.Sum(nil))
	return summary, p.check, nil
}

func (p *pool) remember(f pooledFile) error {
	p.recorded[f.path] = f
	return nil
}

// checkRoomForArchive keeps an attempt that is bound to fail from filling the disk.
func (s series) checkRoomForArchive(previous string) error {
	dir := s.destination.Dir()
	if dir == "" {
		return nil
	}
	info, err := os.Stat(filepath.Join(dir, s.archivePath(previous)))
	if err != nil {
		return err
	}
	return disk.CheckRoom(dir, info.Size())
}

// checkRoomForNewKeys returns no disk.FullError, because deleting older backups can't make room for a second pool.
func (p *pool) checkRoomForNewKeys() error {
	if p.continues || p.keyID == "" {
		return nil
	}
	var size int64
	for _, f := range p.recorded {
		if !p.has(f) {
			size += p.storedSize(f.size)
		}
	}
	if full, ok := errors.AsType[*disk.FullError](p.checkRoom(size)); ok {
		return fmt.Errorf("encrypting the uploads needs %d MB in %s, besides a reserve of %d MB, but %d MB are free",
			size>>20, full.Dir, (2*full.Reserve())>>20, full.Free>>20)
	}
	return nil
}

func (p *pool) has(f pooledFile) bool {
	size, exists := p.sizes[f.path]
	return exists && size == p.storedSize(f.size)
}

// add returns the file's line for the list, or blob.ErrNotFound if neither the pool nor the storage has the file.
func (p *pool) add(ctx context.Context, original storedFile) (pooledFile, error) {
	if !isStoragePath(original.Path) {
		return pooledFile{}, errNoStoragePath
	}
	recorded, isRecorded := p.recorded[original.Path]
	if isRecorded && (p.continues || p.check.wasDamaged[original.Path]) {
		return p.keep(ctx, original, recorded)
	}
	isRight := func(pooledFile) bool { return true }
	if isRecorded && original.Checksum != "" { // the keys have changed; a thumbnail has no checksum, and may have been made again
		isRight = original.matches(recorded)
	}
	f, err := p.store(ctx, original, isRight, p.has /* from an interrupted backup, or an older one */)
	if isRecorded && p.wasPlain && (errors.Is(err, errChanged) || errors.Is(err, blob.ErrNotFound)) {
		rescued, err := p.encryptPlainCopy(ctx, recorded)
		if !errors.Is(err, errChanged) && !errors.Is(err, blob.ErrNotFound) {
			return rescued, err
		}
	}
	if errors.Is(err, errChanged) {
		p.check.count(recorded.path, isDamaged)
		return recorded, nil
	}
	return f, err
}

// encryptPlainCopy keeps an upload that is intact only in the plain pool, which rotation is going to delete.
func (p *pool) encryptPlainCopy(ctx context.Context, recorded pooledFile) (pooledFile, error) {
	content, size, err := p.destination.Open(ctx, p.withKeyID("").poolPath(recorded.path))
	if err != nil {
		return recorded, err
	}
	defer content.Close()
	if size != recorded.size {
		return recorded, errChanged
	}
	return p.put(ctx, recorded, content, func(f pooledFile) bool { return f.checksum == recorded.checksum })
}

// matches returns a test of whether what was read is still the recorded file. The database's checksum counts too, because the
// damage may be in the list.
func (original storedFile) matches(recorded pooledFile) func(pooledFile) bool {
	return func(f pooledFile) bool {
		return f.checksum == recorded.checksum || hex.EncodeToString(f.checksum[:]) == original.Checksum
	}
}

// store reads the original once, and links or copies it into the pool unless isStored. If it fails isRight, store returns
// errChanged and replaces nothing.
func (p *pool) store(ctx context.Context, original storedFile, isRight, isStored func(pooledFile) bool) (f pooledFile, err error) {
	content, err := p.blobs.OpenWhole(ctx, original.StorageType, original.Path)
	if err != nil {
		return f, err
	}
	defer content.Close()
	f = pooledFile{size: content.Size(), path: original.Path}
	file, isLocal := p.blobs.LocalPath(original.StorageType, f.path)
	if isStored(f) || p.keyID == "" && isLocal && p.destination.Link(file, p.poolPath(f.path)) {
		if err = f.copy(ctx, io.Discard, content, isRight); err == nil && p.keyID != "" {
			f.encryptedChecksum, _, err = p.readChecksum(ctx, p.poolPath(f.path))
		}
		return f, err
	}
	return p.put(ctx, f, content, isRight)
}

// put writes a file into the pool, and returns it with its checksums.
func (p *pool) put(ctx context.Context, f pooledFile, content io.Reader, isRight func(pooledFile) bool) (pooledFile, error) {
	if err := p.checkRoom(f.size); err != nil {
		return f, err
	}
	err := p.destination.Write(ctx, p.poolPath(f.path), func(w io.Writer) error {
		if p.keyID == "" {
			return f.copy(ctx, w, content, isRight)
		}
		sum := sha256.New()
		encrypted, err := age.Encrypt(io.MultiWriter(w, sum), p.recipients...)
		if err != nil {
			return err
		}
		err = cmp.Or(f.copy(ctx, encrypted, content, isRight), encrypted.Close())
		f.encryptedChecksum = checksumOf(sum)
		return err
	})
	return f, err
}

// copy sets the checksum, and returns errChanged if the file then fails isRight.
func (f *pooledFile) copy(ctx context.Context, to io.Writer, content io.Reader, isRight func(pooledFile) bool) error {
	sum := sha256.New()
	if _, err := io.CopyN(io.MultiWriter(to, sum, &counter{ctx: ctx}), content, f.size); err != nil {
		return err
	}
	if f.checksum = checksumOf(sum); !isRight(*f) {
		return errChanged
	}
	return nil
}

func checksumOf(sum hash.Hash) [sha256.Size]byte { return [sha256.Size]byte(sum.Sum(nil)) }

// checkRoom leaves the reserve twice, so that copies of old uploads don't take the last space for new ones.
func (p *pool) checkRoom(size int64) error {
	if dir := p.destination.Dir(); dir != "" {
		return disk.CheckRoom(dir, size+int64(disk.Measure(dir).Reserve()))
	}
	return nil
}
