package discordapi

import (
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	register(
		route{method: "GET", path: "/gateway", handle: getGateway, public: true, unversioned: true},
		route{method: "GET", path: "/gateway/bot", handle: getGatewayOfBot, unversioned: true},
		route{method: "GET", path: "/applications/@me", handle: getApplication},
		route{method: "GET", path: "/oauth2/applications/@me", handle: getApplication},
	)
}

func getGateway(r *request) (any, error) { return translate.Fields{"url": r.GatewayURL()}, nil }

// getGatewayOfBot reports Discord's daily limit of sessions as untouched, because there is none here.
func getGatewayOfBot(r *request) (any, error) {
	limit := translate.Fields{"total": 1000, "remaining": 1000, "reset_after": 0, "max_concurrency": 1}
	return translate.Fields{"url": r.GatewayURL(), "shards": 1, "session_start_limit": limit}, nil
}

func getApplication(r *request) (any, error) {
	bot, err := translate.Do[protocol.Bot](r.View, protocol.BotCurrent, nil)
	if err != nil {
		return nil, err
	}
	owner := protocol.ValueOr(bot.OwnerID, protocol.UserID{})
	users, err := r.Users(bot.User.ID, owner)
	return discord.Application{
		ID: users[bot.User.ID].ID, Name: protocol.ValueOr(bot.User.DisplayName, bot.User.Username), Description: protocol.ValueOr(bot.User.Bio, ""),
		Bot: users[bot.User.ID], Owner: users[owner], BotPublic: bot.IsPublic, GuildCount: bot.Communities,
		Flags: discord.ApplicationFlags, FlagsText: discord.ApplicationFlags,
		VerifyKey: strings.Repeat("0", 64), // interactions come only through the gateway, so nothing is signed
	}, err
}
