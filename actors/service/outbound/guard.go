package outbound

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
	"time"
)

const (
	maxAttempts    = 4               // addresses of one name that are dialed
	attemptTimeout = 2 * time.Second // for an address, if there is another one to try
)

// ErrRefused means that the guard allows none of the addresses of a host.
var ErrRefused = errors.New("not an address of the public internet")

// Guard decides which IP addresses clients may connect to. The zero value allows the public internet, except this machine.
type Guard struct {
	Allow []netip.Prefix // allowed in any case
	Deny  []netip.Prefix // refused although they are public

	Contact string // a URL for the user agent; may be empty

	network network // nil: the real one
}

// network is what a Guard needs from the operating system.
type network interface {
	lookup(ctx context.Context, host string) ([]netip.Addr, error)
	dial(ctx context.Context, to netip.AddrPort) (net.Conn, error)
	ownAddresses() ([]netip.Addr, error)
}

// Everywhere are the networks that contain all addresses.
var Everywhere = mustParseNetworks("0.0.0.0/0, ::/0")

// nonPublic are special-purpose ranges that netip.Addr.IsPrivate does not cover: carrier-grade NAT, the forms of IPv6
// that contain an IPv4 address, and the address at which Azure's machines reach their host.
var nonPublic = mustParseNetworks(`0.0.0.0/8, 100.64.0.0/10, 168.63.129.16, 192.0.0.0/24, 192.0.2.0/24, 192.88.99.0/24,
	198.18.0.0/15, 198.51.100.0/24, 203.0.113.0/24, 240.0.0.0/4,
	::/96, ::ffff:0:0:0/96, 64:ff9b::/96, 64:ff9b:1::/48, 100::/64, 2001::/23, 2001:db8::/32, 2002::/16, 3fff::/20,
	5f00::/16, fec0::/10`)

// ParseNetworks parses a comma-separated list of IP addresses and networks, such as "10.1.0.0/16, 192.168.1.5".
func ParseNetworks(list string) (networks []netip.Prefix, err error) {
	for text := range strings.SplitSeq(list, ",") {
		if text = strings.TrimSpace(text); text == "" {
			continue
		}
		prefix, err := netip.ParsePrefix(text)
		if a, addrErr := netip.ParseAddr(text); addrErr == nil {
			prefix, err = plain(a).Prefix(plain(a).BitLen())
		}
		if err != nil {
			return nil, fmt.Errorf("%q is not an IP address or a network such as 10.1.0.0/16", text)
		}
		networks = append(networks, prefix)
	}
	return networks, nil
}

func mustParseNetworks(list string) []netip.Prefix {
	networks, err := ParseNetworks(list)
	if err != nil {
		panic(err)
	}
	return networks
}

// plain returns an address without "::ffff:" and "%eth0".
func plain(a netip.Addr) netip.Addr { return a.Unmap().WithZone("") }

func contains(networks []netip.Prefix, a netip.Addr) bool {
	return slices.ContainsFunc(networks, func(p netip.Prefix) bool { return p.Contains(a) })
}

// Allows reports whether an address is allowed. Only a connection also checks whether it belongs to this machine.
func (g Guard) Allows(a netip.Addr) bool {
	a = plain(a)
	isPublic := a.IsGlobalUnicast() && !a.IsPrivate() && !contains(nonPublic, a)
	return contains(g.Allow, a) || isPublic && !contains(g.Deny, a)
}

// dial connects to one of the allowed addresses of a host.
func (g Guard) dial(ctx context.Context, hostPort string) (conn net.Conn, err error) {
	if g.network == nil {
		g.network = system{}
	}
	targets, err := g.resolve(ctx, hostPort)
	for i, target := range targets {
		attempt, cancel := ctx, func() {}
		if i < len(targets)-1 {
			attempt, cancel = context.WithTimeout(ctx, attemptTimeout)
		}
		conn, err = g.network.dial(attempt, target)
		cancel()
		if err == nil {
			break
		}
	}
	return conn, err
}

// resolve returns the allowed addresses of a host in the order in which to try them, or an error if there are none.
func (g Guard) resolve(ctx context.Context, hostPort string) ([]netip.AddrPort, error) {
	host, port, err := net.SplitHostPort(hostPort)
	if err != nil {
		return nil, err
	}
	anyHost, err := netip.ParseAddrPort("0.0.0.0:" + port)
	if err != nil {
		return nil, fmt.Errorf("invalid port %q", port)
	}
	var found []netip.Addr
	if literal, parseErr := netip.ParseAddr(host); parseErr == nil {
		found = []netip.Addr{literal}
	} else if found, err = g.network.lookup(ctx, host); err != nil {
		return nil, err
	}
	own, err := g.network.ownAddresses()
	if err != nil {
		return nil, fmt.Errorf("list the addresses of this machine: %w", err)
	}
	var targets []netip.AddrPort
	for _, a := range found {
		if a = plain(a); contains(g.Allow, a) || g.Allows(a) && !slices.Contains(own, a) {
			targets = append(targets, netip.AddrPortFrom(a, anyHost.Port()))
		}
	}
	if len(targets) == 0 {
		return nil, fmt.Errorf("dial %s: %w", host, ErrRefused)
	}
	// The second attempt uses the other IP version, in case the first has no working route.
	if i := slices.IndexFunc(targets, func(t netip.AddrPort) bool { return t.Addr().Is4() != targets[0].Addr().Is4() }); i > 1 {
		targets[1], targets[i] = targets[i], targets[1]
	}
	return targets[:min(len(targets), maxAttempts)], nil
}

// system is the real network.
type system struct{}

func (system) lookup(ctx context.Context, host string) ([]netip.Addr, error) {
	return net.DefaultResolver.LookupNetIP(ctx, "ip", host)
}

func (system) dial(ctx context.Context, to netip.AddrPort) (net.Conn, error) {
	return new(net.Dialer).DialContext(ctx, "tcp", to.String())
}

func (system) ownAddresses() (own []netip.Addr, err error) {
	all, err := net.InterfaceAddrs()
	for _, a := range all {
		if prefix, err := netip.ParsePrefix(a.String()); err == nil {
			own = append(own, plain(prefix.Addr()))
		}
	}
	return own, err
}
