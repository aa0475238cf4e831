package blob

import (
	"cmp"
	"fmt"
	"net/url"
	"os"
)

// PathStyleHint is in the errors of a bucket whose URL may lack that parameter. Without it, the client sends its requests to
// the host BUCKET.ENDPOINT. That fails in DNS, in TLS or in the store, so the error itself doesn't show the cause.
const PathStyleHint = "a self-hosted store needs use_path_style=true in its URL"

// customEndpoint returns the URL of an S3-compatible server, or "" for Amazon's own servers and other kinds of buckets.
func customEndpoint(bucket *url.URL) string {
	if bucket == nil || bucket.Scheme != "s3" {
		return ""
	}
	return cmp.Or(bucket.Query().Get("endpoint"), os.Getenv("AWS_ENDPOINT_URL_S3"), os.Getenv("AWS_ENDPOINT_URL"))
}

func mayNeedPathStyle(bucket *url.URL) bool {
	endpoint, err := url.Parse(customEndpoint(bucket))
	if err != nil || endpoint.Host == "" {
		return false
	}
	q := bucket.Query()
	return !q.Has("use_path_style") && !q.Has("s3ForcePathStyle") && !q.Has("hostname_immutable")
}

// withHint adds PathStyleHint to a failure of the bucket, if it applies.
func (b *Store) withHint(err error) error {
	if err == nil || !mayNeedPathStyle(b.bucketURL) {
		return err
	}
	return fmt.Errorf("%w (%s)", err, PathStyleHint)
}
