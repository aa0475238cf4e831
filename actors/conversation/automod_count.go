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

	print    automod.Print
	question *protocol.MessageSeen
	answer   *protocol.Repeats
}

func (c *count) isOfNewMessage() bool { return c.message != nil && c.earlier == nil }

// describe sets the print and the question. content matters only without a message.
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
	c.print = automod.Fingerprint(content)
	seen := c.print.Seen(earlier)
	seen.Author = t.Caller.UserID
	seen.Channel = s.place.Channel
	seen.Message = id
	seen.IsPlain = seen.IsPlain && !c.pings && !slices.ContainsFunc(content.Spans, isMention)
	seen.Cost.Reaches = seen.Cost.Reaches || c.pings
	c.question = seen
}

func isMention(span protocol.Span) bool { return span.UserID != nil || mentionsMany(span) }

func mentionsMany(span protocol.Span) bool {
	return span.RoleID != nil || span.AliasID != nil || span.SpecialKind != nil
}

// pingsOutsider reports whether a new message notifies someone who isn't in a conversation with its author.
func (s *State) pingsOutsider(author protocol.UserID, m *protocol.Message) bool {
	if m.IsForward() || m.Extra != nil && m.Extra.Silent {
		return false
	}
	return slices.ContainsFunc(m.Spans, mentionsMany) || slices.ContainsFunc(rules.NamedIn(m), func(user protocol.UserID) bool {
		return user != author && !s.recentSends.expectsPing(user, author)
	})
}

// countThenRun asks the community, and then runs the job, which handles the request again.
func (s *State) countThenRun(t turn.Turn, c *count, j loadJob) turn.Outcome {
	community := s.rules.Community().String()
	j.caller = t.Caller
	j.beforeLoad = func() { // only now has the channel accepted the author's earlier messages
		if cost := c.question.Cost; cost != nil && c.isOfNewMessage() {
			cost.Reaches = cost.Reaches || s.pingsOutsider(c.question.Author, c.message)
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
		return s.withMessage(t, id, needs, func(t turn.Turn, e *entry) (turn.Outcome, error) { return handle(t, e, c) })
	}}), nil
}

// addCount completes content with the community's answer, which removeCopies may have overtaken.
func (s *State) addCount(content *automod.Content, c *count) {
	content.Repeats = *c.answer
	content.Print = c.print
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

// reportUncounted adds to out the report of a new message that no rule has counted, if the community wants to know about it.
func (s *State) reportUncounted(t turn.Turn, c *count, parent *entry, out *turn.Outcome) {
	if c.answer != nil || !s.rules.IsScreened() && !s.rules.IsWatched(t) {
		return
	}
	if answered := answeredBy(t.Caller, c.message, parent); len(answered) > 0 || s.rules.IsWatched(t) {
		s.describe(t, c, nil /* content */)
		c.question.Cost = nil
		c.question.Answers = answered
		out.Messages = append(out.Messages, s.toCommunity(c.question))
	}
}
