package discordapi

import (
	"cmp"
	"errors"
	"fmt"
	"hash/crc32"
	"strconv"
	"time"

	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	globalLimits = []ratelimit.Limit{{Name: "short", Max: 50, Per: time.Second}}     // for all requests of a client, as on Discord
	bucketLimits = []ratelimit.Limit{{Name: "short", Max: 25, Per: 5 * time.Second}} // for one route in one channel or guild
)

const scopeHeader = "X-RateLimit-Scope"

// limit counts the request for a client, such as a bot, and describes its bucket in the headers.
func (r *request) limit(client string) error { return r.limitFrom(client, ratelimit.Source{}) }

// limitLookup counts a request without a token against the limits of its network.
func (r *request) limitLookup(kind string) error {
	_, err := r.api.cfg.Limiter.HitFrom(r.Ctx, kind, ratelimit.SourceOf(r.Caller), ratelimit.ByClass[protocol.RatePerItem])
	return err
}

// limitFrom is limit per network.
func (r *request) limitFrom(client string, from ratelimit.Source) error {
	limiter, h := r.api.cfg.Limiter, r.w.Header()
	if limiter == nil {
		return nil
	}
	if _, err := limiter.HitFrom(r.Ctx, "discord|"+client, from, globalLimits); err != nil {
		h.Set(scopeHeader, "global")
		h.Set("X-RateLimit-Global", "true")
		return err
	}
	bucket := fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(r.row.method+r.row.path)))
	major, _ := strconv.ParseUint(cmp.Or(r.params["channel"], r.params["guild"]), 10, 64) // so that each ID has one spelling
	return r.limitBucket(fmt.Sprint(from.Key("discord|"+client), "|", bucket, "|", major), bucket, bucketLimits)
}

// limitBucket counts the request under a key, and describes the first of the limits in the headers. It needs a Limiter.
func (r *request) limitBucket(key, bucket string, limits []ratelimit.Limit) error {
	h := r.w.Header()
	usage, err := r.api.cfg.Limiter.Hit(r.Ctx, key, limits)
	remaining, resetIn := usage.Remaining(0)
	if refusal, isRefused := errors.AsType[*ratelimit.Error](err); isRefused {
		h.Set(scopeHeader, "user")
		resetIn = refusal.Refusal.RetryAfter
	}
	// All or none of these: discord.py fails on a part of them.
	h.Set("X-RateLimit-Bucket", bucket)
	h.Set("X-RateLimit-Limit", strconv.Itoa(limits[0].Max))
	h.Set("X-RateLimit-Remaining", strconv.Itoa(remaining))
	h.Set("X-RateLimit-Reset", fmt.Sprintf("%.3f", float64(time.Now().Add(resetIn).UnixMilli())/1000))
	h.Set("X-RateLimit-Reset-After", fmt.Sprintf("%.3f", resetIn.Seconds()))
	return err
}
