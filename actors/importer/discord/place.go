package discord

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
)

// place is a channel, thread or direct conversation with all its exports.
type place struct {
	*file         // the newest export
	files []*file // all exports, newest first, because the core keeps the first copy of each message

	// parent is the id of the channel into which a thread is imported. It is empty if the place becomes a channel or
	// direct conversation of its own.
	parent   string
	isHidden bool // some members can't see it, so the text of other messages must not have its name

	// Only for threads. The first message of a thread is the message on which somebody started the thread.
	hasFirstMessage bool // an export contains the first message
	hasNotice       bool // the first message is missing, and the notice "Started a thread" stands in for it
}

// The exporter writes the type of a channel as a name, or as a number if it does not know the type. The numbers 10, 11
// and 12 are threads, and 12 is a private thread.

func (p *place) isDirect() bool {
	return strings.HasPrefix(p.channel.Type, "Direct") || p.guild.ID == "" // direct conversations have no guild
}
func (p *place) isVoice() bool {
	return p.channel.Type == "GuildVoiceChat" || p.channel.Type == "GuildStageVoice"
}
func (p *place) isPrivateThread() bool {
	return p.channel.Type == "GuildPrivateThread" || p.channel.Type == "12"
}
func (p *place) isThread() bool {
	return strings.HasSuffix(p.channel.Type, "Thread") || slices.Contains([]string{"10", "11", "12"}, p.channel.Type)
}

// isPrivate reports whether the messages of p get a private channel.
func (e *Export) isPrivate(p *place) bool { return !e.options.Public || p.isPrivateThread() }

// destination returns the key of the channel or conversation that gets the messages.
func (p *place) destination() importer.Key { return importer.Key(cmp.Or(p.parent, p.channel.ID)) }

// findPlaces groups the exports by place, indexes the channels by name, and sets the parent of each thread.
func (e *Export) findPlaces() {
	for _, f := range e.files {
		p := e.places[f.channel.ID]
		if p == nil {
			p = &place{}
			e.places[f.channel.ID] = p
		}
		p.files = append(p.files, f)
	}
	for _, p := range e.places {
		slices.SortStableFunc(p.files, func(a, b *file) int { return b.exportedAt.Compare(a.exportedAt) })
		p.file = p.files[0]
	}
	for _, p := range e.places {
		if !p.isThread() && !p.isDirect() {
			e.indexChannelName(p)
		}
		p.parent = e.parentOf(p)
		p.isHidden = !p.isDirect() && e.isPrivate(p)
	}
}

// indexChannelName makes e.channelNames map the name of the channel p to its id.
func (e *Export) indexChannelName(p *place) {
	if _, isTaken := e.channelNames[p.channel.Name]; isTaken {
		e.channelNames[p.channel.Name] = "" // several channels have this name, so it identifies none of them
	} else {
		e.channelNames[p.channel.Name] = p.channel.ID
	}
}

// parentOf returns the id of the channel into which p is imported as a thread. It returns "" if p becomes a channel or
// direct conversation of its own.
func (e *Export) parentOf(p *place) string {
	isPublicThread := p.isThread() && !p.isPrivateThread() && !p.isDirect()
	if !isPublicThread {
		return ""
	}
	parentID := p.channel.CategoryID // for a thread, this field holds its channel
	parent := e.places[parentID]
	// Only a damaged export puts a thread into itself, into another thread or into a direct conversation.
	if parentID == p.channel.ID || (parent != nil && (parent.isThread() || parent.isDirect())) {
		return ""
	}
	return parentID
}

// sortedPlaces returns all places in the order of their creation, because exports do not have the order that users saw.
// Threads that belong to a channel come last, because reading the channel shows whether they have a first message.
func (e *Export) sortedPlaces() []*place {
	return slices.SortedFunc(maps.Values(e.places), func(a, b *place) int {
		switch {
		case a.parent == "" && b.parent != "":
			return -1
		case a.parent != "" && b.parent == "":
			return 1
		}
		return cmp.Compare(numberOf(a.channel.ID), numberOf(b.channel.ID)) // Discord's ids grow with the time of creation
	})
}

// readPlaces passes on communities, roles, categories and channels.
func (e *Export) readPlaces(_ context.Context, out importer.Output) error {
	for _, s := range e.skipped {
		out.LeaveOut(shortPath(s.Name), archive.KindExport, s.Reason)
	}
	var channels []importer.Channel
	described := map[importer.Key]*place{} // for each entry of channels, the place whose export describes it
	for _, p := range e.sortedPlaces() {
		if p.isDirect() {
			continue // addConversation passes it on later, when its members are known
		}
		if err := e.addCommunity(out, p); err != nil { // the core ignores repeated ones
			return err
		}
		if described[p.destination()] == nil { // otherwise p is a thread of a channel that was added
			described[p.destination()], channels = p, append(channels, e.destinationChannel(p))
		}
	}
	slices.SortStableFunc(channels, func(a, b importer.Channel) int { // the channels of a category follow each other
		return cmp.Compare(numberOf(string(a.Category)), numberOf(string(b.Category)))
	})
	for i, c := range channels {
		p := described[c.Key]
		if beginsCategory := c.Category != "" && (i == 0 || channels[i-1].Category != c.Category); beginsCategory {
			category := importer.Category{Key: c.Category, Community: c.Community, Name: p.channel.Category}
			if err := out.Add(shortPath(p.path), category); err != nil {
				return err
			}
		}
		c.Position = i
		if err := out.Add(shortPath(p.path), c); err != nil {
			return err
		}
	}
	return e.addKnownRoles(out)
}

// destinationChannel describes the channel that gets the messages of p. Usually that is p itself. For a thread with a
// parent, it is the parent. Some parents, such as forums, have no export of their own, so the description comes from the
// export of the thread.
func (e *Export) destinationChannel(p *place) importer.Channel {
	c := importer.Channel{
		Key: p.destination(), Community: importer.Key(p.guild.ID), Voice: p.isVoice(),
		Private: e.isPrivate(p), MayBePublic: e.isPrivate(p) && !p.isPrivateThread(), CreatedAt: timeOf(string(p.destination())),
	}
	if p.parent == "" {
		topic := e.newText(nil /* mentioned users */)
		topic.addMarkdown(p.channel.Topic)
		c.Name, c.Topic = p.channel.Name, withTags(topic.Spans())
	} else {
		c.Name = p.channel.Category // the export of a thread names its channel in this field
		c.Forum = e.places[p.parent] == nil && p.channel.Type != "GuildNewsThread"
	}
	if !p.isThread() { // the category of a thread is unknown, because its CategoryID holds its channel
		c.Category = importer.Key(p.channel.CategoryID)
	}
	return c
}

func (e *Export) addCommunity(out importer.Output, p *place) error {
	id := p.guild.ID
	return out.Add(shortPath(p.path), importer.Community{
		Key: importer.Key(id), Name: p.guild.Name, Avatar: e.picture(folderOf(p.file), p.guild.IconURL),
		CreatedAt: timeOf(id),
	})
}
