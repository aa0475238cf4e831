package sfu

import (
	"net"
	"net/http"
	"net/url"
	"sync"
	"time"

	"github.com/gorilla/websocket"
)

// internalTransport sends requests to media servers of this installation. It uses no HTTP proxy.
var internalTransport = &http.Transport{
	DialContext: (&net.Dialer{Timeout: 5 * time.Second}).DialContext, MaxIdleConnsPerHost: 16, IdleConnTimeout: time.Minute,
}

// internalHosts holds the hosts that are reached without an HTTP proxy: the nodes, and the host of Config.InternalURL.
var internalHosts sync.Map // host name -> struct{}

// LiveKit's client uses the default HTTP transport and websocket dialer, so both must skip the proxy for internalHosts.
func init() {
	if t, ok := http.DefaultTransport.(*http.Transport); ok {
		t.Proxy = proxyFor
	}
	websocket.DefaultDialer.Proxy = proxyFor
}

func proxyFor(r *http.Request) (*url.URL, error) {
	if _, internal := internalHosts.Load(r.URL.Hostname()); internal {
		return nil, nil // no proxy
	}
	return http.ProxyFromEnvironment(r)
}

// ConnectDirectly makes LiveKit's client skip the HTTP proxy for the media server of a node.
func (s *Server) ConnectDirectly(serverURL string) {
	if isInCluster := s.ExternalURL() == ""; isInCluster {
		bypassProxy(serverURL)
	}
}

// bypassProxy adds the host of a URL to internalHosts.
func bypassProxy(serverURL string) {
	if u, err := url.Parse(serverURL); err == nil && u.Hostname() != "" {
		internalHosts.Store(u.Hostname(), struct{}{})
	}
}
