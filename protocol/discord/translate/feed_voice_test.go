package translate

import (
	"context"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func TestMovedBotGetsNoEventOfItsOldCall(t *testing.T) {
	server, translator := newCountingServer()
	server.addChannel()
	translator.cfg.JoinCall = func(context.Context, protocol.Caller, protocol.ChannelID) (string, error) { return "token", nil }
	feed := startFeed(t, translator)
	from, to := server.outline.Channels[0].ID, server.outline.Channels[1].ID
	moved := protocol.EventVoiceMoved.With(protocol.VoiceMoved{CommunityID: server.outline.Community.ID, ChannelID: from, ToChannelID: &to})
	left := func(channel protocol.ChannelID, joinedAt time.Time) protocol.Event {
		bot := protocol.VoiceUser{ID: feed.bot.UserID, JoinedAt: protocol.InstantOf(joinedAt)}
		return protocol.EventVoiceChannelUserLeft.With(protocol.VoiceChanged{ChannelID: channel, User: bot})
	}
	expectDispatches(t, feed, moved, 1, "ROOKERY_ERROR") // plain HTTP without the launcher

	feed.state.Origin, feed.intents = "https://localhost", discord.IntentGuildVoiceStates
	expectDispatches(t, feed, moved, 2, discord.EventVoiceStateUpdate, discord.EventVoiceServerUpdate)
	resumed, err := translator.NewFeed(feed.bot, feed.intents, feed.Save())
	if err != nil {
		t.Fatal(err)
	}
	expectDispatches(t, resumed, left(from, time.Now().Add(-time.Hour)), 3)
	expectDispatches(t, resumed, left(to, time.Now().Add(time.Second)), 4, discord.EventVoiceStateUpdate)
}

// oneChannelStore resolves any snowflake to its channel.
type oneChannelStore struct {
	Store
	channel protocol.ChannelID
}

func (s oneChannelStore) RefsOf(_ context.Context, _ []discord.Kind, ids []discord.Snowflake) (map[discord.Snowflake]discord.Ref, error) {
	return map[discord.Snowflake]discord.Ref{ids[0]: discord.RefTo(discord.KindChannel, s.channel)}, nil
}

func TestBotThatMovesItselfLosesItsOldCall(t *testing.T) {
	server, translator := newCountingServer()
	server.addChannel()
	feed := startFeed(t, translator)
	feed.state.Origin = "https://localhost"
	guild, from, to := feed.state.Guilds[server.outline.Community.ID], server.outline.Channels[0].ID, server.outline.Channels[1].ID
	for i, step := range []struct {
		join, wantLeft protocol.ChannelID
		refusal        error
	}{{join: from}, {join: from}, {join: to, refusal: protocol.ErrForbidden}, {join: to, wantLeft: from}} {
		var left protocol.ChannelID
		translator.cfg.Store = oneChannelStore{server, step.join}
		translator.cfg.JoinCall = func(context.Context, protocol.Caller, protocol.ChannelID) (string, error) { return "", step.refusal }
		translator.cfg.LeaveCall = func(_ context.Context, _ protocol.UserID, channel protocol.ChannelID) error {
			left = channel
			return nil
		}
		_, err := feed.Voice(t.Context(), discord.VoiceRequest{Guild: guild.ID, Channel: guild.Channels[protocol.AnyID(step.join)].ID})
		if err != nil || left != step.wantLeft {
			t.Errorf("step %d: left %v with the error %v, want %v", i, left, err, step.wantLeft)
		}
	}
}
