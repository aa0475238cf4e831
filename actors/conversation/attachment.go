package conversation

import (
	"cmp"
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Clients may send a message first and upload its files afterwards. Message.PendingAttachments counts the files that
// are still missing, and the client calls addAttachment once for each of them.

var (
	errNoAttachment       = protocol.BadRequest(protocol.ReasonAttachmentNotFound, "Attachment not found")
	errTooManyAttachments = protocol.BadRequest(protocol.ReasonTooManyAttachments, "The message has as many attachments as it can have")
)

// loadedFiles holds those files of a request that were found in Postgres.
type loadedFiles []persistence.StoredFile

func (f loadedFiles) index(id protocol.FileID) int {
	return slices.IndexFunc(f, func(s persistence.StoredFile) bool { return s.ID == id })
}

// attachments returns the wanted files without duplicates. It fails if a file is missing or the author may not attach it.
func (f loadedFiles) attachments(wanted []protocol.FileID) ([]protocol.Attachment, error) {
	list := []protocol.Attachment{}
	for _, id := range wanted {
		if slices.ContainsFunc(list, func(a protocol.Attachment) bool { return a.ID == id }) {
			continue
		}
		i := f.index(id)
		if i < 0 || !f[i].Attachable {
			return nil, errNoAttachment
		}
		list = append(list, f[i].Attachment)
	}
	return list, nil
}

// addAttachment attaches an uploaded file to the caller's message. A request without a file reports a failed upload.
func (s *State) addAttachment(t turn.Turn, req protocol.AddAttachment) (turn.Outcome, error) {
	var fileIDs []protocol.FileID
	if req.FileID != nil {
		fileIDs = append(fileIDs, *req.FileID)
	}
	return s.withMessageAndFiles(t, req.ID, fileIDs, protocol.AttachmentAdd.Permission, func(t turn.Turn, e *entry, files loadedFiles) (turn.Outcome, error) {
		return s.withCount(t, e, protocol.AttachmentAdd.Permission, func(t turn.Turn, e *entry, c *count) (turn.Outcome, error) {
			return s.attach(t, e, req, files, c)
		})
	})
}

func (s *State) attach(t turn.Turn, e *entry, req protocol.AddAttachment, files loadedFiles, c *count) (turn.Outcome, error) {
	if err := s.checkOwnMessage(t, &protocol.AttachmentAdd.Operation, e); err != nil {
		return turn.Outcome{}, err
	}
	changed := *e.msg
	var rows []persistence.Row
	if req.FileID != nil {
		if hasFile(&changed, *req.FileID) { // the request was repeated
			return turn.Outcome{Reply: e.msg, ReplyWhenStored: true}, nil
		}
		added, err := files.attachments([]protocol.FileID{*req.FileID})
		if err = cmp.Or(s.rules.CheckAttach(t.Caller), err); err != nil {
			return turn.Outcome{}, err
		}
		if len(changed.Attachments) >= protocol.MaxAttachments {
			return turn.Outcome{}, errTooManyAttachments
		}
		changed.Attachments = append(slices.Clone(changed.Attachments), added...)
		rows = append(rows, &persistence.AttachedRow{ID: newRowID(), Message: changed.ID, File: *req.FileID})
	}
	c.message = &changed
	c.earlier = e.msg
	actions, err := s.screen(t, &automod.Content{Files: changed.Attachments[len(e.msg.Attachments):]}, c)
	if err != nil {
		return turn.RefuseAfter(actions, err)
	}
	if pending := protocol.ValueOr(changed.PendingAttachments, 0); pending > 0 {
		rows = append(rows, s.setPendingUploads(t, &changed, pending-1))
	}
	out := s.attachmentsChanged(t, e, &changed, rows)
	out.MessagesWhenStored = actions
	return out, nil
}

// attachmentsChanged replaces e's message by m, whose attachments differ. Its outcome publishes m and stores the rows.
func (s *State) attachmentsChanged(t turn.Turn, e *entry, m *protocol.Message, rows []persistence.Row) turn.Outcome {
	s.replaceMessage(e, m, e.reactions)
	return turn.Outcome{
		Reply: e.msg, Rows: rows, ReplyWhenStored: true,
		Events:    s.updateEvents(t, e),
		OnRefused: func(turn.Turn, error) turn.Outcome { return s.reloadMessage(m.ID) },
	}
}

// maxLastUploads limits the size of State.lastUpload, which has the latest upload time of each message that lacks files.
const maxLastUploads = 1024

// setPendingUploads sets how many uploads a message still waits for, and returns the row that stores the number.
func (s *State) setPendingUploads(t turn.Turn, m *protocol.Message, n int) persistence.Row {
	m.PendingAttachments = &n
	if len(s.lastUpload) >= maxLastUploads {
		clear(s.lastUpload) // expireUploads then measures the timeout from the time when a message was sent
	}
	s.lastUpload[m.ID] = t.Now
	if n == 0 { // the message no longer waits
		delete(s.lastUpload, m.ID)
	}
	return &persistence.PendingUploadsRow{ID: m.ID, Count: n}
}

// expireUploads stops waiting for a message's files once protocol.UploadTimeout has passed. A periodic job requests it.
func (s *State) expireUploads(t turn.Turn, req *protocol.ExpireUploads) (turn.Outcome, error) {
	if s.isDeleted() {
		return turn.Outcome{}, nil
	}
	return s.withMessage(t, req.Message, protocol.ActionNone, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		if e == nil || protocol.ValueOr(e.msg.PendingAttachments, 0) == 0 {
			return turn.Outcome{}, nil
		}
		if lastUpload := max(s.lastUpload[req.Message], e.msg.SentAt); t.Now-lastUpload < protocol.UploadTimeout {
			return turn.Outcome{}, nil
		}
		m := *e.msg
		row := s.setPendingUploads(t, &m, 0 /* uploads */)
		return s.attachmentsChanged(t, e, &m, []persistence.Row{row}), nil
	})
}

func hasFile(m *protocol.Message, id protocol.FileID) bool {
	return slices.ContainsFunc(m.Attachments, func(a protocol.Attachment) bool { return a.ID == id })
}

func notYetAttached(m *protocol.Message, wanted []protocol.FileID) []protocol.FileID {
	return slices.DeleteFunc(slices.Clone(wanted), func(id protocol.FileID) bool { return hasFile(m, id) })
}

// replaceAttachments makes the wanted files the attachments of a message, and returns the rows that store the change.
// Files that the message already has keep their order, and new files follow. Wanted files that do not exist are
// ignored: a client sends the ids of all files that it displays, and one of them may have been deleted in the meantime.
func replaceAttachments(t turn.Turn, message *protocol.Message, wanted []protocol.FileID, files loadedFiles) ([]persistence.Row, error) {
	doesNotExist := func(id protocol.FileID) bool { return files.index(id) < 0 }
	toAdd := slices.DeleteFunc(notYetAttached(message, wanted), doesNotExist)
	added, err := files.attachments(toAdd)
	if err != nil {
		return nil, err
	}
	var rows []persistence.Row
	attachments := []protocol.Attachment{}
	for _, a := range message.Attachments {
		if slices.Contains(wanted, a.ID) {
			attachments = append(attachments, a)
			continue
		}
		rows = append(rows, &persistence.DetachedRow{Message: message.ID, File: a.ID, At: t.Now})
	}
	for i, a := range added { // Postgres places the added files after the existing ones, in the order of Position
		rows = append(rows, &persistence.AttachedRow{ID: newRowID(), Message: message.ID, File: a.ID, Position: i})
	}
	attachments = append(attachments, added...)
	message.Attachments = attachments
	return rows, nil
}

// withMessageAndFiles calls handle with a message (nil if there is none) and with those of the wanted files that exist.
// If the message is in memory and has all wanted files already, nothing is loaded, and handle gets no files.
func (s *State) withMessageAndFiles(
	t turn.Turn, id protocol.MessageID, wanted []protocol.FileID, permission protocol.Action,
	handle func(t turn.Turn, e *entry, files loadedFiles) (turn.Outcome, error),
) (turn.Outcome, error) {
	if e := s.availableEntry(id); hasFiles(e, wanted) { // available: in memory, and no earlier request waits for it
		return handle(t, e, nil /* no new files */) // the permission was checked when the request arrived
	}
	var files loadedFiles
	var stored *persistence.MessageWithReactions // set by load; findOrAdd ignores it if the message is in memory
	return s.loadThenRun(loadJob{
		queue: queueKey{message: id}, caller: t.Caller, needs: permission, // checked again before run
		isLoaded: func() bool { return hasFiles(s.byID[id], wanted) }, // asked after waiting in the queue; true skips load
		load: func(ctx context.Context) (err error) {
			files, stored, err = s.storage.messageAndFiles(ctx, id, wanted, t.Caller.UserID)
			return err
		},
		run: func(t turn.Turn) (turn.Outcome, error) { return handle(t, s.findOrAdd(id, stored), files) },
	}), nil
}

// hasFiles reports whether a message is in memory and has all wanted files.
func hasFiles(e *entry, wanted []protocol.FileID) bool {
	return e != nil && len(notYetAttached(e.msg, wanted)) == 0
}

func (st *storage) messageAndFiles(
	ctx context.Context, id protocol.MessageID, wanted []protocol.FileID, author protocol.UserID,
) (files loadedFiles, stored *persistence.MessageWithReactions, err error) {
	if files, err = st.files(ctx, wanted, author); err == nil {
		stored, err = st.message(ctx, id)
	}
	return files, stored, err
}

// checkUploadForMessage checks, before a file is uploaded, that the caller may attach it to the message.
func (s *State) checkUploadForMessage(t turn.Turn, req protocol.UploadForMessage) (turn.Outcome, error) {
	return s.withMessage(t, req.MessageID, protocol.ActionReadMessage, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		err := s.checkOwnMessage(t, &protocol.FileForMessage.Operation, e)
		return turn.Outcome{Reply: &protocol.None{}}, cmp.Or(err, s.rules.CheckAttach(t.Caller))
	})
}

// reloadAfterFileChange reloads and publishes a message after one of its files has changed, for example got a thumbnail.
func (s *State) reloadAfterFileChange(_ turn.Turn, m *protocol.FileChanged) (turn.Outcome, error) {
	if s.isDeleted() {
		return turn.Outcome{}, nil
	}
	return s.reloadMessage(m.Message), nil
}

// removeDeletedFiles reloads each affected message in a turn of its own: the actor sends itself a FileChanged for each.
func (s *State) removeDeletedFiles(t turn.Turn, m *protocol.FilesDeleted) (turn.Outcome, error) {
	var out turn.Outcome
	for _, id := range m.Messages {
		out.Messages = append(out.Messages, turn.Message{Kind: t.Self.Kind, ID: t.Self.ID, Msg: &protocol.FileChanged{Message: id}})
	}
	return out, nil
}
