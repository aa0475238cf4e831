package discord

import (
	"context"
	"fmt"
	"maps"
	"net/url"
	"slices"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/access"
	"github.com/rookery-chat/rookery/actors/importer/discord/rest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

const (
	maxThreads = 500_000
	// spareChannels stay free when private threads become channels.
	spareChannels = 50

	kindThread importer.Kind = "threads"
)

// findUnreadable finds the channels for which Discord would answer that they have no messages.
func (g *Guild) findUnreadable(ctx context.Context) error {
	var bot discord.User
	var member discord.Member
	if err := g.client.Get(ctx, "/users/@me", &bot); err != nil {
		return err
	}
	if err := g.client.Get(ctx, g.route("/members/"+bot.ID.String()), &member); err != nil {
		return err
	}
	permissions := access.New(g.ids, g.guild.ID, g.guild.Roles, map[discord.Snowflake][]discord.Snowflake{bot.ID: member.Roles}, nil)
	for _, c := range g.channels {
		if c.Type != discord.ChannelCategory && !permissions.LetsRead(bot.ID, accessOf(&c)) {
			g.unreadable[c.ID] = true
			g.warn(locationOf(&c), importer.KindMessage, "the bot lacks Read Message History there, or Connect in a voice channel: give it Administrator")
		}
	}
	return nil
}

// fetchThreads lists the active threads twice, because threads move between the lists meanwhile.
func (g *Guild) fetchThreads(ctx context.Context) error {
	found, parents := map[discord.Snowflake]discord.Channel{}, map[discord.Snowflake]discord.Channel{}
	if err := g.listThreads(ctx, g.route("/threads/active"), found); err != nil {
		return err
	}
	for _, c := range g.channels {
		if !hasThreads(c.Type) || g.unreadable[c.ID] {
			continue
		}
		parents[c.ID] = c
		archived := "/channels/" + c.ID.String() + "/threads/archived/"
		var err error
		if g.source.History {
			err = g.listThreads(ctx, archived+"public?limit=100", found)
		}
		if err == nil && c.Type == discord.ChannelText {
			err = g.listThreads(ctx, archived+"private?limit=100", found)
		}
		if err := g.excuse(err, locationOf(&c), kindThread); err != nil {
			return err
		}
	}
	err := g.listThreads(ctx, g.route("/threads/active"), found)
	for _, id := range slices.Backward(slices.Sorted(maps.Keys(found))) {
		thread := found[id]
		switch parent, hasParent := parents[thread.ParentID]; {
		case !hasParent:
		case thread.Type != discord.ChannelPrivateThread:
			g.threads = append(g.threads, thread)
		case !g.source.History:
			g.skippedThreads[parent.ID] = append(g.skippedThreads[parent.ID], keyOf(id))
		case len(g.channels) >= protocol.MaxChannels-spareChannels:
			g.skippedThreads[parent.ID] = append(g.skippedThreads[parent.ID], keyOf(id))
			g.leaveOut(locationOf(&thread), kindThread, "private threads become channels, and only the newest fit into a community")
		default:
			thread.ParentID, thread.GuildChannel = parent.ParentID, &discord.GuildChannel{Overwrites: settingsOf(&parent).Overwrites}
			g.channels = append(g.channels, thread)
		}
	}
	return err
}

func (g *Guild) listThreads(ctx context.Context, route string, found map[discord.Snowflake]discord.Channel) error {
	var before discord.Time
	for query := ""; len(found) <= maxThreads; query = "&before=" + url.QueryEscape(protocol.Instant(before).String()) {
		var page struct {
			Threads []discord.Channel
			HasMore bool `json:"has_more"`
		}
		if err := g.client.Get(ctx, route+query, &page); err != nil {
			return err
		}
		var oldest discord.Time
		for _, thread := range page.Threads {
			if thread.Thread != nil {
				found[thread.ID], oldest = thread, thread.Metadata.ArchiveTimestamp
			}
		}
		switch {
		case !page.HasMore || oldest == 0 || before != 0 && oldest > before:
			return nil
		case before == 0 || oldest+1 < before: // the next page may have more of the same millisecond
			before = oldest + 1
		default:
			before--
			g.leaveOut(route, kindThread, "more than a page of them were archived at the same moment: some may be missing")
		}
	}
	return fmt.Errorf("the server has more than %d threads", maxThreads)
}

// addReaders passes on the members of a private thread.
func (g *Guild) addReaders(ctx context.Context, thread *discord.Channel, out importer.Output) error {
	members, err := rest.List(ctx, g.client, "/channels/"+thread.ID.String()+"/thread-members?with_member=true&", 100,
		func(m *discord.ThreadMember) discord.Snowflake { return m.UserID })
	if rest.IsInaccessible(err) {
		out.LeaveOut(locationOf(thread), importer.KindChannelMember, "turn on Server Members Intent on the application's Bot page")
		return nil
	} else if err != nil {
		return err
	}
	w, readers := &structureWriter{out: out}, importer.Readers{Channel: keyOf(thread.ID)}
	for _, m := range members {
		w.add(locationOf(thread), importer.ChannelMember{Channel: readers.Channel, User: keyOf(m.UserID)})
		readers.Users = append(readers.Users, keyOf(m.UserID))
	}
	w.add(locationOf(thread), readers)
	return w.err
}
