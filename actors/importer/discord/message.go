package discord

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/actors/importer/markup"
	"github.com/rookery-chat/rookery/protocol"
)

// Limits of the lists of a message. Those of Discord are lower.
const (
	maxAttachments   = 100
	maxMentions      = 1000
	maxReactions     = 100
	maxReactionUsers = 100_000 // of each reaction
)

// threadStarter is the type of a message without content of its own. It only refers to the message on which a thread
// was started, so it is not imported.
const threadStarter = "21"

// noticeTypes are the types of the messages that Discord writes in the name of a member, such as for boosts, stages and
// AutoMod. The exporter writes a type as a number if it does not know it.
var noticeTypes = strings.Fields(`RecipientAdd RecipientRemove Call ChannelNameChange ChannelIconChange ChannelPinnedMessage
	GuildMemberJoin ThreadCreated PollResult 8 9 10 11 12 14 15 16 17 22 24 25 26 27 28 29 30 31 32 36 37 38 39 44 46`)

const reasonNotice = "it is only a notice, such as that somebody has joined"

// addMessage passes on a message with everything that belongs to it.
func (r *placeReader) addMessage(m *message) error {
	location := r.locationOf(m.ID)
	if m.Type == threadStarter {
		r.out.LeaveOut(location, importer.KindMessage, "it only refers to the first message of its thread")
		return nil
	}
	author, err := r.addUser(location, &m.Author, asAuthor)
	if err != nil {
		return err
	}
	if m.Type == "ChannelPinnedMessage" && m.Reference != nil && isID(m.Reference.MessageID) {
		r.pins.addNotice(importer.Pin{Message: importer.Key(m.Reference.MessageID), User: author, At: sentAt(m)})
	}
	isNotice := slices.Contains(noticeTypes, m.Type) && r.places[m.ID] == nil // a thread needs its first message
	if isNotice && m.Type != "ThreadCreated" {
		r.lastID = m.ID
		r.out.LeaveOut(location, importer.KindMessage, reasonNotice)
		return nil
	}
	mentions, err := r.addMentionedUsers(location, m)
	if err != nil {
		return err
	}
	used, err := r.addInlineEmoji(location, m)
	if err != nil {
		return err
	}
	body := r.newContent(m, mentions, used)
	hasContent := body.addAll(m)       // collects the text, files and extra of m
	r.contents.add(m.Type, hasContent) // only counts, so that the import can warn if most messages are empty
	if !hasContent {
		r.out.LeaveOut(location, importer.KindMessage, "the export has no content of it, as for polls and buttons")
		return nil
	}
	converted := r.convertMessage(m, author, body)
	if converted.Reactions, err = r.addReactingUsers(location, m); err != nil {
		return err
	}
	r.lastID = m.ID
	if m.IsPinned {
		if len(r.pins.pinned) < maxPins {
			r.pins.pinned[m.ID] = location
		} else {
			r.out.LeaveOut(location, importer.KindPin, "its channel has too many")
		}
	}
	// On this server, every thread needs a first message in its channel. Its notice becomes that message if the export
	// lacks the real one. So the notice of an exported thread is held back until the whole channel is read.
	if m.Type == "ThreadCreated" && r.holdThreadNotice(location, m.Reference, converted) {
		return nil
	}
	if isNotice {
		r.out.LeaveOut(location, importer.KindMessage, reasonNotice)
		return nil
	}
	return r.out.Add(location, converted)
}

// convertMessage converts everything but the reactions of a message. If a thread was started on the message, it also
// records that this thread has its first message.
func (r *placeReader) convertMessage(m *message, author importer.Key, c *content) importer.Message {
	converted := importer.Message{
		Key: importer.Key(m.ID), Author: author, SentAt: sentAt(m), Order: int64(numberOf(m.ID)),
		EditedAt: parseTime(m.TimestampEdited), Text: c.text.Spans(), Files: c.files, Pictures: c.pictures,
	}
	if m.Author.isWebhook() {
		c.extra.Name, converted.Avatar = m.Author.shownName(), r.messageAvatar(&m.Author)
	}
	c.extra.Bot = m.Author.IsBot
	if thread := r.places[m.ID]; thread != nil && thread.parent == string(r.place.destination()) {
		c.extra.Thread = &protocol.NamedThread{Name: thread.threadName()}
	}
	hasExtra := markup.FitExtra(c.extra, r.locationOf(m.ID), r.out) != nil // it shortens only a copy
	if hasExtra || len(c.pictures) > 0 {
		converted.Extra = &c.extra // at full length: the core adds the pictures first and shortens the extra afterwards
	}
	converted.LinkedFiles = c.linkedFiles(converted.Links())
	if r.place.isDirect() {
		converted.Conversation = r.place.destination()
	} else {
		converted.Channel = r.place.destination() // for a thread, the channel into which it is imported
	}
	// On Discord, a thread has the same id as its first message: the message on which it was started.
	isInThread := r.place.parent != "" // only a thread has a parent channel
	isFirstMessage := m.ID == r.place.channel.ID
	if isInThread && !isFirstMessage {
		converted.Thread = importer.Key(r.place.channel.ID)
	} else if startedThread := r.places[m.ID]; startedThread != nil { // r.places has all places, by id
		startedThread.hasFirstMessage = true
	}
	if m.Type == "Reply" && m.Reference != nil && isID(m.Reference.MessageID) {
		converted.ReplyTo = importer.Key(m.Reference.MessageID)
	}
	return converted
}

// messageAvatar returns the picture that a webhook uses for one message, or nil if there is none. Only the members of a
// community can see such a picture, so it returns nil in direct conversations.
func (r *placeReader) messageAvatar(author *user) *importer.MessageAvatar {
	picture := r.picture(folderOf(r.file), author.AvatarURL)
	if picture == nil || r.place.isDirect() {
		return nil
	}
	// Files with the same Key are stored once. The name identifies the picture: it has a hash of the picture's address.
	picture.Key = importer.Key(picture.Name)
	return &importer.MessageAvatar{File: *picture, Community: importer.Key(r.place.guild.ID)}
}

// sentAt returns the time of a message. If the timestamp is invalid, before Discord's earliest time (2015) or far in the
// future, sentAt uses the time encoded in the id.
func sentAt(m *message) time.Time {
	if t := parseTime(m.Timestamp); t.UnixMilli() >= discordEpoch && t.Year() < 2200 {
		return t
	}
	return timeOf(m.ID)
}

// addMentionedUsers passes on the users whom m mentions, and returns their ids and names.
func (r *placeReader) addMentionedUsers(location string, m *message) (list []mentioned, err error) {
	// eachOf decodes a JSON array, and calls its last argument for each element, up to the limit.
	eachOf(m.Mentions, maxMentions, r.invalidElementReporter(m.ID, "a mention"), func(u user) {
		if err != nil || !isID(u.ID) {
			return
		}
		list = append(list, mentioned{u.ID, u.shownName()})
		_, err = r.addUser(location, &u, asMention)
	})
	return list, err
}

// invalidElementReporter returns a callback for eachOf, which reports an invalid element in a list of a message.
// elementName is the text for the report, such as "a mention".
func (r *placeReader) invalidElementReporter(messageID, elementName string) func() {
	return func() { r.reportRepair(messageID, elementName+" has a wrong type, or there are too many") }
}

// addReactingUsers passes on the users who have reacted to m, and returns one Reaction for each emoji of each user.
func (r *placeReader) addReactingUsers(location string, m *message) (list []importer.Reaction, err error) {
	onInvalid := r.invalidElementReporter(m.ID, "a reaction")
	eachOf(m.Reactions, maxReactions, onInvalid, func(exported reaction) {
		emoji := exported.Emoji.Name
		if isCustomEmoji := exported.Emoji.ID != ""; isCustomEmoji {
			emoji = ":" + emoji + ":"
		}
		if err != nil || !markup.AcceptsReaction(emoji, location, r.out) {
			return
		}
		var custom importer.Key
		custom, err = r.addEmoji(location, exported.Emoji)
		usersFound := 0
		eachOf(exported.Users, maxReactionUsers, onInvalid, func(u user) {
			if err != nil {
				return
			}
			var key importer.Key
			key, err = r.addUser(location, &u, asReactor)
			if key != "" { // empty if the export does not identify the user
				usersFound++
				list = append(list, importer.Reaction{Emoji: emoji, Custom: custom, User: key})
			}
		})
		if usersFound < exported.Count {
			r.out.LeaveOut(location, importer.KindReaction, "the export does not say from whom they are")
		}
	})
	return list, err
}

// contentCounts counts the messages of users with and without content, for warnIfMostlyEmpty.
type contentCounts struct{ filled, empty int }

func (c *contentCounts) add(messageType string, hasContent bool) {
	switch {
	case messageType != "Default" && messageType != "Reply": // not counted: the exporting bot can always read notices
	case hasContent:
		c.filled++
	default:
		c.empty++
	}
}

// minEmpty is the number of empty messages from which warnIfMostlyEmpty warns. A few empty messages are normal: polls
// are exported without content, for example.
const minEmpty = 20

// warnIfMostlyEmpty warns if more than 90% of the messages are empty. This happens if the bot that made the export was
// not allowed to read the content of messages.
func (r *placeReader) warnIfMostlyEmpty() {
	empty, total := r.contents.empty, r.contents.empty+r.contents.filled
	if empty >= minEmpty && 100*empty > 90*total {
		r.out.LeaveOut(shortPath(r.place.path), archive.KindExport,
			"nearly all its messages are empty: the bot that exported them needs the Message Content Intent, which its owner "+
				"can switch on at Discord")
	}
}

// maxPins is how many pinned messages and notices of a place stay in memory. Discord allows 250 pinned messages.
const maxPins = 10_000

// pins joins pinned messages with the notices that say who pinned them and when. Both can be anywhere in the files.
type pins struct {
	pinned  map[string]string       // where each pinned message is in the export, by message id
	notices map[string]importer.Pin // the latest notice about each message, by message id
}

// addNotice remembers the last notice for each message, because users may unpin a message and pin it again.
func (p *pins) addNotice(pin importer.Pin) {
	id := string(pin.Message)
	previous, known := p.notices[id]
	isOutdated := known && previous.At.After(pin.At)
	isFull := !known && len(p.notices) >= maxPins
	if isOutdated || isFull {
		return
	}
	p.notices[id] = pin
}

// addPins passes on the pinned messages.
func (r *placeReader) addPins() error {
	for _, id := range slices.Sorted(maps.Keys(r.pins.pinned)) {
		pin := r.pins.notices[id] // without a notice, the user and the time stay unknown
		pin.Message = importer.Key(id)
		if err := r.out.Add(r.pins.pinned[id], pin); err != nil {
			return err
		}
	}
	return nil
}
