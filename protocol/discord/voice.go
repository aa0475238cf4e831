package discord

import (
	"cmp"
	"net"
	"net/url"
)

// VoicePath is the path of the voice gateway, which bots learn from VoiceServer.
const VoicePath = GatewayPath + "/voice"

// VoiceRequest is the data of opcode 4, with which a bot joins or leaves a call.
type VoiceRequest struct {
	Guild    Snowflake `json:"guild_id"`
	Channel  Snowflake `json:"channel_id"` // null: leave
	SelfMute bool      `json:"self_mute"`
	SelfDeaf bool      `json:"self_deaf"`
}

// VoiceServer is the data of VOICE_SERVER_UPDATE.
type VoiceServer struct {
	GuildID  Snowflake `json:"guild_id"`
	Token    string    `json:"token"`
	Endpoint string    `json:"endpoint"`
}

// VoiceEndpoint returns the voice gateway's URL without a scheme, or "" if the bot can't reach it: libraries always use
// TLS. It prefers the real host, because a bot may pass it to a program that runs outside the launcher.
func (a Address) VoiceEndpoint() string {
	if origin, err := url.Parse(a.Origin); err == nil && origin.Scheme == "https" {
		return net.JoinHostPort(origin.Hostname(), cmp.Or(origin.Port(), "443")) + VoicePath
	}
	if a.IsRelayed {
		return "discord.com:443" + VoicePath
	}
	return ""
}
