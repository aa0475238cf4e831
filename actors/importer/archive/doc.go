// Package archive reads exports for the sources of package importer: zip files, folders and single files, and the JSON in them.
//
// An export may come from anybody, and it may be damaged. So the package opens nothing outside of it, limits every
// size, and reports a bad file while the other files stay readable. Memory use depends on the number
// of files, not on their sizes: Elements and Lines return one value at a time.
//
// Ordinary variants of an export work: names that differ in case or in Unicode normalisation, the files
// that macOS and Windows add, and texts in UTF-8 or UTF-16 with a byte order mark.
//
// # Concurrency
//
// An Archive is safe for concurrent use, everything else is not.
package archive
