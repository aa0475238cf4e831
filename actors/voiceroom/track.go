package voiceroom

import (
	"context"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// trackCheckInterval is the minimum time between two track checks of a room, and so between their events.
const trackCheckInterval = time.Second

// trackCheck finds out who in a voice channel is muted, on camera or streaming. It asks only the media server. Nothing
// else changes the tracks of a user who has joined, so an older answer never replaces a newer one.
type trackCheck struct {
	isWanted    bool
	isBusy      bool // a check is scheduled or running, or the interval after it lasts
	isInherited bool // an earlier activation has published the users, so this one doesn't know what clients show
}

type trackTimer struct{}

// requestTrackCheck schedules a track check, unless the one in progress will.
func (s *State) requestTrackCheck() []turn.Timer {
	if s.place.Channel.IsZero() {
		return nil
	}
	s.tracks.isWanted = true
	if s.tracks.isBusy {
		return nil
	}
	s.tracks.isBusy = true
	return []turn.Timer{{After: hintDelay, Msg: &trackTimer{}}}
}

// requestTrackCheckAfter schedules a track check if a reconciliation has seen other tracks than clients show.
func (s *State) requestTrackCheckAfter(completed *reconciliation) []turn.Timer {
	if slices.ContainsFunc(s.users, func(u protocol.VoiceUser) bool { return s.hasOutdatedTracks(u, completed) }) {
		return s.requestTrackCheck()
	}
	return nil
}

func (s *State) hasOutdatedTracks(u protocol.VoiceUser, r *reconciliation) bool {
	p, isListed := r.listed[u.ID]
	return isListed && (p.Tracks != u.Tracks || s.tracks.isInherited)
}

// shownTracks returns the tracks that clients show for a user, or those in the reconciliation if the user is just joining.
func (s *State) shownTracks(user protocol.UserID, completed *reconciliation) protocol.VoiceTracks {
	if s.place.Channel.IsZero() {
		return protocol.VoiceTracks{}
	}
	if i := indexOf(s.users, user); i >= 0 {
		return s.users[i].Tracks
	}
	return completed.listed[user].Tracks
}

func (s *State) checkTracks(t turn.Turn, _ *trackTimer) (turn.Outcome, error) {
	s.tracks.isBusy, s.tracks.isWanted = s.tracks.isWanted, false
	if !s.tracks.isBusy {
		return turn.Outcome{}, nil
	}
	r := &reconciliation{room: s.snapshot(), host: s.cfg.Media.HostFor(s.id, t.Node)}
	return turn.Await(func(ctx context.Context) error {
		participants, _ := r.participants(ctx) // after a failure, the next reconciliation requests another check
		r.identify(participants)
		return nil
	}, func(turn.Turn) (turn.Outcome, error) {
		return turn.Outcome{Events: s.applyTracks(r), Timers: []turn.Timer{{After: trackCheckInterval, Msg: &trackTimer{}}}}, nil
	})
}

// applyTracks returns one event for all users whose tracks have changed.
func (s *State) applyTracks(r *reconciliation) []protocol.Event {
	changed := protocol.VoiceTracksChanged{ChannelID: s.place.Channel}
	for i, u := range s.users {
		if s.hasOutdatedTracks(u, r) {
			s.users[i].Tracks = r.listed[u.ID].Tracks
			changed.Users = append(changed.Users, s.users[i])
		}
	}
	if len(changed.Users) == 0 {
		return nil
	}
	s.tracks.isInherited = false
	return []protocol.Event{protocol.EventVoiceTracksChanged.With(changed).To(s.topics(nil)...)}
}
