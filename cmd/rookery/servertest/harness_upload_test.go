package servertest

import (
	"bytes"
	"encoding/base64"
	be "encoding/binary"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"mime/multipart"
	"net/http"
	"net/textproto"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// pixel is a PNG of one pixel.
var pixel = func() []byte {
	b, err := base64.StdEncoding.DecodeString(
		"iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==")
	if err != nil {
		panic(err)
	}
	return b
}()

// uploadBody returns a form whose first part is the file, as the stock client sends it, and its
// content type.
func uploadBody(part, name, mimeType string, content io.Reader, fields map[string]any) (body io.Reader, contentType string) {
	var head, tail bytes.Buffer
	headWriter := multipart.NewWriter(&head)
	header := textproto.MIMEHeader{}
	header.Set("Content-Disposition", fmt.Sprintf(`form-data; name="%s"; filename="%s"`, part, name))
	if mimeType != "" {
		header.Set("Content-Type", mimeType)
	}
	_, _ = headWriter.CreatePart(header) // a buffer returns no error
	tailWriter := multipart.NewWriter(&tail)
	_ = tailWriter.SetBoundary(headWriter.Boundary())
	tail.WriteString("\r\n")
	for name, v := range fields {
		_ = tailWriter.WriteField(name, fmt.Sprint(v))
	}
	_ = tailWriter.Close()
	return io.MultiReader(&head, content, &tail), headWriter.FormDataContentType()
}

// uploader uploads files as a user, through a node.
type uploader struct {
	t     *testing.T
	node  *node
	token string
}

// try uploads a file and returns the response.
func (u uploader) try(name, mimeType string, content io.Reader, fields map[string]any) answer {
	u.t.Helper()
	body, kind := uploadBody("file", name, mimeType, content, fields)
	return u.send(body, kind)
}

func (u uploader) send(body io.Reader, kind string) answer {
	u.t.Helper()
	req, err := http.NewRequestWithContext(within(u.t), "POST", u.node.url()+"/api/file-upload", body)
	if err != nil {
		u.t.Fatal(err)
	}
	req.Header.Set("Content-Type", kind)
	if u.token != "" {
		req.Header.Set("Authorization", "Bearer "+u.token)
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		u.t.Fatal(err)
	}
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	if err != nil {
		u.t.Fatal(err)
	}
	return answer{res.StatusCode, string(text)}
}

// mustUpload uploads a file and fails the test if the server refuses it.
func (u uploader) mustUpload(name, mimeType string, content []byte, fields map[string]any) protocol.File {
	u.t.Helper()
	a := u.try(name, mimeType, bytes.NewReader(content), fields)
	var f protocol.File
	if err := json.Unmarshal([]byte(a.body), &f); err != nil || a.status != http.StatusCreated {
		u.t.Fatalf("upload %s: got %s, want 201", name, a)
	}
	return f
}

// storedFiles returns the paths of all files in the node's directory for uploads, complete or not.
func (n *node) storedFiles() []string {
	return filesUnder(filepath.Join(n.data, uploadsDir))
}

// filesUnder omits the markers of a storage.
func filesUnder(dir string) []string {
	var paths []string
	_ = filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() && !strings.HasPrefix(d.Name(), "storage-") {
			paths = append(paths, path)
		}
		return nil
	})
	return paths
}

// storageUsed returns how many bytes of the quota a user has used, and the number of files.
func (s *stage) storageUsed(t *testing.T, user string) (bytes int64, files int) {
	t.Helper()
	err := s.db.QueryRow(within(t), `SELECT storage_used_bytes,
		(SELECT count(*) FROM file WHERE uploaded_by = $1::uuid AND deleted_at IS NULL)
		FROM app_user WHERE id = $1::uuid`, user).Scan(&bytes, &files)
	if err != nil {
		t.Fatal(err)
	}
	return bytes, files
}

// zeroReader is an endless stream of zeros.
type zeroReader struct{}

func (zeroReader) Read(p []byte) (int, error) {
	clear(p)
	return len(p), nil
}

// paddedTo returns a stream of n bytes that begins with head.
func paddedTo(head []byte, n int64) io.Reader {
	return io.MultiReader(bytes.NewReader(head), io.LimitReader(zeroReader{}, n-int64(len(head))))
}

// pngHeader returns the beginning of a PNG of this size.
func pngHeader(width, height uint32) []byte {
	chunk := be.BigEndian.AppendUint32([]byte("IHDR"), width)
	chunk = append(be.BigEndian.AppendUint32(chunk, height), 8, 6, 0, 0, 0)
	b := append([]byte("\x89PNG\r\n\x1a\n\x00\x00\x00\x0d"), chunk...)
	return be.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(chunk))
}

var mp4 = []byte("\x00\x00\x00\x18ftypmp42\x00\x00\x00\x00mp42isom")

const mib = 1 << 20
