package translate

import (
	"cmp"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// Conversation is what Discord calls a channel: a channel, a thread in one, a DM, or a category.
type Conversation struct {
	ID  discord.Snowflake
	Ref discord.Ref // its Kind says which of these it is

	Place  protocol.Place     // zero for a category
	Parent protocol.MessageID // the first message of a thread; zero otherwise

	// These are zero in a DM.
	Community protocol.CommunityID
	GuildID   discord.Snowflake
	ChannelID discord.Snowflake // of Place
	InForum   bool              // it is a forum, or a post
}

// IsThread reports whether the conversation is a thread or a post.
func (c Conversation) IsThread() bool { return !c.Parent.IsZero() }

// Fields returns the fields with which a request names the channel or group.
func (c Conversation) Fields() Fields { return placeFields(c.Place) }

func placeFields(in protocol.Place) Fields {
	if in.Kind() == protocol.KindDM {
		return Fields{"directMessageGroupId": in.Group}
	}
	return Fields{"channelId": in.Channel}
}

var conversationKinds = []discord.Kind{discord.KindChannel, discord.KindThread, discord.KindGroup, discord.KindCategory}

// Conversation resolves the ID of a channel, or returns discord.ErrUnknownChannel. Only for a thread does it check that
// the caller can read it.
func (v *View) Conversation(id discord.Snowflake) (Conversation, error) {
	refs, err := v.RefsOf(conversationKinds, id)
	ref, isKnown := refs[id]
	if err != nil || !isKnown {
		return Conversation{}, cmp.Or[error](err, discord.ErrUnknownChannel)
	}
	if ref.Kind != discord.KindThread {
		return v.conversationOfRef(ref)
	}
	first, err := Do[protocol.Message](v, protocol.MessageGet, Fields{"id": ref.ID})
	if IsRefusal(err) {
		return Conversation{}, discord.ErrUnknownChannel
	} else if err != nil {
		return Conversation{}, err
	}
	c, err := v.ConversationOf(first.Place(), protocol.MessageID{})
	c.ID, c.Ref, c.Parent = id, ref, first.ID
	return c, err
}

func (v *View) conversationOfRef(ref discord.Ref) (c Conversation, err error) {
	c.Ref = ref
	if ref.Kind == discord.KindGroup {
		c.Place = protocol.InGroup(protocol.GroupID(ref.ID))
		c.ID, err = v.ID(ref.Kind, ref.ID)
		return c, err
	}
	labels, err := v.Labels(ref.ID)
	label, exists := labels[ref.ID]
	if err != nil || !exists {
		return c, cmp.Or[error](err, discord.ErrUnknownChannel)
	}
	ids, err := v.IDs(ref, discord.RefTo(discord.KindCommunity, label.Community))
	c.ID, c.Community, c.GuildID, c.InForum = ids[ref], label.Community, ids.Of(discord.KindCommunity, label.Community), label.IsForum
	if ref.Kind == discord.KindChannel {
		c.Place, c.ChannelID = protocol.InChannel(protocol.ChannelID(ref.ID)), c.ID
	}
	return c, err
}

// ConversationOf returns a channel or group, or with a parent the thread below that message. Discord has no threads in
// DMs, so their replies belong to the DM itself.
func (v *View) ConversationOf(in protocol.Place, parent protocol.MessageID) (Conversation, error) {
	if in.Kind() == protocol.KindDM {
		return v.conversationOfRef(discord.RefTo(discord.KindGroup, in.Group))
	}
	c, err := v.conversationOfRef(discord.RefTo(discord.KindChannel, in.Channel))
	if err == nil && !parent.IsZero() {
		c.Ref, c.Parent = discord.RefTo(discord.KindThread, parent), parent
		c.ID, err = v.ThreadID(in, parent)
	}
	return c, err
}

// ThreadID returns the ID of the thread below a message, also if the message was just deleted.
func (v *View) ThreadID(in protocol.Place, parent protocol.MessageID) (discord.Snowflake, error) {
	ref := discord.RefTo(discord.KindThread, parent)
	if known, missing, _ := v.t.ids.lookUp([]discord.Ref{ref}); len(missing) == 0 {
		return known[ref], nil
	}
	found, err := v.MessagesByID(in, parent)
	if err != nil {
		return 0, err
	}
	ids, err := v.idsWith([]discord.Ref{ref}, threadIDsOf(found))
	return ids[ref], err
}

// threadIDsOf returns the IDs that the threads below some messages have.
func threadIDsOf(firsts []protocol.Message) IDs {
	ids := IDs{}
	for i := range firsts {
		ids[discord.RefTo(discord.KindThread, firsts[i].ID)] = MessageID(&firsts[i])
	}
	return ids
}

// Channel returns the object of a conversation.
func (v *View) Channel(c Conversation) (discord.Channel, error) {
	switch c.Ref.Kind {
	case discord.KindGroup:
		group, err := Do[protocol.DirectGroup](v, protocol.DirectGet, Fields{"id": c.Ref.ID})
		if err != nil {
			return discord.Channel{}, err
		}
		return v.DM(group)
	case discord.KindThread:
		first, err := Do[protocol.Message](v, protocol.MessageGet, Fields{"id": c.Parent})
		if err != nil {
			return discord.Channel{}, err
		}
		return v.Thread(first)
	default:
		o, err := v.Outline(c.Community)
		if err != nil {
			return discord.Channel{}, err
		}
		return o.Channel(c.Ref.ID)
	}
}

// DM translates a direct message group. Its recipients are the other members.
func (v *View) DM(group protocol.DirectGroup) (discord.Channel, error) {
	var others []protocol.UserID
	for _, m := range group.Members {
		if m.UserID != v.Caller.UserID {
			others = append(others, m.UserID)
		}
	}
	if len(others) == 0 { // libraries require a recipient
		others = append(others, protocol.UserID{})
	}
	users, err := v.Users(others...)
	if err != nil {
		return discord.Channel{}, err
	}
	channel := discord.Channel{Type: discord.ChannelDM}
	for _, id := range others {
		channel.Recipients = append(channel.Recipients, users[id])
	}
	if group.IsGroup {
		channel.Type, channel.Name, channel.OwnerID = discord.ChannelGroupDM, discord.Name(orZero(group.Name)), channel.Recipients[0].ID
	}
	if channel.ID, err = v.ID(discord.KindGroup, group.ID); err != nil {
		return channel, err
	}
	return v.withLastMessage(channel, group.ID)
}
