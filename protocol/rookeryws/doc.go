// Package rookeryws encodes and decodes the native websocket protocol, versions 1 and 2. deploy/docs/native-protocol.md is its
// manual, which the tests of this package compare with the code.
//
// # Concurrency
//
// All functions are pure. Request.D shares memory with the decoded frame, so copy it if it
// must outlive the frame. The package keeps no sessions and reads no websocket frames.
//
// # Decisions
//
//   - "n" is the first member of an event. The rest is the same for every receiver and is encoded
//     once, see AppendEventHead and AppendEventTail.
//   - Version 2 compresses the frames of version 1, each by itself, with a fixed dictionary. Leaving out default values would save
//     less, because IDs and text alone exceed the compressed size, and clients would need the types of each server release.
//   - Decoding is strict about known members and ignores unknown ones, so that clients may be newer than the server.
package rookeryws
