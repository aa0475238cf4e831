package webtest

import (
	"fmt"
	"io"
	"log"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/netns"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// LANAddress is the address of a Home's server in its local network.
const LANAddress = "192.168.1.2"

const (
	routerAddress = "192.168.1.1"
	laptopAddress = "192.168.1.3"
	ispAddress    = "198.51.100.1"
	// A browser's address for a name is fixed. So the outside browser gets this one, which its machine translates to the
	// current public address for each new connection.
	aliasAddress = "192.0.2.1"
)

// Home is a server behind a router without hairpin NAT. The server, the router and two browsers each have a network namespace.
type Home struct {
	Inside, Outside *Server // for people in the LAN, and on the internet
	DNS             DNS     // of the server; it fails at first

	router, internet netns.Namespace
}

// StartAtHome starts a Home at PublicAddress. Unless args has --domain, the server is behind a reverse proxy.
func StartAtHome(t testing.TB, args ...string) *Home {
	t.Helper()
	server, laptop, h := netns.New(t), netns.New(t), &Home{router: netns.New(t), internet: netns.New(t)}
	netns.Connect(t, "containers", server, "172.17.0.1", netns.New(t), "172.17.0.2") // an address that nobody else reaches
	netns.Connect(t, "cable", server, LANAddress, h.router, routerAddress)
	netns.Connect(t, "wifi", laptop, laptopAddress, h.router, routerAddress)
	netns.Connect(t, "wan", h.internet, browserAddress, h.router, ispAddress)
	for n, gateway := range map[netns.Namespace]string{server: routerAddress, laptop: routerAddress, h.internet: ispAddress} {
		n.Run(t, "route add default via "+gateway, "ip", "-batch", "-")
	}
	h.router.Run(t, "1", "tee", "/proc/sys/net/ipv4/ip_forward")
	h.Forward(t, PublicAddress, "443, 7881, 7882")

	database, publicURL := pgtest.URL(t), "https://"+insecureHost
	s := newServer(t, database, append([]string{
		"--database-url", server.ServeDatabase(t, "127.0.0.1", pgtest.FewConnections(database)), "--setup-access", "anyone",
		"--voice", "on", "--public-url", publicURL,
	}, args...))
	if slices.Contains(args, "--domain") {
		certificate := writeCertificate(t)
		s.args = append(s.args, "--tls-cert", certificate, "--tls-key", certificate)
	} else {
		s.args = append(s.args, "--trust-proxy", "loopback")
		startTLSProxy(t, server, strings.TrimPrefix(s.URL, "http://"))
	}
	h.DNS.launch(t, s, server)
	h.Inside = &Server{URL: publicURL, browser: browserIn(t, laptop, LANAddress)}
	h.Outside = &Server{URL: publicURL, browser: browserIn(t, h.internet, aliasAddress)}
	return h
}

func startTLSProxy(t testing.TB, server netns.Namespace, target string) {
	t.Helper()
	server.Publish(t, target)
	forward := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: target})
	forward.ErrorLog = log.New(io.Discard, "", 0)
	proxy := httptest.NewUnstartedServer(forward)
	proxy.Config.ErrorLog = forward.ErrorLog
	proxy.StartTLS()
	t.Cleanup(proxy.Close)
	server.Serve(t, LANAddress+":443", proxy.Listener.Addr().String())
}

// Forward gives the router a public address, and forwards these ports. Connections to another address fall silent.
func (h *Home) Forward(t testing.TB, public, ports string) {
	t.Helper()
	h.router.Run(t, fmt.Sprintf(`flush ruleset
		table ip router {
			chain ports {
				type nat hook prerouting priority -100
				iifname wan ip daddr %[1]s meta l4proto { tcp, udp } th dport { %[2]s } dnat to %[3]s
			}
			chain inbound { type filter hook prerouting priority -150; iifname wan ip daddr != %[1]s drop; }
			chain outbound { type filter hook forward priority 0; oifname wan ct original ip daddr != %[1]s drop; }
		}`, public, ports, LANAddress), "nft", "-f", "-")
	h.internet.Run(t, fmt.Sprintf(`flush ruleset
		table ip names {
			chain resolve { type nat hook output priority -100; ip daddr %s dnat to %s; }
		}`, aliasAddress, public), "nft", "-f", "-")
}

// ChangeOutsideNetwork moves the outside browser to another interface and address. Call it only once.
func (h *Home) ChangeOutsideNetwork(t testing.TB) {
	t.Helper()
	h.internet.Run(t, "link delete wan", "ip", "-batch", "-")
	netns.Connect(t, "wan", h.internet, "198.51.100.8", h.router, ispAddress)
	h.internet.Run(t, "route add default via "+ispAddress, "ip", "-batch", "-")
}

// A Link connects a browser of a Home to the router.
type Link string

// The links of the Inside and Outside browsers.
const (
	InsideLink  Link = "wifi"
	OutsideLink Link = "wan"
)

// DropMedia drops a share of the media packets on one link at random, in both directions, and none on the other link.
func (h *Home) DropMedia(t testing.TB, link Link, percent int) {
	t.Helper()
	h.router.Run(t, fmt.Sprintf(`table ip loss
		delete table ip loss
		table ip loss {
			chain media {
				type filter hook forward priority 0
				iifname %[1]s udp dport 7882 numgen random mod 100 < %[2]d drop
				oifname %[1]s udp sport 7882 numgen random mod 100 < %[2]d drop
			}
		}`, link, percent), "nft", "-f", "-")
}
