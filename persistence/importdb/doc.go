// Package importdb has the SQL of imports, which copy the data of another chat server. Package importer decides what is
// copied.
//
//   - An Import stores rows and messages. The other server is its origin, and a run is one import, across any interruptions.
//     The table import_row lists every imported row, so that a later run adds nothing twice and restores nothing that was
//     deleted here, unless its whole community was purged: see renewal.go.
//   - A task is an import from the web client: its upload, its state, and the claim of the worker that carries it out.
//
// An export may be forged, so the statements refuse references to rows that no import has stored: see Logins.
//
// # Concurrency
//
// The functions are safe for concurrent use; an Import is not. Only one Import writes to a database at a time, because it
// holds an advisory lock. The server may run meanwhile: InsertMessages takes the leases of the places that it writes to.
package importdb
