package conversation

import (
	"cmp"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// rules.Notification decides whom a message notifies. The conversation only chooses the cheapest way to ask it:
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
		s.notified.addEveryone(m.Seq)
		out.Rows = append(out.Rows, &persistence.NoticeRow{Message: m.ID})
		out.OnStored = s.storage.wakeNotice
		return
	}
	named := rules.NamedIn(m)
	s.notified.addNamed(named, m.Seq)
	listeners := s.listenersFor(t, m)
	known := listeners.Result()
	mayStoreForUnnamed := known == nil || known.IsIncomplete || len(known.Chosen) > 0
	if mayStoreForUnnamed {
		s.notified.ofLevelAll = m.Seq
	}
	mayStore := mayStoreForUnnamed || len(named) > 0 || known.MayPush
	if !mayStore && len(known.Alerted) == 0 {
		return
	}
	row := &persistence.NotifyRow{Notice: s.noticeOf(m, named), Members: s.rules.Members(), Listeners: listeners}
	if mayStore {
		out.Rows = append(out.Rows, row)
	}
	if m.Extra == nil && m.ParentMessageID == nil && t.Caller.Profile != nil {
		s.addDetails(row, m, t.Caller.Profile.Author)
	} else {
		out.Rows = append(out.Rows, &persistence.NoticeDetailsRow{Of: row})
	}
	out.OnStored = func() { s.storage.announce(row, 0) }
}

// notifyOfEdit adds to out what notifies the users whom an edit has named.
func (s *State) notifyOfEdit(t turn.Turn, m *protocol.Message, named []protocol.UserID, out *turn.Outcome) {
	s.notified.addNamed(named, s.lastSeq+1) // they may have read all messages
	row := &persistence.NotifyRow{Notice: s.noticeOf(m, named), Purpose: persistence.ForEdit}
	row.Notice.SentAt = t.Now
	out.Rows = append(out.Rows, row, &persistence.NoticeDetailsRow{Of: row})
	earlier := out.OnStored
	out.OnStored = func() {
		s.storage.announce(row, 0)
		if earlier != nil {
			earlier()
		}
	}
}

// mentionsCrowd reports whether a message in a channel mentions a mention group, a role, @here or @channel.
func mentionsCrowd(m *protocol.Message) bool {
	return m.ChannelID != nil && slices.ContainsFunc(m.Spans, func(s protocol.Span) bool {
		return s.AliasID != nil || s.RoleID != nil || s.SpecialKind != nil
	})
}

// listenersFor returns nil in a group or a thread.
func (s *State) listenersFor(t turn.Turn, m *protocol.Message) *persistence.ChannelListeners {
	if s.channel == nil || m.ParentMessageID != nil {
		return nil
	}
	if s.listeners == nil || t.Now >= s.listenersUntil {
		s.listeners = &persistence.ChannelListeners{Channel: s.place.Channel}
		s.listenersUntil = t.Now
		if s.rules.FollowsAccess() {
			s.listenersUntil += listenersKeptFor
		}
	}
	return s.listeners
}

// ForgetListeners must be called when the readers or the name of a channel may have changed.
func (s *State) ForgetListeners() { s.listeners = nil }

func (s *State) outdateListeners(turn.Turn, *protocol.ListenersChanged) (turn.Outcome, error) {
	s.ForgetListeners()
	return turn.Outcome{}, nil
}

func (s *State) noticeOf(m *protocol.Message, named []protocol.UserID) persistence.Notice {
	return persistence.Notice{
		Message: m.ID, In: s.place, Parent: m.ParentMessageID, Author: m.AuthorID, SentAt: m.SentAt, MentionedUsers: named,
	}
}

// addDetails spares Postgres the NoticeDetailsRow of a message without a parent or an Extra.
func (s *State) addDetails(row *persistence.NotifyRow, m *protocol.Message, author protocol.Author) {
	n := &row.Notice
	n.Spans = protocol.AppendSpans(nil, m.Spans)
	n.Files = m.Attachments
	n.Community = s.rules.Community()
	n.RepliedUser = m.RepliedUser()
	n.AuthorProfile = author
	if member := s.rules.MemberOf(author.ID); member != nil && member.Nickname != "" {
		n.AuthorNickname = new(member.Nickname)
	}
	row.Details = n
}

// announce runs after the commit, on a goroutine of the writer. For age, see protocol.AddedNotifications.
func (st *storage) announce(row *persistence.NotifyRow, age time.Duration) {
	if row.IsDeferred && st.wakeNotice != nil {
		st.wakeNotice()
	}
	st.db.AnnounceJobs(row.Queues...)
	added, err := row.Event()
	if err != nil {
		st.log.Error("cannot encode notifications; clients show them only after a reload", "error", err)
	} else if added != nil {
		added.Age = age
		st.publishNotifications(added)
	}
}

// repeatNotifications publishes what the previous activation may have stored just before it crashed.
func (s *State) repeatNotifications(t turn.Turn) (out turn.Outcome) {
	var repeated []*persistence.NotifyRow
	var listeners *persistence.ChannelListeners
	for _, sent := range s.recentSends.list[max(0, len(s.recentSends.list)-maxRepeated):] {
		if t.Now-sent.at > repeatedPeriod {
			continue
		}
		row := &persistence.NotifyRow{Purpose: persistence.ForRepeat}
		row.Notice = persistence.Notice{Message: sent.id, In: s.place, SentAt: sent.at}
		e := s.byID[sent.id]
		if e != nil && !mentionsCrowd(e.msg) && !isAnnouncement(e.msg) && (e.msg.Extra == nil || !e.msg.Extra.Silent) {
			row.Notice = s.noticeOf(e.msg, rules.NamedIn(e.msg))
			if e.msg.ParentMessageID == nil {
				listeners = cmp.Or(listeners, s.listenersFor(t, e.msg))
				row.Listeners = listeners
			}
		}
		out.Rows = append(out.Rows, row, &persistence.NoticeDetailsRow{Of: row})
		repeated = append(repeated, row)
	}
	out.OnStored = func() {
		for _, row := range repeated {
			s.storage.announce(row, max(time.Since(row.Notice.SentAt.Time()), time.Millisecond))
		}
	}
	return out
}

// grantOverride lets the caller's node read or write the caller's notification level for this channel.
func grantOverride[Req any](s *State, _ turn.Turn, _ Req) (turn.Outcome, error) {
	return turn.Outcome{Reply: &protocol.OverrideGrant{Channel: s.place.Channel}}, nil
}
