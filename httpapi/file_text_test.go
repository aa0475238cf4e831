package httpapi

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestTextIsReadableOrDownload(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	server := newFileServer(t)
	const utf8, unknown, japanese = "text/plain; charset=utf-8", "text/plain", "\x93\xfa\x96\x7b\x8c\xea"
	for _, tt := range []struct{ name, content, sent, disposition string }{
		{"ASCII", "a \x1b[1mlog\x1b(B", utf8, "inline"},
		{"UTF-8", "日本語", utf8, "inline"},
		{"long UTF-8", strings.Repeat("語", maxTextSample/2), utf8, "inline"},
		{"UTF-16LE", "\xff\xfe\xe5\x65\x2c\x67", "text/plain; charset=utf-16", "inline"},
		{"UTF-16BE", "\xfe\xff\x65\xe5\x67\x2c", "text/plain; charset=utf-16", "inline"},
		{"UTF-16 without a mark", "\x14\x04\x30\x04 \x00", unknown, "attachment"},
		{"UTF-32", "\xff\xfe\x00\x00\xe5\x65\x00\x00", unknown, "attachment"},
		{"Shift_JIS", japanese, unknown, "attachment"},
		{"late Shift_JIS", strings.Repeat("log\n", 9999) + japanese, unknown, "attachment"},
		{"long ASCII", strings.Repeat("log\n", maxTextSample), utf8, "inline"},
		{"ISO-2022-JP", "\x1b$BF|K\\8l\x1b(B", unknown, "attachment"},
		{"GBK", "\xc4\xe3\xba\xc3", unknown, "attachment"},
		{"EUC-KR", "\xbe\xc8\xb3\xe7", unknown, "attachment"},
		{"Windows-1251", "\xcf\xf0\xe8\xe2\xe5\xf2", unknown, "attachment"},
		{"Windows-1252", "un caf\xe9", unknown, "attachment"},
		{"Windows-1256", "\xe3\xd1\xcd\xc8\xc7", unknown, "attachment"},
	} {
		a := server.upload(uploadForm("a.txt", "text/plain", []byte(tt.content), protocol.FileAttachment))
		var f protocol.File
		if err := json.Unmarshal([]byte(a.body), &f); err != nil || a.status != 201 {
			t.Fatalf("%s: %d %s", tt.name, a.status, a.body)
		}
		if _, err := server.db.Pool().Exec(t.Context(), `UPDATE file SET resource_type = 'USER_AVATAR'`); err != nil { // visible to all
			t.Fatal(err)
		}
		for header, want := range map[string]string{"Accept: */*": tt.content, "Range: bytes=2-": tt.content[2:]} {
			a = call(t, server.addr, "GET", "/api/file/"+f.ID.String(), "", header, withToken)
			disposition, _, _ := strings.Cut(a.header.Get("Content-Disposition"), ";")
			if a.body != want || a.header.Get("Content-Type") != tt.sent || disposition != tt.disposition {
				t.Errorf("%s with %s: %d %v", tt.name, header, a.status, a.header)
			}
		}
	}
}
