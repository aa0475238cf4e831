package conversation

import (
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// Where a rule counts messages, a request is handled twice. The first time, screen ends it with errUncounted, after all other checks,
// so that a request that fails anyway costs nothing. Then the community counts it, and the second time screen has the answer. The
// request waits for that, because spammers send to all channels at once.

var errUncounted = errors.New("the community has yet to count this request")

// countTimeout is how long a request waits for the community. Then it passes.
const countTimeout = 2 * time.Second

// count is what the community learns about a request, and what it answers.
type count struct {
	// The handler sets these before it calls screen.
	message, earlier *protocol.Message // nil: the request makes no message, or has no earlier version
	pings            bool              // in another way than a new message does

	question *protocol.MessageSeen
	answer   *protocol.Repeats
}

func (c *count) isOfNewMessage() bool { return c.message != nil && c.earlier == nil }

// describe sets the question. content matters only without a message.
func (s *State) describe(t turn.Turn, c *count, content *automod.Content) {
	var earlier automod.Print
	if c.earlier != nil {
		earlier = automod.Fingerprint(new(automod.ContentOf(c.earlier)))
	}
	id := newMessageID()
	if c.message != nil {
		id = c.message.ID
		content = new(automod.ContentOf(c.message))
	}
	seen := automod.Fingerprint(content).Seen(earlier, t.Caller.UserID, s.place.Channel, id)
	if c.message == nil { // members give many messages the same reaction
		seen.Fingerprint = 0
	}
	seen.IsPlain = seen.IsPlain && !c.pings && !slices.ContainsFunc(content.Spans, isMention)
	seen.Cost.Reaches = seen.Cost.Reaches || c.pings
	c.question = seen
}

func isMention(span protocol.Span) bool { return span.UserID != nil || mentionsMany(span) }

func mentionsMany(span protocol.Span) bool {
	return span.RoleID != nil || span.AliasID != nil || span.SpecialKind != nil
}

// A user who has written lately is in the conversation, until their last message is followed by this many pings of them.
const (
	freePingsOfAuthor = 4
	freePingsOfOthers = 5
)

// addPings adds to the cost of a new message whom it notifies.
func (s *State) addPings(cost *protocol.Cost, author protocol.UserID, m *protocol.Message) {
	if m.IsForward() || m.Extra != nil && m.Extra.Silent {
		return
	}
	cost.Reaches = cost.Reaches || slices.ContainsFunc(m.Spans, mentionsMany)
	for _, user := range rules.NamedIn(m) {
		if user != author && !cost.Reaches {
			own, others, hasWritten := s.recentSends.unansweredPings(user, author)
			cost.Reaches = !hasWritten || own >= freePingsOfAuthor
			cost.Crowds = cost.Crowds || others >= freePingsOfOthers
		}
	}
}

// countThenRun asks the community, and then runs the job, which handles the request again.
func (s *State) countThenRun(t turn.Turn, c *count, j loadJob) turn.Outcome {
	community := s.rules.Community().String()
	j.caller = t.Caller
	j.beforeLoad = func() { // only now has the channel accepted the author's earlier messages
		if cost := c.question.Cost; cost != nil && c.isOfNewMessage() {
			cost.Nonce = c.message.Nonce
			s.addPings(cost, c.question.Author, c.message)
		}
	}
	j.load = func(ctx context.Context) error {
		if c.answer != nil { // a load may run again
			return nil
		}
		ctx, cancel := context.WithTimeout(ctx, countTimeout)
		defer cancel()
		reply, err := s.storage.ask(ctx, string(protocol.KindCommunity), community, c.question)
		answer, isAnswered := reply.(*protocol.Repeats)
		if !isAnswered {
			s.storage.log.Debug("a message was not counted, because its community did not answer", "error", err)
			answer = new(protocol.Repeats)
		}
		c.answer = answer
		return nil
	}
	return s.loadThenRun(j)
}

// withCount runs the handler of a request about a message that calls screen, and runs it again if the request had to be counted.
func (s *State) withCount(t turn.Turn, e *entry, needs protocol.Action,
	handle func(turn.Turn, *entry, *count) (turn.Outcome, error),
) (turn.Outcome, error) {
	c := new(count)
	if out, err := handle(t, e, c); !errors.Is(err, errUncounted) {
		return out, err
	}
	id := e.msg.ID
	return s.countThenRun(t, c, loadJob{queue: queueKey{message: id}, needs: needs, run: func(t turn.Turn) (turn.Outcome, error) {
		if e := s.byID[id]; e != nil { // withMessage would put it behind later requests
			return handle(t, e, c)
		}
		return s.withMessage(t, id, needs, func(t turn.Turn, e *entry) (turn.Outcome, error) { return handle(t, e, c) })
	}}), nil
}

// addCount completes content with the community's answer, which removeCopies may have overtaken.
func (s *State) addCount(content *automod.Content, c *count) {
	content.Repeats.Wait = c.answer.Wait
	if c.message == nil { // a rule on repeats is only about messages
		return
	}
	content.Repeats = *c.answer
	content.Seen = *c.question
	if c.isOfNewMessage() && slices.Contains(s.removedCopies, c.message.ID) {
		content.Repeats.Copies = math.MaxInt
	}
}

// answeredBy returns those whom a person's new message answers. parent may be nil.
func answeredBy(author protocol.Caller, m *protocol.Message, parent *entry) (users []protocol.UserID) {
	if author.IsProgram() {
		return nil
	}
	if parent != nil && parent.msg.AuthorID != nil && !isAnnouncement(parent.msg) {
		users = append(users, *parent.msg.AuthorID)
	}
	return append(users, rules.NamedIn(m)...)
}

// reportUncounted adds to out what the community wants to know about a new message that no rule has counted.
func (s *State) reportUncounted(t turn.Turn, c *count, parent *entry, out *turn.Outcome) {
	if c.answer != nil {
		return
	}
	if s.rules.IsWatched(t) {
		s.describe(t, c, nil /* content */)
		c.question.Cost = nil
		out.Messages = append(out.Messages, s.toCommunity(c.question))
	}
	if answered := answeredBy(t.Caller, c.message, parent); len(answered) > 0 && s.rules.IsScreened() {
		out.Messages = append(out.Messages, s.toCommunity(&protocol.MessageSeen{Author: t.Caller.UserID, Answers: answered}))
	}
}
