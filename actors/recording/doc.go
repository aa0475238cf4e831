// Package recording contains the actor that owns a user's recording. While a user shares the screen in a call, a
// recorder can keep the last minutes, from which the user makes clips. A user has at most one recording.
//
// The actor checks that the recording is allowed, and makes a recorder start and stop it. It notifies the user's devices when
// the first segment (a few seconds of video) is ready and when the recording ends. The recording's row (persistence.Replay) is
// in Postgres, and its segments are on the disk of the node that records.
//
// # A recording
//
//  1. The client asks the channel, which checks the user's rights and sends BeginReplay.
//  2. The actor checks the user's storage quota and waits until the user is in the call. It asks the voice room: the
//     actor of the call, which also knows the node whose media server transmits it.
//  3. It ends the user's earlier recording, inserts a row, and makes the recorder of that node start.
//  4. The recording ends when the user stops it, leaves the call or stops sharing. It also ends at a time limit, or on failure.
//
// # Concurrency
//
// All handlers are turn.Structural, so only one runs at a time for each user. A recorder's report therefore waits until the
// handler that starts it is done.
//
// # What it does not do
//
// It does not read segments. Package service finds the node in the recording's row and reads them from it. Clips are
// also made without this actor, because a clip can take a minute, and a request to stop must not wait that long.
//
// # Decisions
//
//   - Users record only themselves: the voice room and the recorder check the user of the call and of the tracks.
//   - The node of the media server records, so that media are not sent through the network twice. If that node fails, its
//     files stay on its disk. The recording stays active until it is 20 minutes old, in case the node returns.
//   - LiveKit Egress may record instead (--replay-mode egress). All nodes share the directory of its files. One node
//     imports them, and regularly asks Egress whether the recording has ended. If that node fails, another takes over.
//   - Clients give the times of a clip as their player shows them, relative to the start of the playlist that the
//     server last sent them. So the server remembers that start.
package recording
