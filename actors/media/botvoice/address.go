package botvoice

import (
	"net"
	"net/http"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// clientIP returns nil behind an untrusted proxy, whose address would make every bot look local.
func clientIP(r *http.Request) net.IP {
	address := protocol.PeerOf(r.Context()).Address
	if forwarded := r.Header.Get("X-Forwarded-For"); forwarded != "" && !strings.Contains(forwarded, address) {
		return nil
	}
	return net.ParseIP(address)
}

// addressFor returns where a bot sends its packets. The protocol has room for only one address, and many routers don't let
// their own network reach the public one.
func addressFor(bot, public net.IP, interfaces []net.Addr) net.IP {
	switch {
	case public.IsLoopback(): // the port listens only there
		return public
	case bot.IsLoopback():
		return net.IPv4(127, 0, 0, 1)
	}
	for _, address := range interfaces {
		if network, ok := address.(*net.IPNet); ok && network.IP.To4() != nil && network.Contains(bot) {
			return network.IP
		}
	}
	return public
}
