// Package video removes metadata from videos, above all the position at which they were recorded. It decodes nothing and
// only overwrites bytes, so a file keeps its size and its indexes stay valid.
//
// There are two steps:
//
//   - Scan reads the structure of an MP4, QuickTime, Matroska or AVI file and returns a mask: the bytes to overwrite. It must
//     seek, because cameras write the index last, and only the index distinguishes frames from a GPS log.
//   - Filter reads every byte once, and overwrites the metadata inside frames. A transport stream needs only this step.
//
// # Concurrency
//
// A reader is for one goroutine. Scan needs a few MB for a camera's file, but about
// 150 MB at its limits, so callers must limit how many scans run at once.
//
// # Decisions
//
//   - Every maker has its own place for the position. So in MP4 and AVI, only what is known to be harmless stays.
//   - Drones and dash cams write their GPS log as subtitles. So a text track in MP4 stays only if all of it is plain text without
//     a position. Chapters and common tags are searched for positions too, and covers for EXIF and XMP.
//   - Damage is no error, because players tolerate much of it. If frames can't be located, the data around them stays.
package video
