package httpapi

import (
	"context"
	"errors"
	"io"
	"sync/atomic"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/rookery-chat/rookery/persistence/filecheck"
	"github.com/rookery-chat/rookery/persistence/filecheck/patch"
	"github.com/rookery-chat/rookery/persistence/filecheck/picture"
	"github.com/rookery-chat/rookery/persistence/filecheck/video"
)

const (
	maxCachedMasks = 1 << 13
	maxCachedEdits = 1 << 20 // in all cached masks: 32 MiB

	memberScans = 2 // at a time

	// Limits for visitors:
	scanShare       = 10              // scans take one part in this many of the time of one core
	scanBurst       = 2 * time.Second // of scanning without a pause
	scanWaitTimeout = 5 * time.Second
)

// fileMasks finds and remembers the masks of stored videos and raw photos, because a player requests many ranges of one file.
type fileMasks struct {
	cache *lru.Cache[string, scanResult] // by path in the storage
	edits atomic.Int64

	// The limits on downloads bound how many wait for a slot.
	memberSlots chan struct{}
	visitorSlot chan struct{}
	nextScan    time.Time // for a visitor; guarded by visitorSlot
}

type scanResult struct {
	mask    patch.Mask
	refusal error
}

func newFileMasks() *fileMasks {
	m := &fileMasks{memberSlots: make(chan struct{}, memberScans), visitorSlot: make(chan struct{}, 1)}
	onEvict := func(_ string, r scanResult) { m.edits.Add(-int64(len(r.mask))) }
	m.cache, _ = lru.NewWithEvict(maxCachedMasks, onEvict) // fails only if the size is not positive
	return m
}

// clean returns the content of a file without metadata. content must be at its start.
func (m *fileMasks) clean(ctx context.Context, f *storedFile, content io.ReadSeeker, isVisitor bool) (io.ReadSeeker, error) {
	if !f.mayHaveMetadata {
		return content, nil
	}
	return filecheck.CleanStored(content, f.size, func(scan filecheck.Scan) (patch.Mask, error) {
		if r, ok := m.cache.Get(f.path); ok {
			return r.mask, r.refusal
		}
		if isVisitor {
			return m.scanForVisitor(ctx, f, content, scan)
		}
		return m.scanForMember(ctx, f, content, scan)
	})
}

// isUncleanable reports whether clean has failed for a file that would be refused as an upload.
func isUncleanable(err error) bool {
	return errors.Is(err, video.ErrTooComplex) || errors.Is(err, picture.ErrFormat)
}

// scanForMember waits as long as the client does, because players don't retry.
func (m *fileMasks) scanForMember(ctx context.Context, f *storedFile, content io.ReadSeeker, scan filecheck.Scan) (patch.Mask, error) {
	select {
	case m.memberSlots <- struct{}{}:
		defer func() { <-m.memberSlots }()
	case <-ctx.Done():
		return nil, unlessCanceled(ctx, errManyDownloads)
	}
	if r, ok := m.cache.Get(f.path); ok { // another request has found it meanwhile
		return r.mask, r.refusal
	}
	return m.scan(f, content, scan)
}

func (m *fileMasks) scanForVisitor(ctx context.Context, f *storedFile, content io.ReadSeeker, scan filecheck.Scan) (patch.Mask, error) {
	ctx, cancel := context.WithTimeout(ctx, scanWaitTimeout)
	defer cancel()
	select {
	case m.visitorSlot <- struct{}{}:
		defer func() { <-m.visitorSlot }()
	case <-ctx.Done():
		return nil, unlessCanceled(ctx, errManyDownloads)
	}
	if r, ok := m.cache.Get(f.path); ok { // another request has found it meanwhile
		return r.mask, r.refusal
	}
	select {
	case <-time.After(time.Until(m.nextScan)):
	case <-ctx.Done():
		return nil, unlessCanceled(ctx, errManyDownloads)
	}
	start := time.Now()
	credit := min(start.Sub(m.nextScan), scanShare*scanBurst)
	mask, err := m.scan(f, content, scan)
	m.nextScan = start.Add(scanShare*time.Since(start) - credit) // also if the visitor has left
	return mask, err
}

func (m *fileMasks) scan(f *storedFile, content io.ReadSeeker, scan filecheck.Scan) (patch.Mask, error) {
	mask, err := scan(content, f.size)
	if err != nil && !isUncleanable(err) {
		return nil, err
	}
	if wasCached, _ := m.cache.ContainsOrAdd(f.path, scanResult{mask, err}); !wasCached {
		m.edits.Add(int64(len(mask)))
	}
	for m.edits.Load() > maxCachedEdits {
		m.cache.RemoveOldest()
	}
	return mask, err
}
