package blob

import (
	"context"
	"regexp"
	"strings"

	cloudblob "gocloud.dev/blob"
)

// Package buckets sets these, to make the providers' clients repeat requests.
var (
	ConfigureClient = func(*cloudblob.Bucket) {}
	ConfigureUpload func(as func(any) bool) error
)

// Openers has those of package buckets, which take the place of a driver's own.
var Openers cloudblob.URLMux

func openURL(ctx context.Context, bucketURL string) (*cloudblob.Bucket, error) {
	openers := cloudblob.DefaultURLMux()
	if scheme, _, _ := strings.Cut(bucketURL, ":"); Openers.ValidBucketScheme(scheme) {
		openers = &Openers
	}
	bucket, err := openers.OpenBucket(ctx, bucketURL)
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
