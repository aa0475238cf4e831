// Package raw finds the GPS position in TIFF files and in cameras' raw photos. Nothing else is removed, and no byte moves,
// because a raw photo can't be developed without its maker's private data, which has offsets that only the maker knows.
//
// A position has one of two forms:
//
//   - A GPS directory in a TIFF structure. It becomes an empty directory, and its values become zeros.
//   - A property in an XMP packet. It becomes spaces, so that the XML stays valid.
//
// TIFF, BigTIFF, DNG, CR2, NEF, ARW, PEF, ORF, RW2 and SRW files are TIFF structures. They contain further ones, as do CR3, RAF,
// MRW and X3F files: above all the EXIF data of JPEG previews.
//
// # Concurrency
//
// Scan blocks on its file. It needs under 1 MB for a camera's file, and about 60 MB at its limits.
//
// # Decisions
//
//   - Scan finds embedded structures and packets by their signatures, because every maker puts previews elsewhere, often in
//     undocumented maker notes. That costs one pass over the whole file. A signature has at least 64 fixed bits, which pixels
//     practically never have by chance.
//   - Damage is no error. Scan blanks what it finds, and reports that it may have missed a position.
//   - The coordinates of a GeoTIFF stay, because they say what a map shows. So do the names of places.
package raw
