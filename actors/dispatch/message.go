package dispatch

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// nonceKey identifies a clientNonce, which belongs to its author.
type nonceKey struct {
	author protocol.UserID
	nonce  string
}

// nonceUse says where a message was sent.
type nonceUse struct {
	actorID string
	parent  protocol.MessageID // zero outside of threads
}

// prepareMessage completes a command that sends or edits a message. It runs after locate.
func (c *call) prepareMessage(ctx context.Context, mayWait bool) error {
	var spans []protocol.SpanInput
	switch command := c.command.(type) {
	case *protocol.Command[protocol.SendMessage]:
		req := &command.Req
		spans, c.clientNonce = req.Spans, req.ClientNonce
		req.Nonce = protocol.StoredNonce(req.Nonce, req.ClientNonce)
	case *protocol.Command[protocol.SendThreadReply]:
		req := &command.Req
		spans, c.clientNonce, c.parent = req.Spans, req.ClientNonce, req.ParentMessageID
		req.Nonce = protocol.StoredNonce(req.Nonce, req.ClientNonce)
	case *protocol.Command[protocol.CreatePost]:
		spans = command.Req.Spans
	case *protocol.Command[protocol.EditMessage]:
		spans = protocol.ValueOr(command.Req.Spans, nil)
	default:
		return nil
	}
	if c.clientNonce != "" {
		if use, isUsed := c.d.nonces.Get(nonceKey{c.caller.UserID, c.clientNonce}); isUsed && use != (nonceUse{c.actorID, c.parent}) {
			return protocol.ErrNonceConflict
		}
	}
	if slices.ContainsFunc(spans, isChannelMention) {
		if !mayWait {
			return errMustWait
		}
		if err := c.nameChannels(ctx, spans); err != nil {
			return err
		}
	}
	if c.caller.UsesFlags {
		protocol.MarkLiteral(spans)
	}
	return nil
}

// NameChannels writes the text of the channel mentions in a private answer, as for a message that is sent to the place.
func (d *Dispatcher) NameChannels(ctx context.Context, caller protocol.Caller, in protocol.Place, spans []protocol.SpanInput) error {
	if !slices.ContainsFunc(spans, isChannelMention) {
		return nil
	}
	return (&call{d: d, caller: caller, kind: in.Kind(), actorID: in.ID().String()}).nameChannels(ctx, spans)
}

func isChannelMention(s protocol.SpanInput) bool {
	return s.Type == protocol.SpanChannel || s.Type == protocol.SpanCommunity
}

// hideChannelNames replaces the text of each SpanCommunity that names a hidden channel. Clients write that text themselves.
func (c *call) hideChannelNames(ctx context.Context, spans []protocol.SpanInput) error {
	ids := make([]protocol.AnyID, len(spans)) // zero for other spans, and for malformed IDs
	for i, s := range spans {
		if s.Type == protocol.SpanCommunity {
			ids[i], _ = protocol.ParseID[protocol.AnyID](protocol.ValueOr(s.CommunityID, ""))
		}
	}
	if !slices.ContainsFunc(ids, func(id protocol.AnyID) bool { return !id.IsZero() }) {
		return nil
	}
	hidden, err := c.d.cfg.DB.HiddenChannels(ctx, ids)
	for i := range spans {
		if slices.Contains(hidden, ids[i]) {
			spans[i].Text = new(protocol.PrivateChannelMention)
		}
	}
	return err
}

// nameChannels writes the text of channel mentions. A mention becomes plain text unless the caller can see that channel,
// and writes in the same community.
func (c *call) nameChannels(ctx context.Context, spans []protocol.SpanInput) (err error) {
	err = c.hideChannelNames(ctx, spans)
	if err != nil || !slices.ContainsFunc(spans, func(s protocol.SpanInput) bool { return s.Type == protocol.SpanChannel }) {
		return err
	}
	ids := make([]protocol.ChannelID, len(spans)) // zero for other spans, and for malformed IDs
	for i, s := range spans {
		if s.Type == protocol.SpanChannel {
			ids[i], _ = protocol.ParseID[protocol.ChannelID](protocol.ValueOr(s.ChannelID, ""))
		}
	}
	var texts map[protocol.ChannelID]string
	if here, parseErr := protocol.ParseID[protocol.ChannelID](c.actorID); parseErr == nil && c.kind == protocol.KindChannel {
		if texts, err = c.d.cfg.DB.ChannelMentionTexts(ctx, c.caller, here, ids); err != nil {
			return err
		}
	}
	for i := range spans {
		text, isKnown := texts[ids[i]]
		switch s := &spans[i]; {
		case isKnown:
			s.Text = &text
		case s.Type == protocol.SpanChannel:
			s.Type, s.Text, s.ChannelID = protocol.SpanPlaintext, new(protocol.UnknownChannelMention), nil
		}
	}
	return nil
}

// rememberNonce records where the call has sent its message. A conversation knows only its own nonces, and asking Postgres
// would slow down every send. So only this node notices if the nonce is used in another place.
func (c *call) rememberNonce() {
	if c.clientNonce != "" {
		c.d.nonces.Add(nonceKey{c.caller.UserID, c.clientNonce}, nonceUse{c.actorID, c.parent})
	}
}
