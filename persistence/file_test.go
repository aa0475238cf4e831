package persistence_test

import (
	"errors"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// upload stores the row of an upload of one byte. Nothing shows the file yet.
func upload(t *testing.T, db *persistence.DB, by protocol.UserID, resource string, at protocol.Instant) protocol.FileID {
	t.Helper()
	id := protocol.NewRandomID[protocol.FileID]()
	err := db.StoreFile(t.Context(), protocol.File{
		ID: id, Filename: "a", MimeType: "image/png", FileType: "IMAGE", Size: 1, Checksum: "x", UploadedByID: &by, UploadedAt: at,
		ResourceType: resource, StorageType: protocol.StorageLocal,
	}, id.String())
	if err != nil {
		t.Fatal(err)
	}
	return id
}

func (m *messages) attach(msg *protocol.Message, file protocol.FileID) {
	m.t.Helper()
	m.mustStore(&persistence.AttachedRow{ID: protocol.NewID[protocol.AnyID](), Message: msg.ID, File: file})
}

func (m *messages) access(file protocol.FileID, user protocol.UserID) persistence.FileAccess {
	m.t.Helper()
	a, err := m.db.FileAccess(m.t.Context(), file, user)
	if err != nil {
		m.t.Fatal(err)
	}
	return a
}

// A clip, or an attachment that was uploaded before its message, can be read by users who may read a message that shows it.
func TestAccessToAttachments(t *testing.T) {
	t.Parallel()
	m := newMessages(t)
	stranger := addUser(t, m.db, "stranger")
	m.exec(`INSERT INTO membership (id, user_id, community_id) VALUES (gen_random_uuid(), $1, $2)`, m.user, protocol.CommunityID{1})
	root, reply := m.message(1, "root"), m.message(2, "reply")
	reply.ParentMessageID = &root.ID
	m.mustStore(&persistence.MessageRow{Message: root}, &persistence.MessageRow{Message: reply})
	picture, clip := upload(t, m.db, m.user, protocol.FileAttachment, protocol.InstantOf(time.Now())), m.mustClip(1, 1).File
	if m.access(picture, m.user).Shared {
		t.Error("a file that no message shows is shared")
	}
	for _, f := range []protocol.FileID{picture, clip} {
		m.attach(reply, f)
		if m.access(f, m.user).Shared {
			t.Error("a member who may not read messages can read the file")
		}
	}
	m.exec(`WITH r AS (INSERT INTO role (id, name, community_id, actions) VALUES (gen_random_uuid(), 'reader', $2, '{READ_MESSAGE}') RETURNING id)
		INSERT INTO role_assignment (id, user_id, community_id, role_id) SELECT gen_random_uuid(), $1, $2, id FROM r`, m.user, protocol.CommunityID{1})
	for _, f := range []protocol.FileID{picture, clip} {
		if !m.access(f, m.user).Shared || m.access(f, stranger).Shared {
			t.Errorf("member %v, stranger %v", m.access(f, m.user).Shared, m.access(f, stranger).Shared)
		}
	}
	// If another message shows the file of a message too, users who may read either message can read the file.
	both := upload(t, m.db, m.user, protocol.FileAttachment, protocol.InstantOf(time.Now()))
	m.exec(`UPDATE file SET message_id = $2 WHERE id = $1`, both, root.ID)
	m.attach(root, both)
	if a := m.access(both, m.user); a.File.MessageID == nil || *a.File.MessageID != root.ID {
		t.Errorf("the file belongs to the message %v, want %v", a.File.MessageID, root.ID)
	}
	m.attach(reply, both)
	if a := m.access(both, m.user); a.File.MessageID != nil || !a.Shared || m.access(both, stranger).Shared {
		t.Errorf("access to a file of two messages: %+v", a)
	}
	m.exec(`UPDATE message SET deleted_at = now() WHERE id = $1`, root.ID)
	if m.access(picture, m.user).Shared || m.access(clip, m.user).Shared {
		t.Error("files of replies can be read although the thread was deleted")
	}
}

// When the first message of a thread is removed, the files of the replies are deleted too, whether they were uploaded for
// their message or before it.
func TestRemovedThreadDeletesFiles(t *testing.T) {
	t.Parallel()
	m := newMessages(t)
	now := protocol.InstantOf(time.Now())
	root, reply, other := m.message(1, "root"), m.message(2, "reply"), m.message(3, "other")
	reply.ParentMessageID = &root.ID
	m.mustStore(&persistence.MessageRow{Message: root}, &persistence.MessageRow{Message: reply}, &persistence.MessageRow{Message: other})
	uploadedBefore, uploadedFor, kept := upload(t, m.db, m.user, protocol.FileAttachment, now), upload(t, m.db, m.user, protocol.FileAttachment, now),
		upload(t, m.db, m.user, protocol.FileAttachment, now)
	m.exec(`UPDATE file SET message_id = $2 WHERE id = $1`, uploadedFor, reply.ID)
	m.attach(reply, uploadedBefore)
	m.attach(reply, uploadedFor)
	m.attach(other, kept)
	if !m.access(uploadedFor, m.user).MessageVisible {
		t.Error("FileAccess.MessageVisible is false, but the message exists")
	}
	m.exec(`UPDATE message SET deleted_at = now() WHERE id = $1`, root.ID)
	if m.access(uploadedFor, m.user).MessageVisible {
		t.Error("FileAccess.MessageVisible is true, but the thread was deleted")
	}
	m.exec(`UPDATE message SET deleted_at = NULL WHERE id = $1`, root.ID)
	m.trash(root.ID, 1)
	m.mustStore(&persistence.HideMessageRow{ID: root.ID, At: now, By: m.user})
	for f, want := range map[protocol.FileID]int64{uploadedBefore: 0, uploadedFor: 0, kept: 1} {
		if n := m.count(`SELECT count(*) FROM file WHERE id = $1 AND deleted_at IS NULL`, f); n != want {
			t.Errorf("%d files, want %d", n, want)
		}
	}
}

// The uploader cannot delete the pictures of a community, and they stay when the uploader's account is deleted. If the row
// of a picture is lost for another reason, the community can still be changed.
func TestPicturesOfCommunities(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	at := protocol.InstantOf(time.Now())
	ada, bob := addUser(t, db, "ada"), addUser(t, db, "bob")
	avatar, banner, spare := upload(t, db, ada, protocol.FileCommunityAvatar, at), upload(t, db, ada, protocol.FileCommunityBanner, at),
		upload(t, db, ada, protocol.FileCommunityAvatar, at)
	nest := newCommunity("Nest", ada, at)
	nest.Community.Avatar, nest.Community.Banner = &avatar, &banner
	lease := pgtest.TakeLease(t, db, "community", nest.Community.ID.String())
	if err := db.CreateCommunity(t.Context(), lease, nest); err != nil {
		t.Fatal(err)
	}
	twin := newCommunity("Twin", ada, at) // has the same picture
	twin.Community.Avatar = &avatar
	if err := db.CreateCommunity(t.Context(), pgtest.TakeLease(t, db, "community", twin.Community.ID.String()), twin); err != nil {
		t.Fatal(err)
	}
	run(t, db, `INSERT INTO membership (id, user_id, community_id) VALUES (gen_random_uuid(), $1, $2)`, bob, twin.Community.ID)
	for user, want := range map[protocol.UserID]bool{ada: true, bob: true, addUser(t, db, "eve"): false} {
		if a, err := db.FileAccess(t.Context(), avatar, user); err != nil || a.CommunityMember != want {
			t.Errorf("a member of one of two communities with the picture: %v, want %v; %v", a.CommunityMember, want, err)
		}
	}
	for _, f := range []protocol.FileID{avatar, banner} {
		if _, err := db.DeleteFile(t.Context(), f, ada, at); !errors.Is(err, protocol.ErrFileInUse) {
			t.Errorf("delete the picture of a community: %v", err)
		}
	}
	if _, err := db.DeleteFile(t.Context(), spare, ada, at); err != nil {
		t.Error(err)
	}
	if _, err := db.DeleteUserRow(t.Context(), pgtest.TakeLease(t, db, "instance", "1"), ada, at); err != nil {
		t.Fatal(err)
	}
	var left int
	if err := db.Pool().QueryRow(t.Context(), `SELECT count(*) FROM file WHERE id = ANY ($1) AND deleted_at IS NULL`,
		[]protocol.FileID{avatar, banner}).Scan(&left); err != nil || left != 2 {
		t.Errorf("%d pictures after the deletion of their uploader, want 2, %v", left, err)
	}
	run(t, db, `DELETE FROM file WHERE id = $1`, avatar)
	renamed := nest.Community
	renamed.Name = "Eyrie"
	if err := db.UpdateCommunity(t.Context(), lease, nest.Community, renamed, bob, at); err != nil {
		t.Errorf("change a community whose picture is lost: %v", err)
	}
	another := upload(t, db, bob, protocol.FileCommunityBanner, at)
	changed := renamed
	changed.Avatar, changed.Banner = nil, &another
	if err := db.UpdateCommunity(t.Context(), lease, renamed, changed, bob, at); err != nil {
		t.Fatal(err)
	}
	rows, err := db.Community(t.Context(), renamed.ID, at)
	if err != nil || rows.Community.Name != "Eyrie" || rows.Community.Avatar != nil || rows.Community.Banner == nil || *rows.Community.Banner != another {
		t.Errorf("community = %+v, %v", rows.Community, err)
	}
}

// Uploads that nothing has used for a day are deleted, and do not count for the quota any more. Files that something uses, and
// emoji and clips, stay.
func TestSweepUploads(t *testing.T) {
	t.Parallel()
	m := newMessages(t)
	now := protocol.InstantOf(time.Now())
	old := now - protocol.Instant((30 * time.Hour).Milliseconds())
	msg := m.message(1, "shows it")
	m.mustStore(&persistence.MessageRow{Message: msg})
	names := map[protocol.FileID]string{} // "": the file must be deleted
	file := func(name, resource string, at protocol.Instant) protocol.FileID {
		id := upload(t, m.db, m.user, resource, at)
		names[id] = name
		return id
	}
	for _, kind := range []string{protocol.FileAttachment, protocol.FileUserAvatar, protocol.FileUserBanner, protocol.FileCommunityAvatar, protocol.FileCommunityBanner, protocol.FileGroupAvatar} {
		file("", kind, old)
	}
	file("new", protocol.FileAttachment, now)
	file("emoji", protocol.FileEmoji, old)
	file("", protocol.FileMessageAvatar, old)
	m.exec(`UPDATE message SET extra = json_build_object('avatarId', $1::uuid)`, file("avatar of a message", protocol.FileMessageAvatar, old))
	m.attach(msg, file("attached", protocol.FileAttachment, old))
	ofMessage := file("of a message", protocol.FileAttachment, old)
	m.attach(msg, ofMessage)
	m.exec(`UPDATE file SET message_id = $3 WHERE id IN ($1, $2)`, ofMessage, file("", protocol.FileAttachment, old), msg.ID)
	m.exec(`UPDATE app_user SET avatar_file_id = $1, banner_file_id = $2`, file("avatar", protocol.FileUserAvatar, old), file("banner", protocol.FileUserBanner, old))
	m.exec(`UPDATE community SET avatar_file_id = $1, banner_file_id = $2`,
		file("avatar of a community", protocol.FileCommunityAvatar, old), file("banner of a community", protocol.FileCommunityBanner, old))
	m.exec(`INSERT INTO direct_message_group (id, is_group, avatar_file_id) VALUES (gen_random_uuid(), true, $1)`, file("picture of a group", protocol.FileGroupAvatar, old))
	names[m.mustClip(1, old).File] = "clip"
	m.exec(`WITH run AS (INSERT INTO import_run (origin, finished_at) VALUES ('running', NULL), ('complete', now()) RETURNING id, origin)
		INSERT INTO import_row (kind, id, run_id) SELECT 'file', CASE origin WHEN 'running' THEN $1::uuid ELSE $2::uuid END, id FROM run`,
		file("of a running import", protocol.FileAttachment, old), file("", protocol.FileAttachment, old))

	sweep := func() {
		t.Helper()
		var last protocol.FileID
		for more := true; more; more = !last.IsZero() {
			var err error
			if last, err = m.db.SweepUploads(t.Context(), now, last); err != nil {
				t.Fatal(err)
			}
		}
	}
	attachedNow := file("", protocol.FileAttachment, old)
	err := m.db.InTx(t.Context(), func(tx pgx.Tx) error { // the sweep runs while this transaction attaches the file
		_, err := tx.Exec(t.Context(), `INSERT INTO message_attachment (id, message_id, file_id, position) VALUES (gen_random_uuid(), $1, $2, 9)`, msg.ID, attachedNow)
		sweep()
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	names[attachedNow] = "attached during the sweep"
	sweep()
	for id, name := range names {
		if kept := m.count(`SELECT count(*) FROM file WHERE id = $1 AND deleted_at IS NULL`, id) == 1; kept != (name != "") {
			t.Errorf("%q: kept %v", name, kept)
		}
	}
	if used, want := m.count(`SELECT storage_used_bytes FROM app_user`), m.count(`SELECT sum(size) FROM file WHERE deleted_at IS NULL`); used != want {
		t.Errorf("%d bytes count for the quota, want %d", used, want)
	}
	// Only a new upload of the same user can be attached to a message.
	shown, stranger := file("", protocol.FileAttachment, old), addUser(t, m.db, "stranger")
	m.attach(msg, shown)
	for _, tt := range []struct {
		name, resource string
		at             protocol.Instant
		user           protocol.UserID
		want           bool
	}{
		{"new", protocol.FileAttachment, now, m.user, true},
		{"about to be deleted", protocol.FileAttachment, old, m.user, false},
		{"of another kind", protocol.FileUserAvatar, now, m.user, false},
		{"of another user", protocol.FileAttachment, now, stranger, false},
	} {
		unknownFile := protocol.FileID{9}
		list, err := m.db.StoredFiles(t.Context(), []protocol.FileID{file("", tt.resource, tt.at), unknownFile}, tt.user)
		if err != nil || len(list) != 1 || list[0].Attachable != tt.want {
			t.Errorf("%s: %+v, %v", tt.name, list, err)
		}
	}
	if list, err := m.db.StoredFiles(t.Context(), []protocol.FileID{shown}, m.user); err != nil || len(list) != 1 || !list[0].Attachable {
		t.Errorf("an old file that a message already shows: %+v, %v", list, err)
	}
}

// An imported cover has no uploader, and the zero user becomes null too.
func TestCoverWithoutUploader(t *testing.T) {
	t.Parallel()
	m := newMessages(t)
	cover := upload(t, m.db, m.user, protocol.FileEventCover, protocol.InstantOf(time.Now()))
	if !m.access(cover, m.user).Shared {
		t.Error("the uploader can't read the cover")
	}
	m.exec(`UPDATE file SET uploaded_by = NULL`)
	if m.access(cover, m.user).Shared || m.access(cover, protocol.UserID{}).Shared {
		t.Error("a cover without an uploader or an event is readable")
	}
}
