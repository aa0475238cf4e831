package conversation

import (
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// noticeFilter decides which messages get a NoticeRow, which makes package notice search for users to notify.
//
// In most channels nobody wants notifications about all messages, so only mentions matter. For such a channel, package
// notice turns the filter on for 30 s: messages without mentions then get no row.
type noticeFilter struct {
	onUntil     protocol.Instant
	turnedOffAt protocol.Instant
}

// noticeFilterPeriod is how long a noticeFilter stays on. It is also the minimum time that it stays off after turnOff.
const noticeFilterPeriod = protocol.Instant(30 * time.Second / time.Millisecond)

// row returns the NoticeRow for a message, or nil if the filter is on and the message has no mentions. Direct messages
// and thread replies always get a row, because they notify members and subscribers even without a mention.
func (n *noticeFilter) row(m *protocol.Message) persistence.Row {
	if m.Extra != nil && m.Extra.Silent {
		return nil
	}
	alwaysNeedsRow := m.DirectMessageGroupID != nil || m.ParentMessageID != nil || hasMentions(m.Spans) || m.ReplyNotifies
	if isOn := m.SentAt < n.onUntil; isOn && !alwaysNeedsRow {
		return nil
	}
	return &persistence.NoticeRow{Message: m.ID}
}

// hasMentions reports whether a message mentions a user, a named list of users (AliasID), a role, or @here or @channel (SpecialKind).
func hasMentions(spans []protocol.Span) bool {
	for i := range spans {
		if s := &spans[i]; s.UserID != nil || s.AliasID != nil || s.RoleID != nil || s.SpecialKind != nil { // a mention of a community notifies nobody
			return true
		}
	}
	return false
}

func (n *noticeFilter) turnOff(now protocol.Instant) { n.turnedOffAt, n.onUntil = now, 0 }

// turnOffNoticeFilter is called when a user wants notifications about all messages.
func (s *State) turnOffNoticeFilter(t turn.Turn, _ *protocol.AllMessagesMayNotify) (turn.Outcome, error) {
	s.noticeFilter.turnOff(t.Now)
	return turn.Outcome{}, nil
}

// turnOnNoticeFilter is called when package notice has found that nobody wants notifications about all messages.
// It does nothing shortly after turnOff: package notice may have read the settings just before a user changed them.
func (s *State) turnOnNoticeFilter(t turn.Turn, _ *protocol.OnlyMentionsNotify) (turn.Outcome, error) {
	if t.Now-s.noticeFilter.turnedOffAt > noticeFilterPeriod {
		s.noticeFilter.onUntil = t.Now + noticeFilterPeriod
	}
	return turn.Outcome{}, nil
}

// An override is a user's notification level for this channel, such as "all". The following handlers only return a grant.
// The caller's node then reads or writes the override in Postgres.

func (s *State) getOverride(turn.Turn, protocol.GetChannelOverride) (turn.Outcome, error) {
	return turn.Outcome{Reply: &protocol.OverrideGrant{Channel: s.place.Channel}}, nil
}

func (s *State) setOverride(t turn.Turn, req protocol.SetChannelOverride) (turn.Outcome, error) {
	if req.Level == protocol.LevelAll {
		s.noticeFilter.turnOff(t.Now)
	}
	return turn.Outcome{Reply: &protocol.OverrideGrant{Channel: s.place.Channel}}, nil
}

// deleteOverride turns the filter off, because the user's default level may be "all".
func (s *State) deleteOverride(t turn.Turn, _ protocol.DeleteChannelOverride) (turn.Outcome, error) {
	s.noticeFilter.turnOff(t.Now)
	return turn.Outcome{Reply: &protocol.OverrideGrant{Channel: s.place.Channel}}, nil
}
