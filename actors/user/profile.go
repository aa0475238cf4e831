package user

import (
	"cmp"
	"context"
	"strings"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// updateProfile changes the public profile and publishes it to friends, and to users who share a community or group.
func (s *State) updateProfile(t turn.Turn, req protocol.UpdateProfile) (turn.Outcome, error) {
	if err := t.Base.Merge(&req, s.user, map[string]any{"avatar": s.user.AvatarID, "banner": s.user.BannerID}); err != nil {
		return turn.Outcome{}, err
	}
	avatar, errAvatar := rules.PictureID(req.Avatar) // parses the id of the uploaded file
	banner, errBanner := rules.PictureID(req.Banner)
	if err := cmp.Or(errAvatar, errBanner); err != nil {
		return turn.Outcome{}, err
	}
	change := persistence.ProfileChange{
		DisplayName: req.DisplayName, Avatar: avatar, Banner: banner,
		Bio: trimmed(req.Bio), Status: trimmed(req.Status), At: t.Now,
		StatusExpiresAt: protocol.Patch[protocol.Instant]{
			Given: req.StatusSeconds.Given, Value: secondsFromNow(t, req.StatusSeconds.Value),
		},
	}
	if name := change.DisplayName.Value; name != nil { // package validate has already refused an empty name
		*name = strings.TrimSpace(*name)
	}
	isRenamed := protocol.ValueOr(change.DisplayName.Or(s.user.DisplayName), "") != protocol.ValueOr(s.user.DisplayName, "")
	return s.changeProfile(isRenamed, func(ctx context.Context) (persistence.Profile, error) {
		return s.db.ChangeProfile(ctx, s.id, change)
	})
}

func (s *State) setUsername(t turn.Turn, req protocol.SetUsername) (turn.Outcome, error) {
	showsUsername := protocol.ValueOr(s.user.DisplayName, s.user.Username) == s.user.Username
	return s.changeProfile(showsUsername, func(ctx context.Context) (persistence.Profile, error) {
		return s.db.ChangeUsername(ctx, s.id, strings.ToLower(req.Username), t.Now)
	})
}

// changeProfile stores a change and publishes it. isRenamed says whether it changes the name that members see.
func (s *State) changeProfile(isRenamed bool, store func(context.Context) (persistence.Profile, error)) (turn.Outcome, error) {
	var screening []protocol.CommunityID // those whose AutoMod must check the name
	return turn.AwaitResult(func(ctx context.Context) (_ persistence.Profile, err error) {
		if isRenamed {
			if screening, err = s.db.ScreeningCommunities(ctx, s.id); err != nil {
				return persistence.Profile{}, err
			}
		}
		return store(ctx)
	}, func(t turn.Turn, p persistence.Profile) (turn.Outcome, error) {
		out := s.publishProfile(p)
		for _, c := range screening {
			out.Messages = append(out.Messages, turn.Message{Kind: protocol.KindCommunity, ID: c.String(), Msg: &protocol.ScreenName{User: s.id}})
		}
		return out, nil
	})
}

func (s *State) publishProfile(p persistence.Profile) turn.Outcome {
	user := p.User
	var outdated []protocol.UserID // in the nodes' copies of protocol.SenderProfile
	if user.Username != s.user.Username || protocol.ValueOr(user.DisplayName, "") != protocol.ValueOr(s.user.DisplayName, "") ||
		protocol.ValueOr(user.AvatarID, protocol.FileID{}) != protocol.ValueOr(s.user.AvatarID, protocol.FileID{}) {
		outdated = []protocol.UserID{s.id}
	}
	s.setUser(user)
	event := s.toDevices(protocol.EventUserProfileUpdated.With(protocol.ProfileUpdated{
		UserID: user.ID, Username: user.Username, DisplayName: user.DisplayName, AvatarID: user.AvatarID, BannerID: user.BannerID,
		Bio: user.Bio, Status: user.Status, StatusExpiresAt: user.StatusExpiresAt,
	}))
	for _, c := range p.Communities {
		event.Topics = append(event.Topics, protocol.CommunityTopic(c))
	}
	for _, g := range p.Groups {
		event.Topics = append(event.Topics, protocol.GroupTopic(g))
	}
	for _, friend := range p.Friends {
		event.Topics = append(event.Topics, protocol.UserTopic(friend))
	}
	return turn.Outcome{Reply: &user, Events: []protocol.Event{event}, Readers: cluster.KeysOf(p.GroupMembers), InvalidateAccounts: outdated}
}

func (s *State) publishRemovedImage(turn.Turn, *protocol.ProfileImageRemoved) (turn.Outcome, error) {
	return s.publishStoredProfile()
}

func (s *State) expireStatus(turn.Turn, *protocol.ExpireStatus) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.ExpireStatus(ctx, s.id)
	}, func(turn.Turn) (turn.Outcome, error) { return s.publishStoredProfile() })
}

func (s *State) publishStoredProfile() (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (persistence.Profile, error) {
		return s.db.ProfileToPublish(ctx, s.id)
	}, func(_ turn.Turn, p persistence.Profile) (out turn.Outcome, _ error) {
		if !p.User.ID.IsZero() {
			out = s.publishProfile(p)
			out.Reply = nil
		}
		return out, nil
	})
}

// reloadProfile rereads the user's row after a change, and informs the communities whether the user is an instance owner.
func (s *State) reloadProfile(turn.Turn, *protocol.ProfileChanged) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (persistence.UserRows, error) {
		return s.db.User(ctx, s.id)
	}, func(_ turn.Turn, rows persistence.UserRows) (turn.Outcome, error) {
		if rows.User == nil { // there is no such user
			return turn.Outcome{}, nil
		}
		s.setUser(*rows.User)
		asks := make([]turn.Ask, len(rows.Communities))
		for i, c := range rows.Communities {
			changed := &protocol.OwnerChanged{User: s.id, Owner: s.user.Role == protocol.RoleOwner}
			asks[i] = turn.Ask{Kind: protocol.KindCommunity, ID: c.String(), Msg: changed}
		}
		return turn.ConfirmThen(asks, turn.Outcome{}), nil
	})
}

// setUser replaces s.user by a row from Postgres. It keeps a newer LastSeen, which may not be stored yet.
func (s *State) setUser(u protocol.PublicUser) {
	inMemory, stored := s.user.LastSeen, u.LastSeen
	if isNewer := inMemory != nil && (stored == nil || *inMemory > *stored); isNewer {
		u.LastSeen = inMemory
	}
	s.user = u
}

// trimmed removes white space around the new value of a field. If nothing remains, the result sets the field to null.
func trimmed(p protocol.Patch[string]) protocol.Patch[string] {
	if p.Value == nil {
		return p
	}
	text := strings.TrimSpace(*p.Value)
	if text == "" {
		return protocol.Cleared[string]()
	}
	return protocol.To(text)
}

// publishLinkEvent tells the user's devices that somebody has created a reset link for the account.
func (s *State) publishLinkEvent(_ turn.Turn, m *protocol.LinkEventAdded) (turn.Outcome, error) {
	return turn.Outcome{Events: []protocol.Event{s.toDevices(protocol.EventLinkEventAdded.With(*m))}}, nil
}
