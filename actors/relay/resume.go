package relay

import (
	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// resumption describes how a subscriber resumed the session of an earlier socket.
type resumption struct {
	at          int64                  // socket.Now() when the session resumed
	startOffset string                 // offset of the last event before those in missed
	missed      []protocol.MissedEvent // sent with the greeting; kept in case the client has to resume again
	bytes       int64                  // size of missed
	lastNumber  int64                  // number of the last missed event
	droppedAt   uint64                 // the shard's position when it dropped missed to save memory; 0: it did not

	// What the session had received before. The shard skips these events. All are nil after Config.ResumeWindow.
	lastSerials map[markKey]uint64          // serial of the last event, by publishing actor and topic
	lastSeqs    map[string]protocol.SeqMark // by stream
	lastRevs    map[string]protocol.RevMark // by stream

	// newestMessages is by stream. Unlike lastSeqs, it does not imply that the session has all earlier messages.
	// So it serves only to skip messages that a failover sends again.
	newestMessages map[string]protocol.SeqMark
}

// markKey identifies a series of events whose serials increase: those of one actor in one topic.
type markKey struct {
	from  uint64         // identifies the publishing actor
	topic protocol.Topic // an event of several topics counts under its first one
}

// received reports whether an earlier socket of the session received an event. r is nil for a new session.
func (r *resumption) received(d *delivery) bool {
	if r == nil || r.lastSerials == nil {
		return false
	}
	ev := d.frame.Event()
	if d.repairEpoch != 0 { // after a failover, d resends or withdraws a message; repairEpoch is the next activation's epoch
		stream := d.topics[0].String()
		// The session got its missed events from the next activation, or its earlier node has repaired it. A second withdrawal
		// would delete a message that its author has sent again.
		needsNoRepair := max(r.lastSeqs[stream].Epoch, r.newestMessages[stream].Epoch) >= d.repairEpoch
		hasMessage := ev.Seq != 0 && ev.Seq <= r.newestMessages[stream].Seq
		return needsNoRepair || hasMessage
	}
	if last := r.lastSeqs[ev.Stream]; ev.Seq != 0 && (ev.Epoch < last.Epoch || ev.Epoch == last.Epoch && ev.Seq <= last.Seq) {
		return true // the epoch matters, because a later activation may reuse a seq, and an earlier one's higher seqs were not stored
	}
	isChange := ev.Seq == 0 && ev.Rev != 0
	if last := r.lastRevs[ev.Stream]; isChange && ev.Epoch == last.Epoch && ev.Rev <= last.Rev {
		return true // the epochs must be equal, because revs begin with 1 again after a crash
	}
	hasSerial := d.serial.From != 0
	return hasSerial && d.serial.N <= r.lastSerials[markKey{d.serial.From, d.topics[0]}]
}

// after returns the missed events after an offset. found is false when the offset is not among them.
func (r *resumption) after(offset string) (list []protocol.MissedEvent, found bool) {
	if offset == r.startOffset {
		return r.missed, true
	}
	for i := range r.missed {
		if r.missed[i].Offset == offset {
			return r.missed[i+1:], true
		}
	}
	return nil, false
}

// dropMissed frees the missed events. After that, a client that has not received all of them cannot resume.
func (s *shard) dropMissed(r *resumption) {
	if n := len(r.missed); n > 0 {
		r.startOffset, r.missed = r.missed[n-1].Offset, nil
	}
	s.relay.missedEventBytes.Add(-r.bytes)
	r.bytes = 0
}

// park implements Relay.Park.
func (s *shard) park(sock *socket.Socket) {
	if sub := s.audiences.subscribers[sock]; sub != nil && !sub.parked {
		sub.parked = true
		s.relay.parked.Add(1)
	}
}

func (s *shard) remove(sub *subscriber) {
	s.release(sub)
	s.audiences.remove(sub)
	delete(s.updatesDue, sub)
}

// release subtracts a subscriber from the figures of Stats, from Relay.missedEventBytes, and from the holders of its key.
func (s *shard) release(sub *subscriber) {
	s.relay.sockets.Add(-1)
	if sub.needsImplied {
		s.relay.node.RemoveInterest(protocol.ImpliedEventsKey)
	}
	if sub.parked {
		s.relay.parked.Add(-1)
	}
	if sub.resumption != nil {
		s.relay.missedEventBytes.Add(-sub.resumption.bytes)
	}
}

// takeSession removes a subscriber and answers with the events that its client has missed.
func (s *shard) takeSession(m *takeSession) {
	taken, sub := &protocol.SocketSessionTaken{}, s.audiences.subscribers[m.socket]
	switch {
	case sub == nil, s.relay.node.Recovering(): // the relay has aborted the socket, or is about to
		taken.Fate = protocol.ResumeHasGaps
	case !sub.greeted: // the client does not know of the session
		taken.Fate = protocol.ResumeUnknown
	case m.isUnconfirmed:
		taken.Fate = protocol.ResumeOverflow
	default:
		taken = s.collectMissed(sub, m.request)
	}
	if sub != nil {
		s.remove(sub)
	}
	m.onTaken(taken)
}

// collectMissed returns the missed events, and what else the next socket of the session needs.
func (s *shard) collectMissed(sub *subscriber, request *protocol.TakeSocketSession) *protocol.SocketSessionTaken {
	taken := &protocol.SocketSessionTaken{Fate: protocol.ResumeSucceeded, StartOffset: request.Offset}
	var complete bool
	switch {
	case sub.lostEvents:
	case sub.hasSink: // the sink has the events
		complete = true
	case request.Native && sub.focus != nil:
		s.sendDueUnread(sub, socket.Now()) // sends the pending unread counts, so that they are among the missed events
		if missedCount, isKnown := sub.keptAfter(request.LastEvent); isKnown {
			taken.Events, complete = sub.focus.lastSent(missedCount)
		}
	case request.Native:
		taken.Events, complete = sub.missedAfterNumber(request.LastEvent)
	default:
		taken.Events, complete = sub.missedAfterOffset(request.Offset, s.relay.node.ID(), socket.Now())
	}
	bytes := 0
	for i := range taken.Events {
		bytes += len(taken.Events[i].Payload)
	}
	if !complete || len(taken.Events) > maxMissedEvents || bytes > maxMissedBytes {
		return &protocol.SocketSessionTaken{Fate: protocol.ResumeOverflow}
	}
	taken.LastEvent = request.LastEvent + int64(len(taken.Events)) // reuses the numbers of missed typing indicators
	taken.Marks, taken.Newest = sub.serialMarks(), sub.newestMessages()
	if r := sub.resumption; r != nil { // the next node may still receive events up to these marks, and must skip them
		taken.Seqs, taken.Revs = r.lastSeqs, r.lastRevs
	}
	if sub.focus != nil {
		taken.Unshown = sub.focus.unreadCounts()
	}
	return taken
}

// isOutdated keeps a client from ringing for an old call after a late reconnect.
func (d *delivery) isOutdated(now int64) bool {
	return d.name == protocol.EventDMVoiceCallStarted.Name && now-d.at > int64(protocol.RingTime)
}

// missedAfterOffset returns what a Socket.IO client has missed after the event with an offset. An empty offset means
// that the client has received no event. complete is false when some of the missed events are no longer in memory, or
// the shard does not know the offset.
func (s *subscriber) missedAfterOffset(offset, node string, now int64) (list []protocol.MissedEvent, complete bool) {
	list, start, isKnown := s.findOffset(offset, node)
	if !isKnown || s.hasExpiredAfter(start) { // expired: no longer in memory
		return nil, false
	}
	for _, d := range s.receivedAfter(start) {
		if !d.isOutdated(now) {
			list = append(list, missedEvent(d.frame.Event()))
		}
	}
	return list, true
}

// findOffset finds what a Socket.IO client has missed after an offset: first ofGreeting, which are events that were sent
// with the greeting, and then all events after the position start. If isKnown is false, the other results mean nothing.
func (s *subscriber) findOffset(offset, node string) (ofGreeting []protocol.MissedEvent, start uint64, isKnown bool) {
	position, nodeTag, isValid := protocol.SplitOffset(offset)
	isAfterSubscribe := isValid && nodeTag == protocol.NodeTag(node) && position > s.startPosition
	if r := s.resumption; r != nil {
		if ofGreeting, found := r.after(offset); found { // checked first, because isAfterSubscribe can be true as well
			return ofGreeting, s.startPosition, true
		}
		mayBeInDroppedGreeting := position <= r.droppedAt // if so, the client may lack events that dropMissed has freed
		return nil, position, isAfterSubscribe && !mayBeInDroppedGreeting
	}
	if isAfterSubscribe {
		return nil, position, true
	}
	// The client has received no event in this session. So it sends no offset, or one from an earlier session.
	return nil, s.startPosition, isValid || offset == ""
}

// missedAfterNumber returns what a native client has missed after event n. Example: the greeting came with the events 11
// to 15, and the events 16 to 20 followed. With n = 13, the client has missed 2 events of the greeting and 5 later ones.
func (s *subscriber) missedAfterNumber(n int64) (list []protocol.MissedEvent, complete bool) {
	if n < 0 || n > s.lastNumber {
		return nil, false
	}
	r := s.resumption
	lastOfGreeting := int64(0) // number of the last event of the greeting
	if r != nil {
		lastOfGreeting = r.lastNumber
	}
	if greetingCount := lastOfGreeting - n; greetingCount > 0 { // only a resumed session has events in its greeting
		if greetingCount > int64(len(r.missed)) {
			return nil, false
		}
		list = r.missed[int64(len(r.missed))-greetingCount:]
	}
	laterCount, isKnown := s.keptAfter(max(n, lastOfGreeting))
	if !isKnown {
		return nil, false
	}
	if laterCount == 0 {
		return list, true
	}
	later := s.receivedAfter(s.startPosition) // the events in memory that were sent after the greeting
	if laterCount > int64(len(later)) {
		return nil, false
	}
	later = later[int64(len(later))-laterCount:]
	if s.hasExpiredAfter(later[0].position) { // a missed event may be no longer in memory
		return nil, false
	}
	for _, d := range later {
		list = append(list, missedEvent(d.frame.Event()))
	}
	return list, true
}

// resume sends the missed events of a session to its new socket.
func (s *shard) resume(sub *subscriber, taken *protocol.SocketSessionTaken, now int64) {
	resumed := &resumption{
		at: now, startOffset: taken.StartOffset, missed: taken.Events, lastNumber: taken.LastEvent,
		lastSeqs: taken.Seqs, lastRevs: taken.Revs, newestMessages: taken.Newest,
		lastSerials: make(map[markKey]uint64, len(taken.Marks)),
	}
	for _, m := range taken.Marks {
		resumed.lastSerials[markKey{m.From, m.Topic}] = m.N
	}
	sub.resumption = resumed
	for _, j := range sub.joined {
		j.audience.seedNewestMessage(taken.Newest) // a failover needs to know the newest message that clients have
	}
	if sub.focus != nil {
		sub.focus.restoreUnread(taken.Unshown, now)
	}
	sub.lastNumber = taken.LastEvent
	frames := make([]*socket.Frame, len(taken.Events))
	for i := range taken.Events {
		e := &taken.Events[i]
		resumed.bytes += int64(deliveryOverhead + len(e.Payload)) // estimates the memory that the event needs
		frames[i] = socket.NewFrame(socket.Event{
			Name: e.Name, Payload: e.Payload, Stream: e.Stream, Epoch: e.Epoch, Seq: e.Seq, Rev: e.Rev, Offset: e.Offset,
		})
		if sub.focus != nil {
			sub.focus.recordSent(frames[i])
		}
	}
	if !sub.parked {
		sub.socket.PushAll(frames, sub.lastNumber, now)
	}
	if s.relay.missedEventBytes.Add(resumed.bytes) > int64(s.relay.cfg.MaxHistoryBytes) {
		s.dropMissed(resumed)
		resumed.droppedAt = s.audiences.lastPosition
	}
}

// missedEvent converts an event for the next node of a session.
func missedEvent(ev socket.Event) protocol.MissedEvent {
	return protocol.MissedEvent{
		Name: ev.Name, Payload: ev.Payload, Stream: ev.Stream, Epoch: ev.Epoch, Seq: ev.Seq, Rev: ev.Rev, Offset: ev.Offset,
	}
}
