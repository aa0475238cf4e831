// Package media connects calls with the media servers that carry their voice and video.
//
// A media server is a LiveKit server. Either each node runs its own (package sfu), which stays idle until the first call, or
// all nodes use an external one that the operator runs. Each call is a room on one of these servers, and a participant is a
// user's connection to the room. The type Servers finds the server of a room, for four kinds of callers:
//
//   - actors of package voiceroom list, remove and mute participants (voiceroom.Media)
//   - package service signs the tokens with which clients join rooms (service.Voice)
//   - package botvoice joins rooms in the name of bots (botvoice.Calls)
//   - the HTTP server forwards the signalling (the messages with which browsers and LiveKit set up a call), and accepts
//     LiveKit's reports (webhook requests) about participants who join or leave
//
// A node without a media server gives its calls to nodes that have one (placement.go).
//
// The packages below record screen shares: recorder manages the recordings of a node, and replay writes them.
//
// # Concurrency
//
// A Servers is safe for concurrent use after Join. Before Start it reports that no media server is configured.
package media
