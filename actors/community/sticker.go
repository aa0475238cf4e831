package community

import (
	"context"
	"fmt"
	"slices"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errNoSticker       = protocol.NotFound(protocol.ReasonStickerNotFound, "Sticker not found")
	errTooManyStickers = protocol.Conflict(protocol.ReasonTooManyStickers,
		fmt.Sprintf("A community can have at most %d stickers", protocol.MaxCommunityStickers))
)

// stickerList has the stickers of a community, the oldest first.
type stickerList []protocol.CommunitySticker

// find returns nil if there is no such sticker.
func (l stickerList) find(id protocol.StickerID) *protocol.CommunitySticker {
	for i := range l {
		if l[i].ID == id {
			return &l[i]
		}
	}
	return nil
}

// forReply returns a copy that is never nil.
func (l stickerList) forReply() []protocol.CommunitySticker {
	return append([]protocol.CommunitySticker{}, l...)
}

func (s *State) listStickers(t turn.Turn, _ protocol.ListStickers) (turn.Outcome, error) {
	if err := s.checkListsExpressions(t.Caller); err != nil {
		return turn.Outcome{}, err
	}
	return turn.Outcome{Reply: new(s.stickers.forReply())}, nil
}

func (s *State) createSticker(t turn.Turn, req protocol.CreateSticker) (turn.Outcome, error) {
	if earlier := s.stickers.find(req.ID); earlier != nil {
		return s.announceSticker(*earlier), nil
	}
	if err := s.checkStickerLimit(); err != nil {
		return turn.Outcome{}, err
	}
	sticker := protocol.CommunitySticker{
		ID: req.ID, CommunityID: s.id, Name: req.Name, Description: req.Description, Keywords: req.Keywords,
		FileID: req.FileID, CreatedBy: new(t.Caller.UserID), CreatedAt: t.Now,
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.CreateSticker(ctx, t.Lease, sticker)
	}, func(turn.Turn) (turn.Outcome, error) {
		s.stickers = append(s.stickers, sticker)
		return s.announceSticker(sticker), nil
	})
}

func (s *State) checkStickerLimit() error {
	if len(s.stickers) >= protocol.MaxCommunityStickers {
		return errTooManyStickers
	}
	return nil
}

func (s *State) updateSticker(t turn.Turn, req protocol.UpdateSticker) (turn.Outcome, error) {
	current := s.stickers.find(req.StickerID)
	if current == nil {
		return turn.Outcome{}, errNoSticker
	}
	if err := t.Base.Merge(&req, current); err != nil {
		return turn.Outcome{}, err
	}
	changed := *current
	changed.Name = protocol.ValueOr(req.Name, current.Name)
	changed.Description = protocol.ValueOr(req.Description.Or(&current.Description), "")
	changed.Keywords = protocol.ValueOr(req.Keywords.Or(&current.Keywords), "")
	return turn.Await(func(ctx context.Context) error {
		return s.db.UpdateSticker(ctx, t.Lease, changed)
	}, func(turn.Turn) (turn.Outcome, error) {
		*current = changed
		return s.announceSticker(changed), nil
	})
}

func (s *State) announceSticker(sticker protocol.CommunitySticker) turn.Outcome {
	event := protocol.EventStickerChanged.With(protocol.StickerChanged{CommunityID: s.id, Sticker: sticker})
	return turn.Outcome{Reply: &sticker, Events: []protocol.Event{s.toMembers(event)}}
}

func (s *State) deleteSticker(t turn.Turn, req protocol.DeleteSticker) (turn.Outcome, error) {
	id := req.StickerID
	if s.stickers.find(id) == nil {
		return turn.Outcome{}, errNoSticker
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.TrashObject(ctx, t.Lease, s.trashItemFor(ctx, t, protocol.TrashedSticker, id))
	}, func(turn.Turn) (turn.Outcome, error) {
		s.stickers = slices.DeleteFunc(s.stickers, func(other protocol.CommunitySticker) bool { return other.ID == id })
		event := protocol.EventStickerDeleted.With(protocol.StickerDeleted{CommunityID: s.id, StickerID: id})
		return turn.Outcome{Events: []protocol.Event{s.toMembers(event)}}, nil
	})
}

// forgetStickerCreator does in memory what the deletion of an account has done in Postgres.
func (s *State) forgetStickerCreator(user protocol.UserID) {
	for i := range s.stickers {
		if by := s.stickers[i].CreatedBy; by != nil && *by == user {
			s.stickers[i].CreatedBy = nil
		}
	}
}
