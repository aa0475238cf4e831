package conversation

import (
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// screen checks content against the AutoMod rules, and returns the alert and the timeout for the community. Call it after
// all other checks and before any change. Pass an error to turn.RefuseAfter. message is zero if it isn't the caller's.
func (s *State) screen(t turn.Turn, message protocol.MessageID, content *automod.Content) (actions []turn.Message, refusal error) {
	screen, err := s.rules.Screen(t.Caller)
	hits := screen.Check(content, t.Now)
	if hits == nil {
		return nil, err
	}
	if refusal = hits.Refusal(); refusal != nil {
		message = protocol.MessageID{}
	}
	about := protocol.RaiseAlert{User: authorOf(t.Caller), Channel: s.place.Channel, Message: message}
	for _, action := range hits.Actions(t.Caller, content, about) {
		actions = append(actions, s.toCommunity(action))
	}
	return actions, refusal
}

// screenLabel is screen for a reaction.
func (s *State) screenLabel(t turn.Turn, label string) ([]turn.Message, error) {
	return s.screen(t, protocol.MessageID{}, &automod.Content{Label: label})
}

// screenEdit is screen for what an edit brings, so that the author of a message that is older than a rule can still
// remove its files.
func (s *State) screenEdit(t turn.Turn, old, edited *protocol.Message, req *protocol.EditMessage, content automod.Content) (
	[]turn.Message, error,
) {
	isOld := func(a protocol.Attachment) bool { return hasFile(old, a.ID) }
	content.Files = slices.DeleteFunc(slices.Clone(edited.Attachments), isOld)
	if req.Spans != nil {
		content.Spans = rules.OwnSpans(edited)
	}
	if req.Rich != nil && edited.Extra != nil {
		content.Extra = new(*edited.Extra)
		content.Extra.Thread = nil
	}
	addNewName(&content, old, edited)
	return s.screen(t, old.ID, &content)
}

// screenName is screen for a change of the thread below anyone's message.
func (s *State) screenName(t turn.Turn, old, changed *protocol.Message) ([]turn.Message, error) {
	var content automod.Content
	addNewName(&content, old, changed)
	return s.screen(t, protocol.MessageID{}, &content)
}

func addNewName(content *automod.Content, old, changed *protocol.Message) {
	if threadName(changed) != threadName(old) {
		content.Extra = new(protocol.ValueOr(content.Extra, protocol.MessageExtra{}))
		content.Extra.Thread = changed.Thread()
	}
}

func (s *State) toCommunity(msg any) turn.Message {
	return turn.Message{Kind: protocol.KindCommunity, ID: s.rules.Community().String(), Msg: msg}
}
