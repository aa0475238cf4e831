package persistence

import (
	"context"
	"errors"
	"io"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// Calls that come while a statement runs share the next one. Each gets its own value, or the error of its statement.
func TestBatcher(t *testing.T) {
	t.Parallel()
	errBroken := errors.New("broken")
	type statement struct {
		keys   []int
		finish chan error
	}
	started := make(chan statement)
	b := batcher[int, string]{run: func(_ context.Context, keys []int) (map[int]string, error) {
		slices.Sort(keys)
		s := statement{keys, make(chan error)}
		started <- s
		return map[int]string{1: "one", 2: "two"}, <-s.finish
	}}
	type result struct {
		value string
		found bool
		err   error
	}
	var calls sync.WaitGroup
	get := func(ctx context.Context, key int, want result) {
		calls.Go(func() {
			value, found, err := b.get(ctx, key)
			if got := (result{value, found, err}); got != want {
				t.Errorf("key %d: got %v, want %v", key, got, want)
			}
		})
	}
	waitFor := func(waiting int) {
		for {
			b.mu.Lock()
			n := len(b.waiting)
			b.mu.Unlock()
			if n == waiting {
				return
			}
		}
	}
	get(t.Context(), 1, result{"one", true, nil})
	first := <-started
	if !slices.Equal(first.keys, []int{1}) {
		t.Fatalf("a call without others read %v", first.keys)
	}
	get(t.Context(), 1, result{"one", true, nil})
	get(t.Context(), 2, result{"two", true, nil})
	get(t.Context(), 2, result{"two", true, nil})
	get(t.Context(), 3, result{"", false, nil})
	waitFor(4)
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	get(canceled, 4, result{"", false, context.Canceled})
	waitFor(5)
	first.finish <- nil
	joined := <-started
	if !slices.Equal(joined.keys, []int{1, 2, 3}) {
		t.Errorf("joined calls read %v", joined.keys)
	}
	get(t.Context(), 2, result{"two", true, errBroken})
	waitFor(1)
	joined.finish <- nil
	last := <-started
	last.finish <- errBroken
	calls.Wait()
}

// A statement that hangs delays later calls only for a short time.
func TestBatcherHangs(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		b := batcher[int, int]{run: func(ctx context.Context, keys []int) (map[int]int, error) {
			if keys[0] == 0 {
				<-ctx.Done()
				return nil, ctx.Err()
			}
			return map[int]int{1: 1}, nil
		}}
		var calls sync.WaitGroup
		calls.Go(func() {
			if _, _, err := b.get(t.Context(), 0); !errors.Is(err, context.DeadlineExceeded) {
				t.Errorf("a call that hangs gets %v", err)
			}
		})
		synctest.Wait()
		for _, wait := range []time.Duration{maxBatchWait, 0} {
			started := time.Now()
			if _, found, err := b.get(t.Context(), 1); !found || err != nil || time.Since(started) != wait {
				t.Errorf("a later call gets %t, %v after %s, want %s", found, err, time.Since(started), wait)
			}
		}
		calls.Wait()
		synctest.Wait()
		if b.running {
			t.Error("a statement still counts as running")
		}
	})
}

// A broken connection is no reason for an error, because the next one may work.
func TestBatcherRepeats(t *testing.T) {
	t.Parallel()
	errs := []error{io.ErrUnexpectedEOF, nil, io.ErrUnexpectedEOF, io.ErrUnexpectedEOF}
	b := batcher[int, int]{run: func(context.Context, []int) (_ map[int]int, err error) {
		err, errs = errs[0], errs[1:]
		return map[int]int{1: 1}, err
	}}
	for _, want := range []error{nil, io.ErrUnexpectedEOF} {
		if _, _, err := b.get(t.Context(), 1); !errors.Is(err, want) {
			t.Errorf("got %v, want %v", err, want)
		}
	}
}

func TestBatcherContinuesAfterPanic(t *testing.T) {
	t.Parallel()
	b := batcher[int, int]{run: func(_ context.Context, keys []int) (map[int]int, error) {
		return map[int]int{keys[0]: 6 / keys[0]}, nil
	}}
	if _, _, err := b.get(t.Context(), 0); err == nil {
		t.Error("a read that panics has no error")
	}
	if value, _, err := b.get(t.Context(), 2); value != 3 || err != nil {
		t.Errorf("the next read: %d, %v", value, err)
	}
}
