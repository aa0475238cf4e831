package launcher

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func echoServer(t *testing.T) *url.URL {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprint(w, r.RequestURI)
	}))
	t.Cleanup(server.Close)
	address, _ := ParseServer(server.URL)
	return address
}

func TestRelay(t *testing.T) {
	notices := log.New(io.Discard, "", 0)
	r, err := listen(t.Context(), newRelay(echoServer(t), addressOf("chat.example.test"), notices), notices)
	if err != nil {
		t.Fatal(err)
	}
	other := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "untouched") }))
	defer other.Close()
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(r.Certificate))
	roots.AddCert(other.Certificate())
	own, _ := url.Parse(r.proxyWithPassword)
	chained := httptest.NewServer(&proxy{credentials: url.User("outer"), upstream: http.ProxyURL(own)})
	defer chained.Close()
	for _, c := range []struct{ proxy, url, host, want string }{
		{r.Proxy, "https://discord.com/api/v10/a%2Fb/%F0%9F%91%8D?x=1", "", "/api/v10/a%2Fb/%F0%9F%91%8D?x=1"},
		{r.Proxy, "https://gateway.discord.gg/?v=9", "", "/gateway?v=9"},
		{r.Proxy, "https://media.discordapp.net:443/emojis/1.png", "", "/api/cdn/emojis/1.png"},
		{r.Proxy, "https://chat.example.test:443/gateway/voice/?v=8", "", "/gateway/voice/?v=8"},
		{r.Proxy, "https://chat.example.test/api/cdn/emojis/1.png", "", "/api/cdn/emojis/1.png"},
		{r.Proxy, "https://chat.example.test:8443/gateway/voice", "", "Proxy Authentication Required"},
		{r.Proxy, "https://discord.com/", "localhost", "only Discord's hosts.\n"},
		{r.proxyWithPassword, other.URL, "", "untouched"},
		{"http://outer@" + chained.Listener.Addr().String(), other.URL, "", "untouched"},
		{r.Proxy, other.URL, "", "Proxy Authentication Required"},
	} {
		through, _ := url.Parse(c.proxy)
		req, _ := http.NewRequest(http.MethodGet, c.url, nil)
		req.Host, req.Close = c.host, true
		res, err := (&http.Transport{Proxy: http.ProxyURL(through), TLSClientConfig: &tls.Config{RootCAs: roots}}).RoundTrip(req)
		got := []byte(fmt.Sprint(err))
		if err == nil {
			got, _ = io.ReadAll(res.Body)
			res.Body.Close()
		}
		if !bytes.HasSuffix(got, []byte(c.want)) {
			t.Errorf("%s: got %q, want %q", c.url, got, c.want)
		}
	}
}

func TestPublicAddress(t *testing.T) {
	const local = "http://127.0.0.1:3000"
	for _, c := range []struct {
		server, gateway string
		want            publicAddress
	}{
		{local, "wss://Chat.example.test/gateway", publicAddress{"chat.example.test", "443"}},
		{local, "wss://[2001:db8::1]:8443/gateway", publicAddress{"2001:db8::1", "8443"}},
		{"https://inner.example.test", "wss://chat.example.test/gateway", publicAddress{"chat.example.test", "443"}},
		{"https://chat.example.test:443", "wss://chat.example.test/gateway", publicAddress{}},
		{local, "ws://chat.example.test/gateway", publicAddress{}},
		{local, "wss://*.example.test/gateway", publicAddress{}},
		{local, "", publicAddress{}},
	} {
		server, _ := ParseServer(c.server)
		if got := newPublicAddress(server, c.gateway); got != c.want {
			t.Errorf("%+v: got %+v", c, got)
		}
	}
}

func TestRelayPassesOnOtherPublicPaths(t *testing.T) {
	site := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, "site ", r.RequestURI) }))
	defer site.Close()
	r := newRelay(echoServer(t), addressOf(site.Listener.Addr().String()), log.Default())
	r.passOn.Transport = site.Client().Transport
	for path, want := range map[string]string{"/gateway/voice": "/gateway/voice", "/dashboard?a=1;b": "site /dashboard?a=1;b"} {
		answer := httptest.NewRecorder()
		r.ServeHTTP(answer, httptest.NewRequestWithContext(t.Context(), http.MethodGet, site.URL+path, nil))
		if got := answer.Body.String(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestCertificateIsOnlyForDiscord(t *testing.T) {
	pair, err := newCertificate(publicAddress{})
	if err != nil {
		t.Fatal(err)
	}
	if c, _ := x509.ParseCertificate(pair.Certificate[0]); c.IsCA || c.VerifyHostname("discord.com") != nil || c.VerifyHostname("status.discord.com") == nil {
		t.Errorf("authority: %t; names: %v", c.IsCA, c.DNSNames)
	}
}

func TestEnvironmentKeepsTheOperators(t *testing.T) {
	roots := filepath.Join(t.TempDir(), "roots")
	const content = "\uFEFF-----BEGIN CERTIFICATE-----\nOwnRoots\n-----END CERTIFICATE-----\n" +
		"-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n"
	if err := os.WriteFile(roots, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("SSL_CERT_FILE", roots)
	t.Setenv("PYTHONPATH", "/own")
	t.Setenv("NODE_OPTIONS", "--no-warnings")
	t.Setenv("NO_PROXY", "*, .Discord.gg,db.internal,com,discord.com:443")
	const script = `grep -q OwnRoots "$SSL_CERT_FILE" && ! grep -rq PRIVATE "${PYTHONPATH%:*}" &&
		test "${PYTHONPATH#*:} ${NODE_OPTIONS##* } $NO_PROXY" = "/own --no-warnings db.internal"`
	if err := Run(t.Context(), Config{echoServer(t), []string{"sh", "-c", script}, log.Default(), time.Hour}); err != nil {
		t.Error(err)
	}
}

func TestOtherUsersGetNoPasswordAndChangeNothing(t *testing.T) {
	testenv.Part(t, "packages")
	testenv.Program(t, "python3")
	defer syscall.Umask(syscall.Umask(0))
	const script = `dir=${PYTHONPATH%%/preload*} login=${HTTPS_PROXY%@*}
		python3 -c "" && ! grep -r "${login##*:}" "$dir" && ! find "$dir" -perm -002 -o -perm -020 | grep .`
	if err := Run(t.Context(), Config{echoServer(t), []string{"sh", "-c", script}, log.Default(), time.Hour}); err != nil {
		t.Error(err)
	}
}

func TestWarnsWithoutConnection(t *testing.T) {
	path := filepath.Join(t.TempDir(), "notices")
	if err := syscall.Mkfifo(path, 0o600); err != nil {
		t.Fatal(err)
	}
	notices, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer notices.Close()
	command := []string{"sh", "-c", `head -1 "$0" | grep -q "has not connected"`, path}
	if err := Run(t.Context(), Config{echoServer(t), command, log.New(notices, "", 0), time.Millisecond}); err != nil {
		t.Error(err)
	}
}
