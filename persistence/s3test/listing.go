package s3test

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"testing"
)

// ListingFault changes the body of a listing whose status stays 200.
type ListingFault func(body string) string

var (
	listedEntry = regexp.MustCompile(`(?s)<Contents>.*?</Contents>|<CommonPrefixes>.*?</CommonPrefixes>`)

	// EmptyBody is what S3 may send if it fails after the status.
	EmptyBody ListingFault = func(string) string { return "" }
)

// CutAfter ends a listing after a number of entries, as an EmptyBody on its next page would.
func CutAfter(entries int) ListingFault {
	return func(body string) string {
		left := entries
		return listedEntry.ReplaceAllStringFunc(body, func(entry string) string {
			if left--; left < 0 {
				return ""
			}
			return entry
		})
	}
}

// Omit removes the entries that contain a text.
func Omit(text string) ListingFault {
	return func(body string) string {
		return listedEntry.ReplaceAllStringFunc(body, func(entry string) string {
			if strings.Contains(entry, text) {
				return ""
			}
			return entry
		})
	}
}

// FaultyListings is a bucket whose listings a test can spoil.
type FaultyListings struct {
	URL, Dir string // see Start

	mu                 sync.Mutex
	fault              ListingFault
	first, last, count int
}

// StartFaultyListings is Start with a proxy in front of the server.
func StartFaultyListings(t *testing.T) *FaultyListings {
	t.Helper()
	t.Setenv("AWS_EC2_METADATA_DISABLED", "true")
	bucket, dir := Start(t)
	bucket, endpoint, _ := strings.Cut(bucket, "endpoint=")
	target, err := url.Parse(endpoint)
	if err != nil {
		t.Fatal(err)
	}
	b, server := &FaultyListings{Dir: dir}, httputil.NewSingleHostReverseProxy(target)
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fault := b.faultFor(r)
		if fault == nil {
			server.ServeHTTP(w, r)
			return
		}
		listing := httptest.NewRecorder()
		server.ServeHTTP(listing, r)
		_, _ = w.Write([]byte(fault(listing.Body.String())))
	}))
	t.Cleanup(proxy.Close)
	b.URL = bucket + "endpoint=" + proxy.URL
	return b
}

// Spoil applies a fault to the listings from first to last, counted from 1, while use runs. It returns how many listings there were.
func (b *FaultyListings) Spoil(fault ListingFault, first, last int, use func()) (listings int) {
	b.mu.Lock()
	b.fault, b.count = fault, 0
	b.first, b.last = first, last
	b.mu.Unlock()
	use()
	b.mu.Lock()
	defer b.mu.Unlock()
	b.fault = nil
	return b.count
}

func (b *FaultyListings) faultFor(r *http.Request) ListingFault {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !r.URL.Query().Has("list-type") {
		return nil
	}
	if b.count++; b.count < b.first || b.count > b.last {
		return nil
	}
	return b.fault
}
