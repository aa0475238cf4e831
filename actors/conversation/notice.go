package conversation

import (
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// A message notifies in one of three ways:
//
//   - A plain message in a channel alerts the listeners in memory, and costs Postgres nothing.
//   - A NotifyRow makes the notifications of a few users in the message's transaction, and the conversation publishes them.
//   - A NoticeRow leaves those of a crowd to package notice.

const (
	// listenersKeptFor covers what nobody announces, such as the end of a mute.
	listenersKeptFor = protocol.Instant(time.Minute / time.Millisecond)

	// After a crash, the notifications of the latest messages are published again. Relays remember that long what they have seen.
	repeatedPeriod = protocol.Instant(30 * time.Second / time.Millisecond)
	maxRepeated    = 200
)

// notify adds to out what a new message needs to notify users.
func (s *State) notify(t turn.Turn, m *protocol.Message, out *turn.Outcome) {
	if m.Extra != nil && m.Extra.Silent {
		return
	}
	if mentionsCrowd(m) {
		s.notified.ofEveryone, s.notified.ofUser = m.Seq, nil
		out.Rows, out.OnStored = append(out.Rows, &persistence.NoticeRow{Message: m.ID}), s.storage.wakeNotice
		return
	}
	listeners := s.listenersFor(t, m, out)
	known := listeners.Result()
	mayNotifyUnnamed := known == nil || known.IsIncomplete || len(known.Chosen) > 0
	if mayNotifyUnnamed {
		s.notified.ofLevelAll = m.Seq
	}
	namesUsers := s.notified.addNamed(m)
	isPlain := !namesUsers && m.Extra == nil && m.ParentMessageID == nil && t.Caller.Profile != nil
	row := &persistence.NotifyRow{Message: m.ID, In: s.place, Listeners: known}
	switch {
	case !mayNotifyUnnamed && !namesUsers && len(known.Alerted) == 0:
		return
	case isPlain && !mayNotifyUnnamed && !known.MayPush:
		row.Result.Notice = s.plainNotice(m, t.Caller.Profile.Author, &known.ChannelName)
	case isPlain && s.channel == nil && len(s.rules.Members()) <= persistence.MaxNotifiedAtOnce:
		row.IsPlainDM, row.Result.Notice = true, s.plainNotice(m, t.Caller.Profile.Author, nil)
		fallthrough
	default:
		out.Rows = append(out.Rows, row)
	}
	out.OnStored = func() { s.storage.announce(&row.Result, listeners.Result(), 0) }
}

// mentionsCrowd reports whether a message in a channel mentions a mention group, a role, @here or @channel.
func mentionsCrowd(m *protocol.Message) bool {
	return m.ChannelID != nil && slices.ContainsFunc(m.Spans, func(s protocol.Span) bool {
		return s.AliasID != nil || s.RoleID != nil || s.SpecialKind != nil
	})
}

// listenersFor returns nil in a group or a thread. If the listeners are unknown, it reads them with the rows of out.
func (s *State) listenersFor(t turn.Turn, m *protocol.Message, out *turn.Outcome) *persistence.ListenersRow {
	if s.channel == nil || m.ParentMessageID != nil {
		return nil
	}
	if s.listeners == nil || t.Now >= s.listenersUntil {
		s.listeners, s.listenersUntil = &persistence.ListenersRow{Channel: s.place.Channel}, t.Now
		if s.rules.FollowsAccess() {
			s.listenersUntil += listenersKeptFor
		}
		out.Rows = append(out.Rows, s.listeners)
	}
	return s.listeners
}

// ForgetListeners must be called when the readers or the name of a channel may have changed.
func (s *State) ForgetListeners() { s.listeners = nil }

func (s *State) outdateListeners(turn.Turn, *protocol.ListenersChanged) (turn.Outcome, error) {
	s.ForgetListeners()
	return turn.Outcome{}, nil
}

// plainNotice returns what Postgres would say about a message without mentions or an Extra.
func (s *State) plainNotice(m *protocol.Message, author protocol.Author, channelName *string) persistence.Notice {
	n := persistence.Notice{
		Message: m.ID, In: s.place, Author: m.AuthorID, SentAt: m.SentAt, Spans: protocol.AppendSpans(nil, m.Spans), Files: m.Attachments,
		Community: s.rules.Community(), ChannelName: channelName, AuthorProfile: author,
	}
	if member := s.rules.MemberOf(author.ID); member != nil && member.Nickname != "" {
		n.AuthorNickname = new(member.Nickname)
	}
	return n
}

// announce runs after the commit, on a goroutine of the writer. For age, see protocol.AddedNotifications.
func (st *storage) announce(result *persistence.Notified, listeners *persistence.Listeners, age time.Duration) {
	if result.IsDeferred && st.wakeNotice != nil {
		st.wakeNotice()
	}
	st.db.AnnounceJobs(result.Queues...)
	items := result.Items(listeners)
	if len(items) == 0 {
		return
	}
	added, err := result.Notice.Event(items, result.Notice.SentAt)
	if err != nil {
		st.log.Error("cannot encode notifications; clients show them only after a reload", "error", err)
		return
	}
	added.Age = age
	st.publishNotifications(added)
}

// repeatNotifications publishes what the previous activation may have stored just before it crashed.
func (s *State) repeatNotifications(t turn.Turn) (out turn.Outcome) {
	var announcements []func()
	for _, sent := range s.recentSends.list[max(0, len(s.recentSends.list)-maxRepeated):] {
		if t.Now-sent.at > repeatedPeriod {
			continue
		}
		var listeners *persistence.ListenersRow
		if e := s.byID[sent.id]; e != nil && !mentionsCrowd(e.msg) && !isAnnouncement(e.msg) &&
			(e.msg.Extra == nil || !e.msg.Extra.Silent) {
			if listeners = s.listeners; listeners == nil {
				listeners = s.listenersFor(t, e.msg, &out)
			}
		}
		row := &persistence.NotifyRow{Message: sent.id, In: s.place, Listeners: &persistence.Listeners{}, IsRepeat: true}
		out.Rows = append(out.Rows, row)
		announcements = append(announcements, func() {
			s.storage.announce(&row.Result, listeners.Result(), max(time.Since(sent.at.Time()), time.Millisecond))
		})
	}
	out.OnStored = func() {
		for _, announce := range announcements {
			announce()
		}
	}
	return out
}

// grantOverride lets the caller's node read or write the caller's notification level for this channel.
func grantOverride[Req any](s *State, _ turn.Turn, _ Req) (turn.Outcome, error) {
	return turn.Outcome{Reply: &protocol.OverrideGrant{Channel: s.place.Channel}}, nil
}
