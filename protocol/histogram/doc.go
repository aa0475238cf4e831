// Package histogram counts values, such as the time of each commit, in a few buckets. The counts show how many
// values were large, which an average would hide.
//
// # Concurrency
//
// A Histogram may be used from any goroutine. Observe costs two atomic additions and allocates nothing.
//
// # Reasons
//
// This package has no dependencies, so that the packages that measure need not import Prometheus. A Snapshot is plain
// data, because nodes send each other their counts.
package histogram
