package conversation

import (
	"context"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Every new message takes the same path:
//
//	sendMessage, sendReply   turn the request into a draft
//	sendDraft                waits for earlier messages of the author, and loads the files and the original of an inline reply
//	loadParentAndAccept      loads the first message of the thread, if the draft is a reply
//	acceptDraft              checks the draft, last with AutoMod; a repeated request gets the message that was already sent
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
	reply          inlineReply
	forwardOf      protocol.MessageID // zero unless it is a forward
	spans          []protocol.SpanInput
	emoji          emojiCheck             // of the spans; set by sendDraft
	repeats        repeatCheck            // likewise
	extra          *protocol.MessageExtra // may be nil
	rich           *protocol.RichContent  // may be nil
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
		reply: newInlineReply(req.ReplyToID, req.SilentReply), rich: req.Rich,
		needs: protocol.MessageSend.Permission, // MessageSend is the operation of this request
	})
}

// sendDraft reads a draft's files and original from Postgres, and then accepts the draft. Later drafts of the same author
// wait for that read, so that an author's messages keep their order, in the conversation and in each thread.
func (s *State) sendDraft(t turn.Turn, draft *draft) (turn.Outcome, error) {
	author := t.Caller.UserID
	draft.emoji = s.newEmojiCheck(emojiOfSpans(draft.spans)...)
	draft.repeats = s.newRepeatCheck(t)
	earlierDraftWaits := s.queues[queueKey{author: author}] != nil // each author has a queue of drafts that wait for files
	if !s.mustLoad(draft) && !earlierDraftWaits {
		return s.loadParentAndAccept(t, draft, nil /* no files */)
	}
	var files loadedFiles
	var original loadedOriginal
	var originalID protocol.MessageID // zero: nothing to read
	if s.mustLoadOriginal(draft.reply) {
		originalID = draft.reply.original
	}
	return s.loadThenRun(loadJob{
		queue: queueKey{author: author}, caller: t.Caller, needs: draft.needs,
		isLoaded: func() bool { return !s.mustLoad(draft) }, // then the draft only waits for earlier drafts
		load: func(ctx context.Context) (err error) {
			if files, err = s.storage.files(ctx, draft.files, author); err == nil {
				original, err = s.storage.original(ctx, originalID)
			}
			if err == nil {
				err = s.storage.checkEmoji(ctx, &draft.emoji)
			}
			if err == nil && draft.repeats.mustAsk() {
				s.storage.countRepeats(ctx, author, draft, files)
			}
			return err
		},
		run: func(t turn.Turn) (turn.Outcome, error) {
			if !originalID.IsZero() {
				s.addOriginal(&draft.reply, original)
			} else if s.mustLoadOriginal(draft.reply) { // it was deleted or evicted while the draft waited: start over
				return s.sendDraft(t, draft)
			}
			return s.loadParentAndAccept(t, draft, files)
		},
	}), nil
}

func (s *State) mustLoad(d *draft) bool {
	return len(d.files) > 0 || s.mustLoadOriginal(d.reply) || d.emoji.mustAsk() || d.repeats.mustAsk()
}

func (s *State) loadParentAndAccept(t turn.Turn, draft *draft, files loadedFiles) (turn.Outcome, error) {
	if draft.parent.IsZero() {
		return s.acceptDraft(t, draft, nil /* no parent */, files)
	}
	return s.withMessage(t, draft.parent, draft.needs, func(t turn.Turn, parent *entry) (turn.Outcome, error) {
		if s.mustLoadOriginal(draft.reply) { // it was deleted or evicted while the parent was loading: start over
			return s.sendDraft(t, draft)
		}
		return s.acceptDraft(t, draft, parent, files)
	})
}

// acceptDraft checks a draft and adds it as a message. Clients rely on the order of the checks: first the content, then
// whether a moderator has forbidden the author to write (a timeout), then slow mode. parent is nil if there is none.
func (s *State) acceptDraft(t turn.Turn, draft *draft, parent *entry, files loadedFiles) (turn.Outcome, error) {
	if sentID, isRepeat := s.recentSends.find(authorOf(t.Caller), draft.id, draft.nonce, t.Now); isRepeat {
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
	if err == nil && len(draft.files)+draft.pendingUploads > 0 {
		err = s.rules.CheckAttach(t.Caller)
	}
	if err == nil {
		err = s.checkMaySendRich(t.Caller, draft.rich)
	}
	if err != nil {
		return turn.Outcome{}, err
	}
	s.dropForbiddenMentions(t.Caller, spans)
	draft.emoji.dropUnknown(spans)
	if !draft.forwardOf.IsZero() {
		files.allowAll()
	}
	attachments, err := files.attachments(draft.files)
	if err != nil {
		return turn.Outcome{}, err
	}
	m := &protocol.Message{
		ID: draft.id, ChannelID: s.channel, DirectMessageGroupID: s.group, AuthorID: authorOf(t.Caller).Ptr(), SentAt: t.Now,
		SearchText: rules.SearchText(spans), Spans: spans, Reactions: []protocol.Reaction{}, Attachments: attachments,
		PendingAttachments: new(draft.pendingUploads), Nonce: draft.nonce, ClientNonce: protocol.ClientNonceOf(draft.nonce), Extra: draft.extra,
	}
	if t.Caller.Answers != nil {
		m.Extra = rules.MarkedAsAnswer(m.Extra, t.Caller.Answers)
	} else if t.Caller.Bot {
		m.Extra = rules.MarkedAsBot(m.Extra)
	}
	if t.Caller.Webhook != nil {
		m.SetExtra(rules.SignAsWebhook(m.Extra, t.Caller.Webhook))
	}
	if draft.rich != nil {
		if err := rules.WithRich(m, spans, draft.rich); err != nil {
			return turn.Outcome{}, err
		}
	}
	if err := s.addQuote(t.Caller, m, draft.reply); err != nil {
		return turn.Outcome{}, err
	}
	if parent == nil {
		if err := s.makePost(t.Caller, m); err != nil {
			return turn.Outcome{}, err
		}
	}
	content := automod.ContentOf(m)
	content.RepeatedIn = draft.repeats.channels
	actions, err := s.screen(t, m.ID, &content)
	if err != nil {
		return turn.RefuseAfter(actions, err)
	}
	out := s.addMessage(t, m, parent)
	out.MessagesWhenStored = actions
	if !draft.forwardOf.IsZero() {
		out.Rows = append(out.Rows, &persistence.ForwardRow{Message: m.ID, Source: draft.forwardOf})
	}
	if draft.automatic {
		return out, nil
	}
	out.Rows = append(out.Rows, s.postAuthorRows(m)...)
	if row := s.noticeFilter.row(m); row != nil {
		s.notified.add(m)
		out.Rows = append(out.Rows, row)
		out.OnStored = s.storage.wakeNotice // wakes package notice, which creates the notifications
	}
	if parent == nil && m.AuthorID != nil { // the author has read everything up to m; the author of a reply may have read only the thread
		s.addReceipt(*m.AuthorID, m, &out)
	}
	s.requestPreviews(t, m, &out)
	s.reportIfWatched(t, m.ID, &content, &out)
	return out, nil
}

func (d *draft) newSpans() (spans []protocol.Span, err error) {
	if d.extra != nil && d.extra.Poll != nil { // a poll has no text of its own
		return rules.AddFallback(d.id, nil, d.extra), nil
	}
	if isReply := !d.parent.IsZero(); isReply && len(d.spans) == 0 {
		spans = []protocol.Span{} // existing clients may send a reply without spans, which NewSpans would refuse
	} else if spans, err = rules.NewSpans(d.id, d.spans); err != nil {
		return nil, err
	}
	if !d.forwardOf.IsZero() {
		return rules.AddFallback(d.id, spans, d.extra), nil
	}
	if d.rich != nil { // rules.WithRich checks that the message has content
		return spans, nil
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
	} else if isAnnouncement(message) { // it was never a draft
		s.addTitle(message)
	}
	e := &entry{msg: message}
	s.addEntry(e)
	author := protocol.ValueOr(message.AuthorID, protocol.UserID{}) // the results of a poll can outlive its author
	s.recentSends.add(sentMessage{id: message.ID, author: author, nonce: message.Nonce, at: message.SentAt})

	out := turn.Outcome{
		Reply: message, Rows: []persistence.Row{&persistence.MessageRow{Message: message}},
		OnRefused: func(t turn.Turn, _ error) turn.Outcome { return s.withdrawMessage(t, message) },
	}
	for i, a := range message.Attachments {
		out.Rows = append(out.Rows, &persistence.AttachedRow{ID: newRowID(), Message: message.ID, File: a.ID, Position: i})
	}
	if isPoll(message) {
		out.Rows = append(out.Rows, &persistence.PollRow{Message: message.ID, EndsAt: message.Extra.Poll.EndsAt})
	}
	if parent != nil {
		s.addReply(t, e, parent, &out)
	} else {
		if !isAnnouncement(message) {
			s.lastSent.Add(author, message.SentAt) // for slow mode
		}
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
		s.removeWithReplies(e, permanently)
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
