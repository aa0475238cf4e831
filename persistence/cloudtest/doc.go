// Package cloudtest runs emulators of cloud storage for "make soak": Azurite for Azure, and fake-gcs-server for
// Google Cloud. Their versions are pinned in persistence/testdata. For S3, see package s3test.
//
// # Concurrency
//
// An emulator belongs to one test. The test cannot be parallel, because it gets environment variables.
package cloudtest
