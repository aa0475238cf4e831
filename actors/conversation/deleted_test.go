package conversation

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// Memory removes a deleted account in the same way as Postgres.
func TestAccountDeleted(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob := env.users[0], env.users[1]
	ofBob, withReaction, pinned := conv.send(bob, "hi"), conv.send(alice, "hello"), conv.send(alice, "pinned")
	for _, by := range []protocol.Caller{{UserID: alice}, {UserID: bob}} {
		if _, err := do(conv, (*State).addReaction, by, protocol.AddReaction{MessageID: withReaction.ID, Emoji: "👍"}); err != nil {
			t.Fatal(err)
		}
	}
	for _, id := range []protocol.MessageID{ofBob.ID, pinned.ID} {
		if _, err := do(conv, (*State).pinMessage, protocol.Caller{UserID: bob, Owner: true}, protocol.PinMessage{MessageID: id}); err != nil {
			t.Fatal(err)
		}
	}
	conv.flush()
	if _, err := conv.db.Pool().Exec(conv.ctx, `DELETE FROM app_user WHERE id = $1`, bob); err != nil {
		t.Fatal(err)
	}
	if _, err := conv.state.RemoveDeletedAuthor(turn.Turn{}, &protocol.AuthorDeleted{User: bob}); err != nil {
		t.Fatal(err)
	}
	for _, id := range []protocol.MessageID{ofBob.ID, withReaction.ID, pinned.ID} {
		stored, err := conv.db.Message(conv.ctx, id)
		if err != nil {
			t.Fatal(err)
		}
		if got, want := string(conv.state.byID[id].encoded()), string(encode(stored)); got != want {
			t.Errorf("in memory %s\nstored    %s", got, want)
		}
	}
	if m := conv.state.byID[ofBob.ID].msg; m.AuthorID != nil {
		t.Errorf("author %v, want none", m.AuthorID)
	}
}

// Memory removes a deleted alias group from mentions in the same way as Postgres.
func TestAliasDeleted(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	group := protocol.NewID[protocol.AliasGroupID]()
	env.exec(t, `INSERT INTO alias_group (id, name, community_id) VALUES ($1, $2, $3)`, group, group.String(), env.community)
	name := group.String()
	req := conv.sendRequest("hello")
	req.Spans = append(req.Spans, protocol.SpanInput{Type: protocol.SpanAlias, Text: &name, AliasID: &name})
	if _, err := do(conv, (*State).sendMessage, by(env.users[1]), req); err != nil {
		t.Fatal(err)
	}
	conv.flush()
	env.exec(t, `DELETE FROM alias_group WHERE id = $1`, group)
	if _, err := conv.state.removeDeletedAlias(conv.turn(protocol.Caller{}), &protocol.AliasDeleted{Group: group}); err != nil {
		t.Fatal(err)
	}
	inMemory := conv.list(protocol.ListMessages{Limit: 10})
	if inMemory.Messages[0].Spans[1].AliasID != nil {
		t.Errorf("spans in memory: %+v", inMemory.Messages[0].Spans)
	}
	if stored := decodePage(t, conv.storedPage(protocol.PageGrant{Limit: 10})); stored.Messages[0].Spans[1].AliasID != nil {
		t.Errorf("stored spans: %+v", stored.Messages[0].Spans)
	}
}
