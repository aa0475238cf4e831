package protocol

import (
	"fmt"
	"slices"
	"strings"
)

const (
	kib = 1 << 10
	mib = 1 << 20

	// MaxUpload is the largest size of a file, in bytes, that any setting can allow.
	MaxUpload = 1 << 30
	// MaxFilename is the longest name of a file, in characters.
	MaxFilename = 255
	// MaxPixels is the largest picture, width times height: 12,000 x 8,000. Decoding more would take too much memory.
	MaxPixels = 96_000_000
)

// sizeLimit returns the largest size of a file, in bytes, for its media type.
func sizeLimit(mimeType string) int64 {
	switch kind, _, _ := strings.Cut(mimeType, "/"); kind {
	case "video":
		return 500 * mib
	case "image":
		return 25 * mib
	case "audio":
		return 50 * mib
	default:
		return 100 * mib
	}
}

// AttachmentCaps are the largest sizes of attachments, in bytes, by their media type.
type AttachmentCaps struct {
	ImageBytes    int64 `json:"imageBytes"`
	VideoBytes    int64 `json:"videoBytes"`
	AudioBytes    int64 `json:"audioBytes"`
	DocumentBytes int64 `json:"documentBytes"` // all other types
}

// AttachmentCapsUnder returns the largest attachments that the limit in the instance's settings allows.
func AttachmentCapsUnder(instanceLimit int64) AttachmentCaps {
	limit := func(kind string) int64 { return min(instanceLimit, sizeLimit(kind)) }
	return AttachmentCaps{
		ImageBytes: limit("image"), VideoBytes: limit("video"), AudioBytes: limit("audio"), DocumentBytes: limit("application"),
	}
}

// CheckFileType refuses files that are too large for their media type. Unless the file is an attachment, it also refuses
// unusual media types such as font/woff. The resource type says what the file is for, such as FileUserAvatar. Call
// CheckResourceLimits, too, for the limits of the resource type.
func CheckFileType(resourceType, mimeType string, size int64) error {
	if limit := sizeLimit(mimeType); size > limit {
		return unprocessable(ReasonFileTooLarge, "File too large (%.2fMB). Maximum allowed size for %s is %.2fMB",
			megabytes(size), mimeType, megabytes(limit)).With(ErrorDetails{MaxBytes: limit})
	}
	if resourceType == FileAttachment {
		return nil
	}
	for _, kind := range []string{"image", "video", "audio", "application", "text"} {
		if strings.HasPrefix(mimeType, kind) {
			return nil
		}
	}
	return unprocessable(ReasonFileTypeNotAllowed, "Validation failed (current file type is %s, "+
		"expected type is /^(image|video|audio|application|text)/)", mimeType)
}

// LargestFile returns the size of the largest file that the server accepts: a video, unless the limit in the instance's
// settings is lower.
func LargestFile(instanceLimit int64) int64 { return min(instanceLimit, sizeLimit("video")) }

// ErrFileTooLarge returns the error for an upload that is too large for any type of file.
func ErrFileTooLarge(instanceLimit int64) error {
	return exceedsLimit("File too large. Maximum allowed size is ", LargestFile(instanceLimit))
}

// CheckInstanceLimit checks the size of an upload against the limit in the instance's settings.
func CheckInstanceLimit(size, limit int64) error {
	if size <= limit {
		return nil
	}
	return exceedsLimit("File exceeds maximum size of ", limit)
}

func exceedsLimit(text string, limit int64) *Error {
	return &Error{
		Code: CodeFileTooLarge, Reason: ReasonFileTooLarge, Message: text + formatBytes(limit), Details: &ErrorDetails{MaxBytes: limit},
	}
}

// ErrQuota returns the error for an upload that exceeds the user's quota. remainingBytes is negative if the quota was
// reduced below what the user already stores.
func ErrQuota(remainingBytes int64) error {
	text := "Upload would exceed storage quota. " + formatBytes(max(remainingBytes, 0)) + " remaining"
	return &Error{Code: CodeFileTooLarge, Reason: ReasonStorageQuotaExceeded, Message: text}
}

// resourceRule says which files are allowed for a resource type.
type resourceRule struct {
	types       []string // allowed media types; nil: all
	maxSize     int64    // bytes; 0: only the limits of CheckFileType apply
	description string   // the rule in words, for error messages
}

var (
	pictureTypes = []string{"image/jpeg", "image/jpg", "image/png", "image/gif", "image/webp"}

	// resourceRules has the resource types that users can upload. Files of the other types are created by the server.
	resourceRules = map[string]resourceRule{
		FileUserAvatar:      {pictureTypes, 10 * mib, "Images only (JPEG, PNG, GIF, WebP), max 10MB"},
		FileUserBanner:      {pictureTypes, 10 * mib, "Images only (JPEG, PNG, GIF, WebP), max 10MB"},
		FileMessageAvatar:   {pictureTypes, 10 * mib, "Images only (JPEG, PNG, GIF, WebP), max 10MB"},
		FileEventCover:      {pictureTypes, 10 * mib, "Images only (JPEG, PNG, GIF, WebP), max 10MB"},
		FileCommunityAvatar: {pictureTypes, 25 * mib, "Images only (JPEG, PNG, GIF, WebP), max 25MB"},
		FileGroupAvatar:     {pictureTypes, 25 * mib, "Images only (JPEG, PNG, GIF, WebP), max 25MB"},
		FileCommunityBanner: {pictureTypes, 25 * mib, "Images only (JPEG, PNG, GIF, WebP), max 25MB"},
		FileEmoji: {[]string{"image/png", "image/gif", "image/webp"}, 256 * kib,
			"PNG, GIF, or WebP only, max 256KB, small square dimensions recommended"},
		FileSticker: {[]string{"image/png", "image/gif", "image/webp"}, MaxStickerBytes, "PNG, GIF, or WebP only, max 512KB"},
		FileSound: {[]string{"audio/mpeg", "audio/wav", "audio/ogg", "audio/webm", "audio/aac"}, MaxSoundBytes,
			"MP3, WAV, Ogg, WebM or AAC only, max 1MB and 30 seconds"},
		FileAttachment: {description: "Images (25MB), Videos (500MB), Documents/Archives (100MB), Audio (50MB)"},
	}
)

// CheckResourceLimits refuses files with a media type or size that the resource type does not allow.
func CheckResourceLimits(resourceType, mimeType string, size int64) error {
	r, ok := resourceRules[resourceType]
	if !ok {
		return unprocessable(ReasonUploadTargetNotAllowed, "Invalid resource type: %s", resourceType)
	}
	if r.types != nil && !slices.Contains(r.types, mimeType) {
		return ErrWrongFileType(resourceType)
	}
	if r.maxSize > 0 && size > r.maxSize {
		return unprocessable(ReasonFileTooLarge, "File too large (%.2fMB). Maximum allowed size is %.2fMB for %s",
			megabytes(size), megabytes(r.maxSize), resourceType).With(ErrorDetails{MaxBytes: r.maxSize})
	}
	return nil
}

// ErrWrongFileType returns the error for a file with the wrong media type.
func ErrWrongFileType(resourceType string) error {
	return unprocessable(ReasonFileTypeNotAllowed, "Invalid file type. %s", resourceRules[resourceType].description)
}

// ErrDamagedPicture is for a picture from which the server cannot remove metadata, such as where it was taken.
var ErrDamagedPicture = unprocessable(ReasonImageDamaged, "This picture is damaged, or built in an unusual way. Attach it in an archive instead")

// ErrTypeRefused returns the error for a media type that the server's configuration refuses.
func ErrTypeRefused(mimeType string) error {
	return unprocessable(ReasonFileTypeNotAllowed, "This server does not accept files of type %s", mimeType).
		With(ErrorDetails{MimeType: mimeType})
}

// CheckPixels refuses pictures larger than MaxPixels, and those with an unknown size.
func CheckPixels(width, height int) error {
	if width > 0 && height > 0 && int64(width)*int64(height) <= MaxPixels {
		return nil
	}
	return unprocessable(ReasonImageTooLarge, "Image too large (%d x %d pixels). Maximum allowed is %d megapixels",
		width, height, MaxPixels/1_000_000)
}

func unprocessable(reason Reason, format string, args ...any) *Error {
	return &Error{Code: CodeUnprocessable, Reason: reason, Message: fmt.Sprintf(format, args...)}
}

func megabytes(n int64) float64 { return float64(n) / mib }

// formatBytes formats a size for people, such as "1.5 MB".
func formatBytes(n int64) string {
	size, unit := float64(n), 0
	for size >= 1024 && unit < len(byteUnits)-1 {
		size /= 1024
		unit++
	}
	return fmt.Sprintf("%.1f %s", size, byteUnits[unit])
}

var byteUnits = []string{"B", "KB", "MB", "GB", "TB", "PB"}
