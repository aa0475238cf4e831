package semaphore

import (
	"strings"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// customEmoji needs the rows of the table File.
var customEmoji = table{name: "CustomEmoji", kind: importer.KindEmoji, into: importdb.Emoji, order: oldestFirst, columns: []column{
	{"name", emojiName}, {"communityId", foreignKey}, {"fileId", foreignKey}, {"createdBy", foreignKey}, {"createdAt", pastTime},
}}

func emojiName(v value) *string {
	given := protocol.ValueOr(v.text, "")
	name := importer.EmojiName(given)
	if name != given {
		v.change("its name is not valid here: changed")
	}
	return &name
}

// emoji is the check for the emoji of a reaction.
func emoji(v value) *string {
	if v.text == nil || utf8.RuneCountInString(*v.text) > maxEmoji || rules.CheckEmoji(*v.text) != nil {
		v.refuse("its emoji is not valid")
		return v.text
	}
	if id, isCustom := strings.CutPrefix(*v.text, "custom:"); isCustom {
		return new(protocol.CustomReaction(protocol.EmojiID(v.source.idOf(id))))
	}
	return v.text
}

// maxEmoji is the longest emoji of a reaction, in characters.
const maxEmoji = 64
