// Package web serves the web client to browsers: the built-in one, or another one from a directory.
//
// The sources of the built-in client are in client/. `make web` bundles them into the files in dist/,
// which are part of the server's binary. Package linker adds the texts and the hashes in the URLs: on the first request for
// the built-in client, and at the start for a copy of dist/.
//
// A web client is a single page, index.html. Its scripts read the URL to decide what to show, such as a channel. So
// package httpapi serves this page for every path that is neither a file nor part of the API.
//
// # Concurrency
//
// Handlers may run at the same time. A file of the built-in client is decompressed or compressed with gzip only once, on the
// first request that needs it. Requests for other files don't wait for that. The page is compressed for each request.
//
// # Decisions
//
//   - The built-in client gets a strict Content-Security-Policy: no inline styles, only the page's own inline scripts, and
//     connections only to this server and to the media server. Other clients get none, because they may need more.
//   - Scripts and styles in dist/ are stored only in the Brotli format, as NAME.br, and sent as they are. Browsers
//     accept Brotli only from HTTPS and localhost; other clients get gzip or the plain file. A directory may have such files
//     too, so that a changed copy of dist/ works, which the notice of the library LAME promises.
//   - Browsers may cache files in assets/ of the built-in client forever, because their names contain a
//     hash of the content. Browsers must revalidate every other file before they use it.
//   - Texts are compressed with gzip, because Brotli's best level is too slow to run in the server.
package web
