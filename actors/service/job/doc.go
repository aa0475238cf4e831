// Package job has the background jobs that need actors, such as deleting expired messages. A job finds its work in
// Postgres, and asks the actors to make the changes, so that their state stays current and clients receive events.
//
// Package persistence/jobs runs Worker.Tasks on one node of the cluster. It calls a job's function until
// that reports no more work. It also has the jobs that need only Postgres or the storage of files.
//
// # Concurrency
//
// Jobs run on their own goroutines and may wait for Postgres and actors. A step can run twice, also on two nodes at the
// same time, so it must be safe to repeat.
package job
