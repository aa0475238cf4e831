package buckets

import (
	"errors"
	"io"
	"math/rand/v2"
	"net/http"
	"time"

	"cloud.google.com/go/storage"
	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/ratelimit"
	"github.com/aws/aws-sdk-go-v2/aws/retry"
	awshttp "github.com/aws/aws-sdk-go-v2/aws/transport/http"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	cloudblob "gocloud.dev/blob"

	"github.com/rookery-chat/rookery/persistence/blob"
)

const (
	googleAttempts = 8  // in about 6 seconds
	s3Attempts     = 6  // in about 3 seconds
	s3BusyAttempts = 10 // in about 9 seconds

	s3AnswerTimeout = 3 * time.Minute // on a slow link, an upload can still be in the socket's buffer for much of this time
)

// Each request outlasts a busy moment of the bucket. Microsoft's client does that by default.
func init() { blob.ConfigureClient, blob.ConfigureUpload = retryInS3, retryUploadToGoogle }

// retryUploadToGoogle counts the attempts itself, because Google's client repeats an upload either never or forever.
func retryUploadToGoogle(as func(any) bool) error {
	if object := (**storage.ObjectHandle)(nil); as(&object) {
		failures := 0
		*object = (*object).Retryer(storage.WithPolicy(storage.RetryAlways), storage.WithErrorFunc(func(err error) bool {
			if failures++; err == nil { // a part has arrived
				failures = 0
			}
			return failures < googleAttempts && storage.ShouldRetry(err)
		}))
	}
	return nil
}

func retryInS3(bucket *cloudblob.Bucket) {
	if client := (*s3.Client)(nil); bucket.As(&client) {
		*client = *s3.New(client.Options(), func(o *s3.Options) { // URLs have no such options
			o.Retryer = retry.NewStandard(s3Retries)
			if sender, ok := o.HTTPClient.(*awshttp.BuildableClient); ok {
				o.HTTPClient = sender.WithTransportOptions(func(t *http.Transport) { t.ResponseHeaderTimeout = s3AnswerTimeout })
			}
		})
	}
}

func s3Retries(o *retry.StandardOptions) {
	o.MaxAttempts, o.RateLimiter = s3BusyAttempts, ratelimit.None
	o.Retryables = append(o.Retryables, retry.IsErrorRetryableFunc(func(err error) aws.Ternary {
		return aws.BoolTernary(blob.IsBusy(err) || errors.Is(err, io.ErrUnexpectedEOF)) // also status 429, and a truncated listing
	}))
	o.Backoff = retry.BackoffDelayerFunc(func(attempt int, err error) (time.Duration, error) {
		if attempt >= s3Attempts && !blob.IsBusy(err) {
			return 0, err
		}
		half := min(time.Second/32<<attempt, time.Second)
		return half + rand.N(half), nil
	})
}
