package blob

import (
	"context"
	"net/url"
	"regexp"

	cloudblob "gocloud.dev/blob"
)

// Package buckets sets these, to make the providers' clients repeat requests.
var (
	ConfigureClient = func(*cloudblob.Bucket) {}
	ConfigureUpload func(as func(any) bool) error
)

// Openers has, by scheme, what package buckets uses instead of a driver's own way to open a URL.
var Openers = map[string]func(context.Context, *url.URL) (*cloudblob.Bucket, error){}

func openURL(ctx context.Context, bucketURL string) (*cloudblob.Bucket, error) {
	if address, err := url.Parse(bucketURL); err == nil && Openers[address.Scheme] != nil {
		return Openers[address.Scheme](ctx, address)
	}
	bucket, err := cloudblob.OpenBucket(ctx, bucketURL)
	if err == nil {
		ConfigureClient(bucket)
	}
	return bucket, err
}

// These read the text of an error, because its type would link the libraries of Amazon, Google and Microsoft.
var (
	busyStatus   = regexp.MustCompile(`(StatusCode:|Error|response code|RESPONSE) (429|503)\b`)
	archivedCode = regexp.MustCompile(`InvalidObjectState|BlobArchived`)
)

// IsBusy reports whether a bucket has asked for fewer requests, or is unavailable for the moment.
func IsBusy(err error) bool { return err != nil && busyStatus.MatchString(err.Error()) }

// IsArchived reports whether a blob can't be read because it is in an archive storage class.
func IsArchived(err error) bool { return err != nil && archivedCode.MatchString(err.Error()) }
