// Package declared lists the SQL texts of persistence and importdb, so that tests can check them against the schema.
//
// # Concurrency
//
// Call Query only to initialize a package variable. Afterwards the list is only read.
package declared
