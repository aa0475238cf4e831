// Package boundedjsontest measures what a decoder allocates for requests whose lists are as long as they can be.
//
// # Concurrency
//
// It counts the allocations of the whole process, so its callers must not be parallel tests.
package boundedjsontest
