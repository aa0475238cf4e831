package conversation

import (
	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// reportIfWatched adds to out the report of a new message, if the community watches its author.
func (s *State) reportIfWatched(t turn.Turn, m *protocol.Message, out *turn.Outcome) {
	if !s.rules.IsWatched(t) {
		return
	}
	seen := &protocol.MessageSeen{Author: t.Caller.UserID, Channel: s.place.Channel, Message: m.ID}
	if seen.Fingerprint, seen.Letters = automod.Fingerprint(m.Spans, m.Attachments); seen.Fingerprint != 0 {
		out.Messages = append(out.Messages, turn.Message{Kind: protocol.KindCommunity, ID: s.rules.Community().String(), Msg: seen})
	}
}
