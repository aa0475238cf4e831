package translate

import (
	"cmp"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

// HasThread reports whether Discord shows a thread below a message.
func HasThread(m *protocol.Message) bool {
	return m.ChannelID != nil && (m.LastReplyAt != nil || m.Thread() != nil)
}

// Thread returns one thread, like Threads.
func (v *View) Thread(first protocol.Message) (discord.Channel, error) {
	threads, err := v.Threads(first)
	if err != nil {
		return discord.Channel{}, err
	}
	return threads[0], nil
}

// Threads returns the threads below messages in channels, which must have their Seq.
func (v *View) Threads(firsts ...protocol.Message) (discord.List[discord.Channel], error) {
	var refs []discord.Ref
	for i := range firsts {
		m := &firsts[i]
		refs = append(refs, discord.RefTo(discord.KindThread, m.ID), discord.RefTo(discord.KindUser, threadOwner(m)))
		refs = append(refs, Refs(discord.KindOther, orZero(m.Thread()).TagIDs...)...)
	}
	ids, err := v.idsWith(refs, threadIDsOf(firsts))
	if err != nil {
		return nil, err
	}
	channels, err := v.conversationsOf(firsts)
	if err != nil {
		return nil, err
	}
	threads, firstIDs := make([]discord.Channel, len(firsts)), make([]protocol.AnyID, len(firsts))
	for i := range firsts {
		in := channels[firsts[i].Place()]
		if threads[i], firstIDs[i] = threadOf(&firsts[i], in, ids), protocol.AnyID(firsts[i].ID); in.InForum {
			threads[i].LastMessageID = MessageID(&firsts[i])
		}
	}
	return threads, v.addLastMessages(threads, firstIDs...)
}

// conversationsOf returns the channels and groups of messages.
func (v *View) conversationsOf(messages []protocol.Message) (_ map[protocol.Place]Conversation, err error) {
	conversations := map[protocol.Place]Conversation{}
	for i := range messages {
		in := messages[i].Place()
		if _, isKnown := conversations[in]; !isKnown {
			if conversations[in], err = v.ConversationOf(in, protocol.MessageID{}); err != nil {
				return nil, err
			}
		}
	}
	return conversations, nil
}

func threadOwner(first *protocol.Message) protocol.UserID {
	return orZero(cmp.Or(orZero(first.Thread()).CreatorID, first.AuthorID))
}

func threadOf(first *protocol.Message, channel Conversation, ids IDs) discord.Channel {
	const week = 7 * 24 * 60 // minutes; the longest that Discord has. Threads here are never archived by themselves
	named := orZero(first.Thread())
	thread := discord.Channel{
		ID: ids.Of(discord.KindThread, first.ID), Type: discord.ChannelThread, GuildID: channel.GuildID, ParentID: channel.ID,
		Name:    discord.Name(cmp.Or(named.Name, firstWords(first), "Thread")),
		OwnerID: cmp.Or(ids.Of(discord.KindUser, threadOwner(first)), discord.DeletedUserID),
		Thread: &discord.Thread{
			MessageCount: first.ReplyCount, TotalMessageSent: first.ReplyCount, MemberCount: 1,
			Metadata: discord.ThreadMetadata{
				Archived: named.Solved, Locked: named.Locked, AutoArchiveDuration: week, CreateTimestamp: discord.Time(first.SentAt),
				ArchiveTimestamp: discord.Time(protocol.ValueOr(first.LastReplyAt, first.SentAt)),
			},
		},
	}
	if first.Pinned && channel.InForum {
		thread.Flags = discord.ChannelPinned
	}
	for _, tag := range named.TagIDs {
		thread.AppliedTags = append(thread.AppliedTags, ids.Of(discord.KindOther, tag))
	}
	return thread
}

// firstWords returns the name of a thread that has none.
func firstWords(first *protocol.Message) string {
	line := []rune(markdown.Line(protocol.ParseSpans(first.Spans)))
	return strings.TrimSpace(string(line[:min(len(line), protocol.MaxThreadName)]))
}
