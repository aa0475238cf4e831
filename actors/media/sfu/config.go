package sfu

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"slices"
	"strings"
)

const (
	// DefaultUDPPort is the default of Config.UDPPort.
	DefaultUDPPort = 7882
	anyPort        = 0 // makes probeUDPPort and probeTCPPort choose a port
)

// Config names an external LiveKit server by its URL, or describes the child to start.
type Config struct {
	URL         string // where browsers reach an external server (ws, wss, http or https); empty: start a child
	InternalURL string // where Rookery reaches the external server; empty: the same as URL
	Key, Secret string // sign tokens and API requests; must match those of the LiveKit server

	Webhook string       // URL to which the child reports participants who join or leave
	Log     *slog.Logger // nil: discard

	// The following fields are only for a child.

	// Command runs Serve: the path of this executable and its arguments. Without URL and Command there is no voice.
	Command []string
	// MediaAddress is the address to which browsers send media; nil: loopback, for browsers on this machine.
	MediaAddress net.IP
	UDPPort      int // receives media; 0: DefaultUDPPort, or any free port if that is in use
	TCPPort      int // receives media from browsers that can't use UDP; 0: such browsers can't take part in calls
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

// freeMediaPort returns the UDP port on which the next child receives media. See Config.UDPPort for the choice.
func (c *Config) freeMediaPort() (int, error) {
	wanted := cmp.Or(c.UDPPort, DefaultUDPPort)
	port, err := probeUDPPort(c.mediaBindIP(), wanted)
	if err != nil && c.UDPPort == 0 {
		port, err = probeUDPPort(c.mediaBindIP(), anyPort)
	}
	if err != nil {
		return 0, fmt.Errorf("the media port %d (UDP) can't be used: %w", wanted, err)
	}
	return port, nil
}

// checkPorts returns an error if a media port is in use, so that the operator finds out before the first call.
func (c *Config) checkPorts() error {
	if _, err := c.freeMediaPort(); err != nil {
		return err
	}
	if c.TCPPort == 0 {
		return nil
	}
	if _, err := probeTCPPort(nil, c.TCPPort); err != nil { // LiveKit listens on all addresses
		return fmt.Errorf("the media port %d (TCP) can't be used: %w", c.TCPPort, err)
	}
	return nil
}

// mediaBindIP returns the local address on which the child listens for media.
func (c *Config) mediaBindIP() net.IP {
	if c.MediaAddress.IsLoopback() { // Start has already replaced a nil address with loopback
		return c.MediaAddress
	}
	return net.IPv4zero // all addresses of this machine
}

// probeUDPPort checks that a port is free by binding it briefly, and returns it. For anyPort the system chooses a port.
func probeUDPPort(ip net.IP, port int) (int, error) {
	l, err := net.ListenUDP("udp", &net.UDPAddr{IP: ip, Port: port})
	if err != nil {
		return 0, err
	}
	port = l.LocalAddr().(*net.UDPAddr).Port
	return port, l.Close()
}

func probeTCPPort(ip net.IP, port int) (int, error) {
	l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: ip, Port: port})
	if err != nil {
		return 0, err
	}
	port = l.Addr().(*net.TCPAddr).Port
	return port, l.Close()
}

const (
	mimeH264 = "video/h264"
	mimeVP8  = "video/vp8"
)

// childConfig returns the configuration of a child as one line of JSON. LiveKit expects YAML, of which JSON is a subset.
func (c *Config) childConfig(signalPort, udpPort int) ([]byte, error) {
	type object map[string]any
	// node_ip is the address that LiveKit announces to browsers. With use_external_ip, it would look one up instead.
	rtc := object{"udp_port": udpPort, "tcp_port": c.TCPPort, "node_ip": c.MediaAddress.String(), "use_external_ip": false}
	if ip := c.MediaAddress; ip.IsLoopback() { // by default, LiveKit does not offer loopback addresses to browsers
		prefixLength := "/128" // only this address
		if ip.To4() != nil {
			prefixLength = "/32"
		}
		rtc["enable_loopback_candidate"] = true
		rtc["ips"] = object{"includes": []string{ip.String() + prefixLength}}
	}
	conf := object{
		"port": signalPort, "bind_addresses": []string{c.SignalAddress.String()}, "keys": object{c.Key: c.Secret},
		"rtc": rtc,
		"room": object{
			"enabled_codecs":       []object{{"mime": "audio/opus"}, {"mime": mimeH264}, {"mime": mimeVP8}},
			"empty_timeout":        30, // seconds until a room ends that nobody has joined
			"departure_timeout":    5,  // seconds until a room ends that everybody has left
			"enable_remote_unmute": true,
			"max_metadata_size":    4096, // bytes that a participant may set
		},
		"logging": object{"json": true, "level": "warn"},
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
