package importer

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	batchMessages = 500
	maxText       = 100_000 // characters of an imported message; the limit for clients is lower
	maxEmoji      = 64      // characters of a reaction
)

// spooled is an entry of the spool: a message or a pin. It is stored as JSON in importdb.SpooledMessage.Data.
type spooled struct {
	Location string   `json:"place"`             // where the record is in the export
	Changes  []string `json:"changes,omitempty"` // descriptions of repairs, for the report
	Message  *Message `json:"message,omitempty"`
	Pin      *Pin     `json:"pin,omitempty"`
}

// pinChannel is a made-up channel id under which all pins are spooled. The spool is read in the order of the channel
// ids, and this is the highest id. So every message is stored before its pin.
var pinChannel = protocol.AnyID(bytes.Repeat([]byte{0xff}, 16))

// addMessage adds a message to the spool. A time before 1980 or in the future is impossible, and is changed.
func (w *recordWriter) addMessage(location string, m Message) (err error) {
	// place is the id of the channel or direct conversation. idOf derives an id from the name of a table and a key.
	place := w.idOf("channel", m.Channel)
	if m.Channel == "" {
		place = w.idOf("direct_message_group", m.Conversation)
	}
	var changes []string
	at := nearestPossibleTime(m.SentAt, w.now)
	if at != protocol.InstantOf(m.SentAt) {
		changes = append(changes, "its time is impossible: changed to the nearest possible one")
	}
	m.SentAt = at.Time()
	m.EditedAt = w.possibleTime(m.EditedAt, "the time of its last edit is impossible: left out", &changes)
	m.Reactions = slices.Clone(m.Reactions) // the source may pass them on again
	for i := range m.Reactions {
		m.Reactions[i].At = w.possibleTime(m.Reactions[i].At, "the time of a reaction is impossible: replaced", &changes)
	}
	if m.Extra != nil {
		m.Extra = withoutOutOfRangeTimes(*m.Extra, &changes)
		if m.Extra.AvatarID, err = w.addMessageAvatar(location, m.Avatar); err != nil {
			return err
		}
	}
	w.indexFiles(&m)
	entry := spooled{Location: Printable(location), Changes: changes, Message: &m}
	w.spool(entry, importdb.SpooledMessage{
		ID: protocol.MessageID(w.idOf("message", m.Key)), Place: place, SentAt: at, Position: m.Order})
	return nil
}

func (w *recordWriter) addPin(location string, p Pin) {
	p.At = timeOrZeroIfImpossible(p.At, w.now)
	w.spool(spooled{Location: Printable(location), Pin: &p},
		importdb.SpooledMessage{ID: protocol.MessageID(w.idOf("pin", p.Message)), Place: pinChannel})
}

// nearestPossibleTime limits t to the period from 1980 until now.
func nearestPossibleTime(t time.Time, now protocol.Instant) protocol.Instant {
	if t.Year() > 9999 { // could overflow an Instant
		return now
	}
	return min(max(protocol.InstantOf(t), earliest), now)
}

// timeOrZeroIfImpossible returns t, or the zero time if t is before 1980 or in the future.
func timeOrZeroIfImpossible(t time.Time, now protocol.Instant) time.Time {
	if t.Year() < 1980 || t.Year() > 9999 /* could overflow an Instant */ || protocol.InstantOf(t) > now {
		return time.Time{}
	}
	return t
}

// withoutOutOfRangeTimes returns a copy of e that keeps only times in the years 1980 to 9999. encoding/json refuses
// later ones. If it removes a time, it appends a note for the report to changes.
func withoutOutOfRangeTimes(e protocol.MessageExtra, changes *[]string) *protocol.MessageExtra {
	keepIfInRange := func(at *protocol.Instant) *protocol.Instant {
		if at != nil && (*at < earliest || at.Time().Year() > 9999) {
			addChange(changes, "a time in an embed or a forwarded message is impossible: left out")
			return nil
		}
		return at
	}
	if e.Forwarded != nil {
		forwarded := *e.Forwarded
		forwarded.SentAt = keepIfInRange(forwarded.SentAt)
		e.Forwarded = &forwarded
	}
	e.Embeds = slices.Clone(e.Embeds)
	for i := range e.Embeds {
		e.Embeds[i].Time = keepIfInRange(e.Embeds[i].Time)
	}
	return &e
}

// spool queues an entry, which w later writes to the spool. m has the fields by which the database sorts the entries.
func (w *recordWriter) spool(entry spooled, m importdb.SpooledMessage) {
	data, err := json.Marshal(entry)
	if err != nil {
		panic(err) // cannot happen: json refuses only times after the year 9999, which were changed
	}
	m.Data = data
	w.messages = append(w.messages, m)
	w.pendingCount++
	w.pendingBytes += len(m.Data)
}

// storeMessages returns the function Step.Run that stores the messages of the spool in the order of their times.
func storeMessages(source Source) func(ctx context.Context, s *Store) error {
	return func(ctx context.Context, s *Store) error {
		if s.IsDryRun() { // it has no spool
			return nil
		}
		w, err := newRecordWriter(ctx, s, source)
		if err != nil {
			return err
		}
		if w.emojiNames, err = s.Import.EmojiNames(ctx); err != nil {
			return err
		}
		total, err := s.Import.CountSpooled(ctx)
		if err != nil {
			return err
		}
		last, done := importdb.SpooledMessage{}, int64(0)
		for {
			list, err := s.Import.Spooled(ctx, last, batchMessages)
			if err != nil || len(list) == 0 {
				return err
			}
			if err := w.reloadUsers(); err != nil {
				return err
			}
			if err := w.storeBatch(list); err != nil {
				return err
			}
			last = list[len(list)-1]
			done += int64(len(list))
			s.Progress(s.size * done / max(total, done))
		}
	}
}

// storeBatch stores messages with everything that belongs to them, and deletes them from the spool, in one transaction.
func (w *recordWriter) storeBatch(list []importdb.SpooledMessage) error {
	var messages []*MessageRow
	var records []*Message // one for each of messages
	var pins []importdb.Pin
	defer func() { w.updates = nil }()
	pinRows := Rows{} // only for the report, so it has no Table
	files, attachments, altTexts := Rows{Table: importdb.Files}, Rows{Table: importdb.Attachments}, Rows{Table: importdb.AltTexts}
	previewImages, reactions := Rows{Table: importdb.PreviewImages}, Rows{Table: importdb.Reactions}
	entries, err := w.decodeBatch(list)
	if err != nil {
		return err
	}
	for i, spoolRow := range list {
		entry := entries[i]
		if p := entry.Pin; p != nil {
			pin := importdb.Pin{Message: protocol.MessageID(w.idOf("message", p.Message)), At: instantOrZero(p.At)}
			if p.User != "" {
				pin.By = w.userOf(p.User) // the placeholder, or the account that has claimed it
			}
			pins = append(pins, pin)
			pinRows.Rows = append(pinRows.Rows, &Row{Location: entry.Location, Kind: KindPin})
			continue
		}
		if w.postponed[entry.Message.Channel] {
			w.LeaveOut(entry.Location, KindMessage, importdb.ReasonNoChannel)
			w.postpone(entry.Message)
			continue
		}
		if w.erased[w.userOf(entry.Message.Author)] {
			w.LeaveOut(entry.Location, KindMessage, importdb.ReasonErased)
			if entry.Message = entry.Message.standIn(); entry.Message == nil {
				continue
			}
		}
		if m := entry.Message; m.Extra != nil && m.Extra.Poll != nil {
			w.queueUpdate(w.pollOf(spoolRow.ID, m))
		}
		w.postponeReactions(entry, spoolRow.ID)
		if err := w.addPreviewImages(&entry, spoolRow, &previewImages); err != nil {
			return err
		}
		if err := w.addFiles(&entry, spoolRow, &files, &attachments, &altTexts); err != nil {
			return err
		}
		messages = append(messages, w.convertMessage(entry, spoolRow))
		records = append(records, entry.Message)
		reactions.Rows = append(reactions.Rows, w.reactionRows(entry, spoolRow)...)
	}
	afterMessages := func(tx pgx.Tx) error {
		for _, rows := range []Rows{files, attachments, altTexts, previewImages, reactions} {
			if err := w.InsertIn(w.ctx, tx, rows); err != nil {
				return err
			}
		}
		for i, m := range messages {
			if w.remote != nil && m.Reason == importdb.ReasonNoChannel {
				w.postpone(records[i])
			}
		}
		for _, u := range w.updates {
			if err := u.Store(w.ctx, tx); err != nil {
				return err
			}
		}
		pinned, err := w.Import.PinMessages(w.ctx, tx, pins)
		if err != nil {
			return err
		}
		setPinOutcomes(pinRows.Rows, pins, pinned)
		return w.Import.Unspool(w.ctx, tx, list)
	}
	if w.IsDryRun() {
		w.predictPins(pinRows.Rows, pins)
	}
	return w.InsertMessages(w.ctx, messages, afterMessages, files, attachments, previewImages, reactions, pinRows)
}

// standIn returns an empty message that keeps the thread below m together, or nil if m has none.
func (m *Message) standIn() *Message {
	if m.Extra == nil || m.Extra.Thread == nil {
		return nil
	}
	extra := &protocol.MessageExtra{Thread: &protocol.NamedThread{Emptied: true, Locked: m.Extra.Thread.Locked}}
	return &Message{Key: m.Key, Channel: m.Channel, Conversation: m.Conversation, Extra: extra, IsStandIn: true}
}

func (w *recordWriter) pollOf(id protocol.MessageID, m *Message) importdb.Poll {
	poll := importdb.Poll{Message: id, EndsAt: m.Extra.Poll.EndsAt}
	for _, v := range m.Votes {
		poll.Voters, poll.Answers = append(poll.Voters, w.userOf(v.User)), append(poll.Answers, v.Answer)
	}
	return poll
}

func (w *recordWriter) decodeBatch(list []importdb.SpooledMessage) (entries []spooled, err error) {
	entries = make([]spooled, len(list))
	for i := range list {
		if entries[i], err = decodeSpooled(list[i].Data); err != nil {
			return nil, err
		}
		if err := w.resolveLinkedFiles(&entries[i]); err != nil {
			return nil, err
		}
	}
	if err := w.redirectLinks(entries); err != nil {
		return nil, err
	}
	return entries, w.prefetchFilesOf(entries)
}

const reasonOldPin = "this import has not added its message"

// setPinOutcomes sets the outcome of each pin for the report. rows[i] belongs to pins[i], and pinned lists the messages
// that were really pinned. An import pins only messages that it has added itself, because users may have unpinned a
// message of an earlier import.
func setPinOutcomes(rows []*Row, pins []importdb.Pin, pinned []protocol.MessageID) {
	for i, r := range rows {
		r.Outcome, r.Reason = importdb.Added, ""
		if !slices.Contains(pinned, pins[i].Message) {
			r.Outcome, r.Reason = importdb.Refused, reasonOldPin
		}
	}
}

func instantOrZero(t time.Time) protocol.Instant {
	if t.IsZero() {
		return 0
	}
	return protocol.InstantOf(t)
}

// convertMessage converts a message of the spool. spoolRow is the row from which entry was decoded.
func (w *recordWriter) convertMessage(entry spooled, spoolRow importdb.SpooledMessage) *MessageRow {
	exported := entry.Message
	m := &MessageRow{Location: entry.Location}
	m.ID, m.SentAt, m.Changes = spoolRow.ID, spoolRow.SentAt, entry.Changes
	if exported.Channel != "" {
		m.ChannelID = new(protocol.ChannelID(spoolRow.Place))
	} else {
		m.DirectMessageGroupID = new(protocol.GroupID(spoolRow.Place))
	}
	if exported.Author != "" {
		m.AuthorID = new(w.userOf(exported.Author))
	}
	if exported.Thread != "" && exported.Thread != exported.Key { // the first message of a thread is no reply
		m.ParentMessageID = new(protocol.MessageID(w.idOf("message", exported.Thread)))
	}
	if exported.ReplyTo != "" {
		m.ReplyToID = new(protocol.MessageID(w.idOf("message", exported.ReplyTo)))
	}
	m.IsStandIn = exported.IsStandIn
	m.EditedAt = instantOrZero(exported.EditedAt).Ptr()
	m.Spans = w.convertText(m, exported.Text)
	if exported.Extra != nil {
		m.Extra = rules.FitExtra(*exported.Extra) // nil if nothing remains; sources report the loss with markup.FitExtra
	}
	if m.Extra != nil {
		m.Spans = rules.AddFallback(m.ID, m.Spans, m.Extra) // appends a description of Extra for older clients
	}
	m.SearchText = rules.SearchText(m.Spans)
	return m
}

// convertText converts the text of the message m, and merges adjacent plain spans. The last span that protocol.MaxSpans
// allows takes all the remaining text, with mentions as plain text.
func (w *recordWriter) convertText(m *MessageRow, list []Span) []protocol.Span {
	spans := []protocol.Span{}
	remaining := maxText // characters that still fit
	isShortened := false
	for _, exported := range list {
		text := storableText(exported.Text)
		if text != exported.Text {
			addChange(&m.Changes, "its text has characters that cannot be stored: removed")
		}
		if n := utf8.RuneCountInString(text); n > remaining {
			text, isShortened = string([]rune(text)[:remaining]), true
		}
		remaining -= utf8.RuneCountInString(text)
		s := protocol.Span{Type: protocol.SpanPlaintext, Text: &text}
		if mentionFits := len(spans) < protocol.MaxSpans-1; mentionFits {
			w.setMention(&s, exported)
		} else if isMention := exported != (Span{Text: exported.Text}); isMention {
			addChange(&m.Changes, "it has too many mentions and emoji: the last ones are plain text")
		}
		last := len(spans) - 1
		followsPlainText := last >= 0 && spans[last].Type == protocol.SpanPlaintext
		if followsPlainText && s.Type == protocol.SpanPlaintext {
			*spans[last].Text += text
			continue
		}
		s.ID, s.MessageID, s.Position = protocol.NewRandomID[protocol.AnyID](), m.ID, len(spans)
		spans = append(spans, s)
	}
	if isShortened {
		m.Changes = append(m.Changes, "its text is too long: shortened")
	}
	return spans
}

// setMention sets what a span mentions, or its custom emoji, if it has either.
func (w *recordWriter) setMention(s *protocol.Span, exported Span) {
	switch emoji, emojiName := w.findEmoji(exported.Emoji); {
	case emojiName != "":
		s.Type, s.EmojiID, s.Text = protocol.SpanEmoji, &emoji, new(":"+emojiName+":")
	case exported.User != "":
		s.Type, s.UserID = protocol.SpanUser, new(w.userOf(exported.User))
	case exported.Channel != "": // clients expect a channel mention as SpanCommunity, with its id in CommunityID
		s.Type, s.CommunityID = protocol.SpanCommunity, new(w.idOf("channel", exported.Channel))
	case exported.Group != "":
		s.Type, s.AliasID = protocol.SpanAlias, new(w.idOf("alias_group", exported.Group))
	case exported.Role != "":
		s.Type, s.RoleID = protocol.SpanRole, new(protocol.RoleID(w.idOf("role", exported.Role)))
	case exported.Here:
		s.Type, s.SpecialKind = protocol.SpanSpecial, new(protocol.SpecialHere)
	case exported.Everyone:
		s.Type, s.SpecialKind = protocol.SpanSpecial, new(protocol.SpecialChannel)
	}
}

// reactionRows returns the rows of the reactions to a message.
func (w *recordWriter) reactionRows(entry spooled, spoolRow importdb.SpooledMessage) []*Row {
	var rows []*Row
	for _, exported := range entry.Message.Reactions {
		if utf8.RuneCountInString(exported.Emoji) > maxEmoji || rules.CheckEmoji(exported.Emoji) != nil {
			w.LeaveOut(entry.Location, KindReaction, "its emoji is not valid")
			continue
		}
		if w.erased[w.userOf(exported.User)] {
			w.LeaveOut(entry.Location, KindReaction, importdb.ReasonErased)
			continue
		}
		at := cmp.Or(instantOrZero(exported.At), spoolRow.SentAt)
		r := &Row{Location: entry.Location, Kind: KindReaction}
		id := w.idOf("message_reaction", entry.Message.Key, exported.User, Key(exported.Emoji))
		userID := w.optionalID("app_user", exported.User) // nil if the export names no user
		emoji := exported.Emoji                           // the id depends only on this name, so that it stays the same when the emoji gets its image
		if custom, name := w.findEmoji(exported.Custom); name != "" {
			emoji = protocol.CustomReaction(protocol.EmojiID(custom))
		}
		// The columns are id, message_id, emoji, user_id and created_at.
		r.Values = []*string{new(id.String()), new(spoolRow.ID.String()), &emoji, userID, new(at.String())}
		rows = append(rows, r)
	}
	return rows
}
