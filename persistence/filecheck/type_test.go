package filecheck

import (
	"strconv"
	"strings"
	"testing"
)

// TestStoredType checks which files get the type of their content and which keep the declared one.
func TestStoredType(t *testing.T) {
	t.Parallel()
	const (
		unknown = "application/octet-stream"
		png     = "\x89PNG\r\n\x1a\n"
		webp    = "RIFF\x00\x00\x00\x00WEBPVP8 "
		mp4     = "\x00\x00\x00\x18ftypmp42\x00\x00\x00\x00"
		m4a     = "\x00\x00\x00\x18ftypM4A \x00\x00\x00\x00"
		heic    = "\x00\x00\x00\x18ftypheic\x00\x00\x00\x00"
		mkv     = "\x1a\x45\xdf\xa3\x93\x42\x82\x88matroska"
		program = "MZ\x90\x00\x03"
		docx    = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
	)
	for _, tt := range []struct{ declared, head, want string }{
		// Pictures get the type of their content.
		{"image/jpeg", webp, "image/webp"}, {"image/jpeg", png, "image/png"}, {"IMAGE/JPEG", "\xff\xd8\xff\xe0", "image/jpeg"},
		{"image/jpg", "\xff\xd8\xff\xe0", "image/jpeg"}, {"image/gif; x=y", "GIF89a", "image/gif"}, {"text/plain", png, "image/png"},
		{"application/x-foo", png, "image/png"}, {"", png, "image/png"}, {unknown, png, "image/png"}, {"jpg", png, "image/png"},
		{"image/svg+xml", "<?xml version='1.0'?><svg xmlns='x'></svg>", "image/svg+xml"},
		{"image/svg+xml", "<!--" + strings.Repeat("x", 2000) + "--><svg></svg>", "image/svg+xml"},
		// Pictures that browsers cannot show.
		{"image/heic", heic, unknown}, {"image/jpeg", heic, unknown}, {"", heic, unknown}, {"image/tiff", "II*\x00\x08\x00\x00\x00", unknown},
		{"image/x-canon-cr3", "\x00\x00\x00\x18ftypcrx \x00\x00\x00\x01crx isom", unknown},
		{"image/png", "\x00\x01\x02\x03\xff", unknown}, {"video/x-flv", "FLV\x01\x05\x00\x00\x00\x09", unknown},
		// Text that is declared as a picture or video.
		{"image/png", "<html><script>alert(1)</script></html>", "text/html"}, {"image/svg+xml", "<html></html>", "text/html"},
		{"video/mp4", "#EXTM3U\nhttp://127.0.0.1/", "text/plain"},
		// Sounds and videos.
		{"audio/x-m4a", m4a, "audio/mp4"}, {"audio/mp4", mp4, "audio/mp4"}, {"", m4a, "audio/mp4"}, {"audio/aac", m4a, "audio/aac"},
		{"audio/x-wav", "RIFF\x00\x00\x00\x00WAVEfmt ", "audio/wav"}, {"audio/flac", "fLaC\x00\x00\x00\x22", "audio/flac"},
		{"audio/x-flac", "fLaC\x00\x00\x00\x22", "audio/flac"}, {"audio/mpeg", "ID3\x04", "audio/mpeg"}, {"audio/mpeg", "\xff\xfa\x90", "audio/mpeg"},
		{"video/mp4", mp4, "video/mp4"}, {"video/quicktime", "\x00\x00\x00\x14ftypqt  \x00\x00\x00\x00", "video/quicktime"},
		{"video/x-matroska", mkv, "video/x-matroska"}, {"", mkv, "video/x-matroska"}, {"application/x-matroska", mkv, "video/x-matroska"},
		// Text, also if it begins like a file of another type.
		{"Text/Plain; charset=utf-8", "hello", "text/plain"}, {"text/markdown", "# hello", "text/markdown"}, {"application/json", "{}", "application/json"},
		{"text/x-log", "12:00 \x01 started", "text/x-log"}, {"text/plain", "<script>", "text/plain"}, {"text/plain", "\x00\x01\x02\x03\xff", "text/plain"},
		{"text/csv", "a,b\n1,2\n", "text/csv"}, {"text/csv", "070701;12\n", "text/csv"}, {"application/vnd.ms-excel", "CWS;GIF89a\n", "application/vnd.ms-excel"},
		{"text/plain", "MZ, the 3rd\n", "text/plain"}, {"", "BMW is a car", "text/plain"}, {"", "hello", "text/plain"}, {"", "", "text/plain"},
		{unknown, "hello", unknown}, {unknown, "<html></html>", unknown},
		// Documents and archives. Many documents are ZIP archives.
		{"application/pdf", "%PDF-1.7", "application/pdf"}, {"application/x-pdf", "%PDF-1.7", "application/pdf"}, {"", "%PDF-1.7", "application/pdf"},
		{docx, "PK\x03\x04", docx}, {"application/vnd.oasis.opendocument.text", "PK\x03\x04", "application/vnd.oasis.opendocument.text"},
		{"application/zip", "PK\x03\x04", "application/zip"}, {"application/zip", "hello", "text/plain"}, {"application/x-compressed", "\x1f\x9d", "application/x-compressed"},
		{unknown, "7z\xbc\xaf\x27\x1c", "application/x-7z-compressed"}, {unknown, "\x00\x01", unknown},
		// Others.
		{"font/woff", "wOFF", "font/woff"}, {"text/plain", program, "application/vnd.microsoft.portable-executable"}, {"audio/mpeg", program, "application/vnd.microsoft.portable-executable"},
	} {
		if got := storedType(declaredType(tt.declared), []byte(tt.head)); got != tt.want {
			t.Errorf("%q with %.20q is stored as %s, want %s", tt.declared, tt.head, got, tt.want)
		}
	}
}

// TestRefusedTypes checks the option for media types that users may not upload.
func TestRefusedTypes(t *testing.T) {
	t.Parallel()
	types := ParseTypes(" Application/X-MSDownload ,video/*,, image/webp")
	if err := CheckTypes(types); err != nil || len(types) != 3 {
		t.Fatal(types, err)
	}
	for _, bad := range []string{"exe", "video/", "/x", "*", "*/*", "video", "a/b/c", "text/html;x=y", "video/mp*"} {
		if err := CheckTypes(ParseTypes(bad)); err == nil || !strings.Contains(err.Error(), strconv.Quote(bad)) {
			t.Errorf("%s: %v", bad, err)
		}
	}
	const png, program, mkv = "\x89PNG\r\n\x1a\n", "MZ\x90\x00\x03", "\x1a\x45\xdf\xa3\x93\x42\x82\x88matroska"
	for _, tt := range []struct {
		declared, head string
		refused        bool
	}{
		{"application/x-msdownload", program, true}, {"text/plain", program, true}, {"", program, true}, {"application/x-dosexec", "x", true},
		{"video/mp4", png, true}, {"application/octet-stream", mkv, true}, {"image/png", "RIFF\x00\x00\x00\x00WEBPVP8 ", true}, {"image/webp", png, true},
		{"image/png", png, false}, {"text/plain", "MZ, the 3rd", false}, {"application/zip", "PK\x03\x04", false}, {"audio/mpeg", "ID3\x04", false},
	} {
		if err := checkRefused(types, declaredType(tt.declared), []byte(tt.head)); (err != nil) != tt.refused {
			t.Errorf("%q with %q: %v", tt.declared, tt.head, err)
		}
	}
}
