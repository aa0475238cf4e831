package httpapi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"strconv"
	"strings"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
	"golang.org/x/sync/singleflight"

	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/filecheck/picture"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	// scaleWait is how long a request waits for a scaled picture before it gets the original.
	scaleWait = 5 * time.Second
	// convertWait replaces scaleWait for a HEIC photo, whose original is of no use to most browsers.
	convertWait = 25 * time.Second
	// scaleTimeout limits the time to make a scaled picture, including the time in the queue.
	scaleTimeout = time.Minute
	// maxKnownScaled is how many scaled pictures a node remembers. Each takes about 150 bytes.
	maxKnownScaled = 1 << 15
	// unscaledCache is the Cache-Control of an original that is sent instead of a scaled picture. Browsers
	// keep it for a short time only, because the next request may get the scaled picture.
	unscaledCache = "private, max-age=60"
)

// pictureScaler provides smaller versions of stored pictures. Each version is made on its first request
// and stored next to the original. A node makes one at a time.
type pictureScaler struct {
	blobs  *blob.Store
	known  *lru.Cache[string, scaledPicture] // versions that exist or cannot be made, by path in the storage
	making singleflight.Group                // by path; if several requests need a version, only one makes it
	slot   chan struct{}                     // has one element while a picture is scaled
	// heicSlot lets one HEIC photo at a time queue for slot. Each takes seconds, so an album would hold up all other pictures.
	heicSlot chan struct{}
}

// scaledPicture is a stored version of a picture.
type scaledPicture struct {
	size     int64 // bytes; 0: no smaller version can be made, so the original is sent
	mimeType string
}

func newPictureScaler(blobs *blob.Store) *pictureScaler {
	known, _ := lru.New[string, scaledPicture](maxKnownScaled) // fails only if the size is not positive
	return &pictureScaler{blobs: blobs, known: known, slot: make(chan struct{}, 1), heicSlot: make(chan struct{}, 1)}
}

// scaledOrOriginal returns the smaller version that the request asks for, as in ?w=320, or else the original. f is the
// row of the file in Postgres, and original describes its content in the storage.
func (s *pictureScaler) scaledOrOriginal(x *exchange, f *protocol.File, original storedFile) storedFile {
	width := scaledWidth(x.r.URL.Query().Get("w"))
	if requested, _ := strconv.Atoi(x.r.URL.Query().Get("w")); original.isHEIC && requested > 0 {
		width = cmp.Or(width, blob.FullWidth)
	}
	if width == 0 || !f.IsScalable() {
		return original
	}
	return s.atWidth(x, f, original, width)
}

// atWidth returns the version of a scalable picture that has this width, or the original if there is none.
func (s *pictureScaler) atWidth(x *exchange, f *protocol.File, original storedFile, width int) storedFile {
	path := blob.PreviewPath(f.ID, width)
	scaled, isKnown := s.known.Get(path)
	if !isKnown {
		var err error
		if scaled, err = s.waitForScaled(x, original, path, width); err != nil {
			original.cacheControl = unscaledCache
			return original
		}
	}
	if scaled.size == 0 {
		if original.isHEIC { // ffmpeg may be installed later
			original.cacheControl = unscaledCache
		}
		return original
	}
	chosen := original
	chosen.mayHaveMetadata = false // it was encoded here
	chosen.path, chosen.size, chosen.mimeType = path, scaled.size, scaled.mimeType
	if original.isHEIC {
		chosen.disposition = contentDisposition("inline", f.Filename+".jpg")
	}
	// Each version needs its own ETag: for the width 320, "abc" becomes "abc-320-2", including the quotes.
	chosen.tag = fmt.Sprintf(`%s-%d-%d"`, strings.TrimSuffix(original.tag, `"`), width, protocol.PreviewVersion)
	return chosen
}

// waitForScaled returns a version that is not in s.known yet. It fails if findOrMake fails or takes longer than
// scaleWait. In the second case findOrMake continues in the background, so that a later request gets the version.
func (s *pictureScaler) waitForScaled(x *exchange, original storedFile, path string, width int) (scaledPicture, error) {
	detached := context.WithoutCancel(x.r.Context()) // other requests may wait for the same version
	result := s.making.DoChan(path, func() (any, error) { return s.findOrMake(detached, original, path, width) })
	wait := scaleWait
	if original.isHEIC {
		wait = convertWait
	}
	ctx, cancel := context.WithTimeout(x.r.Context(), wait)
	defer cancel()
	select {
	case r := <-result:
		if r.Err != nil && !errors.Is(r.Err, protocol.ErrNoDiskSpace) {
			x.log(slog.LevelWarn, "a picture could not be scaled; the client received the original", r.Err)
		}
		return r.Val.(scaledPicture), r.Err
	case <-ctx.Done():
		return scaledPicture{}, ctx.Err()
	}
}

// scaledWidth returns the smallest width of protocol.ScaledWidths that is not less than the requested one. It
// returns 0 if there is none, or if the requested width is malformed. The client then gets the original.
func scaledWidth(requested string) int {
	n, err := strconv.Atoi(requested)
	if err != nil || n <= 0 {
		return 0
	}
	for _, width := range protocol.ScaledWidths {
		if n <= width {
			return width
		}
	}
	return 0
}

// findOrMake finds a version in the storage, or makes and stores it.
func (s *pictureScaler) findOrMake(
	ctx context.Context, original storedFile, path string, width int,
) (scaled scaledPicture, err error) {
	defer panics.Recover(&err) // singleflight.DoChan would end the process
	ctx, cancel := context.WithTimeout(ctx, scaleTimeout)
	defer cancel()
	scaled.size, err = s.blobs.Size(ctx, original.storage, path)
	isFromOlderNode := original.isHEIC && err == nil && scaled.size == 0 // which took it for a picture that can't be scaled
	if errors.Is(err, blob.ErrNotFound) || isFromOlderNode {
		scaled.size, err = s.scaleAndStore(ctx, original, path, width)
	}
	if err == nil && scaled.size > 0 {
		scaled.mimeType, err = s.typeOfStored(ctx, original.storage, path, scaled.size)
	}
	if err == nil || errors.Is(err, picture.ErrNotConverted) { // only in memory, because another ffmpeg may succeed
		s.known.Add(path, scaled)
	}
	return scaled, err
}

// typeOfStored returns the media type of a stored version: JPEG or PNG.
func (s *pictureScaler) typeOfStored(ctx context.Context, storage, path string, size int64) (string, error) {
	r, err := s.blobs.Open(ctx, storage, path, 0 /* offset */, size)
	if err != nil {
		return "", err
	}
	defer r.Close()
	head := make([]byte, 16) // enough for the signatures of both
	n, err := r.Read(head)
	if n == 0 { // not err != nil: Read may return io.EOF together with the bytes
		return "", err
	}
	return http.DetectContentType(head[:n]), nil
}

// scaleAndStore scales a picture, stores the result and returns its size. If the result is not smaller than the original,
// or the picture cannot be scaled, it stores an empty file, so that no node tries again. Neither applies to a HEIC photo.
func (s *pictureScaler) scaleAndStore(ctx context.Context, original storedFile, path string, width int) (int64, error) {
	if original.isHEIC && !picture.CanConvertHEIC() {
		return 0, nil
	}
	if err := s.blobs.CheckRoom(original.storage, original.size); err != nil { // or each request would scale it in vain
		return 0, err
	}
	release, err := s.acquire(ctx, original.isHEIC)
	if err != nil {
		return 0, err
	}
	defer release()
	in, err := s.blobs.Open(ctx, original.storage, original.path, 0 /* offset */, original.size)
	if err != nil {
		return 0, err
	}
	defer in.Close()
	if original.isHEIC {
		content, err := picture.ConvertHEIC(ctx, in, width)
		if err != nil {
			return 0, err
		}
		return int64(len(content)), s.store(ctx, original.storage, path, content)
	}
	content, err := picture.Scale(in, width)                              // content and err are both nil if the picture cannot be scaled
	if _, hasPanicked := errors.AsType[*panics.Error](err); hasPanicked { // it would panic again
		return 0, errors.Join(err, s.store(ctx, original.storage, path, nil))
	}
	if err != nil {
		return 0, err
	}
	if int64(len(content)) >= original.size {
		content = nil
	}
	return int64(len(content)), s.store(ctx, original.storage, path, content)
}

// acquire waits until a picture may be scaled.
func (s *pictureScaler) acquire(ctx context.Context, isHEIC bool) (release func(), err error) {
	leaveQueue := func() {}
	if isHEIC {
		select {
		case s.heicSlot <- struct{}{}:
			leaveQueue = func() { <-s.heicSlot }
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	select {
	case s.slot <- struct{}{}:
		return func() { <-s.slot; leaveQueue() }, nil
	case <-ctx.Done():
		leaveQueue()
		return nil, ctx.Err()
	}
}

// store writes a file to the storage. If that fails, no incomplete file remains.
func (s *pictureScaler) store(ctx context.Context, storage, path string, content []byte) error {
	w, err := s.blobs.Create(ctx, storage, path)
	if err != nil {
		return err
	}
	_, _ = w.Write(content) // Close returns its error
	return w.Close()
}
