package main

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/url"
	"regexp"
	"strconv"
	"time"

	"github.com/rookery-chat/rookery/actors/media/botvoice"
	"github.com/rookery-chat/rookery/actors/media/sfu"
	"github.com/rookery-chat/rookery/actors/voiceroom"
	"github.com/rookery-chat/rookery/cmd/rookery/settings"
	"github.com/rookery-chat/rookery/protocol/names"
)

const (
	// mediaKeyName is the name of the API key that this server shares with the media server that it starts.
	mediaKeyName = "rookery"
	// mediaReportPath is where media servers report participants who join or leave.
	mediaReportPath = "/api/livekit/webhook"
	// The range of --max-video-bitrate. Clients also send small versions of each video, which take up to the lowest cap.
	lowestVideoCap, highestVideoCap = 500, 100_000
)

// dnsNamePattern requires a letter at the start of the last label, so that a mistyped IP address is no name.
var dnsNamePattern = regexp.MustCompile(`^([\w-]{1,63}\.)*[a-zA-Z][\w-]{0,62}\.?$`)

// defineVoice defines the settings for calls. Each has a flag, an environment variable, a default (unless it is a secret)
// and a help text. The help shows the words in backquotes as the flag's argument, as in "--livekit-url URL".
func (c *config) defineVoice(s *settings.Set) {
	s.OnOff(&c.voice, "voice", "ROOKERY_VOICE", "on",
		"`on or off`: run the built-in media server for voice, unless --livekit-url is set")
	s.Text(&c.livekitURL, "livekit-url", "LIVEKIT_URL", "",
		"`URL` of your own LiveKit server, as browsers reach it; 1.7 works, 1.14 has important security fixes "+
			"(default: built-in media server)")
	s.Text(&c.livekitInternalURL, "livekit-internal-url", "LIVEKIT_INTERNAL_URL", "",
		"`URL` at which this server reaches the LiveKit server (default: --livekit-url)")
	s.Text(&c.livekitKey, "livekit-api-key", "LIVEKIT_API_KEY", "",
		"LiveKit API `key` (default: generated for the built-in media server)")
	s.Secret(&c.livekitSecret, "livekit-api-secret", "LIVEKIT_API_SECRET", "LiveKit API `secret`")
	s.Text(&c.mediaAddress, "media-address", "ROOKERY_MEDIA_ADDRESS", "",
		"DNS name or IP `address` at which browsers reach this machine for voice "+
			"(default: the --listen address, or this machine's first address)")
	s.Text(&c.mediaLANAddress, "media-lan-address", "ROOKERY_MEDIA_LAN_ADDRESS", "",
		"`IP address` of a container's host in the local network, for calls from that network")
	s.Int(&c.mediaUDP, "media-udp-port", "ROOKERY_MEDIA_UDP_PORT", 0,
		fmt.Sprintf("UDP `port` for voice; open it in your firewall; 0 uses %d, or a free port if that is taken",
			sfu.DefaultUDPPort))
	s.Int(&c.mediaTCP, "media-tcp-port", "ROOKERY_MEDIA_TCP_PORT", sfu.AutomaticPort,
		fmt.Sprintf("TCP `port` for voice, for clients that can't use UDP; open it in your firewall; 0 disables; "+
			"-1 uses %d, or a free port if that is taken", sfu.DefaultTCPPort))
	s.OnOff(&c.mediaTURN, "media-turn", "ROOKERY_MEDIA_TURN", "on",
		"`on or off`: relay calls through the built-in HTTPS port (TURN) for clients that can reach no other port")
	s.Int(&c.maxVideoKbps, "max-video-bitrate", "ROOKERY_MAX_VIDEO_BITRATE", 0,
		"`kbit/s` to which the web client limits each camera and screen share; 0 means no limit")
	s.Int(&c.botVoicePort, "bot-voice-port", "ROOKERY_BOT_VOICE_PORT", 0,
		fmt.Sprintf("UDP `port` for the audio of music bots; 0 uses %d, or a free port if that is taken", botvoice.DefaultPort))
	s.Duration(&c.voiceReconcile, "voice-reconcile-interval", "ROOKERY_VOICE_RECONCILE_INTERVAL",
		voiceroom.DefaultReconcileInterval,
		"`time` between checks of a call's participants against the media server, in case a webhook was lost")
}

func (c *config) checkVoice() error {
	if name := c.mediaName(); name != "" && !dnsNamePattern.MatchString(name) {
		return fmt.Errorf("--media-address %q is not an IP address or a DNS name", c.mediaAddress)
	}
	if c.mediaLANAddress != "" && !net.ParseIP(c.mediaLANAddress).IsGlobalUnicast() {
		return fmt.Errorf("--media-lan-address %q is not an IP address that other machines can reach", c.mediaLANAddress)
	}
	if c.maxVideoKbps != 0 && (c.maxVideoKbps < lowestVideoCap || c.maxVideoKbps > highestVideoCap) {
		return fmt.Errorf("--max-video-bitrate must be 0, or from %d to %d kbit/s", lowestVideoCap, highestVideoCap)
	}
	if c.mediaUDP < 0 || c.mediaUDP > 65535 {
		return fmt.Errorf("--media-udp-port %d is not a port", c.mediaUDP)
	}
	if c.mediaTCP < sfu.AutomaticPort || c.mediaTCP > 65535 {
		return fmt.Errorf("--media-tcp-port %d is not a port", c.mediaTCP)
	}
	if c.botVoicePort < 0 || c.botVoicePort > 65535 {
		return fmt.Errorf("--bot-voice-port %d is not a port", c.botVoicePort)
	}
	if c.voiceReconcile < time.Second || c.voiceReconcile > time.Hour {
		return errors.New("--voice-reconcile-interval must be from 1s to 1h")
	}
	external := c.externalMedia()
	return external.Check()
}

// externalMedia describes the LiveKit server of --livekit-url.
func (c *config) externalMedia() sfu.Config {
	return sfu.Config{URL: c.livekitURL, InternalURL: c.livekitInternalURL, Key: c.livekitKey, Secret: c.livekitSecret}
}

// mediaConfig describes the external media server, or the one that this process starts. addr is where this server
// listens for clients. The media server also connects to addr, to report participants who join or leave.
func (s *server) mediaConfig(keys *secrets, addr net.Addr) sfu.Config {
	media := s.cfg.externalMedia()
	ownURL := clientURL(addr) // how programs on this machine reach this server
	media.Log = s.log
	media.Webhook = ownURL + mediaReportPath
	s.cfg.applyMediaPaths(&media) // bots need the address with any media server

	if media.URL != "" { // an external media server
		return media
	}
	media.Node = s.node.ID
	if s.node.IsClustered() {
		media.Lease = s.node.LeaseLeft
	}
	if host, _, err := net.SplitHostPort(s.node.GossipAddr()); err == nil { // a single server has no gossip address
		media.SignalAddress = net.ParseIP(host) // other nodes forward the signalling of their clients to this address
	}
	media.Command, media.Bundle = s.mediaCommand, mediaBundle
	usesMediaServers := media.Command != nil || s.node.IsClustered() // those of other nodes have the same credentials
	if usesMediaServers && (media.Key == "" || media.Secret == "") {
		media.Key, media.Secret = mediaKeyName, keys.Voice // keys.Voice is this server's own secret for its media server
	}
	if media.Command == nil {
		return media
	}
	if media.MediaAddress.IsLoopback() && s.cfg.trustProxy != "" { // --trust-proxy suggests clients on other machines
		s.log.Warn("calls work only for browsers on this machine: set --media-address to its public address", "address",
			media.MediaAddress.String())
	}
	if media.MediaAddress.IsPrivate() && s.cfg.https.domain != "" { // --domain suggests clients on the internet
		s.log.Warn("calls work only in the local network: set --media-address to the public address", "address",
			media.MediaAddress.String())
	}
	return media
}

// applyMediaPaths sets the addresses and ports at which browsers reach the built-in media server.
func (c *config) applyMediaPaths(media *sfu.Config) {
	media.MediaAddress, media.UDPPort, media.TCPPort = c.mediaIP(), c.mediaUDP, c.mediaTCP
	media.DisableTURN = c.mediaTURN != "on"
	media.MediaName, media.LANAddress = c.mediaName(), net.ParseIP(c.mediaLANAddress)
	public, err := url.Parse(c.publicURL)
	if err != nil {
		return
	}
	media.PublicHost = public.Hostname()
	// The public port differs from that of --https-listen if a router or a container forwards it.
	if c.https.enabled() {
		media.HTTPSHost = public.Hostname()
		media.HTTPSPort, _ = strconv.Atoi(cmp.Or(public.Port(), "443")) // Parse accepts only digits
	}
}

// mediaName returns --media-address if it needs a DNS lookup.
func (c *config) mediaName() string {
	if c.mediaAddress == "localhost" || net.ParseIP(c.mediaAddress) != nil {
		return ""
	}
	return names.ASCIIHost(c.mediaAddress)
}

// mediaIP returns the IP address to which browsers send voice and video. It prefers --media-address, then the address at
// which the server listens for clients, then the first address of this machine. It is nil for a name.
func (c *config) mediaIP() net.IP {
	if c.mediaAddress == "localhost" {
		return net.IPv4(127, 0, 0, 1)
	}
	if c.mediaAddress != "" {
		return net.ParseIP(c.mediaAddress)
	}
	address := c.listen
	if c.https.enabled() {
		address = c.https.httpsListen
	}
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return nil
	}
	if ip := net.ParseIP(host); ip != nil && !ip.IsUnspecified() {
		return ip
	}
	if host == "localhost" {
		return net.IPv4(127, 0, 0, 1)
	}
	addrs, _ := net.InterfaceAddrs() // after an error the list is empty
	return firstAddress(addrs)
}

// firstAddress returns the first address that is neither loopback nor link-local, or else 127.0.0.1. It prefers IPv4.
func firstAddress(addrs []net.Addr) net.IP {
	for _, wantsIPv4 := range []bool{true, false} {
		for _, a := range addrs {
			if n, ok := a.(*net.IPNet); ok && (n.IP.To4() != nil) == wantsIPv4 && n.IP.IsGlobalUnicast() {
				return n.IP
			}
		}
	}
	return net.IPv4(127, 0, 0, 1)
}
