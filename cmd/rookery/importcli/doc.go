// Package importcli is what the command rookery import prints: the plan, the progress, and the result or the preview of an
// import. Package importer does the work.
//
// # Concurrency
//
// A Command runs on the goroutine of its caller, and is not safe for concurrent use.
package importcli
