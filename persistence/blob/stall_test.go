package blob_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/blob"
)

// stallingBucket has one blob. It applies one fault to each request, until none is left.
type stallingBucket struct {
	mu      sync.Mutex
	faults  []string
	offsets []int // of the requests
}

const stalledContent = "0123456789"

func (b *stallingBucket) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	fault, offset := "", 0
	_, _ = fmt.Sscanf(r.Header.Get("Range"), "bytes=%d-", &offset)
	b.mu.Lock()
	if len(b.faults) > 0 {
		fault, b.faults = b.faults[0], b.faults[1:]
	}
	b.offsets = append(b.offsets, offset)
	b.mu.Unlock()
	body := stalledContent[offset:]
	if r.URL.Query().Has("list-type") {
		body = "<ListBucketResult><Contents><Key>a</Key><Size>10</Size><LastModified>2031-05-01T04:00:00Z</LastModified></Contents>" +
			"</ListBucketResult>"
	}
	if fault != "empty" {
		w.Header().Set("Content-Length", fmt.Sprint(len(body)))
	}
	switch fault {
	case "":
		_, _ = io.WriteString(w, body)
	case "body":
		_, _ = io.WriteString(w, body[:1])
		_ = http.NewResponseController(w).Flush()
		<-r.Context().Done()
	case "header":
		<-r.Context().Done()
	}
}

func TestStalledReads(t *testing.T) {
	testenv.Part(t, "packages")
	t.Setenv("AWS_EC2_METADATA_DISABLED", "true")
	t.Setenv("AWS_ACCESS_KEY_ID", "key")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "secret")
	blob.SetReadTimeout(t, 400*time.Millisecond)
	read := func(d *blob.Destination) (any, error) {
		r, _, err := d.Open(t.Context(), "a")
		if err != nil {
			return nil, err
		}
		defer r.Close()
		content, err := io.ReadAll(r)
		return string(content), err
	}
	size := func(d *blob.Destination) (any, error) { return d.Size(t.Context(), "a") }
	list := func(d *blob.Destination) (any, error) { return d.Names(t.Context(), "") }
	for _, row := range []struct {
		use     func(*blob.Destination) (any, error)
		faults  string
		want    string // the result, or the end of the error
		offsets []int  // without repetitions
	}{
		{read, "header", stalledContent, []int{0}},
		{read, "body body body body body", stalledContent, []int{0, 1, 2, 3, 4, 5}},
		{read, "header header header header", "has stopped answering", []int{0}},
		{read, "body header header header", "has stopped answering", []int{0, 1}},
		{read, "body empty empty empty", "unexpected EOF", []int{0, 1}},
		{size, "header", "10", []int{0}},
		{list, "body", "[a]", []int{0}},
		{list, "header body header body", "has stopped answering", []int{0}},
	} {
		bucket := &stallingBucket{faults: strings.Fields(row.faults)}
		server := httptest.NewServer(bucket)
		d, err := blob.OpenDestination(t.Context(), blob.Address("s3://b?region=us-east-1&use_path_style=true&endpoint="+server.URL))
		if err != nil {
			t.Fatal(err)
		}
		got, err := row.use(d)
		if err != nil {
			got = err
		}
		d.Close()
		server.Close()
		if offsets := slices.Compact(bucket.offsets); !strings.HasSuffix(fmt.Sprint(got), row.want) || !slices.Equal(offsets, row.offsets) {
			t.Errorf("%s: got %v from the offsets %v, want %s", row.faults, got, offsets, row.want)
		}
	}
}
