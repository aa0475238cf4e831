package discord

import "strings"

// The paths to which the operator of a bot points its library.
const (
	APIPath     = "/api"     // libraries append the version
	CDNPath     = "/api/cdn" // pictures and attachments
	GatewayPath = "/gateway"
)

// PathByHost says below which path this server has what Discord has at a host.
var PathByHost = map[string]string{
	"discord.com": "", "canary.discord.com": "", "ptb.discord.com": "", "discordapp.com": "", "canary.discordapp.com": "", "ptb.discordapp.com": "",
	"gateway.discord.gg": GatewayPath, "cdn.discordapp.com": CDNPath, "media.discordapp.net": CDNPath,
}

// LauncherHeader marks the requests that "rookery bot run" relays.
const LauncherHeader = "X-Rookery-Launcher"

// Address says how a bot reaches this server.
type Address struct {
	Origin    string `json:"origin"`            // scheme and host
	IsRelayed bool   `json:"relayed,omitempty"` // the launcher leads Discord's hosts here
}

// GatewayURL returns where the bot connects and resumes.
func (a Address) GatewayURL() string {
	if a.IsRelayed {
		return "wss://gateway.discord.gg"
	}
	return "ws" + strings.TrimPrefix(a.Origin, "http") + GatewayPath
}

// CDNURL returns how links to files begin. Some bots can download only over HTTPS. Otherwise the real host is better,
// because bridges pass the links on.
func (a Address) CDNURL() string {
	if a.IsRelayed && !strings.HasPrefix(a.Origin, "https:") {
		return "https://cdn.discordapp.com"
	}
	return a.Origin + CDNPath
}
