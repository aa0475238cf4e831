package ratelimit

import (
	"strconv"
	"testing"
	"time"
)

func TestForwardedNetworks(t *testing.T) {
	limits := []Limit{{"long", 3, time.Hour}}
	for name, try := range map[string]func(*Limiter, Source) error{
		"hit": func(l *Limiter, from Source) error {
			_, err := l.HitFrom(t.Context(), "login", from, limits)
			return err
		},
		"attempt": func(l *Limiter, from Source) error {
			a, _, err := l.Begin(t.Context(), "login", from, "", limits)
			if err == nil {
				a.Keep(t.Context())
			}
			return err
		},
	} {
		counter := newMemoryCounter()
		l := &Limiter{counter: counter, now: time.Now}
		expect := func(what string, want int, forwarded func(int) string) {
			allowed := 0
			for i := range 1000 {
				if try(l, Source{Network: "127.0.0.1", Forwarded: forwarded(i)}) == nil {
					allowed++
				}
			}
			if allowed != want {
				t.Errorf("%s, %s: %d are allowed, want %d", name, what, allowed, want)
			}
		}
		expect("one network", 3, func(int) string { return "192.0.2.1" })
		expect("its neighbor", 3, func(int) string { return "192.0.2.2" })
		expect("forged networks", 3*ProxyFactor-6, strconv.Itoa)
		if keys := len(counter.keys) + counter.attempts.Len(); keys > 3*ProxyFactor {
			t.Errorf("%s: the forged networks have left %d keys", name, keys)
		}
		expect("a program on this machine", 3, func(int) string { return "" })
	}
}

func TestForwardedNetworksShareTheirRefunds(t *testing.T) {
	l, limits, allowed := NewInMemory(time.Now), []Limit{{"long", 1, time.Hour}}, 0
	for i := range 1000 {
		if a, _, err := l.Begin(t.Context(), "register", Source{Network: "::1", Forwarded: strconv.Itoa(i)}, "", limits); err == nil {
			a.Refund(t.Context(), []Limit{{"long", 2, time.Hour}}, true)
			allowed++
		}
	}
	if want := (2 + 1) * ProxyFactor; allowed != want {
		t.Errorf("%d are allowed, want %d", allowed, want)
	}
}
