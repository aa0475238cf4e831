package conversation

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// repeatTimeout is how long a message waits for the community. Then it counts as no repeat.
const repeatTimeout = 2 * time.Second

// newMessageSeen returns nil for content without a fingerprint.
func newMessageSeen(author protocol.UserID, in protocol.Place, id protocol.MessageID, content *automod.Content) *protocol.MessageSeen {
	fingerprint, letters := automod.Fingerprint(content)
	if fingerprint == 0 {
		return nil
	}
	return &protocol.MessageSeen{Author: author, Channel: in.Channel, Message: id, Fingerprint: fingerprint, Letters: letters}
}

// reportIfWatched adds to out the report of a new message, if the community watches its author and has not seen it yet.
func (s *State) reportIfWatched(t turn.Turn, id protocol.MessageID, content *automod.Content, out *turn.Outcome) {
	if content.RepeatedIn > 0 || !s.rules.IsWatched(t) {
		return
	}
	if seen := newMessageSeen(t.Caller.UserID, s.place, id, content); seen != nil {
		out.Messages = append(out.Messages, s.toCommunity(seen))
	}
}

// repeatCheck is the question in how many channels the author has sent a draft. The draft waits for the answer, because
// spammers send to all channels at once.
type repeatCheck struct {
	community protocol.CommunityID // zero: no rule needs the answer
	channels  int
}

func (s *State) newRepeatCheck(t turn.Turn) repeatCheck {
	screen, _ := s.rules.Screen(t.Caller) // acceptDraft reports both errors
	if !screen.CountsRepeats(t.Now) || s.rules.CheckChange(t) != nil {
		return repeatCheck{}
	}
	return repeatCheck{community: s.rules.Community()}
}

func (c *repeatCheck) mustAsk() bool { return !c.community.IsZero() }

// countRepeats answers the repeatCheck of a draft whose files are loaded.
func (st *storage) countRepeats(ctx context.Context, author protocol.UserID, d *draft) {
	if !d.repeats.mustAsk() {
		return
	}
	content := automod.Content{Extra: d.extra}
	for _, span := range d.spans {
		content.Spans = append(content.Spans, protocol.Span{Type: span.Type, Text: span.Text})
	}
	for _, file := range d.loadedFiles {
		content.Files = append(content.Files, file.Attachment)
	}
	seen := newMessageSeen(author, st.place, d.id, &content)
	if seen == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, repeatTimeout)
	defer cancel()
	answer, err := st.ask(ctx, string(protocol.KindCommunity), d.repeats.community.String(), seen)
	if repeats, ok := answer.(*protocol.Repeats); ok {
		d.repeats.channels = repeats.Channels
	} else {
		st.log.Debug("a message was not checked for repeats, because its community did not answer", "error", err)
	}
}
