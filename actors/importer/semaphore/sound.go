package semaphore

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// sounds needs the rows of the table File.
var sounds = table{name: "SoundboardSound", kind: kindSound, into: importdb.Sounds, order: oldestFirst, columns: []column{
	{"name", nameOrDefault(protocol.MaxSoundName, "Sound")}, {"emoji", soundEmoji},
	{"communityId", foreignKey}, {"fileId", foreignKey}, {"createdBy", foreignKey}, {"createdAt", pastTime},
}}

func soundEmoji(v value) *string { return rules.SoundEmoji(textUpTo(protocol.MaxSoundEmoji)(v)) }
