// Package discord defines the wire format of Discord's bot API: its JSON objects, IDs, permission bits, error codes and text
// syntax. Package translate converts between these and our values.
//
// An object that the server sends has every field that Discord documents as required, because some libraries decode
// strictly. Its lists have the type List, so they are never null. Requests are decoded leniently: unknown fields are
// ignored, and IDs, numbers and booleans may come in each of the forms that libraries send.
//
// # Concurrency
//
// The package has no state and does no I/O.
//
// # Reasons
//
//   - The ID of a message is computed from its time and seq, so the largest table needs no column or index for it. Two
//     messages of different channels in the same millisecond get the same ID once in 4.2 million such pairs.
//   - All other IDs are rows of a table, because UUIDs can't be shortened, and imports keep the IDs that Discord gave them.
//   - Libraries compute permissions themselves, and bots refuse to act without a bit. So a permission also shows the bits
//     that Discord requires for the same thing. The server decides by its own permissions alone.
package discord
