package mattermost

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/cmd/rookery/importer"
	"github.com/rookery-chat/rookery/cmd/rookery/importer/archive"
	"github.com/rookery-chat/rookery/cmd/rookery/importer/markup"
	"github.com/rookery-chat/rookery/protocol"
)

// ordersPerLine is how many values of importer.Message.Order each line of the export gets. Order sorts messages with the
// same time. The post in line 3 has the Order 3*ordersPerLine, its first reply 3*ordersPerLine + 1, and so on.
const ordersPerLine = 1 << 20

// addThread passes on a post and its replies.
func (s *Source) addThread(location string, lineNumber int, p *post, out importer.Output) error {
	root := s.convertPost(p)
	if isDirectMessage := len(p.Members) > 0; isDirectMessage {
		root.Conversation = conversationKey(p.Members)
		root.Key = messageKey(root.Conversation, p)
	} else {
		root.Channel = channelKey(p.Team, p.Channel)
		root.Key = messageKey(root.Channel, p)
	}
	root.Order = int64(lineNumber) * ordersPerLine
	isNotice := strings.HasPrefix(string(p.Type), "system_")
	if isNotice && len(p.Replies) == 0 { // a notice with replies is kept, because the replies need their parent
		out.LeaveOut(location, importer.KindMessage, "it is only a notice, such as that somebody has joined")
		return nil
	}
	if err := s.addMessage(location, p, root, out); err != nil {
		return err
	}
	for i := range p.Replies {
		reply := &p.Replies[i]
		reply.Team = p.Team // the export names it only once, but mentions of channels need it
		m := s.convertPost(reply)
		m.Channel, m.Conversation = root.Channel, root.Conversation
		m.Thread = root.Key
		m.Order = root.Order + int64(i) + 1
		m.Key = messageKey(root.Key, reply)
		if err := s.addMessage(fmt.Sprintf("%s, reply %d", location, i+1), reply, m, out); err != nil {
			return err
		}
	}
	return nil
}

// addMessage passes on m, which is the converted post p. If the post is pinned, it also passes on the pin.
func (s *Source) addMessage(location string, p *post, m importer.Message, out importer.Output) error {
	switch {
	case p.CreatedAt == 0:
		out.LeaveOut(location, importer.KindMessage, "it has no time, which is a part of its id")
		return nil
	case !m.HasContent() && len(p.Replies) == 0: // an empty message with replies is kept as their parent
		out.LeaveOut(location, importer.KindMessage, "it is empty")
		return nil
	}
	if err := out.Add(location, m); err != nil {
		return err
	}
	if p.Pinned {
		return out.Add(location, importer.Pin{Message: m.Key})
	}
	return nil
}

// convertPost converts the author, the times and the content of a post. addThread sets the other fields of the message.
func (s *Source) convertPost(p *post) importer.Message {
	m := importer.Message{Author: importer.Key(p.User), SentAt: millis(p.CreatedAt),
		Text: s.spans(string(p.Message), p.Team)}
	if p.EditedAt > 0 {
		m.EditedAt = millis(p.EditedAt)
	}
	for _, r := range p.Reactions {
		reaction := importer.Reaction{Emoji: markup.Reaction(string(r.Emoji)), User: importer.Key(r.User)}
		if r.CreatedAt > 0 {
			reaction.At = millis(r.CreatedAt)
		}
		m.Reactions = append(m.Reactions, reaction)
	}
	for _, a := range p.Attachments {
		if a.Path != "" {
			m.Files = append(m.Files, importer.File{Name: baseName(a.Path), Path: string(a.Path)})
		}
	}
	extra := protocol.MessageExtra{}
	isFromProgram := p.Props.FromWebhook == "true" || p.Props.FromBot == "true" || s.known.bots[string(p.User)]
	if isFromProgram {
		extra.Bot = true
		extra.Name = string(p.Props.Name) // shown in place of the author's name
	}
	keepText := func(text string) string { return text } // the texts of cards are Markdown already
	for _, card := range p.Props.Cards {
		extra.Embeds = append(extra.Embeds, card.Embed(keepText))
	}
	m.Extra = rules.FitExtra(extra) // shortened to the limits of this server; nil if it is empty
	return m
}

// messageKey identifies a message by its parent, its author and its time, as Mattermost does when it imports an export.
// parent is the key of the channel or conversation or, for a reply, the key of the first message of the thread.
func messageKey(parent importer.Key, p *post) importer.Key {
	return parent + importer.Key("/"+string(p.User)+"/"+strconv.FormatInt(int64(p.CreatedAt), 10))
}

// conversation returns the direct conversation between users.
func conversation(members []archive.Text) importer.Conversation {
	c := importer.Conversation{Key: conversationKey(members)}
	for _, member := range members {
		c.Members = append(c.Members, importer.Key(member))
	}
	return c
}

// conversationKey identifies a direct conversation by its members. It sorts them, because their order varies within an
// export. It removes duplicates, because a conversation with oneself may list the user twice.
func conversationKey(members []archive.Text) importer.Key {
	sorted := slices.Clone(members)
	slices.Sort(sorted)
	sum := sha256.Sum256(fmt.Appendf(nil, "%q", slices.Compact(sorted)))
	return importer.Key("direct/" + hex.EncodeToString(sum[:16]))
}

// maxMillis caps Unix times so that they cannot overflow. It is after the year 9999, so the core still recognises a
// capped time as impossible, and repairs it.
const maxMillis = 1e15

// millis converts a time in milliseconds since 1970.
func millis(at archive.Number) time.Time {
	return time.UnixMilli(max(-maxMillis, min(int64(at), maxMillis)))
}
