package blob

import (
	"context"
	"errors"
	"time"

	cloudblob "gocloud.dev/blob"
)

const readAttempts = 4 // how often one read is tried if it stalls, or if its connection breaks

var readTimeout = time.Minute // how long one attempt may wait for the storage; tests shorten it

var errStalled = errors.New("the storage has stopped answering")

// explainStall replaces the error of a request whose context has ended with errStalled. Libraries only say "context canceled".
func explainStall(ctx context.Context, err error) error {
	if err != nil && errors.Is(context.Cause(ctx), errStalled) {
		return errStalled
	}
	return err
}

// retryStalled repeats a small request that takes longer than readTimeout.
func retryStalled(ctx context.Context, request func(context.Context) error) (err error) {
	for range readAttempts {
		attempt, cancel := context.WithTimeoutCause(ctx, readTimeout, errStalled)
		err = explainStall(attempt, request(attempt))
		cancel()
		if !errors.Is(err, errStalled) {
			break
		}
	}
	return err
}

// readPage is Bucket.ListPage with retryStalled.
func readPage(
	ctx context.Context, bucket *cloudblob.Bucket, token []byte, size int, options cloudblob.ListOptions,
) (page []*cloudblob.ListObject, next []byte, err error) {
	err = retryStalled(ctx, func(ctx context.Context) (err error) {
		page, next, err = bucket.ListPage(ctx, token, size, &options)
		return err
	})
	return page, next, err
}
