package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// chooseAddresses sets where gossip listens (g.bindHost, g.gossipBindPort), and where other nodes reach it (g.host,
// g.advertisedGossipPort). An advertised port of 0 stands for the port on which gossip listens.
func (g *membership) chooseAddresses() error {
	cfg := &g.node.cfg
	listenHost, listenPort, err := net.SplitHostPort(cfg.Listen)
	if err != nil {
		return fmt.Errorf("cluster: Listen must be host:port: %w", err)
	}
	if g.gossipBindPort, err = parsePort(listenPort); err != nil {
		return fmt.Errorf("cluster: Listen: %w", err)
	}
	if g.host, g.advertisedGossipPort, err = splitAddress(cfg.Advertise); err != nil {
		return fmt.Errorf("cluster: Advertise: %w", err)
	}
	if g.advertisedGossipPort != 0 && g.gossipBindPort == 0 {
		return errors.New("cluster: Advertise has a port, so Listen must have a port other than 0")
	}
	if g.bindHost, err = resolveHost(g.node.ctx, listenHost); err != nil {
		return err
	}
	listensOnAll := listenHost == "" || net.ParseIP(listenHost).IsUnspecified()
	switch {
	case g.host != "": // Advertise has named the host, so there is nothing to choose
	case listensOnAll:
		g.host, err = reachableAddress(g.node.ctx, cfg.Join)
	default:
		g.host = listenHost
		g.warnIfUnreachable()
	}
	return err
}

// warnIfUnreachable warns if the node listens on a loopback address, but a seed is probably on another machine.
func (g *membership) warnIfUnreachable() {
	if !net.ParseIP(g.bindHost).IsLoopback() {
		return
	}
	ctx, cancel := context.WithTimeout(g.node.ctx, 3*time.Second) // to resolve the host names of the seeds
	defer cancel()
	for _, seed := range g.node.cfg.Join {
		host, _, err := splitAddress(seed)
		if err != nil {
			continue
		}
		if ip, err := resolveHost(ctx, host); err != nil || !net.ParseIP(ip).IsLoopback() {
			g.node.log.Warn("nodes on other machines cannot reach this node, because it listens on a loopback address; "+
				"listen on an address of their network", "listen", g.node.cfg.Listen, "address", g.bindHost, "join", seed)
			return
		}
	}
}

// GossipAddr returns the host:port of this node's gossip, for Config.Join of other nodes. A single node has none.
func (n *Node) GossipAddr() string {
	g := n.membership
	if g == nil {
		return ""
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	return net.JoinHostPort(g.host, strconv.Itoa(cmp.Or(g.advertisedGossipPort, g.gossipBindPort)))
}

// splitAddress parses host:port, or a host alone with port 0. An IPv6 address needs brackets only if a port follows.
func splitAddress(address string) (host string, port int, err error) {
	unbracketed := strings.Trim(address, "[]")
	if isHostAlone := net.ParseIP(unbracketed) != nil || !strings.Contains(address, ":"); isHostAlone {
		return unbracketed, 0, nil
	}
	host, portText, err := net.SplitHostPort(address)
	if err != nil {
		return "", 0, err
	}
	if port, err = parsePort(portText); err != nil {
		return "", 0, fmt.Errorf("address %s: %w", address, err)
	}
	return host, port, nil
}

func parsePort(text string) (int, error) {
	port, err := strconv.ParseUint(text, 10, 16)
	if err != nil {
		return 0, fmt.Errorf("port %q is not a number from 0 to 65535", text)
	}
	return int(port), nil
}

// resolveHost returns an IP address of a host. If the host has several, it prefers addresses that other machines can
// reach, because some systems also map the machine's own name to 127.0.1.1. Of the remaining ones it prefers IPv4.
func resolveHost(ctx context.Context, host string) (string, error) {
	if host == "" || net.ParseIP(host) != nil {
		return host, nil
	}
	ips, err := net.DefaultResolver.LookupIP(ctx, "ip", host)
	if err != nil {
		return "", fmt.Errorf("cluster: find the address of %s: %w", host, err)
	}
	penalty := func(ip net.IP) (n int) {
		if ip.IsLoopback() {
			n += 10 // outweighs the penalty for IPv6
		}
		if isIPv6 := ip.To4() == nil; isIPv6 {
			n++
		}
		return n
	}
	return slices.MinFunc(ips, func(a, b net.IP) int { return penalty(a) - penalty(b) }).String(), nil
}

// reachableAddress returns the address at which other nodes reach a node that listens on all addresses of the machine.
// It is the address from which the machine sends to a seed, or else a private address of the machine.
func reachableAddress(ctx context.Context, seeds []string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, 3*time.Second) // to resolve the host names of the seeds
	defer cancel()
	for _, seed := range seeds {
		if ip := sourceAddressFor(ctx, seed); ip != nil && !ip.IsLoopback() {
			return ip.String(), nil
		}
	}
	list, err := interfaceAddresses()
	if err != nil {
		return "", fmt.Errorf("cluster: find an address to advertise: %w", err)
	}
	if ip := bestAddress(list, defaultRouteDevices()); ip != nil {
		return ip.String(), nil
	}
	return "", errors.New("cluster: this machine has no private address; " +
		"set Advertise to the address at which other nodes reach this one")
}

// sourceAddressFor returns the local address from which packets to a seed are sent, or nil. It sends nothing: for a UDP
// socket, connecting only chooses a route.
func sourceAddressFor(ctx context.Context, seed string) net.IP {
	host, _, err := splitAddress(seed)
	if err != nil {
		return nil
	}
	conn, err := (&net.Dialer{}).DialContext(ctx, "udp", net.JoinHostPort(host, "9" /* any port will do */))
	if err != nil {
		return nil
	}
	defer conn.Close()
	return conn.LocalAddr().(*net.UDPAddr).IP
}

type interfaceAddress struct {
	device string
	ip     net.IP
}

func interfaceAddresses() ([]interfaceAddress, error) {
	devices, err := net.Interfaces()
	if err != nil {
		return nil, err
	}
	var list []interfaceAddress
	for _, d := range devices {
		addrs, err := d.Addrs()
		if err != nil || d.Flags&net.FlagUp == 0 {
			continue
		}
		for _, a := range addrs {
			if n, ok := a.(*net.IPNet); ok {
				list = append(list, interfaceAddress{d.Name, n.IP})
			}
		}
	}
	return list, nil
}

// internalDevice matches the names of network devices for the containers and virtual machines of this machine.
var internalDevice = regexp.MustCompile(`^(docker|br-|veth|virbr|podman|cni|flannel|cali|lxc|lxdbr|vmnet|vboxnet)`)

// bestAddress returns the private address that other machines are most likely to reach, or nil. Devices with a default
// route rank first and container devices last. Within the same rank it prefers IPv4.
func bestAddress(list []interfaceAddress, hasDefaultRoute map[string]bool) net.IP {
	penalty := func(a interfaceAddress) (n int) {
		if !hasDefaultRoute[a.device] {
			n += 10
			if internalDevice.MatchString(a.device) {
				n += 10
			}
		}
		if isIPv6 := a.ip.To4() == nil; isIPv6 {
			n++
		}
		return n
	}
	private := slices.DeleteFunc(slices.Clone(list), func(a interfaceAddress) bool { return !a.ip.IsPrivate() })
	if len(private) == 0 {
		return nil
	}
	return slices.MinFunc(private, func(a, b interfaceAddress) int { return penalty(a) - penalty(b) }).ip
}

// defaultRouteDevices returns the network devices that have a default route for IPv4. It finds them only on Linux.
func defaultRouteDevices() map[string]bool {
	devices := map[string]bool{}
	const device, destination, mask = 0, 1, 7 // columns of the routing table
	routes, _ := os.ReadFile("/proc/net/route")
	for line := range strings.Lines(string(routes)) {
		if f := strings.Fields(line); len(f) > mask && f[destination] == "00000000" && f[mask] == "00000000" {
			devices[f[device]] = true // the route is 0.0.0.0/0, which the table has in hexadecimal
		}
	}
	return devices
}
