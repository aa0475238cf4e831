package community

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func (w *world) newSticker(by protocol.Caller, name string, file protocol.FileID) result {
	w.t.Helper()
	req := protocol.CreateSticker{ID: protocol.NewID[protocol.StickerID](), Name: name, Description: "A bird", Keywords: "hi", FileID: file}
	return w.run(w.s.createSticker(w.turn(by), req))
}

func TestStickers(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	file := w.newEmojiFile(admin, protocol.FileSticker, 320)
	wave := w.mustSucceed(w.newSticker(admin, "Wave", file)).reply.(*protocol.CommunitySticker)
	w.mustSucceed(w.run(w.s.createSticker(w.turn(admin), protocol.CreateSticker{ID: wave.ID, Name: "Wave", FileID: file}))) // a retry
	update := func(id protocol.StickerID) result {
		req := protocol.UpdateSticker{StickerID: id, Name: new("Ahoy"), Keywords: protocol.Cleared[string]()}
		return w.run(w.s.updateSticker(w.turn(admin), req))
	}
	known := func() *protocol.KnownEmoji {
		question := &protocol.AskEmoji{IDs: []protocol.EmojiID{protocol.EmojiID(wave.ID)}, Stickers: []protocol.StickerID{wave.ID}}
		return w.run(w.s.answerEmoji(w.turn(admin), question)).reply.(*protocol.KnownEmoji)
	}
	emojiFile := w.newEmojiFile(admin, protocol.FileEmoji, 8)
	hugeFile := w.newEmojiFile(admin, protocol.FileSticker, protocol.MaxEmojiSide+1)
	_, errInUse := w.db.DeleteFile(t.Context(), file, admin.UserID, w.now)

	expectReason(t, "an emoji's file", w.newSticker(admin, "x", emojiFile).err, protocol.ReasonUploadTargetNotAllowed)
	expectReason(t, "huge", w.newSticker(admin, "x", hugeFile).err, protocol.ReasonImageTooLarge)
	expectReason(t, "unknown", update(protocol.NewID[protocol.StickerID]()).err, protocol.ReasonStickerNotFound)
	expectReason(t, "its file deleted", errInUse, protocol.ReasonFileInUse)

	w.mustSucceed(update(wave.ID))
	w.activate(w.s.id)
	if list := w.s.stickers; len(list) != 1 || list[0].Name != "Ahoy" || list[0].Description != "A bird" || list[0].Keywords != "" {
		t.Errorf("stickers = %+v", list)
	}
	if answer := known(); len(answer.IDs)+len(w.s.emoji.byName) > 0 || len(answer.Stickers) != 1 || answer.Stickers[0].Name != "Ahoy" {
		t.Errorf("a channel gets %+v, want only a sticker", answer)
	}
	w.mustSucceed(w.run(w.s.deleteSticker(w.turn(admin), protocol.DeleteSticker{StickerID: wave.ID})))
	if answer := known(); len(answer.Stickers) > 0 {
		t.Errorf("after the deletion, a channel gets %+v", answer)
	}
}

func TestStickerLimit(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newCrewWorld(t)
	trashableObjects["sticker"].create(w)
	item, file := w.trashOnly("sticker"), w.newEmojiFile(w.ada, protocol.FileSticker, 8)
	w.exec(`INSERT INTO sticker (id, community_id, name, file_id) SELECT gen_random_uuid(), $1, 'same', $2 FROM generate_series(2, $3)`,
		w.s.id, file, protocol.MaxCommunityStickers)
	w.reload()
	w.mustSucceed(w.newSticker(w.ada, "last", file))
	expectReason(t, "one more", w.newSticker(w.ada, "more", file).err, protocol.ReasonTooManyStickers)
	expectReason(t, "a restored one", w.restore(w.ada, item).err, protocol.ReasonTooManyStickers)
}
