package httpapi

import (
	"context"
	"errors"
	"io"
	"sync/atomic"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/rookery-chat/rookery/persistence/filecheck/video"
)

const (
	maxCachedMasks = 1 << 13
	maxCachedEdits = 1 << 20 // in all cached masks: 32 MiB

	scanShare       = 10              // scans take one part in this many of the time of one core
	scanBurst       = 2 * time.Second // of scanning without a pause
	scanWaitTimeout = 5 * time.Second
)

// videoMasks finds and remembers the masks of stored videos, because a player requests many ranges of one file.
type videoMasks struct {
	cache    *lru.Cache[string, scanResult] // by path in the storage
	edits    atomic.Int64
	slot     chan struct{} // the limits on downloads bound how many wait for it
	nextScan time.Time     // guarded by slot
}

type scanResult struct {
	mask    video.Mask
	refusal error
}

func newVideoMasks() *videoMasks {
	m := &videoMasks{slot: make(chan struct{}, 1)}
	onEvict := func(_ string, r scanResult) { m.edits.Add(-int64(len(r.mask))) }
	m.cache, _ = lru.NewWithEvict(maxCachedMasks, onEvict) // fails only if the size is not positive
	return m
}

// find returns the mask of a file. It may move the offset of content.
func (m *videoMasks) find(ctx context.Context, f *storedFile, content io.ReadSeeker) (video.Mask, error) {
	if r, ok := m.cache.Get(f.path); ok {
		return r.mask, r.refusal
	}
	if _, err := content.Seek(0, io.SeekStart); err != nil {
		return nil, err
	}
	head, err := io.ReadAll(io.LimitReader(content, 16))
	if err != nil {
		return nil, err
	}
	if !video.NeedsScan(head) { // so that other files never wait for videos
		m.cache.Add(f.path, scanResult{})
		return nil, nil
	}
	return m.scanInTurn(ctx, f, content)
}

func (m *videoMasks) scanInTurn(ctx context.Context, f *storedFile, content io.ReadSeeker) (video.Mask, error) {
	ctx, cancel := context.WithTimeout(ctx, scanWaitTimeout)
	defer cancel()
	select {
	case m.slot <- struct{}{}:
		defer func() { <-m.slot }()
	case <-ctx.Done():
		return nil, errManyDownloads
	}
	if r, ok := m.cache.Get(f.path); ok { // another request has found it meanwhile
		return r.mask, r.refusal
	}
	select {
	case <-time.After(time.Until(m.nextScan)):
	case <-ctx.Done():
		return nil, errManyDownloads
	}
	start := time.Now()
	credit := min(start.Sub(m.nextScan), scanShare*scanBurst)
	mask, err := video.Scan(content, f.size)
	m.nextScan = start.Add(scanShare*time.Since(start) - credit) // also if the visitor has left
	if errors.Is(err, video.ErrTooComplex) {
		err = f.errMissing
	} else if err != nil {
		return nil, err
	}
	m.cache.Add(f.path, scanResult{mask, err})
	m.edits.Add(int64(len(mask)))
	for m.edits.Load() > maxCachedEdits {
		m.cache.RemoveOldest()
	}
	return mask, err
}

// maskOf returns what to overwrite in a visitor's download. Earlier releases stored videos with their metadata, and nothing marks
// those files. A mask doesn't change a video that is already clean. Members get the stored bytes, which match the checksum.
func (s *Server) maskOf(x *exchange, f *storedFile, content io.ReadSeeker) (video.Mask, error) {
	if x.Caller.UserID != allVisitors || !f.mayBeVideo {
		return nil, nil
	}
	return s.publicMasks.find(x.r.Context(), f, content)
}
