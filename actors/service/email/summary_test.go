package email

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
)

func TestSummaryLines(t *testing.T) {
	type missed = persistence.Missed
	dm, channel, first := protocol.Place{Group: protocol.GroupID{1}}, protocol.InChannel(protocol.ChannelID{2}), &protocol.MessageID{3}
	community, names := protocol.CommunityID{4}, strings.Fields
	dmPath, channelPath := "/dm/"+dm.Group.String(), "/c/"+community.String()+"/"+channel.Channel.String()
	thread := "?thread=" + first.String()
	for want, m := range map[link]missed{
		{"#help (Yard): 2 mentions", channelPath}:                             {In: channel, Mentions: 2},
		{"#help (Yard) › Post: 1 reply", channelPath + thread}:                {In: channel, Thread: first, IsForum: true, Replies: 1},
		{"#help (Yard) › Thread: 1 mention, 2 replies", channelPath + thread}: {In: channel, Thread: first, Mentions: 1, Replies: 2},

		{"@ben: 1 message", dmPath}:                              {In: dm, Authors: names("ben"), Mentions: 1},
		{"@ben › Thread: 1 reply", dmPath + thread}:              {In: dm, Authors: names("ben"), Thread: first, Replies: 1},
		{"Group with @ben, @cara: 3 messages", dmPath}:           {In: dm, IsGroup: true, Authors: names("ben cara"), Mentions: 3},
		{"Group with @a, @b, @c, @d, @e, …: 6 messages", dmPath}: {In: dm, IsGroup: true, Authors: names("a b c d e f"), Mentions: 6},
	} {
		m.Community, m.CommunityName, m.ChannelName = community, "Yard", "help"
		if got := new(Config).summaryOf(&persistence.Email{Missed: []missed{m}}, locales.Match("en")).Lines[0]; got != want {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}
