package conversation

import (
	"cmp"
	"context"
	"errors"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Every new message takes the same path:
//
//	sendMessage, sendReply   turn the request into a draft
//	sendDraft                waits for earlier messages of the author, and for loadDraft
//	loadParentAndAccept      loads the first message of the thread, if the draft is a reply
//	acceptDraft              calls checkDraft, newMessage and AutoMod; a repeated request gets the message that was already sent
//	countThenRun             has the community count the draft, if a rule needs that, and returns to acceptDraft
//	addMessage               gives the message the next seq, and returns its event and its rows
//	followUp                 adds notifications, read marks and link previews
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
	isDelayed      bool               // see protocol.SendMessage.Delayed
	isSilent       bool               // it notifies no one
	parent         protocol.MessageID // zero unless it is a thread reply
	reply          inlineReply
	forwardOf      protocol.MessageID // zero unless it is a forward
	spans          []protocol.SpanInput
	extra          *protocol.MessageExtra // may be nil
	rich           *protocol.RichContent  // may be nil
	files          []protocol.FileID
	stickers       []protocol.StickerID
	pendingUploads int             // files that will be attached later
	needs          protocol.Action // permission that the author must have
	alsoNeeds      protocol.Action // a second one, or ActionNone
	automatic      bool            // the server posts it for the author: it notifies nobody, and does not count as read by the author
	answer         any             // the reply in place of the message; may be nil

	// loadDraft completes these, and reply.
	loadedFiles loadedFiles
	emoji       emojiCheck
	earlier     persistence.EarlierSend

	count count
}

// sendMessage sends a message that is not a thread reply.
func (s *State) sendMessage(t turn.Turn, req protocol.SendMessage) (turn.Outcome, error) {
	if (req.ChannelID == nil) == (req.DirectMessageGroupID == nil) {
		return turn.Outcome{}, errNotOnePlace
	}
	return s.sendDraft(t, &draft{
		id: req.ID, nonce: req.Nonce, isDelayed: req.Delayed, isSilent: req.Silent,
		spans: req.Spans, files: req.Attachments, pendingUploads: protocol.ValueOr(req.PendingAttachments, 0),
		reply: newInlineReply(req.ReplyToID, req.SilentReply), rich: req.Rich, stickers: req.StickerIDs,
		needs: protocol.MessageSend.Permission, // MessageSend is the operation of this request
	})
}

// sendDraft loads what a draft needs, and then accepts it. Later drafts of the same author wait for that load, so that an
// author's messages keep their order, in the conversation and in each thread.
func (s *State) sendDraft(t turn.Turn, d *draft) (turn.Outcome, error) {
	d.reply.mustLoad = s.mustLoadOriginal(d.reply)
	d.emoji = s.newEmojiCheck(emojiOfSpans(d.spans)...)
	d.emoji.uncheckedStickers = d.stickers
	queue := queueKey{author: t.Caller.UserID}
	if !s.mustLoad(d) && s.queues[queue] == nil {
		return s.loadParentAndAccept(t, d)
	}
	return s.loadThenRun(loadJob{
		queue: queue, caller: t.Caller, needs: d.needs,
		isLoaded: func() bool { return !s.mustLoad(d) }, // then the draft only waits for earlier drafts
		load:     func(ctx context.Context) error { return s.storage.loadDraft(ctx, queue.author, d) },
		run: func(t turn.Turn) (turn.Outcome, error) {
			s.addOriginal(&d.reply)
			return s.resumeDraft(t, d)
		},
	}), nil
}

func (s *State) resumeDraft(t turn.Turn, d *draft) (turn.Outcome, error) {
	if s.mustLoadOriginal(d.reply) { // it was deleted or evicted while the draft waited: start over
		return s.sendDraft(t, d)
	}
	return s.loadParentAndAccept(t, d)
}

func (s *State) mustLoad(d *draft) bool {
	return len(d.files) > 0 || s.mustLoadOriginal(d.reply) || d.emoji.mustAsk() || d.mayBeOldRetry()
}

// loadDraft gets from Postgres and the community what mustLoad misses. Each step does nothing if the draft doesn't need it.
func (st *storage) loadDraft(ctx context.Context, author protocol.UserID, d *draft) (err error) {
	if err := st.loadEarlierSend(ctx, author, d); err != nil {
		return err
	}
	if d.loadedFiles, err = st.files(ctx, d.files, author); err != nil {
		return err
	}
	if err := st.loadOriginal(ctx, &d.reply); err != nil {
		return err
	}
	if err := st.checkEmoji(ctx, &d.emoji); err != nil {
		return err
	}
	if len(d.emoji.stickers) > 0 {
		d.extra = rules.WithStickers(d.extra, d.emoji.stickers)
	}
	return nil
}

func (s *State) loadParentAndAccept(t turn.Turn, d *draft) (turn.Outcome, error) {
	if d.parent.IsZero() {
		return s.acceptDraft(t, d, nil /* no parent */)
	}
	return s.withMessage(t, d.parent, d.needs, func(t turn.Turn, parent *entry) (turn.Outcome, error) {
		if s.mustLoadOriginal(d.reply) { // it was deleted or evicted while the parent was loading: start over
			return s.sendDraft(t, d)
		}
		return s.acceptDraft(t, d, parent)
	})
}

// acceptDraft checks a draft and adds it as a message. parent is nil if there is none.
func (s *State) acceptDraft(t turn.Turn, d *draft, parent *entry) (turn.Outcome, error) {
	out, err := s.addDraft(t, d, parent)
	if out.Reply != nil && d.answer != nil {
		out.Reply = d.answer
	}
	return out, err
}

func (s *State) addDraft(t turn.Turn, d *draft, parent *entry) (turn.Outcome, error) {
	switch {
	case d.earlier.WasDeleted:
		return turn.Outcome{}, protocol.ErrSentAndDeleted
	case !d.earlier.Message.IsZero():
		return s.replyToRepeat(d.earlier.Message), nil
	}
	if sentID, isRepeat := s.recentSends.find(authorOf(t.Caller), d.id, d.nonce, t.Now); isRepeat {
		return s.replyToRepeat(sentID), nil
	}
	spans, err := s.checkDraft(t, d, parent)
	if err != nil {
		return turn.Outcome{}, err
	}
	m, err := s.newMessage(t, d, spans)
	if err != nil {
		return turn.Outcome{}, err
	}
	content := automod.ContentOf(m)
	d.count.message = m
	actions, err := s.screen(t, &content, &d.count)
	if errors.Is(err, errUncounted) { // all of the author's drafts take this way, so they keep their order
		d.count.question.Answers = answeredBy(t.Caller, m, parent)
		resume := func(t turn.Turn) (turn.Outcome, error) { return s.resumeDraft(t, d) }
		return s.countThenRun(t, &d.count, loadJob{queue: queueKey{author: t.Caller.UserID}, needs: d.needs, run: resume}), nil
	}
	if err != nil {
		return turn.RefuseAfter(actions, err)
	}
	out := s.addMessage(t, m, parent)
	out.MessagesWhenStored = actions
	if t.Caller.EndsTyping {
		end, _ := s.publishTyping(t, &protocol.Typing{User: t.Caller.UserID, Conn: t.Caller.Conn, Sent: true, Thread: m.ParentMessageID})
		out.Events = append(end.Events, out.Events...)
	}
	if !d.forwardOf.IsZero() {
		out.Rows = append(out.Rows, &persistence.ForwardRow{Message: m.ID, Source: d.forwardOf})
	}
	if !d.automatic {
		s.followUp(t, d, m, &out)
		s.reportUncounted(t, &d.count, parent, &out)
	}
	return out, nil
}

// checkDraft returns the spans of a draft that its author may send. Clients rely on the order of the checks: first the
// content, then whether a moderator has forbidden the author to write (a timeout), then slow mode.
func (s *State) checkDraft(t turn.Turn, d *draft, parent *entry) ([]protocol.Span, error) {
	if err := s.checkStillAllowed(t.Caller, d.alsoNeeds); err != nil {
		return nil, err
	}
	if !rules.Storable(d.nonce) {
		return nil, errBadNonce
	}
	spans, err := d.newSpans()
	if err != nil {
		return nil, err
	}
	if !d.parent.IsZero() {
		err = s.checkReply(t, parent)
	}
	if err == nil && (d.parent.IsZero() || s.rules.SlowsThreads()) {
		err = s.CheckSend(t)
	}
	if err == nil && len(d.files)+d.pendingUploads > 0 {
		err = s.rules.CheckAttach(t.Caller)
	}
	return spans, cmp.Or(err, s.checkMaySendRich(t.Caller, d.rich))
}

// newMessage builds the message of a checked draft. It fails if a file, the rich content, the original or a tag is wrong.
func (s *State) newMessage(t turn.Turn, d *draft, spans []protocol.Span) (*protocol.Message, error) {
	s.dropForbiddenMentions(t.Caller, spans)
	d.emoji.dropUnknown(spans)
	if !d.forwardOf.IsZero() {
		d.loadedFiles.allowAll()
	}
	attachments, err := d.loadedFiles.attachments(d.files)
	if err != nil {
		return nil, err
	}
	m := &protocol.Message{
		ID: d.id, ChannelID: s.channel, DirectMessageGroupID: s.group, AuthorID: authorOf(t.Caller).Ptr(), SentAt: t.Now,
		SearchText: rules.SearchText(spans), Spans: spans, Reactions: []protocol.Reaction{}, Attachments: attachments,
		PendingAttachments: new(d.pendingUploads), Nonce: d.nonce, ClientNonce: protocol.ClientNonceOf(d.nonce), Extra: d.extra,
	}
	if t.Caller.Answers != nil {
		m.Extra = rules.MarkedAsAnswer(m.Extra, t.Caller.Answers)
	} else if t.Caller.Bot {
		m.Extra = rules.MarkedAsBot(m.Extra)
	}
	if t.Caller.Webhook != nil {
		m.SetExtra(rules.SignAsWebhook(m.Extra, t.Caller.Webhook))
	}
	if d.isSilent {
		m.Extra = rules.MarkedAsSilent(m.Extra)
	}
	if d.rich != nil {
		if err := rules.WithRich(m, spans, d.rich); err != nil {
			return nil, err
		}
	}
	if err := s.addQuote(t.Caller, m, d.reply); err != nil || !d.parent.IsZero() {
		return m, err
	}
	return m, s.makePost(t.Caller, m)
}

// followUp adds to out what a new message causes, unless it is automatic.
func (s *State) followUp(t turn.Turn, d *draft, m *protocol.Message, out *turn.Outcome) {
	out.Rows = append(out.Rows, s.postAuthorRows(m)...)
	// The author has read everything up to m. The author of a reply may have read only the thread.
	if m.ParentMessageID == nil && m.AuthorID != nil && !d.isDelayed {
		s.addReceipt(*m.AuthorID, m, out)
	}
	s.notify(t, m, out)
	s.requestPreviews(t, m, out)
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
	switch {
	case len(d.emoji.stickers) < len(d.stickers):
		return nil, protocol.ErrStickerNotUsable
	case d.rich != nil: // rules.WithRich adds the fallback, and checks that the message has content
		return spans, nil
	case !d.forwardOf.IsZero() || len(d.stickers) > 0:
		return rules.AddFallback(d.id, spans, d.extra), nil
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
	s.recentSends.add(sentMessage{id: message.ID, author: author, nonce: message.Nonce, at: message.SentAt, named: rules.NamedIn(message)})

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
	if !isAnnouncement(message) && (parent == nil || s.rules.SlowsThreads()) {
		s.lastSent.Add(author, message.SentAt) // for slow mode
	}
	if parent != nil {
		s.addReply(t, e, parent, &out)
	} else {
		event := s.toStream(t, s.newMessageEvent().WithEncoded(e.payload()))
		out.Events = []protocol.Event{s.asNewMessage(t, e, event)}
	}
	return out
}

// asNewMessage sets the fields by which relays recognize events of new messages and thread replies.
func (s *State) asNewMessage(t turn.Turn, e *entry, event protocol.Event) protocol.Event {
	event.Seq, event.Message = e.msg.Seq, e.msg.ID
	event.AuthorSocket = t.Caller.Conn // this socket receives the event together with the reply to its request
	return s.withSender(t.Caller, e.msg, event)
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
