package importdb

import "github.com/rookery-chat/rookery/protocol"

// Sounds need their files. A sound is refused until an import brings its file.
var Sounds = newCheckedTable("sound", freeName(" ", protocol.MaxSoundName), []rowCheck{
	atMost(protocol.MaxSounds, "sound", "its community has too many", "community_id"),
	hasCommunityFile(protocol.FileSound, "its audio file is missing or not valid"),
}, column("name", "text"), column("emoji", "text"), reference("community_id", "community", mustExist),
	reference("file_id", "file", mustBeImported), reference("created_by", "app_user", mayBeMissing), column("created_at", "timestamptz"))
