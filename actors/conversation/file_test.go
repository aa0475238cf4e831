package conversation

import (
	"encoding/json"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// takeUpdates returns the number of attachments per updated message, and clears the events. All events must be
// updateMessage.
func (conv *testConversation) takeUpdates() map[protocol.MessageID]int {
	conv.t.Helper()
	attachments := map[protocol.MessageID]int{}
	for _, e := range conv.events {
		var p struct{ Message protocol.Message }
		if err := json.Unmarshal(e.Payload, &p); err != nil || e.Name != "updateMessage" {
			conv.t.Fatalf("%s %s: %v", e.Name, e.Payload, err)
		}
		attachments[p.Message.ID] = len(p.Message.Attachments)
	}
	conv.events = nil
	return attachments
}

// removeDeletedFiles handles m, and then the messages that the conversation has sent to itself.
func (conv *testConversation) removeDeletedFiles(m *protocol.FilesDeleted) {
	conv.t.Helper()
	conv.messages = nil
	if _, err := conv.perform(conv.state.removeDeletedFiles(conv.turn(protocol.Caller{}), m)); err != nil {
		conv.t.Fatalf("files deleted: %v", err)
	}
	for _, sent := range conv.messages {
		if sent.Kind != conv.place().Kind() || sent.ID != conv.place().ID().String() {
			conv.t.Fatalf("message to another actor: %+v", sent)
		}
		if _, err := conv.perform(conv.state.reloadAfterFileChange(conv.turn(protocol.Caller{}), sent.Msg.(*protocol.FileChanged))); err != nil {
			conv.t.Fatalf("reload: %v", err)
		}
	}
}

// A deleted file disappears from all messages that show it: from one in memory, from one in Postgres, and from
// one that another request has loaded with the file just before.
func TestFilesDeleted(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	for name, conv := range map[string]*testConversation{"channel": env.newChannel(t), "group": env.newGroup(t)} {
		alice, bob := env.users[0], env.users[1]
		deleted, other := conv.newClip(alice, 1), conv.newClip(alice, 1)
		post := func(clip protocol.AnyID) protocol.MessageID {
			t.Helper()
			id, err := conv.postClip(alice, clip, newMessageID())
			if err != nil {
				t.Fatal(err)
			}
			return id
		}
		inPostgres, inUse := post(deleted.ID), post(deleted.ID)
		conv.sendUntilEvicted(bob)
		inMemory, withOtherFile := post(deleted.ID), post(other.ID)
		conv.flush()
		conv.events = nil

		edit, err := conv.state.editMessage(conv.turn(by(alice)), protocol.EditMessage{ID: inUse, Spans: new(text("edited"))})
		if err != nil || edit.Task == nil {
			t.Fatalf("%+v, %v", edit, err)
		}
		finishEdit, err := edit.Task(conv.ctx) // loads the message with the file
		if err != nil {
			t.Fatal(err)
		}
		if _, err := conv.db.DeleteClip(conv.ctx, deleted.ID, alice, conv.now); err != nil {
			t.Fatal(err)
		}
		m := &protocol.FilesDeleted{Files: []protocol.FileID{deleted.File}, Messages: []protocol.MessageID{inPostgres, inMemory, withOtherFile}}
		conv.removeDeletedFiles(m)
		if got := conv.takeUpdates(); len(got) != 3 || got[inPostgres] != 0 || got[inMemory] != 0 || got[withOtherFile] != 1 {
			t.Errorf("%s: updates %v", name, got)
		}

		reload, err := conv.state.reloadAfterFileChange(conv.turn(protocol.Caller{}), &protocol.FileChanged{Message: inUse})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := conv.perform(finishEdit(conv.turn(protocol.Caller{}))); err != nil {
			t.Fatal(err)
		}
		conv.events = nil
		if _, err := conv.perform(reload, nil); err != nil {
			t.Fatal(err)
		}
		if got := conv.takeUpdates(); len(got) != 1 || got[inUse] != 0 {
			t.Errorf("%s: updates %v after the edit", name, got)
		}
		for _, id := range []protocol.MessageID{inPostgres, inUse, inMemory} {
			if m := conv.storedMessage(id); len(m.Attachments) != 0 {
				t.Errorf("%s: stored %+v", name, m)
			}
		}
		conv.rules.deleted = true
		if conv.removeDeletedFiles(m); len(conv.events) != 0 {
			t.Errorf("%s: deleted conversation: %v", name, eventNames(conv.events))
		}
	}
}
