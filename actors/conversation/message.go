package conversation

import (
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var errNoMessage = protocol.NotFound(protocol.ReasonMessageNotFound, "Message not found")

// hideNotFound returns the error for a missing message in operations on threads and reactions. Only instance owners get
// notFound. Everybody else gets "forbidden", so they cannot distinguish a missing message from one that they may not read.
func hideNotFound(c protocol.Caller, notFound error) error {
	if c.Owner {
		return notFound
	}
	return protocol.ErrForbidden
}

// getMessage replies with a message from memory, or with a grant to read it from Postgres.
func (s *State) getMessage(_ turn.Turn, req protocol.GetMessage) (turn.Outcome, error) {
	if e := s.byID[req.ID]; e != nil {
		return turn.Outcome{Reply: e.msg}, nil
	}
	return s.messageGrant(req.ID), nil
}

// messageGrant lets the node of the caller read a message from Postgres, after all queued rows are stored.
func (s *State) messageGrant(id protocol.MessageID) turn.Outcome {
	return turn.Outcome{Reply: &protocol.MessageNotInMemory{ID: id, In: s.place}, ReplyWhenStored: true}
}

// editMessage changes the text or the attachments of the caller's own message.
func (s *State) editMessage(t turn.Turn, req protocol.EditMessage) (turn.Outcome, error) {
	fileIDs := protocol.ValueOr(req.Attachments, nil)
	emoji := s.newEmojiCheck(emojiOfSpans(protocol.ValueOr(req.Spans, nil))...)
	return s.withMessageAndEmoji(t, req.ID, fileIDs, &emoji, protocol.MessageEdit.Permission,
		func(t turn.Turn, e *entry, files loadedFiles) (turn.Outcome, error) {
			return s.withCount(t, e, protocol.MessageEdit.Permission, func(t turn.Turn, e *entry, c *count) (turn.Outcome, error) {
				return s.edit(t, e, req, files, &emoji, c)
			})
		})
}

// edit does the work of editMessage after the message and any new attachments are loaded.
func (s *State) edit(t turn.Turn, e *entry, req protocol.EditMessage, files loadedFiles, emoji *emojiCheck,
	c *count) (turn.Outcome, error) {
	err := s.checkOwnMessage(t, &protocol.MessageEdit.Operation, e)
	if err == nil {
		err = s.checkMaySendRich(t.Caller, req.Rich)
	}
	if err != nil {
		return turn.Outcome{}, err
	}
	edited := *e.msg
	var spans []protocol.Span // nil: the text stays
	if req.Spans != nil {
		if spans, err = rules.NewSpans(edited.ID, *req.Spans); err != nil {
			return turn.Outcome{}, err
		}
		s.dropForbiddenMentions(t.Caller, spans)
		emoji.dropUnknown(spans)
	}
	var rows, attachmentRows []persistence.Row
	if req.Attachments != nil {
		attachmentRows, err = replaceAttachments(t, &edited, *req.Attachments, files)
		if err == nil && slices.ContainsFunc(edited.Attachments, func(a protocol.Attachment) bool { return !hasFile(e.msg, a.ID) }) {
			err = s.rules.CheckAttach(t.Caller)
		}
		if err != nil {
			return turn.Outcome{}, err
		}
	}
	if t.Caller.IsProgram() {
		rows, err = editRich(t, &edited, spans, &req)
	} else {
		rows, err = editText(t, &edited, spans)
	}
	if err != nil {
		return turn.Outcome{}, err
	}
	named, earlier := e.namedByEdit(t, &edited)
	c.message = &edited
	c.earlier = e.msg
	c.pings = len(named) > 0
	var content automod.Content
	if len(named) > 0 {
		content.AlsoMentioned = earlier
	}
	actions, err := s.screenEdit(t, &req, content, c)
	if err != nil {
		return turn.RefuseAfter(actions, err)
	}
	rows = append(rows, attachmentRows...)
	if len(rows) > 0 {
		s.replaceMessage(e, &edited, e.reactions)
		e.everNamed = earlier
		e.everNamed = append(e.everNamed, named...)
	}
	out := turn.Outcome{
		Reply: e.msg, Rows: rows, ReplyWhenStored: true, MessagesWhenStored: actions,
		OnStored:  s.storage.wakeNotice, // package notice withdraws notifications for removed mentions
		Events:    s.updateEvents(t, e), // even if the request changes nothing
		OnRefused: func(turn.Turn, error) turn.Outcome { return s.reloadMessage(edited.ID) },
	}
	if len(named) > 0 {
		s.notifyOfEdit(t, e.msg, named, &out)
	}
	if req.Spans != nil || req.Rich != nil {
		s.requestPreviews(t, e.msg, &out)
	}
	return out, nil
}

// namedByEdit returns the users whom an edit notifies, and those whom earlier versions have named.
func (e *entry) namedByEdit(t turn.Turn, edited *protocol.Message) (named, earlier []protocol.UserID) {
	earlier = e.everNamed
	if e.msg.EditedAt == nil {
		earlier = append([]protocol.UserID{}, rules.NamedIn(e.msg)...)
	}
	if earlier == nil { // unknown, so the edit might notify them again
		return nil, nil
	}
	return rules.NamedByEdit(t.Caller, edited, earlier, t.Now), earlier
}

// editText changes the text of a person's message, which already has its new attachments, unless spans is nil. It returns
// the rows that store the change.
func editText(t turn.Turn, m *protocol.Message, spans []protocol.Span) (rows []persistence.Row, err error) {
	if spans != nil {
		spans = rules.KeepFallback(spans, m.Spans, m.Extra) // keeps the text that old clients show for a sticker
		m.Spans, m.SearchText, m.EditedAt = spans, rules.SearchText(spans), t.Now.Ptr()
		rows = append(rows, &persistence.EditRow{ID: m.ID, EditedAt: t.Now, SearchText: m.SearchText, Spans: m.Spans})
		rows = append(rows, setPreviews(m, rules.ExtraAfterEdit(m))...)
	}
	return rows, rules.CheckNotEmpty(m.Spans, len(m.Attachments)+protocol.ValueOr(m.PendingAttachments, 0))
}

// checkOwnMessage returns an error unless the message exists, and the caller wrote it and may still use op on it.
func (s *State) checkOwnMessage(t turn.Turn, op *protocol.Operation, e *entry) error {
	switch {
	case e == nil || isEmptied(e.msg):
		return errNoMessage
	case !rules.CanEdit(t.Caller.UserID, ownerFor(t.Caller, e.msg)) || isAnnouncement(e.msg):
		return protocol.ErrForbidden
	case isPoll(e.msg):
		return errPollNotEditable
	case e.msg.IsForward():
		return errForwardNotEditable
	}
	if err := s.rules.CheckOperation(t.Caller, op); err != nil {
		return err
	}
	if err := s.checkWritesIn(t, e.msg.ParentMessageID != nil); err != nil {
		return err
	}
	return s.rules.CheckChange(t) // also fails if the caller may not change anything at present, as during a timeout
}

// stopActivation runs when Postgres refuses a deletion. The next activation loads the messages again.
func stopActivation(turn.Turn, error) turn.Outcome { return turn.Outcome{Stop: true} }

// keepSeqRow returns the row that accompanies every deletion. It keeps the next activation from reusing s.lastSeq: if
// Postgres has no message with that seq any more, it stores an empty message that is marked as deleted.
func (s *State) keepSeqRow(t turn.Turn) persistence.Row {
	return &persistence.KeepSeqRow{ID: newMessageID(), In: s.place, Seq: s.lastSeq, At: t.Now}
}

// permanently takes the place of the time of a moderator's removal if a message leaves no record in Postgres.
const permanently protocol.Instant = 0

// removeWithReplies removes a message and its replies from memory. For a reply, it decrements the parent's reply count.
// removedAt is when a moderator has removed the message, or the constant permanently.
func (s *State) removeWithReplies(e *entry, removedAt protocol.Instant) {
	id := e.msg.ID
	s.removeEntry(id)
	s.deleteQuotes(id, removedAt)
	s.removePolls(id)
	if requestsWaitForPostgres := len(s.queues) > 0; requestsWaitForPostgres {
		s.deletedDuringLoad[id] = struct{}{} // so that a running load from Postgres does not bring the message back
	}
	for _, other := range slices.Clone(s.notRecent) { // notRecent includes all thread replies that are in memory
		if parent := other.msg.ParentMessageID; parent != nil && *parent == id {
			s.removeEntry(other.msg.ID)
		}
	}
	if e.msg.ParentMessageID == nil {
		return
	}
	if parent := s.byID[*e.msg.ParentMessageID]; parent != nil && parent.msg.ReplyCount > 0 {
		m := *parent.msg
		m.ReplyCount--
		s.replaceMessage(parent, &m, parent.reactions)
	}
}

// updateEvents returns the events about a changed message. recordEvent also keeps them for clients that reconnect.
func (s *State) updateEvents(t turn.Turn, e *entry) []protocol.Event {
	return append(s.updateEventsForAll(t, e), s.messageChangedEvents(e, false /* pinChanged */)...)
}

// updateEventsForAll is updateEvents without the event for bots.
func (s *State) updateEventsForAll(t turn.Turn, e *entry) []protocol.Event {
	events := []protocol.Event{s.recordEvent(t, protocol.EventUpdateMessage.WithEncoded(e.payload()))}
	if e.msg.ParentMessageID != nil { // for clients that show the thread
		events = append(events, s.recordEvent(t, protocol.EventUpdateThreadReply.WithEncoded(replyPayload(e))))
	}
	return events
}

func (s *State) messageDeletedEvent(t turn.Turn, id protocol.MessageID, lastSeq *int64) protocol.Event {
	return s.recordEvent(t, protocol.EventDeleteMessage.With(protocol.MessageDeleted{
		MessageID: id, ChannelID: s.channel, DirectMessageGroupID: s.group, LastSeq: lastSeq,
	}))
}

// lastSeqWithout returns the value for protocol.LastMessageDeleted, or nil if a removed message was not the last of a channel.
func (s *State) lastSeqWithout(removed *protocol.Message) *int64 {
	remaining := s.recent.list
	switch {
	case s.channel == nil || removed.ParentMessageID != nil || s.recent.indexAfter(removed.Seq) < len(remaining):
		return nil
	case len(remaining) > 0:
		return new(remaining[len(remaining)-1].msg.Seq)
	case s.recent.evictedSeq > 0: // only Postgres knows
		return new(int64(-1))
	default:
		return new(int64(0))
	}
}

// deletionEvents returns the events about one deleted message.
func (s *State) deletionEvents(t turn.Turn, m *protocol.Message) []protocol.Event {
	return append(s.deletionEventsForAll(t, m), s.messagesDeletedEvents(m)...)
}

// deletionEventsForAll is deletionEvents without the event for bots. If the message was pinned or may have had a pinned
// reply, the first event is messageUnpinned, which makes clients fetch the list of pins again. Groups lack that event.
func (s *State) deletionEventsForAll(t turn.Turn, m *protocol.Message) []protocol.Event {
	var events []protocol.Event
	if mayHavePinnedReply := m.ReplyCount > 0; s.channel != nil && (m.Pinned || mayHavePinnedReply) {
		var by protocol.UserID // members must not learn which moderator deletes a message
		if m.AuthorID != nil && *m.AuthorID == t.Caller.UserID {
			by = t.Caller.UserID
		}
		events = append(events, s.messageUnpinnedEvent(t, m.ID, by))
	}
	events = append(events, s.messageDeletedEvent(t, m.ID, s.lastSeqWithout(m)))
	if m.ParentMessageID == nil {
		return events
	}
	events = append(events, s.recordEvent(t, protocol.EventDeleteThreadReply.With(protocol.ThreadReplyDeleted{
		ReplyID: m.ID, ParentMessageID: *m.ParentMessageID,
	})))
	if parent := s.byID[*m.ParentMessageID]; parent != nil {
		events = append(events, s.replyCountEvent(t, parent.msg))
	}
	return events
}
