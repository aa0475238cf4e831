package backup

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"io"
	"slices"
	"sync"

	"filippo.io/age"

	"github.com/rookery-chat/rookery/persistence/blob"
)

// errLost means that one file is damaged or missing in the pool.
var errLost = errors.New("it is damaged or missing")

// LostPaths returns where the destination should have the Lost files. It lacks those whose line in the list is damaged.
func (a *Archive) LostPaths() []string { return slices.Sorted(slices.Values(a.lostPaths)) }

// readPool calls use with each file that an archive has in the pool, many at a time. It counts the files for which use
// returns errLost, and stops at any other error.
func (a *Archive) readPool(ctx context.Context, step string, use func(context.Context, pooledFile) error) error {
	expected := a.Files - a.Missing
	progress := &counter{report: a.progress, step: step, total: expected}
	var mu sync.Mutex
	a.lostPaths = nil
	err := runTransfers(ctx, func(ctx context.Context, t *transfers) error {
		err := a.series.eachFile(ctx, a.name, func(f pooledFile) error {
			return t.start(f.size, func() error {
				defer progress.add(1)
				err := whileBusy(ctx, func() error { return use(ctx, f) })
				if !errors.Is(err, errLost) {
					return err
				}
				mu.Lock()
				defer mu.Unlock()
				a.lostPaths = append(a.lostPaths, a.series.poolPath(f.path))
				return nil
			})
		})
		if err != nil { // of the list, or else a transfer has failed first
			return &ReadError{"the list of files", err}
		}
		return nil
	})
	if err != nil {
		return err
	}
	intact := progress.done - int64(len(a.lostPaths))
	if intact > expected {
		return a.asDamage("is damaged", fmt.Errorf("its list has %d files instead of %d", progress.done, expected))
	}
	a.Lost = expected - intact
	return nil
}

// readPooled calls read with the content of a file in the pool. If the file is damaged, the content ends with errLost
// instead of io.EOF.
func (a *Archive) readPooled(ctx context.Context, f pooledFile, read func(io.Reader) error) error {
	path := a.series.poolPath(f.path)
	file, _, err := a.series.destination.Open(ctx, path)
	if errors.Is(err, blob.ErrNotFound) {
		return errLost
	}
	if err != nil {
		return &ReadError{path, err}
	}
	defer file.Close()
	source := &sourceReader{name: path, content: io.TeeReader(file, &counter{ctx: ctx})} // the counter fails when ctx ends
	var content io.Reader = source
	if a.series.keyID != "" {
		if content, err = age.Decrypt(source, a.keys...); err != nil { // the keys have opened the archive, so this is damage
			return source.explain(errLost)
		}
	}
	return source.explain(read(newCheckedReader(content, f.checksum)))
}

// checkedReader ends with errLost unless its content has a checksum, so that no writer completes a damaged file.
type checkedReader struct {
	content io.Reader
	sum     hash.Hash
	want    [sha256.Size]byte
}

func newCheckedReader(content io.Reader, want [sha256.Size]byte) io.Reader {
	return &checkedReader{content, sha256.New(), want}
}

func (r *checkedReader) Read(p []byte) (int, error) {
	n, err := r.content.Read(p)
	r.sum.Write(p[:n])
	if err == nil || errors.Is(err, io.EOF) && [sha256.Size]byte(r.sum.Sum(nil)) == r.want {
		return n, err
	}
	return n, errLost // sourceReader.explain corrects this if the source has failed
}
