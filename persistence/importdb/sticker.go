package importdb

import "github.com/rookery-chat/rookery/protocol"

// Stickers need their images. A sticker is refused until an import brings its image.
var Stickers = newCheckedTable("sticker", nil /* names need not be unique */, []rowCheck{
	atMost(protocol.MaxCommunityStickers, "sticker", "its community has too many", "community_id"),
	hasCommunityFile(protocol.FileSticker, "its image is missing or not valid"),
}, column("name", "text"), column("description", "text"), column("keywords", "text"), reference("community_id", "community", mustExist),
	reference("file_id", "file", mustBeImported), column("created_at", "timestamptz"))
