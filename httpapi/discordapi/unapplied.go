package discordapi

import (
	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/unapplied"
)

// The restrictions that Discord has and this server lacks. A route names its list, and request.read refuses them.

const threadSlowmode = "a thread's own slow mode"

var (
	unappliedOfChannel = []unapplied.Field{
		{Name: "nsfw", Restricts: unapplied.IsOn, Feature: "age-restricted channels; limit the channel to a role"},
		{Name: "default_thread_rate_limit_per_user", Restricts: unapplied.IsOn, Feature: threadSlowmode},
	}
	unappliedOfThread = []unapplied.Field{{Name: "rate_limit_per_user", Restricts: unapplied.IsOn, Feature: threadSlowmode}}
	unappliedOfInvite = []unapplied.Field{{Name: "temporary", Restricts: unapplied.IsOn, Feature: "temporary membership"}}
	unappliedOfGuild  = []unapplied.Field{
		{Name: "verification_level", Restricts: unapplied.IsOn, Feature: "verification levels for bots; use the raid protection"},
		{Name: "explicit_content_filter", Restricts: unapplied.IsOn, Feature: "the filter for explicit content"},
		{Name: "features", Restricts: pausesInvites, Feature: "INVITES_DISABLED; start a lockdown"},
	}
)

func pausesInvites(features gjson.Result) (pauses bool) {
	features.ForEach(func(_, feature gjson.Result) bool {
		pauses = feature.Str == "INVITES_DISABLED"
		return !pauses
	})
	return pauses
}

var errHistoryAlone = discord.Unsupported("hiding a channel's history from those who see it; deny VIEW_CHANNEL too")

// checkHistory refuses to take READ_MESSAGE_HISTORY from those who keep VIEW_CHANNEL. A denial that the bot only repeats passes:
// it is shown with that of VIEW_CHANNEL, and libraries send it back when they open the channel again.
func checkHistory(deniedBefore, denied discord.Permissions) error {
	if (denied &^ deniedBefore).Has(discord.ReadMessageHistory) && !denied.Has(discord.ViewChannel) {
		return errHistoryAlone
	}
	return nil
}
