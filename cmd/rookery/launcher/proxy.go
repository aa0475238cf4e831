package launcher

import (
	"cmp"
	"context"
	"crypto/subtle"
	"encoding/base64"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"time"
)

const dialTimeout = 30 * time.Second

// proxy is what HTTPS_PROXY names. It leads the relay's hosts there, and all others where they would go without it.
type proxy struct {
	credentials  *url.Userinfo
	relay        http.Handler
	relayAddress string
	public       publicAddress
	upstream     func(*http.Request) (*url.URL, error) // the operator's own proxy for a request, or nil
}

func basicAuthorization(user *url.Userinfo) string {
	password, _ := user.Password()
	return "Basic " + base64.StdEncoding.EncodeToString([]byte(user.Username()+":"+password))
}

func (p *proxy) isRelayed(host string) bool {
	_, isDiscord := pathOf(host)
	return isDiscord || p.public.matches(host)
}

func (p *proxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	hasPassword := subtle.ConstantTimeCompare([]byte(r.Header.Get("Proxy-Authorization")), []byte(basicAuthorization(p.credentials))) == 1
	switch isRelayed := p.isRelayed(r.Host); {
	case !hasPassword && !isRelayed: // the relay's own port needs no password either
		w.Header().Set("Proxy-Authenticate", `Basic realm="rookery"`)
		w.WriteHeader(http.StatusProxyAuthRequired)
	case r.Method == http.MethodConnect:
		p.tunnel(w, r)
	case isRelayed: // axios asks a proxy for an https URL instead of a tunnel
		p.relay.ServeHTTP(w, r)
	default:
		(&httputil.ReverseProxy{Rewrite: func(p *httputil.ProxyRequest) { p.Out.URL.RawQuery = p.In.URL.RawQuery }}).ServeHTTP(w, r)
	}
}

func (p *proxy) tunnel(w http.ResponseWriter, r *http.Request) {
	target, answersItself, err := p.dial(r.Context(), r.Host)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	defer target.Close()
	bot, buffered, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return
	}
	defer bot.Close()
	if !answersItself {
		_, _ = io.WriteString(bot, "HTTP/1.1 200 OK\r\n\r\n") // after an error, the copies end too
	}
	go func() {
		_, _ = io.Copy(target, buffered)
		_ = target.Close()
	}()
	_, _ = io.Copy(bot, target)
}

// dial connects to a host. If that is through the operator's proxy, the answer to CONNECT is still to be read.
func (p *proxy) dial(ctx context.Context, host string) (conn net.Conn, isUpstream bool, err error) {
	var upstream *url.URL
	if p.isRelayed(host) {
		host = p.relayAddress
	} else if upstream, err = p.upstream(&http.Request{URL: &url.URL{Scheme: "https", Host: host}}); err != nil {
		return nil, false, err
	}
	dialer := net.Dialer{Timeout: dialTimeout}
	if upstream == nil {
		conn, err = dialer.DialContext(ctx, "tcp", host)
		return conn, false, err
	}
	if upstream.Scheme != "http" {
		return nil, false, fmt.Errorf("the launcher can't use a proxy with the scheme %s", upstream.Scheme)
	}
	if conn, err = dialer.DialContext(ctx, "tcp", net.JoinHostPort(upstream.Hostname(), cmp.Or(upstream.Port(), "80"))); err != nil {
		return nil, false, err
	}
	connect := http.Request{Method: http.MethodConnect, URL: &url.URL{Host: host}, Header: http.Header{}}
	if upstream.User != nil {
		connect.Header.Set("Proxy-Authorization", basicAuthorization(upstream.User))
	}
	_ = connect.Write(conn) // after an error, the tunnel closes
	return conn, true, nil
}
