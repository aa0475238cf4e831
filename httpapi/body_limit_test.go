package httpapi

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// announce sends a request that announces length bytes but has only start, and returns the response.
func announce(t *testing.T, addr, path, contentType string, length int64, start string) answer {
	t.Helper()
	conn, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	_ = conn.SetDeadline(time.Now().Add(time.Minute))
	fmt.Fprintf(conn, "POST %s HTTP/1.1\r\nHost: %s\r\n%s\r\nContent-Type: %s\r\nContent-Length: %d\r\n\r\n%s",
		path, addr, withToken, contentType, length, start)
	res, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err != nil {
		t.Fatal(err)
	}
	body, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	return answer{res.StatusCode, res.Header, string(body)}
}

// The server refuses a request by its Content-Length, without waiting for the body, and names the limit.
func TestAnnouncedLengthIsRefused(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	server := newFileServer(t)
	if _, err := server.db.Pool().Exec(t.Context(), `UPDATE app_user SET storage_quota_bytes = 50 << 20`); err != nil {
		t.Fatal(err)
	}
	const mib, form = 1 << 20, "multipart/form-data; boundary=b"
	startOf := func(mimeType, head string) string {
		start, _, _ := strings.Cut(uploadForm("a", mimeType, []byte(head+string(make([]byte, 16<<10))), ""), "\r\n--b")
		return start
	}
	for _, c := range []struct {
		name, path, contentType string
		length                  int64
		start                   string
		status                  int
		want                    string
	}{
		{"JSON", "/api/community", "application/json", 102_401, "", 413, `"limit":102400`},
		{"form", "/api/auth/login", "application/x-www-form-urlencoded", 2048 * mib, "", 413, `"limit":102400`},
		{"message", "/api/threads/" + someID + "/replies", "application/json", 524_289, "", 413, `"limit":524288`},
		{"any file", "/api/file-upload", form, 2048 * mib, "", 413, "File too large. Maximum allowed size is 500.0 MB"},
		{"image", "/api/file-upload", form, 30 * mib, startOf("image/png", string(makePNG(t))), 422,
			"File too large (30.00MB). Maximum allowed size for image/png is 25.00MB"},
		{"video", "/api/file-upload", form, 900 * mib, startOf("video/mp4", ""), 422, "for video/mp4 is 500.00MB"},
		{"quota", "/api/file-upload", form, 60 * mib, startOf("video/mp4", ""), 413, "storage quota. 50.0 MB remaining"},
	} {
		a := announce(t, server.addr, c.path, c.contentType, c.length, c.start)
		if a.status != c.status || !strings.Contains(a.body, c.want) {
			t.Errorf("%s: got %d %s, want %d with %s", c.name, a.status, a.body, c.status, c.want)
		}
	}
	if n := server.files(); n != 0 {
		t.Errorf("%d files remain", n)
	}
}
