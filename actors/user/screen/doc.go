// Package screen puts together a client's first screen, the reply of start.get. It runs in a task of the user's actor.
//
//  1. The user's communities say from memory which channels the user finds and may read. The nodes name their newest messages.
//  2. Postgres supplies what is the user's own: unread counts, DMs, notifications and settings.
//  3. If Postgres knows of another membership, or lacks a message that would change a count, step 2 is repeated once with it.
//
// Nothing is cached here, so nothing can be outdated. Package service adds what only the client's node knows.
package screen
