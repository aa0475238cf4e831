package load

import "math/bits"

// Histogram counts durations in nanoseconds. Its buckets grow with the values: the width of a bucket is at most an
// eighth of the values in it, so Quantile is at most 12.5% too high. The zero value is an empty histogram.
type Histogram struct {
	counts [64 * 8]int // by bucket: 8 buckets for each of the 64 powers of two
	total  int
}

// Add counts a duration in nanoseconds.
func (h *Histogram) Add(ns int64) {
	h.counts[bucket(uint64(max(ns, 0)))]++
	h.total++
}

// Merge adds the counts of another histogram.
func (h *Histogram) Merge(other *Histogram) {
	for i, n := range other.counts {
		h.counts[i] += n
	}
	h.total += other.total
}

// bucket returns the index of the bucket for v. Each value below 16 has a bucket of its own. Larger values share a
// bucket if they have the same length in bits and the same four leading bits: 16 and 17 are in bucket 16, 18 and 19 in
// bucket 17, and 32 to 35 in bucket 24.
func bucket(v uint64) int {
	if v < 16 {
		return int(v)
	}
	shift := bits.Len64(v) - 4
	leadingBits := int(v >> shift) // from 8 to 15
	return shift*8 + leadingBits
}

// upperBound returns the largest value of a bucket.
func upperBound(b int) uint64 {
	if b < 16 { // these buckets have one value each
		return uint64(b)
	}
	leadingBits := 8 + b%8 // b is shift*8 + leadingBits, and leadingBits is from 8 to 15
	shift := (b - leadingBits) / 8
	startOfNextBucket := uint64(leadingBits+1) << shift
	return startOfNextBucket - 1
}

// Total returns the number of durations.
func (h *Histogram) Total() int { return h.total }

// Quantile returns a quantile in milliseconds, such as the median for 0.5. It returns 0 when there are no values.
func (h *Histogram) Quantile(q float64) float64 {
	rank := max(1, int(q*float64(h.total))) // the quantile is the rank-th smallest value
	seen := 0
	for b, n := range h.counts {
		if seen += n; seen >= rank {
			return float64(upperBound(b)) / 1e6
		}
	}
	return 0
}
