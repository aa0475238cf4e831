package dm

import (
	"log/slog"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/conversation"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// When the account of a member is deleted, the others get the new members, and each message that has lost the name.
func TestDeletedMemberLeavesMentions(t *testing.T) {
	t.Parallel()
	db := newDB(t)
	s := &State{id: protocol.GroupID{1}, group: &persistence.Group{IsGroup: true, Members: []protocol.UserID{alice, bob}}}
	mention := protocol.Message{
		ID: protocol.MessageID{1}, Seq: 1, AuthorID: &alice,
		Spans: []protocol.Span{{Type: protocol.SpanUser, UserID: &bob, Text: new("@bob")}},
	}
	stored := &persistence.Log{Messages: []persistence.MessageWithReactions{{Message: mention}}, LastSeq: 1}
	env := &turn.Env{DB: db.DB, Log: slog.New(slog.DiscardHandler)}
	s.conversation = conversation.New(env, turn.Turn{}, protocol.InGroup(s.id), s, stored)

	out, err := s.removeDeletedAccount(turn.Turn{}, &protocol.AuthorDeleted{User: bob})
	var names []string
	for _, e := range out.Events {
		names = append(names, e.Name)
	}
	if err != nil || !slices.Equal(names, []string{"updateMessage", "dmGroupMemberLeft", "dmGroupUpdated"}) {
		t.Errorf("events %q, error %v", names, err)
	}
}
