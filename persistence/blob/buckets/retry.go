package buckets

import (
	"math/rand/v2"
	"net/http"
	"time"

	"cloud.google.com/go/storage"
	"github.com/aws/aws-sdk-go-v2/aws/ratelimit"
	"github.com/aws/aws-sdk-go-v2/aws/retry"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	cloudblob "gocloud.dev/blob"

	"github.com/rookery-chat/rookery/persistence/blob"
)

const (
	s3Attempts     = 6  // in about 3 seconds
	s3BusyAttempts = 10 // in about 9 seconds
)

func init() { blob.ConfigureClient = configureRetries }

// configureRetries lets each request outlast a busy moment of the bucket. Microsoft's client does that by default.
func configureRetries(bucket *cloudblob.Bucket) {
	if google := (*storage.Client)(nil); bucket.As(&google) {
		google.SetRetry(storage.WithPolicy(storage.RetryAlways)) // by default, it never repeats an upload or a deletion
	}
	if amazon := (*s3.Client)(nil); bucket.As(&amazon) {
		*amazon = *s3.New(amazon.Options(), func(o *s3.Options) { o.Retryer = retry.NewStandard(s3Retries) }) // URLs have no such option
	}
}

func s3Retries(o *retry.StandardOptions) {
	o.MaxAttempts, o.RateLimiter = s3BusyAttempts, ratelimit.None
	o.Retryables = append(o.Retryables, retry.RetryableHTTPStatusCode{Codes: map[int]struct{}{http.StatusTooManyRequests: {}}})
	o.Backoff = retry.BackoffDelayerFunc(func(attempt int, err error) (time.Duration, error) {
		if attempt >= s3Attempts && !blob.IsBusy(err) {
			return 0, err
		}
		half := min(time.Second/32<<attempt, time.Second)
		return half + rand.N(half), nil
	})
}
