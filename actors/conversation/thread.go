package conversation

import (
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errNoParent   = protocol.NotFound(protocol.ReasonMessageNotFound, "Parent message not found")
	errNested     = protocol.BadRequest(protocol.ReasonNestedThread, "Cannot create nested threads")
	errEmptyReply = protocol.Invalid([]protocol.FieldError{{Field: "spans", Rule: "arrayMinLength", Message: "At least one span or attachment is required"}})
)

func (s *State) sendReply(t turn.Turn, req protocol.SendThreadReply) (turn.Outcome, error) {
	draft := &draft{
		id: req.ID, nonce: req.Nonce, isDelayed: req.Delayed, isSilent: req.Silent,
		parent: req.ParentMessageID, spans: req.Spans, files: req.Attachments,
		pendingUploads: protocol.ValueOr(req.PendingAttachments, 0), needs: protocol.ThreadReply.Permission,
		reply: newInlineReply(req.ReplyToID, req.SilentReply), rich: req.Rich, stickers: req.StickerIDs,
	}
	if len(draft.spans)+len(draft.files)+len(draft.stickers)+draft.pendingUploads == 0 && draft.rich == nil {
		return turn.Outcome{}, errEmptyReply
	}
	return s.sendDraft(t, draft)
}

// checkReply returns an error if the caller may not reply to a message, apart from the permission and slow mode.
func (s *State) checkReply(t turn.Turn, parent *entry) error {
	switch {
	case parent == nil:
		return hideNotFound(t.Caller, errNoParent) // only instance owners get errNoParent; all others get "forbidden"
	case parent.msg.ParentMessageID != nil:
		return errNested
	}
	if err := rules.CheckUnlocked(parent.msg, s.rules.ActionsOf(t.Caller)); err != nil {
		return err
	}
	return s.rules.CheckChange(t) // fails if the caller may not write now, for example during a timeout
}

// checkWritesIn refuses a caller who may write only outside of threads, or only in them, in the other place. The channel
// lets both use the operations that serve either. It also decides about a caller who may do neither, so after a load, call
// Rules.CheckOperation first.
func (s *State) checkWritesIn(t turn.Turn, isThread bool) error {
	needed, other := protocol.ActionCreateMessage, protocol.ActionReplyInThreads
	if isThread {
		needed, other = other, needed
	}
	if !s.rules.ActionsOf(t.Caller).Has(other) {
		return nil
	}
	return s.rules.CheckStillAllowed(t.Caller, needed)
}

// addReply updates the parent's reply count in memory, and adds the events and subscriptions of the new reply to out.
func (s *State) addReply(t turn.Turn, reply, parent *entry, out *turn.Outcome) {
	isFirst := parent.msg.LastReplyAt == nil // not ReplyCount == 0, which is also true after all replies were deleted
	if thread := protocol.ValueOr(parent.msg.Thread(), protocol.NamedThread{}); thread.UntilReply && !isAnnouncement(reply.msg) {
		thread.Solved, thread.UntilReply = false, false
		reopened := s.setThread(t, parent, rules.WithThread(*parent.msg, thread))
		out.Rows, out.Events = append(out.Rows, reopened.Rows...), reopened.Events
	}
	updated := *parent.msg
	updated.ReplyCount++
	updated.LastReplyAt = reply.msg.SentAt.Ptr()
	s.replaceMessage(parent, &updated, parent.reactions) // sets parent.msg
	if !isAnnouncement(reply.msg) {
		out.Rows = append(out.Rows, subscriptionRows(parent.msg, reply.msg, isFirst)...)
	}
	replyEvent := s.recordEvent(t, protocol.EventNewThreadReply.WithEncoded(replyPayload(reply))) // recorded for clients that reconnect
	replyEvent = s.asNewMessage(t, reply, replyEvent)                                             // adds the seq and id, which relays need
	out.Events = append(out.Events, replyEvent, s.replyCountEvent(t, parent.msg))
	if isFirst && parent.msg.Thread() == nil {
		out.Events = append(s.threadChangedEvents(parent, true /* created */), out.Events...)
	}
}

// subscriptionRows returns the rows that subscribe the author of a reply to the thread. The first reply also subscribes
// the author of the parent, unless that user has unsubscribed.
func subscriptionRows(parent, reply *protocol.Message, isFirst bool) []persistence.Row {
	var rows []persistence.Row
	if reply.AuthorID != nil { // no webhook
		rows = append(rows, &persistence.SubscribedRow{ID: newRowID(), User: *reply.AuthorID, Parent: parent.ID, At: reply.SentAt})
	}
	if isFirst && parent.AuthorID != nil && *parent.AuthorID != *senderOf(reply) {
		rows = append(rows, &persistence.SubscribedRow{
			ID: newRowID(), User: *parent.AuthorID, Parent: parent.ID, At: reply.SentAt, UnlessUnfollowed: true,
		})
	}
	return rows
}

// replyPayload returns the payload of the events newThreadReply and updateThreadReply.
func replyPayload(e *entry) []byte {
	parent := e.msg.ParentMessageID.String()
	return slices.Concat([]byte(`{"reply":`), e.encoded(), []byte(`,"parentMessageId":"`), []byte(parent), []byte(`"}`))
}

func (s *State) replyCountEvent(t turn.Turn, parent *protocol.Message) protocol.Event {
	return s.recordEvent(t, protocol.EventThreadReplyCountUpdated.With(protocol.ThreadReplyCount{
		ParentMessageID: parent.ID, ReplyCount: parent.ReplyCount, LastReplyAt: parent.LastReplyAt,
		ChannelID: s.channel, DirectMessageGroupID: s.group,
	}))
}

// withMessageAndParent is like withMessage, but also loads the parent of a thread reply, whose reply count will change.
func (s *State) withMessageAndParent(
	t turn.Turn, id protocol.MessageID, needs protocol.Action, run messageHandler,
) (turn.Outcome, error) {
	return s.withMessage(t, id, needs, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		hasNoParent := e == nil || e.msg.ParentMessageID == nil
		if hasNoParent || s.availableEntry(*e.msg.ParentMessageID) != nil { // the parent is in memory; no request waits for it
			return run(t, e)
		}
		return s.withMessage(t, *e.msg.ParentMessageID, needs, func(t turn.Turn, _ *entry) (turn.Outcome, error) {
			if s.byID[id] == nil { // the reply was deleted or evicted while its parent was loading: start over
				return s.withMessageAndParent(t, id, needs, run)
			}
			return run(t, s.byID[id])
		})
	})
}

// listReplies returns a grant to read a page of a thread from Postgres. By default the oldest replies come first.
func (s *State) listReplies(t turn.Turn, req protocol.ListReplies) (turn.Outcome, error) {
	return s.withMessage(t, req.ParentMessageID, protocol.ThreadList.Permission, func(t turn.Turn, parent *entry) (turn.Outcome, error) {
		if parent == nil {
			return turn.Outcome{}, hideNotFound(t.Caller, errNoParent)
		}
		g := s.threadGrant(parent)
		g.Limit = max(1, min(req.Limit, protocol.MaxPage))
		g.Older = req.Direction == "older"
		kind, cursor, id := protocol.ReadToken(s.place, req.ContinuationToken) // the token says where the previous page ended
		switch kind {
		case protocol.TokenNone: // the first page
		case protocol.TokenInvalid: // the page is empty
			g.Empty = true
		case protocol.TokenCursor: // the token contains a seq
			g.Cursor = cursor.Seq
		case protocol.TokenMessage: // the token is a message id
			g.CursorID = id
		}
		return turn.Outcome{Reply: g, ReplyWhenStored: true}, nil
	})
}

// listThreads grants reading the channel's threads from Postgres, once all earlier replies are stored there.
func (s *State) listThreads(t turn.Turn, _ protocol.ListThreads) (turn.Outcome, error) {
	return turn.Outcome{Reply: &protocol.TimedGrant{Now: t.Now}, ReplyWhenStored: true}, nil
}

// getThread returns the number of replies, and a grant to read from Postgres whether the caller is subscribed.
func (s *State) getThread(t turn.Turn, req protocol.GetThread) (turn.Outcome, error) {
	return s.withMessage(t, req.ParentMessageID, protocol.ThreadGet.Permission, func(t turn.Turn, parent *entry) (turn.Outcome, error) {
		if parent == nil {
			return turn.Outcome{}, hideNotFound(t.Caller, errNoMessage)
		}
		return turn.Outcome{Reply: s.threadGrant(parent), ReplyWhenStored: true}, nil
	})
}

func (s *State) threadGrant(parent *entry) *protocol.ThreadGrant {
	return &protocol.ThreadGrant{In: s.place, Parent: parent.msg.ID, ReplyCount: parent.msg.ReplyCount, LastReplyAt: parent.msg.LastReplyAt}
}

// subscribe subscribes the caller to notifications about new replies.
func (s *State) subscribe(t turn.Turn, req protocol.SubscribeThread) (turn.Outcome, error) {
	return s.withMessage(t, req.ParentMessageID, protocol.ThreadSubscribe.Permission, func(t turn.Turn, parent *entry) (turn.Outcome, error) {
		switch {
		case parent == nil:
			return turn.Outcome{}, hideNotFound(t.Caller, errNoParent)
		case parent.msg.ParentMessageID != nil:
			return turn.Outcome{}, errNested
		}
		row := &persistence.SubscribedRow{ID: newRowID(), User: t.Caller.UserID, Parent: parent.msg.ID, At: t.Now}
		return changeSubscription(t, row, protocol.ThreadSubscription{ParentMessageID: row.Parent, IsSubscribed: true}), nil
	})
}

// unsubscribe ends the caller's subscription to a thread. It also succeeds if the caller is not subscribed.
func (s *State) unsubscribe(t turn.Turn, req protocol.UnsubscribeThread) (turn.Outcome, error) {
	row := &persistence.UnsubscribedRow{User: t.Caller.UserID, Parent: req.ParentMessageID}
	return changeSubscription(t, row, protocol.ThreadSubscription{ParentMessageID: row.Parent}), nil
}

// changeSubscription stores the row, and sends the change to the caller's devices.
func changeSubscription(t turn.Turn, row persistence.Row, change protocol.ThreadSubscription) turn.Outcome {
	event := protocol.EventThreadSubscriptionUpdated.With(change).To(protocol.UserTopic(t.Caller.UserID))
	return turn.Outcome{Reply: &protocol.None{}, Rows: []persistence.Row{row}, Events: []protocol.Event{event}}
}
