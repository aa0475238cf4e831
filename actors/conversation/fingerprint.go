package conversation

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// repeatTimeout is how long a message waits for the community. Then it counts as no repeat.
const repeatTimeout = 2 * time.Second

// maxRemovedCopies limits State.removedCopies, which only has to outlast repeatTimeout.
const maxRemovedCopies = 2 * protocol.MaxErased

// maxPings limits what is compared of one message. The rules on mentions are for more.
const maxPings = 20

// pingsOf returns whom a draft would notify by name.
func (s *State) pingsOf(author protocol.UserID, d *draft) (p automod.Pings) {
	if d.isSilent || !d.forwardOf.IsZero() {
		return p
	}
	add := func(user protocol.UserID, isReply bool) {
		if user != author && len(p.List) < maxPings &&
			!slices.ContainsFunc(p.List, func(old protocol.Ping) bool { return old.User == user }) {
			p.List = append(p.List, protocol.Ping{User: user, WroteAt: s.recentSends.lastOf(user), IsReply: isReply})
		}
	}
	for _, span := range d.spans {
		if id := cmp.Or(span.UserID, span.RoleID, span.AliasID, span.SpecialKind); id != nil {
			user, _ := protocol.ParseID[protocol.UserID](*id)
			add(user, false)
			p.HasMention = true
		}
	}
	if original := s.byID[d.reply.original]; !d.reply.isSilent && !d.reply.original.IsZero() {
		if original == nil {
			add(protocol.UserID(d.reply.original), true) // stands in for its author
		} else if original.msg.AuthorID != nil {
			add(*original.msg.AuthorID, true)
		}
	}
	return p
}

// reportIfWatched adds to out the report of a new message, if the community watches its author and has not seen it yet.
func (s *State) reportIfWatched(t turn.Turn, d *draft, content *automod.Content, out *turn.Outcome) {
	if content.Repeats != (protocol.Repeats{}) || !s.rules.IsWatched(t) {
		return
	}
	if seen := automod.Fingerprint(content).Seen(t.Caller.UserID, s.place.Channel, d.id, s.pingsOf(t.Caller.UserID, d)); seen != nil {
		out.Messages = append(out.Messages, s.toCommunity(seen))
	}
}

// repeatCheck is the question how often the author has sent a draft. The draft waits for the answer, because spammers send to all
// channels at once.
type repeatCheck struct {
	community protocol.CommunityID // zero: no rule needs the answer
	pings     automod.Pings
	print     automod.Print
	answer    protocol.Repeats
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
	d.repeats.print = automod.Fingerprint(&content)
	st.askForRepeats(ctx, &d.repeats, author, d.id)
}

func (st *storage) askForRepeats(ctx context.Context, c *repeatCheck, author protocol.UserID, id protocol.MessageID) {
	seen := c.print.Seen(author, st.place.Channel, id, c.pings)
	if seen == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, repeatTimeout)
	defer cancel()
	answer, err := st.ask(ctx, string(protocol.KindCommunity), c.community.String(), seen)
	if repeats, ok := answer.(*protocol.Repeats); ok {
		c.answer = *repeats
	} else {
		st.log.Debug("a message was not checked for repeats, because its community did not answer", "error", err)
	}
}

// addRepeats completes content with the answer to its repeatCheck, which removeCopies may have overtaken.
func (s *State) addRepeats(content *automod.Content, id protocol.MessageID, c repeatCheck) {
	content.Repeats, content.Print = c.answer, c.print
	if slices.Contains(s.removedCopies, id) {
		content.Repeats.Pings = math.MaxInt
	}
}

// countThenChange compares a message again with the content that an edit or a file gives it, and then calls change. named has the
// users whom the change notifies.
func (s *State) countThenChange(t turn.Turn, e *entry, op *protocol.Operation, content func(*automod.Content), named []protocol.UserID,
	change func(turn.Turn, *entry, repeatCheck) (turn.Outcome, error),
) (turn.Outcome, error) {
	check, author := s.newRepeatCheck(t), t.Caller.UserID
	if !check.mustAsk() || content == nil || s.checkOwnMessage(t, op, e) != nil {
		return change(t, e, repeatCheck{})
	}
	changed, id := automod.ContentOf(e.msg), e.msg.ID
	content(&changed)
	for _, user := range named[:min(len(named), maxPings)] {
		check.pings.List = append(check.pings.List, protocol.Ping{User: user, WroteAt: s.recentSends.lastOf(user)})
		check.pings.HasMention = true
	}
	return s.loadThenRun(loadJob{
		queue: queueKey{message: id}, caller: t.Caller, needs: op.Permission,
		load: func(ctx context.Context) error {
			check.print = automod.Fingerprint(&changed)
			s.storage.askForRepeats(ctx, &check, author, id)
			if len(named) == 0 {
				check.answer.Pings = 0
			}
			return nil
		},
		run: func(t turn.Turn) (turn.Outcome, error) {
			return s.withMessage(t, id, op.Permission, func(t turn.Turn, e *entry) (turn.Outcome, error) { return change(t, e, check) })
		},
	}), nil
}

// additionPrint makes all additions of followers to threads copies of each other.
var additionPrint = automod.Print{Hash: 1, Letters: 1, Links: []uint64{1}, HasPayload: true}

// countThenAdd calls add unless the caller has added too many followers. That has no other consequence, because it may be honest.
func (s *State) countThenAdd(t turn.Turn, add turn.Continuation) (turn.Outcome, error) {
	check := s.newRepeatCheck(t)
	if check.print = additionPrint; !check.mustAsk() {
		return add(t)
	}
	return s.loadThenRun(loadJob{
		queue: queueKey{author: t.Caller.UserID}, caller: t.Caller, needs: protocol.ThreadAddFollower.Permission,
		load: func(ctx context.Context) error {
			s.storage.askForRepeats(ctx, &check, t.Caller.UserID, newMessageID())
			return nil
		},
		run: func(t turn.Turn) (turn.Outcome, error) {
			additions := automod.Content{Repeats: protocol.Repeats{Copies: check.answer.Copies}}
			if _, refusal := s.screen(t, protocol.MessageID{}, &additions); refusal != nil {
				return turn.Outcome{}, refusal
			}
			return add(t)
		},
	}), nil
}

// removeCopies moves the copies of a repeated message to the trash. The load finds all that were accepted before this turn, and
// addRepeats stops the others.
func (s *State) removeCopies(_ turn.Turn, m *protocol.RemoveCopies) (turn.Outcome, error) {
	if len(m.Messages) == 0 {
		return turn.Outcome{}, nil
	}
	s.removedCopies = append(s.removedCopies, m.Messages...)
	s.removedCopies = s.removedCopies[max(0, len(s.removedCopies)-maxRemovedCopies):]
	var loaded storedMessages
	return s.loadThenRun(loadJob{
		reachesTrash: true, queue: queueKey{message: m.Messages[0]},
		load: func(ctx context.Context) (err error) {
			if loaded, err = s.storage.messages(ctx, m.Messages); err != nil {
				return err
			}
			return s.storage.addParents(ctx, loaded)
		},
		run: func(t turn.Turn) (turn.Outcome, error) {
			sent := slices.DeleteFunc(slices.Clone(m.Messages), func(id protocol.MessageID) bool { return loaded[id] == nil })
			if len(sent) == 0 {
				return turn.Outcome{}, nil
			}
			return s.erase(t, &protocol.EraseMessages{Messages: sent, Removal: &m.Removal}, loaded), nil
		},
	}), nil
}
