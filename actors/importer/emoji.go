package importer

import (
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// maxEmojiBytes exceeds the limit of uploads, because Mattermost allows larger emoji.
const maxEmojiBytes = 1 << 20

func isEmojiOrSticker(resource string) bool {
	return resource == protocol.FileEmoji || resource == protocol.FileSticker
}

// EmojiName returns the valid name that is closest to the name of an emoji on another server.
func EmojiName(name string) string {
	name = strings.Map(func(r rune) rune {
		if protocol.FitsEmojiName(r) {
			return r
		}
		return '_'
	}, norm.NFC.String(strings.ToLower(protocol.Truncate(name, maxKey))))
	if name = protocol.Truncate(name, protocol.MaxEmojiName); protocol.IsEmojiName(name) {
		return name
	}
	return protocol.Truncate("emoji_"+name, protocol.MaxEmojiName)
}

func (w *recordWriter) addEmoji(location string, e Emoji) error {
	id := w.idOf("custom_emoji", e.Key)
	if w.seen[id] {
		return nil
	}
	fileID, community := w.ownFileID(e.Key, protocol.FileEmoji), w.optionalID("community", e.Community)
	file, whyMissing, err := w.importFile(location, e.Image, fileMetadata{
		id: fileID, resource: protocol.FileEmoji, uploadedAt: w.now, community: community,
	})
	if err != nil {
		return err
	}
	if whyMissing != "" {
		w.seen[id] = true
		w.LeaveOut(location, KindEmoji, "messages show only its name: "+whyMissing)
		return nil
	}
	w.rows[importdb.Files] = append(w.rows[importdb.Files], file)
	var changes []string
	name := EmojiName(e.Name)
	if name != strings.ToLower(e.Name) {
		changes = append(changes, "its name is not valid here: changed")
	}
	w.addRow(importdb.Emoji, location, KindEmoji, e.Key, id, changes,
		&name, community, new(fileID.String()), nil /* creator */, w.timeOrImportStart(time.Time{} /* unknown */))
	return nil
}

// findEmoji returns the id and the current name of a custom emoji. The name is empty if the emoji is not here.
func (w *recordWriter) findEmoji(key Key) (id protocol.AnyID, name string) {
	if key == "" {
		return id, ""
	}
	id = w.idOf("custom_emoji", key)
	return id, w.emojiNames[id]
}
