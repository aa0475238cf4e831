package community

import (
	"errors"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// newEmojiFile stores the row of a square picture that was uploaded for the community.
func (w *world) newEmojiFile(by protocol.Caller, resourceType string, side int) protocol.FileID {
	w.t.Helper()
	id := protocol.NewID[protocol.FileID]()
	w.exec(`INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_path, community_id, width, height)
		VALUES ($1, 'e.png', 'image/png', 'IMAGE', 1, 'c', $2, $3, $1::uuid::text, $4, $5, $5)`, id, by.UserID, resourceType, w.s.id, side)
	return id
}

func (w *world) newEmoji(by protocol.Caller, name string, file protocol.FileID) result {
	w.t.Helper()
	return w.run(w.s.createEmoji(w.turn(by), protocol.CreateEmoji{ID: protocol.NewID[protocol.EmojiID](), Name: name, FileID: file}))
}

func expectReason(t *testing.T, what string, err error, want protocol.Reason) {
	t.Helper()
	if refusal, ok := errors.AsType[*protocol.Error](err); !ok || refusal.Reason != want {
		t.Errorf("%s: %v, want %v", what, err, want)
	}
}

func TestEmoji(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	file := w.newEmojiFile(admin, protocol.FileEmoji, protocol.MaxEmojiSide)
	wave := w.mustSucceed(w.newEmoji(admin, "wave", file)).reply.(*protocol.CustomEmoji)
	hello := w.mustSucceed(w.newEmoji(admin, "hello", file)).reply.(*protocol.CustomEmoji)
	w.mustSucceed(w.run(w.s.createEmoji(w.turn(admin), protocol.CreateEmoji{ID: wave.ID, Name: "wave", FileID: file}))) // a retry
	rename := func(id protocol.EmojiID, name string) result {
		return w.run(w.s.renameEmoji(w.turn(admin), protocol.RenameEmoji{EmojiID: id, Name: name}))
	}
	_, errInUse := w.db.DeleteFile(t.Context(), file, admin.UserID, w.now)

	expectReason(t, "same name", w.newEmoji(admin, "wave", file).err, protocol.ReasonEmojiNameTaken)
	expectReason(t, "no file", w.newEmoji(admin, "x1", protocol.NewID[protocol.FileID]()).err, protocol.ReasonFileNotFound)
	expectReason(t, "banner", w.newEmoji(admin, "x2", w.newEmojiFile(admin, protocol.FileCommunityBanner, 8)).err, protocol.ReasonUploadTargetNotAllowed)
	expectReason(t, "huge", w.newEmoji(admin, "x3", w.newEmojiFile(admin, protocol.FileEmoji, protocol.MaxEmojiSide+1)).err, protocol.ReasonImageTooLarge)
	expectReason(t, "renamed to a taken name", rename(wave.ID, "hello").err, protocol.ReasonEmojiNameTaken)
	expectReason(t, "unknown", rename(protocol.NewID[protocol.EmojiID](), "x4").err, protocol.ReasonEmojiNotFound)
	expectReason(t, "its file deleted", errInUse, protocol.ReasonFileInUse)

	w.mustSucceed(rename(wave.ID, "ahoy"))
	list := *w.mustSucceed(w.run(w.s.listEmoji(w.turn(admin), protocol.ListEmoji{}))).reply.(*[]protocol.CustomEmoji)
	if len(list) != 2 || list[0].Name != "ahoy" || list[1].ID != hello.ID {
		t.Errorf("list = %+v", list)
	}
	for i, e := range list {
		w.mustSucceed(w.run(w.s.deleteEmoji(w.turn(admin), protocol.DeleteEmoji{EmojiID: e.ID})))
		if deleted := w.count(`SELECT count(*) FROM file WHERE deleted_at IS NOT NULL`); deleted != i {
			t.Errorf("%d files are deleted with %d of their 2 emoji", deleted, i+1)
		}
		known := w.run(w.s.answerEmoji(w.turn(admin), &protocol.AskEmoji{IDs: []protocol.EmojiID{wave.ID, hello.ID}})).reply.(*protocol.KnownEmoji)
		if slices.Contains(known.IDs, e.ID) || len(known.IDs) != 1-i {
			t.Errorf("known after deleting %s: %v", e.Name, known.IDs)
		}
	}
}

func TestEmojiLimit(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	file := w.newEmojiFile(admin, protocol.FileEmoji, 8)
	w.exec(`INSERT INTO custom_emoji (id, community_id, name, file_id) SELECT gen_random_uuid(), $1, 'e' || n, $2 FROM generate_series(2, $3) AS n`,
		w.s.id, file, protocol.MaxEmoji)
	w.activate(w.s.id)
	w.mustSucceed(w.newEmoji(admin, "last", file))
	expectReason(t, "one more", w.newEmoji(admin, "more", file).err, protocol.ReasonTooManyEmoji)
}

func TestEmojiAndStickerOutliveTheirCreator(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia := w.newMember(admin, "mia")
	w.mustSucceed(w.newEmoji(mia, "wave", w.newEmojiFile(mia, protocol.FileEmoji, 8)))
	w.mustSucceed(w.newSticker(mia, "Wave", w.newEmojiFile(mia, protocol.FileSticker, 8)))
	if _, err := w.db.DetachDeletedUser(t.Context(), mia.UserID, 1<<60); err != nil {
		t.Fatal(err)
	}
	if _, err := w.db.DeleteUserRow(t.Context(), w.lease, mia.UserID, w.now); err != nil {
		t.Fatal(err)
	}
	w.mustSucceed(w.run(w.s.reloadMember(w.turn(protocol.Caller{}), &protocol.ReloadMember{User: mia.UserID, AccountDeleted: true})))
	kept := w.count(`SELECT count(*) FROM custom_emoji e JOIN file f ON f.id = e.file_id WHERE f.deleted_at IS NULL`)
	if list := w.s.emoji.byName; kept != 1 || len(list) != 1 || list[0].CreatedBy != nil {
		t.Errorf("%d emoji with files are stored, and in memory is %+v", kept, list)
	}
	kept = w.count(`SELECT count(*) FROM sticker s JOIN file f ON f.id = s.file_id WHERE f.deleted_at IS NULL`)
	if list := w.s.stickers; kept != 1 || len(list) != 1 || list[0].CreatedBy != nil {
		t.Errorf("%d stickers with files are stored, and in memory is %+v", kept, list)
	}
}
