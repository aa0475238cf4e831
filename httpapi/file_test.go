package httpapi

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"image/png"
	"io"
	"io/fs"
	"mime"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/actors/service"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// noActors is a cluster without actors. Operations on pictures of users need none.
type noActors struct{}

func (noActors) Ask(context.Context, string, string, any) (any, error) {
	return nil, protocol.ErrUnavailable
}

func (noActors) Send(string, string, any) {}

func (n noActors) AskAsync(kind, id string, msg any, _ time.Duration, onAnswer func(any, error)) func() {
	onAnswer(n.Ask(context.Background(), kind, id, msg))
	return nil
}

// fileServer is a Server with a database and a directory for files. Its user is ada.
type fileServer struct {
	t    *testing.T
	addr string
	dir  string
	db   *persistence.DB
	http *Server
}

func newFileServer(t *testing.T) *fileServer {
	t.Helper()
	server := &fileServer{t: t, dir: t.TempDir(), db: pgtest.New(t)}
	blobs, err := blob.Open(t.Context(), blob.Config{Dir: server.dir})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = blobs.Close() })
	if _, err := server.db.Pool().Exec(t.Context(), `INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'ada', 'x')`, adaCaller.UserID); err != nil {
		t.Fatal(err)
	}
	key := protocol.FileSigner(func() []byte { return []byte("key of links") })
	ops := dispatch.New(dispatch.Config{Cluster: noActors{}, DB: server.db})
	service.New(ops, service.Config{Cluster: noActors{}, DB: server.db, Files: key})
	cfg := Config{Service: serviceOf(ops.Do), Auth: testAuthenticator{}, DB: server.db, Blobs: blobs, Files: key}
	server.http = New(cfg)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan struct{})
	go func() { defer close(done); _ = server.http.Serve(l) }()
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		_ = server.http.Shutdown(ctx)
		<-done
	})
	server.addr = l.Addr().String()
	return server
}

func makePNG(t *testing.T) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := png.Encode(&b, image.NewGray(image.Rect(0, 0, 20, 20))); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// uploadForm returns a multipart body with the boundary "b". Like the original client it sends the
// file before the field.
func uploadForm(name, mimeType string, content []byte, resourceType string) string {
	return "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"" + name + "\"\r\nContent-Type: " + mimeType + "\r\n\r\n" + string(content) +
		"\r\n--b\r\nContent-Disposition: form-data; name=\"resourceType\"\r\n\r\n" + resourceType + "\r\n--b--\r\n"
}

func (server *fileServer) upload(body string) answer {
	return call(server.t, server.addr, "POST", "/api/file-upload", body, withToken, "Content-Type: multipart/form-data; boundary=b")
}

// files returns the number of stored files, also of those without a row.
func (server *fileServer) files() (n int) {
	_ = filepath.WalkDir(server.dir, func(_ string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() && !strings.HasPrefix(d.Name(), "storage-") {
			n++
		}
		return nil
	})
	return n
}

// used returns how much of her quota ada has used.
func (server *fileServer) used() (bytes int64) {
	server.t.Helper()
	if err := server.db.Pool().QueryRow(server.t.Context(), `SELECT storage_used_bytes FROM app_user WHERE id = $1`, adaCaller.UserID).Scan(&bytes); err != nil {
		server.t.Fatal(err)
	}
	return bytes
}

// TestUpload checks that nothing remains of a refused upload, and then uploads and deletes a picture.
func TestUpload(t *testing.T) {
	t.Parallel()
	server := newFileServer(t)
	small := makePNG(t)
	for _, tt := range []struct {
		name, body string
		status     int
		text       string
	}{
		{"a page declared as a picture", uploadForm("a.png", "image/png", []byte("<html>"), "USER_AVATAR"), 422, "Invalid file type. Images only (JPEG, PNG, GIF, WebP), max 10MB"},
		{"a picture of a refused type", uploadForm("a.png", "image/png", []byte("BM\x00\x00\x00\x00\x00\x00"), "USER_AVATAR"), 422, "Invalid file type. Images only (JPEG, PNG, GIF, WebP), max 10MB"},
		{"a malformed segment", uploadForm("a.jpg", "image/jpeg", []byte("\xff\xd8\xff\xe1\x00\x01"), "USER_AVATAR"), 422, "Invalid file type. Images only (JPEG, PNG, GIF, WebP), max 10MB"},
		{"a truncated header", uploadForm("a.png", "image/png", small[:20], "USER_AVATAR"), 422, "Invalid file type. Images only (JPEG, PNG, GIF, WebP), max 10MB"},
		{"a font", uploadForm("a", "font/woff", []byte("wOFF"), "USER_AVATAR"), 422,
			"Validation failed (current file type is font/woff, expected type is /^(image|video|audio|application|text)/)"},
		{"clip", uploadForm("a.png", "image/png", small, "REPLAY_CLIP"), 422, "Invalid resource type: REPLAY_CLIP"},
		{"no resource", uploadForm("a.png", "image/png", small, ""), 400, "resourceType must be one of the following values: USER_AVATAR, USER_BANNER, "},
		{"large", uploadForm("a.png", "image/png", append(small[:len(small):len(small)], make([]byte, 11<<20)...), "USER_AVATAR"), 422,
			"File too large (11.00MB). Maximum allowed size is 10.00MB for USER_AVATAR"},
		{"large and no picture", uploadForm("a.png", "image/png", make([]byte, 11<<20), "USER_AVATAR"), 422,
			"Invalid file type. Images only (JPEG, PNG, GIF, WebP), max 10MB"},
		{"cut off", strings.TrimSuffix(uploadForm("a.png", "image/png", small, "USER_AVATAR"), "--b--\r\n"), 400, "request aborted"},
		{"no file", "--b--\r\n", 422, "File is required"},
	} {
		a := server.upload(tt.body)
		if a.status != tt.status || !strings.Contains(a.body, tt.text) || server.files() != 0 || server.used() != 0 {
			t.Errorf("%s: got %d %s with %d files and %d bytes, want %d %s and nothing stored", tt.name, a.status, a.body, server.files(), server.used(), tt.status, tt.text)
		}
	}
	a := server.upload(uploadForm("../ü\u202e.png", "image/jpeg", small, "USER_AVATAR"))
	var f protocol.File
	if err := json.Unmarshal([]byte(a.body), &f); err != nil || a.status != 201 || f.Filename != "ü.png" || f.MimeType != "image/png" || server.files() != 1 || server.used() != int64(len(small)) {
		t.Fatalf("upload: got %d %s with %d files and %d bytes, want 201 with one file of %d bytes", a.status, a.body, server.files(), server.used(), len(small))
	}
	if a := call(t, server.addr, "DELETE", "/api/file-upload/"+f.ID.String(), "", withToken); a.status != 200 || server.used() != 0 {
		t.Errorf("deletion: got %d %s with %d bytes used, want 200 and 0", a.status, a.body, server.used())
	}
}

// TestPartsOfForm checks that a form may have maxParts parts, and no more.
func TestPartsOfForm(t *testing.T) {
	t.Parallel()
	server := newFileServer(t)
	form := uploadForm("a.png", "image/png", makePNG(t), "USER_AVATAR")
	field := "--b\r\nContent-Disposition: form-data; name=\"other\"\r\n\r\nx\r\n"
	if got := server.upload(strings.Repeat(field, maxParts-2) + form); got.status != 201 {
		t.Errorf("%d parts: %d %s", maxParts, got.status, got.body)
	}
	if got := server.upload(strings.Repeat(field, maxParts-1) + form); got.status != 400 || server.files() != 1 {
		t.Errorf("%d parts: %d %s, %d files", maxParts+1, got.status, got.body, server.files())
	}
}

// TestUploadNames uploads files with unusual names. They must be accepted and get a name that can
// be shown.
func TestUploadNames(t *testing.T) {
	t.Parallel()
	server := newFileServer(t)
	small := makePNG(t)
	for _, tt := range []struct{ param, want string }{
		{`filename="a.png"`, "a.png"},
		{"filename=\"a\x01\x02b\x1f\x7f.png\"", "ab.png"},
		{"filename=\"a\x00b.png\"", "ab.png"},
		{"filename=\"a\tb.png\"", "ab.png"},
		{"filename=\"a\rb.png\"", "ab.png"},
		{"filename=\"a\u0085\u009fb.png\"", "ab.png"},
		{`filename="a%0D%0Ab.png"`, "a%0D%0Ab.png"},
		{`filename="a\"b.png"`, `a"b.png`},
		{`filename="a%22b.png"`, "a%22b.png"},
		{`filename="../../etc/passwd.png"`, "passwd.png"},
		{`filename="C:\\Users\\ada\\a.png"`, "a.png"},
		{`filename="/"`, "file"},
		{`filename=".."`, "file"},
		{`filename="   "`, "file"},
		{"filename=\"invoice\u202egnp.exe\"", "invoicegnp.exe"},
		{"filename=\"\u2067a\u2069\u200f.png\"", "a.png"},
		{"filename=\"\xff\xfe.png\"", "\uFFFD.png"},
		{`filename="` + strings.Repeat("日", 300) + `.png"`, strings.Repeat("日", 251) + ".png"},
		{`filename="` + strings.Repeat("x", 5000) + `"`, strings.Repeat("x", 255)},
		{"filename*=UTF-8''%C3%BC%20%01a.png", "ü a.png"},
		{"filename=\"plain.png\"; filename*=UTF-8''%E6%97%A5.png", "日.png"},
		{`filename*0="first "; filename*1="second.png"`, "first second.png"},
	} {
		body := strings.Replace(uploadForm("NAME", "image/png", small, "USER_AVATAR"), `filename="NAME"`, tt.param, 1)
		a := server.upload(body)
		var f protocol.File
		if err := json.Unmarshal([]byte(a.body), &f); err != nil || a.status != 201 || f.Filename != tt.want {
			t.Errorf("%q: %d %.300s, want %q", tt.param, a.status, a.body, tt.want)
			continue
		}
		a = call(t, server.addr, "GET", "/api/file/"+f.ID.String(), "", withToken)
		if _, params, err := mime.ParseMediaType(a.header.Get("Content-Disposition")); err != nil || params["filename"] != tt.want || a.body != string(small) {
			t.Errorf("%q is served as %q with %d bytes, %v", tt.want, params["filename"], len(a.body), err)
		}
	}
	for _, param := range []string{`filename=""`, "filename=\"\x01\"", `filename="a"b.png"`} {
		a := server.upload(strings.Replace(uploadForm("NAME", "image/png", small, "USER_AVATAR"), `filename="NAME"`, param, 1))
		if a.status != 422 && a.status != 400 {
			t.Errorf("%q: got %d %s, want 400 or 422", param, a.status, a.body)
		}
	}
}

// TestPartHeaderCleaner checks that only headers are cleaned, whatever the sizes of the reads. The
// content has lines that look like delimiters.
func TestPartHeaderCleaner(t *testing.T) {
	content := "\x00\x01\r\n--bc\r\nX: \x02\r\n\n--b\r\n\x03\r\n--b--x\r\n--b\x04\r\n" + strings.Repeat("\r\n--\x05", 10_000)
	sent := "--b\r\nA: x\x01y\tz\r\n\x02\r\n" + content + "\r\n--b\r\nB: \x7f\xc3\xa4\r\n\r\n" + content + "\r\n--b--\r\n\x06"
	want := "--b\r\nA: xy\tz\r\n\r\n" + content + "\r\n--b\r\nB: \xc3\xa4\r\n\r\n" + content + "\r\n--b--\r\n\x06"
	for name, r := range map[string]io.Reader{
		"all at once": strings.NewReader(sent), "byte by byte": iotest.OneByteReader(strings.NewReader(sent)), "in halves": iotest.HalfReader(strings.NewReader(sent)),
	} {
		if got, err := io.ReadAll(newPartHeaderCleaner(r, "b")); err != nil || string(got) != want {
			t.Errorf("%s: %d bytes, %v, want %d", name, len(got), err, len(want))
		}
	}
}

// TestUploadWithMetadata checks that metadata of a picture are not stored and do not count against
// the quota.
func TestUploadWithMetadata(t *testing.T) {
	t.Parallel()
	server := newFileServer(t)
	var b bytes.Buffer
	if err := jpeg.Encode(&b, image.NewGray(image.Rect(0, 0, 20, 20)), nil); err != nil {
		t.Fatal(err)
	}
	plain := b.Bytes()
	// The sent picture has a comment, EXIF with the device and an orientation, and data after its end. Of all this, only a
	// segment with the orientation must remain.
	comment := "\xff\xfe\x00\x06home"
	exif := "Exif\x00\x00II*\x00\x08\x00\x00\x00\x02\x00\x0f\x01\x02\x00\x0a\x00\x00\x00\x26\x00\x00\x00\x12\x01\x03\x00\x01\x00\x00\x00\x06\x00\x00\x00\x00\x00\x00\x00Ada phone\x00"
	exifSegment := "\xff\xe1\x00" + string(rune(len(exif)+2)) + exif
	orientation := "\xff\xe1\x00\x22Exif\x00\x00MM\x00*\x00\x00\x00\x08\x00\x01\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06\x00\x00\x00\x00\x00\x00"
	sent := string(plain[:2]) + comment + exifSegment + string(plain[2:]) + "behind the end"
	want := string(plain[:2]) + orientation + string(plain[2:])
	a := server.upload(uploadForm("a.jpg", "image/jpeg", []byte(sent), "USER_AVATAR"))
	var f protocol.File
	if err := json.Unmarshal([]byte(a.body), &f); err != nil || a.status != 201 {
		t.Fatalf("upload: %d %s", a.status, a.body)
	}
	sum := sha256.Sum256([]byte(want))
	if f.Size != int64(len(want)) || f.Checksum != hex.EncodeToString(sum[:]) || server.used() != f.Size {
		t.Errorf("%+v, %d bytes count, want %d", f, server.used(), len(want))
	}
	if a := call(t, server.addr, "GET", "/api/file/"+f.ID.String(), "", withToken); a.body != want {
		t.Errorf("the served picture is %q, want %q", a.body, want)
	}
}

// TestQuotaOfParallelUploads sends 100 uploads at once, with a quota for 10.
func TestQuotaOfParallelUploads(t *testing.T) {
	t.Parallel()
	server := newFileServer(t)
	small := makePNG(t)
	if _, err := server.db.Pool().Exec(t.Context(), `UPDATE app_user SET storage_quota_bytes = $1`, 10*len(small)); err != nil {
		t.Fatal(err)
	}
	var mu sync.Mutex
	count := map[int]int{}
	var all sync.WaitGroup
	for range 100 {
		all.Go(func() {
			a := server.upload(uploadForm("a.png", "image/png", small, "USER_AVATAR"))
			mu.Lock()
			defer mu.Unlock()
			count[a.status]++
		})
	}
	all.Wait()
	if count[201] != 10 || count[413] != 90 || server.used() != int64(10*len(small)) || server.files() != 10 {
		t.Errorf("answers %v, %d files, %d bytes, want 10 uploads of %d bytes and 90 refused", count, server.files(), server.used(), len(small))
	}
}

// TestStalledUpload checks that the server answers when a client stops sending, and that it deletes
// what it has received.
func TestStalledUpload(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	server := newFileServer(t)
	server.http.uploadTimePer128KiB = time.Second
	whole := uploadForm("a.png", "image/png", makePNG(t), "USER_AVATAR")
	for _, tt := range []struct {
		name, token, contentType, length, body string
		status                                 int
	}{
		{"in the middle of the file", "good", "multipart/form-data; boundary=b", "1000000", strings.TrimSuffix(whole, "\r\n--b--\r\n"), 400},
		{"before the body, with an invalid token", "bad", "multipart/form-data; boundary=b", "1000", "", 401},
		{"before a body that is no form", "good", "text/plain", "1000", "", 422},
		{"after the file", "good", "multipart/form-data; boundary=b", strconv.Itoa(len(whole) + 10), whole, 400},
	} {
		t.Run(tt.name, func(t *testing.T) {
			conn, err := net.Dial("tcp", server.addr)
			if err != nil {
				t.Fatal(err)
			}
			defer conn.Close()
			fmt.Fprintf(conn, "POST /api/file-upload HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\nContent-Type: %s\r\nContent-Length: %s\r\n\r\n%s",
				tt.token, tt.contentType, tt.length, tt.body)
			_ = conn.SetReadDeadline(time.Now().Add(time.Minute))
			status := make([]byte, len("HTTP/1.1 400"))
			if n, err := conn.Read(status); err != nil || string(status[:n]) != fmt.Sprintf("HTTP/1.1 %d", tt.status) {
				t.Errorf("status %q, %v, want %d", status[:n], err, tt.status)
			}
			if n := server.files(); n != 0 {
				t.Errorf("%d files are left, want none", n)
			}
		})
	}
}

// TestEarlyRefusal refuses an upload before the file has arrived. A client that first sends the
// whole file must still be able to read the response.
func TestEarlyRefusal(t *testing.T) {
	t.Parallel()
	server := newFileServer(t)
	for token, want := range map[string]int{"bad": 401, "good": 400} {
		conn, err := net.Dial("tcp", server.addr)
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		const size = 32 << 20                                                                      // more than the buffers of the connection
		begin := "--b\r\nContent-Disposition: form-data; name=\"another\"; filename=\"a\"\r\n\r\n" // only the field "file" may have a file
		_, err = fmt.Fprintf(conn, "POST /api/file-upload HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\nContent-Type: multipart/form-data; boundary=b\r\nContent-Length: %d\r\n\r\n%s",
			token, len(begin)+size, begin)
		if err == nil {
			_, err = io.CopyN(conn, zeros{}, size)
		}
		status := make([]byte, len("HTTP/1.1 400"))
		if n, _ := io.ReadFull(conn, status); err != nil || string(status[:n]) != fmt.Sprintf("HTTP/1.1 %d", want) {
			t.Errorf("token %q: status %q, %v, want %d", token, status[:n], err, want)
		}
	}
}

// deadlineRecorder is a response whose connection records the last read deadline.
type deadlineRecorder struct {
	http.ResponseWriter
	deadline time.Time
}

func (d *deadlineRecorder) SetReadDeadline(deadline time.Time) error {
	d.deadline = deadline
	return nil
}

func TestWhyWaitForSlotEnds(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		slots := newTransferSlots(1, 1, errManyUploads)
		slots.taken <- struct{}{}
		if _, err := slots.acquire(t.Context(), protocol.UserID{1}); !errors.Is(err, errManyUploads) {
			t.Errorf("after waiting: %v, want a refusal", err)
		}
		left, leave := context.WithCancel(t.Context())
		leave()
		if _, err := slots.acquire(left, protocol.UserID{1}); !isCanceled(err) {
			t.Errorf("after the client has left: %v, want a cancellation", err)
		}
	})
}

// TestPaceOfCrowdedUploads checks that clients must send faster while all slots for uploads are taken.
func TestPaceOfCrowdedUploads(t *testing.T) {
	t.Parallel()
	slots := newTransferSlots(1, 1, errManyUploads)
	conn := &deadlineRecorder{}
	p := &pacedReader{r: strings.NewReader("xx"), rc: http.NewResponseController(conn), budget: 9, timePer128KiB: time.Hour, isCrowded: slots.isFull}
	timeout := func() time.Duration { // for the next read
		if _, err := p.Read(make([]byte, 1)); err != nil {
			t.Fatal(err)
		}
		return time.Until(conn.deadline).Round(time.Minute)
	}
	if n := timeout(); n != time.Hour {
		t.Errorf("with free slots the timeout is %v, want 1h", n)
	}
	slots.taken <- struct{}{}
	if n := timeout(); n != time.Hour/crowdedFactor {
		t.Errorf("without free slots the timeout is %v, want %v", n, time.Hour/crowdedFactor)
	}
}

// TestUploadSlowStorage checks that the time between two reads, in which the server stores the
// file, does not count against the client.
func TestUploadSlowStorage(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		conn := &deadlineRecorder{}
		p := &pacedReader{r: strings.NewReader("xx"), rc: http.NewResponseController(conn), budget: 9, timePer128KiB: time.Minute, isCrowded: func() bool { return false }}
		for range 2 {
			if _, err := p.Read(make([]byte, 1)); err != nil || time.Until(conn.deadline) < time.Minute {
				t.Errorf("error %v, and the client has %v, want at least 1m", err, time.Until(conn.deadline))
			}
			time.Sleep(time.Hour)
		}
	})
}

// slowClient is a response to a client that needs 10 seconds for each write.
type slowClient struct {
	http.ResponseWriter
	deadline time.Time
}

func (r *slowClient) SetWriteDeadline(deadline time.Time) error { r.deadline = deadline; return nil }

func (r *slowClient) Write(b []byte) (int, error) {
	if time.Sleep(10 * time.Second); time.Now().After(r.deadline) {
		return 0, os.ErrDeadlineExceeded
	}
	return len(b), nil
}

// TestPaceOfDownloads checks that a download fails if the client receives less than paceUnit bytes
// in 30 seconds.
func TestPaceOfDownloads(t *testing.T) {
	t.Parallel()
	for size, succeeds := range map[int]bool{1000: false, paceUnit: true} {
		synctest.Test(t, func(t *testing.T) {
			conn := &slowClient{}
			p := &pacedWriter{w: conn, rc: http.NewResponseController(conn)}
			var err error
			for i := 0; i < 100 && err == nil; i++ {
				_, err = p.Write(make([]byte, size))
			}
			if (err == nil) != succeeds {
				t.Errorf("%d bytes in 10 s: %v, want success = %v", size, err, succeeds)
			}
		})
	}
}

// TestDownloadWaitsForSlot starts a download while the user has another one and may have only one.
func TestDownloadWaitsForSlot(t *testing.T) {
	t.Parallel()
	server := newFileServer(t)
	var f protocol.File
	if err := json.Unmarshal([]byte(server.upload(uploadForm("a.png", "image/png", makePNG(t), "USER_AVATAR")).body), &f); err != nil {
		t.Fatal(err)
	}
	server.http.downloads = newTransferSlots(9, 1, errManyDownloads)
	release, err := server.http.downloads.acquire(t.Context(), *f.UploadedByID)
	if err != nil {
		t.Fatal(err)
	}
	got := make(chan answer, 1)
	go func() { got <- call(t, server.addr, "GET", "/api/file/"+f.ID.String(), "", withToken) }()
	slots := server.http.downloads.addUse(*f.UploadedByID) // another use, only to read the count
	const uses = 3                                         // the acquired slot, the use above, and the download that waits
	for n := 0; n < uses && len(got) == 0; runtime.Gosched() {
		server.http.downloads.mu.Lock()
		n = slots.uses
		server.http.downloads.mu.Unlock()
	}
	if len(got) > 0 {
		t.Fatalf("the download did not wait: %+v", <-got)
	}
	release()
	if a := <-got; a.status != 200 || len(a.body) != int(f.Size) {
		t.Errorf("got %d with %d bytes, want 200 with %d", a.status, len(a.body), f.Size)
	}
}

// TestServeFile requests a file with all kinds of ranges and conditions, and by a signed link.
func TestServeFile(t *testing.T) {
	t.Parallel()
	server := newFileServer(t)
	content := makePNG(t)
	var f protocol.File
	if err := json.Unmarshal([]byte(server.upload(uploadForm(`a b.png`, "image/png", content, "USER_AVATAR")).body), &f); err != nil {
		t.Fatal(err)
	}
	size := len(content)
	tag := `"` + f.Checksum + `"`
	piece := func(a, b int) string { return string(content[a : b+1]) }
	for _, tt := range []struct {
		name         string
		header       []string
		status       int
		body         string
		contentRange string
	}{
		{"whole", nil, 200, string(content), ""},
		{"range", []string{"Range: bytes=10-19"}, 206, piece(10, 19), fmt.Sprintf("bytes 10-19/%d", size)},
		{"to the end", []string{fmt.Sprintf("Range: bytes=%d-", size-5)}, 206, piece(size-5, size-1), fmt.Sprintf("bytes %d-%d/%d", size-5, size-1, size)},
		{"suffix", []string{"Range: bytes=-5"}, 206, piece(size-5, size-1), fmt.Sprintf("bytes %d-%d/%d", size-5, size-1, size)},
		{"after the end", []string{fmt.Sprintf("Range: bytes=%d-", size)}, 416, "", fmt.Sprintf("bytes */%d", size)},
		{"backwards", []string{"Range: bytes=20-10"}, 416, "", fmt.Sprintf("bytes */%d", size)},
		{"another unit", []string{"Range: items=0-5"}, 200, string(content), ""},
		{"an empty suffix", []string{"Range: bytes=-0"}, 200, string(content), ""},
		{"too many", []string{"Range: bytes=" + strings.Repeat("0-1,", 50) + "0-1"}, 200, string(content), ""},
		{"If-Range with the same tag", []string{"Range: bytes=0-1", "If-Range: " + tag}, 206, piece(0, 1), fmt.Sprintf("bytes 0-1/%d", size)},
		{"If-Range with another tag", []string{"Range: bytes=0-1", `If-Range: "x"`}, 200, string(content), ""},
		{"If-None-Match", []string{"If-None-Match: " + tag}, 304, "", ""},
		{"If-Match with another tag", []string{`If-Match: "x"`}, 412, "", ""},
	} {
		a := call(t, server.addr, "GET", "/api/file/"+f.ID.String(), "", append(tt.header, withToken)...)
		if a.status != tt.status || a.body != tt.body || a.header.Get("Content-Range") != tt.contentRange {
			t.Errorf("%s: got %d with %d bytes, %v, want %d with %d bytes and the range %q", tt.name, a.status, len(a.body), a.header, tt.status, len(tt.body), tt.contentRange)
		}
	}
	a := call(t, server.addr, "GET", "/api/file/"+f.ID.String(), "", withToken)
	for name, want := range map[string]string{
		"Content-Type": "image/png", "Etag": tag, "Cache-Control": "private, max-age=31536000, immutable", "Content-Security-Policy": "sandbox",
		"Content-Disposition": `inline; filename="a b.png"; filename*=UTF-8''a%20b.png`, "X-Content-Type-Options": "nosniff",
		"Cross-Origin-Resource-Policy": "cross-origin", "Accept-Ranges": "bytes",
	} {
		if got := a.header.Get(name); got != want {
			t.Errorf("%s is %q, want %q", name, got, want)
		}
	}
	head := call(t, server.addr, "HEAD", "/api/file/"+f.ID.String(), "", "Range: bytes=0-4", withToken)
	if head.status != 200 || head.header.Get("Content-Length") != strconv.Itoa(size) {
		t.Errorf("range of a HEAD: got %d %v, want 200 with the length %d", head.status, head.header, size)
	}
	other := call(t, server.addr, "GET", "/api/file/"+f.ID.String(), "", `If-Match: "x"`, withToken)
	if other.status != 412 || other.header.Get("Cache-Control") != "no-store" || other.header.Get("Etag") != "" {
		t.Errorf("If-Match with another tag: got %d %v, want 412 with no-store and without Etag", other.status, other.header)
	}
	several := call(t, server.addr, "GET", "/api/file/"+f.ID.String(), "", "Range: bytes=0-4, 10-14", withToken)
	if several.status != 206 || !strings.HasPrefix(several.header.Get("Content-Type"), "multipart/byteranges; boundary=") ||
		strings.Count(several.body, "Content-Range: bytes ") != 2 {
		t.Errorf("several ranges: got %d %v, want 206 with two parts", several.status, several.header)
	}
	var link protocol.SignedURL
	signed := call(t, server.addr, "GET", "/api/file/"+f.ID.String()+"/signed-url", "", withToken)
	if err := json.Unmarshal([]byte(signed.body), &link); err != nil {
		t.Fatal(err)
	}
	for _, tt := range []struct {
		target string
		status int
		text   string
	}{
		{link.URL, 200, ""},
		{strings.Replace(link.URL, "sig=", "sig=0", 1), 401, "Invalid or expired signed URL"},
		{strings.Replace(link.URL, "&uid=", "&u=", 1), 401, "Missing signed URL parameters"},
		{strings.Replace(link.URL, "exp=", "exp=x", 1), 401, "Invalid signed URL"},
		{"/api/file/" + f.ID.String(), 401, "Authentication required"},
	} {
		if a := call(t, server.addr, "GET", tt.target, ""); a.status != tt.status || !strings.Contains(a.body, tt.text) {
			t.Errorf("%s: got %d %s, want %d %s", tt.target, a.status, a.body, tt.status, tt.text)
		}
	}
	if err := os.RemoveAll(server.dir); err != nil {
		t.Fatal(err)
	}
	for _, method := range []string{"GET", "HEAD"} {
		if a := call(t, server.addr, method, "/api/file/"+f.ID.String(), "", withToken); a.status != 404 {
			t.Errorf("%s of a file whose content is lost: got %d, want 404", method, a.status)
		}
	}
}

// TestServeEmptyFile requests ranges of an empty file. The client must get the whole file.
func TestServeEmptyFile(t *testing.T) {
	t.Parallel()
	server := newFileServer(t)
	var f protocol.File
	if err := json.Unmarshal([]byte(server.upload(uploadForm("a.txt", "text/plain", nil, "MESSAGE_ATTACHMENT")).body), &f); err != nil {
		t.Fatal(err)
	}
	if _, err := server.db.Pool().Exec(t.Context(), `UPDATE file SET resource_type = 'USER_AVATAR'`); err != nil { // which every user may see
		t.Fatal(err)
	}
	for _, ranges := range []string{"0-", "0-0", "-5", "-0", "7-9"} {
		a := call(t, server.addr, "GET", "/api/file/"+f.ID.String(), "", "Range: bytes="+ranges, withToken)
		if a.status != 200 || a.body != "" || a.header.Get("Content-Range") != "" || a.header.Get("Content-Type") != "text/plain; charset=utf-8" {
			t.Errorf("range %s: got %d %v, want 200 without a range", ranges, a.status, a.header)
		}
	}
}

// TestAttachments uploads attachments of many types. All must be accepted, and none may run scripts
// in a browser.
func TestAttachments(t *testing.T) {
	t.Parallel()
	server := newFileServer(t)
	const (
		unknown = "application/octet-stream"
		// The header of a picture with 64 x 48 pixels.
		avif = "\x00\x00\x00\x10ftypavif\x00\x00\x00\x00\x00\x00\x00\x30meta\x00\x00\x00\x00\x00\x00\x00\x24iprp\x00\x00\x00\x1cipco" +
			"\x00\x00\x00\x14ispe\x00\x00\x00\x00\x00\x00\x00\x40\x00\x00\x00\x30"
	)
	for _, tt := range []struct{ name, declared, content, stored, sent, disposition string }{
		{"photo.jpg", "image/jpeg", string(makePNG(t)), "image/png", "image/png", "inline"},
		{"half.png", "image/png", string(makePNG(t)[:20]), unknown, unknown, "attachment"},
		{"IMG_1.HEIC", "image/heic", "\x00\x00\x00\x18ftypheic\x00\x00\x00\x00", unknown, unknown, "attachment"},
		{"a.avif", "image/avif", avif, "image/avif", "image/avif", "inline"},
		{"page.html", "text/html", "<script>alert(1)</script>", "text/html", unknown, "attachment"},
		{"page.png", "image/png", "<html><script>alert(1)</script></html>", "text/html", unknown, "attachment"},
		{"code.js", "text/javascript", "alert(1)", "text/javascript", unknown, "attachment"},
		{"a.svg", "image/svg+xml", "<svg xmlns='x'></svg>", "image/svg+xml", "image/svg+xml", "attachment"},
		{"README.md", "text/markdown", "# read", "text/markdown", unknown, "attachment"},
		{"a.odt", "application/vnd.oasis.opendocument.text", "PK\x03\x04", "application/vnd.oasis.opendocument.text", unknown, "attachment"},
		{"a.woff", "font/woff", "wOFF", "font/woff", unknown, "attachment"},
		{"a.txt", "text/plain; charset=latin1", "text", "text/plain", "text/plain; charset=utf-8", "inline"},
		{"a.pdf", "application/pdf", "%PDF-1.7", "application/pdf", "application/pdf", "inline"},
		{"a.m4a", "audio/x-m4a", "\x00\x00\x00\x18ftypM4A \x00\x00\x00\x00", "audio/mp4", "audio/mp4", "inline"},
	} {
		a := server.upload(uploadForm(tt.name, tt.declared, []byte(tt.content), "MESSAGE_ATTACHMENT"))
		var f protocol.File
		if err := json.Unmarshal([]byte(a.body), &f); err != nil || a.status != 201 || f.MimeType != tt.stored || f.FileType != protocol.FileTypeOf(tt.stored) {
			t.Errorf("%s: %d %s", tt.name, a.status, a.body)
			continue
		}
		if _, err := server.db.Pool().Exec(t.Context(), `UPDATE file SET resource_type = 'USER_AVATAR' WHERE id = $1`, f.ID); err != nil { // which every user may see
			t.Fatal(err)
		}
		a = call(t, server.addr, "GET", "/api/file/"+f.ID.String(), "", withToken)
		disposition, _, _ := strings.Cut(a.header.Get("Content-Disposition"), ";")
		if a.status != 200 || a.body != tt.content || a.header.Get("Content-Type") != tt.sent || disposition != tt.disposition || a.header.Get("X-Content-Type-Options") != "nosniff" {
			t.Errorf("%s is served with %d %v", tt.name, a.status, a.header)
		}
		// Safari shows an empty page instead of a PDF in a sandbox.
		if _, sandbox := a.header["Content-Security-Policy"]; sandbox == (tt.sent == "application/pdf") {
			t.Errorf("%s: Content-Security-Policy %q", tt.name, a.header["Content-Security-Policy"])
		}
	}
	if a := server.upload(uploadForm("a.gif", "image/gif", []byte("GIF89a\x00"), "MESSAGE_ATTACHMENT")); a.status != 422 || !strings.Contains(a.body, "This picture is damaged") {
		t.Errorf("a picture with a truncated header: %d %s", a.status, a.body)
	}
}

// A file of a type that the operator refuses is not stored.
func TestUploadOfRefusedType(t *testing.T) {
	t.Parallel()
	server := newFileServer(t)
	server.http.cfg.RefusedTypes = []string{"video/*", "image/webp"}
	for _, resource := range []string{"MESSAGE_ATTACHMENT", "USER_AVATAR"} {
		a := server.upload(uploadForm("a.png", "image/webp", makePNG(t), resource))
		if a.status != 422 || !strings.Contains(a.body, "This server does not accept files of type image/webp") || server.files() != 0 || server.used() != 0 {
			t.Errorf("%s: %d %s, %d files, %d bytes", resource, a.status, a.body, server.files(), server.used())
		}
	}
}
