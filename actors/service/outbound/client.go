package outbound

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"time"
)

const (
	maxHeaderBytes  = 64 << 10 // of a response
	maxConnsPerHost = 16
	maxIdleConns    = 64
	idleTimeout     = 90 * time.Second

	projectURL = "https://github.com/rookery-chat/rookery"
)

// ErrTooLarge means that a body exceeds its limit.
var ErrTooLarge = errors.New("the response is too large")

// StatusError is a status other than 200.
type StatusError int

func (e StatusError) Error() string { return fmt.Sprintf("the response has status %d", int(e)) }

// Client is an HTTP client that connects only to addresses that its Guard allows.
type Client struct {
	*http.Client
	userAgent string
}

// Client returns a new client. timeout covers a whole request, with its redirects and the body of the response. After
// maxRedirects, the next redirect is the response.
func (g Guard) Client(timeout time.Duration, maxRedirects int) Client {
	// Many websites serve their metadata without scripts only to clients that call themselves a bot. Wikimedia demands a contact.
	userAgent := "Mozilla/5.0 (compatible; Rookerybot/1.0; +" + cmp.Or(g.Contact, projectURL) + ")"
	return Client{userAgent: userAgent, Client: &http.Client{
		Transport: &http.Transport{
			DialContext: func(ctx context.Context, _, hostPort string) (net.Conn, error) {
				ctx, cancel := context.WithTimeout(ctx, timeout) // the transport keeps dialing after a request has ended
				defer cancel()
				return g.dial(ctx, hostPort)
			},
			ForceAttemptHTTP2: true, TLSHandshakeTimeout: timeout, MaxResponseHeaderBytes: maxHeaderBytes,
			MaxConnsPerHost: maxConnsPerHost, MaxIdleConns: maxIdleConns, IdleConnTimeout: idleTimeout,
		},
		Timeout: timeout,
		CheckRedirect: func(next *http.Request, earlier []*http.Request) error {
			if len(earlier) > maxRedirects {
				return http.ErrUseLastResponse
			}
			next.Header.Del("Referer") // the previous URL may be secret
			escapeQuery(next.URL)
			return nil
		},
	}}
}

// WithCookies returns a copy of the client that keeps cookies, and has none yet.
func (c Client) WithCookies() Client {
	c.Client = new(*c.Client)
	c.Jar, _ = cookiejar.New(nil) // never fails
	return c
}

var unsafeInQuery = regexp.MustCompile(`[^!-~]+|["<>]`)

// escapeQuery escapes what browsers do. Package url sends a query as it is, and strict servers refuse that.
func escapeQuery(u *url.URL) {
	u.RawQuery = unsafeInQuery.ReplaceAllStringFunc(u.RawQuery, url.PathEscape)
}

// Fetch sends a GET request, and fails unless the status is 200. Its errors don't contain the URL, which may be secret.
func (c Client) Fetch(ctx context.Context, address, accept string) (*http.Response, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil, errors.New("invalid URL")
	}
	escapeQuery(req.URL)
	req.Header.Set("Accept", accept)
	req.Header.Set("User-Agent", c.userAgent)
	resp, err := c.Do(req)
	if err != nil {
		return nil, WithoutURL(err)
	}
	if resp.StatusCode != http.StatusOK {
		_ = resp.Body.Close()
		return nil, StatusError(resp.StatusCode)
	}
	return resp, nil
}

// Download is like Fetch, but returns the body, which may have at most limit bytes.
func (c Client) Download(ctx context.Context, address, accept string, limit int) ([]byte, error) {
	resp, err := c.Fetch(ctx, address, accept)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	return ReadBody(resp, limit)
}

// ReadBody reads a body that may have at most limit bytes after decompression.
func ReadBody(resp *http.Response, limit int) ([]byte, error) {
	if resp.ContentLength > int64(limit) {
		return nil, ErrTooLarge
	}
	body, err := io.ReadAll(io.LimitReader(resp.Body, int64(limit)+1))
	if len(body) > limit {
		return nil, ErrTooLarge
	}
	return body, err
}

// WithoutURL removes the URL from the error of a request.
func WithoutURL(err error) error {
	if u, ok := errors.AsType[*url.Error](err); ok {
		return u.Err
	}
	return err
}
