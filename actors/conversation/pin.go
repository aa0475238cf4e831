package conversation

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errPinned    = protocol.Conflict(protocol.ReasonAlreadyPinned, "Message is already pinned")
	errNotPinned = protocol.Conflict(protocol.ReasonNotPinned, "Message is not pinned")
)

func (s *State) pinMessage(t turn.Turn, req protocol.PinMessage) (turn.Outcome, error) {
	return s.withMessageAndParent(t, req.MessageID, protocol.MessagePin.Permission, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		switch {
		case e == nil:
			return turn.Outcome{}, errNoMessage
		case e.msg.Pinned:
			return turn.Outcome{}, errPinned
		}
		at, by := t.Now, t.Caller.UserID
		auditAuthor(t, e.msg.AuthorID)
		m := *e.msg
		m.Pinned, m.PinnedAt, m.PinnedBy = true, new(at), new(by)
		s.replaceMessage(e, &m, e.reactions /* unchanged */)
		pinned := protocol.MessagePinned{MessageID: m.ID, ChannelID: s.place.Channel, PinnedBy: by, PinnedAt: at}
		events := s.pinEvents(t, e, s.recordEvent(t, protocol.EventMessagePinned.With(pinned))) // recorded for clients that reconnect
		pinRow := &persistence.PinRow{ID: m.ID, Pinned: true, At: at, By: by}
		out := s.moderationOutcome(m.ID, "Message pinned successfully", []persistence.Row{pinRow}, events)
		s.announcePin(t, e, req.Announce, &out)
		return out, nil
	})
}

// announcePin posts the notice that Discord's bots expect after a pin: some delete the newest message to clean it up.
func (s *State) announcePin(t turn.Turn, pinned *entry, isRequested bool, out *turn.Outcome) {
	var thread *entry
	if parent := pinned.msg.ParentMessageID; parent != nil {
		if thread = s.byID[*parent]; thread == nil {
			return
		}
	} else if s.rules.Forum() != nil {
		thread = pinned
	}
	if isWanted := isRequested || s.rules.HasBots() && thread != pinned; !isWanted || !s.acceptsAnnouncements(t) {
		return
	}
	m := s.newAnnouncement(t, newMessageID(), t.Caller.UserID, protocol.AnnouncesPin, "Pinned a message.")
	m.Extra.Bot = t.Caller.Bot
	m.SetQuote(protocol.QuoteOf(pinned.msg))
	notice := s.addMessage(turn.Turn{Now: t.Now, Self: t.Self, Lease: t.Lease}, m, thread)
	out.Rows, out.Events, out.OnRefused = append(out.Rows, notice.Rows...), append(out.Events, notice.Events...), notice.OnRefused
}

func (s *State) unpinMessage(t turn.Turn, req protocol.UnpinMessage) (turn.Outcome, error) {
	return s.withMessage(t, req.MessageID, protocol.MessageUnpin.Permission, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		switch {
		case e == nil:
			return turn.Outcome{}, errNoMessage
		case !e.msg.Pinned:
			return turn.Outcome{}, errNotPinned
		}
		auditAuthor(t, e.msg.AuthorID)
		m := *e.msg
		m.Pinned, m.PinnedAt, m.PinnedBy = false, nil, nil
		s.replaceMessage(e, &m, e.reactions /* unchanged */)
		pinRow := &persistence.PinRow{ID: m.ID, Pinned: false}
		events := s.pinEvents(t, e, s.messageUnpinnedEvent(t, m.ID, t.Caller.UserID))
		return s.moderationOutcome(m.ID, "Message unpinned successfully", []persistence.Row{pinRow}, events), nil
	})
}

func (s *State) pinInGroup(t turn.Turn, req protocol.PinDirect) (turn.Outcome, error) {
	return s.withMessage(t, req.MessageID, protocol.DirectPin.Permission, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		if e == nil {
			return turn.Outcome{}, errNoMessage
		}
		if err := s.rules.CheckChange(t); err != nil || e.msg.Pinned == req.Pinned {
			return turn.Outcome{Reply: &protocol.None{}}, err
		}
		m, row := *e.msg, &persistence.PinRow{ID: req.MessageID, Pinned: req.Pinned}
		if req.Pinned {
			row.At, row.By = t.Now, t.Caller.UserID
		}
		m.Pinned, m.PinnedAt, m.PinnedBy = row.Pinned, row.At.Ptr(), row.By.Ptr()
		s.replaceMessage(e, &m, e.reactions /* unchanged */)
		return turn.Outcome{
			Reply: &protocol.None{}, Rows: []persistence.Row{row},
			Events:    s.pinEvents(t, e, s.recordEvent(t, protocol.EventUpdateMessage.WithEncoded(e.payload()))),
			OnRefused: func(turn.Turn, error) turn.Outcome { return s.reloadMessage(m.ID) },
		}, nil
	})
}

// pinEvents returns the given pin or unpin event. For a thread reply it adds the event "updateThreadReply", because clients
// do not apply pin events to the replies in a thread.
func (s *State) pinEvents(t turn.Turn, e *entry, event protocol.Event) []protocol.Event {
	events := []protocol.Event{event}
	if e.msg.ParentMessageID != nil {
		events = append(events, s.recordEvent(t, protocol.EventUpdateThreadReply.WithEncoded(replyPayload(e))))
	}
	return append(events, s.messageChangedEvents(e, true /* pinChanged */)...)
}

func (s *State) messageUnpinnedEvent(t turn.Turn, id protocol.MessageID, by protocol.UserID) protocol.Event {
	payload := protocol.MessageUnpinned{MessageID: id, ChannelID: s.place.Channel, UnpinnedBy: by}
	return s.recordEvent(t, protocol.EventMessageUnpinned.With(payload))
}

// grantPins replies with a grant to read the pins from Postgres.
func grantPins[Req any](_ *State, t turn.Turn, _ Req) (turn.Outcome, error) {
	return turn.Outcome{Reply: &protocol.TimedGrant{Now: t.Now}, ReplyWhenStored: true}, nil
}
