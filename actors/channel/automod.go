package channel

import (
	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// showsText has the operations whose handlers call Screen. Before a user's first one, the channel asks the community
// which rules apply, so readers cost nothing.
var showsText = map[string]bool{
	protocol.MessageSend.Name: true, protocol.MessageEdit.Name: true, protocol.MessageForward.Name: true,
	protocol.ThreadReply.Name: true, protocol.ThreadUpdate.Name: true, protocol.PostCreate.Name: true,
	protocol.PollCreate.Name: true, protocol.AttachmentAdd.Name: true, protocol.ReactionAdd.Name: true,
	protocol.ThreadAddFollower.Name: true,
}

func (a *cachedAccess) lacksScreen() bool { return a.Screened && a.screen == nil }

// askForScreen returns the verdict that completes a. If a is invalidated meanwhile, the outdated answer is dropped with it.
func (s *State) askForScreen(c protocol.Caller, a *cachedAccess) turn.Verdict {
	question, filter := &protocol.AskScreening{Channel: s.id, User: c.UserID, IsProgram: c.IsProgram()}, s.filter
	if filter != nil {
		question.KnownDigest = filter.Digest
	}
	compile := func(reply any) {
		if screening := reply.(*protocol.Screening); len(screening.Rules) > 0 {
			filter = automod.Shared(screening.Digest, screening.Rules)
		}
	}
	return turn.Verdict{
		Key: c.UserID, // as for the access, so that the user's requests keep their order
		Ask: &turn.Ask{Kind: protocol.KindCommunity, ID: s.settings.Community.String(), Msg: question, Prepare: compile},
		StoreAnswer: func(_ turn.Turn, answer turn.Answer) {
			screening := answer.Reply.(*protocol.Screening)
			if len(screening.Rules) > 0 {
				s.filter = filter
			}
			a.screen = &automod.Screen{Filter: filter, Applying: screening.Applying, RegisteredAt: screening.RegisteredAt}
		},
	}
}

// fetchScreen is askForScreen for a request that doesn't pass authorize.
func (s *State) fetchScreen(c protocol.Caller, a *cachedAccess, next turn.Continuation) turn.Outcome {
	verdict := s.askForScreen(c, a)
	return turn.Outcome{Asks: []turn.Ask{*verdict.Ask}, OnAnswers: func(t turn.Turn, answers []turn.Answer) (turn.Outcome, error) {
		if answers[0].Err != nil {
			return turn.Outcome{}, answers[0].Err
		}
		verdict.StoreAnswer(t, answers[0])
		return next(t)
	}}
}

// IsScreened implements conversation.Rules.
func (s *State) IsScreened() bool { return s.access.isScreened }

// Screen implements conversation.Rules.
func (s *State) Screen(c protocol.Caller) (automod.Screen, error) {
	if c.Owner || !s.access.isScreened {
		return automod.Screen{}, nil
	}
	a := s.access.users[c.UserID]
	if a == nil || a.lacksScreen() { // invalidated while the request waited; the client repeats it
		return automod.Screen{}, protocol.ErrUnavailable
	}
	return protocol.ValueOr(a.screen, automod.Screen{}), nil
}
