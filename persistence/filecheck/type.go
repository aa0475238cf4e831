package filecheck

import (
	"bytes"
	"slices"
	"strings"

	"github.com/gabriel-vasile/mimetype"

	"github.com/rookery-chat/rookery/persistence/filecheck/raw"
	"github.com/rookery-chat/rookery/protocol"
)

// sniffLength is how many bytes at the beginning of a file are used to detect its type. The code calls these bytes
// head. Package mimetype reads no more than this.
const sniffLength = 3072

// confirmingTypes maps a type that a client declares to the detected types that confirm it. Package mimetype detects the
// type from the content. An entry also includes the types that mimetype derives from it, such as office documents from
// application/zip. If a declared type is missing here, the content cannot confirm it.
var confirmingTypes = map[string][]string{
	"image/jpeg": {"image/jpeg"}, "image/png": {"image/png"}, "image/gif": {"image/gif"}, "image/bmp": {"image/bmp"},
	"image/webp": {"image/webp"}, "image/svg+xml": {"image/svg+xml"},

	"video/mp4": {"video/mp4", "video/quicktime"}, "video/quicktime": {"video/mp4", "video/quicktime"}, "video/3gpp": {"video/mp4"},
	"video/webm": {"video/webm", "video/matroska"}, "video/x-matroska": {"video/webm", "video/matroska"},
	"video/ogg": {"application/ogg"}, "video/x-msvideo": {"video/x-msvideo"},

	"audio/mpeg": {"audio/mpeg"}, "audio/wav": {"audio/wav"}, "audio/ogg": {"application/ogg"}, "audio/flac": {"audio/flac"},
	"audio/webm": {"video/webm", "video/matroska"}, "audio/aac": {"audio/aac", "video/mp4"}, "audio/mp4": {"video/mp4", "video/quicktime"},

	"application/pdf": {"application/pdf"},
	// Encrypted Office documents are OLE containers. RTF files are often declared as Word, and CSV files as Excel.
	"application/msword":            {"application/x-ole-storage", "text/rtf", "application/zip"},
	"application/vnd.ms-powerpoint": {"application/x-ole-storage", "application/zip"},
	"application/vnd.ms-excel":      {"application/x-ole-storage", "text/plain", "application/zip"},
	"application/vnd.openxmlformats-officedocument.wordprocessingml.document":   {"application/zip", "application/x-ole-storage"},
	"application/vnd.openxmlformats-officedocument.spreadsheetml.sheet":         {"application/zip", "application/x-ole-storage"},
	"application/vnd.openxmlformats-officedocument.presentationml.presentation": {"application/zip", "application/x-ole-storage"},

	"text/plain": {"text/plain"}, "text/csv": {"text/plain"},

	"application/zip": {"application/zip"}, "application/x-zip-compressed": {"application/zip"},
	"application/vnd.rar": {"application/vnd.rar"}, "application/x-rar-compressed": {"application/vnd.rar"},
	"application/x-rar": {"application/vnd.rar"}, "application/rar": {"application/vnd.rar"},
	"application/x-7z-compressed": {"application/x-7z-compressed"}, "application/gzip": {"application/gzip"},
	"application/x-gzip": {"application/gzip"}, "application/x-tar": {"application/x-tar"},
	"application/x-bzip": {"application/x-bzip2"}, "application/x-bzip2": {"application/x-bzip2"},
}

// aliases maps other names of a type to the name that is stored. Browsers declare some of these names, and package
// mimetype returns others.
var aliases = map[string]string{
	"image/jpg": "image/jpeg", "image/pjpeg": "image/jpeg", "image/x-png": "image/png", "image/apng": "image/png",
	"image/vnd.mozilla.apng": "image/png", "image/x-ms-bmp": "image/bmp", "image/x-bmp": "image/bmp",

	"video/x-m4v": "video/mp4", "video/matroska": "video/x-matroska", "video/avi": "video/x-msvideo", "video/msvideo": "video/x-msvideo",

	"audio/x-m4a": "audio/mp4", "audio/m4a": "audio/mp4", "audio/3gpp": "audio/mp4", "audio/x-flac": "audio/flac",
	"audio/x-wav": "audio/wav", "audio/wave": "audio/wav", "audio/vnd.wave": "audio/wav", "audio/x-pn-wav": "audio/wav",
	"audio/mp3": "audio/mpeg", "audio/x-mp3": "audio/mpeg", "audio/x-mpeg": "audio/mpeg", "audio/x-aac": "audio/aac",
	"audio/opus": "audio/ogg", "audio/x-matroska": "audio/webm",

	"application/x-pdf": "application/pdf",
}

// canonicalType returns the name under which a type is stored.
func canonicalType(mimeType string) string {
	if name, ok := aliases[mimeType]; ok {
		return name
	}
	return mimeType
}

// declaredType returns the type that a client declares for a file, in the Content-Type header of the file's part of
// a multipart upload. It returns "" if the type is missing or malformed, and ignores parameters such as charset.
func declaredType(header string) string {
	name, _, _ := strings.Cut(header, ";")
	name = strings.ToLower(strings.TrimSpace(name))
	if isWellFormed := isWellFormedType(name); !isWellFormed {
		return ""
	}
	return canonicalType(name)
}

// detectType detects the type of a file by its beginning, head. Text is recognized as text even if its first letters
// are the signature of another type, such as "MZ" or "BM". PDF is the exception, because a real PDF can consist of text
// only.
func detectType(head []byte) *mimetype.MIME {
	detected := mimetype.Detect(head)
	if !isText(detected) && !detected.Is("application/pdf") && !hasBinaryBytes(head) {
		return mimetype.Lookup("text/plain")
	}
	return detected
}

// detectedTypeName returns the canonical name of the type that detectType detects. For unrecognized content that is
// protocol.TypeUnknown: application/octet-stream.
func detectedTypeName(head []byte) string {
	name, _, _ := strings.Cut(detectType(head).String(), ";")
	return canonicalType(name)
}

// isDerivedFrom reports whether m is one of baseTypes or derived from one of them, as text/html is from text/plain.
func isDerivedFrom(m *mimetype.MIME, baseTypes []string) bool {
	for ; m != nil; m = m.Parent() {
		if slices.ContainsFunc(baseTypes, m.Is) {
			return true
		}
	}
	return false
}

func isText(m *mimetype.MIME) bool { return isDerivedFrom(m, []string{"text/plain"}) }

// storedType returns the type with which a file is stored: the declared or the detected one. Clients use this type to
// decide how to show the file. For pictures, videos and sounds that browsers cannot show, storedType returns
// protocol.TypeUnknown, so that clients show a link and not a broken picture.
func storedType(declared string, head []byte) string {
	chosen := detectedTypeName(head)
	if isDeclaredTypeBetter(declared, chosen, head) {
		chosen = declared
	}
	sentAs, _ := protocol.SentType(chosen) // the Content-Type of a download: chosen if it is supported, else TypeUnknown
	// A CR3 photo is detected as an MP4 video.
	if isMedia(chosen) && (sentAs != chosen || raw.NeedsScan(head)) {
		return protocol.TypeUnknown
	}
	return chosen
}

// isDeclaredTypeBetter reports whether the declared type describes a file better than the detected one.
// Browsers derive the declared type from the file extension, which may be wrong. But the declared type can be more
// specific than the detected one, because many formats are text or ZIP archives.
func isDeclaredTypeBetter(declared, detected string, head []byte) bool {
	switch {
	case declared == "":
		return false
	case declared == protocol.TypeUnknown: // a browser declares this for a file such as game.sav
		// If the content looks like text, keep the type unknown, so that browsers save the file.
		return strings.HasPrefix(detected, "text/")
	case confirmingTypes[declared] != nil: // such as report.docx, whose content may look like any ZIP archive
		return matchesContent(declared, head)
	default: // such as notes.md: the content cannot confirm the declared type
		claimsToBeMedia := isMedia(declared)
		browsersCanShowContent := protocol.IsShownType(detected) // such as a picture, which a wrong type must not hide
		return !claimsToBeMedia && !browsersCanShowContent
	}
}

// isMedia reports whether a type is that of a picture, a video or a sound.
func isMedia(mimeType string) bool {
	main, _, _ := strings.Cut(mimeType, "/")
	return main == "image" || main == "video" || main == "audio"
}

// matchesContent reports whether a declared type fits the content of a file. The type must be a key of confirmingTypes.
//
// Package mimetype does not recognize some valid files: logs with control characters, text in some encodings, and some
// recordings of sound or video. So unrecognized content usually matches. This is safe, because the server forbids
// browsers to detect types themselves (nosniff). Only pictures and MP3 files must always be recognizable.
func matchesContent(declared string, head []byte) bool {
	accepted := confirmingTypes[declared]
	detected := mimetype.Detect(head)
	isDetectedPicture := strings.HasPrefix(detected.String(), "image/")
	isDeclaredPicture := strings.HasPrefix(declared, "image/")
	isDeclaredVideoOrAudio := isMedia(declared) && !isDeclaredPicture
	if isDetectedPicture && isDeclaredVideoOrAudio {
		return false // a HEIC picture would otherwise pass as a video, because mimetype derives HEIC from MP4
	}
	if isDerivedFrom(detected, accepted) {
		return true
	}
	if slices.Contains(accepted, "text/plain") && !hasBinaryBytes(head) {
		return true // text that mimetype takes for another type, see detectType
	}
	switch declared {
	case "image/svg+xml": // mimetype misses the <svg> element after a long comment
		return isText(detected) && bytes.Contains(head, []byte("<svg"))
	case "audio/mpeg": // begins with an ID3 tag, or with a frame, whose first 11 bits are 1
		startsWithFrame := len(head) > 1 && head[0] == 0xff && head[1]&0xe0 == 0xe0
		return bytes.HasPrefix(head, []byte("ID3")) || startsWithFrame
	default:
		return !isDeclaredPicture && detected.Is(protocol.TypeUnknown)
	}
}

// hasBinaryBytes reports whether there are bytes that text never contains (WHATWG MIME Sniffing, 3).
func hasBinaryBytes(head []byte) bool {
	const escape = 0x1b // switches the character set in some encodings
	return slices.ContainsFunc(head, func(c byte) bool {
		return c < ' ' && !slices.Contains([]byte{'\t', '\n', '\f', '\r', escape}, c)
	})
}
