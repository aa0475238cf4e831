package freeport

import (
	"net"
	"testing"
)

// Addr returns no port that is in use. It returns a port again only after all others.
func TestAddr(t *testing.T) {
	next = lastPort - portsPerCall // so that the test passes the end of the range
	used, err := Addr()
	if err != nil {
		t.Fatal(err)
	}
	l, err := net.Listen("tcp", used)
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	seen := map[string]bool{}
	for range (lastPort - firstPort) / portsPerCall {
		addr, err := Addr()
		if err != nil {
			t.Fatal(err)
		}
		if addr == used {
			t.Fatalf("%s is in use", addr)
		}
		if seen[addr] {
			return
		}
		seen[addr] = true
	}
	t.Errorf("%d addresses, and none was repeated", len(seen))
}
