package importer

import (
	"cmp"
	"context"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/protocol/panics"
)

// parallelRequests reach Discord's rate limit if an answer takes up to 300 ms.
const parallelRequests = 12

// InParallel calls f for several items at a time, and stops at the first error.
func InParallel[T any](ctx context.Context, items []T, f func(ctx context.Context, item T) error) error {
	group, groupCtx := errgroup.WithContext(ctx)
	group.SetLimit(parallelRequests)
	for i := 0; i < len(items) && groupCtx.Err() == nil; i++ {
		group.Go(func() (err error) {
			defer panics.Recover(&err)
			return f(groupCtx, items[i])
		})
	}
	return cmp.Or(group.Wait(), ctx.Err())
}
