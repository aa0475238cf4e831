package picture

import "encoding/binary"

// exifHeader comes before EXIF in a JPEG segment.
var exifHeader = []byte("Exif\x00\x00")

// orientationTag is the tag of the orientation in EXIF. Its value is 1 for an upright picture, 2 to
// 4 for one that is mirrored or upside down, and 5 to 8 for one that lies on its side.
const orientationTag = 0x0112

// Values of the orientation.
const (
	upright       = 1
	firstSideways = 5 // this and all higher values: the picture lies on its side
	lastSideways  = 8
)

// Types of a value in EXIF.
const (
	exifShort = 3 // 2 bytes
	exifLong  = 4 // 4 bytes
)

// readOrientation returns the orientation in a block of EXIF data, which has the format of a TIFF file. It returns 0 if
// there is none or the block is malformed.
func readOrientation(tiff []byte) byte {
	if len(tiff) < 8 {
		return 0
	}
	var order binary.ByteOrder
	switch string(tiff[:4]) { // the byte order and a signature
	case "II*\x00":
		order = binary.LittleEndian
	case "MM\x00*":
		order = binary.BigEndian
	default:
		return 0
	}
	// The header ends with the offset of a directory, which consists of the number of entries and then the entries.
	const countSize = 2
	directoryOffset := int64(order.Uint32(tiff[4:]))
	if directoryOffset+countSize > int64(len(tiff)) {
		return 0
	}
	entryCount := order.Uint16(tiff[directoryOffset:])
	entries := tiff[directoryOffset+countSize:]
	const entrySize = 12 // tag and type with 2 bytes each, number of values and value with 4 bytes each
	for range entryCount {
		if len(entries) < entrySize {
			return 0
		}
		tag, valueType, value := order.Uint16(entries[0:2]), order.Uint16(entries[2:4]), entries[8:12]
		entries = entries[entrySize:]
		if tag != orientationTag {
			continue
		}
		var orientation uint32
		switch valueType {
		case exifShort:
			orientation = uint32(order.Uint16(value))
		case exifLong:
			orientation = order.Uint32(value)
		}
		if orientation >= upright && orientation <= lastSideways {
			return byte(orientation)
		}
		return 0
	}
	return 0
}

// orientationEXIF returns a block of EXIF data that contains only an orientation.
func orientationEXIF(orientation byte) []byte {
	return []byte{
		'M', 'M', 0, '*', // big-endian, and the signature
		0, 0, 0, 8, // offset of the directory
		0, 1, // number of entries
		orientationTag >> 8, orientationTag & 0xff, // tag of the only entry
		0, exifShort, // type of its value
		0, 0, 0, 1, // number of values
		0, orientation, 0, 0, // the value, padded to 4 bytes
		0, 0, 0, 0, // no other directory
	}
}

// orientationToKeep reads the orientation from a block of EXIF, and returns it if the stripped picture needs it. It
// returns 0 if there is none, if the picture is upright, or if an earlier block had one: only the first counts.
func (r *Reader) orientationToKeep(tiff []byte) byte {
	orientation := readOrientation(tiff)
	if orientation == 0 || r.hasOrientation {
		return 0
	}
	r.hasOrientation = true
	if orientation == upright {
		return 0
	}
	return orientation
}
