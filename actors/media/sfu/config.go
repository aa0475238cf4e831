package sfu

import (
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/media/turnrelay"
)

// Config names an external LiveKit server by its URL, or describes the child to start.
type Config struct {
	URL         string // where browsers reach an external server (ws, wss, http or https); empty: start a child
	InternalURL string // where Rookery reaches the external server; empty: the same as URL
	Key, Secret string // sign tokens and API requests; must match those of the LiveKit server

	Webhook string       // URL to which the child reports participants who join or leave
	Log     *slog.Logger // nil: discard

	// The following fields are only for a child.

	// Command is the child's executable and its arguments, see FindCommand. Without URL and Command there is no voice.
	Command []string
	// Bundle is the child's executable, compressed with gzip. If it is not empty, Command is only what ps shows.
	Bundle string
	// MediaAddress is the address to which browsers send media; nil: loopback, for browsers on this machine.
	MediaAddress net.IP
	MediaName    string // a DNS name that replaces MediaAddress
	LANAddress   net.IP // a second address for browsers, such as that of a container's host; may be nil
	PublicHost   string // of the public URL; may be empty
	UDPPort      int    // receives media; 0: DefaultUDPPort, or any free port if that is in use
	TCPPort      int    // receives media from browsers that can't use UDP; 0: off; see also AutomaticPort
	// HTTPSHost and HTTPSPort are where browsers reach the built-in HTTPS, which also serves TURN; 0: there is none.
	HTTPSHost   string
	HTTPSPort   int
	DisableTURN bool
	// Node returns the ID of this node, from which the child's TURN credentials are derived. It changes when the node rejoins.
	Node func() string
	// Lease returns how much longer this node is sure to be a member of its cluster; nil: there is no cluster.
	Lease func() time.Duration
	// SignalAddress is where nodes reach the child for signalling and its API; nil: loopback. The system chooses the port.
	SignalAddress net.IP
}

// Check returns an error if fields contradict each other or are invalid.
func (c *Config) Check() error {
	if c.URL == "" {
		if c.InternalURL != "" {
			return errors.New("an internal LiveKit URL needs a LiveKit URL")
		}
		return nil
	}
	for _, s := range []string{c.URL, c.InternalURL} {
		u, err := url.Parse(s)
		isValid := err == nil && u.Host != "" && slices.Contains([]string{"ws", "wss", "http", "https"}, u.Scheme)
		if s != "" && !isValid { // InternalURL is optional
			return fmt.Errorf("LiveKit URL %q must look like wss://host", s)
		}
	}
	if c.Key == "" || c.Secret == "" {
		return errors.New("an external LiveKit server needs its API key and secret")
	}
	return nil
}

// withHTTPScheme converts the WebSocket URL of a LiveKit server to the URL of its API. Only the scheme differs.
func withHTTPScheme(s string) string {
	u, err := url.Parse(s)
	if err != nil {
		return s
	}
	u.Scheme = strings.Replace(u.Scheme, "ws", "http", 1) // "wss" becomes "https"
	return u.String()
}

func orLoopback(ip net.IP) net.IP {
	if ip == nil {
		return net.IPv4(127, 0, 0, 1)
	}
	return ip
}

const (
	mimeRED  = "audio/red" // Opus in which each packet repeats the one before, so a lost packet leaves no gap
	mimeH264 = "video/h264"
	mimeVP8  = "video/vp8"
)

// childConfig returns the configuration of a child as one line of JSON. LiveKit expects YAML, of which JSON is a subset.
func (c *Config) childConfig(paths Paths, signalPort, turnPort int) ([]byte, error) {
	type object map[string]any
	// node_ip is the local address that TURN relays to. With use_external_ip, LiveKit would ask third parties for one.
	rtc := object{"udp_port": paths.UDPPort, "tcp_port": paths.TCPPort, "node_ip": c.MediaAddress.String(), "use_external_ip": false}
	onlyMedia, otherFamily := c.MediaAddress.String()+"/32", "::/0"
	if c.MediaAddress.To4() == nil {
		onlyMedia, otherFamily = c.MediaAddress.String()+"/128", "0.0.0.0/0"
	}
	switch {
	case c.MediaAddress.IsLoopback(): // by default, LiveKit does not offer loopback addresses to browsers
		rtc["enable_loopback_candidate"] = true
		rtc["ips"] = object{"includes": []string{onlyMedia}}
	case paths.isBehindNAT:
		local := append(localMediaIPs(net.IPv4zero), localMediaIPs(net.IPv6zero)...)
		if len(local) == 0 {
			return nil, errors.New("this machine has no network address")
		}
		rtc["node_ip"], rtc["stun_servers"] = local[0].String(), []string{c.mediaHost()} // the child adds the port
	default: // browsers need no other address, such as that of a container bridge
		rtc["ips"] = object{"includes": []string{onlyMedia, otherFamily}}
	}
	conf := object{
		"port": signalPort, "bind_addresses": []string{c.SignalAddress.String()}, "keys": object{c.Key: c.Secret},
		"rtc": rtc,
		"room": object{
			"enabled_codecs":       []object{{"mime": "audio/opus"}, {"mime": mimeRED}, {"mime": mimeH264}, {"mime": mimeVP8}},
			"empty_timeout":        30, // seconds until a room ends that nobody has joined
			"departure_timeout":    5,  // seconds until a room ends that everybody has left
			"enable_remote_unmute": true,
		},
		"limit":   object{"max_metadata_size": 4096, "max_attributes_size": 4096}, // bytes that a participant may set
		"logging": object{"json": true, "level": "warn"},
		"agents":  object{"endpoints": object{"disabled": true}}, // calls don't use them
	}
	if paths.TURNPort != 0 {
		host := paths.TURNHost
		if strings.Contains(host, ":") { // IPv6
			host = "[" + host + "]"
		}
		rtc["turn_servers"] = []object{{"protocol": "tls", "host": host, "port": paths.TURNPort, "secret": turnrelay.NodeSecret(c.Secret, c.Node())}}
		conf["turn"] = object{"enabled": false, "tls_port": turnPort} // rookery-media listens there in place of LiveKit
	}
	if c.Webhook != "" {
		conf["webhook"] = object{"api_key": c.Key, "urls": []string{c.Webhook}}
	}
	b, err := json.Marshal(conf)
	if err != nil {
		return nil, fmt.Errorf("encode the configuration of LiveKit: %w", err)
	}
	return append(b, '\n'), nil
}
