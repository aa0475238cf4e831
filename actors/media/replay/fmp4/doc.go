// Package fmp4 is the file format of recordings: fragmented MP4 with H.264 and with Opus or AAC, and ordinary MP4 files
// that are cut from it. Nothing is encoded again.
//
// A recording consists of initialisation segments (Init) and media segments (WriteSegment, ReadSegmentIndex), which HLS
// players play. A Clip is an ordinary MP4 file of a part of a recording. As in RTP, times of video count in 1/90000 s
// ("in VideoRate") and times of audio in 1/48000 s ("in AudioRate"). Frames are stored in the order in which they are
// shown, because real-time senders never reorder them. A sample is a video frame or an audio packet. A key frame can be
// decoded without earlier frames. H.264 data consists of NAL units (its packets). The parameter sets, SPS and PPS, are the
// NAL units that configure the decoder. In a file, the codec configuration is called a sample description.
//
// Files consist of boxes: each has a size, a name such as moov, fields, and often inner boxes. The first box, ftyp or
// styp, names the standards that the file follows. github.com/abema/go-mp4 encodes and decodes most boxes, but not the
// long lists of samples, for which it is too slow. github.com/bluenviron/mediacommon also writes fragmented MP4, but
// it cannot write clips, which need a sample description for each frame size.
//
// # Concurrency
//
// Nothing here starts a goroutine. A value must not be used by two goroutines at a time.
//
// # Exact starts
//
// A clip starts at the frame that a user has chosen, which is seldom a key frame. So the file begins at the preceding key
// frame, and an edit list (a box that says which part to play) makes players start at the chosen frame. Audio begins 80 ms
// early, because Opus decoders need that long to converge, and is also cut by an edit list. If audio starts after the video,
// its edit list begins with a delay. Players that ignore edit lists show up to a few extra seconds.
package fmp4
