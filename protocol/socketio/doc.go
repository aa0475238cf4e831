// Package socketio encodes and decodes the packets of Engine.IO 4 and Socket.IO 5 that the existing clients of
// Semaphore Chat use: text frames over websocket. It supports neither polling nor binary attachments. "The official
// client" and "the official server" are those of the Socket.IO project. This package is compatible with them.
//
// Example: a client sends the event "typingStart" and asks for an acknowledgement with id 7. The text frame is
//
//	427["typingStart",{"channelId":".."}]
//
// 4 is the type of the Engine.IO packet (message), 2 is the type of the Socket.IO packet in it (EVENT), and 7 is the id.
// Decode reads both layers at once, and the Append functions write both.
//
// With "connection state recovery", a client that reconnects receives the events that it missed. It
// sends the secret id of its session (pid) and the offset of the last event that it received.
//
// # Concurrency
//
// All functions are pure. A decoded packet shares memory with its frame: copy what must outlive the frame.
//
// # Decisions
//
//   - Decode refuses packets that the official client never sends to a server: ACK, CONNECT_ERROR,
//     binary packets, and events with more than one argument.
//   - Decode validates the JSON of the whole packet once, so callers can rely on the payload.
package socketio
