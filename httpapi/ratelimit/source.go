package ratelimit

import (
	"cmp"
	"context"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// Source is where a hit comes from, for limits per network.
//
// An untrusted proxy on this machine forwards many networks, and any of them may be forged. So each has the usual limits,
// and together they have larger ones. Those also bound how many keys a forger can create.
type Source struct {
	Network   string // that has connected to the server; empty: the limits are not per network
	Forwarded string // see protocol.Caller.Forwarded; empty: none
	Factor    int    // how many times larger the shared limits are; 0: ProxyFactor
}

// SourceOf returns the source of a caller's hits.
func SourceOf(c protocol.Caller) Source { return Source{Network: c.Network(), Forwarded: c.Forwarded} }

// Key returns the key under which the source alone counts its hits of a kind.
func (s Source) Key(kind string) string {
	switch {
	case s.Forwarded != "":
		return s.sharedKey(kind) + "|" + s.Forwarded
	case s.Network != "":
		return kind + "|" + s.Network
	}
	return kind
}

// sharedKey differs from the key of the proxy's own address, so a forger can't block programs on this machine.
func (s Source) sharedKey(kind string) string { return kind + "|via " + s.Network }

func (s Source) sharedLimits(limits []Limit) []Limit {
	shared := slices.Clone(limits)
	for i := range shared {
		shared[i].Max *= cmp.Or(s.Factor, ProxyFactor)
	}
	return shared
}

// HitFrom is Hit for limits per network.
func (l *Limiter) HitFrom(ctx context.Context, kind string, from Source, limits []Limit) (Usage, error) {
	if l == nil {
		return Usage{}, nil
	}
	return l.usageOf(l.hitFrom(ctx, kind, from, limits), limits)
}

// hitFrom checks the source's own limits first, so that a blocked client can't use up the shared ones.
func (l *Limiter) hitFrom(ctx context.Context, kind string, from Source, limits []Limit) hitResult {
	key, now := from.Key(kind), l.now().UnixMilli()
	own := l.counter.hit(ctx, key, limits, now)
	if from.Forwarded == "" || own.refusedBy != notRefused {
		return own
	}
	if shared := l.counter.hit(ctx, from.sharedKey(kind), from.sharedLimits(limits), now); shared.refusedBy != notRefused {
		l.counter.clear(ctx, key) // or each forged network would leave a key behind
		return shared
	}
	return own
}

// Clear deletes the hits and blocks of a source, including those that it shares.
func (l *Limiter) Clear(ctx context.Context, kind string, from Source) {
	if l == nil {
		return
	}
	l.counter.clear(ctx, from.Key(kind))
	if from.Forwarded != "" {
		l.counter.clear(ctx, from.sharedKey(kind))
	}
}
