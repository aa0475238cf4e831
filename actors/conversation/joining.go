package conversation

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// joinText is what clients show that don't know protocol.AnnouncesJoin. It has no name, so that a deleted account leaves none.
const joinText = "Joined the community."

// announceJoin posts that a user has joined. The user is the author, but needs no permission, and slow mode doesn't count the
// message. It notifies nobody.
func (s *State) announceJoin(t turn.Turn, req *protocol.AnnounceJoin) (turn.Outcome, error) {
	if s.isDeleted() || s.byID[req.Message] != nil {
		return turn.Outcome{}, nil
	}
	out := s.addMessage(t, s.newAnnouncement(t, req.Message, req.User, protocol.AnnouncesJoin, joinText), nil /* no parent */)
	out.Reply = nil
	return out, nil
}

func (s *State) newAnnouncement(t turn.Turn, id protocol.MessageID, author protocol.UserID, announces, text string) *protocol.Message {
	spans, _ := rules.NewSpans(id, []protocol.SpanInput{{Type: protocol.SpanPlaintext, Text: &text}}) // the texts are constants
	return &protocol.Message{
		ID: id, ChannelID: s.channel, AuthorID: &author, SentAt: t.Now, Spans: spans, SearchText: rules.SearchText(spans),
		Reactions: []protocol.Reaction{}, Attachments: []protocol.Attachment{}, PendingAttachments: new(0),
		Extra: &protocol.MessageExtra{Announces: announces},
	}
}

func isAnnouncement(m *protocol.Message) bool { return m.Extra.IsAnnouncement() }
