package community

import (
	"cmp"
	"context"
	"reflect"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var errNoCommunity = protocol.NotFound(protocol.ReasonCommunityNotFound, "Community not found")

func (s *State) getCommunity(turn.Turn, protocol.GetCommunity) (turn.Outcome, error) {
	return turn.Outcome{Reply: new(s.row)}, nil // a copy, because the state may change while the reply is sent
}

// createCommunity stores a new community and makes the caller its first member and admin.
func (s *State) createCommunity(t turn.Turn, req protocol.CreateCommunity) (turn.Outcome, error) {
	if exists := !s.notFound; exists {
		if isRetry := s.roster.has(t.Caller.UserID); isRetry { // the first attempt has made the caller a member
			return turn.Await(func(ctx context.Context) error {
				s.expectSocketsOf(ctx, t.Caller.UserID)
				return nil
			}, func(turn.Turn) (turn.Outcome, error) { return s.joinTopicsThenReply(t.Caller.UserID, new(s.row)), nil })
		}
		return turn.Outcome{}, protocol.ErrForbidden
	}
	rows, err := s.newCommunityRows(t, req)
	if err != nil {
		return turn.Outcome{}, err
	}
	return turn.Await(func(ctx context.Context) error {
		s.expectSocketsOf(ctx, rows.Founder)
		return s.db.CreateCommunity(ctx, t.Lease, rows)
	}, func(turn.Turn) (turn.Outcome, error) {
		founder := persistence.MemberGroup{Roles: []protocol.RoleID{rows.Admin}, Users: []protocol.UserID{rows.Founder}}
		s.setRows(persistence.CommunityRows{
			Community: &rows.Community, Channels: rows.Channels, Roles: rows.Roles, Members: []persistence.MemberGroup{founder},
			Categories: rows.Categories, Protection: rows.Protection, AutoMod: rows.AutoMod, FromDiscord: rows.FromDiscord,
			Joining: persistence.JoiningRows{Settings: rows.Joining},
		})
		for _, change := range rows.Overrides {
			o := rules.NewOverrides(change.Overrides)
			if change.Category != nil {
				s.putOverrides(protocol.AnyID(*change.Category), o)
			}
			for _, id := range change.Channels {
				s.putOverrides(protocol.AnyID(id), o)
			}
		}
		for _, c := range s.channelsWhere(func(c protocol.Channel) bool { return c.IsPrivate }) {
			s.recordListed(persistence.ListEntry{Channel: c.ID, User: rows.Founder})
		}
		s.setInstanceOwner(rows.Founder, t.Caller.Owner) // remembers whether the founder is an instance owner
		return s.joinTopicsThenReply(rows.Founder, new(s.row)), nil
	})
}

// newCommunityRows returns the rows of a new community: one channel or the template's, the default roles, and the caller as its admin.
func (s *State) newCommunityRows(t turn.Turn, req protocol.CreateCommunity) (persistence.NewCommunity, error) {
	// PictureID takes and returns a Patch, as in an update. Here only its Value matters: the file id, or nil.
	avatar, errAvatar := rules.PictureID(protocol.Patch[string]{Value: req.Avatar})
	banner, errBanner := rules.PictureID(protocol.Patch[string]{Value: req.Banner})
	roles := rules.DefaultCommunityRoles(t.Now) // the first one is Community Admin
	rows := persistence.NewCommunity{
		Community: protocol.Community{
			ID: s.id, Name: req.Name, CreatedAt: t.Now, Avatar: avatar.Value, Banner: banner.Value, Description: req.Description,
			Language: protocol.ValueOr(req.Language, ""), DefaultNotificationLevel: protocol.LevelMentions,
		},
		Founder: t.Caller.UserID, Roles: roles, Admin: roles[0].ID,
		Channels: []protocol.Channel{{
			ID: protocol.NewID[protocol.ChannelID](), Name: generalChannel, CommunityID: s.id, CreatedAt: t.Now,
			Type: protocol.ChannelText, Preset: protocol.PresetNormal,
		}},
	}
	if protocol.ValueOr(req.Owned, false) && !t.Caller.Bot {
		rows.Community.OwnerID = &t.Caller.UserID
	}
	if req.Blueprint != nil {
		applyBlueprint(&rows, req.Blueprint)
	} else if template, exists := templates[protocol.ValueOr(req.Template, "")]; exists {
		applyTemplate(&rows, template)
	}
	return rows, cmp.Or(errAvatar, errBanner)
}

// joinTopicsThenReply makes the sockets of a new member join the topics of the community, and then replies.
func (s *State) joinTopicsThenReply(user protocol.UserID, reply any) turn.Outcome {
	m := &protocol.MemberJoined{Community: s.id, Channels: s.readableChannels(user), Pending: s.pending[user]}
	return s.joinThenReply(user, m, m.Channels, reply)
}

// joinThenReply is askUserThenReply for a message that adds the user's sockets to the topics of channels. A change that has hidden
// one of them in the meantime may have reached the relays first, so the sockets then leave its topic again.
func (s *State) joinThenReply(user protocol.UserID, msg any, channels []protocol.ChannelID, reply any) turn.Outcome {
	out, version := askUserThenReply(user, msg, reply, nil /* no error */), s.accessVersion
	out.OnAnswers = func(turn.Turn, []turn.Answer) (turn.Outcome, error) {
		done := turn.Outcome{Reply: reply}
		if s.accessVersion == version {
			return done, nil
		}
		readable := s.readableChannels(user)
		lost := slices.DeleteFunc(slices.Clone(channels), func(id protocol.ChannelID) bool { return slices.Contains(readable, id) })
		if len(lost) > 0 {
			done.MoveSockets = []protocol.MoveSockets{{SocketsOf: protocol.UserTopic(user), Leave: channelTopics(lost)}}
		}
		return done, nil
	}
	return out
}

// askUserThenReply sends msg to a user's actor and waits for it. Then the operation fails with err or, if err is nil,
// succeeds with reply. If the user's actor fails, that is ignored: sockets join the right topics when they reconnect.
func askUserThenReply(user protocol.UserID, msg, reply any, err error) turn.Outcome {
	return turn.Outcome{
		Asks:      []turn.Ask{{Kind: protocol.KindUser, ID: user.String(), Msg: msg}},
		OnAnswers: func(turn.Turn, []turn.Answer) (turn.Outcome, error) { return turn.Outcome{Reply: reply}, err },
	}
}

func (s *State) updateCommunity(t turn.Turn, req protocol.UpdateCommunity) (turn.Outcome, error) {
	if err := t.Base.Merge(&req, s.row); err != nil {
		return turn.Outcome{}, err
	}
	old, updated := s.row, s.row
	updated.Name = protocol.ValueOr(req.Name, updated.Name)
	updated.Language = protocol.ValueOr(req.Language, updated.Language)
	updated.DefaultNotificationLevel = protocol.ValueOr(req.DefaultNotificationLevel, updated.DefaultNotificationLevel)
	updated.Description = req.Description.Or(old.Description) // Or returns the old value if the request lacks the field
	avatar, errAvatar := rules.PictureID(req.Avatar)
	banner, errBanner := rules.PictureID(req.Banner)
	if err := cmp.Or(errAvatar, errBanner); err != nil {
		return turn.Outcome{}, err
	}
	updated.Avatar, updated.Banner = avatar.Or(old.Avatar), banner.Or(old.Banner)
	updated.MessageRetentionDays = req.MessageRetentionDays.Or(old.MessageRetentionDays)
	updated.FileRetentionDays = req.FileRetentionDays.Or(old.FileRetentionDays)
	updated.LogRetentionDays = req.LogRetentionDays.Or(old.LogRetentionDays)
	oldRetention := []*int{old.MessageRetentionDays, old.FileRetentionDays, old.LogRetentionDays}
	newRetention := []*int{updated.MessageRetentionDays, updated.FileRetentionDays, updated.LogRetentionDays}
	if !s.mayChangeRetention(t.Caller, oldRetention, newRetention, protocol.ActionDeleteCommunity) {
		return turn.Outcome{}, errCommunityRetention
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.UpdateCommunity(ctx, t.Lease, old, updated, t.Caller.UserID, t.Now)
	}, func(turn.Turn) (turn.Outcome, error) {
		s.row = updated
		out := turn.Outcome{Reply: &updated, Events: []protocol.Event{s.communityUpdatedEvent()}}
		if updated.DefaultNotificationLevel != old.DefaultNotificationLevel {
			out = s.outdateListeners(out)
		}
		return out, nil
	})
}

func (s *State) communityUpdatedEvent() protocol.Event {
	c := s.row
	return s.toMembers(protocol.EventCommunityUpdated.With(protocol.CommunityUpdated{
		CommunityID: s.id, Name: c.Name, Description: c.Description, Avatar: c.Avatar, Banner: c.Banner, OwnerID: c.OwnerID,
		MessageRetentionDays: c.MessageRetentionDays, FileRetentionDays: c.FileRetentionDays, LogRetentionDays: c.LogRetentionDays,
		Language: c.Language, DefaultNotificationLevel: c.DefaultNotificationLevel, Audience: c.Audience,
	}))
}

func (s *State) toMembers(e protocol.Event) protocol.Event {
	return e.To(protocol.CommunityTopic(s.id))
}

var (
	errCommunityRetention = protocol.Forbidden(protocol.ReasonRetentionNotAllowed, "Only members who may delete the community can change "+
		"how long its messages, files and logs are kept")
	errChannelRetention = protocol.Forbidden(protocol.ReasonRetentionNotAllowed, "Only members who may delete the channel can change "+
		"how long its messages and files are kept")
)

// mayChangeRetention reports whether the caller may change how many days content is kept (nil: forever). A short period
// deletes nearly everything, so a change requires deleteAction, the right to delete the whole channel or community.
func (s *State) mayChangeRetention(caller protocol.Caller, before, after []*int, deleteAction protocol.Action) bool {
	return reflect.DeepEqual(before, after) || s.callerActions(caller).Has(deleteAction)
}
