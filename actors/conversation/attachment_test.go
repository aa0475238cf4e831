package conversation

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// sendWithUploads sends a message that announces uploads.
func (conv *testConversation) sendWithUploads(u protocol.UserID, uploads int) *protocol.Message {
	conv.t.Helper()
	req := conv.sendRequest("with uploads")
	req.PendingAttachments = &uploads
	reply, err := do(conv, (*State).sendMessage, by(u), req)
	if err != nil {
		conv.t.Fatalf("send: %v", err)
	}
	conv.flush()
	return reply.(*protocol.Message)
}

// An author announces several uploads. Each one is then attached, or reported as failed.
func TestUploads(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	alice, bob := env.users[0], env.users[1]
	for name, newConversation := range map[string]func(testingT) *testConversation{"channel": env.newChannel, "group": env.newGroup} {
		t.Run(name, func(t *testing.T) {
			conv := newConversation(t)
			m := conv.sendWithUploads(alice, 3)
			first, foreign := env.file(t, alice, m.ID), env.file(t, bob, m.ID)
			add := func(u protocol.UserID, file *protocol.FileID) error {
				t.Helper()
				_, err := do(conv, (*State).addAttachment, by(u), protocol.AddAttachment{ID: m.ID, FileID: file})
				return err
			}
			check := func(what string, files, pending int) {
				t.Helper()
				if s := conv.storedMessage(m.ID); len(s.Attachments) != files || *s.PendingAttachments != pending {
					t.Errorf("%s: %d files and %d pending, want %d and %d", what, len(s.Attachments), *s.PendingAttachments, files, pending)
				}
			}
			if err := add(bob, nil); !errors.Is(err, protocol.ErrForbidden) {
				t.Errorf("not the author: %v", err)
			}
			if err := add(alice, &foreign); !errors.Is(err, errNoAttachment) {
				t.Errorf("file of another user: %v", err)
			}
			check("after refused requests", 0, 3)
			for range 2 { // the repetition changes nothing
				if err := add(alice, &first); err != nil {
					t.Fatal(err)
				}
			}
			check("first file", 1, 2)
			for _, e := range conv.events {
				if e.Name == "updateMessage" && string(e.Payload) != `{"message":`+string(conv.state.byID[m.ID].encoded())+`}` {
					t.Errorf("event %s", e.Payload)
				}
			}
			conv.restart()
			if err := add(alice, nil); err != nil {
				t.Fatal(err)
			}
			check("failed upload", 1, 1)
			conv.sendUntilEvicted(bob)
			second := env.file(t, alice, m.ID)
			if err := add(alice, &second); err != nil {
				t.Fatal(err)
			}
			check("last file", 2, 0)
			before := len(conv.events)
			if err := add(alice, nil); err != nil || len(conv.events) != before+1 { // the event is still published
				t.Errorf("failed upload that was not announced: %v, %d events", err, len(conv.events)-before)
			}
			check("failed upload that was not announced", 2, 0)
			for range protocol.MaxAttachments - 2 {
				f := env.file(t, alice, m.ID)
				if err := add(alice, &f); err != nil {
					t.Fatal(err)
				}
			}
			if f := env.file(t, alice, m.ID); !errors.Is(add(alice, &f), errTooManyAttachments) {
				t.Error("a message got more than protocol.MaxAttachments")
			}
		})
	}
}

// The wait for uploads ends protocol.UploadTimeout after the last one. Every upload starts this time again.
func TestExpireUploads(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	withoutUpload, withUpload := conv.sendWithUploads(alice, 2), conv.sendWithUploads(alice, 2)
	conv.now += protocol.UploadTimeout - 1
	file := env.file(t, alice, withUpload.ID)
	if _, err := do(conv, (*State).addAttachment, by(alice), protocol.AddAttachment{ID: withUpload.ID, FileID: &file}); err != nil {
		t.Fatal(err)
	}
	expire := func() {
		t.Helper()
		conv.flush()
		list, err := conv.db.StaleUploads(conv.ctx, conv.now-protocol.UploadTimeout, 1000)
		if err != nil {
			t.Fatal(err)
		}
		for _, u := range list {
			if u.Channel == conv.channel {
				if _, err := conv.perform(conv.state.expireUploads(conv.turn(protocol.Caller{}), &protocol.ExpireUploads{Message: u.ID})); err != nil {
					t.Fatal(err)
				}
			}
		}
	}
	pending := func(m *protocol.Message) int { return *conv.storedMessage(m.ID).PendingAttachments }
	if expire(); pending(withoutUpload) != 2 {
		t.Errorf("expired too early: %d pending", pending(withoutUpload))
	}
	conv.now += 2
	events := len(conv.events)
	if expire(); pending(withoutUpload) != 0 || pending(withUpload) != 1 || len(conv.events) != events+1 {
		t.Errorf("%d and %d pending, %d events", pending(withoutUpload), pending(withUpload), len(conv.events)-events)
	}
	conv.restart() // the new owner does not know when the upload came
	if expire(); pending(withUpload) != 0 || len(conv.storedMessage(withUpload.ID).Attachments) != 1 {
		t.Errorf("after a restart: %d pending", pending(withUpload))
	}
	if expire(); len(conv.events) != events+2 {
		t.Errorf("%d events", len(conv.events)-events)
	}
}

// Deleting a message, as its author or as a moderator, marks its files as deleted, frees their quota and
// deletes its notifications.
func TestDeleteFreesFiles(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, mod := env.users[0], env.users[3]
	conv.rules.allow(mod, protocol.ActionReadMessage, protocol.ActionDeleteAnyMessage)
	used := func() (bytes int64) {
		t.Helper()
		if err := env.db.Pool().QueryRow(conv.ctx, `SELECT storage_used_bytes FROM app_user WHERE id = $1`, alice).Scan(&bytes); err != nil {
			t.Fatal(err)
		}
		return bytes
	}
	for name, remove := range map[string]func(protocol.MessageID) error{
		"deleted": func(id protocol.MessageID) error {
			_, err := do(conv, (*State).deleteMessage, by(alice), protocol.DeleteMessage{ID: id})
			return err
		},
		"removed": func(id protocol.MessageID) error {
			_, err := do(conv, (*State).deleteByModerator, by(mod), protocol.RemoveMessage{MessageID: id})
			return err
		},
	} {
		m := conv.sendWithUploads(alice, 1)
		before := used()
		file := env.file(t, alice, m.ID)
		if used() <= before {
			t.Fatal("the file does not use quota")
		}
		if _, err := do(conv, (*State).addAttachment, by(alice), protocol.AddAttachment{ID: m.ID, FileID: &file}); err != nil {
			t.Fatal(err)
		}
		conv.flush()
		env.exec(t, `INSERT INTO notification (id, user_id, type, message_id, author_id) VALUES (gen_random_uuid(), $1, 'USER_MENTION', $2, $3)`, mod, m.ID, alice)
		if err := remove(m.ID); err != nil {
			t.Fatal(err)
		}
		conv.flush()
		var deleted bool
		var path string
		var notices int
		err := env.db.Pool().QueryRow(conv.ctx, `SELECT deleted_at IS NOT NULL, storage_path, (SELECT count(*) FROM notification WHERE user_id = $2) FROM file WHERE id = $1`,
			file, mod).Scan(&deleted, &path, &notices)
		if err != nil || !deleted || path == "" || notices != 0 {
			t.Errorf("%s: file marked as deleted: %v, path %q, %d notifications, %v", name, deleted, path, notices, err)
		}
		if used() != before {
			t.Errorf("%s: the file still uses %d bytes of quota", name, used()-before)
		}
		if _, err := conv.aroundPage(m.ID, 10); !errors.Is(err, errNoMessage) {
			t.Errorf("%s: around: %v", name, err)
		}
	}
}

// A file that is attached to a reply also updates clients that show the thread.
func TestUploadsOfReplies(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	parent := conv.send(alice, "parent")
	req := replyRequest(parent.ID, "files follow")
	two := 2
	req.PendingAttachments = &two
	reply, err := do(conv, (*State).sendReply, by(alice), req)
	if err != nil {
		t.Fatal(err)
	}
	conv.flush()
	id := reply.(*protocol.Message).ID
	file := env.file(t, alice, id)
	for _, f := range []*protocol.FileID{&file, nil} {
		conv.events = nil
		if _, err := do(conv, (*State).addAttachment, by(alice), protocol.AddAttachment{ID: id, FileID: f}); err != nil {
			t.Fatal(err)
		}
		if got := eventNames(conv.events); !slices.Equal(got, []string{"updateMessage", "updateThreadReply"}) || !strings.Contains(string(conv.events[1].Payload), file.String()) {
			t.Errorf("events %v", got)
		}
	}
	conv.storedMessage(id)
}

// Several messages can show the same file, also in different conversations. It uses quota once, and it exists
// until the last of these messages is deleted.
func TestFileOfSeveralMessages(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv, elsewhere := env.newChannel(t), env.newGroup(t)
	alice := env.users[0]
	const size = 3 // of environment.file
	first := conv.sendWithUploads(alice, 1)
	file := env.file(t, alice, first.ID)
	if _, err := do(conv, (*State).addAttachment, by(alice), protocol.AddAttachment{ID: first.ID, FileID: &file}); err != nil {
		t.Fatal(err)
	}
	conv.flush()
	sendWithFile := func(conv *testConversation) protocol.MessageID {
		t.Helper()
		req := conv.sendRequest("again")
		req.Attachments = []protocol.FileID{file}
		reply, err := do(conv, (*State).sendMessage, by(alice), req)
		if err != nil {
			t.Fatal(err)
		}
		id := reply.(*protocol.Message).ID
		if len(conv.storedMessage(id).Attachments) != 1 {
			t.Errorf("the message shows %+v", conv.storedMessage(id).Attachments)
		}
		return id
	}
	second, third := sendWithFile(conv), sendWithFile(elsewhere)
	expectFileExists := func(when string, want bool) {
		t.Helper()
		conv.flush()
		elsewhere.flush()
		var exists bool
		var used int64
		if err := env.db.Pool().QueryRow(conv.ctx, `SELECT EXISTS (SELECT FROM file WHERE id = $1 AND deleted_at IS NULL), storage_used_bytes FROM app_user WHERE id = $2`,
			file, alice).Scan(&exists, &used); err != nil {
			t.Fatal(err)
		}
		if exists != want || want && used != size || !want && used != 0 {
			t.Errorf("%s: the file exists: %v, %d bytes used", when, exists, used)
		}
	}
	expectFileExists("three messages", true)
	conv.mustDelete(by(alice), first.ID)
	expectFileExists("two messages", true)
	if _, err := do(conv, (*State).editMessage, by(alice), protocol.EditMessage{ID: second, Attachments: &[]protocol.FileID{}}); err != nil {
		t.Fatal(err)
	}
	expectFileExists("one message", true)
	if len(elsewhere.storedMessage(third).Attachments) != 1 {
		t.Error("the last message lost the file")
	}
	if _, err := do(elsewhere, (*State).deleteMessage, by(alice), protocol.DeleteMessage{ID: third}); err != nil {
		t.Fatal(err)
	}
	expectFileExists("no message", false)
}

// An edit names all files that the client shows. It ignores files that were deleted since, or never existed.
func TestEditWithDeletedFile(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	none := protocol.MessageID{}
	kept, deleted, added := env.file(t, alice, none), env.file(t, alice, none), env.file(t, alice, none)
	req := conv.sendRequest("files")
	req.Attachments = []protocol.FileID{kept, deleted}
	reply, err := do(conv, (*State).sendMessage, by(alice), req)
	if err != nil {
		t.Fatal(err)
	}
	conv.flush()
	id := reply.(*protocol.Message).ID
	if _, err := env.db.DeleteFile(conv.ctx, deleted, alice, conv.now); err != nil {
		t.Fatal(err)
	}
	conv.removeDeletedFiles(&protocol.FilesDeleted{Files: []protocol.FileID{deleted}, Messages: []protocol.MessageID{id}})
	edit := protocol.EditMessage{ID: id, Spans: new(text("edited")), Attachments: &[]protocol.FileID{kept, deleted, {9}, added}}
	if _, err := do(conv, (*State).editMessage, by(alice), edit); err != nil {
		t.Fatal(err)
	}
	if m := conv.storedMessage(id); len(m.Attachments) != 2 || m.Attachments[0].ID != kept || m.Attachments[1].ID != added || *m.SearchText != "edited" {
		t.Errorf("stored %+v", m)
	}
}
