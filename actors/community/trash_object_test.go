package community

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// trashableObjects has, by table, how to create an object named "gull" that ada can delete.
var trashableObjects = map[string]struct {
	create   func(*crewWorld)
	remove   func(*crewWorld, protocol.AnyID) result
	numbered string
}{
	"custom_emoji": {func(w *crewWorld) {
		w.mustSucceed(w.newEmoji(w.max, "gull", w.newEmojiFile(w.max, protocol.FileEmoji, 8)))
	}, func(w *crewWorld, id protocol.AnyID) result {
		return w.run(w.s.deleteEmoji(w.turn(w.ada), protocol.DeleteEmoji{EmojiID: protocol.EmojiID(id)}))
	}, "gull_2"},
	"sticker": {func(w *crewWorld) {
		w.mustSucceed(w.newSticker(w.max, "gull", w.newEmojiFile(w.max, protocol.FileSticker, 8)))
	}, func(w *crewWorld, id protocol.AnyID) result {
		return w.run(w.s.deleteSticker(w.turn(w.ada), protocol.DeleteSticker{StickerID: protocol.StickerID(id)}))
	}, ""},
	"sound": {func(w *crewWorld) {
		w.mustSucceed(w.newSound(w.max, "gull", w.newSoundFile(w.max)))
	}, func(w *crewWorld, id protocol.AnyID) result {
		return w.run(w.s.deleteSound(w.turn(w.ada), protocol.DeleteSound{SoundID: protocol.SoundID(id)}))
	}, "gull 2"},
	"alias_group": {func(w *crewWorld) {
		w.mustSucceed(w.newAlias("gull", w.kim))
	}, func(w *crewWorld, id protocol.AnyID) result {
		return w.run(w.s.deleteAlias(w.turn(w.ada), protocol.DeleteAlias{GroupID: protocol.AliasGroupID(id)}))
	}, "gull-2"},
	"automod_rule": {func(w *crewWorld) {
		rule := protocol.AutoModSettings{Name: "gull", Kind: "WORDS", Enabled: true, Words: []string{"fish"}, Block: true}
		w.mustSucceed(w.run(w.s.putAutoModRule(w.turn(w.ada), protocol.NewID[protocol.AnyID](), rule)))
	}, func(w *crewWorld, id protocol.AnyID) result {
		return w.run(w.s.deleteAutoModRule(w.turn(w.ada), protocol.DeleteAutoModRule{RuleID: id}))
	}, ""},
	"scheduled_event": {func(w *crewWorld) {
		mia, stage := w.newOrganizer(w.ada), w.newChannel(w.ada, "stage", protocol.ChannelVoice, public)
		req := protocol.CreateEvent{Name: "gull", ChannelID: &stage.ID, CoverID: new(w.newEmojiFile(mia, protocol.FileEventCover, 8))}
		w.mustSucceed(w.setInterest(w.kim, w.newEvent(mia, req), true))
	}, func(w *crewWorld, id protocol.AnyID) result {
		return w.run(w.s.deleteEvent(w.turn(w.ada), protocol.DeleteEvent{EventID: id}))
	}, ""},
	"member_note": {func(w *crewWorld) {
		req := protocol.CreateMemberNote{ID: protocol.NewID[protocol.AnyID](), UserID: w.kim.UserID, Text: "gull"}
		w.mustSucceed(w.run(w.s.addMemberNote(w.turn(w.max), req)))
	}, func(w *crewWorld, id protocol.AnyID) result {
		return w.run(w.s.deleteMemberNote(w.turn(w.ada), protocol.DeleteMemberNote{NoteID: id}))
	}, ""},
}

// trashOnly deletes the only object in a table, and returns its item.
func (w *crewWorld) trashOnly(table string) protocol.AnyID {
	w.t.Helper()
	var id protocol.AnyID
	if err := w.db.Pool().QueryRow(w.t.Context(), `SELECT id FROM `+table).Scan(&id); err != nil {
		w.t.Fatal(err)
	}
	w.mustSucceed(trashableObjects[table].remove(w, id))
	return w.newestItem()
}

func TestRestoreObjects(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for table, object := range trashableObjects {
		t.Run(table, func(t *testing.T) {
			t.Parallel()
			w := newCrewWorld(t)
			checksums := func() (sums [5]int) {
				for i, name := range []string{table, "file", "app_user", "alias_group_member", "event_interest"} {
					sums[i] = w.count(`SELECT coalesce(sum(hashtext(r::text)), 0) FROM ` + name + ` r`)
				}
				return sums
			}
			object.create(w)
			before := checksums()
			item := w.trashOnly(table)
			if w.count(`SELECT count(*) FROM file WHERE deleted_at IS NULL OR trash_id IS NULL`) > 0 || checksums()[0] != 0 {
				t.Error("the object or its file isn't in the trash")
			}
			wantError(t, w.restore(w.kim, item).err, protocol.ErrForbidden)
			w.mustSucceed(w.restore(w.ada, item))
			wantError(t, w.restore(w.ada, item).err, protocol.ErrNotInTrash)
			w.checkTopics()
			if after := checksums(); after != before {
				t.Errorf("tables before: %v, after: %v", before, after)
			}
			if object.numbered == "" {
				return
			}
			item = w.trashOnly(table)
			object.create(w)
			w.mustSucceed(w.restore(w.ada, item))
			if w.count(`SELECT count(*) FROM `+table+` WHERE name = $1`, object.numbered) != 1 {
				t.Errorf("nothing is named %q", object.numbered)
			}
		})
	}
}

func TestRestoringKeepsLimits(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newCrewWorld(t)
	trashableObjects["alias_group"].create(w)
	item := w.trashOnly("alias_group")
	const fill = ` (id, community_id, name) SELECT gen_random_uuid(), $1, n::text FROM generate_series(1, $2) AS n`
	w.exec(`INSERT INTO alias_group`+fill, w.s.id, protocol.MaxAliasGroups)
	expectReason(t, "too many groups", w.restore(w.ada, item).err, protocol.ReasonTooManyAliasGroups)

	w.play("role")
	w.exec(`WITH added AS (INSERT INTO role`+fill+` RETURNING id)
		INSERT INTO role_assignment (id, user_id, community_id, role_id) SELECT id, $3, $1, id FROM added`,
		w.s.id, maxRolesOfMember-1, w.kim.UserID)
	w.reload()
	w.mustSucceed(w.restore(w.ada, w.newestItem()))
	if n := len(w.s.roster.rolesOf(w.kim.UserID)); n != maxRolesOfMember {
		t.Errorf("kim has %d roles", n)
	}
}
