package importer

import "github.com/rookery-chat/rookery/protocol"

// lookahead is the Output of a Remote. It holds back a batch of records, to download their files at the same time.
type lookahead struct {
	*recordWriter
	held []heldRecord
}

type heldRecord struct {
	location string
	record   Record
}

// lookAhead stores all that read adds.
func (w *recordWriter) lookAhead(read func(out *lookahead) error) error {
	out := &lookahead{recordWriter: w}
	if err := read(out); err != nil {
		return err
	}
	return out.flush()
}

// Add implements Output.
func (l *lookahead) Add(location string, r Record) error {
	if l.held = append(l.held, heldRecord{location, r}); len(l.held) < remoteBatch {
		return nil
	}
	return l.release()
}

func (l *lookahead) release() error {
	var files []*fileCopy
	for _, h := range l.held {
		if c := l.fileOf(h.record); c != nil {
			files = append(files, c)
		}
	}
	err := l.prefetch(files)
	for i := 0; err == nil && i < len(l.held); i++ {
		err = l.recordWriter.Add(l.held[i].location, l.held[i].record)
	}
	l.held = l.held[:0]
	return err
}

// flush stores the records that are held back, and in the same transaction the given updates.
func (l *lookahead) flush(last ...update) error {
	if err := l.release(); err != nil {
		return err
	}
	for _, u := range last {
		l.queueUpdate(u)
	}
	return l.recordWriter.flush()
}

// fileOf returns the file that Add will copy for a record, or nil.
func (w *recordWriter) fileOf(r Record) *fileCopy {
	own := func(owner Key, f File, resource string, community protocol.AnyID) *fileCopy {
		return &fileCopy{File: f, id: w.ownFileID(owner, resource), resource: resource, parent: community}
	}
	switch r := r.(type) {
	case User:
		if w.needsAvatar(r) && !w.seen[w.idOf("app_user", r.Key)] {
			return own(r.Key, *r.Avatar, protocol.FileUserAvatar, protocol.AnyID{})
		}
	case Emoji:
		return own(r.Key, r.Image, protocol.FileEmoji, w.idOf("community", r.Community))
	case Sticker:
		return own(r.Key, r.Image, protocol.FileSticker, w.idOf("community", r.Community))
	case Sound:
		return own(r.Key, r.Audio, protocol.FileSound, w.idOf("community", r.Community))
	case Message:
		if r.Avatar != nil {
			id := w.messageAvatarID(r.Avatar)
			if _, isKnown := w.avatarHasContent[id]; !isKnown {
				community := w.idOf("community", r.Avatar.Community)
				return &fileCopy{File: r.Avatar.File, id: id, resource: protocol.FileMessageAvatar, parent: community}
			}
		}
	}
	return nil
}
