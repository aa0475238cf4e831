package launcher

import (
	"context"
	"errors"
	"log"
	"maps"
	"net/http"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/rookery-chat/rookery/protocol/discord"
)

var discordHosts = slices.Sorted(maps.Keys(discord.PathByHost))

// pathOf returns where the server has what Discord has at a host, which may have a port.
func pathOf(host string) (path string, isDiscord bool) {
	path, isDiscord = discord.PathByHost[strings.TrimSuffix(strings.ToLower((&url.URL{Host: host}).Hostname()), ".")]
	return path, isDiscord
}

// relay sends requests for Discord's hosts to the server, and those for voice and files at its public address.
type relay struct {
	public                                publicAddress
	forward, passOn                       httputil.ReverseProxy
	hasRequested, hasConnected, isFailing atomic.Bool
}

func newRelay(server *url.URL, public publicAddress, notices *log.Logger) *relay {
	r := &relay{public: public}
	transport := http.DefaultTransport.(*http.Transport).Clone()
	transport.MaxIdleConnsPerHost = transport.MaxIdleConns
	r.passOn = httputil.ReverseProxy{
		Transport: transport, ErrorLog: notices,
		Rewrite: func(p *httputil.ProxyRequest) {
			p.Out.URL.Scheme, p.Out.URL.Host = "https", p.In.Host
			p.Out.URL.RawQuery = p.In.URL.RawQuery
		},
	}
	r.forward = httputil.ReverseProxy{
		Transport: transport, ErrorLog: notices,
		Rewrite: func(p *httputil.ProxyRequest) {
			path, _ := pathOf(p.In.Host)
			p.SetURL(&url.URL{Scheme: server.Scheme, Host: server.Host, Path: path})
			if path == discord.GatewayPath {
				p.Out.URL.Path, p.Out.URL.RawPath = path, ""
			}
			p.Out.Header.Set(discord.LauncherHeader, "1")
			p.Out.Header.Del("Origin") // would be one of Discord's
		},
		ModifyResponse: func(res *http.Response) error {
			r.isFailing.Store(false)
			if res.StatusCode == http.StatusSwitchingProtocols && !r.hasConnected.Swap(true) {
				notices.Printf("the bot has connected to %s", server)
			}
			return nil
		},
		ErrorHandler: func(w http.ResponseWriter, _ *http.Request, err error) {
			if !errors.Is(err, context.Canceled) && !r.isFailing.Swap(true) {
				notices.Printf("a request to %s has failed: %v", server, err)
			}
			w.WriteHeader(http.StatusBadGateway) // libraries retry
		},
	}
	return r
}

func (r *relay) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	switch _, isDiscord := pathOf(req.Host); {
	case isDiscord, r.public.matches(req.Host) && isForServer(req.URL.Path):
		r.hasRequested.Store(true)
		r.forward.ServeHTTP(w, req)
	case r.public.matches(req.Host):
		r.passOn.ServeHTTP(w, req)
	default:
		http.Error(w, "This relay serves only Discord's hosts.", http.StatusMisdirectedRequest)
	}
}
