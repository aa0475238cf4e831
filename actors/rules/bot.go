package rules

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// ErrManagedRole refuses to assign, unassign or delete the role of a bot.
var ErrManagedRole = protocol.BadRequest(protocol.ReasonManagedRole, "This role belongs to a bot, and goes when the bot is removed")

var notInUsername = regexp.MustCompile(`[^a-z0-9]+`)

// BotUsernames returns the usernames that a new bot may get, the best first. All contain "bot", so that bots don't take
// the names of people.
func BotUsernames(name string, id protocol.UserID) []string {
	const maxStem, randomDigits = 20, 6
	stem := notInUsername.ReplaceAllString(strings.ToLower(name), "-")
	stem = strings.Trim(stem[:min(len(stem), maxStem)], "-")
	if !strings.HasSuffix(stem, "bot") {
		stem = strings.TrimPrefix(stem+"-bot", "-")
	}
	text := id.String()
	return []string{stem, stem + "-" + text[len(text)-randomDigits:]}
}

// BotRoleName returns the name for the role of a bot: the bot's own, with a number if that is taken.
func BotRoleName(bot protocol.PublicUser, isFree func(name string) bool) string {
	stem := cmp.Or(protocol.ValueOr(bot.DisplayName, ""), bot.Username)
	name := stem
	for n := 2; !isFree(name); n++ {
		name = stem + " " + strconv.Itoa(n)
	}
	return name
}
