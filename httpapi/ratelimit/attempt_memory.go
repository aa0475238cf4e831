package ratelimit

import (
	"context"
	"slices"
)

// maxAttemptKeys is the most keys with attempts in a memoryCounter. Each attempt takes 32 bytes.
const maxAttemptKeys = 1 << 15

func (m *memoryCounter) begin(_ context.Context, key string, limits []Limit, entry attemptEntry) hitResult {
	m.mu.Lock()
	defer m.mu.Unlock()
	entries, _ := m.attempts.Get(key)
	r := checkAttempt(entries, limits, entry.startedAt)
	if r.refusedBy == notRefused {
		expired := entry.startedAt - limits[len(limits)-1].Per.Milliseconds()
		m.attempts.Add(key, append(slices.DeleteFunc(entries, func(e attemptEntry) bool { return e.startedAt <= expired }), entry))
	}
	return r
}

func (m *memoryCounter) end(_ context.Context, key string, entry attemptEntry, end attemptEnd) {
	m.mu.Lock()
	defer m.mu.Unlock()
	entries, _ := m.attempts.Get(key)
	i := slices.Index(entries, entry)
	if i < 0 {
		return
	}
	if end == keepAttempt {
		entries[i].isRunning = false
		return
	}
	entries = slices.DeleteFunc(entries, func(e attemptEntry) bool {
		return e == entry || end == refundTarget && e.target == entry.target && !e.isRunning
	})
	if len(entries) == 0 {
		m.attempts.Remove(key)
	} else {
		m.attempts.Add(key, entries)
	}
}
