package webtest

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"

	"github.com/miekg/dns"

	"github.com/rookery-chat/rookery/deploy/dev/netns"
)

// DNS is a name server with one IPv4 address for all names.
type DNS struct{ address atomic.Value }

// Answer sets the address. While it is empty, queries fail.
func (d *DNS) Answer(address string) { d.address.Store(address) }

// ServeDNS implements dns.Handler.
func (d *DNS) ServeDNS(w dns.ResponseWriter, query *dns.Msg) {
	reply := new(dns.Msg).SetReply(query)
	reply.Authoritative = true
	if address, _ := d.address.Load().(string); address == "" {
		reply.Rcode = dns.RcodeServerFailure
	} else if q := query.Question[0]; q.Qtype == dns.TypeA {
		reply.Answer = []dns.RR{&dns.A{Hdr: dns.RR_Header{Name: q.Name, Rrtype: q.Qtype, Class: q.Qclass}, A: net.ParseIP(address)}}
	}
	_ = w.WriteMsg(reply)
}

// launch starts a server in a namespace, with this as its only name server.
func (d *DNS) launch(t testing.TB, s *Server, n netns.Namespace) {
	t.Helper()
	listener, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	go func() { _ = dns.ActivateAndServe(listener, nil, d) }()
	n.Serve(t, "127.0.0.1:53", listener.Addr().String())

	config := filepath.Join(t.TempDir(), "resolv.conf")
	if err := os.WriteFile(config, []byte("nameserver 127.0.0.1\noptions use-vc\n"), 0o600); err != nil { // use-vc means TCP
		t.Fatal(err)
	}
	script := fmt.Sprintf(`mount --bind %q /etc/resolv.conf && exec "$0" "$@"`, config)
	s.args = append([]string{"--mount", "--propagation", "private", "sh", "-c", script, s.binary}, s.args...)
	s.binary = n.Wrap(t, "unshare")
	s.Launch(t)
}
