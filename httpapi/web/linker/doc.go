// Package linker turns the built web client and the locale files into the files that browsers load.
//
// The scripts in dist/modules have stable names, and import each other as "~NAME". The linker gives each a URL with a hash
// of its content, and writes an import map into the page. So a changed script changes no other file, and a page only ever
// loads the files of its own version.
//
// dist/ has no texts, only the keys that each script reads. For each language, the linker writes a module with the texts of
// the first screen, and one for each script that loads on demand and needs more.
//
// # Concurrency
//
// The package has no state.
package linker
