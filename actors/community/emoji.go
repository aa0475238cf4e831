package community

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errNoEmoji      = protocol.NotFound(protocol.ReasonEmojiNotFound, "Emoji not found")
	errTooManyEmoji = protocol.Conflict(protocol.ReasonTooManyEmoji, fmt.Sprintf("A community can have at most %d emoji", protocol.MaxEmoji))
)

// emojiList has the custom emoji of a community. It is replaced and never changed, because replies share byName.
type emojiList struct {
	byName []protocol.CustomEmoji
	index  map[protocol.EmojiID]int // in byName
}

// newEmojiList sorts the list and keeps it.
func newEmojiList(list []protocol.CustomEmoji) emojiList {
	slices.SortFunc(list, func(a, b protocol.CustomEmoji) int { return strings.Compare(a.Name, b.Name) })
	index := make(map[protocol.EmojiID]int, len(list))
	for i, e := range list {
		index[e.ID] = i
	}
	return emojiList{list, index}
}

func (l emojiList) get(id protocol.EmojiID) (e protocol.CustomEmoji, exists bool) {
	if i, exists := l.index[id]; exists {
		return l.byName[i], true
	}
	return e, false
}

// without returns a copy of the other emoji.
func (l emojiList) without(id protocol.EmojiID) []protocol.CustomEmoji {
	return slices.DeleteFunc(slices.Clone(l.byName), func(e protocol.CustomEmoji) bool { return e.ID == id })
}

// checkListsExpressions lets all members list emoji and stickers, because an override can let a member without any permission
// read a channel.
func (s *State) checkListsExpressions(caller protocol.Caller) error {
	switch {
	case !s.callerAsMember(caller).Joined:
		return protocol.ErrForbidden
	case s.notFound:
		return errNoCommunity
	}
	return nil
}

func (s *State) listEmoji(t turn.Turn, _ protocol.ListEmoji) (turn.Outcome, error) {
	if err := s.checkListsExpressions(t.Caller); err != nil {
		return turn.Outcome{}, err
	}
	if len(s.emoji.byName) == 0 {
		return turn.Outcome{Reply: &[]protocol.CustomEmoji{}}, nil
	}
	return turn.Outcome{Reply: new(s.emoji.byName)}, nil
}

func (s *State) createEmoji(t turn.Turn, req protocol.CreateEmoji) (turn.Outcome, error) {
	if e, isRetry := s.emoji.get(req.ID); isRetry {
		return s.announceEmoji(protocol.EventEmojiCreated, e), nil
	}
	if len(s.emoji.byName) >= protocol.MaxEmoji {
		return turn.Outcome{}, errTooManyEmoji
	}
	e := protocol.CustomEmoji{ID: req.ID, CommunityID: s.id, Name: req.Name, FileID: req.FileID, CreatedBy: new(t.Caller.UserID), CreatedAt: t.Now}
	return turn.Await(func(ctx context.Context) error {
		return s.db.CreateEmoji(ctx, t.Lease, e)
	}, func(turn.Turn) (turn.Outcome, error) {
		s.emoji = newEmojiList(append(s.emoji.without(e.ID), e))
		return s.announceEmoji(protocol.EventEmojiCreated, e), nil
	})
}

func (s *State) renameEmoji(t turn.Turn, req protocol.RenameEmoji) (turn.Outcome, error) {
	e, exists := s.emoji.get(req.EmojiID)
	if !exists {
		return turn.Outcome{}, errNoEmoji
	}
	if err := t.Base.Merge(&req, e); err != nil {
		return turn.Outcome{}, err
	}
	e.Name = req.Name
	return turn.Await(func(ctx context.Context) error {
		return s.db.RenameEmoji(ctx, t.Lease, e.ID, e.Name)
	}, func(turn.Turn) (turn.Outcome, error) {
		s.emoji = newEmojiList(append(s.emoji.without(e.ID), e))
		return s.announceEmoji(protocol.EventEmojiUpdated, e), nil
	})
}

func (s *State) announceEmoji(event protocol.EventType[protocol.EmojiChanged], e protocol.CustomEmoji) turn.Outcome {
	changed := protocol.EmojiChanged{CommunityID: s.id, EmojiID: e.ID, Emoji: e}
	return turn.Outcome{Reply: &e, Events: []protocol.Event{s.toMembers(event.With(changed))}}
}

func (s *State) deleteEmoji(t turn.Turn, req protocol.DeleteEmoji) (turn.Outcome, error) {
	e, exists := s.emoji.get(req.EmojiID)
	if !exists {
		return turn.Outcome{}, errNoEmoji
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.TrashObject(ctx, t.Lease, s.trashItemFor(ctx, t, protocol.TrashedEmoji, e.ID))
	}, func(turn.Turn) (turn.Outcome, error) {
		s.emoji = newEmojiList(s.emoji.without(e.ID))
		event := protocol.EventEmojiDeleted.With(protocol.EmojiDeleted{CommunityID: s.id, EmojiID: e.ID})
		return turn.Outcome{Events: []protocol.Event{s.toMembers(event)}}, nil
	})
}

// forgetEmojiCreator does in memory what the deletion of an account has done in Postgres.
func (s *State) forgetEmojiCreator(user protocol.UserID) {
	list := slices.Clone(s.emoji.byName)
	for i := range list {
		if by := list[i].CreatedBy; by != nil && *by == user {
			list[i].CreatedBy = nil
		}
	}
	s.emoji.byName = list
}

// answerEmoji answers a channel that checks the emoji and stickers of a message or reaction.
func (s *State) answerEmoji(_ turn.Turn, m *protocol.AskEmoji) (turn.Outcome, error) {
	known := &protocol.KnownEmoji{}
	for _, id := range m.IDs {
		if _, exists := s.emoji.index[id]; exists {
			known.IDs = append(known.IDs, id)
		}
	}
	for _, id := range m.Stickers {
		if sticker := s.stickers.find(id); sticker != nil {
			known.Stickers = append(known.Stickers, protocol.Sticker{ID: &id, Name: sticker.Name})
		}
	}
	return turn.Outcome{Reply: known}, nil
}
