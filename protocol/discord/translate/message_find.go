package translate

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// MessageID returns the ID of a message that has its Seq.
func MessageID(m *protocol.Message) discord.Snowflake {
	if m.IsPrivateAnswer() {
		return PrivateAnswerID(m.ID)
	}
	return discord.MessageID(m.Place(), m.Seq, m.SentAt)
}

func withSeqs(found protocol.NumberedMessages) []protocol.Message {
	messages := make([]protocol.Message, len(found.Messages))
	for i, n := range found.Messages {
		messages[i] = n.Message
		messages[i].Seq = n.Seq
	}
	return messages
}

// MessagesByID reads those of the messages that exist in a channel or group, with their Seq, in any order.
func (v *View) MessagesByID(in protocol.Place, ids ...protocol.MessageID) (messages []protocol.Message, err error) {
	for chunk := range slices.Chunk(ids, protocol.MaxPage) {
		request := placeFields(in)
		request["messageIds"] = chunk
		found, err := Do[protocol.NumberedMessages](v, protocol.MessageFind, request)
		if err != nil {
			return nil, err
		}
		messages = append(messages, withSeqs(found)...)
	}
	return messages, nil
}

// FindMessages reads those of up to 100 messages that exist in a conversation, in any order.
func (v *View) FindMessages(c Conversation, ids ...discord.Snowflake) ([]protocol.Message, error) {
	messages, err := v.findInPlace(c, ids)
	return slices.DeleteFunc(messages, func(m protocol.Message) bool { return !c.contains(&m) }), err
}

// findInPlace is FindMessages for the whole channel or group. An ID has only the low bits of a seq, so it tries each seq
// with these bits, and compares the times.
func (v *View) findInPlace(c Conversation, ids []discord.Snowflake) (messages []protocol.Message, err error) {
	if c.Place.IsZero() {
		return nil, discord.ErrChannelType
	}
	for first, lastSeq := int64(0), int64(0); first <= lastSeq && len(messages) < len(ids); first += discord.SeqPeriod {
		seqs := make([]int64, len(ids))
		for i, id := range ids {
			seqs[i] = first + id.Seq(c.Place)
		}
		request := c.Fields()
		request["seqs"] = seqs
		found, err := Do[protocol.NumberedMessages](v, protocol.MessageFind, request)
		if err != nil {
			return nil, err
		}
		lastSeq = found.LastSeq
		messages = append(messages, slices.DeleteFunc(withSeqs(found), func(m protocol.Message) bool { return !slices.Contains(ids, MessageID(&m)) })...)
	}
	return messages, nil
}

// contains reports whether a message of the conversation's place belongs to it. A post contains its first message.
func (c Conversation) contains(m *protocol.Message) bool {
	return orZero(m.ParentMessageID) == c.Parent || c.InForum && m.ID == c.Parent || c.Ref.Kind == discord.KindGroup
}

// FindMessage reads one message, or returns discord.ErrUnknownMessage.
func (v *View) FindMessage(c Conversation, id discord.Snowflake) (protocol.Message, error) {
	messages, err := v.FindMessages(c, id)
	switch {
	case err != nil:
		return protocol.Message{}, err
	case len(messages) == 0:
		return protocol.Message{}, discord.ErrUnknownMessage
	}
	return messages[0], nil
}

// Page says which messages next to an ID are wanted. The ID need not be that of a message.
type Page struct {
	ID           discord.Snowflake
	Older, Newer int  // how many before and after the ID; at most 100 each
	IncludesID   bool // a message with the ID itself counts among the newer ones
}

// Newest is a Page.ID that lies after all messages.
const Newest discord.Snowflake = 1<<63 - 1

// History reads a page of a conversation, the newest message first.
func (v *View) History(c Conversation, page Page) ([]protocol.Message, error) {
	if c.Place.IsZero() {
		return nil, discord.ErrChannelType
	}
	request, err := v.rangeRequest(c, page)
	if err != nil {
		return nil, err
	}
	found, err := Do[protocol.NumberedMessages](v, protocol.MessageRange, request)
	if err != nil || !c.InForum || !c.IsThread() {
		return withSeqs(found), err
	}
	first, err := v.MessagesByID(c.Place, c.Parent)
	return page.trim(append(withSeqs(found), first...)), err
}

// rangeRequest pages by seq from a message, which is exact whatever the clocks did, and by time from any other ID.
func (v *View) rangeRequest(c Conversation, page Page) (Fields, error) {
	const afterAllSeqs = 1 << 52
	request := c.Fields()
	request["parentMessageId"], request["older"], request["newer"] = c.Parent.Ptr(), page.Older, page.Newer
	if page.ID >= Newest {
		request["seq"] = afterAllSeqs
		return request, nil
	}
	named, err := v.findInPlace(c, []discord.Snowflake{page.ID})
	at, seq := page.ID.Position(c.Place)
	if len(named) > 0 {
		seq = named[0].Seq
	} else {
		request["sentAt"] = at
	}
	if page.Older == 0 && !page.IncludesID {
		seq++
	}
	request["seq"] = seq
	return request, err
}

// trim returns the messages of the page among some that are ordered the newest first.
func (p Page) trim(messages []protocol.Message) []protocol.Message {
	older := slices.IndexFunc(messages, func(m protocol.Message) bool { return MessageID(&m) < p.ID })
	if older < 0 {
		older = len(messages)
	}
	newer := messages[:older]
	if last := len(newer) - 1; last >= 0 && !p.IncludesID && MessageID(&newer[last]) == p.ID {
		newer = newer[:last]
	}
	return slices.Concat(newer[max(len(newer)-p.Newer, 0):], messages[older:min(older+p.Older, len(messages))])
}
