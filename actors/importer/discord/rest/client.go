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
	maxResponseBytes = 32 << 20
	silenceTimeout   = time.Minute // without a byte of the response
)

// dispensable matches the routes whose failure must not hold up an import.
var dispensable = regexp.MustCompile(`/reactions/|/scheduled-events|/(onboarding|webhooks)$`)

// Client reads as one bot.
type Client struct {
	site            discord.Site
	token           string // empty: anonymous
	http            http.Client
	limits          *limits
	api, cdn, media host
}

// NewClient returns a Client for the bot with this token.
func NewClient(site discord.Site, token string, retry Retry) *Client {
	retry.FirstDelay = cmp.Or(retry.FirstDelay, defaultFirstDelay)
	c := &Client{site: site, token: token, limits: newLimits()}
	c.api.Retry, c.cdn.Retry, c.media.Retry = retry, retry, retry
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
	return ok && (r.Code != 0 || r.Status == http.StatusNotFound && r.Message != "") || errors.Is(err, importer.ErrUnavailable)
}

// IsForbidden reports whether the bot lacks a permission.
func IsForbidden(err error) bool {
	r, ok := errors.AsType[*Refusal](err)
	return ok && r.Code != 0 && r.Status == http.StatusForbidden
}

// Get decodes the reply of a route, such as /channels/1/messages?limit=100.
func (c *Client) Get(ctx context.Context, route string, reply any) error {
	var body bytes.Buffer
	err := c.api.retry(ctx, func() error {
		release, err := c.limits.acquire(ctx, route, &c.api)
		if err != nil {
			return err
		}
		defer release()
		body.Reset()
		status, header, err := c.get(ctx, c.site.API(route), c.token, &body, maxResponseBytes)
		err = cmp.Or(err, c.api.errorOf(status, header, body.Bytes()))
		c.limits.update(route, header, err)
		if status >= http.StatusInternalServerError && !isRateLimit(err) && dispensable.MatchString(route) {
			return importer.ErrUnavailable
		}
		return err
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

// errorOf also pauses the host if the response says so.
func (h *host) errorOf(status int, header http.Header, body []byte) error {
	switch {
	case status == http.StatusOK:
		return nil
	case status == http.StatusTooManyRequests,
		status == http.StatusServiceUnavailable && parseSeconds(header.Get("Retry-After")) > h.longWait():
		limited := rateLimitOf(header, body)
		h.pause(time.Duration(limited))
		return limited
	case status >= http.StatusInternalServerError:
		return fmt.Errorf("status %d", status)
	}
	refusal := &Refusal{Status: status}
	_ = json.Unmarshal(body, refusal) // it may be a page
	return refusal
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
