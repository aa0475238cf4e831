package rest

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

const (
	maxResponseBytes         = 32 << 20
	silenceTimeout           = time.Minute // without a byte of the response
	firstPause, longestPause = 100 * time.Millisecond, 30 * time.Second
)

// dispensable matches the routes whose failure must not hold up an import.
var dispensable = regexp.MustCompile(`/reactions/|/(onboarding|scheduled-events|webhooks)$`)

// Client reads as one bot.
type Client struct {
	site     discord.Site
	token    string // empty: anonymous
	patience time.Duration
	http     http.Client
	limits   limits
}

// NewClient returns a Client that repeats a failing request until patience has passed.
func NewClient(site discord.Site, token string, patience time.Duration) *Client {
	c := &Client{site: site, token: token, patience: patience, limits: newLimits()}
	c.http.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return c
}

// Refusal is a response that another attempt would get too.
type Refusal struct {
	Status  int `json:"-"`
	Code    int // 0: it doesn't come from the API, but from something like a firewall
	Message string
}

func (r *Refusal) Error() string {
	return strings.TrimSpace(fmt.Sprintf("Discord answers with status %d %s", r.Status, importer.Printable(r.Message)))
}

// IsInaccessible reports whether the bot may not read something, or it was deleted or is broken.
func IsInaccessible(err error) bool {
	r, ok := errors.AsType[*Refusal](err)
	return ok && (r.Code != 0 || r.Status == http.StatusNotFound && r.Message != "" || r.Status >= http.StatusInternalServerError)
}

// Get decodes the reply of a route, such as /channels/1/messages?limit=100.
func (c *Client) Get(ctx context.Context, route string, reply any) error {
	var body bytes.Buffer
	badResponses := 0
	err := c.retry(ctx, func() error {
		if err := c.limits.wait(ctx, route); err != nil {
			return err
		}
		body.Reset()
		status, header, err := c.get(ctx, c.site.API(route), c.token, &body, maxResponseBytes)
		c.limits.update(route, header)
		if status >= http.StatusInternalServerError && dispensable.MatchString(route) {
			if badResponses++; badResponses == maxBadResponses {
				return &Refusal{Status: status}
			}
		}
		return cmp.Or(err, errorOf(status, header, body.Bytes()))
	})
	if r, ok := errors.AsType[*Refusal](err); ok && r.Status == http.StatusUnauthorized {
		return protocol.ErrDiscordToken
	}
	if err == nil {
		err = json.Unmarshal(body.Bytes(), reply)
	}
	if err != nil {
		return fmt.Errorf("read %s: %w", route, err)
	}
	return nil
}

func errorOf(status int, header http.Header, body []byte) error {
	switch {
	case status == http.StatusOK:
		return nil
	case status == http.StatusTooManyRequests:
		return rateLimitOf(header, body)
	case status >= http.StatusInternalServerError:
		return fmt.Errorf("status %d", status)
	}
	refusal := &Refusal{Status: status}
	_ = json.Unmarshal(body, refusal) // it may be a page
	return refusal
}

// retry repeats an attempt until it succeeds or is refused.
func (c *Client) retry(ctx context.Context, attempt func() error) error {
	deadline := time.Now().Add(c.patience)
	for pause := firstPause; ; pause = min(2*pause, longestPause) {
		err := attempt()
		_, isRefused := errors.AsType[*Refusal](err)
		if err == nil || isRefused || isAboutDisk(err) {
			return err
		}
		limited, _ := errors.AsType[rateLimit](err)
		wait := max(pause, time.Duration(limited))
		if time.Until(deadline) < wait { // as text, because callers would take a network error for one of Postgres
			return cmp.Or(ctx.Err(), fmt.Errorf("%w (%s)", importer.ErrUnreachable, err.Error()))
		}
		if err := sleep(ctx, wait); err != nil {
			return err
		}
	}
}

// get copies at most limit bytes of a response. The status is 0 if there is none.
func (c *Client) get(ctx context.Context, address, token string, to io.Writer, limit int64) (status int, _ http.Header, _ error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	silence := time.AfterFunc(silenceTimeout, cancel)
	defer silence.Stop()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return 0, nil, &Refusal{Status: http.StatusBadRequest}
	}
	req.Header.Set("User-Agent", discord.UserAgent)
	if token != "" {
		req.Header.Set("Authorization", "Bot "+token)
	}
	resp, err := c.http.Do(req)
	if err != nil {
		return 0, nil, err
	}
	defer resp.Body.Close()
	_, err = io.Copy(io.MultiWriter(to, keepAlive{silence}), io.LimitReader(resp.Body, limit))
	return resp.StatusCode, resp.Header, err
}

type keepAlive struct{ silence *time.Timer }

func (k keepAlive) Write(p []byte) (int, error) {
	k.silence.Reset(silenceTimeout)
	return len(p), nil
}

func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err()
}
