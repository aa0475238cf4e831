package community

import (
	"cmp"
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var soundboardActions = []protocol.Action{
	protocol.ActionReadSoundboardSound, protocol.ActionCreateSoundboardSound, protocol.ActionDeleteSoundboardSound,
}

// listSounds checks the permission itself, because an override can allow the soundboard in a single channel.
func (s *State) listSounds(t turn.Turn, _ protocol.ListSounds) (turn.Outcome, error) {
	actions := rules.CommunityActions(s.callerAsMember(t.Caller))
	mayPlayIn := func(c protocol.Channel) bool {
		return s.channelActions(t.Caller, c).Has(protocol.ActionReadSoundboardSound)
	}
	switch {
	case !slices.ContainsFunc(soundboardActions, actions.Has) && !slices.ContainsFunc(s.channels, mayPlayIn):
		return turn.Outcome{}, protocol.ErrForbidden
	case s.notFound:
		return turn.Outcome{}, errNoCommunity
	}
	return turn.Outcome{Reply: &protocol.SoundsGrant{}}, nil
}

func (s *State) createSound(t turn.Turn, req protocol.CreateSound) (turn.Outcome, error) {
	sound := protocol.Sound{
		ID: req.ID, CommunityID: s.id, Name: req.Name, Emoji: rules.SoundEmoji(req.Emoji), FileID: req.FileID,
		CreatedBy: new(t.Caller.UserID), CreatedAt: t.Now,
	}
	return turn.AwaitResult(func(ctx context.Context) (protocol.Sound, error) {
		return s.db.CreateSound(ctx, t.Lease, sound)
	}, func(_ turn.Turn, stored protocol.Sound) (turn.Outcome, error) {
		return turn.Outcome{Reply: &stored, Events: s.soundEvents(protocol.EventSoundCreated, stored.ID)}, nil
	})
}

// storedSound waits for Postgres.
func (s *State) storedSound(ctx context.Context, id protocol.SoundID) (protocol.Sound, error) {
	sounds, err := s.db.Sounds(ctx, s.id)
	if i := slices.IndexFunc(sounds, func(sound protocol.Sound) bool { return sound.ID == id }); i >= 0 {
		return sounds[i], nil
	}
	return protocol.Sound{}, cmp.Or(err, error(protocol.ErrSoundNotFound))
}

func (s *State) updateSound(t turn.Turn, req protocol.UpdateSound) (turn.Outcome, error) {
	req.Emoji.Value = rules.SoundEmoji(req.Emoji.Value)
	return turn.AwaitResult(func(ctx context.Context) (protocol.Sound, error) {
		if err := t.Base.MergeRead(&req, func() (any, error) { return s.storedSound(ctx, req.SoundID) }); err != nil {
			return protocol.Sound{}, err
		}
		return s.db.UpdateSound(ctx, t.Lease, req)
	}, func(_ turn.Turn, stored protocol.Sound) (turn.Outcome, error) {
		return turn.Outcome{Reply: &stored, Events: s.soundEvents(protocol.EventSoundUpdated, stored.ID)}, nil
	})
}

func (s *State) deleteSound(t turn.Turn, req protocol.DeleteSound) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.DeleteSound(ctx, t.Lease, s.trashItemFor(ctx, t, protocol.TrashedSound, req.SoundID))
	}, func(turn.Turn) (turn.Outcome, error) {
		return turn.Outcome{Events: s.soundEvents(protocol.EventSoundDeleted, req.SoundID)}, nil
	})
}

func (s *State) soundEvents(event protocol.EventType[protocol.SoundChanged], id protocol.SoundID) []protocol.Event {
	return []protocol.Event{s.toMembers(event.With(protocol.SoundChanged{CommunityID: s.id, SoundID: id}))}
}
