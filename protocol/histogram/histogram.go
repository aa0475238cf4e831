package histogram

import (
	"slices"
	"sync/atomic"
	"time"
)

// Histogram counts values. Use New or NewTimes to create one.
type Histogram struct {
	bounds []int64
	counts []atomic.Uint64 // number of values in each bucket, see Snapshot
	sum    atomic.Int64
}

// Snapshot has the counts of a Histogram at one moment.
type Snapshot struct {
	Bounds []int64  // upper bound of each bucket, inclusive; the last bucket has no bound
	Counts []uint64 // number of values in each bucket; one element longer than Bounds
	Sum    int64    // of all values
}

// New returns a histogram whose buckets have these upper bounds, which must be ascending.
func New(bounds ...int64) *Histogram {
	return &Histogram{bounds: bounds, counts: make([]atomic.Uint64, len(bounds)+1)}
}

// NewTimes returns a histogram of times in nanoseconds, with the bounds 100 µs, 250 µs, 500 µs, 1 ms and so on to 10 s.
func NewTimes() *Histogram {
	var bounds []int64
	for unit := 100 * time.Microsecond; unit <= time.Second; unit *= 10 {
		bounds = append(bounds, int64(unit), int64(unit*5/2), int64(unit*5)) // 1, 2.5 and 5 units
	}
	return New(append(bounds, int64(10*time.Second))...)
}

// Observe counts a value.
func (h *Histogram) Observe(value int64) {
	index, _ := slices.BinarySearch(h.bounds, value) // of the first bound that is not less than value, or len(h.bounds)
	h.counts[index].Add(1)
	h.sum.Add(value)
}

// Snapshot returns the current counts.
func (h *Histogram) Snapshot() Snapshot {
	s := Snapshot{Bounds: h.bounds, Counts: make([]uint64, len(h.counts)), Sum: h.sum.Load()}
	for i := range h.counts {
		s.Counts[i] = h.counts[i].Load()
	}
	return s
}
