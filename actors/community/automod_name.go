package community

import (
	"cmp"
	"encoding/binary"
	"fmt"

	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// A community can refuse a nickname, but not a display name, which belongs to the whole server. So it covers a blocked
// display name with a neutral nickname, until the member changes one of the two.

func neutralNickname(user protocol.UserID) string {
	return fmt.Sprintf("Member %04d", binary.BigEndian.Uint16(user[14:])%10_000) // the end of an id is random
}

func (s *State) nameScreenOf(user protocol.UserID) automod.Screen {
	if s.autoMod.filter == nil || !s.roster.has(user) || s.instanceOwners[user] {
		return automod.Screen{}
	}
	_, isBot := s.roleOfBot(user)
	return s.screenOf(user, isBot, protocol.ChannelID{}).ForNames()
}

// requestNameScreening returns the message with which the community checks a name in a later turn, if any rule applies.
func (s *State) requestNameScreening(user protocol.UserID) []turn.Message {
	if s.nameScreenOf(user).IsEmpty() {
		return nil
	}
	return []turn.Message{{Kind: protocol.KindCommunity, ID: s.id.String(), Msg: &protocol.ScreenName{User: user}}}
}

// nameReview is AutoMod's decision about the name under which readers would see a member.
type nameReview struct {
	hits     automod.Hits
	nickname string // that the member should have
	alerts   []turn.Message
}

func (s *State) reviewName(now protocol.Instant, user protocol.UserID, account persistence.ScreenedAccount, nickname string) nameReview {
	if nickname == neutralNickname(user) {
		nickname = ""
	}
	screen, name := s.nameScreenOf(user), &automod.Content{Label: cmp.Or(nickname, account.Name)}
	screen.RegisteredAt = account.RegisteredAt
	review := nameReview{hits: screen.Check(name, now), nickname: nickname}
	if alert := review.hits.Alert(name); alert != nil {
		review.alerts = []turn.Message{s.alert(protocol.RaiseAlert{User: user, AutoMod: alert})}
	}
	if review.hits.Refusal() != nil {
		if review.nickname = ""; screen.Check(&automod.Content{Label: account.Name}, now).Refusal() != nil {
			review.nickname = neutralNickname(user)
		}
	}
	return review
}

// screenName removes a blocked nickname, covers a blocked display name, or uncovers one that is no longer blocked.
func (s *State) screenName(_ turn.Turn, m *protocol.ScreenName) (turn.Outcome, error) {
	return s.withAccount(m.User, func(t turn.Turn, account persistence.ScreenedAccount) (turn.Outcome, error) {
		review := s.reviewName(t.Now, m.User, account, s.nicknames[m.User])
		if review.nickname == s.nicknames[m.User] {
			return turn.Outcome{Messages: review.alerts}, nil
		}
		reason := ""
		if review.hits != nil {
			reason = "AutoMod: " + review.hits[0].Rule.Name
		}
		out, err := s.storeNickname(t, m.User, review.nickname, review.alerts...)
		record := &protocol.AuditRecord{Kind: protocol.NicknameSet.Name, Source: protocol.AuditByAutoMod, Reason: reason}
		return s.loggedMemberChange(out, m.User, record), err
	})
}

// screenNickname stores a nickname unless a rule blocks it. Removing one is blocked if that would uncover a blocked name.
func (s *State) screenNickname(request turn.Turn, user protocol.UserID, nickname string) (turn.Outcome, error) {
	if s.nameScreenOf(user).IsEmpty() || nickname == s.nicknames[user] {
		return s.storeNickname(request, user, nickname)
	}
	return s.withAccount(user, func(t turn.Turn, account persistence.ScreenedAccount) (turn.Outcome, error) {
		review := s.reviewName(t.Now, user, account, nickname)
		if user != request.Caller.UserID { // the member has done nothing
			review.alerts = nil
		}
		if refusal := review.hits.Refusal(); refusal != nil {
			return turn.RefuseAfter(review.alerts, refusal)
		}
		return s.storeNickname(request, user, nickname, review.alerts...)
	})
}
