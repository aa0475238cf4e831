package persistence_test

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"sync"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/blob/blobtest"
	"github.com/rookery-chat/rookery/protocol"
)

// clip describes a new clip of the user.
func (m *messages) clip(size int64) persistence.NewClip {
	file := protocol.NewRandomID[protocol.FileID]()
	return persistence.NewClip{
		ID: protocol.NewID[protocol.AnyID](), User: m.user, Channel: m.channel, Seconds: 60, File: file, Filename: "replay.mp4",
		Size: size, Checksum: "c", Storage: protocol.StorageLocal, Path: file.String(), At: 1_700_000_000_000,
	}
}

// count returns the number that a query selects.
func (m *messages) count(sql string, args ...any) (n int64) {
	m.t.Helper()
	if err := m.db.Pool().QueryRow(m.t.Context(), sql, args...).Scan(&n); err != nil {
		m.t.Fatal(err)
	}
	return n
}

// Clips that are stored at the same time cannot exceed the quota. A refused clip leaves no rows.
func TestClipsKeepToTheQuota(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newMessages(t)
	m.exec(`UPDATE app_user SET storage_quota_bytes = 35 WHERE id = $1`, m.user)
	var wg sync.WaitGroup
	errs := make([]error, 8)
	for i := range errs {
		wg.Go(func() { errs[i] = m.db.InsertClip(t.Context(), m.clip(10)) })
	}
	wg.Wait()
	refused := 0
	for _, err := range errs {
		var known *protocol.Error
		switch {
		case err == nil:
		case errors.As(err, &known) && known.Code == protocol.CodeFileTooLarge:
			refused++
		default:
			t.Error(err)
		}
	}
	if refused != 5 { // three clips of 10 bytes fit in the quota of 35 bytes
		t.Errorf("%d of 8 clips were refused, want 5", refused)
	}
	if clips, files := m.count(`SELECT count(*) FROM replay_clip WHERE channel_id = $1 AND NOT is_public`, m.channel), m.count(`SELECT count(*) FROM file`); clips != 3 || files != 3 {
		t.Errorf("%d clips and %d files are stored, want 3", clips, files)
	}
	if used := m.count(`SELECT storage_used_bytes FROM app_user WHERE id = $1`, m.user); used != 30 {
		t.Errorf("%d bytes are counted, want 30", used)
	}
}

// A clip stays in the library of its owner when the messages that show it, or their channel, are deleted. Other files
// of these messages are deleted.
func TestClipsOutliveMessages(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newMessages(t)
	c := m.clip(10)
	if err := m.db.InsertClip(t.Context(), c); err != nil {
		t.Fatal(err)
	}
	wantClips := func(want int64, after string) {
		t.Helper()
		if n := m.count(`SELECT count(*) FROM file f JOIN replay_clip r ON r.file_id = f.id WHERE f.deleted_at IS NULL AND f.user_id = $1`, m.user); n != want {
			t.Errorf("after %s: %d clips, want %d", after, n, want)
		}
	}
	// show stores a message with the clip and another file.
	show := func(seq int64) (*protocol.Message, protocol.FileID) {
		t.Helper()
		msg, other := m.message(seq, "clip"), protocol.NewRandomID[protocol.FileID]()
		m.exec(`INSERT INTO file (id, filename, mime_type, file_type, size, checksum, resource_type, storage_path, uploaded_by)
			VALUES ($1, 'a', 'b', 'IMAGE', 5, 'c', 'MESSAGE_ATTACHMENT', 'p', $2)`, other, m.user)
		m.mustStore(&persistence.MessageRow{Message: msg},
			&persistence.AttachedRow{ID: protocol.NewID[protocol.AnyID](), Message: msg.ID, File: c.File},
			&persistence.AttachedRow{ID: protocol.NewID[protocol.AnyID](), Message: msg.ID, File: other, Position: 1})
		return msg, other
	}
	wantDeleted := func(file protocol.FileID, after string) {
		t.Helper()
		if n := m.count(`SELECT count(*) FROM file WHERE id = $1 AND deleted_at IS NULL`, file); n != 0 {
			t.Errorf("after %s: the other file is not deleted", after)
		}
		wantClips(1, after)
	}
	wantClips(1, "the clip was stored")
	msg, other := show(1)
	m.mustStore(&persistence.DeleteMessageRow{ID: msg.ID, At: 1})
	wantDeleted(other, "the message was deleted")
	msg, other = show(2)
	m.mustStore(&persistence.DetachedRow{Message: msg.ID, File: c.File, At: 1}, &persistence.DetachedRow{Message: msg.ID, File: other, At: 1})
	wantDeleted(other, "the attachments were removed")
	msg, other = show(3)
	m.trash(msg.ID, 0)
	m.mustStore(&persistence.HideMessageRow{ID: msg.ID, At: 1, By: m.user})
	wantDeleted(other, "the message was removed")
	_, other = show(4)
	m.exec(`UPDATE channel SET deleted_at = now() WHERE id = $1`, m.channel)
	for more := true; more; {
		var err error
		if more, err = m.db.PurgeDeleted(t.Context(), 100); err != nil {
			t.Fatal(err)
		}
	}
	wantDeleted(other, "the channel was deleted")
	if n := m.count(`SELECT count(*) FROM replay_clip WHERE channel_id IS NULL`); n != 1 {
		t.Error("the clip still refers to the channel")
	}
	if err := m.db.InsertClip(t.Context(), m.clip(1)); err != nil {
		t.Errorf("store a clip of a deleted channel: %v", err)
	}
	wantClips(2, "a second clip was stored")
}

// mustClip stores a clip.
func (m *messages) mustClip(seconds int, at protocol.Instant) persistence.NewClip {
	m.t.Helper()
	c := m.clip(10)
	c.Seconds, c.At = seconds, at
	if err := m.db.InsertClip(m.t.Context(), c); err != nil {
		m.t.Fatal(err)
	}
	return c
}

func isNoClip(err error) bool {
	var known *protocol.Error
	return errors.As(err, &known) && known.Message == protocol.ErrNoClip.Message
}

// Users see and change only their own clips. Others see the public ones.
func TestClipLibrary(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newMessages(t)
	ctx := t.Context()
	old, young := m.mustClip(10, 1_700_000_000_000), m.mustClip(20, 1_700_000_001_000)
	ids := func(public bool) (list []protocol.AnyID) {
		t.Helper()
		clips, err := m.db.Clips(ctx, m.user, m.user, public, protocol.AnyID{})
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range clips {
			list = append(list, c.ID)
		}
		return list
	}
	if got := ids(false); len(got) != 2 || got[0] != young.ID || got[1] != old.ID {
		t.Errorf("clips %v", got)
	}
	if next, err := m.db.Clips(ctx, m.user, m.user, false, young.ID); err != nil || len(next) != 1 || next[0].ID != old.ID {
		t.Errorf("next page = %v, %v", next, err)
	}
	if got := ids(true); len(got) != 0 {
		t.Errorf("public %v", got)
	}
	want := protocol.Clip{
		ID: old.ID, FileID: old.File, ChannelID: &m.channel, Seconds: 10, CapturedAt: old.At,
		DownloadURL: "/file/" + old.File.String(), Size: 10, Filename: "replay.mp4",
	}
	wantClip := func(got protocol.Clip, err error) {
		t.Helper()
		if err != nil || got.ChannelID == nil || *got.ChannelID != *want.ChannelID {
			t.Fatalf("%+v, %v", got, err)
		}
		got.ChannelID = want.ChannelID
		if got != want {
			t.Errorf("%+v, want %+v", got, want)
		}
	}
	wantClip(m.db.Clip(ctx, old.ID, m.user))
	wantClip(m.db.UpdateClip(ctx, old.ID, m.user, nil, nil))
	want.IsPublic = true
	wantClip(m.db.UpdateClip(ctx, old.ID, m.user, new(true), nil))
	wantClip(m.db.UpdateClip(ctx, old.ID, m.user, nil, nil))
	if got := ids(true); len(got) != 1 || got[0] != old.ID {
		t.Errorf("public %v", got)
	}
	stranger := protocol.NewID[protocol.UserID]()
	if _, err := m.db.Clip(ctx, old.ID, stranger); !isNoClip(err) {
		t.Errorf("read the clip of another user: %v", err)
	}
	if _, err := m.db.UpdateClip(ctx, old.ID, stranger, new(false), nil); !isNoClip(err) {
		t.Errorf("change the clip of another user: %v", err)
	}
	if _, err := m.db.DeleteClip(ctx, old.ID, stranger, 1); !isNoClip(err) {
		t.Errorf("delete the clip of another user: %v", err)
	}
	if got := ids(true); len(got) != 1 {
		t.Errorf("public clips after the refused changes: %v", got)
	}
	m.exec(`INSERT INTO replay_clip (id, user_id, file_id, duration_seconds) SELECT gen_random_uuid(), $1, $2, 1 FROM generate_series(1, 600)`, m.user, old.File)
	if got := ids(false); len(got) != protocol.MaxClips {
		t.Errorf("%d clips in a list, want %d", len(got), protocol.MaxClips)
	}
}

// A deleted clip leaves no row, no bytes, no thumbnail, and does not count for the quota. If several requests delete it
// at the same time, one succeeds.
func TestDeleteClip(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newMessages(t)
	ctx := t.Context()
	blobs := blobtest.New(t)
	c := m.clip(10)
	c.Path = blob.NewPath()
	thumbnail := blob.ThumbnailPath(c.File)
	blobs.Write(t, c.Path, []byte("0123456789"))
	blobs.Write(t, thumbnail, []byte("0123456789"))
	if err := m.db.InsertClip(ctx, c); err != nil {
		t.Fatal(err)
	}
	if missing, err := m.db.MissingThumbnails(ctx, 10); err != nil || len(missing) != 1 || missing[0] != c.File {
		t.Errorf("videos without thumbnail: %v, %v, want the new clip", missing, err)
	}
	if err := m.db.SetThumbnail(ctx, c.File, thumbnail); err != nil {
		t.Fatal(err)
	}
	kept := m.mustClip(5, c.At)
	var wg sync.WaitGroup
	errs := make([]error, 4)
	for i := range errs {
		wg.Go(func() { _, errs[i] = m.db.DeleteClip(ctx, c.ID, m.user, 1) })
	}
	wg.Wait()
	succeeded := 0
	for _, err := range errs {
		switch {
		case err == nil:
			succeeded++
		case !isNoClip(err):
			t.Error(err)
		}
	}
	if used := m.count(`SELECT storage_used_bytes FROM app_user WHERE id = $1`, m.user); succeeded != 1 || used != 10 {
		t.Errorf("%d requests have deleted the clip, want 1; %d bytes are counted, want 10", succeeded, used)
	}
	sweeper := &blob.Sweeper{DB: m.db, Blobs: blobs.Store}
	if _, err := sweeper.SweepDeleted(ctx, 0); err != nil {
		t.Fatal(err)
	}
	if files := blobs.Files(); len(files) != 0 {
		t.Errorf("these files still exist: %v", files)
	}
	if n := m.count(`SELECT count(*) FROM file WHERE id = $1`, c.File); n != 0 {
		t.Error("the row of the file still exists")
	}
	// If the user deletes the file of a clip, the clip is not listed any more.
	if _, err := m.db.DeleteFile(ctx, kept.File, m.user, 1); err != nil {
		t.Fatal(err)
	}
	if _, err := m.db.DeleteClip(ctx, kept.ID, m.user, 1); !isNoClip(err) {
		t.Errorf("delete a clip without a file: %v", err)
	}
	if list, err := m.db.Clips(ctx, m.user, m.user, false, protocol.AnyID{}); err != nil || len(list) != 0 {
		t.Errorf("clips = %+v, %v, want none", list, err)
	}
}

// MessagesWithFile returns the messages that show a clip, in pages. It leaves out removed messages.
func TestMessagesWithClips(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newMessages(t)
	c, shared := m.mustClip(1, 1), map[protocol.MessageID]bool{}
	for seq := range int64(25) {
		msg := m.message(seq+1, "clip")
		m.mustStore(&persistence.MessageRow{Message: msg}, &persistence.AttachedRow{ID: protocol.NewID[protocol.AnyID](), Message: msg.ID, File: c.File})
		if seq == 3 {
			m.mustStore(&persistence.HideMessageRow{ID: msg.ID, At: 1, By: m.user})
			continue
		}
		shared[msg.ID] = true
	}
	var after protocol.MessageID
	found := 0
	for {
		page, err := m.db.MessagesWithFile(t.Context(), c.File, after, 10)
		if err != nil {
			t.Fatal(err)
		}
		for _, p := range page {
			if !shared[p.ID] || p.Channel != m.channel {
				t.Errorf("%+v", p)
			}
			after = p.ID
		}
		if found += len(page); len(page) < 10 {
			break
		}
	}
	all, err := m.db.MessagesWithClips(t.Context(), m.user)
	if err != nil || found != len(shared) || len(all) != len(shared) || all[0].File != c.File || !shared[all[0].Message.ID] {
		t.Errorf("MessagesWithFile found %d messages, MessagesWithClips %d, want %d, %v", found, len(all), len(shared), err)
	}
}

// The export of an account lists the clips.
func TestExportHasClips(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newMessages(t)
	c := m.mustClip(42, 1_700_000_000_000)
	parts := map[string]*bytes.Buffer{}
	if err := m.db.ExportAccount(t.Context(), m.user, func(file string) (io.Writer, error) {
		parts[file] = &bytes.Buffer{}
		return parts[file], nil
	}); err != nil {
		t.Fatal(err)
	}
	if got := parts["clips.jsonl"].String(); !strings.Contains(got, c.ID.String()) || !strings.Contains(got, "2023-11-14T22:13:20.000Z") {
		t.Errorf("clips.jsonl: %s", got)
	}
}
