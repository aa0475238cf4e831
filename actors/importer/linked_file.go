package importer

import (
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// A link to an attachment at the origin becomes a link to the imported file, which only the readers of that file's message
// can open. If no imported message has the file, the message with the link gets a copy.

// FileLinkable is a Source whose messages can have links to attachments. It lists them in Message.LinkedFiles.
type FileLinkable interface {
	// LinkedFile returns the File.Key to which an address leads, or "".
	LinkedFile(address string) Key
}

const changeDeadLink = "it links to a file on the other server that can't be copied: the link stays"

// indexFiles lets links find the files of a message by their keys alone.
func (w *recordWriter) indexFiles(m *Message) {
	if _, isLinkable := w.source.(FileLinkable); !isLinkable || m.Extra != nil && m.Extra.Forwarded != nil {
		return
	}
	for _, f := range m.Files {
		if f.Key != "" {
			w.queueUpdate(importdb.FileAlias{Alias: w.idOf("file", f.Key), File: w.idOf("file", m.Key, f.Key)})
		}
	}
}

// resolveLinkedFiles leaves only the files that must be copied in Message.LinkedFiles.
func (w *recordWriter) resolveLinkedFiles(entry *spooled) error {
	m := entry.Message
	if m == nil || len(m.LinkedFiles) == 0 {
		return nil
	}
	linked := m.LinkedFiles
	if m.LinkedFiles = nil; w.IsDryRun() {
		return nil
	}
	for _, f := range linked {
		id, err := w.Import.AliasedFile(w.ctx, w.idOf("file", f.Key))
		switch {
		case err != nil:
			return err
		case !id.IsZero():
			if strings.HasPrefix(f.Name, protocol.SpoilerPrefix) { // clients cover a preview by the name in its link
				w.dropPreview(m, f.Key)
			}
			w.redirectToFile(m, f.Key, id)
		case f.Path == "":
			addChange(&entry.Changes, changeDeadLink)
		default:
			w.dropPreview(m, f.Key)
			m.LinkedFiles = append(m.LinkedFiles, f)
		}
	}
	return nil
}

func (w *recordWriter) leadsToFile(link string, file Key) bool {
	source, isLinkable := w.source.(FileLinkable)
	return isLinkable && source.LinkedFile(link) == file
}

func (w *recordWriter) redirectToFile(m *Message, file Key, id protocol.AnyID) {
	m.replaceLinks(func(link string) string {
		if w.URL != "" && w.leadsToFile(link, file) {
			return w.URL + "/api/file/" + id.String()
		}
		return link
	})
}

// dropPreview keeps the positions of the other embeds and pictures, from which the IDs of files are derived.
func (w *recordWriter) dropPreview(m *Message, file Key) {
	for i := 0; m.Extra != nil && i < len(m.Extra.Embeds); i++ {
		if w.leadsToFile(m.Extra.Embeds[i].Link, file) {
			m.Pictures = slices.DeleteFunc(m.Pictures, func(p Picture) bool { return p.Index == i && p.Of != StickerImage })
			m.Extra.Embeds[i] = protocol.Embed{}
		}
	}
}
