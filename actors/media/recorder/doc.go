// Package recorder manages the recordings of screen shares on a node, and cuts clips from them.
//
// Each node has one Recorder. It starts and stops recordings, which are written by package replay or by LiveKit Egress (a
// separate server). It reports to the user's actor (package recording) when a recording is ready or has ended. It also
// serves segments, and cuts parts out of recordings: a download is sent to the user, a clip is stored, and a snapshot is
// kept for a preview. Actors and the HTTP server call the Recorder of their own node, which forwards each request to the
// node that has the recording.
//
// Messages and log lines call the id of a recording its session, and package persistence calls its row a Replay.
//
// A Recorder does not check permissions. Its callers have done so.
//
// # Concurrency
//
// A Recorder is safe for concurrent use. It is not a virtual actor, because it belongs to the disk of
// a node and not to an identity. Its requests wait for disks, Postgres and media servers, so each
// runs on a goroutine of its own. At most maxRequests run at a time; further requests are refused.
//
// # Cleaning up
//
// A recording's row is inserted before its directory is created. So a directory without an active row is garbage. Recover
// deletes such directories when a process starts, and Expire makes every node delete them each minute (a sweep).
package recorder
