package user

import (
	"context"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var errFolderName = protocol.Invalid([]protocol.FieldError{{
	Field: "communities", Rule: "maxLength", Message: fmt.Sprintf("the name of a folder must be a text of up to %d characters", protocol.MaxFolderName),
}})

func (s *State) updatePreferences(_ turn.Turn, req protocol.UpdatePreferences) (turn.Outcome, error) {
	var affected []protocol.CommunityID
	if req.Level.Given {
		affected = append(affected, req.CommunityID)
	}
	return s.changePreferences(func(ctx context.Context) error { return s.db.UpdatePreferences(ctx, s.id, req) }, affected...)
}

func (s *State) muteChannel(t turn.Turn, req protocol.MuteChannel) (turn.Outcome, error) {
	mute := protocol.ChannelMute{ID: req.TargetID, Until: secondsFromNow(t, req.DurationSeconds)}
	return s.changePreferences(func(ctx context.Context) error {
		return s.db.SetChannelMute(ctx, s.id, req.CommunityID, mute, true)
	}, req.CommunityID)
}

func (s *State) unmuteChannel(_ turn.Turn, req protocol.UnmuteChannel) (turn.Outcome, error) {
	mute := protocol.ChannelMute{ID: req.TargetID}
	return s.changePreferences(func(ctx context.Context) error {
		return s.db.SetChannelMute(ctx, s.id, req.CommunityID, mute, false)
	}, req.CommunityID)
}

func (s *State) arrangeCommunities(_ turn.Turn, req protocol.ArrangeCommunities) (turn.Outcome, error) {
	list := make([]protocol.ListedCommunity, len(req.Communities))
	for i, entry := range req.Communities {
		entry.Folder = strings.TrimSpace(entry.Folder)
		if utf8.RuneCountInString(entry.Folder) > protocol.MaxFolderName || !rules.Storable(entry.Folder) {
			return turn.Outcome{}, errFolderName
		}
		list[i] = entry
	}
	return s.changePreferences(func(ctx context.Context) error { return s.db.ArrangeCommunities(ctx, s.id, list) })
}

// changePreferences stores a change. Then it sends all preferences to the user's devices, and informs the affected communities.
func (s *State) changePreferences(store func(context.Context) error, affected ...protocol.CommunityID) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (protocol.Preferences, error) {
		if err := store(ctx); err != nil {
			return protocol.Preferences{}, err
		}
		return s.db.Preferences(ctx, s.id)
	}, func(t turn.Turn, all protocol.Preferences) (turn.Outcome, error) {
		s.forgetReceipts(t.Now)
		return afterListenersChanged(turn.Outcome{Reply: &all}, affected, s.toDevices(protocol.EventPreferencesUpdated.With(all))), nil
	})
}
