package slack

import (
	"cmp"
	"context"
	"encoding/json"
	"path"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/actors/importer/markup"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/slack"
)

// message is an element of a day file.
type message struct {
	Type     archive.Text `json:"type"`
	Subtype  archive.Text `json:"subtype"`
	User     archive.Text `json:"user"`
	Bot      archive.Text `json:"bot_id"`
	Username archive.Text `json:"username"` // of a bot, for this message
	Text     archive.Text `json:"text"`
	TS       archive.Text `json:"ts"`        // id in the conversation, and time
	Thread   archive.Text `json:"thread_ts"` // ts of the first message of the thread
	Edited   struct {
		TS archive.Text `json:"ts"`
	} `json:"edited"`
	Reactions []struct {
		Name  archive.Name   `json:"name"`
		Users []archive.Text `json:"users"`
		Count archive.Number `json:"count"`
	} `json:"reactions"`
	Replies     archive.Number    `json:"reply_count"`
	PinnedTo    []archive.Text    `json:"pinned_to"` // ids of conversations
	Files       []file            `json:"files"`
	File        *file             `json:"file"` // in older exports, where a message has at most one file
	Cards       []slack.Card      `json:"attachments"`
	Blocks      []json.RawMessage `json:"blocks"`
	UserProfile *profile          `json:"user_profile"`
	BotProfile  struct {
		Name archive.Text `json:"name"`
	} `json:"bot_profile"`
	Comment struct { // of the subtype file_comment, in older exports
		User archive.Text `json:"user"`
		Text archive.Text `json:"comment"`
	} `json:"comment"`
	Room struct { // of the subtype huddle_thread, which is a call
		Creator archive.Text `json:"created_by"`
	} `json:"room"`
}

// readMessages returns a function for importer.Part.Read that passes on the messages of a conversation.
func (s *Source) readMessages(c *conversation) func(ctx context.Context, out importer.Output) error {
	return func(ctx context.Context, out importer.Output) error {
		bytesRead := int64(0)
		for f := range s.files.WithPrefix(c.folder + "/") {
			if path.Dir(f.Name) != c.folder || !dayFileName.MatchString(path.Base(f.Name)) {
				continue
			}
			err := archive.ReadList(ctx, s.files, f.Name, importer.KindMessage, out, func(location string, m *message) error {
				if m.TS != "" {
					location += " (" + string(m.TS) + ")"
				}
				return s.addMessage(location, c, m, out)
			})
			if err != nil {
				return err
			}
			bytesRead += f.Size
			out.Progress(bytesRead)
		}
		return nil
	}
}

// addMessage passes on a message, and its pin if it has one. If the author is in no list of users, addMessage passes on
// the author first.
func (s *Source) addMessage(location string, c *conversation, m *message, out importer.Output) error {
	at, order, ok := parseTS(string(m.TS))
	switch {
	case !ok:
		out.LeaveOut(location, importer.KindMessage, "its ts, which is its id and time, is missing or not valid")
		return nil
	case isChange(m.Type) || isChange(m.Subtype):
		out.LeaveOut(location, importer.KindMessage, "it only records a change of another message")
		return nil
	case isNotice(string(m.Subtype)) && m.Replies == 0 && m.Thread == "": // a notice in a thread is kept
		out.LeaveOut(location, importer.KindMessage, "it is only a notice, such as that somebody has joined")
		return nil
	}
	record := importer.Message{Key: messageKey(c.id, m.TS), SentAt: at, Order: order}
	if c.isDirect {
		record.Conversation = importer.Key(c.id)
	} else {
		record.Channel = importer.Key(c.id)
	}
	if m.Thread != "" && m.Thread != m.TS {
		record.Thread = messageKey(c.id, m.Thread)
	}
	if edited, _, ok := parseTS(string(m.Edited.TS)); ok {
		record.EditedAt = edited
	}
	author, isUnlisted := s.author(m)
	if isUnlisted {
		if err := out.Add(location, author); err != nil {
			return err
		}
	}
	record.Author = author.Key
	for _, r := range m.Reactions {
		emoji, users := slack.Reaction(string(r.Name)), keys(r.Users)
		if !markup.AcceptsReaction(emoji, location, out) {
			continue
		}
		if int(r.Count) > len(users) {
			out.LeaveOut(location, importer.KindReaction, "the export does not say from whom they are")
		}
		for _, user := range users {
			// The export has no times of reactions. The server sorts reactions by time, so each gets 1 ms more.
			reaction := importer.Reaction{Emoji: emoji, Custom: s.emojiKey(c, string(r.Name)), User: user}
			reaction.At = at.Add(time.Duration(len(record.Reactions)) * time.Millisecond)
			record.Reactions = append(record.Reactions, reaction)
		}
	}
	s.addContent(location, c, m, &record, out)
	if !record.HasContent() && m.Replies == 0 { // a thread needs its first message, even without content
		out.LeaveOut(location, importer.KindMessage, "it is empty")
		return nil
	}
	if err := out.Add(location, record); err != nil {
		return err
	}
	if c.pinsComeFromList { // the list of channels names this channel's pins, and they are passed on from there
		return nil
	}
	for _, conversationID := range m.PinnedTo {
		if string(conversationID) == c.id {
			return out.Add(location, importer.Pin{Message: record.Key})
		}
	}
	return nil
}

// addContent sets the text and the files of record. It also sets record.Extra, which has the cards and says whether a
// bot wrote the message.
func (s *Source) addContent(location string, c *conversation, m *message, record *importer.Message,
	out importer.Output) {
	text := cmp.Or(string(m.Text), string(m.Comment.Text))
	switch m.Subtype {
	case "tombstone": // a deleted message with replies
		text = cmp.Or(text, "This message was deleted.")
	case "huddle_thread": // a call
		text = cmp.Or(text, "A huddle")
	case "file_comment": // prefer the bare comment, because m.Text also has the name of the file
		text = cmp.Or(string(m.Comment.Text), text)
	case "me_message": // sent with the command /me
		if text != "" && !strings.ContainsAny(text, "_\n") { // these would end the italics
			text = "_" + text + "_" // in italics, as Slack shows it
		}
	}
	extra := protocol.MessageExtra{Bot: m.Bot != "" || m.Subtype == "bot_message" || s.people.isBot[string(record.Author)]}
	blocks := &slack.Converter{}
	record.Text = s.withEmoji(c, s.spans(blocks.Body(text, m.Blocks, extra.Bot)))
	files := m.Files
	if len(files) == 0 && m.File != nil && m.Subtype != "file_comment" { // a comment does not repeat the file
		files = []file{*m.File}
	}
	s.addFiles(location, c, files, record, out)
	if extra.Bot {
		extra.Name = s.oneTimeBotName(m, record.Author)
	}
	for _, card := range m.Cards[:min(len(m.Cards), slack.MaxCards)] {
		extra.Embeds = append(extra.Embeds, s.convertCard(card, record.Text, blocks))
	}
	record.Extra = markup.FitExtra(extra, location, out)
	for _, loss := range blocks.Losses {
		out.Repaired(location, importer.KindMessage, loss)
	}
}

// convertCard returns a link preview if the card is about a link in the message's text, and has no more than a preview.
func (s *Source) convertCard(card slack.Card, text []importer.Span, blocks *slack.Converter) protocol.Embed {
	links := markup.LinksOf(text)
	link, isInSpoiler := links.Find(slack.Unescape(string(cmp.Or(card.Original, card.Link))))
	if link != "" && !isInSpoiler && len(card.Fields) == 0 && len(card.Blocks) == 0 && card.Pretext == "" {
		return card.Preview(link, func(text string) string { return slack.PlainText(text, s.withNames) })
	}
	return blocks.Embed(card, s.withNames)
}

// author returns the author of a message, or an empty user if it has none. For a user from the lists, only Key is set.
// isUnlisted means that no list has the author, so the caller must pass the user on.
func (s *Source) author(m *message) (user importer.User, isUnlisted bool) {
	id := string(cmp.Or(m.User, m.Comment.User))
	if m.Subtype == "huddle_thread" {
		id = cmp.Or(string(m.Room.Creator), id)
	}
	if id == "" {
		id = s.people.userIDByBotID[string(m.Bot)]
	}
	switch {
	case m.Subtype == "tombstone":
		return importer.User{}, false // the export names Slackbot, which did not write the deleted message
	case s.people.names[id] != "":
		return importer.User{Key: importer.Key(id)}, false
	case id != "" && m.UserProfile != nil:
		p := m.UserProfile
		name := string(cmp.Or(p.DisplayName, p.RealName, p.Name, archive.Text(id)))
		username := string(cmp.Or(p.Name, archive.Text(id)))
		return importer.User{Key: importer.Key(id), Username: username, DisplayName: name}, true
	case m.Bot != "" || (id == "" && m.Username != ""): // a bot that has an id, or only a name
		name := string(cmp.Or(m.BotProfile.Name, m.Username, "Bot"))
		return importer.User{Key: botKey(cmp.Or(m.Bot, m.Username)), Username: name, DisplayName: name}, true
	}
	return importer.User{}, false // the message has no author, as after the deletion of an account
}

// botKey returns the key of a bot that is in no list. If the bot has no id, the caller passes its name.
func botKey(id archive.Text) importer.Key { return importer.Key("bot/" + id) }

// oneTimeBotName returns the name that a bot has chosen only for this message, or "" if the bot uses its usual name.
func (s *Source) oneTimeBotName(m *message, author importer.Key) string {
	usualName := cmp.Or(s.people.names[string(author)], string(m.BotProfile.Name))
	isKeyedByName := author == botKey(m.Username) // a bot without an id: each name is a separate author
	if isKeyedByName || string(m.Username) == usualName {
		return ""
	}
	return string(m.Username)
}

// isChange reports whether records of a type or subtype describe what happened to another message. That message is in the
// export with its last text, so these records are no messages, even if they have a text and a thread_ts.
func isChange(kind archive.Text) bool {
	return kind == "message_changed" || kind == "message_deleted" || kind == "message_replied"
}

// isNotice reports whether messages of a subtype are notices.
func isNotice(subtype string) bool {
	switch subtype {
	case "pinned_item", "unpinned_item", "reminder_add", "sh_room_created", "sh_room_shared", "app_conversation_join",
		"ekm_access_denied":
		return true
	case "bot_message": // an ordinary message of a bot, despite its prefix
		return false
	}
	for _, prefix := range []string{"channel_", "group_", "joiner_", "bot_"} {
		if strings.HasPrefix(subtype, prefix) {
			return true
		}
	}
	return false
}

func messageKey(conversation string, ts archive.Text) importer.Key {
	return importer.Key(conversation + "/" + string(ts))
}

// parseTS parses a ts such as "1700000001.000200". The digits after the dot are either microseconds or a counter of the
// messages within that second. order is these digits as a number, here 200, and sorts messages with the same time. The
// ts is not parsed as a float, which would lose digits.
func parseTS(ts string) (at time.Time, order int64, ok bool) {
	const microDigits = 6
	whole, fraction, _ := strings.Cut(ts, ".")
	second, err := strconv.ParseInt(whole, 10, 64)
	if err != nil || len(fraction) > 9 {
		return at, 0, false
	}
	digits := fraction + strings.Repeat("0", max(0, microDigits-len(fraction))) // 6 to 9 digits: ".5" becomes 500000
	if order, err = strconv.ParseInt(digits, 10, 64); err != nil || order < 0 {
		return at, 0, false
	}
	second = min(max(second, -maxSeconds), maxSeconds) // clamps an absurd time, so that it cannot overflow
	micros, _ := strconv.ParseInt(digits[:microDigits], 10, 64)
	return time.Unix(second, micros*int64(time.Microsecond)), order, true
}

var permalink = regexp.MustCompile(`^https://[\w.-]+\.slack\.com/archives/(\w+)(?:/p(\d+)(\d{6}))?/?(?:\?|$)`)

// LinkTarget implements importer.Linkable.
func (*Source) LinkTarget(address string) importer.Key {
	switch found := permalink.FindStringSubmatch(address); {
	case found == nil:
		return ""
	case found[2] == "":
		return importer.Key(found[1])
	default:
		return messageKey(found[1], archive.Text(found[2]+"."+found[3]))
	}
}
