package translate

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func decodeMessage(text json.RawMessage, seq int64) (m protocol.Message, err error) {
	err = json.Unmarshal(text, &m)
	m.Seq = seq
	return m, err
}

func messageIDOf(m protocol.MessageRef) discord.Snowflake {
	return discord.MessageID(m.Place(), m.Seq, m.SentAt)
}

// wantsIn reports whether the bot's intents allow an event in a channel or DM.
func (s *step) wantsIn(in protocol.Place, event string) bool {
	return s.feed.intents.Allow(event, in.Kind() == protocol.KindDM)
}

// enter returns a channel, DM or thread, and introduces it to the bot if necessary. It fails for a channel that the bot
// doesn't see. parent is nil outside of threads.
func (s *step) enter(in protocol.Place, parent *protocol.MessageID) (Conversation, error) {
	if in.Kind() == protocol.KindDM {
		return s.ConversationOf(in, protocol.MessageID{})
	}
	sees, err := s.seesChannel(in.Channel)
	if err == nil && !sees {
		err = discord.ErrUnknownChannel
	}
	if err == nil && parent != nil {
		err = s.introduceThread(in, *parent)
	}
	if err != nil {
		return Conversation{}, err
	}
	return s.ConversationOf(in, orZero(parent))
}

// enterAt is enter for where Discord shows a message. A post is in its own thread.
func (s *step) enterAt(m protocol.MessageRef) (Conversation, error) {
	c, err := s.enter(m.Place(), m.ParentMessageID)
	if err != nil || !c.InForum || c.IsThread() {
		return c, err
	}
	c.Parent = m.ID
	if c.ID, err = s.threadIDOf(m); err != nil {
		return c, err
	}
	return c, s.introduceThread(c.Place, m.ID)
}

func locationOf(c Conversation) discord.Location {
	return discord.Location{ChannelID: c.ID, GuildID: c.GuildID}
}

// memberIn returns a member of the conversation's guild, or nil.
func (s *step) memberIn(c Conversation, user protocol.UserID) (*discord.Member, error) {
	if c.Community.IsZero() {
		return nil, nil
	}
	members, err := s.Members(c.Community, user)
	if member, exists := members[user]; exists {
		return &member, err
	}
	return nil, err
}

func (s *step) newMessage(e protocol.NewMessage) error {
	m, err := decodeMessage(e.Message, s.event.Seq)
	if err == nil && HasThread(&m) && s.wants(discord.EventThreadCreate) { // a post
		if _, err = s.enter(m.Place(), nil); err == nil {
			err = s.sendThreadCreate(m, true /* isNew */)
		}
	}
	if err != nil {
		return err
	}
	return s.sendMessage(discord.EventMessageCreate, m)
}

func (s *step) newThreadReply(e protocol.ThreadReplied) error {
	return s.newMessage(protocol.NewMessage{Message: e.Reply})
}

func (s *step) messageChanged(e protocol.MessageChanged) error {
	m, err := decodeMessage(e.Message, e.Seq)
	if err == nil {
		err = s.sendMessage(discord.EventMessageUpdate, m)
	}
	if err != nil || !e.PinChanged || !s.wants(discord.EventChannelPinsUpdate) {
		return err
	}
	c, err := s.enterAt(m.Ref())
	if err != nil {
		return err
	}
	if isPost := c.Parent == m.ID; isPost { // Discord pins the thread, and not its first message
		return s.sendThreadUpdate(m)
	}
	s.send(discord.EventChannelPinsUpdate, discord.PinsUpdate{Location: locationOf(c), LastPinTimestamp: discord.TimeOf(m.PinnedAt)})
	return nil
}

// pollUpdated sends the message of a poll that has ended, because it has the final results.
func (s *step) pollUpdated(e protocol.PollUpdated) error {
	in, _ := protocol.PlaceOf(e.ChannelID, e.DirectMessageGroupID) // cannot fail: exactly one of the two is set
	if e.Results.EndedAt == nil || !s.wantsIn(in, discord.EventMessageUpdate) {
		return nil
	}
	found, err := shared(s, "poll", nil, func() ([]protocol.Message, error) { return s.MessagesByID(in, e.MessageID) })
	if err != nil || len(found) == 0 {
		return err
	}
	return s.sendMessage(discord.EventMessageUpdate, found[0])
}

// eventMessage is a message for an event, as one bot has translated it.
type eventMessage struct {
	message discord.Message
	encoded json.RawMessage
	onlyFor protocol.UserID // zero: other bots may have it too
}

func (s *step) sendMessage(event string, m protocol.Message) error {
	if !s.wantsIn(m.Place(), event) {
		return nil
	}
	c, err := s.enterAt(m.Ref())
	if err != nil {
		return err
	}
	translate := func() (eventMessage, error) { return s.translateMessage(m, c) }
	translated, err := shared(s, "message", s.Address, translate)
	if err == nil && !translated.onlyFor.IsZero() && translated.onlyFor != s.Caller.UserID {
		translated, err = translate()
	}
	if err != nil {
		return err
	}
	if s.feed.intents.Has(discord.IntentMessageContent) || c.Community.IsZero() {
		s.add(event, translated.encoded)
		return nil
	}
	bot, err := s.ID(discord.KindUser, s.Caller.UserID)
	s.add(event, encode(withoutContentFor(bot, translated.message)))
	return err
}

func (s *step) translateMessage(m protocol.Message, c Conversation) (out eventMessage, err error) {
	m.Reactions = nil // as on Discord; they would differ for each bot
	if out.message, err = s.Message(m); err != nil {
		return out, err
	}
	if original := orZero(out.message.Referenced); original != nil {
		original.Reactions = nil
	}
	if !c.Community.IsZero() {
		if err := s.addMembersTo(&out.message, &m, c.Community); err != nil {
			return out, err
		}
	}
	out.encoded = encode(out.message)
	// Links to files are signed for one bot, and only some bots may know the channel from which a message was forwarded.
	if bytes.Contains(out.encoded, []byte(attachmentPath)) || bytes.Contains(out.encoded, []byte(`"message_snapshots"`)) {
		out.onlyFor = s.Caller.UserID
	}
	return out, nil
}

// addMembersTo adds what the author and the mentioned users are in the guild.
func (s *step) addMembersTo(out *discord.Message, m *protocol.Message, community protocol.CommunityID) error {
	users := slices.DeleteFunc(append(mentionedUsers(m), orZero(m.AuthorID)), protocol.UserID.IsZero)
	members, err := s.Members(community, users...)
	for _, member := range members {
		if member.User.ID == out.Author.ID {
			out.Member = member.WithoutUser()
		}
		for i := range out.Mentions {
			if member.User.ID == out.Mentions[i].ID {
				out.Mentions[i].Member = member.WithoutUser()
			}
		}
	}
	return err
}

// withoutContentFor returns what a bot without the intent for content gets: the content only of its own messages, and of
// those that mention it.
func withoutContentFor(bot discord.Snowflake, m discord.Message) discord.Message {
	if original := orZero(m.Referenced); original != nil {
		m.Referenced = new(new(withoutContentFor(bot, *original)))
	}
	if m.Author.ID == bot || slices.ContainsFunc(m.Mentions, func(u discord.MentionedUser) bool { return u.ID == bot }) {
		return m
	}
	m.Content, m.Embeds, m.Attachments, m.Components, m.Snapshots, m.Poll = "", nil, nil, nil, nil, nil
	return m
}

func (s *step) messagesDeleted(e protocol.MessagesDeleted) error {
	if len(e.Messages) == 0 {
		return nil
	}
	in := e.Messages[0].Place()
	channel, err := s.enter(in, nil)
	if err != nil {
		return err
	}
	deleted, unpinned := map[discord.Snowflake][]discord.Snowflake{}, map[discord.Snowflake]bool{} // by the ID of the channel or thread
	var threads []protocol.MessageRef
	for _, m := range e.Messages {
		if m.HasThread && m.ChannelID != nil {
			if threads = append(threads, m); channel.InForum { // THREAD_DELETE says it all
				continue
			}
		}
		c, err := s.enterAt(m)
		if err != nil {
			return err
		}
		deleted[c.ID], unpinned[c.ID] = append(deleted[c.ID], messageIDOf(m)), unpinned[c.ID] || m.Pinned
	}
	for _, id := range slices.Sorted(maps.Keys(deleted)) {
		at := discord.Location{ChannelID: id, GuildID: channel.GuildID}
		s.sendDeletions(in, at, deleted[id])
		if unpinned[id] {
			s.send(discord.EventChannelPinsUpdate, discord.PinsUpdate{Location: at})
		}
	}
	for _, first := range threads {
		if err := s.sendThreadDelete(first, channel); err != nil {
			return err
		}
	}
	return nil
}

func (s *step) sendDeletions(in protocol.Place, at discord.Location, ids []discord.Snowflake) {
	switch {
	case !s.wantsIn(in, discord.EventMessageDelete):
	case len(ids) > 1 && at.GuildID != 0:
		s.add(discord.EventMessageDeleteBulk, encode(discord.MessageDelete{Location: at, IDs: ids}))
	default:
		for _, id := range ids {
			s.add(discord.EventMessageDelete, encode(discord.MessageDelete{Location: at, ID: id}))
		}
	}
}

func reactionEventOf(e protocol.ReactionChanged) string {
	switch {
	case e.Added:
		return discord.EventReactionAdd
	case e.Emoji == nil:
		return discord.EventReactionRemoveAll
	case e.UserID == nil:
		return discord.EventReactionRemoveEmoji
	}
	return discord.EventReactionRemove
}

func (s *step) reactionChanged(e protocol.ReactionChanged) error {
	event := reactionEventOf(e)
	if !s.wantsIn(e.Message.Place(), event) {
		return nil
	}
	c, err := s.enterAt(e.Message)
	if err != nil {
		return err
	}
	return s.addShared(event, nil, func() (any, error) {
		user, author := orZero(e.UserID), orZero(e.Message.AuthorID)
		ids, err := s.IDs(Refs(discord.KindUser, user, author)...)
		data := discord.ReactionChange{Location: locationOf(c), MessageID: messageIDOf(e.Message), UserID: ids.Of(discord.KindUser, user)}
		if err == nil && e.Emoji != nil {
			data.Emoji = &discord.PartialEmoji{}
			*data.Emoji, err = s.PartialEmoji(*e.Emoji)
		}
		if err == nil && e.Added {
			data.MessageAuthorID = ids.Of(discord.KindUser, author)
			data.Member, err = s.memberIn(c, user)
		}
		return data, err
	})
}

func (s *step) voteChanged(e protocol.VoteChanged) error {
	if !s.wantsIn(e.Message.Place(), discord.EventPollVoteAdd) {
		return nil
	}
	c, err := s.enterAt(e.Message)
	if err != nil {
		return err
	}
	user, err := s.ID(discord.KindUser, e.UserID)
	add := func(event string, answers []int) {
		for _, index := range answers {
			s.add(event, encode(discord.PollVote{Location: locationOf(c), MessageID: messageIDOf(e.Message), UserID: user, AnswerID: index + 1}))
		}
	}
	add(discord.EventPollVoteRemove, e.Removed)
	add(discord.EventPollVoteAdd, e.Added)
	return err
}

func (s *step) userTyping(e protocol.UserTyping) error {
	in, _ := protocol.PlaceOf(e.ChannelID, e.DirectMessageGroupID) // cannot fail: exactly one of the two is set
	if !e.IsTyping || !s.wantsIn(in, discord.EventTypingStart) {
		return nil
	}
	c, err := s.enter(in, nil)
	if err != nil {
		return err
	}
	return s.addShared(discord.EventTypingStart, nil, func() (_ any, err error) {
		data := discord.TypingStart{Location: locationOf(c), Timestamp: time.Now().Unix()}
		if data.UserID, err = s.ID(discord.KindUser, e.UserID); err == nil {
			data.Member, err = s.memberIn(c, e.UserID)
		}
		return data, err
	})
}

func (s *step) webhookChanged(e protocol.WebhookChanged) error {
	c, err := s.enter(protocol.InChannel(e.ChannelID), nil)
	if err == nil {
		s.send(discord.EventWebhooksUpdate, locationOf(c))
	}
	return err
}
