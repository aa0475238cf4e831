package translate

import (
	"cmp"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// Message translates one message, like Messages.
func (v *View) Message(m protocol.Message) (discord.Message, error) {
	messages, err := v.Messages(m)
	if err != nil {
		return discord.Message{}, err
	}
	return messages[0], nil
}

// Messages translates messages that have their Seq, with a few reads for all of them together. The links to files and
// Reaction.Me are for the caller only.
func (v *View) Messages(messages ...protocol.Message) (discord.List[discord.Message], error) {
	b := &messageBatch{v: v}
	if err := b.load(messages); err != nil {
		return nil, err
	}
	var texts []*string
	list := make([]discord.Message, len(messages))
	for i := range messages {
		list[i] = b.message(&messages[i])
		if original := b.originals[orZero(messages[i].ReplyToID)]; original != nil && list[i].Type != discord.MessagePinned {
			list[i].Referenced = new(new(b.message(original)))
		} else if list[i].Type == discord.MessageReply {
			list[i].Referenced = new(*discord.Message) // null
		}
		texts = append(texts, linkedTexts(&list[i])...)
	}
	return list, v.linksToDiscord(texts...)
}

// messageBatch has everything that some messages refer to.
type messageBatch struct {
	v             *View
	originals     map[protocol.MessageID]*protocol.Message // of replies and forwards, if the caller can read them
	conversations map[protocol.Place]Conversation
	threads       map[protocol.MessageID]discord.Channel // by their first messages
	users         map[protocol.UserID]discord.User
	ids           IDs
	polls         map[protocol.MessageID]*discord.Poll
	emoji         map[protocol.AnyID]discord.Label // and stickers
}

func extraOf(m *protocol.Message) protocol.MessageExtra { return orZero(m.Extra) }

// ownSpans returns the spans without those that describe the extra.
func ownSpans(m *protocol.Message) []protocol.Span {
	return m.Spans[:max(0, len(m.Spans)-extraOf(m).FallbackSpans)]
}

func (b *messageBatch) load(messages []protocol.Message) error {
	originals, err := b.v.originalsOf(messages)
	if err != nil {
		return err
	}
	b.originals = map[protocol.MessageID]*protocol.Message{}
	for i := range originals {
		b.originals[originals[i].ID] = &originals[i]
	}
	all := slices.Concat(messages, originals)
	if b.conversations, err = b.v.conversationsOf(all); err != nil {
		return err
	}
	if err := b.loadMentioned(all); err != nil {
		return err
	}
	if b.polls, err = b.v.pollsOf(all); err != nil {
		return err
	}
	return b.loadThreads(all)
}

func (v *View) originalsOf(messages []protocol.Message) (originals []protocol.Message, err error) {
	wanted := map[protocol.Place][]protocol.MessageID{}
	for i := range messages {
		m := &messages[i]
		if forwarded := orZero(extraOf(m).Forwarded); forwarded.ChannelID != nil && forwarded.MessageID != nil {
			from := protocol.InChannel(*forwarded.ChannelID)
			wanted[from] = append(wanted[from], *forwarded.MessageID)
		} else if m.ReplyToID != nil {
			wanted[m.Place()] = append(wanted[m.Place()], *m.ReplyToID)
		} else if ended := extraOf(m).EndedPoll; ended != nil {
			wanted[m.Place()] = append(wanted[m.Place()], ended.MessageID)
		}
	}
	for in, ids := range wanted {
		found, err := v.MessagesByID(in, ids...)
		if err != nil && !IsRefusal(err) {
			return nil, err
		}
		originals = append(originals, found...)
	}
	return originals, nil
}

// loadMentioned loads the authors, and what the texts and reactions refer to.
func (b *messageBatch) loadMentioned(messages []protocol.Message) (err error) {
	var (
		refs  []discord.Ref
		users []protocol.UserID
		emoji []protocol.AnyID
	)
	for i := range messages {
		m := &messages[i]
		users = append(append(users, orZero(m.AuthorID)), mentionedUsers(m)...)
		refs = append(refs, discord.RefTo(discord.KindWebhook, orZero(extraOf(m).WebhookID)))
		refs = append(refs, discord.RefTo(discord.KindUser, orZero(extraOf(m).WebhookBotID)))
		refs = append(refs, refsInComponents(extraOf(m).Components)...)
		if source := extraOf(m).Interaction; source != nil {
			users = append(users, source.UserID)
		}
		for j := range m.Spans {
			refs = append(refs, refOfSpan(&m.Spans[j]))
		}
		for _, r := range m.Reactions {
			id, _ := protocol.ParseCustomReaction(r.Emoji)
			refs = append(refs, discord.RefTo(discord.KindEmoji, id))
		}
		for _, sticker := range extraOf(m).Stickers {
			refs = append(refs, discord.RefTo(discord.KindSticker, orZero(sticker.ID)))
		}
		for _, text := range embedTexts(extraOf(m).Embeds) {
			refs = append(refs, refsInText(text)...)
		}
	}
	for _, ref := range refs {
		if (ref.Kind == discord.KindEmoji || ref.Kind == discord.KindSticker) && !ref.ID.IsZero() {
			emoji = append(emoji, ref.ID)
		}
	}
	if b.ids, err = b.v.IDs(refs...); err != nil {
		return err
	}
	if b.emoji, err = b.v.Labels(emoji...); err != nil {
		return err
	}
	b.users, err = b.v.Users(users...)
	return err
}

// loadThreads loads the threads below the messages, and the IDs of those that they are in.
func (b *messageBatch) loadThreads(messages []protocol.Message) (err error) {
	var firsts []protocol.Message
	for i := range messages {
		m := &messages[i]
		ref := discord.RefTo(discord.KindThread, orZero(m.ParentMessageID))
		switch {
		case HasThread(m):
			firsts = append(firsts, *m)
		case m.ChannelID != nil && m.ParentMessageID != nil && b.ids[ref] == 0:
			if b.ids[ref], err = b.v.ThreadID(m.Place(), *m.ParentMessageID); err != nil {
				return err
			}
		}
	}
	threads, err := b.v.Threads(firsts...)
	b.threads = map[protocol.MessageID]discord.Channel{}
	for i, thread := range threads {
		b.threads[firsts[i].ID] = thread
	}
	return err
}

// mentionedUsers returns each user once whom a message notifies by name.
func mentionedUsers(m *protocol.Message) (users []protocol.UserID) {
	add := func(user *protocol.UserID) {
		if user != nil && !slices.Contains(users, *user) {
			users = append(users, *user)
		}
	}
	for i := range m.Spans {
		add(m.Spans[i].UserID)
	}
	add(m.RepliedUser())
	return users
}

// channelID returns the ID of the channel that Discord shows a message in. A post is in its own thread.
func (b *messageBatch) channelID(m *protocol.Message) discord.Snowflake {
	in := b.conversations[m.Place()]
	if thread, hasThread := b.threads[m.ID]; hasThread && in.InForum {
		return thread.ID
	}
	return cmp.Or(b.ids.Of(discord.KindThread, orZero(m.ParentMessageID)), in.ID)
}

func (b *messageBatch) message(m *protocol.Message) discord.Message {
	extra, in := extraOf(m), b.conversations[m.Place()]
	out := discord.Message{
		ID: MessageID(m), ChannelID: b.channelID(m), GuildID: in.GuildID, Author: b.author(m), MessageContent: b.content(m),
		WebhookID: b.ids.Of(discord.KindWebhook, orZero(extra.WebhookID)), Pinned: m.Pinned, Poll: b.polls[m.ID],
		ApplicationID:   b.ids.Of(discord.KindUser, orZero(extra.WebhookBotID)),
		MentionEveryone: slices.ContainsFunc(m.Spans, func(s protocol.Span) bool { return s.SpecialKind != nil }),
	}
	for _, r := range m.Reactions {
		out.Reactions = append(out.Reactions, discord.Reaction{
			Emoji: partialEmoji(r.Emoji, b.ids, b.emoji), Count: len(r.UserIDs), CountDetails: discord.ReactionCounts{Normal: len(r.UserIDs)},
			Me: slices.Contains(r.UserIDs, b.v.Caller.UserID),
		})
	}
	if thread, hasThread := b.threads[m.ID]; hasThread && !in.InForum {
		out.Thread, out.Flags = &thread, out.Flags|discord.FlagHasThread
	}
	if extra.Interaction != nil {
		b.markAnswer(&out, extra.Interaction)
	}
	if extra.Silent {
		out.Flags |= discord.FlagSuppressNotifications
	}
	switch {
	case extra.Announces == protocol.AnnouncesJoin:
		out.Type, out.Content, out.Mentions = discord.MessageUserJoin, "", nil
	case extra.Announces == protocol.AnnouncesPin:
		out.Type, out.Content, out.Reference = discord.MessagePinned, "", b.reference(&out, orZero(m.ReplyToID))
	case extra.Announces == protocol.AnnouncesPollResults:
		out.Type, out.Content, out.Embeds = discord.MessagePollResult, "", pollResultEmbeds(extra.EndedPoll)
		out.Reference = b.reference(&out, orZero(extra.EndedPoll).MessageID)
	case extra.Forwarded != nil:
		b.makeForward(&out, m)
	case m.ReplyToID != nil || m.ReplyToDeleted:
		out.Type, out.Reference = discord.MessageReply, b.reference(&out, orZero(m.ReplyToID))
	}
	return out
}

// author shows the name and picture of a webhook's message. Imported messages of webhooks have a placeholder as author.
func (b *messageBatch) author(m *protocol.Message) discord.User {
	author, extra := b.users[orZero(m.AuthorID)], extraOf(m)
	if extra.WebhookID != nil {
		author = discord.User{
			ID: b.ids.Of(discord.KindWebhook, *extra.WebhookID), Username: cmp.Or(extra.Name, "Webhook"), Discriminator: "0000",
			Avatar: b.v.PictureHash(extra.AvatarID),
		}
	}
	author.Bot = author.Bot || extra.Bot || extra.WebhookID != nil
	return author
}

func (b *messageBatch) content(m *protocol.Message) discord.MessageContent {
	extra := extraOf(m)
	c := discord.MessageContent{
		Content: extra.OriginalText, Timestamp: discord.Time(m.SentAt), EditedTimestamp: discord.TimeOf(m.EditedAt),
		Components: b.actionRows(extra.Components),
	}
	if c.Content == "" {
		c.Content = discord.Text(ownSpans(m), func(s *protocol.Span) discord.Tag { return tagOfSpan(s, b.ids, b.emoji) })
	}
	if c.Content == "" && len(m.Attachments) == 1 && m.Attachments[0].Memo != nil {
		c.Flags |= discord.FlagVoiceMessage
	}
	if extra.NoPreviews {
		c.Flags |= discord.FlagSuppressEmbeds
	}
	for _, user := range mentionedUsers(m) {
		c.Mentions = append(c.Mentions, discord.MentionedUser{User: b.users[user]})
	}
	for i := range m.Spans {
		if role := b.ids.Of(discord.KindRole, orZero(m.Spans[i].RoleID)); role != 0 && !slices.Contains(c.MentionRoles, role) {
			c.MentionRoles = append(c.MentionRoles, role)
		}
	}
	for _, a := range m.Attachments {
		c.Attachments = append(c.Attachments, b.v.Attachment(a, m.SentAt))
	}
	for _, e := range extra.Embeds {
		c.Embeds = append(c.Embeds, b.embed(e, m))
	}
	for _, sticker := range extra.Stickers {
		if sticker.ID != nil { // an imported one is among the attachments
			c.Stickers = append(c.Stickers, stickerItem(*sticker.ID, sticker.Name, b.ids, b.emoji))
		}
	}
	return c
}

// Attachment translates a file of a message that was sent at a time. Its ID needs no row.
func (v *View) Attachment(a protocol.Attachment, sentAt protocol.Instant) discord.Attachment {
	link := v.FileURL(a.ID, a.Filename)
	out := discord.Attachment{
		ID: discord.NewSnowflake(sentAt, a.ID), Filename: a.Filename, ContentType: a.MimeType, Size: a.Size,
		URL: link, ProxyURL: link, Width: a.Width, Height: a.Height, Description: a.Description,
	}
	if a.Memo != nil {
		out.Memo = discord.Memo{DurationSecs: float64(a.Memo.DurationMs) / 1000, Waveform: a.Memo.Waveform}
	}
	return out
}

// reference refers to the original of a message. For one that is deleted or hidden, it reveals no other channel.
func (b *messageBatch) reference(from *discord.Message, id protocol.MessageID) *discord.MessageReference {
	original := b.originals[id]
	if original == nil {
		return &discord.MessageReference{ChannelID: from.ChannelID, GuildID: from.GuildID}
	}
	return &discord.MessageReference{
		MessageID: MessageID(original), ChannelID: b.channelID(original), GuildID: b.conversations[original.Place()].GuildID,
	}
}

// makeForward moves the content of a message into its snapshot.
func (b *messageBatch) makeForward(out *discord.Message, m *protocol.Message) {
	forwarded, snapshot := m.Extra.Forwarded, out.MessageContent
	snapshot.Timestamp, snapshot.Flags = discord.Time(protocol.ValueOr(forwarded.SentAt, m.SentAt)), out.Flags&discord.FlagVoiceMessage
	out.MessageContent = discord.MessageContent{Timestamp: out.Timestamp, Flags: out.Flags&^snapshot.Flags | discord.FlagHasSnapshot}
	out.Snapshots, out.Reference = []discord.Snapshot{{Message: snapshot}}, b.reference(out, orZero(forwarded.MessageID))
	out.Reference.Type = discord.ReferenceForward
	if out.Reference.MessageID == 0 { // libraries give the snapshot this ID
		out.Reference.MessageID = discord.NewSnowflake(protocol.Instant(snapshot.Timestamp), m.ID)
	}
}
