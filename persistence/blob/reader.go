package blob

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	cloudblob "gocloud.dev/blob"
	"gocloud.dev/gcerrors"

	"github.com/rookery-chat/rookery/persistence"
)

// Open returns a reader that begins at offset, or ErrNotFound if there is no such blob. size is that of the whole blob.
func (b *Store) Open(ctx context.Context, storageType, path string, offset, size int64) (*Reader, error) {
	bucket, err := b.bucket(ctx, storageType)
	if err != nil {
		return nil, b.explainMissing(err)
	}
	ctx, cancel := context.WithCancel(ctx)
	r := &Reader{ctx: ctx, cancel: cancel, bucket: bucket, path: path, size: size, offset: offset}
	for range readAttempts {
		if err = r.openStream(); !errors.Is(err, errStalled) {
			break
		}
	}
	if err != nil {
		r.Close()
		return nil, b.explainMissing(err)
	}
	return r, nil
}

// OpenWhole is Open for a blob of unknown size. Unlike Size and Open, it needs only one request.
func (b *Store) OpenWhole(ctx context.Context, storageType, path string) (*Reader, error) {
	r, err := b.Open(ctx, storageType, path, 0 /* offset */, 0 /* size */)
	if err != nil {
		return nil, err
	}
	r.isWhole = true
	if r.size = r.stream.Size(); r.size <= 0 { // the blob is empty, or a proxy has dropped the header with its size
		if r.size, err = b.Size(ctx, storageType, path); err != nil {
			r.Close()
			return nil, err
		}
	}
	return r, nil
}

// Reader reads a blob from any offset. After a Seek, a stall or a broken connection, it sends a new request for the rest.
type Reader struct {
	ctx     context.Context
	cancel  context.CancelFunc
	bucket  *cloudblob.Bucket
	path    string
	size    int64 // of the whole blob
	isWhole bool  // the storage has stated the size, so an earlier end is its failure
	offset  int64 // of the next Read

	stream       *cloudblob.Reader // nil after a failed request
	streamOffset int64             // of the next byte of stream
	request      context.Context   // of stream
	endRequest   context.CancelCauseFunc
	timeout      *time.Timer // runs only while the Reader waits for the storage; ends request
}

func (r *Reader) openStream() error {
	r.closeStream()
	request, end := context.WithCancelCause(r.ctx)
	r.request, r.endRequest = request, end
	r.timeout = time.AfterFunc(readTimeout, func() { end(errStalled) })
	stream, err := r.bucket.NewRangeReader(request, r.path, r.offset, -1, nil) // -1: to the end
	r.timeout.Stop()
	switch err = explainStall(request, err); {
	case gcerrors.Code(err) == gcerrors.NotFound:
		return ErrNotFound
	case err != nil:
		return persistence.OneLine(fmt.Errorf("read blob: %w", err))
	}
	r.stream, r.streamOffset = stream, r.offset
	return nil
}

func (r *Reader) closeStream() {
	if r.endRequest != nil {
		r.endRequest(nil)
	}
	if r.stream != nil {
		_ = r.stream.Close() // closing a reader cannot lose data
		r.stream = nil
	}
}

// Size returns the number of bytes of the whole blob.
func (r *Reader) Size() int64 { return r.size }

// Read implements io.Reader.
func (r *Reader) Read(p []byte) (n int, err error) {
	if r.offset >= r.size {
		return 0, io.EOF
	}
	for range readAttempts {
		n, err = r.readOnce(p)
		if n > 0 || err == nil {
			return n, nil // ignores an error that came with bytes; if the problem persists, the next Read fails
		}
		r.closeStream()
	}
	if r.isWhole && errors.Is(err, io.EOF) {
		return 0, fmt.Errorf("read blob: %w", io.ErrUnexpectedEOF)
	}
	return 0, err
}

func (r *Reader) readOnce(p []byte) (int, error) {
	if r.stream == nil || r.streamOffset != r.offset {
		if err := r.openStream(); err != nil {
			return 0, err
		}
	}
	r.timeout.Reset(readTimeout)
	n, err := r.stream.Read(p)
	r.timeout.Stop()
	r.offset += int64(n)
	r.streamOffset = r.offset
	return n, explainStall(r.request, err)
}

// Seek implements io.Seeker.
func (r *Reader) Seek(offset int64, whence int) (int64, error) {
	switch whence {
	case io.SeekCurrent:
		offset += r.offset
	case io.SeekEnd:
		offset += r.size
	}
	if offset < 0 {
		return 0, errors.New("seek before the beginning")
	}
	r.offset = offset
	return offset, nil
}

// Close releases the connection to the storage.
func (r *Reader) Close() {
	r.cancel()
	r.closeStream()
}
