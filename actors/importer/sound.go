package importer

import (
	"time"

	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

func (w *recordWriter) addSound(location string, s Sound) error {
	fileID, community := w.ownFileID(s.Key, protocol.FileSound), w.optionalID("community", s.Community)
	file, whyMissing, err := w.importFile(location, s.Audio, fileMetadata{id: fileID, resource: protocol.FileSound, uploadedAt: w.now, community: community})
	if err != nil {
		return err
	}
	if whyMissing != "" {
		w.LeaveOut(location, KindSound, whyMissing)
		return nil
	}
	w.rows[importdb.Files] = append(w.rows[importdb.Files], file)
	var changes []string
	name, emoji := cleanName(s.Name, protocol.MaxSoundName, "Sound", &changes), optionalText("emoji", s.Emoji, maxEmoji, &changes)
	w.addRow(importdb.Sounds, location, KindSound, s.Key, w.idOf("sound", s.Key), changes,
		name, emoji, community, new(fileID.String()), nil /* creator */, w.timeOrImportStart(time.Time{} /* unknown */))
	return nil
}
