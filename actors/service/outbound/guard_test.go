package outbound

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// fakeNetwork opens no socket. A connection is a pipe to handler.
type fakeNetwork struct {
	handler http.HandlerFunc

	mu     sync.Mutex
	names  map[string]string // addresses, separated by spaces
	dialed []string
}

const (
	ownAddress  = "5.5.5.5"
	deadAddress = "2606:4700::dead"
)

func (n *fakeNetwork) lookup(_ context.Context, host string) (found []netip.Addr, _ error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for text := range strings.FieldsSeq(n.names[host]) {
		found = append(found, netip.MustParseAddr(text))
	}
	return found, nil
}

func (*fakeNetwork) ownAddresses() ([]netip.Addr, error) {
	return []netip.Addr{netip.MustParseAddr(ownAddress)}, nil
}

func (n *fakeNetwork) dial(_ context.Context, to netip.AddrPort) (net.Conn, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.dialed = append(n.dialed, to.Addr().String())
	if to.Addr().String() == deadAddress {
		return nil, errors.New("no route")
	}
	client, server := net.Pipe()
	go func() {
		defer server.Close()
		if req, err := http.ReadRequest(bufio.NewReader(server)); err == nil {
			recorder := httptest.NewRecorder()
			recorder.Header().Set("Connection", "close")
			n.handler(recorder, req)
			recorder.Result().Write(server)
		}
	}()
	return client, nil
}

func (n *fakeNetwork) dialedAddresses() string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return strings.Join(n.dialed, " ")
}

func TestAllows(t *testing.T) {
	t.Parallel()
	for _, good := range []string{"1.1.1.1", "142.250.1.1", "2606:4700::1111", "::ffff:1.1.1.1"} {
		if !(Guard{}).Allows(netip.MustParseAddr(good)) {
			t.Errorf("%s is refused", good)
		}
	}
	for _, bad := range []string{
		"127.0.0.1", "127.9.9.9", "0.0.0.0", "0.1.2.3", "10.0.0.1", "172.16.0.1", "192.168.1.1", "169.254.169.254", "100.64.0.1", "192.0.0.8",
		"168.63.129.16", "198.18.0.1", "203.0.113.9", "224.0.0.1", "240.0.0.1", "255.255.255.255",
		"::", "::1", "fe80::1", "fe80::1%eth0", "fc00::1", "fd12::1", "ff02::1", "::ffff:127.0.0.1", "::ffff:10.0.0.1", "::127.0.0.1",
		"::ffff:0:7f00:1", "64:ff9b::7f00:1", "64:ff9b:1::a00:1", "2002:7f00:1::1", "2001::1", "2001:db8::1", "fec0::1",
	} {
		if (Guard{}).Allows(netip.MustParseAddr(bad)) {
			t.Errorf("%s is allowed", bad)
		}
	}
}

func TestClientDialsOnlyAllowedAddresses(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name, url, allow, deny string
		dialed                 string
		isRefused              bool
	}{
		{name: "public name", url: "http://public.test", dialed: "1.1.1.1"},
		{name: "private address", url: "http://10.0.0.1", isRefused: true},
		{name: "private name", url: "http://private.test", isRefused: true},
		{name: "IPv4 in IPv6", url: "http://[::ffff:127.0.0.1]", isRefused: true},
		{name: "own address", url: "http://" + ownAddress, isRefused: true},
		{name: "own address by name", url: "http://own.test", isRefused: true},
		{name: "private and public", url: "http://mixed.test", dialed: "1.1.1.1"},
		{name: "IPv6 without a route", url: "http://dual.test", dialed: deadAddress + " 1.1.1.1"},
		{name: "redirect", url: "http://public.test/?to=http://mixed.test", dialed: "1.1.1.1 1.1.1.1"},
		{name: "redirect to a private name", url: "http://public.test/?to=http://private.test", dialed: "1.1.1.1", isRefused: true},
		{name: "name that changes", url: "http://public.test/rebind?to=/", dialed: "1.1.1.1", isRefused: true},
		{name: "allowed network", url: "http://private.test", allow: "10.0.0.0/24", dialed: "10.0.0.1"},
		{name: "allowed own address", url: "http://own.test", allow: ownAddress, dialed: ownAddress},
		{name: "beside the allowed network", url: "http://10.0.1.1", allow: "10.0.0.0/24", isRefused: true},
		{name: "denied network", url: "http://public.test", deny: "1.0.0.0/8", isRefused: true},
		{name: "allow wins", url: "http://public.test", allow: "1.1.1.1", deny: "0.0.0.0/0", dialed: "1.1.1.1"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			n := &fakeNetwork{names: map[string]string{
				"public.test": "1.1.1.1", "private.test": "10.0.0.1", "own.test": "::ffff:" + ownAddress,
				"mixed.test": "127.0.0.1 fd00::1 1.1.1.1", "dual.test": deadAddress + " 2606:4700::1 1.1.1.1",
			}}
			n.handler = func(w http.ResponseWriter, r *http.Request) {
				if r.Referer() != "" {
					t.Errorf("the request names the previous URL %s", r.Referer())
				}
				if r.URL.Path == "/rebind" {
					n.mu.Lock()
					n.names["public.test"] = "127.0.0.1"
					n.mu.Unlock()
				}
				if to := r.URL.Query().Get("to"); to != "" {
					http.Redirect(w, r, to, http.StatusFound)
				}
			}
			guard := Guard{Allow: mustParseNetworks(c.allow), Deny: mustParseNetworks(c.deny), network: n}
			_, err := guard.Client(time.Minute, 1).Download(t.Context(), c.url, "*/*", 100)
			if errors.Is(err, ErrRefused) != c.isRefused || (err != nil) != c.isRefused || n.dialedAddresses() != c.dialed {
				t.Errorf("dialed %q with error %v, want %q and refused = %t", n.dialedAddresses(), err, c.dialed, c.isRefused)
			}
		})
	}
}

func TestClientLimits(t *testing.T) {
	t.Parallel()
	n := &fakeNetwork{handler: func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/loop":
			http.Redirect(w, r, "/loop", http.StatusFound)
		case "/file":
			http.Redirect(w, r, "file:///secret", http.StatusFound)
		case "/compressed":
			w.Header().Set("Content-Encoding", "gzip")
			compressed := gzip.NewWriter(w)
			compressed.Write(bytes.Repeat([]byte{'a'}, 5000))
			compressed.Close()
		case "/silent":
			<-t.Context().Done()
		}
	}}
	guard := Guard{network: n}
	download := func(timeout time.Duration, path string) error {
		_, err := guard.Client(timeout, 2).Download(t.Context(), "http://1.1.1.1"+path+"?key=secret", "*/*", 1000)
		if err == nil || strings.Contains(err.Error(), "secret") {
			t.Errorf("%s: error %v, want one without the URL", path, err)
		}
		return err
	}
	if download(time.Minute, "/loop"); len(strings.Fields(n.dialedAddresses())) != 3 {
		t.Errorf("dialed %s, want a request and two redirects", n.dialedAddresses())
	}
	download(time.Minute, "/file")
	if err := download(time.Minute, "/compressed"); !errors.Is(err, ErrTooLarge) {
		t.Errorf("a body that is small only while compressed: %v", err)
	}
	download(time.Millisecond, "/silent")
}

func TestParseNetworks(t *testing.T) {
	t.Parallel()
	got, err := ParseNetworks(" 10.1.0.0/16,, fd00::1 ")
	if want := []netip.Prefix{netip.MustParsePrefix("10.1.0.0/16"), netip.MustParsePrefix("fd00::1/128")}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got %v, %v", got, err)
	}
	if _, err := ParseNetworks("wiki.example"); err == nil {
		t.Error("a name is accepted as a network")
	}
}
