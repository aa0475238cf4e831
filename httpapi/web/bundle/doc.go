// Command bundle builds the web client with esbuild. It writes the types of the protocol to client/wire/types.ts, and
// the files that browsers load to dist/. `make web` runs it.
//
// Its output is committed, so that `go install` can build a server with the client. The test of this
// package builds the client again and compares the result.
//
// esbuild turns TypeScript modules and styles into few files, but checks no types. `make check` runs the TypeScript
// compiler and a linter, and compares the APIs and styles that the client uses with client/browsers.json.
//
// # Decisions
//
//   - The names of scripts and styles contain a hash of the content, so browsers may cache them forever.
//     A page that was loaded before an update might import a script that no longer exists. The page then reloads.
//   - The texts of a language are one file, which client/boot.ts loads before the other scripts run. So no module needs
//     a top-level await, which Safari gets wrong and the build refuses.
//   - The scripts that the first page needs are a few files, and all styles are one file, because many small
//     files are larger in total and load more slowly.
//   - Styles and icons that the first page does not import are "late": they load with the scripts that use them.
package main
