package conversation

import (
	"fmt"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var errTooManyEmoji = protocol.BadRequest(protocol.ReasonTooManyReactions, fmt.Sprintf("A message can have at most %d different reactions", rules.MaxReactionKinds))

// A reaction event lists all users who reacted. So popular messages are throttled: each event starts an interval of silence.
const (
	throttleThreshold   = 100         // a message with more reactions than this is throttled
	throttleInterval    = time.Second // the shortest interval; it grows with the reactions: 500 reactions give 5 s
	maxThrottleInterval = 30 * time.Second
)

// addReaction adds the caller's reaction to a message. If the reaction already exists, it only publishes the event
// again. The same emoji can be written with or without invisible characters; all these forms count as one reaction.
func (s *State) addReaction(t turn.Turn, req protocol.AddReaction) (turn.Outcome, error) {
	if err := rules.CheckEmoji(req.Emoji); err != nil {
		return turn.Outcome{}, err
	}
	emoji, needs := s.newReactionCheck(req), protocol.ReactionAdd.Permission
	add := func(t turn.Turn, e *entry, c *count) (turn.Outcome, error) {
		if err := s.checkReact(t, e, req.MessageID); err != nil {
			return turn.Outcome{}, err
		}
		added := protocol.Reacted{Emoji: shownForm(e, req.Emoji), User: t.Caller.UserID}
		var rows []persistence.Row
		var actions []turn.Message
		i := indexEmoji(e.msg.Reactions, req.Emoji)
		if isNewEmoji := i < 0; isNewEmoji || !slices.Contains(e.msg.Reactions[i].UserIDs, added.User) {
			if isNewEmoji && !emoji.mayReactWith(req.Emoji) {
				return turn.Outcome{}, errUnknownEmoji
			}
			if isNewEmoji && len(e.msg.Reactions) >= rules.MaxReactionKinds {
				return turn.Outcome{}, errTooManyEmoji
			}
			if isNewEmoji {
				var err error
				actions, err = s.screenLabel(t, rules.ReactionText(req.Emoji), c)
				if err != nil {
					return turn.RefuseAfter(actions, err)
				}
			}
			rows = append(rows, &persistence.ReactionRow{
				ID: newRowID(), Message: e.msg.ID, Emoji: added.Emoji, User: added.User, At: t.Now,
			})
			s.appendReaction(e, added)
		}
		out, isThrottled := s.reactionOutcome(t, e, rows, added.Emoji)
		out.MessagesWhenStored = actions
		if !isThrottled { // recordEvent creates the event, and also keeps it for clients that reconnect
			out.Events = []protocol.Event{s.recordEvent(t, protocol.EventReactionAdded.With(protocol.ReactionAdded{
				MessageID: e.msg.ID, Reaction: e.msg.Reactions[indexEmoji(e.msg.Reactions, req.Emoji)],
				ChannelID: s.channel, DirectMessageGroupID: s.group, ParentMessageID: e.msg.ParentMessageID,
				UserID: added.User,
			}))}
		}
		if len(rows) > 0 {
			out.Events = append(out.Events, s.reactionChangedEvents(e.msg, added, true /* added */)...)
		}
		return out, nil
	}
	return s.withMessageAndEmoji(t, req.MessageID, nil /* no files */, &emoji, needs,
		func(t turn.Turn, e *entry, _ loadedFiles) (turn.Outcome, error) { return s.withCount(t, e, needs, add) })
}

// removeReaction removes the caller's reaction in any form of the emoji. It publishes the event even if there was none.
func (s *State) removeReaction(t turn.Turn, req protocol.RemoveReaction) (turn.Outcome, error) {
	return s.withMessage(t, req.MessageID, protocol.ReactionRemove.Permission, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		if err := s.checkReact(t, e, req.MessageID); err != nil {
			return turn.Outcome{}, err
		}
		removed := protocol.Reacted{Emoji: shownForm(e, req.Emoji), User: t.Caller.UserID}
		var rows []persistence.Row
		for _, r := range e.reactions {
			if removed.Same(r) {
				rows = append(rows, &persistence.DeleteReactionRow{Message: e.msg.ID, Emoji: r.Emoji, User: r.User})
			}
		}
		if len(rows) > 0 {
			s.setReactions(e, slices.DeleteFunc(slices.Clone(e.reactions), removed.Same))
		}
		out, isThrottled := s.reactionOutcome(t, e, rows, removed.Emoji)
		if !isThrottled {
			out.Events = []protocol.Event{s.allReactionsEvent(t, e, removed.Emoji, &removed.User)}
		}
		if len(rows) > 0 {
			out.Events = append(out.Events, s.reactionChangedEvents(e.msg, removed, false /* added */)...)
		}
		return out, nil
	})
}

func (s *State) checkReact(t turn.Turn, e *entry, id protocol.MessageID) error {
	if e == nil { // only instance owners get "not found"; all others get "forbidden"
		return hideNotFound(t.Caller, protocol.NotFound(protocol.ReasonMessageNotFound, "Message "+id.String()+" not found"))
	}
	return s.rules.CheckChange(t) // the channel or group decides whether the caller may change anything now
}

func (s *State) setReactions(e *entry, reactions []protocol.Reacted) {
	s.replaceReactions(e, protocol.GroupReactions(reactions), reactions)
}

// appendReaction doesn't copy the lists of users. Earlier versions of the message share their arrays, but end before the new user.
func (s *State) appendReaction(e *entry, added protocol.Reacted) {
	grouped, index := slices.Clone(e.msg.Reactions), e.reactionIndex
	i := indexEmoji(grouped, added.Emoji)
	if i < 0 {
		i, grouped = len(grouped), append(grouped, protocol.Reaction{Emoji: added.Emoji})
	}
	grouped[i].UserIDs = append(grouped[i].UserIDs, added.User)
	s.replaceReactions(e, grouped, append(e.reactions, added))
	if index != nil {
		index.add(added.User, i)
		e.reactionIndex = index
	}
}

// reactionOutcome returns the outcome for an added or removed reaction, without the event. During an interval, isThrottled
// is true, and the event follows when the interval ends. Otherwise the handler adds the event, and an interval may start.
func (s *State) reactionOutcome(t turn.Turn, e *entry, rows []persistence.Row, emoji string) (out turn.Outcome, isThrottled bool) {
	m, reactions := e.msg, e.msg.Reactions
	if t.Caller.CountsReactions {
		reactions = protocol.CountedReactions(reactions, t.Caller.UserID)
	}
	out = turn.Outcome{
		Reply: &protocol.ReactedMessage{ // the message without spans and attachments
			ID: m.ID, ChannelID: m.ChannelID, DirectMessageGroupID: m.DirectMessageGroupID, AuthorID: m.AuthorID,
			SentAt: m.SentAt, EditedAt: m.EditedAt, DeletedAt: m.DeletedAt, PendingAttachments: m.PendingAttachments,
			SearchText: m.SearchText, Pinned: m.Pinned, PinnedAt: m.PinnedAt, PinnedBy: m.PinnedBy,
			DeletedBy: m.DeletedBy, DeletedByReason: m.DeletedByReason, ParentMessageID: m.ParentMessageID,
			ReplyCount: m.ReplyCount, LastReplyAt: m.LastReplyAt, Reactions: reactions,
		},
		Rows: rows, ReplyWhenStored: true,
		OnRefused: func(turn.Turn, error) turn.Outcome { return s.reloadMessage(m.ID) },
	}
	isThrottled = s.deferEvent(throttleKey{m.ID, throttledReactions}, func(t turn.Turn) turn.Outcome {
		event := s.allReactionsEvent(t, e, emoji, nil /* several users */)
		return turn.Outcome{Events: []protocol.Event{event}, Timers: s.throttleReactions(e)}
	})
	if !isThrottled && len(e.reactions) > throttleThreshold {
		out.Timers = s.throttleReactions(e)
	}
	publishCounts := func(turn.Turn) turn.Outcome { return s.publishReactionCounts(e) }
	if isThrottled && len(e.reactions) >= 2*throttleThreshold && !s.deferEvent(throttleKey{m.ID, throttledReactionCounts}, publishCounts) {
		counts := publishCounts(t)
		out.Events, out.Timers = counts.Events, counts.Timers
	}
	return out, isThrottled
}

// publishReactionCounts returns the short event for the time between two lists of users. The change log doesn't need it.
func (s *State) publishReactionCounts(e *entry) turn.Outcome {
	counts := make([]protocol.ReactionCount, len(e.msg.Reactions))
	for i, r := range e.msg.Reactions {
		counts[i] = protocol.ReactionCount{Emoji: r.Emoji, Count: len(r.UserIDs)}
	}
	event := protocol.EventReactionsCounted.With(protocol.ReactionsCounted{
		MessageID: e.msg.ID, Counts: counts, ChannelID: s.channel, DirectMessageGroupID: s.group, ParentMessageID: e.msg.ParentMessageID,
	})
	timers := s.startInterval(throttleKey{e.msg.ID, throttledReactionCounts}, throttleInterval)
	return turn.Outcome{Events: []protocol.Event{event.To(s.topic())}, Timers: timers}
}

// throttleReactions starts an interval for the events of a message, and returns its timer.
func (s *State) throttleReactions(e *entry) []turn.Timer {
	interval := throttleInterval * time.Duration(max(1, len(e.reactions)/throttleThreshold))
	return s.startInterval(throttleKey{e.msg.ID, throttledReactions}, min(interval, maxThrottleInterval))
}

// allReactionsEvent returns a reactionRemoved event. That event lists all current reactions, so it can also report
// several changes at once, even additions. removedBy is the user who removed a reaction, or nil for several changes.
func (s *State) allReactionsEvent(t turn.Turn, e *entry, emoji string, removedBy *protocol.UserID) protocol.Event {
	return s.recordEvent(t, protocol.EventReactionRemoved.With(protocol.ReactionRemoved{
		MessageID: e.msg.ID, Emoji: emoji, Reactions: e.msg.Reactions,
		ChannelID: s.channel, DirectMessageGroupID: s.group, ParentMessageID: e.msg.ParentMessageID, UserID: removedBy,
	}))
}

// indexEmoji returns the index of the reaction with this emoji in any form, or -1.
func indexEmoji(list []protocol.Reaction, emoji string) int {
	return slices.IndexFunc(list, func(r protocol.Reaction) bool { return protocol.SameEmoji(r.Emoji, emoji) })
}

// shownForm returns the form in which the message already shows this emoji. A new emoji is returned unchanged.
func shownForm(e *entry, emoji string) string {
	if i := indexEmoji(e.msg.Reactions, emoji); i >= 0 {
		return e.msg.Reactions[i].Emoji
	}
	return emoji
}
