package discord

import (
	"context"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"sync"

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

// threadList is one of Discord's lists of threads.
type threadList struct {
	route    string
	parent   *discord.Channel // of archived threads
	isPublic bool

	hasGap bool
	err    error
}

// foundThreads collects the threads of lists that are read at the same time.
type foundThreads struct {
	sync.Mutex
	byID map[discord.Snowflake]discord.Channel
}

func (f *foundThreads) add(threads []discord.Channel) (oldest discord.Time, err error) {
	f.Lock()
	defer f.Unlock()
	for _, thread := range threads {
		if thread.Thread != nil {
			f.byID[thread.ID], oldest = thread, thread.Metadata.ArchiveTimestamp
		}
	}
	if len(f.byID) > maxThreads {
		err = fmt.Errorf("the server has more than %d threads", maxThreads)
	}
	return oldest, err
}

// findThreads lists the active threads twice, because threads move between the lists meanwhile.
func (g *Guild) findThreads(ctx context.Context, archived []*threadList) (map[discord.Snowflake]discord.Channel, error) {
	found, active := &foundThreads{byID: map[discord.Snowflake]discord.Channel{}}, &threadList{route: g.route("/threads/active")}
	if err := g.listThreads(ctx, active, found); err != nil {
		return nil, err
	}
	err := importer.InParallel(ctx, archived, func(ctx context.Context, l *threadList) error {
		if l.err = g.listThreads(ctx, l, found); rest.IsInaccessible(l.err) {
			return nil
		}
		return l.err
	})
	if err != nil {
		return nil, err
	}
	g.hasAllThreads = map[discord.Snowflake]bool{}
	for _, l := range archived {
		switch {
		case l.err != nil:
			_ = g.excuse(l.err, locationOf(l.parent), kindThread) // it is excusable
		case l.hasGap:
			g.leaveOut(locationOf(l.parent), kindThread, "more than a page of them were archived at the same moment: some may be missing")
		case l.isPublic:
			g.hasAllThreads[l.parent.ID] = true
		}
	}
	return found.byID, g.listThreads(ctx, active, found)
}

func (g *Guild) fetchThreads(ctx context.Context) error {
	var lists []*threadList
	parents := map[discord.Snowflake]discord.Channel{}
	for _, c := range g.channels {
		if !hasThreads(c.Type) || g.unreadable[c.ID] {
			continue
		}
		parents[c.ID] = c
		archived := "/channels/" + c.ID.String() + "/threads/archived/"
		if g.source.History {
			lists = append(lists, &threadList{route: archived + "public?limit=100", parent: &c, isPublic: true})
		}
		if c.Type == discord.ChannelText {
			lists = append(lists, &threadList{route: archived + "private?limit=100", parent: &c})
		}
	}
	found, err := g.findThreads(ctx, lists)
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

func (g *Guild) listThreads(ctx context.Context, l *threadList, found *foundThreads) error {
	var before discord.Time
	for query := ""; ; query = "&before=" + url.QueryEscape(protocol.Instant(before).String()) {
		var page struct {
			Threads []discord.Channel
			HasMore bool `json:"has_more"`
		}
		if err := g.client.Get(ctx, l.route+query, &page); err != nil {
			return err
		}
		switch oldest, err := found.add(page.Threads); {
		case err != nil || !page.HasMore:
			return err
		case oldest == 0 || before != 0 && oldest > before:
			l.hasGap = true
			return nil
		case before == 0 || oldest+1 < before: // the next page may have more of the same millisecond
			before = oldest + 1
		default:
			before, l.hasGap = before-1, true
		}
	}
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
