package discordapi

import (
	"testing"

	"github.com/rookery-chat/rookery/protocol/discord"
)

func TestHistoryIsHiddenOnlyWithItsChannel(t *testing.T) {
	const history, both = discord.ReadMessageHistory, discord.ReadMessageHistory | discord.ViewChannel
	for _, c := range []struct {
		before, denied discord.Permissions
		isRefused      bool
	}{{0, history, true}, {0, both, false}, {0, discord.ViewChannel, false}, {both, history, false}, {both, 0, false}} {
		if err := checkHistory(c.before, c.denied); (err != nil) != c.isRefused {
			t.Errorf("%+v: got %v", c, err)
		}
	}
}
