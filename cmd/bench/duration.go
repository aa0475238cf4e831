//go:build linux

package main

import (
	"context"
	"fmt"
	"slices"
	"time"
)

const (
	sizeFactor = 10 // a large data set is this many times as large as the small one
	sizeRounds = 5  // how often each step is measured
)

// compareSizes adds a result that compares the median durations of one step on two data sets. The large data set is
// sizeFactor times the size of the small one. baseName describes the small data set in the table.
func (s *setup) compareSizes(ctx context.Context, name, baseName string, onSmall, onLarge []time.Duration) {
	baseMs, valueMs := medianMs(onSmall), medianMs(onLarge)
	slowestMs := float64(slices.Max(onLarge)) / float64(time.Millisecond)
	s.results.add(result{
		name: "sizes: " + name + ": ms", value: valueMs, base: baseMs, baseName: baseName,
		goal: ratioAtMost(1.2 * sizeFactor), note: fmt.Sprintf("slowest %.1f ms", slowestMs),
	})
	check(ctx.Err())
}

// medianMs returns the median in milliseconds. It also sorts the list.
func medianMs(list []time.Duration) float64 {
	slices.Sort(list)
	return float64(list[len(list)/2]) / float64(time.Millisecond)
}
