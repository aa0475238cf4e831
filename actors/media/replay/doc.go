// Package replay records a screen share into a rolling buffer, from which clips are cut.
//
// Start returns a Participant, which joins the room of a call as a hidden participant. It writes H.264 and Opus unchanged into
// segments of a few seconds. That costs little processor time, but other codecs are refused with a CodecError, and a new
// segment must wait for a key frame (a frame that can be decoded on its own), which the Participant requests from the sender.
//
// StartEgress uses LiveKit Egress, a recording server that some operators run next to LiveKit. It re-encodes, so it accepts
// any codec, but needs about two cores per recording. The type Egress imports the MPEG-TS segments that this server writes.
//
// Both fill a Buffer: the directory of a recording with its segments, its HLS playlist and its clips. Recover opens the
// Buffer of a process that has ended. A viewer is the recorded user, who looks at the recording to select a clip.
//
// # Concurrency
//
// A Participant, an Egress and a Buffer are safe for concurrent use. A Participant has a goroutine for each track and one that
// writes segments and calls the callback of Start, which therefore must not block. If the disk falls behind by some
// segments, the recording fails, so that memory is bounded.
//
// # The time of a recording
//
// A position is a time since the start of the recording, and a timestamp is a time of the sender's RTP clock, often extended
// to 64 bits. Times "in VideoRate" (ticks) count in 1/90000 s, times "in AudioRate" in 1/48000 s. A muted track sends no frames,
// and players stop at gaps, so positions do not count pauses. The first segment after a pause is marked (EXT-X-DISCONTINUITY)
// and has its wall-clock time. When frames are lost, the last good frame is shown until the next key frame.
//
// # Files
//
// A file gets its final name only when it is complete. An initialisation segment holds the codec parameters (for H.264, the
// parameter sets SPS and PPS) and has the number of the first segment that uses it: with init-1 and init-5, segments 1 to 4
// use init-1. So Recover needs only the directory. The file index.json adds when segments began and where pauses were.
package replay
