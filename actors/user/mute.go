package user

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *State) muteCommunity(t turn.Turn, req protocol.MuteCommunity) (turn.Outcome, error) {
	return s.setMute(protocol.Mute{CommunityID: &req.ID, Until: secondsFromNow(t, req.DurationSeconds)}, true)
}

func (s *State) unmuteCommunity(_ turn.Turn, req protocol.UnmuteCommunity) (turn.Outcome, error) {
	return s.setMute(protocol.Mute{CommunityID: &req.ID}, false)
}

func (s *State) muteGroup(t turn.Turn, req protocol.MuteDirect) (turn.Outcome, error) {
	return s.setMute(protocol.Mute{DirectMessageGroupID: &req.ID, Until: secondsFromNow(t, req.DurationSeconds)}, true)
}

func (s *State) unmuteGroup(_ turn.Turn, req protocol.UnmuteDirect) (turn.Outcome, error) {
	return s.setMute(protocol.Mute{DirectMessageGroupID: &req.ID}, false)
}

func secondsFromNow(t turn.Turn, seconds *int) *protocol.Instant {
	if seconds == nil {
		return nil
	}
	return new(t.Now + protocol.Instant(*seconds)*1000)
}

func (s *State) setMute(mute protocol.Mute, isMuted bool) (turn.Outcome, error) {
	update := protocol.MuteUpdated{Mute: mute, Muted: isMuted}
	return turn.Await(func(ctx context.Context) error {
		return s.db.SetMute(ctx, s.id, update)
	}, func(turn.Turn) (turn.Outcome, error) {
		var affected []protocol.CommunityID
		if mute.CommunityID != nil {
			affected = append(affected, *mute.CommunityID)
		}
		return afterListenersChanged(turn.Outcome{Reply: &update}, affected, s.toDevices(protocol.EventMuteUpdated.With(update))), nil
	})
}
