package conversation

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// checkMaySendRich returns an error unless the author may put rich, which may be nil, into a message.
func (s *State) checkMaySendRich(author protocol.Caller, rich *protocol.RichContent) error {
	switch {
	case rich == nil:
		return nil
	case !author.IsProgram():
		return rules.ErrRichForPrograms
	case author.Bot && len(protocol.ValueOr(rich.Embeds, nil)) > 0:
		return s.rules.CheckStillAllowed(author, protocol.ActionEmbedLinks)
	}
	return nil
}

// editRich changes the text and the rich content of a program's message, which already has its new attachments. spans
// may be nil. It returns the rows that store the change.
func editRich(t turn.Turn, m *protocol.Message, spans []protocol.Span, req *protocol.EditMessage) ([]persistence.Row, error) {
	changed := *m
	if wasThinking := rules.StopThinking(&changed); !wasThinking && !req.OnlySetsPreviews() {
		changed.EditedAt = t.Now.Ptr()
	}
	if err := rules.WithRich(&changed, spans, new(protocol.ValueOr(req.Rich, protocol.RichContent{}))); err != nil {
		return nil, err
	}
	m.Spans, m.SearchText, m.EditedAt = changed.Spans, changed.SearchText, changed.EditedAt
	rows := []persistence.Row{&persistence.EditRow{ID: m.ID, EditedAt: protocol.ValueOr(m.EditedAt, 0), SearchText: m.SearchText, Spans: m.Spans}}
	return append(rows, setPreviews(m, rules.ExtraAfterEdit(&changed))...), nil
}
