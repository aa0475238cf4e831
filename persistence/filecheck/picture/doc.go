// Package picture removes metadata from pictures: where, when and by whom they were taken, with which device, and small
// copies that may show what was cropped later. EXIF and XMP are formats of metadata. The package also measures pictures
// and videos, and scales pictures.
//
// Strip supports JPEG, PNG, WebP and GIF, and StripHEIF HEIC and AVIF. They decode nothing, so the visible picture stays exactly the
// same. Each format consists of parts with a length, which are called segments, chunks, blocks or boxes. Strip decides
// for each part whether it stays:
//
//	JPEG received   APP1 (EXIF: orientation, place, device)   DQT  SOF  SOS ...  EOI  other data
//	JPEG returned   APP1 (EXIF: orientation)                  DQT  SOF  SOS ...  EOI
//
// Each kind of part has a function, such as jpegSegment. It peeks at the input (Reader.in) and decides what Read returns
// next by setting these fields, which Read handles in this order:
//
//	out        new bytes
//	unchanged  how many bytes of the input to copy
//	zeroed     how many bytes of the input to replace by zeros
//	next       the function for the following part; if it is not set, the same function runs again
//
// To drop input, the function calls Reader.remove. The "index" of a HEIC or AVIF file is its box "meta".
//
// # Concurrency
//
// A Reader is for one goroutine. It reads forwards only and holds one part in memory, at most 64
// KiB, or the index of a HEIC or AVIF picture, at most 256 KiB.
//
// # Decisions
//
//   - The package is our own: others only read metadata, or encode the picture again, which reduces its quality.
//   - Only parts that are known to affect the visible picture stay, such as color profiles. Strip also
//     removes data after the end of the picture: phones store further pictures there, with metadata.
//   - The orientation stays, in a new EXIF block, because otherwise photos would be shown lying on their side.
//   - A WebP file begins with its length, and Strip returns the beginning before it has read the
//     metadata. So it overwrites metadata with zeros, which does not change the length.
//   - HEIC and AVIF have an index with the offset of every part, so StripHEIF overwrites metadata with zeros too.
//   - ConvertHEIC leaves HEVC to ffmpeg, a process whose memory and time can be limited. Linking libheif would put LGPL code
//     and a patented codec into the server. The container is read here, because older ffmpeg releases can't read it.
//   - Strip returns a truncated picture without an error. So the caller must check its header, for example with Size.
//   - Scale copies the color profile and leaves the conversion to the browser, so a wide gamut stays visible.
//   - Scale computes from the file's structure how much memory the decoder will need, because that differs tenfold between
//     variants of one format, and exhausted memory would end the process.
package picture
