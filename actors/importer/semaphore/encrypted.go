package semaphore

import "slices"

// Only the devices of their members can read end-to-end encrypted DMs. So the import leaves out their messages and files,
// and a conversation that has nothing else. reportLosses reports that. The functions of this file return SQL, and their
// arguments are names of rows, or SQL expressions.

const encryptionTable = "DmEncryptionChange"

func (s *source) isEncrypted(message string) string {
	if !s.columns["Message"]["sealed"] {
		return `(false)`
	}
	return `(` + message + `.sealed IS NOT NULL)`
}

func isEncryptedFile(file string) string {
	return `(` + file + `."resourceType"::text IS NOT DISTINCT FROM 'ENCRYPTED_ATTACHMENT')`
}

// isEncryptedDM is true if the latest change of a conversation has left its encryption on.
func isEncryptedDM(id string) string {
	return `coalesce((SELECT e.encrypted FROM "DmEncryptionChange" e WHERE e."directMessageGroupId" = ` + id + `
		ORDER BY e.number DESC LIMIT 1), false)`
}

// isUnreadableDM is true if a conversation is encrypted, and has no message from before that.
func isUnreadableDM(id string) string {
	return `(` + isEncryptedDM(id) + `
		AND NOT EXISTS (SELECT FROM "Message" m WHERE m."directMessageGroupId" = ` + id + ` AND m.sealed IS NULL))`
}

func isEncryptedMessage(id string) string {
	return `EXISTS (SELECT FROM "Message" m WHERE m.id = ` + id + ` AND m.sealed IS NOT NULL)`
}

// lastReadPlain is for a row of ReadReceipt. It replaces an encrypted message by the last plain one before it, which would
// otherwise be unread again.
const lastReadPlain = `(coalesce((
	SELECT plain.id FROM "Message" m JOIN "Message" plain USING ("directMessageGroupId")
	WHERE m.id = t."lastReadMessageId" AND m.sealed IS NOT NULL
		AND plain.sealed IS NULL AND plain."parentMessageId" IS NULL AND plain."sentAt" <= m."sentAt"
	ORDER BY plain."sentAt" DESC, plain.id DESC LIMIT 1), t."lastReadMessageId"))`

// withoutEncrypted returns a table without the rows that belong to encrypted messages, which need no lines in the report.
func (s *source) withoutEncrypted(tbl table) table {
	if s.columns[encryptionTable] == nil || !s.columns["Message"]["sealed"] {
		return tbl
	}
	switch tbl.name {
	case "DirectMessageGroup":
		tbl.where = `NOT ` + isUnreadableDM("t.id")
	case "DirectMessageGroupMember":
		tbl.where = `NOT ` + isUnreadableDM(`t."groupId"`)
	case "MessageAttachment", "Notification":
		tbl.where = `NOT ` + isEncryptedMessage(`t."messageId"`)
	case "ThreadSubscriber":
		tbl.where = `NOT ` + isEncryptedMessage(`t."parentMessageId"`)
	case "ReadReceipt":
		tbl.where = `(t."directMessageGroupId" IS NULL OR NOT EXISTS (
			SELECT FROM "Message" last WHERE last.id = ` + lastReadPlain + ` AND last.sealed IS NOT NULL))`
		tbl.columns = slices.Clone(tbl.columns)
		tbl.columns[slices.IndexFunc(tbl.columns, func(c column) bool { return c.from == "lastReadMessageId" })].from = lastReadPlain
	}
	return tbl
}
