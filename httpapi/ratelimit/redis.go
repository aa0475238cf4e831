package ratelimit

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"
)

const (
	redisTimeout = 100 * time.Millisecond
	redisPause   = 2 * time.Second // how long a node does not use Redis after a failure
	redisPrefix  = "rookery:limit:"
)

// hitScript counts a hit in Redis, as memoryCounter does in memory, but with the clock of Redis. A limit allows Max hits in
// a window of the length Per. One more hit starts a block: all hits are refused for the time Per.
//
// The state of a key is a hash. Each limit has the fields h (hits), e (end of the window) and b (end of the block, or 0).
// The field names end with the index of the limit, as in h0. The hash expires when its last window or block ends.
//
// KEYS[1] is the key. ARGV has two numbers for each limit: Max, and Per in milliseconds.
//
// The result starts with the index of the limit that refused the hit, or -1. Two numbers follow for each limit that was
// checked: the remaining hits, and the milliseconds until its window or block ends.
var hitScript = redis.NewScript(`
local time = redis.call('TIME') -- seconds and microseconds
local now = time[1] * 1000 + math.floor(time[2] / 1000)
local lastEnd = now -- when the last window or block ends
local refusedBy = -1
local out = {}
local function addResult(remainingHits, msUntilEnd)
	out[#out + 1] = remainingHits
	out[#out + 1] = msUntilEnd
end
for i = 0, (#ARGV / 2) - 1 do
	local max, per = tonumber(ARGV[2 * i + 1]), tonumber(ARGV[2 * i + 2])
	local state = redis.call('HMGET', KEYS[1], 'h' .. i, 'e' .. i, 'b' .. i)
	local hits, windowEnd, blockEnd = tonumber(state[1] or 0), tonumber(state[2] or 0), tonumber(state[3] or 0)
	if blockEnd > now then
		lastEnd = math.max(lastEnd, blockEnd)
		refusedBy = i
		addResult(0, blockEnd - now)
		break
	end
	if blockEnd ~= 0 or windowEnd <= now then -- a block or the window is over: start a new window
		hits, windowEnd, blockEnd = 0, now + per, 0
	end
	hits = hits + 1
	local startsBlock = hits > max
	if startsBlock then
		blockEnd = now + per
	end
	redis.call('HSET', KEYS[1], 'h' .. i, hits, 'e' .. i, windowEnd, 'b' .. i, blockEnd)
	lastEnd = math.max(lastEnd, windowEnd, blockEnd)
	if startsBlock then
		refusedBy = i
		addResult(0, per)
		break
	end
	addResult(max - hits, windowEnd - now)
end
-- Never shorten the life of the hash. A refusal skips the remaining limits, and their windows may end after lastEnd.
local ttl = redis.call('PTTL', KEYS[1])
if lastEnd - now > ttl then
	redis.call('PEXPIRE', KEYS[1], math.max(1, lastEnd - now))
end
table.insert(out, 1, refusedBy)
return out`)

// redisCounter counts the hits of all nodes together in Redis. When Redis fails, each node counts its
// own hits in memory for redisPause.
type redisCounter struct {
	client      redis.UniversalClient
	local       *memoryCounter
	log         *slog.Logger
	timeout     time.Duration // redisTimeout, or more in tests
	pausedUntil atomic.Int64  // Unix milliseconds
}

func newRedisCounter(client redis.UniversalClient, log *slog.Logger) *redisCounter {
	return &redisCounter{client: client, local: newMemoryCounter(), log: log, timeout: redisTimeout}
}

// hit counts a hit against each of the limits. Hits with the same key are counted together. now is in Unix milliseconds.
func (l *redisCounter) hit(ctx context.Context, key string, limits []Limit, now int64) hitResult {
	if now >= l.pausedUntil.Load() {
		r, err := l.hitRedis(ctx, key, limits)
		if err == nil {
			return r
		}
		l.pause(now, err)
	}
	return l.local.hit(ctx, key, limits, now)
}

// clear deletes a key in memory and in Redis. While Redis is unreachable, the key stays there until its
// last window or block ends.
func (l *redisCounter) clear(ctx context.Context, key string) {
	l.local.clear(ctx, key)
	now := time.Now().UnixMilli()
	if now < l.pausedUntil.Load() {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), l.timeout)
	defer cancel()
	if err := l.client.Del(ctx, redisPrefix+key).Err(); err != nil {
		l.pause(now, err)
	}
}

// pause makes this node count in memory for redisPause. If several requests fail at the same time, only one
// logs the failure.
func (l *redisCounter) pause(now int64, err error) {
	until := l.pausedUntil.Load()
	isPaused := now < until
	if !isPaused && l.pausedUntil.CompareAndSwap(until, now+redisPause.Milliseconds()) {
		l.log.Warn("Redis does not respond; until it does, each node counts rate limits on its own", "error", err)
	}
}

func (l *redisCounter) run(ctx context.Context, script *redis.Script, key string, args ...any) *redis.Cmd {
	// A client that disconnects must not cancel the script, because that would count as a failure of Redis.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), l.timeout)
	defer cancel()
	return script.Run(ctx, l.client, []string{key}, args...)
}

func appendLimits(args []any, limits []Limit) []any {
	for _, limit := range limits {
		args = append(args, limit.Max, limit.Per.Milliseconds())
	}
	return args
}

func (l *redisCounter) hitRedis(ctx context.Context, key string, limits []Limit) (hitResult, error) {
	out, err := l.run(ctx, hitScript, redisPrefix+key, appendLimits(make([]any, 0, 2*maxLimits), limits)...).Int64Slice()
	if err != nil {
		return hitResult{}, err
	}
	r := hitResult{refusedBy: int(out[0])}
	pairs := out[1:] // two numbers for each limit that was checked
	for i := range len(pairs) / 2 {
		r.states[i] = limitState{remaining: int(pairs[2*i]), resetIn: pairs[2*i+1]}
	}
	return r, nil
}
