package servertest

import (
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"io"
	"maps"
	"mime"
	"mime/multipart"
	"net/http"
	"net/url"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestFileServing downloads files from a node that stores them on disk, with the ranges and
// conditions of RFC 9110.
func TestFileServing(t *testing.T) {
	t.Parallel()
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url)
	testServing(t, newStage(t, url, n), n, func(storagePath string) {
		t.Helper()
		paths, err := filepath.Glob(filepath.Join(n.data, uploadsDir, storagePath))
		if err != nil || len(paths) != 1 {
			t.Fatalf("stored file %s: found %q, %v, want one file", storagePath, paths, err)
		}
		removeFile(t, paths[0])
	})
}

// downloadTest downloads a text file of 1000 bytes that a member of a community has attached to a
// message.
type downloadTest struct {
	stage    *stage
	scene    *scene
	node     *node
	uploader uploader
	content  []byte
	file     protocol.File
	url      string
}

// testServing runs all download tests against a node, whatever storage it uses. loseFile deletes the
// stored content of a file.
func testServing(t *testing.T, stage *stage, n *node, loseFile func(path string)) {
	t.Helper()
	scene := stage.newScene(t, personaOf('m'))
	d := &downloadTest{stage: stage, scene: scene, node: n, uploader: uploader{t, n, scene.token}}
	random := make([]byte, 1000)
	_, _ = rand.Read(random)
	d.content = append([]byte("text \xc3\xa4 "), []byte(hex.EncodeToString(random))...)[:1000]
	d.file = d.uploader.mustUpload("a 'b' ü.txt", "text/plain", d.content, d.attachment())
	d.url = n.url() + "/api/file/" + d.file.ID.String()
	d.testHeaders(t)
	d.testOtherForms(t)
	d.testAuthentication(t)
	d.testMissingContent(t, loseFile)
	expectCleanLogs(t, n)
}

// attachment returns the form fields of an upload for a message of the member.
func (d *downloadTest) attachment() map[string]any {
	return map[string]any{"resourceType": "MESSAGE_ATTACHMENT", "resourceId": d.scene.vars["own"]}
}

// testHeaders sends ranges and conditions, and checks the content and headers of the responses.
func (d *downloadTest) testHeaders(t *testing.T) {
	t.Helper()
	tag := `"` + d.file.Checksum + `"`
	part := func(first, last int) string { return string(d.content[first : last+1]) }
	for _, tt := range []struct {
		name, method string
		header       []string
		status       int
		body         string
		want         []string // header lines; "Name:" means that the header is missing
	}{
		{"whole file", "GET", nil, 200, string(d.content), []string{"Content-Length: 1000", "Accept-Ranges: bytes", "Content-Type: text/plain; charset=utf-8", "Etag: " + tag,
			"Cache-Control: private, max-age=31536000, immutable", "Cross-Origin-Resource-Policy: cross-origin", "X-Content-Type-Options: nosniff",
			"Content-Security-Policy: sandbox", `Content-Disposition: inline; filename="a 'b' ü.txt"; filename*=UTF-8''a%20%27b%27%20%C3%BC.txt`}},
		{"HEAD", "HEAD", nil, 200, "", []string{"Content-Length: 1000", "Etag: " + tag}},
		{"HEAD with a range", "HEAD", []string{"Range: bytes=0-9"}, 200, "", []string{"Content-Length: 1000", "Content-Range:"}},
		{"range", "GET", []string{"Range: bytes=10-19"}, 206, part(10, 19), []string{"Content-Range: bytes 10-19/1000", "Content-Length: 10"}},
		{"range unit in capitals", "GET", []string{"Range: BYTES=10-19"}, 206, part(10, 19), nil},
		{"open range", "GET", []string{"Range: bytes=990-"}, 206, part(990, 999), []string{"Content-Range: bytes 990-999/1000"}},
		{"range that ends after the file", "GET", []string{"Range: bytes=990-5000"}, 206, part(990, 999), []string{"Content-Range: bytes 990-999/1000"}},
		{"suffix range", "GET", []string{"Range: bytes=-5"}, 206, part(995, 999), []string{"Content-Range: bytes 995-999/1000"}},
		{"suffix range longer than the file", "GET", []string{"Range: bytes=-5000"}, 206, string(d.content), []string{"Content-Range: bytes 0-999/1000"}},
		{"range of one byte", "GET", []string{"Range: bytes=0-0"}, 206, part(0, 0), nil},
		{"range that starts after the file", "GET", []string{"Range: bytes=1000-"}, 416, "", []string{"Content-Range: bytes */1000", "Content-Length: 0", "Content-Type:", "Content-Disposition:"}},
		{"range whose start is after its end", "GET", []string{"Range: bytes=20-10"}, 416, "", []string{"Content-Range: bytes */1000"}},
		{"unknown range unit", "GET", []string{"Range: items=0-5"}, 200, string(d.content), nil},
		{"malformed range", "GET", []string{"Range: bytes=a-b"}, 200, string(d.content), nil},
		{"too many ranges", "GET", []string{"Range: bytes=" + strings.TrimSuffix(strings.Repeat("0-1,", 50), ",")}, 200, string(d.content), nil},
		{"two Range headers", "GET", []string{"Range: bytes=0-1", "Range: bytes=5-6"}, 200, string(d.content), nil},
		{"If-Range with the current ETag", "GET", []string{"Range: bytes=0-1", "If-Range: " + tag}, 206, part(0, 1), nil},
		{"If-Range with another ETag", "GET", []string{"Range: bytes=0-1", `If-Range: "x"`}, 200, string(d.content), nil},
		{"If-Range with a weak ETag", "GET", []string{"Range: bytes=0-1", "If-Range: W/" + tag}, 200, string(d.content), nil},
		{"If-None-Match with the current ETag", "GET", []string{"If-None-Match: " + tag}, 304, "", []string{"Etag: " + tag, "Cache-Control: private, max-age=31536000, immutable"}},
		{"If-None-Match with several ETags", "GET", []string{`If-None-Match: "x", W/` + tag}, 304, "", nil},
		{"If-None-Match with a range", "GET", []string{"If-None-Match: " + tag, "Range: bytes=0-1"}, 304, "", nil},
		{"If-None-Match with another ETag", "GET", []string{`If-None-Match: "x"`}, 200, string(d.content), nil},
		{"If-Match with another ETag", "GET", []string{`If-Match: "x"`}, 412, "", nil},
	} {
		res := fetch(t, tt.method, d.url, d.scene.token, tt.header...)
		if res.StatusCode != tt.status || res.body != tt.body {
			t.Errorf("%s: got %d with %d bytes, want %d with %d", tt.name, res.StatusCode, len(res.body), tt.status, len(tt.body))
		}
		for _, line := range tt.want {
			name, value, present := strings.Cut(line, ": ")
			if got := res.Header.Get(strings.TrimSuffix(name, ":")); got != value || !present && got != "" {
				t.Errorf("%s: got header value %q, want %s", tt.name, got, line)
			}
		}
	}
	checkByteRanges(t, fetch(t, "GET", d.url, d.scene.token, "Range: bytes=0-4, 10-14,-3"), []string{part(0, 4), part(10, 14), part(997, 999)})
}

// testOtherForms downloads an SVG, which browsers must not show, and asks for a thumbnail and metadata.
func (d *downloadTest) testOtherForms(t *testing.T) {
	t.Helper()
	svg := d.uploader.mustUpload("a.svg", "image/svg+xml", []byte(`<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>`), d.attachment())
	if res := fetch(t, "GET", d.node.url()+"/api/file/"+svg.ID.String(), d.scene.token); !strings.HasPrefix(res.Header.Get("Content-Disposition"), "attachment;") {
		t.Errorf("SVG: got headers %v, want the disposition attachment", res.Header)
	}
	if res := fetch(t, "GET", d.url+"/thumbnail", d.scene.token); res.StatusCode != http.StatusNotFound || !strings.Contains(res.body, "No thumbnail available for this file") {
		t.Errorf("thumbnail of a text: got %d %s, want 404", res.StatusCode, res.body)
	}
	metadata := fetch(t, "GET", d.url+"/metadata", d.scene.token)
	if want := `{"id":"` + d.file.ID.String() + `","filename":"a 'b' ü.txt","mimeType":"text/plain","fileType":"DOCUMENT","size":1000,"hasThumbnail":false}`; metadata.body != want {
		t.Errorf("metadata: got %s, want %s", metadata.body, want)
	}
}

// testMissingContent downloads the file after its content was lost, and with a storage type that the
// server does not support.
func (d *downloadTest) testMissingContent(t *testing.T, loseFile func(path string)) {
	t.Helper()
	var path string
	if err := d.stage.db.QueryRow(within(t), `SELECT storage_path FROM file WHERE id = $1`, d.file.ID).Scan(&path); err != nil {
		t.Fatal(err)
	}
	loseFile(path)
	for _, method := range []string{"GET", "HEAD"} {
		if res := fetch(t, method, d.url, d.scene.token); res.StatusCode != http.StatusNotFound || method == "GET" && !strings.Contains(res.body, "File not found") {
			t.Errorf("%s of a file without content: got %d %s, want 404", method, res.StatusCode, res.body)
		}
	}
	d.stage.exec(t, `UPDATE file SET storage_type = 'AZURE_BLOB' WHERE id = $1`, d.file.ID)
	if res := fetch(t, "GET", d.url, d.scene.token); res.StatusCode != http.StatusNotImplemented || !strings.Contains(res.body, "Only local file storage is supported at this time") {
		t.Errorf("file in an unsupported storage: got %d %s, want 501", res.StatusCode, res.body)
	}
}

// testAuthentication downloads the file with tokens, cookies and signed links, and with wrong ones.
func (d *downloadTest) testAuthentication(t *testing.T) {
	t.Helper()
	res := fetch(t, "GET", d.url+"/signed-url", d.scene.token)
	var link protocol.SignedURL
	if err := json.Unmarshal([]byte(res.body), &link); err != nil || !strings.HasPrefix(link.URL, "/api/file/"+d.file.ID.String()+"?sig=") {
		t.Fatalf("signed link: got %s", res.body)
	}
	if valid := time.Until(link.ExpiresAt.Time()); valid < 50*time.Minute || valid > time.Hour {
		t.Errorf("the signed link is valid for %v, want 50 to 60 minutes", valid)
	}
	_, query, _ := strings.Cut(link.URL, "?")
	signed, err := url.ParseQuery(query)
	if err != nil {
		t.Fatal(err)
	}
	// with returns the link's query with one parameter changed or, for the value "", removed.
	with := func(name, value string) string {
		changed := maps.Clone(signed)
		changed.Set(name, value)
		if value == "" {
			changed.Del(name)
		}
		return "?" + changed.Encode()
	}
	expiry := func(after time.Duration) string { return strconv.FormatInt(time.Now().Add(after).Unix(), 10) }
	stranger := d.stage.token(t, d.scene.id("stranger"), newID())
	for _, tt := range []struct {
		name, query, token string
		header             []string
		status             int
		text               string
	}{
		{"no authentication", "", "", nil, 401, `{"message":"Authentication required","error":"Unauthorized","statusCode":401,"errorCode":"UNAUTHENTICATED","retryable":false}`},
		{"invalid token", "", "x.y.z", nil, 401, "Authentication required"},
		{"invalid token and a cookie", "", "x.y.z", []string{"Cookie: access_token=" + d.scene.token}, 200, ""},
		{"cookie", "", "", []string{"Cookie: access_token=" + d.scene.token}, 200, ""},
		{"token in the query", "?token=" + d.scene.token, "", nil, 401, "Authentication required"},
		{"link", "?" + query, "", nil, 200, ""},
		{"link and the token of a user without access", "?" + query, stranger, nil, 200, ""},
		{"link without signature", with("sig", ""), d.scene.token, nil, 401, "Missing signed URL parameters"},
		{"link without user", with("uid", ""), d.scene.token, nil, 401, "Missing signed URL parameters"},
		{"link without expiry", with("exp", ""), d.scene.token, nil, 401, "Missing signed URL parameters"},
		{"link with a malformed expiry", with("exp", "soon"), d.scene.token, nil, 401, "Invalid signed URL"},
		{"link with a later expiry", with("exp", expiry(2*time.Hour)), d.scene.token, nil, 401, "Invalid or expired signed URL"},
		{"link with a past expiry", with("exp", expiry(-10*time.Second)), d.scene.token, nil, 401, "Invalid or expired signed URL"},
		{"link with another user", with("uid", d.scene.vars["target"]), d.scene.token, nil, 401, "Invalid or expired signed URL"},
		{"link with another signature", with("sig", strings.Repeat("0", 64)), d.scene.token, nil, 401, "Invalid or expired signed URL"},
		{"user without access", "", stranger, nil, 403, "You must be a member of this community to access this file"},
	} {
		for _, path := range []string{"", "/metadata"} {
			res := fetch(t, "GET", d.url+path+tt.query, tt.token, tt.header...)
			if res.StatusCode != tt.status || !strings.Contains(res.body, tt.text) {
				t.Errorf("%s%s: got %d %.200s, want %d %s", tt.name, path, res.StatusCode, res.body, tt.status, tt.text)
			}
		}
	}
	otherFile := strings.ReplaceAll(link.URL, d.file.ID.String(), d.scene.vars["foreignAvatar"])
	if res := fetch(t, "GET", d.node.url()+otherFile, ""); res.StatusCode != http.StatusUnauthorized {
		t.Errorf("link with the id of another file: got %d, want 401", res.StatusCode)
	}
	d.stage.exec(t, `UPDATE app_user SET banned = true WHERE id = $1::uuid`, d.scene.vars["me"])
	if res := fetch(t, "GET", d.node.url()+link.URL, ""); res.StatusCode != http.StatusUnauthorized || !strings.Contains(res.body, "User not found or banned") {
		t.Errorf("link of a banned user: got %d %s, want 401", res.StatusCode, res.body)
	}
	d.stage.exec(t, `UPDATE app_user SET banned = false WHERE id = $1::uuid`, d.scene.vars["me"])
}

// checkByteRanges checks the parts of a response with several ranges.
func checkByteRanges(t *testing.T, res response, want []string) {
	t.Helper()
	kind, params, err := mime.ParseMediaType(res.Header.Get("Content-Type"))
	if err != nil || kind != "multipart/byteranges" || res.StatusCode != http.StatusPartialContent {
		t.Fatalf("several ranges: got %d %s, want 206 multipart/byteranges", res.StatusCode, kind)
	}
	parts := multipart.NewReader(strings.NewReader(res.body), params["boundary"])
	for _, w := range want {
		p, err := parts.NextPart()
		if err != nil {
			t.Fatal(err)
		}
		if b, err := io.ReadAll(p); err != nil || string(b) != w || p.Header.Get("Content-Range") == "" || p.Header.Get("Content-Type") != "text/plain; charset=utf-8" {
			t.Errorf("part of a response: got %q with headers %v, want %q", b, p.Header, w)
		}
	}
}
