package conversation

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// sendUntilEvicted sends so many messages that all earlier ones leave memory.
func (conv *testConversation) sendUntilEvicted(u protocol.UserID) {
	conv.t.Helper()
	for range maxRecent {
		conv.send(u, "more")
	}
}

// commit runs the Task of an outcome and returns the outcome of its second half.
func (conv *testConversation) commit(ctx context.Context, out turn.Outcome) (turn.Outcome, error) {
	conv.t.Helper()
	continuation, err := out.Task(ctx)
	if err != nil {
		conv.t.Fatalf("commit: %v", err)
	}
	return continuation(conv.turn(protocol.Caller{}))
}

// startEdit runs the handler that edits a message, but does not perform its outcome.
func (conv *testConversation) startEdit(u protocol.UserID, id protocol.MessageID, s string) turn.Outcome {
	conv.t.Helper()
	out, err := conv.state.editMessage(conv.turn(by(u)), protocol.EditMessage{ID: id, Spans: new(text(s))})
	if err != nil {
		conv.t.Fatalf("edit: %v", err)
	}
	return out
}

// When Postgres cannot be read, the request that needs it fails with a retryable error. Other requests work.
func TestLoadError(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	old := conv.send(alice, "old")
	conv.sendUntilEvicted(alice)
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	first, second := conv.startEdit(alice, old.ID, "first"), conv.startEdit(alice, old.ID, "second")
	if _, err := conv.perform(conv.commit(cancelled, first)); !errors.Is(err, protocol.ErrUnavailable) {
		t.Errorf("first edit: %v", err)
	}
	conv.send(alice, "works")
	if _, err := conv.perform(conv.commit(t.Context(), second)); err != nil {
		t.Errorf("second edit: %v", err)
	}
	if len(conv.state.queues) != 0 {
		t.Errorf("%d queues remain", len(conv.state.queues))
	}
	if m := conv.storedMessage(old.ID); *m.SearchText != "second" {
		t.Errorf("stored %+v", m)
	}
	// A failed reload leaves a message in memory that may be wrong, so the activation stops.
	if _, err := conv.perform(conv.commit(cancelled, conv.state.reloadMessage(old.ID))); err != nil || !conv.stopped {
		t.Errorf("failed reload: stopped %v, error %v", conv.stopped, err)
	}
}

// A request whose wait times out leaves its queue. Later requests still wait for the earlier ones.
func TestTimeoutKeepsQueue(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	old := conv.send(alice, "old")
	conv.sendUntilEvicted(alice)
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	first, second := conv.startEdit(alice, old.ID, "first"), conv.startEdit(alice, old.ID, "second")
	if _, err := conv.perform(conv.commit(cancelled, second)); !errors.Is(err, protocol.ErrUnavailable) {
		t.Errorf("second edit: %v", err)
	}
	if len(conv.state.queues) != 1 {
		t.Fatal("the queue has ended, although the first edit still loads")
	}
	for _, edit := range []turn.Outcome{first, conv.startEdit(alice, old.ID, "third")} {
		if _, err := conv.perform(conv.commit(t.Context(), edit)); err != nil {
			t.Error(err)
		}
	}
	if m := conv.storedMessage(old.ID); *m.SearchText != "third" || len(conv.state.queues) != 0 {
		t.Errorf("stored %+v, and %d queues remain", m, len(conv.state.queues))
	}
}

// A message with a file waits until the file is loaded. The author's next message must not overtake it.
func TestSendsOfAnAuthorKeepTheirOrder(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob := env.users[0], env.users[1]
	withFile, plain := conv.sendRequest("first"), conv.sendRequest("second")
	withFile.Attachments = []protocol.FileID{env.file(t, alice, protocol.MessageID{})}
	first, err := conv.state.sendMessage(conv.turn(by(alice)), withFile)
	if err != nil || first.Task == nil {
		t.Fatalf("%+v %v", first, err)
	}
	second, err := conv.state.sendMessage(conv.turn(by(alice)), plain)
	if err != nil || second.Task == nil {
		t.Fatalf("%+v %v", second, err)
	}
	if m := conv.send(bob, "does not wait"); m.Seq != 1 {
		t.Errorf("seq %d, want 1", m.Seq)
	}
	for i, out := range []turn.Outcome{first, second} {
		reply, err := conv.perform(out, nil)
		if err != nil {
			t.Fatal(err)
		}
		if m := reply.(*protocol.Message); m.Seq != int64(i+2) || len(m.Attachments) != 1-i {
			t.Errorf("message %d: %+v", i, m)
		}
	}
	conv.flush()
}

// A request reads a reply from Postgres while its parent is deleted. The reply must not return to memory.
func TestParentDeletedDuringLoad(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	parent := conv.send(alice, "parent")
	reply := conv.reply(alice, parent.ID, "reply")
	conv.restart()
	edit, err := conv.state.editMessage(conv.turn(by(alice)), protocol.EditMessage{ID: reply.ID, Spans: new(text("edited"))})
	if err != nil || edit.Task == nil {
		t.Fatalf("%+v %v", edit, err)
	}
	continueEdit, err := edit.Task(t.Context()) // has read the reply
	if err != nil {
		t.Fatal(err)
	}
	conv.mustDelete(by(alice), parent.ID)
	if _, err := conv.perform(continueEdit(conv.turn(protocol.Caller{}))); !errors.Is(err, errNoMessage) {
		t.Errorf("edit of the deleted reply: %v", err)
	}
	if conv.state.byID[reply.ID] != nil || len(conv.state.deletedDuringLoad) != 0 {
		t.Errorf("reply in memory: %v, deleted: %v", conv.state.byID[reply.ID], conv.state.deletedDuringLoad)
	}
	conv.flush()
}

// Two requests delete the same reply, which is not in memory. The second one gets "not found".
func TestDeleteTwiceAtOnce(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	reply := conv.reply(alice, conv.send(alice, "parent").ID, "reply")
	conv.sendUntilEvicted(alice)
	conv.restart()
	startDelete := func() turn.Outcome {
		t.Helper()
		out, err := conv.state.deleteMessage(conv.turn(by(alice)), protocol.DeleteMessage{ID: reply.ID})
		if err != nil || out.Task == nil {
			t.Fatalf("%+v %v", out, err)
		}
		return out
	}
	first, second := startDelete(), startDelete()
	for _, out := range []*turn.Outcome{&first, &second} { // loads the reply; then both need its parent
		var err error
		if *out, err = conv.commit(t.Context(), *out); err != nil || out.Task == nil {
			t.Fatalf("%+v %v", out, err)
		}
	}
	if _, err := conv.perform(first, nil); err != nil {
		t.Errorf("first: %v", err)
	}
	if _, err := conv.perform(second, nil); !errors.Is(err, errNoMessage) {
		t.Errorf("second: %v", err)
	}
	conv.flush()
}

// Requests for a message that is not in memory load it first.
func TestOldMessage(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob := env.users[0], env.users[1]
	old := conv.send(alice, "old")
	conv.sendUntilEvicted(bob)
	if conv.state.byID[old.ID] != nil {
		t.Fatal("the message is still in memory")
	}
	reply, err := do(conv, (*State).getMessage, by(bob), protocol.GetMessage{ID: old.ID})
	if grant, ok := reply.(*protocol.MessageNotInMemory); err != nil || !ok || grant.ID != old.ID || grant.In != conv.place() {
		t.Errorf("get: %+v %v", reply, err)
	}
	for _, user := range []protocol.UserID{bob, alice} {
		conv.addReaction(user, old.ID, "👍")
	}
	if _, err := do(conv, (*State).editMessage, by(bob), protocol.EditMessage{ID: old.ID, Spans: new(text("no"))}); !errors.Is(err, protocol.ErrForbidden) {
		t.Errorf("edit by another user: %v", err)
	}
	if _, err := do(conv, (*State).editMessage, by(alice), protocol.EditMessage{ID: old.ID, Spans: new(text("yes"))}); err != nil {
		t.Fatal(err)
	}
	conv.flush()
	stored, err := conv.db.Message(conv.ctx, old.ID)
	if err != nil || *stored.SearchText != "yes" || len(stored.Reactions) != 1 || !slices.Equal(stored.Reactions[0].UserIDs, []protocol.UserID{bob, alice}) {
		t.Errorf("stored %+v: %v", stored, err)
	}
	conv.mustDelete(by(alice), old.ID)
	if _, err := do(conv, (*State).deleteMessage, by(alice), protocol.DeleteMessage{ID: old.ID}); !errors.Is(err, errNoMessage) {
		t.Errorf("again: %v", err)
	}
	if len(conv.state.queues) != 0 {
		t.Errorf("%d queues remain", len(conv.state.queues))
	}
}

// Requests for the same message run in order, even if the data of the second one is loaded first.
func TestRequestsForAMessageKeepTheirOrder(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	old := conv.send(alice, "old")
	conv.flush()
	conv.sendUntilEvicted(alice)
	type commitResult struct {
		continuation turn.Continuation
		err          error
	}
	begin := func(s string) (chan commitResult, *turn.Outcome) {
		t.Helper()
		out, err := conv.state.editMessage(conv.turn(by(alice)), protocol.EditMessage{ID: old.ID, Spans: new(text(s))})
		if err != nil || out.Task == nil {
			t.Fatalf("%+v %v", out, err)
		}
		return make(chan commitResult, 1), &out
	}
	firstDone, first := begin("first")
	secondDone, second := begin("second")
	go func() {
		continuation, err := second.Task(conv.ctx)
		secondDone <- commitResult{continuation, err}
	}()
	go func() {
		continuation, err := first.Task(conv.ctx)
		firstDone <- commitResult{continuation, err}
	}()
	conv.send(env.users[1], "does not wait")
	result := <-firstDone
	select {
	case <-secondDone:
		t.Fatal("the second request did not wait for the turn of the first")
	default:
	}
	if _, err := conv.perform(result.continuation(conv.turn(protocol.Caller{}))); err != nil {
		t.Fatal(err)
	}
	result = <-secondDone
	if _, err := conv.perform(result.continuation(conv.turn(protocol.Caller{}))); err != nil {
		t.Fatal(err)
	}
	conv.flush()
	if stored, err := conv.db.Message(conv.ctx, old.ID); err != nil || *stored.SearchText != "second" {
		t.Errorf("stored %+v: %v", stored, err)
	}
}

// A permission is checked again after the load.
func TestPermissionRevokedDuringLoad(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	old := conv.send(alice, "old")
	conv.sendUntilEvicted(alice)
	for name, c := range map[string]struct {
		change func()
		want   error
	}{
		"permissions unknown": {func() { delete(conv.rules.actions, alice) }, protocol.ErrUnavailable},
		"kicked":              {func() { conv.rules.allow(alice) }, protocol.ErrForbidden},
		"deleted":             {func() { conv.rules.deleted = true; conv.state.Clear() }, protocol.ErrForbidden},
	} {
		conv.rules.deleted = false
		conv.restart()
		conv.rules.allow(alice, protocol.ActionReadMessage)
		out, err := conv.state.editMessage(conv.turn(by(alice)), protocol.EditMessage{ID: old.ID, Spans: new(text("x"))})
		if err != nil {
			t.Fatal(name, err)
		}
		c.change()
		if _, err := conv.perform(out, nil); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
}

func TestWritingDeniedDuringLoad(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	old := conv.send(alice, "old")
	conv.sendUntilEvicted(alice)
	for name, request := range map[string]turn.Continuation{
		"edit": func(t turn.Turn) (turn.Outcome, error) {
			return conv.state.editMessage(t, protocol.EditMessage{ID: old.ID, Spans: new(text("x"))})
		},
		"attach": func(t turn.Turn) (turn.Outcome, error) {
			return conv.state.addAttachment(t, protocol.AddAttachment{ID: old.ID})
		},
		"upload": func(t turn.Turn) (turn.Outcome, error) {
			return conv.state.checkUploadForMessage(t, protocol.UploadForMessage{MessageID: old.ID})
		},
		"name a thread": func(t turn.Turn) (turn.Outcome, error) {
			return conv.state.updateThread(t, protocol.UpdateThread{ParentMessageID: old.ID, Name: new("x")})
		},
		"command": func(t turn.Turn) (turn.Outcome, error) {
			return conv.state.grantCommand(t, protocol.UseCommand{ParentMessageID: &old.ID})
		},
		"poll": func(t turn.Turn) (turn.Outcome, error) {
			return conv.state.createPoll(t, protocol.CreatePoll{
				ChannelID: &conv.channel, ParentMessageID: &old.ID, ID: newMessageID(),
				Question: "Lunch?", Answers: []protocol.PollAnswer{{Text: "Pizza"}, {Text: "Soup"}},
			})
		},
	} {
		conv.restart()
		conv.rules.readOnly, conv.rules.actions[alice] = false, protocol.EveryAction()
		out, err := request(conv.turn(by(alice)))
		if err != nil || out.Task == nil {
			t.Fatalf("%s doesn't load: %v", name, err)
		}
		conv.rules.readOnly = true
		conv.rules.allow(alice, protocol.ActionReadMessage, protocol.ActionCreatePoll)
		if _, err := conv.perform(out, nil); !errors.Is(err, protocol.ErrForbidden) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
