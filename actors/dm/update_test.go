package dm

import (
	"encoding/json"
	"errors"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// picture stores a file that a user has uploaded. resource says for what.
func (db *testDB) picture(by protocol.UserID, resource string) protocol.FileID {
	db.t.Helper()
	id := protocol.NewID[protocol.FileID]()
	db.exec(`INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_path)
		VALUES ($1, 'a.png', 'image/png', 'IMAGE', 1, 'c', $2, $3, 'p')`, id, by, resource)
	return id
}

// A member renames a group and changes its picture. Only members see the picture, and a replaced one is deleted.
func TestUpdateGroup(t *testing.T) {
	t.Parallel()
	db := newDB(t)
	id := db.newGroup([2]protocol.UserID{}, []protocol.UserID{alice, bob})
	lease := pgtest.TakeLease(t, db.DB, string(protocol.KindDM), id.String())
	s := &State{id: id, db: db.DB, group: &persistence.Group{IsGroup: true, Members: []protocol.UserID{alice, bob}}}
	// update changes the group as alice. It returns the event after comparing it with the stored row.
	update := func(req protocol.UpdateDirect) (protocol.GroupMembers, error) {
		t.Helper()
		var event protocol.GroupMembers
		out, err := s.updateGroup(turn.Turn{Caller: protocol.Caller{UserID: alice}, Lease: lease, Now: 1}, req)
		if err != nil {
			return event, err
		}
		then, err := out.Task(t.Context())
		if err != nil {
			return event, err
		}
		if out, err = then(turn.Turn{}); err != nil || len(out.Events) != 1 || out.Events[0].Topics[0] != protocol.GroupTopic(id) {
			t.Fatalf("outcome %+v, %v", out, err)
		}
		if err := json.Unmarshal(out.Events[0].Payload, &event); err != nil {
			t.Fatal(err)
		}
		stored, err := db.DirectGroup(t.Context(), id)
		if err != nil || !equal(stored.Name, event.Name) || !equal(stored.Avatar, event.Avatar) {
			t.Errorf("stored %+v, published %+v, %v", stored, event, err)
		}
		return event, nil
	}

	first, second := db.picture(alice, protocol.FileGroupAvatar), db.picture(alice, protocol.FileGroupAvatar)
	e, err := update(protocol.UpdateDirect{Name: protocol.To("Owls"), Avatar: protocol.To(first.String())})
	if err != nil || e.Name == nil || *e.Name != "Owls" || e.Avatar == nil || *e.Avatar != first || len(e.UserIDs) != 2 {
		t.Errorf("event %+v, %v", e, err)
	}
	for user, want := range map[protocol.UserID]bool{alice: true, bob: true, carol: false} {
		if a, err := db.FileAccess(t.Context(), first, user); err != nil || a.Shared != want {
			t.Errorf("user %v may see the picture: %v, want %v; %v", user, a.Shared, want, err)
		}
	}
	if _, err := db.DeleteFile(t.Context(), first, alice, 1); !errors.Is(err, protocol.ErrFileInUse) {
		t.Errorf("delete the picture of a group: %v", err)
	}
	if e, err = update(protocol.UpdateDirect{Avatar: protocol.To(second.String())}); err != nil || e.Name == nil || *e.Avatar != second {
		t.Errorf("another picture: %+v, %v", e, err)
	}
	if _, err := db.FileAccess(t.Context(), first, alice); !errors.Is(err, protocol.ErrFileNotFound) {
		t.Errorf("the replaced picture: %v", err)
	}
	for name, f := range map[string]string{
		"of another user": db.picture(bob, protocol.FileGroupAvatar).String(),
		"an attachment":   db.picture(alice, protocol.FileAttachment).String(),
		"deleted":         first.String(),
		"no id":           "owl.png",
	} {
		if _, err := update(protocol.UpdateDirect{Name: protocol.To("x"), Avatar: protocol.To(f)}); !protocol.HasCode(err, protocol.CodeNotFound) {
			t.Errorf("a picture %s: %v", name, err)
		}
	}
	if e, err = update(protocol.UpdateDirect{Name: protocol.To(""), Avatar: protocol.Cleared[string]()}); err != nil || e.Name != nil || e.Avatar != nil {
		t.Errorf("without a name and a picture: %+v, %v", e, err)
	}

	s.group = &persistence.Group{IsGroup: true, Members: []protocol.UserID{alice, bob}, Blocked: true}
	if _, err := update(protocol.UpdateDirect{Name: protocol.To("x")}); !errors.Is(err, protocol.ErrForbidden) {
		t.Errorf("with a block: %v", err)
	}
	s.group = &persistence.Group{Members: []protocol.UserID{alice, bob}}
	if _, err := update(protocol.UpdateDirect{Name: protocol.To("x")}); !errors.Is(err, errPairUpdate) {
		t.Errorf("one-to-one conversation: %v", err)
	}
}

// equal compares optional values.
func equal[T comparable](a, b *T) bool {
	return a == b || a != nil && b != nil && *a == *b
}
