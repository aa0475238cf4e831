//go:build linux

package main

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"
)

// historySize is the number of messages in the history channel.
const historySize = 1_000_000

// Measurements read pages backwards from three starting points: the newest message, middleSeq and oldestSeq. Only the
// messages that they reach are complete, which means that they have a text, a mention, reactions and an attachment.
const (
	completeRows = 8000 // how many messages a measurement goes back from its starting point
	largestPage  = 100  // its last page can reach this many messages further back
	middleSeq    = historySize / 2
	oldestSeq    = completeRows + largestPage // the oldest starting point: from here, a measurement can reach seq 1
)

// The id of a message is computed from its seq n (historyID), so that the statements below need not read ids. The last
// two parameters of each statement are the first and the last seq.
const (
	historyID = `('00000000-0000-7000-8000-' || lpad(to_hex(n), 12, '0'))::uuid`

	// $1 is the channel and $2 the author. The messages of one execution are one second apart, and its last one is sent now.
	// The column search_text stays empty, because indexing a million texts takes minutes. Reading a page does not use it.
	insertHistoryMessages = `
		INSERT INTO message (id, channel_id, seq, author_id, sent_at, pending_attachments)
		SELECT ` + historyID + `, $1, n, $2, now() - make_interval(secs => $4 - n), 0 FROM generate_series($3::bigint, $4::bigint) n`

	// insertSpans gives each message a text (p = 0) and a mention of the user $1 (p = 1). Its result, shortened:
	//
	//	[{"position":0,"type":"PLAINTEXT",   "text":"message 7 says ...","userId":null},
	//	 {"position":1,"type":"USER_MENTION","text":"message 7 says ...","userId":"<$1>"}]
	insertSpans = `
		UPDATE message SET spans = (
			SELECT ('[' || string_agg('{"id":"' || gen_random_uuid() || '","messageId":"' || message.id || '","position":' || p || ',"type":"'
				|| CASE p WHEN 0 THEN 'PLAINTEXT' ELSE 'USER_MENTION' END || '","text":"message ' || seq
				|| ' says something of ordinary length, as people do","userId":' || CASE p WHEN 1 THEN '"' || $1::uuid || '"' ELSE 'null' END
				|| ',"specialKind":null,"communityId":null,"aliasId":null}', ',') || ']')::json
			FROM generate_series(0, 1) p)
		WHERE id IN (SELECT ` + historyID + ` FROM generate_series($2::bigint, $3::bigint) n)`

	insertMentions = `
		INSERT INTO message_mention (message_id, user_id)
		SELECT ` + historyID + `, $1 FROM generate_series($2::bigint, $3::bigint) n`

	// insertReactions adds two reactions from each of the users $1.
	insertReactions = `
		INSERT INTO message_reaction (id, message_id, emoji, user_id)
		SELECT gen_random_uuid(), ` + historyID + `, e, u
		FROM generate_series($2::bigint, $3::bigint) n, unnest(ARRAY['👍', '🎉']) e, unnest($1::uuid[]) u`

	// insertFiles adds a file for each message. The file has the same id as its message.
	insertFiles = `
		INSERT INTO file (id, filename, mime_type, file_type, size, checksum, resource_type, storage_path)
		SELECT ` + historyID + `, 'picture.png', 'image/png', 'IMAGE', 12345, 'none', 'MESSAGE_ATTACHMENT', 'none'
		FROM generate_series($1::bigint, $2::bigint) n`

	insertAttachments = `
		INSERT INTO message_attachment (id, message_id, file_id)
		SELECT gen_random_uuid(), ` + historyID + `, ` + historyID + ` FROM generate_series($1::bigint, $2::bigint) n`
)

// insertHistory stores the messages of the history channel. The server must not have loaded that
// channel since it started.
func (s *setup) insertHistory(ctx context.Context) {
	if s.hasHistory {
		return
	}
	began := time.Now()
	url := s.databaseURL(ctx)
	const part = historySize / 2
	together(2, func(i int) { s.insertHistoryPart(ctx, url, i*part+1, (i+1)*part) }) // to use two processors
	s.execute(ctx, "VACUUM ANALYZE message, message_mention, message_reaction, message_attachment, file")
	s.hasHistory = true
	progress("history: stored %d messages in %.1f s", historySize, time.Since(began).Seconds())
}

// insertHistoryPart stores a part of the messages. from and to are its first and its last seq.
func (s *setup) insertHistoryPart(ctx context.Context, url string, from, to int) {
	db := must(pgx.Connect(ctx, url))
	defer db.Close(context.WithoutCancel(ctx))
	must(db.Exec(ctx, "SET synchronous_commit = off"))
	must(db.Exec(ctx, insertHistoryMessages, s.historyChannel, s.users[0].id, from, to))
	mentionedUser := s.users[1].id
	reactingUsers := []string{s.users[1].id, s.users[2].id}
	for _, last := range []int{oldestSeq, middleSeq, historySize} {
		if last < from || last > to { // this seq is in the other part
			continue
		}
		first := max(last-completeRows-largestPage, 1)
		must(db.Exec(ctx, insertSpans, mentionedUser, first, last))
		must(db.Exec(ctx, insertMentions, mentionedUser, first, last))
		must(db.Exec(ctx, insertReactions, reactingUsers, first, last))
		must(db.Exec(ctx, insertFiles, first, last))
		must(db.Exec(ctx, insertAttachments, first, last))
	}
}
