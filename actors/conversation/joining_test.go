package conversation

import (
	"errors"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestAnnounceJoin(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv, alice := env.newChannel(t), env.users[0]
	req := &protocol.AnnounceJoin{User: alice, Message: newMessageID()}
	for range 2 {
		if _, err := do(conv, (*State).announceJoin, protocol.Caller{}, req); err != nil {
			t.Fatal(err)
		}
	}
	conv.flush()
	if got := eventNames(conv.events); !slices.Equal(got, []string{"newMessage"}) {
		t.Errorf("events = %v", got)
	}
	m := conv.storedMessage(req.Message)
	if *m.AuthorID != alice || len(m.Spans) != 1 || *m.Spans[0].Text != joinText || !isAnnouncement(m) {
		t.Errorf("stored message = %+v", m)
	}
	var notices int
	if err := conv.db.Pool().QueryRow(conv.ctx, `SELECT count(*) FROM notice`).Scan(&notices); err != nil || notices != 0 {
		t.Errorf("%d notices, %v", notices, err)
	}
	if conv.state.lastSent.Contains(alice) {
		t.Error("slow mode counts the announcement")
	}
	if _, err := do(conv, (*State).editMessage, by(alice), protocol.EditMessage{ID: m.ID, Spans: new(text("spam"))}); !errors.Is(err, protocol.ErrForbidden) {
		t.Errorf("edit: %v", err)
	}
}
