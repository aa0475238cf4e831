// Package gif searches GIFs at a provider and passes its small images through, so that clients never contact the provider.
// A GIF is sent as a message with its URL, and package preview then stores it like any linked image.
//
// The provider must speak version 2 of Tenor's API, as KLIPY does. Tenor itself has closed its API, and GIPHY's
// documentation forbids proxies.
//
// # Concurrency
//
// Any goroutine may call the methods of Provider. They block for one request to the provider.
//
// # Decisions
//
//   - The API key is part of each request's URL, so no error or log entry contains that URL or the provider's answer.
//   - The URL of an image is signed instead of needing a login, because the desktop app of Semaphore Chat sends none for
//     images. The signature also keeps the server from being an open proxy.
package gif
