package ratelimit

import (
	"context"
	"slices"
	"time"

	"github.com/redis/go-redis/v9"
)

// The attempts of a key are a sorted set, with their start as the score. A member is "running:ID" or "TARGET:ID".
const attemptsPrefix = redisPrefix + "attempts|"

// beginScript adds an attempt unless a limit is full. ARGV has the ID, and then Max and Per of each limit. The result has
// two numbers for each earlier attempt: its age in milliseconds, and 1 if it is running.
var beginScript = redis.NewScript(`
local time = redis.call('TIME')
local now, longest = time[1] * 1000 + math.floor(time[2] / 1000), ARGV[#ARGV]
redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', now - longest)
local earlier, out = redis.call('ZRANGE', KEYS[1], 0, -1, 'WITHSCORES'), {}
for i = 1, #earlier, 2 do
	out[i], out[i + 1] = now - earlier[i + 1], earlier[i]:find('^running:') and 1 or 0
end
for i = 2, #ARGV, 2 do
	if redis.call('ZCOUNT', KEYS[1], now - ARGV[i + 1] + 1, '+inf') >= tonumber(ARGV[i]) then
		return out
	end
end
redis.call('ZADD', KEYS[1], now, 'running:' .. ARGV[1])
redis.call('PEXPIRE', KEYS[1], longest)
return out`)

// endScript ends an attempt. ARGV has its ID, its target and an attemptEnd.
var endScript = redis.NewScript(`
local running, target = 'running:' .. ARGV[1], ARGV[2] .. ':'
local startedAt = redis.call('ZSCORE', KEYS[1], running)
if startedAt and ARGV[3] == '0' then
	redis.call('ZADD', KEYS[1], startedAt, target .. ARGV[1])
elseif ARGV[3] == '2' then
	for _, member in ipairs(redis.call('ZRANGE', KEYS[1], 0, -1)) do
		if member:sub(1, #target) == target then
			redis.call('ZREM', KEYS[1], member)
		end
	end
end
return redis.call('ZREM', KEYS[1], running) -- last, because an empty set would lose its expiry`)

func (l *redisCounter) begin(ctx context.Context, key string, limits []Limit, entry attemptEntry) hitResult {
	if entry.startedAt < l.pausedUntil.Load() {
		return l.local.begin(ctx, key, limits, entry)
	}
	out, err := l.run(ctx, beginScript, attemptsPrefix+key, appendLimits([]any{entry.id}, limits)...).Int64Slice()
	if err != nil {
		l.pause(entry.startedAt, err)
		return l.local.begin(ctx, key, limits, entry)
	}
	earlier := make([]attemptEntry, 0, len(out)/2)
	for pair := range slices.Chunk(out, 2) {
		earlier = append(earlier, attemptEntry{startedAt: entry.startedAt - pair[0], isRunning: pair[1] == 1})
	}
	return checkAttempt(earlier, limits, entry.startedAt)
}

// end ends the attempt wherever it has begun. It tries Redis even during a pause, which one slow answer can start:
// otherwise, all attempts that were running then would count as guesses until they expire.
func (l *redisCounter) end(ctx context.Context, key string, entry attemptEntry, end attemptEnd) {
	l.local.end(ctx, key, entry, end)
	if err := l.run(ctx, endScript, attemptsPrefix+key, entry.id, entry.target, int(end)).Err(); err != nil {
		l.pause(time.Now().UnixMilli(), err)
	}
}
