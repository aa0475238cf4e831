package sfu

import (
	"context"
	"errors"
	"net"
	"slices"
	"sync"
	"time"
)

const (
	lookupTimeout  = 15 * time.Second
	lookupLifetime = 2 * time.Second // so that clients can't cause more lookups
)

// dnsName remembers the addresses of a name, also while DNS fails. An IP address resolves to itself.
type dnsName struct {
	name   string
	lookUp func(ctx context.Context, network, name string) ([]net.IP, error)

	mu         sync.Mutex
	last       dnsAnswer
	lookedUpAt time.Time
	running    chan struct{} // closed when the lookup ends; nil: there is none
}

type dnsAnswer struct {
	addresses  []net.IP // of the last successful lookup
	resolvedAt time.Time
	err        error // of the last lookup
}

// address is nil if the name has never been resolved.
func (a dnsAnswer) address() net.IP {
	if len(a.addresses) == 0 {
		return nil
	}
	return a.addresses[0]
}

func newDNSName(name string) *dnsName {
	n := &dnsName{name: name, lookUp: net.DefaultResolver.LookupIP}
	if ip := net.ParseIP(name); ip != nil {
		n.last.addresses = []net.IP{ip}
	}
	return n
}

func (n *dnsName) known() dnsAnswer {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.last
}

// resolve returns a fresh answer, or the known one after maxWait. The lookup then continues for later callers.
func (n *dnsName) resolve(ctx context.Context, maxWait time.Duration) dnsAnswer {
	n.mu.Lock()
	if n.running == nil && time.Since(n.lookedUpAt) >= lookupLifetime {
		n.running = make(chan struct{})
		go n.update()
	}
	running := n.running
	n.mu.Unlock()
	if running != nil {
		select {
		case <-running:
		case <-time.After(maxWait):
		case <-ctx.Done():
		}
	}
	return n.known()
}

func (n *dnsName) update() {
	ctx, cancel := context.WithTimeout(context.Background(), lookupTimeout)
	defer cancel()
	// One lookup for both families would succeed with only IPv6 addresses if the other answer was lost.
	found, err := n.lookUp(ctx, "ip4", n.name)
	if failure, isDNS := errors.AsType[*net.DNSError](err); err != nil && (!isDNS || failure.IsNotFound) {
		found, err = n.lookUp(ctx, "ip6", n.name)
	}
	// DNS filters, and dynamic DNS services for a host that is offline, answer with 0.0.0.0.
	if found = slices.DeleteFunc(found, net.IP.IsUnspecified); err == nil && len(found) == 0 {
		err = errors.New("the name has no usable address")
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.last.err = err; err == nil {
		if i := slices.IndexFunc(found, n.last.address().Equal); i > 0 { // DNS servers rotate their answers
			found[0], found[i] = found[i], found[0]
		}
		n.last.addresses, n.last.resolvedAt = found, time.Now()
	}
	close(n.running)
	n.running, n.lookedUpAt = nil, time.Now()
}
