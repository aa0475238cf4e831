package buckets

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/blob"
)

// Uploads of members and of backups both go through blob.Store.Create.
func TestUploadOutlastsBusyBucket(t *testing.T) {
	testenv.Part(t, "packages")
	var status, refusals atomic.Int64
	var stored atomic.Bool
	bucket := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		if refusals.Add(-1) >= 0 {
			w.Header().Set("Retry-After-Ms", "1")
			w.WriteHeader(int(status.Load()))
			return
		}
		stored.Store(strings.Contains(string(body), "the upload"))
		if r.Header.Get("X-Ms-Blob-Type") != "" {
			w.WriteHeader(http.StatusCreated)
		}
		_, _ = io.WriteString(w, "{}")
	}))
	defer bucket.Close()
	host := bucket.Listener.Addr().String()
	for name, value := range map[string]string{
		"AWS_EC2_METADATA_DISABLED": "true", "AWS_ACCESS_KEY_ID": "key", "AWS_SECRET_ACCESS_KEY": "secret",
		"GCE_METADATA_HOST": host, "STORAGE_EMULATOR_HOST": host, "AZURE_STORAGE_ACCOUNT": "test", "AZURE_STORAGE_KEY": "c2VjcmV0",
	} {
		t.Setenv(name, value)
	}
	amazon := "s3://rookery?region=us-east-1&use_path_style=true&endpoint=" + bucket.URL
	azure := "azblob://rookery?protocol=http&domain=" + host
	for _, row := range []struct {
		url              string
		status, refusals int64
		wantsBusy        bool
	}{
		{url: "gs://rookery", status: 503, refusals: 1},
		{url: "gs://rookery", status: 429, refusals: 1},
		{url: "gs://rookery", status: 503, refusals: googleAttempts, wantsBusy: true},
		{url: amazon, status: 503, refusals: 4},
		{url: amazon, status: 429, refusals: 1},
		{url: amazon, status: 503, refusals: s3BusyAttempts, wantsBusy: true},
		{url: azure, status: 503, refusals: 1},
		{url: azure, status: 503, refusals: 4, wantsBusy: true},
	} {
		t.Run(fmt.Sprint(row.url[:2], "/", row.status, "/", row.refusals), func(t *testing.T) {
			destination, err := blob.OpenDestination(t.Context(), blob.Address(row.url))
			if err != nil {
				t.Fatal(err)
			}
			defer destination.Close()
			status.Store(row.status)
			refusals.Store(row.refusals)
			stored.Store(false)
			err = destination.Write(t.Context(), "upload", func(w io.Writer) error {
				_, err := io.WriteString(w, "the upload")
				return err
			})
			if blob.IsBusy(err) != row.wantsBusy || (err != nil) != row.wantsBusy || stored.Load() == row.wantsBusy {
				t.Errorf("stored: %v, error: %v", stored.Load(), err)
			}
		})
	}
}
