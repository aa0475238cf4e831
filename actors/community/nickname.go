package community

import (
	"context"
	"strings"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var errRenameRank = protocol.Forbidden(protocol.ReasonOutranked, "Cannot change the nickname of a user with equal or higher role")

func (s *State) listNicknames(_ turn.Turn, req protocol.ListNicknames) (turn.Outcome, error) {
	reply := &protocol.Nicknames{Nicknames: []protocol.Nickname{}, Complete: len(s.nicknames) <= protocol.MaxCompleteNicknames}
	add := func(user protocol.UserID) {
		if nickname, exists := s.nicknames[user]; exists {
			reply.Nicknames = append(reply.Nicknames, protocol.Nickname{UserID: user, Nickname: nickname})
		}
	}
	if reply.Complete {
		for user := range s.nicknames {
			add(user)
		}
		return turn.Outcome{Reply: reply}, nil
	}
	for _, user := range askedUsers(req.UserIDs) {
		add(user)
	}
	return turn.Outcome{Reply: reply}, nil
}

// askedUsers parses the first IDs of a comma-separated list, and skips invalid ones.
func askedUsers(list string) (users []protocol.UserID) {
	asked := strings.SplitN(list, ",", protocol.MaxAskedNicknames+1)
	for _, text := range asked[:min(len(asked), protocol.MaxAskedNicknames)] {
		if user, err := protocol.ParseID[protocol.UserID](text); err == nil {
			users = append(users, user)
		}
	}
	return users
}

func (s *State) setOwnNickname(t turn.Turn, req protocol.SetOwnNickname) (turn.Outcome, error) {
	return s.setNickname(t, protocol.SetNickname{UserID: t.Caller.UserID, Nickname: req.Nickname})
}

func (s *State) setNickname(t turn.Turn, req protocol.SetNickname) (turn.Outcome, error) {
	user, nickname := req.UserID, protocol.ValueOr(req.Nickname, "")
	switch {
	case !s.roster.has(user):
		return turn.Outcome{}, errNoMembership
	case user != t.Caller.UserID && !s.outranks(t.Caller, user):
		return turn.Outcome{}, errRenameRank
	}
	// A nickname would be a way to write during a timeout.
	if err := rules.CheckTimeout(s.timeouts[t.Caller.UserID], t.Now); err != nil && !t.Caller.Owner {
		return turn.Outcome{}, err
	}
	edit := struct {
		Nickname string `json:"nickname"` // not a pointer, since nil would remove it
	}{nickname}
	if err := t.Base.Merge(&edit, map[string]any{"nickname": s.nicknames[user]}); err != nil {
		return turn.Outcome{}, err
	}
	return s.screenNickname(t, user, edit.Nickname)
}

// storeNickname stores and publishes a nickname that is allowed, and then sends the alerts about it.
func (s *State) storeNickname(t turn.Turn, user protocol.UserID, nickname string, alerts ...turn.Message) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.SetNickname(ctx, t.Lease, s.id, user, nickname, t.Caller.UserID == user)
	}, func(t turn.Turn) (turn.Outcome, error) {
		s.changeNickname(user, nickname)
		// Also if it is unchanged: an earlier activation may have stored it, and failed before it published it.
		return turn.Outcome{
			Reply: new(s.nicknameOf(user)), Events: s.withMemberUpdate(t.Now, user, s.nicknameEvent(user)),
			Messages: append(s.outdateSender(user), alerts...),
		}, nil
	})
}

// changeNickname puts a nickname into the state, or removes it if it is empty. It returns the event, if that was a change.
func (s *State) changeNickname(user protocol.UserID, nickname string) []protocol.Event {
	switch nickname {
	case s.nicknames[user]:
		return nil
	case "":
		delete(s.nicknames, user)
	default:
		s.nicknames[user] = nickname
	}
	return []protocol.Event{s.nicknameEvent(user)}
}

func (s *State) nicknameOf(user protocol.UserID) protocol.NicknameChanged {
	current := protocol.NicknameChanged{CommunityID: s.id, UserID: user}
	if nickname, exists := s.nicknames[user]; exists {
		current.Nickname = &nickname
	}
	return current
}

func (s *State) nicknameEvent(user protocol.UserID) protocol.Event {
	return s.toMembers(protocol.EventNicknameChanged.With(s.nicknameOf(user)))
}
