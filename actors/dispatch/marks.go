package dispatch

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// Read marks are most of a busy channel's requests. So a node passes those of its sockets to a channel on another node in
// batches: the first mark at once, and the following ones once per interval.
const (
	markInterval = 500 * time.Millisecond
	// Existing clients clear their unread count on the echo, also of a message that has arrived since their mark.
	echoedMarkInterval = 50 * time.Millisecond
	oneWayMarkInterval = 1500 * time.Millisecond // with the 8 s until a channel stores it, less than the 10 s that a crash may lose
	maxMarksPerBatch   = 500
)

// markCollector holds the next batch of each channel that has been sent one within the interval.
type markCollector struct {
	cluster   Asker
	collected atomic.Int64

	mu      sync.Mutex // held while a batch is sent, so that no later request overtakes it
	batches map[batchKey]*markBatch
}

type batchKey struct {
	channel string
	kind    markKind
}

type markKind uint8

const (
	markWithEcho markKind = iota
	markWithReply
	markOneWay
)

var markIntervals = [...]time.Duration{markWithEcho: echoedMarkInterval, markWithReply: markInterval, markOneWay: oneWayMarkInterval}

type markBatch struct {
	request   protocol.MarkReads
	onReplies []func(any, error)
}

// collectableMark returns the call's command if a protocol.ReadMark can stand for it, and otherwise nil.
func (c *call) collectableMark() *protocol.Command[protocol.MarkRead] {
	mark, isMark := c.command.(*protocol.Command[protocol.MarkRead])
	if !isMark || mark.Invalid != nil || mark.Req.ChannelID == nil || mark.Req.DirectMessageGroupID != nil {
		return nil
	}
	if c.caller.Owner || c.caller.IsProgram() || c.d.cfg.RunsHere == nil {
		return nil
	}
	if c.d.cfg.RunsHere(c.kind, c.actorID) && c.kindOf(mark) != markOneWay {
		return nil
	}
	return mark
}

func (c *call) kindOf(mark *protocol.Command[protocol.MarkRead]) markKind {
	switch message := mark.Req.LastReadMessageID; {
	case mark.Req.WantsEcho():
		return markWithEcho
	// The channel drops a one-way mark unless it has the message in memory.
	case c.input.WantsNoReply && c.d.messages.Contains(message) && time.Since(message.Time()) < time.Minute:
		return markOneWay
	}
	return markWithReply
}

// add collects a mark. For a one-way mark, onReply gets nil when it's sent.
func (m *markCollector) add(key batchKey, mark *protocol.Command[protocol.MarkRead], onReply func(any, error)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	b, isCollecting := m.batches[key]
	if !isCollecting {
		b = &markBatch{}
		m.batches[key] = b
		m.startInterval(key)
	}
	b.request.Channel, b.request.IsAwaited, b.request.IsOneWay = *mark.Req.ChannelID, key.kind == markWithEcho, key.kind == markOneWay
	item := protocol.ReadMark{User: mark.Caller.UserID, Message: mark.Req.LastReadMessageID}
	if b.request.IsOneWay {
		item.Conn = mark.Caller.Conn
	}
	b.request.Marks = append(b.request.Marks, item)
	b.onReplies = append(b.onReplies, onReply)
	m.collected.Add(1)
	if !isCollecting || len(b.onReplies) == maxMarksPerBatch {
		m.send(key)
	}
}

func (m *markCollector) startInterval(key batchKey) {
	time.AfterFunc(markIntervals[key.kind], func() {
		m.mu.Lock()
		defer m.mu.Unlock()
		if hadMarks := m.send(key); hadMarks {
			m.startInterval(key)
		} else {
			delete(m.batches, key)
		}
	})
}

// flush precedes any other request to a channel, because the requests of a socket keep their order.
func (m *markCollector) flush(channel string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for kind := range markOneWay + 1 {
		m.send(batchKey{channel, kind})
	}
}

// FlushMarks sends all collected read marks. Call it before the node stops: nothing waits for those of a closed socket.
func (d *Dispatcher) FlushMarks() {
	d.marks.mu.Lock()
	defer d.marks.mu.Unlock()
	for key := range d.marks.batches {
		d.marks.send(key)
	}
}

// CollectedMarks returns how many read marks wait for their batch.
func (d *Dispatcher) CollectedMarks() int64 { return d.marks.collected.Load() }

// send needs mu.
func (m *markCollector) send(key batchKey) (hadMarks bool) {
	b := m.batches[key]
	if b == nil || len(b.onReplies) == 0 {
		return false
	}
	m.batches[key] = &markBatch{}
	m.collected.Add(-int64(len(b.onReplies)))
	if b.request.IsOneWay {
		m.cluster.Send(string(protocol.KindChannel), key.channel, &b.request)
		b.onAnswer(nil, nil)
	} else {
		m.cluster.AskAsync(string(protocol.KindChannel), key.channel, &b.request, longDeadline-markInterval, b.onAnswer)
	}
	return true
}

func (b *markBatch) onAnswer(reply any, err error) {
	for i, onReply := range b.onReplies {
		if reply == nil {
			onReply(nil, err)
		} else if result := reply.(*protocol.ReadsMarked).Results[i]; result.Err != nil {
			onReply(nil, result.Err)
		} else {
			onReply(result.Grant, nil)
		}
	}
}
