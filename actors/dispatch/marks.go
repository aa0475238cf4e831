package dispatch

import (
	"sync"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// Read marks are most of a busy channel's requests. So a node passes those of its sockets to a channel on another node in
// batches: the first mark at once, and the following ones once per markInterval.
const (
	markInterval     = 500 * time.Millisecond
	maxMarksPerBatch = 500
)

// markCollector holds the next batch of each channel that has been sent one within markInterval.
type markCollector struct {
	cluster Asker

	mu        sync.Mutex // held while a batch is sent, so that no later request overtakes it
	byChannel map[string]*markBatch
}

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
	isPlainMember := !c.caller.Owner && !c.caller.IsProgram()
	if runsHere := c.d.cfg.RunsHere; !isPlainMember || runsHere == nil || runsHere(c.kind, c.actorID) {
		return nil
	}
	if !c.d.HasRevision(protocol.BatchingRevision) {
		return nil
	}
	return mark
}

func (m *markCollector) add(channel string, mark *protocol.Command[protocol.MarkRead], onReply func(any, error)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	b, isCollecting := m.byChannel[channel]
	if !isCollecting {
		b = &markBatch{}
		m.byChannel[channel] = b
		time.AfterFunc(markInterval, func() { m.endInterval(channel) })
	}
	b.request.Channel, b.request.IsAwaited = *mark.Req.ChannelID, b.request.IsAwaited || mark.Req.WantsEcho()
	b.request.Marks = append(b.request.Marks, protocol.ReadMark{User: mark.Caller.UserID, Message: mark.Req.LastReadMessageID})
	b.onReplies = append(b.onReplies, onReply)
	if !isCollecting || len(b.onReplies) == maxMarksPerBatch {
		m.send(channel)
	}
}

// flush precedes any other request to a channel, because the requests of a socket keep their order.
func (m *markCollector) flush(channel string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.send(channel)
}

func (m *markCollector) endInterval(channel string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if hadMarks := m.send(channel); hadMarks {
		time.AfterFunc(markInterval, func() { m.endInterval(channel) })
	} else {
		delete(m.byChannel, channel)
	}
}

// send needs mu.
func (m *markCollector) send(channel string) (hadMarks bool) {
	b := m.byChannel[channel]
	if b == nil || len(b.onReplies) == 0 {
		return false
	}
	m.byChannel[channel] = &markBatch{}
	m.cluster.AskAsync(string(protocol.KindChannel), channel, &b.request, longDeadline-markInterval, b.onAnswer)
	return true
}

func (b *markBatch) onAnswer(reply any, err error) {
	for i, onReply := range b.onReplies {
		if err != nil {
			onReply(nil, err)
		} else if result := reply.(*protocol.ReadsMarked).Results[i]; result.Err != nil {
			onReply(nil, result.Err)
		} else {
			onReply(result.Grant, nil)
		}
	}
}
