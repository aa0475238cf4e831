package launcher

import (
	"cmp"
	"net"
	"net/url"
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/protocol/discord"
)

// publicAddress is the HTTPS host of a server that the launcher reaches in another way. The server names it for voice and
// files, but the bot's machine may be unable to connect there. The zero value matches no host.
type publicAddress struct {
	Host string `json:"host"`
	Port string `json:"port"`
}

var plainHostname = regexp.MustCompile(`^[a-z0-9.-]+$`)

// addressOf reads the host of an HTTPS URL, which may have a port.
func addressOf(host string) publicAddress {
	u := url.URL{Host: host}
	return publicAddress{strings.ToLower(u.Hostname()), cmp.Or(u.Port(), "443")}
}

// newPublicAddress takes the gateway's URL that the server gives to bots without the launcher.
func newPublicAddress(server *url.URL, gatewayURL string) publicAddress {
	gateway, err := url.Parse(gatewayURL)
	if err != nil || gateway.Scheme != "wss" {
		return publicAddress{}
	}
	a := addressOf(gateway.Host)
	fitsCertificate := plainHostname.MatchString(a.Host) || net.ParseIP(a.Host) != nil
	if !fitsCertificate || server.Scheme == "https" && a.matches(server.Host) {
		return publicAddress{}
	}
	return a
}

func (a publicAddress) matches(host string) bool { return a.Host != "" && addressOf(host) == a }

// isForServer reports whether the relay takes a path at the public address. Others may belong to another site there.
func isForServer(path string) bool {
	return strings.TrimSuffix(path, "/") == discord.VoicePath || strings.HasPrefix(path, discord.CDNPath+"/")
}
