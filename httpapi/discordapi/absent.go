package discordapi

import (
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

// Bots read these lists when they start, although they may never use the features.
func init() {
	var none discord.Empty
	for path, reply := range map[string]any{
		"/users/@me/channels":                      none, // as on Discord
		"/users/@me/connections":                   none,
		"/voice/regions":                           none,
		"/soundboard-default-sounds":               none,
		"/sticker-packs":                           translate.Fields{"sticker_packs": none},
		"/applications/{application}/emojis":       translate.Fields{"items": none},
		"/applications/{application}/entitlements": none,
		"/applications/{application}/skus":         none,
		"/guilds/{guild}/auto-moderation/rules":    none,
		"/guilds/{guild}/integrations":             none,
		"/guilds/{guild}/regions":                  none,
		"/guilds/{guild}/soundboard-sounds":        translate.Fields{"items": none},
		"/guilds/{guild}/templates":                none,
	} {
		register(route{method: "GET", path: path, handle: func(*request) (any, error) { return reply, nil }})
	}
}
