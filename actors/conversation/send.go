package conversation

import (
	"context"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Every new message takes the same path:
//
//	sendMessage, sendReply   turn the request into a draft
//	sendDraft                waits for earlier messages of the author, and loads the files
//	loadParentAndAccept      loads the first message of the thread, if the draft is a reply
//	acceptDraft              checks the draft; a repeated request gets the message that was already sent
//	addMessage               gives the message the next seq, and returns its event and its rows
//
// If Postgres refuses the rows, withdrawMessage removes the message again.

var (
	errNotOnePlace = protocol.BadRequest(protocol.ReasonMessageTargetInvalid, "Either channelId or directMessageGroupId is required, not both")
	errBadNonce    = protocol.Invalid([]protocol.FieldError{{Field: "nonce", Rule: "isText", Message: "nonce must not contain NUL or invalid characters"}})
)

func newMessageID() protocol.MessageID { return protocol.NewID[protocol.MessageID]() }
func newRowID() protocol.AnyID         { return protocol.NewID[protocol.AnyID]() }

// draft is a message that its author wants to send.
type draft struct {
	id             protocol.MessageID // chosen by the caller's node, which repeats the request with the same id
	nonce          string             // chosen by the client, may be empty
	parent         protocol.MessageID // zero unless it is a thread reply
	spans          []protocol.SpanInput
	files          []protocol.FileID
	pendingUploads int             // files that will be attached later
	needs          protocol.Action // permission that the author must have
	automatic      bool            // the server posts it for the author: it notifies nobody, and does not count as read by the author
}

// sendMessage sends a message that is not a thread reply.
func (s *State) sendMessage(t turn.Turn, req protocol.SendMessage) (turn.Outcome, error) {
	if (req.ChannelID == nil) == (req.DirectMessageGroupID == nil) {
		return turn.Outcome{}, errNotOnePlace
	}
	return s.sendDraft(t, &draft{
		id: req.ID, nonce: req.Nonce, spans: req.Spans, files: req.Attachments, pendingUploads: protocol.ValueOr(req.PendingAttachments, 0),
		needs: protocol.MessageSend.Permission, // MessageSend is the operation of this request
	})
}

// sendDraft reads the rows of a draft's files from Postgres, and then accepts the draft. Later drafts of the same author
// wait for that read, so that an author's messages keep their order, in the conversation and in each thread.
func (s *State) sendDraft(t turn.Turn, draft *draft) (turn.Outcome, error) {
	author := t.Caller.UserID
	earlierDraftWaits := s.queues[queueKey{author: author}] != nil // each author has a queue of drafts that wait for files
	if len(draft.files) == 0 && !earlierDraftWaits {
		return s.loadParentAndAccept(t, draft, nil /* no files */)
	}
	var files loadedFiles
	return s.loadThenRun(loadJob{
		queue: queueKey{author: author}, caller: t.Caller, needs: draft.needs,
		isLoaded: func() bool { return len(draft.files) == 0 }, // a draft without files only waits for earlier drafts
		load: func(ctx context.Context) (err error) {
			files, err = s.storage.files(ctx, draft.files, author)
			return err
		},
		run: func(t turn.Turn) (turn.Outcome, error) { return s.loadParentAndAccept(t, draft, files) },
	}), nil
}

func (s *State) loadParentAndAccept(t turn.Turn, draft *draft, files loadedFiles) (turn.Outcome, error) {
	if draft.parent.IsZero() {
		return s.acceptDraft(t, draft, nil /* no parent */, files)
	}
	return s.withMessage(t, draft.parent, draft.needs, func(t turn.Turn, parent *entry) (turn.Outcome, error) {
		return s.acceptDraft(t, draft, parent, files)
	})
}

// acceptDraft checks a draft and adds it as a message. Clients rely on the order of the checks: first the content, then
// whether a moderator has forbidden the author to write (a timeout), then slow mode. parent is nil if there is none.
func (s *State) acceptDraft(t turn.Turn, draft *draft, parent *entry, files loadedFiles) (turn.Outcome, error) {
	if sentID, isRepeat := s.recentSends.find(t.Caller.UserID, draft.id, draft.nonce, t.Now); isRepeat {
		return s.replyToRepeat(sentID), nil
	}
	if !rules.Storable(draft.nonce) {
		return turn.Outcome{}, errBadNonce
	}
	spans, err := draft.newSpans()
	if err != nil {
		return turn.Outcome{}, err
	}
	if draft.parent.IsZero() {
		err = s.CheckSend(t)
	} else {
		err = s.checkReply(t, parent)
	}
	if err != nil {
		return turn.Outcome{}, err
	}
	attachments, err := files.attachments(draft.files)
	if err != nil {
		return turn.Outcome{}, err
	}
	m := &protocol.Message{
		ID: draft.id, ChannelID: s.channel, DirectMessageGroupID: s.group, AuthorID: new(t.Caller.UserID), SentAt: t.Now,
		SearchText: rules.SearchText(spans), Spans: spans, Reactions: []protocol.Reaction{}, Attachments: attachments,
		PendingAttachments: new(draft.pendingUploads), Nonce: draft.nonce,
	}
	out := s.addMessage(t, m, parent)
	if draft.automatic {
		return out, nil
	}
	if row := s.noticeFilter.row(m); row != nil {
		s.notified.add(m)
		out.Rows = append(out.Rows, row)
		out.OnStored = s.storage.wakeNotice // wakes package notice, which creates the notifications
	}
	if parent == nil { // the author has read everything up to m; the author of a reply may have read only the thread
		s.addReceipt(m, &out)
	}
	return out, nil
}

func (d *draft) newSpans() (spans []protocol.Span, err error) {
	if isReply := !d.parent.IsZero(); isReply && len(d.spans) == 0 {
		spans = []protocol.Span{} // existing clients may send a reply without spans, which NewSpans would refuse
	} else if spans, err = rules.NewSpans(d.id, d.spans); err != nil {
		return nil, err
	}
	return spans, rules.CheckNotEmpty(spans, len(d.files)+d.pendingUploads)
}

// replyToRepeat answers a repeated request with the message that the first request created. It queues the row again, so
// that the reply waits until the message is stored, and fails if another activation owns the conversation now.
func (s *State) replyToRepeat(id protocol.MessageID) turn.Outcome {
	if e := s.byID[id]; e != nil {
		return turn.Outcome{Reply: e.msg, Rows: []persistence.Row{&persistence.MessageRow{Message: e.msg}}}
	}
	return s.messageGrant(id) // the message is not in memory, so the caller's node reads it from Postgres
}

func (s *State) addMessage(t turn.Turn, message *protocol.Message, parent *entry) turn.Outcome {
	s.lastSeq++
	message.Seq = s.lastSeq
	if parent != nil {
		message.ParentMessageID = &parent.msg.ID
	}
	e := &entry{msg: message}
	s.addEntry(e)
	s.recentSends.add(sentMessage{id: message.ID, author: *message.AuthorID, nonce: message.Nonce, at: message.SentAt})

	out := turn.Outcome{
		Reply: message, Rows: []persistence.Row{&persistence.MessageRow{Message: message}},
		OnRefused: func(t turn.Turn, _ error) turn.Outcome { return s.withdrawMessage(t, message) },
	}
	for i, a := range message.Attachments {
		out.Rows = append(out.Rows, &persistence.AttachedRow{ID: newRowID(), Message: message.ID, File: a.ID, Position: i})
	}
	if parent != nil {
		s.addReply(t, e, parent, &out)
	} else {
		s.lastSent.Add(*message.AuthorID, message.SentAt) // for slow mode
		event := s.toStream(t, s.newMessageEvent().WithEncoded(e.payload()))
		out.Events = []protocol.Event{asNewMessage(t, e, event)}
	}
	return out
}

// asNewMessage sets the fields by which relays recognize events of new messages and thread replies.
func asNewMessage(t turn.Turn, e *entry, event protocol.Event) protocol.Event {
	event.Seq, event.Message = e.msg.Seq, e.msg.ID
	event.AuthorSocket = t.Caller.Conn // this socket receives the event together with the reply to its request
	return event
}

// withdrawMessage makes the clients remove a message that Postgres has refused. Other parts of the state may be wrong,
// too, such as reply counts, so the activation stops. The next one loads what is stored.
func (s *State) withdrawMessage(t turn.Turn, m *protocol.Message) turn.Outcome {
	if e := s.byID[m.ID]; e != nil {
		s.removeWithReplies(e)
	}
	return turn.Outcome{Events: s.deletionEvents(t, m), Stop: true}
}

// CheckSend returns an error if the caller may not send a message or post a clip now, for example because of slow mode.
func (s *State) CheckSend(t turn.Turn) error {
	user := t.Caller.UserID
	last, _ := s.lastSent.Peek(user) // when the user last sent a message; 0: unknown
	if last > t.Now {                // the clock was ahead then, so the real time is unknown; the user waits from now on
		last = t.Now
		s.lastSent.Add(user, last)
	}
	return s.rules.CheckSend(t, last)
}
