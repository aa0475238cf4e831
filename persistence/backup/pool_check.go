package backup

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"maps"
	"slices"
	"sync"

	"github.com/rookery-chat/rookery/persistence/blob"
)

// Its path assigns a file to one of the shares. Each backup rereads the next share, so that all files are checked in that many
// backups. In a small pool it takes as many shares as fit the two limits, on average.
const (
	checkShares     = 30
	smallCheckFiles = 100
	smallCheckBytes = 100 << 20

	checkStateName = "check.json" // in the folder of a series
)

// checkState is what one backup's check leaves for the next.
type checkState struct {
	NextShare uint32   `json:"nextShare"`
	Damaged   []string `json:"damaged"` // paths; each backup checks them again

	Checksums     map[string]string `json:"checksums"`     // of the archives and lists, by their path in the destination
	LastChecked   string            `json:"lastChecked"`   // the name of a backup
	FailedBackups []string          `json:"failedBackups"` // names of damaged or unreadable ones; each backup checks them again
}

// poolCheck is the check of one backup. It is safe for concurrent use.
type poolCheck struct {
	previous           checkState
	checksums          map[string]string // those of previous, and of the new backup
	firstShare, shares uint32
	wasDamaged         map[string]bool

	mu                sync.Mutex
	checked, repaired int64
	damaged           []string
}

type checkResult int

const (
	wasIntact checkResult = iota
	isRepaired
	isDamaged
)

// beginCheck chooses the files to check, given the sizes of those in the pool.
func (s series) beginCheck(ctx context.Context, sizes map[string]int64) (*poolCheck, error) {
	state, err := s.readCheckState(ctx)
	c := &poolCheck{previous: state, firstShare: state.NextShare % checkShares, shares: sharesToCheck(sizes), wasDamaged: map[string]bool{}}
	c.checksums = maps.Collect(maps.All(state.Checksums))
	for _, path := range state.Damaged {
		c.wasDamaged[path] = true
	}
	return c, err
}

func (s series) readCheckState(ctx context.Context) (state checkState, err error) {
	file, _, err := s.destination.Open(ctx, s.folder+checkStateName)
	if errors.Is(err, blob.ErrNotFound) {
		return state, nil
	}
	if err != nil {
		return state, err
	}
	defer file.Close()
	text, err := io.ReadAll(file)
	_ = json.Unmarshal(text, &state) // damage here must not prevent backups, so the check begins again
	return state, err
}

func sharesToCheck(sizes map[string]int64) uint32 {
	var bytes int64
	for _, size := range sizes {
		bytes += size
	}
	byFiles, byBytes := checkShares*smallCheckFiles/max(int64(len(sizes)), 1), checkShares*smallCheckBytes/max(bytes, 1)
	return uint32(max(1, min(byFiles, byBytes, checkShares)))
}

func (c *poolCheck) isDue(path string) bool {
	share := crc32.ChecksumIEEE([]byte(path)) % checkShares
	return (share+checkShares-c.firstShare)%checkShares < c.shares || c.wasDamaged[path]
}

func (c *poolCheck) count(path string, result checkResult) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.checked++
	if result == isRepaired {
		c.repaired++
	}
	if result == isDamaged {
		c.damaged = append(c.damaged, path)
	}
}

// endCheck checks the archives, and stores the state for the next backup.
func (s series) endCheck(ctx context.Context, c *poolCheck) error {
	slices.Sort(c.damaged)
	state := checkState{NextShare: (c.firstShare + c.shares) % checkShares, Damaged: c.damaged, Checksums: c.checksums}
	warning := s.checkArchives(ctx, c.previous, &state)
	err := s.destination.Write(ctx, s.folder+checkStateName, func(w io.Writer) error { return json.NewEncoder(w).Encode(state) })
	if err != nil {
		return errors.Join(warning, fmt.Errorf("the result of its check could not be stored: %w", err))
	}
	return warning
}

// keep lists a file again that the previous backup has recorded, after a check if it is due or has the wrong size. A file
// that can't be repaired keeps its recorded checksum, so that no later check or restore takes the damage for its content.
func (p *pool) keep(ctx context.Context, original storedFile, recorded pooledFile) (pooledFile, error) {
	size, exists := p.sizes[recorded.path]
	if !exists { // the listing may be incomplete, and the pool may have the last copy
		var err error
		size, err = p.destination.Size(ctx, p.poolPath(recorded.path))
		if exists = err == nil; !exists && !errors.Is(err, blob.ErrNotFound) {
			return recorded, err
		}
	}
	if exists && size == p.storedSize(recorded.size) {
		if !p.check.isDue(recorded.path) {
			return recorded, nil
		}
		isIntact, err := p.isIntact(ctx, recorded)
		if ctx.Err() != nil || blob.IsArchived(err) {
			return recorded, ctx.Err()
		}
		if isIntact {
			p.check.count(recorded.path, wasIntact)
			return recorded, nil
		}
	}
	repaired, err := p.store(ctx, original, original.matches(recorded), func(pooledFile) bool { return false })
	if err == nil {
		result := isDamaged // if the destination takes the file, but doesn't give it back
		if isIntact, _ := p.isIntact(ctx, repaired); isIntact {
			result = isRepaired
		}
		p.check.count(recorded.path, result)
		return repaired, ctx.Err()
	}
	if ctx.Err() != nil || blob.IsBusy(err) || !exists && !errors.Is(err, errChanged) {
		return recorded, err // as for a new file
	}
	p.check.count(recorded.path, isDamaged)
	return recorded, nil
}

// isIntact reads a file in the pool without decrypting it.
func (p *pool) isIntact(ctx context.Context, f pooledFile) (bool, error) {
	want := f.checksum
	if p.keyID != "" {
		want = f.encryptedChecksum
	}
	sum, _, err := p.readChecksum(ctx, p.poolPath(f.path))
	return err == nil && sum == want, err
}

// readChecksum reads an entry of the destination.
func (s series) readChecksum(ctx context.Context, path string) (sum [sha256.Size]byte, size int64, err error) {
	err = whileBusy(ctx, func() error {
		file, _, err := s.destination.Open(ctx, path)
		if err != nil {
			return err
		}
		defer file.Close()
		hash := sha256.New()
		size, err = io.Copy(io.MultiWriter(hash, &counter{ctx: ctx}), file)
		sum = checksumOf(hash)
		return err
	})
	return sum, size, err
}
