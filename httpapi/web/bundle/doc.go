// Command bundle builds the web client with esbuild. It writes the types, limits and dictionary of the protocol to
// client/sdk, the types of the texts to client/text/types.ts, and the files that browsers load to dist/.
// `make web` runs it.
//
// Its output is committed, so that `go install` can build a server with the client. The test of this
// package builds the client again and compares the result.
//
// esbuild turns TypeScript modules and styles into few files, but checks no types. `make check` runs the TypeScript
// compiler and a linter, and compares the APIs and styles that the client uses with client/browsers.json.
//
// # Decisions
//
//   - A small change must touch few files. So scripts are named after their sources, exports and CSS classes keep their names,
//     and each script is minified alone. That costs about 7 KB of a first visit. Package linker adds hashes and texts.
//   - A page that was loaded before an update might import a script that no longer exists. The page then reloads.
//   - The build finds the texts that each script reads in its bundled code, and they load before it runs. So none can be missing,
//     and no module needs a top-level await, which Safari gets wrong and the build refuses.
//   - Only screens and heavy libraries load on demand. browsertest/budget_test.go limits a first visit.
//   - dist/ has scripts and styles only in the Brotli format. gzip would miss the budget, and Brotli's best level is too slow
//     to run in the server. To read the files, write them to another folder with -out.
//   - All styles are one file, so their order does not depend on what the user has opened. client/styles.ts puts those
//     of the shared parts first.
package main
