package importer

import (
	"time"

	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

func (w *recordWriter) addSticker(location string, s Sticker) error {
	fileID, community := w.ownFileID(s.Key, protocol.FileSticker), w.optionalID("community", s.Community)
	file, whyMissing, err := w.importFile(location, s.Image, fileMetadata{
		id: fileID, resource: protocol.FileSticker, uploadedAt: w.now, community: community,
	})
	if err != nil {
		return err
	}
	if whyMissing != "" {
		w.LeaveOut(location, KindSticker, whyMissing)
		return nil
	}
	w.rows[importdb.Files] = append(w.rows[importdb.Files], file)
	var changes []string
	name := cleanName(s.Name, protocol.MaxStickerName, "Sticker", &changes)
	description := protocol.ValueOr(optionalText("description", s.Description, protocol.MaxStickerDescription, &changes), "")
	keywords := protocol.ValueOr(optionalText("list of keywords", s.Keywords, protocol.MaxStickerKeywords, &changes), "")
	w.addRow(importdb.Stickers, location, KindSticker, s.Key, w.idOf("sticker", s.Key), changes,
		name, &description, &keywords, community, new(fileID.String()), w.timeOrImportStart(time.Time{} /* unknown */))
	return nil
}
