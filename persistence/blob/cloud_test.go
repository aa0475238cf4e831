package blob_test

import (
	"bytes"
	"crypto/rand"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/blob/blobtest"
	"github.com/rookery-chat/rookery/persistence/s3test"
)

// withoutChecksumSupport returns the URL of the same bucket behind a proxy. The proxy refuses requests with Amazon's newer
// checksums, as some S3-compatible servers do.
func withoutChecksumSupport(t *testing.T, bucket string) string {
	t.Helper()
	u, err := url.Parse(bucket)
	if err != nil {
		t.Fatal(err)
	}
	q := u.Query()
	to, err := url.Parse(q.Get("endpoint"))
	if err != nil {
		t.Fatal(err)
	}
	proxy := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(to)
		r.Out.Host = r.In.Host // the signature of the request covers it
	}}
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		for name, values := range r.Header {
			if strings.Contains(strings.ToLower(name), "checksum") || name == "X-Amz-Trailer" || strings.Contains(values[0], "aws-chunked") {
				http.Error(w, "unknown header "+name, http.StatusNotImplemented)
				return
			}
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(s.Close)
	q.Set("endpoint", s.URL)
	u.RawQuery = q.Encode()
	return u.String()
}

// The storage works with a server that refuses checksums.
func TestBlobsWithoutChecksums(t *testing.T) {
	testenv.Part(t, "packages")
	t.Setenv("AWS_EC2_METADATA_DISABLED", "true")
	bucket, dir := s3test.Start(t)
	s := blobtest.Open(t, blob.Config{Dir: t.TempDir(), URL: withoutChecksumSupport(t, bucket)}, dir)
	for _, size := range []int{0, 1000, 12 << 20} { // the last one is uploaded in parts
		content := make([]byte, size)
		_, _ = rand.Read(content)
		path := blob.NewPath()
		s.Write(t, path, content)
		r, err := s.Open(t.Context(), s.NewFileStorageType(), path, 0, int64(size))
		if err != nil {
			t.Fatal(err)
		}
		got, err := io.ReadAll(r)
		r.Close()
		if err != nil || !bytes.Equal(got, content) {
			t.Errorf("%d of %d bytes, %v", len(got), size, err)
		}
		if err := s.Delete(t.Context(), s.NewFileStorageType(), path); err != nil {
			t.Error(err)
		}
	}
	if files := s.Files(); len(files) != 0 {
		t.Errorf("files after the deletion: %q", files)
	}
}

// An operator can switch the checksums on in the URL.
func TestChecksumsAsConfigured(t *testing.T) {
	testenv.Part(t, "packages")
	t.Setenv("AWS_EC2_METADATA_DISABLED", "true")
	bucket, dir := s3test.Start(t)
	s := blobtest.Open(t, blob.Config{Dir: t.TempDir(), URL: withoutChecksumSupport(t, bucket) + "&request_checksum_calculation=when_supported"}, dir)
	w, err := s.Create(t.Context(), s.NewFileStorageType(), blob.NewPath())
	if err != nil {
		t.Fatal(err)
	}
	_, _ = w.Write([]byte("x")) // Close returns the error
	if err := w.Close(); err == nil || !strings.Contains(err.Error(), "501") {
		t.Errorf("the server refuses checksums, but Close returned %v", err)
	}
}
