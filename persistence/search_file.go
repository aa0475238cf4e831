package persistence

import "github.com/rookery-chat/rookery/protocol"

// selectNewestWithFiles returns, for each file type in $5, the newest $10 messages of the conversation $9 that have such a file
// and pass searchFilters. It reads no other part of the history.
//
// The recursion steps through the index one message at a time, and only as far as LIMIT asks. With DISTINCT and ORDER BY,
// Postgres could choose to read and sort all files of the conversation.
var selectNewestWithFiles = query(`
	SELECT $9::uuid, newest.* FROM unnest($5::text[]) AS wanted (file_type), LATERAL (
		WITH RECURSIVE listed (sent_at, seq, message_id) AS (
			SELECT coalesce($3::timestamptz, 'infinity'), 0::bigint, NULL::uuid
			UNION ALL
			SELECT older.* FROM listed, LATERAL (
				SELECT a.sent_at, a.seq, a.message_id FROM message_attachment a
				WHERE a.context_id = $9 AND a.file_type = wanted.file_type AND (a.sent_at, a.seq) < (listed.sent_at, listed.seq)
					AND a.sent_at > coalesce($2::timestamptz, '-infinity')
				ORDER BY a.sent_at DESC, a.seq DESC LIMIT 1
			) AS older
		)
		SELECT found.* FROM listed, LATERAL (
			SELECT ` + searchedColumns + ` FROM message m WHERE m.id = listed.message_id AND` + searchFilters + ` OFFSET 0
		) AS found LIMIT $10
	) AS newest`)

// fileTypes returns the types of which a message must have a file, or nil for any message.
func (q *MessageSearch) fileTypes() []string {
	switch q.FileType {
	case "":
		return nil
	case protocol.MediaFiles:
		return []string{"IMAGE", "VIDEO"}
	case protocol.NonMediaFiles:
		return []string{"AUDIO", "DOCUMENT", "OTHER"}
	}
	return []string{q.FileType}
}

// listsFiles reports whether the search only asks for the files of one conversation, as a gallery does. With another filter,
// selectNewestWithFiles might have to read all of them.
func (s *search) listsFiles() bool {
	q := &s.request
	hasOtherFilter := !q.AnyText || len(s.exclusion) > 0 || q.Authors != nil || !q.Mentions.IsZero() ||
		q.HasLink != nil || q.Pinned != nil || !protocol.ValueOr(q.HasAttachment, true)
	return q.FileType != "" && len(s.conversations) == 1 && !hasOtherFilter
}
