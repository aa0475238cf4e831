package httpapi

import (
	"context"
	"errors"
	"io"
	"slices"
	"sync/atomic"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/rookery-chat/rookery/persistence/filecheck/video"
)

const (
	maxCachedMasks = 1 << 13
	maxCachedEdits = 1 << 20 // in all cached masks: 32 MiB
	maxMaskScans   = 4       // at the same time; the limits on downloads bound how many wait
)

// phoneTypes are the types that phones record. Their metadata is found with a few reads, while other formats are read in full.
var phoneTypes = []string{"video/mp4", "video/quicktime", "video/3gpp", "audio/mp4"}

// videoMasks finds and remembers the masks of stored videos, because a player requests many ranges of one file.
type videoMasks struct {
	cache *lru.Cache[string, video.Mask] // by path in the storage
	edits atomic.Int64
	slots chan struct{}
}

func newVideoMasks() *videoMasks {
	m := &videoMasks{slots: make(chan struct{}, maxMaskScans)}
	onEvict := func(_ string, mask video.Mask) { m.edits.Add(-int64(len(mask))) }
	m.cache, _ = lru.NewWithEvict(maxCachedMasks, onEvict) // fails only if the size is not positive
	return m
}

// find returns the mask of a file. It may move the offset of content.
func (m *videoMasks) find(ctx context.Context, f *storedFile, content io.ReadSeeker) (video.Mask, error) {
	if mask, ok := m.cache.Get(f.path); ok {
		return mask, nil
	}
	select {
	case m.slots <- struct{}{}:
		defer func() { <-m.slots }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	if mask, ok := m.cache.Get(f.path); ok { // another request has found it meanwhile
		return mask, nil
	}
	mask, err := video.Scan(content, f.size)
	if err != nil && !errors.Is(err, video.ErrTooComplex) { // a file that was accepted stays available
		return nil, err
	}
	wasCached, _ := m.cache.ContainsOrAdd(f.path, mask)
	if !wasCached {
		m.edits.Add(int64(len(mask)))
	}
	for m.edits.Load() > maxCachedEdits {
		m.cache.RemoveOldest()
	}
	return mask, nil
}

// maskOf returns what to overwrite in a download. Earlier releases stored videos with their metadata, and nothing marks those files.
// A mask doesn't change a video that is already clean. Visitors have their own scans, so that members never wait for them.
func (s *Server) maskOf(x *exchange, f *storedFile, content io.ReadSeeker) (video.Mask, error) {
	switch {
	case x.Caller.UserID == allVisitors && f.mayBeVideo:
		return s.publicMasks.find(x.r.Context(), f, content)
	case slices.Contains(phoneTypes, f.mimeType):
		return s.masks.find(x.r.Context(), f, content)
	}
	return nil, nil
}
