package protocol

import (
	"slices"
	"strings"
)

// TypeUnknown is the media type of unknown content. Browsers save such files instead of showing them.
const TypeUnknown = "application/octet-stream"

// shownTypes are media types that browsers can show and that cannot contain scripts.
var shownTypes = []string{
	"image/jpeg", "image/jpg", "image/png", "image/gif", "image/webp", "image/avif", "image/bmp",
	"video/mp4", "video/webm", "video/ogg", "video/quicktime", "video/x-msvideo", "video/x-matroska", "video/3gpp",
	"audio/mpeg", "audio/wav", "audio/ogg", "audio/webm", "audio/aac", "audio/mp4", "audio/flac",
	"application/pdf",
}

// IsShownType reports whether browsers can safely display files of a media type.
func IsShownType(mimeType string) bool { return slices.Contains(shownTypes, mimeType) }

// documentTypes are the media types of PDF and office files.
var documentTypes = []string{
	"application/pdf", "application/msword", "application/vnd.ms-excel", "application/vnd.ms-powerpoint",
	"application/vnd.openxmlformats-officedocument.wordprocessingml.document",
	"application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
	"application/vnd.openxmlformats-officedocument.presentationml.presentation",
}

// harmlessTypes are further media types that cannot run scripts in a browser. Browsers save most of these files.
var harmlessTypes = append([]string{
	"text/plain", "text/csv",
	"application/zip", "application/x-zip-compressed", "application/vnd.rar", "application/x-rar-compressed",
	"application/x-rar", "application/rar", "application/x-7z-compressed", "application/x-compressed",
	"application/gzip", "application/x-gzip", "application/x-tar", "application/x-bzip", "application/x-bzip2",
}, documentTypes...)

// SentType returns the media type with which the server sends a stored file, and whether a browser is allowed to
// display the file instead of saving it. A type that can contain scripts becomes TypeUnknown, so that an uploaded web
// page cannot run scripts with the rights of the web client.
func SentType(stored string) (sent string, inline bool) {
	switch {
	case stored == "image/svg+xml": // can run scripts when it is opened as a page, but not inside of an <img> element
		return stored, false
	case IsShownType(stored), slices.Contains(harmlessTypes, stored):
		return stored, true // a browser still saves a file that it cannot display, such as a zip file
	default:
		return TypeUnknown, false
	}
}

// FileTypeOf returns the category of a media type, which clients get in the field fileType.
func FileTypeOf(mimeType string) string {
	switch kind, _, _ := strings.Cut(mimeType, "/"); {
	case kind == "image":
		return "IMAGE"
	case kind == "video":
		return "VIDEO"
	case kind == "audio":
		return "AUDIO"
	case kind == "text", slices.Contains(documentTypes, mimeType):
		return "DOCUMENT"
	default:
		return "OTHER"
	}
}
