package community

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func (w *world) newSoundFile(by protocol.Caller) protocol.FileID {
	w.t.Helper()
	return w.newEmojiFile(by, protocol.FileSound, 0)
}

func (w *world) newSound(by protocol.Caller, name string, file protocol.FileID) result {
	w.t.Helper()
	return w.run(w.s.createSound(w.turn(by), protocol.CreateSound{ID: protocol.NewID[protocol.SoundID](), Name: name, Emoji: new("👨‍👩‍👧"), FileID: file}))
}

func TestSounds(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	horn := w.mustSucceed(w.newSound(admin, "Horn", w.newSoundFile(admin))).reply.(*protocol.Sound)
	drum := w.mustSucceed(w.newSound(admin, "drum", w.newSoundFile(admin))).reply.(*protocol.Sound)
	w.mustSucceed(w.run(w.s.createSound(w.turn(admin), protocol.CreateSound{ID: horn.ID, Name: "Horn", FileID: horn.FileID}))) // a retry
	update := func(u protocol.UpdateSound) result {
		u.CommunityID = w.s.id
		return w.run(w.s.updateSound(w.turn(admin), u))
	}
	_, errInUse := w.db.DeleteFile(t.Context(), horn.FileID, admin.UserID, w.now)

	expectReason(t, "same name", w.newSound(admin, "Horn", w.newSoundFile(admin)).err, protocol.ReasonSoundNameTaken)
	expectReason(t, "same file", w.newSound(admin, "x", horn.FileID).err, protocol.ReasonFileInUse)
	expectReason(t, "no file", w.newSound(admin, "x", protocol.NewID[protocol.FileID]()).err, protocol.ReasonFileNotFound)
	expectReason(t, "emoji file", w.newSound(admin, "x", w.newEmojiFile(admin, protocol.FileEmoji, 8)).err, protocol.ReasonUploadTargetNotAllowed)
	expectReason(t, "renamed to a taken name", update(protocol.UpdateSound{SoundID: horn.ID, Name: new("drum")}).err, protocol.ReasonSoundNameTaken)
	expectReason(t, "unknown", update(protocol.UpdateSound{}).err, protocol.ReasonSoundNotFound)
	expectReason(t, "its file deleted", errInUse, protocol.ReasonFileInUse)

	w.mustSucceed(update(protocol.UpdateSound{SoundID: horn.ID, Name: new("Tröte")}))
	w.mustSucceed(update(protocol.UpdateSound{SoundID: drum.ID, Emoji: protocol.Patch[string]{Given: true, Value: new(" ")}}))
	list, err := w.db.Sounds(t.Context(), w.s.id)
	if len(list) != 2 || list[0].Name != "drum" || list[0].Emoji != nil || list[1].Name != "Tröte" || protocol.ValueOr(list[1].Emoji, "") != "👨‍👩‍👧" {
		t.Errorf("list = %+v, %v", list, err)
	}

	const liveFiles = `SELECT count(*) FROM file WHERE resource_type = 'SOUNDBOARD_SOUND' AND deleted_at IS NULL`
	w.mustSucceed(w.run(w.s.deleteSound(w.turn(admin), protocol.DeleteSound{CommunityID: w.s.id, SoundID: drum.ID})))
	if files := w.count(liveFiles); files != 2 {
		t.Errorf("%d files are left, want that of the other sound and the unused upload", files)
	}
	if _, err := w.db.SweepUploads(t.Context(), protocol.InstantOf(time.Now().Add(48*time.Hour)), protocol.FileID{}); err != nil {
		t.Fatal(err)
	}
	if w.count(liveFiles) != 1 || w.count(liveFiles+` AND id IN (SELECT file_id FROM sound)`) != 1 {
		t.Error("the sweep must delete exactly the unused upload")
	}
}

func TestSoundLimit(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	w.exec(`INSERT INTO sound (id, community_id, name, file_id) SELECT gen_random_uuid(), $1, n, $2 FROM generate_series(2, $3) AS n`,
		w.s.id, w.newSoundFile(admin), protocol.MaxSounds)
	w.mustSucceed(w.newSound(admin, "last", w.newSoundFile(admin)))
	expectReason(t, "one more", w.newSound(admin, "more", w.newSoundFile(admin)).err, protocol.ReasonTooManySounds)
}

func TestSoundOutlivesItsCreator(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia := w.newMember(admin, "mia")
	w.mustSucceed(w.newSound(mia, "Horn", w.newSoundFile(mia)))
	if _, err := w.db.DetachDeletedUser(t.Context(), mia.UserID, 1<<60); err != nil {
		t.Fatal(err)
	}
	if _, err := w.db.DeleteUserRow(t.Context(), w.lease, mia.UserID, w.now); err != nil {
		t.Fatal(err)
	}
	if w.count(`SELECT count(*) FROM sound s JOIN file f ON f.id = s.file_id WHERE f.deleted_at IS NULL AND s.created_by IS NULL`) != 1 {
		t.Error("the sound must keep its file and lose its creator")
	}
}

func TestWhoListsSounds(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	listener, player, uploader := w.newMember(admin, "mia"), w.newMember(admin, "ole"), w.newMember(admin, "uta")
	w.mustSucceed(w.updateRole(admin, w.roleNamed("Member").ID, "", "READ_COMMUNITY", "READ_CHANNEL", "READ_MESSAGE", "JOIN_CHANNEL", "SPEAK"))
	w.mustSucceed(w.assign(admin, uploader, w.createCustomRole("Uploader", "CREATE_SOUNDBOARD_SOUND").ID))
	w.mustSucceed(w.setOverrides(admin, w.newChannel(admin, "party", protocol.ChannelVoice, false).ID,
		protocol.Override{TargetType: "MEMBER", UserID: &player.UserID, Allow: []string{"READ_SOUNDBOARD_SOUND"}}))
	list := func(by protocol.Caller) result { return w.run(w.s.listSounds(w.turn(by), protocol.ListSounds{})) }

	expectReason(t, "without a permission", list(listener).err, protocol.ReasonForbidden)
	w.mustSucceed(list(player))
	w.mustSucceed(list(uploader))
}
