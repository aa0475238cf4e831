package dispatch

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// markRead asks the user actor of the caller to move the read position forward to a message.
func (d *Dispatcher) markRead(c command[protocol.MarkRead], g *protocol.ReadGrant) (_ any, err error) {
	m := &protocol.AdvanceReadPosition{In: g.In, Message: c.Req.LastReadMessageID} // In is the channel or group
	if m.Seq, m.SentAt, err = d.messagePosition(c, m.Message, g); err != nil {
		return nil, err
	}
	// Others need no "has read" event if the caller has sent this or a later message. Only an unstored position needs this
	// check: if Postgres already has the caller's position that far, the position does not move, and others get no event.
	m.ReadByWriting = g.UnstoredPosition.Seq >= m.Seq
	return d.cfg.Cluster.Ask(c, string(protocol.KindUser), c.Caller.UserID.String(), m)
}

// markUnread asks the user actor of the caller to move the read position back, to before a message.
func (d *Dispatcher) markUnread(c command[protocol.MarkUnread], g *protocol.ReadGrant) (any, error) {
	seq, _, err := d.messagePosition(c, c.Req.MessageID, g)
	if err != nil {
		return nil, err
	}
	m := &protocol.MoveReadPositionBack{In: g.In, Seq: seq, UnstoredPosition: g.UnstoredPosition}
	return d.cfg.Cluster.Ask(c, string(protocol.KindUser), c.Caller.UserID.String(), m)
}

// messagePosition returns the seq and the send time of a message, from the grant or else from Postgres.
func (d *Dispatcher) messagePosition(ctx context.Context, id protocol.MessageID, g *protocol.ReadGrant) (seq int64, sentAt protocol.Instant, err error) {
	if g.Seq != 0 { // the place's actor had this message in memory, and put its position into the grant
		return g.Seq, g.SentAt, nil
	}
	return d.cfg.DB.PositionOfMessage(ctx, id, g.In)
}

// readers lists the users who have read a message, without the caller.
func (d *Dispatcher) readers(c command[protocol.ListReaders], g *protocol.ReadGrant) ([]protocol.Reader, error) {
	seq, sentAt, err := d.messagePosition(c, c.Req.MessageID, g)
	if err != nil {
		return nil, err
	}
	return d.cfg.DB.Readers(c, g.In, seq, sentAt, c.Caller.UserID)
}
