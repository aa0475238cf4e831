package conversation

import (
	"cmp"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// screen checks content against the AutoMod rules, and returns the alert and the timeout for the community. Call it after
// all other checks and before any change. Pass an error to turn.RefuseAfter. c is nil for what costs nothing.
func (s *State) screen(t turn.Turn, content *automod.Content, c *count) (actions []turn.Message, refusal error) {
	screen, err := s.rules.Screen(t.Caller)
	if err != nil || screen.IsEmpty() {
		return nil, err
	}
	isCounted := c != nil && c.answer != nil
	if isCounted {
		s.addCount(content, c)
	}
	hits := screen.Check(content, t.Now)
	refusal = cmp.Or(hits.Refusal(), content.WaitRefusal())
	if refusal == nil && c != nil && !isCounted && screen.Counts(t.Now) {
		s.describe(t, c, content)
		c.question.Cost.SkipsCopies = c.message != nil && screen.Has(protocol.AutoModRepeats, t.Now)
		if !screen.Has(protocol.AutoModAllowance, t.Now) {
			c.question.Cost = nil
		}
		return nil, errUncounted
	}
	if hits == nil {
		return nil, refusal
	}
	about := protocol.RaiseAlert{User: authorOf(t.Caller), Channel: s.place.Channel}
	if refusal == nil && c != nil && c.message != nil {
		about.Message = c.message.ID
	}
	for _, action := range hits.Actions(t.Caller, content, about) {
		actions = append(actions, s.toCommunity(action))
	}
	return actions, refusal
}

// screenLabel is screen for a reaction, which can be any text.
func (s *State) screenLabel(t turn.Turn, label string, c *count) ([]turn.Message, error) {
	content := automod.Content{Label: label}
	if !content.SaysSomething() {
		c = nil
	}
	return s.screen(t, &content, c)
}

// screenEdit is screen for what an edit brings, so that the author of a message that is older than a rule can still
// remove its files.
func (s *State) screenEdit(t turn.Turn, req *protocol.EditMessage, content automod.Content, c *count) ([]turn.Message, error) {
	old := c.earlier
	edited := c.message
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
	return s.screen(t, &content, c)
}

// screenName is screen for a change of the thread below anyone's message.
func (s *State) screenName(t turn.Turn, old, changed *protocol.Message, c *count) ([]turn.Message, error) {
	var content automod.Content
	if addNewName(&content, old, changed); content.Extra == nil {
		return nil, nil
	}
	return s.screen(t, &content, c)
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
