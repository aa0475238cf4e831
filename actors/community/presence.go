package community

import (
	"maps"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	// With more than maxOnlineForPresenceEvents members online, members get no events about each other's presence.
	maxOnlineForPresenceEvents = 250
	// presenceStaleAfter is the age of a report after which the community asks the member's actor for a new one.
	presenceStaleAfter    = 5 * time.Minute
	presenceCheckInterval = time.Minute
	maxPresenceRequests   = 1000 // how many user actors one run of checkPresence may ask for a report
)

// recordPresence records that a user is online or offline. The user's actor reports each change, and repeats "online"
// every few minutes. If the reply says that the presence has changed, the user's actor publishes the change.
func (s *State) recordPresence(t turn.Turn, report *protocol.MemberPresence) (turn.Outcome, error) {
	if !s.roster.has(report.User) {
		out := turn.Outcome{Reply: s.presenceAnswer()}
		if report.Online { // the user's actor does not know yet that the user has left or the community was deleted
			out.Messages = []turn.Message{toUser(report.User, &protocol.NotMember{Community: s.id})}
		}
		return out, nil
	}
	// A member's first report counts as a change: when the community loads, it only estimates who is online, and clients
	// may show something else.
	previousReportAt, wasOnline := s.online[report.User]
	var changed bool
	if report.Online {
		s.online[report.User] = t.Now
		isFirstReport := previousReportAt <= s.loadedAt // an estimate has the time loadedAt
		changed = !wasOnline || isFirstReport
	} else {
		delete(s.online, report.User)
		mayBeFirstReport := t.Now-s.loadedAt < milliseconds(presenceStaleAfter) // s.online keeps no offline reports
		changed = wasOnline || mayBeFirstReport
	}
	answer := s.presenceAnswer()
	answer.Changed = s.recordAvailability(report) || changed
	out := turn.Outcome{Reply: answer}
	if answer.Changed {
		out.Messages = s.rosterMayHaveChanged()
	}
	return out, nil
}

func (s *State) recordAvailability(report *protocol.MemberPresence) (changed bool) {
	changed = s.unavailable[report.User] != report.Availability
	switch {
	case report.Availability == "":
		delete(s.unavailable, report.User)
	case s.unavailable == nil:
		s.unavailable = map[protocol.UserID]protocol.Availability{report.User: report.Availability}
	default:
		s.unavailable[report.User] = report.Availability
	}
	return changed
}

func (s *State) answerOnlineCount(t turn.Turn, m *protocol.AskOnlineCount) (turn.Outcome, error) {
	if m.Roster != nil {
		return s.answerRosterQuery(t, m.Roster)
	}
	return turn.Outcome{Reply: s.presenceAnswer()}, nil
}

// answerOnlineMembers replies with those of m.Users who are online. If m.Users is nil, it replies with all online members.
func (s *State) answerOnlineMembers(t turn.Turn, m *protocol.AskOnlineMembers) (turn.Outcome, error) {
	reply := &protocol.OnlineMembers{Members: len(s.roster.members)}
	for _, u := range m.Users {
		if _, online := s.online[u]; online {
			reply.Users = append(reply.Users, u)
		}
	}
	if m.Users == nil && m.IsBounded && len(s.online) > protocol.MaxOnlineMembers {
		l := s.currentList(t.Now) // so that they are the same as in MemberOnline
		reply.Users = slices.Clone(l.users[:min(l.online, protocol.MaxOnlineMembers)])
		reply.LeftOut = l.online - len(reply.Users)
	} else if m.Users == nil {
		reply.Users = slices.Collect(maps.Keys(s.online))
	}
	for _, u := range reply.Users {
		if availability := s.unavailable[u]; availability != "" {
			reply.Unavailable = append(reply.Unavailable, protocol.MemberPresence{User: u, Online: true, Availability: availability})
		}
	}
	return turn.Outcome{Reply: reply}, nil
}

func toUser(user protocol.UserID, msg any) turn.Message {
	return turn.Message{Kind: protocol.KindUser, ID: user.String(), Msg: msg}
}

// presenceAnswer says how many members are online. If TooManyOnline is set, a user's actor publishes no changes of presence.
func (s *State) presenceAnswer() *protocol.PresenceAnswer {
	return &protocol.PresenceAnswer{Online: len(s.online), TooManyOnline: len(s.online) > maxOnlineForPresenceEvents}
}

// checkPresenceTimer is the message of the timer that calls checkPresence every presenceCheckInterval.
type checkPresenceTimer struct{}

// checkPresence finds members whose actors have stopped reporting, for example after a crash. After presenceStaleAfter
// it asks the member's actor for a new report. After twice that time it counts the member as offline.
func (s *State) checkPresence(t turn.Turn, timer *checkPresenceTimer) (turn.Outcome, error) {
	out := turn.Outcome{Timers: []turn.Timer{{After: presenceCheckInterval, Msg: timer}}}
	stale := milliseconds(presenceStaleAfter)
	for user, reportedAt := range s.online {
		switch age := t.Now - reportedAt; {
		case age > 2*stale:
			delete(s.online, user) // without an event
			out.Messages = append(out.Messages, s.rosterMayHaveChanged()...)
		case age > stale && len(out.Messages) < maxPresenceRequests:
			out.Messages = append(out.Messages, toUser(user, &protocol.RepeatMemberPresence{Community: s.id}))
		}
	}
	maps.DeleteFunc(s.unavailable, func(user protocol.UserID, _ protocol.Availability) bool {
		_, online := s.online[user]
		return !online
	})
	return out, nil
}

// milliseconds converts a duration to the unit of protocol.Instant.
func milliseconds(d time.Duration) protocol.Instant { return protocol.Instant(d.Milliseconds()) }
