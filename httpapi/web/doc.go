// Package web serves the web client to browsers: the built-in one, or another one from a directory.
//
// The sources of the built-in client are in client/. `make web` bundles them into the files in dist/,
// which are part of the server's binary.
//
// A web client is a single page, index.html. Its scripts read the URL to decide what to show, such as a channel. So
// package httpapi serves this page for every path that is neither a file nor part of the API.
//
// # Concurrency
//
// Handlers may run at the same time. Each file except the page is compressed once, on the first request that accepts gzip.
// Requests for other files don't wait for that.
//
// # Decisions
//
//   - The built-in client gets a strict Content-Security-Policy: no inline scripts or styles, and connections only to
//     this server and to the media server. Other clients get none, because they may need more.
//   - Browsers may cache files in assets/ of the built-in client forever, because their names contain a
//     hash of the content. Browsers must revalidate every other file before they use it.
package web
