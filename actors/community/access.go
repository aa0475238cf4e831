package community

import (
	"maps"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	// maxRefusedUsers bounds State.refusedUsers, the users whom channels may have cached as "not a member". When one of them
	// joins, the community notifies the channels. A user evicted from the list stays refused until that cache expires (10 s).
	maxRefusedUsers = 4096
	// invalidationTimeout is how long a channel may take to acknowledge. Another node may have to load it first.
	invalidationTimeout = 15 * time.Second
)

// allUsers stands for every user in the argument users of the functions below. It is nil.
var allUsers []protocol.UserID

// answerAccess answers a channel that asks what a user may do in it, and records that the channel caches the answer.
func (s *State) answerAccess(t turn.Turn, m *protocol.AskAccess) (turn.Outcome, error) {
	access := s.access(t.Now, m)
	if channelExists := !access.Settings.NotFound; channelExists {
		s.cachingChannels[m.Channel] = access.Version // the channel now caches rights of this version
		if access.Settings.Voice && !slices.Contains(s.mayHaveCall, m.Channel) {
			s.mayHaveCall = append(s.mayHaveCall, m.Channel)
		}
	}
	if !access.Member { // the channel will cache a refusal
		s.refusedUsers.Add(m.User, struct{}{})
	}
	return turn.Outcome{Reply: &access}, nil
}

// access returns what the user m.User may do in the channel m.Channel, and the settings of that channel.
func (s *State) access(now protocol.Instant, m *protocol.AskAccess) protocol.Access {
	access := protocol.Access{User: m.User, Version: s.accessVersion, Member: s.roster.has(m.User)}
	s.dropExpiredTimeout(m.User, now)
	access.TimeoutUntil = s.timeouts[m.User]
	c, ok := s.channelByID(m.Channel)
	if !ok {
		access.Settings = protocol.ChannelSettings{Community: s.id, NotFound: true}
		return access
	}
	access.Settings = *s.channelSettings(c)
	access.Screened = s.autoMod.filter != nil
	access.Mentionable = new(s.mentionableRoles())
	// Never as an instance owner: the channel learns that from each request, and its cache would outlast a demotion.
	// Nor as timed out: the channel refuses writing itself, with the remaining time.
	member, channel := s.callerAsMember(protocol.Caller{UserID: m.User}), s.channelFor(c, m.User)
	access.Hold, access.WatchedUntil = s.holdOf(member, now), watchedUntil(s.protection, s.newcomers[m.User], now)
	member.Held = access.Hold.Until != 0
	access.Actions, access.Denied, access.Pending = rules.ChannelActions(member, channel), rules.DeniedByOverrides(member, channel), member.Pending
	if access.Member {
		roles := append([]protocol.RoleID{} /* not null */, member.Roles...)
		access.Sender = &protocol.SenderMember{CommunityID: s.id, Nickname: s.nicknames[m.User], RoleIDs: roles}
	}
	return access
}

// outdateSender returns the messages after which channels show a member's new nickname or roles. No reply waits for them.
func (s *State) outdateSender(user protocol.UserID) (list []turn.Message) {
	s.accessVersion++
	m := &protocol.AccessChanged{Users: []protocol.UserID{user}, Version: s.accessVersion, IfRunning: true}
	for id := range s.cachingChannels {
		list = append(list, turn.Message{Kind: protocol.KindChannel, ID: id.String(), Msg: m})
	}
	return list
}

func (s *State) channelSettings(c protocol.Channel) *protocol.ChannelSettings {
	return &protocol.ChannelSettings{
		Community: s.id, Slowmode: c.SlowmodeSeconds, Private: c.IsPrivate, Voice: c.Type == protocol.ChannelVoice,
		Archived: c.ArchivedAt != nil, Forum: withoutGuidelines(c.Forum), HasBots: s.hasBots(), UserLimit: c.UserLimit,
		SlowsThreads: c.SlowmodeInThreads,
	}
}

// errUnacknowledged is the error of a request that changed rights, if a channel may still use the old rights. After
// this error, package turn calls redeliver until all channels have acknowledged.
var errUnacknowledged = protocol.Unavailable(protocol.ReasonNotConfirmed, "The change is stored, but not every channel has confirmed it yet")

// afterInvalidation runs as a turn when all channels have answered. err is errUnacknowledged or nil.
type afterInvalidation func(t turn.Turn, err error) (turn.Outcome, error)

// replyIfAcknowledged returns an afterInvalidation that gives the caller the reply of out, or else errUnacknowledged.
func replyIfAcknowledged(out turn.Outcome) afterInvalidation {
	return func(_ turn.Turn, err error) (turn.Outcome, error) { return out, err } // an error replaces the reply
}

// invalidateAccess publishes the events, asks all channels that may have cached rights to drop the rights of the given
// users, and then calls next. Call it after the state has changed, because channels ask for the new rights at once.
// next gets errUnacknowledged unless all channels acknowledge. Callers may add to the returned outcome.
func (s *State) invalidateAccess(
	t turn.Turn, users []protocol.UserID, next afterInvalidation, events ...protocol.Event,
) (turn.Outcome, error) {
	return s.invalidateAccessIn(t, slices.Collect(maps.Keys(s.cachingChannels)), users, next, events...)
}

// invalidateAccessIn is like invalidateAccess, but asks only the given channels. Each also gets its current settings.
func (s *State) invalidateAccessIn(
	t turn.Turn, channels []protocol.ChannelID, users []protocol.UserID, next afterInvalidation, events ...protocol.Event,
) (turn.Outcome, error) {
	s.accessVersion++ // makes all earlier answers to channels outdated
	version, forAllUsers := s.accessVersion, users == nil
	if len(channels) == 0 {
		out, err := next(t, nil /* no error */) // nobody has to acknowledge the change
		out.Events = slices.Concat(events, out.Events)
		return out, err
	}
	out := turn.Outcome{Events: events, Asks: make([]turn.Ask, len(channels))}
	for i, id := range channels {
		m := &protocol.AccessChanged{Users: users, Version: version}
		if c, exists := s.channelByID(id); exists {
			m.Settings, m.IfRunning = s.channelSettings(c), !slices.Contains(s.mayHaveCall, id)
		} else {
			m.Deleted = true
		}
		out.Asks[i] = turn.Ask{Kind: protocol.KindChannel, ID: id.String(), Msg: m, Timeout: invalidationTimeout}
	}
	out.OnAnswers = func(t turn.Turn, answers []turn.Answer) (turn.Outcome, error) {
		var err error
		for i, a := range answers {
			id := channels[i]
			cachedAgain := s.cachingChannels[id] >= version // the channel has asked for rights since this invalidation
			switch {
			case a.Err != nil:
				err = errUnacknowledged
			case forAllUsers && !cachedAgain: // the channel's cache is empty now
				delete(s.cachingChannels, id)
			}
		}
		return next(t, err)
	}
	return out, nil
}
