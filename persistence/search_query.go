package persistence

// searchStatements read the messages that a search must examine. $1 to $8 are for searchFilters; $9 lists conversation IDs.
type searchStatements struct {
	unindexed  string // messages that are not in the index yet: the newest $10 of each conversation, at most $11 in total
	changed    string // at most $10 messages that have changed since they were indexed
	marked     string // the newest $10 messages that mention the user $8 or, without one, are pinned
	candidates string // specific messages: for each i, the one with the seq $10[i] in the conversation $9[i]
}

// searchedColumns are the columns that a search reads of a message m. Each statement selects the conversation ID before them.
const searchedColumns = `m.seq, m.id, m.sent_at, ` + PositionTime + `, ` + searchedText

// indexedFiles selects the files f of a message m. It includes quarantined ones, because their release rebuilds no index.
const indexedFiles = filesOfMessage + ` AND f.deleted_at IS NULL`

// attachedFiles selects those of indexedFiles that a search may find.
const attachedFiles = indexedFiles + ` AND NOT ` + isQuarantined

// indexedText is searchedText with the names of all indexedFiles.
const indexedText = `concat_ws(E'\n', m.search_text, (SELECT string_agg(f.filename, E'\n') FROM ` + indexedFiles + `))`

// searchedText is the text by which a search finds a message m: its own, and the names of its files.
const searchedText = `concat_ws(E'\n', m.search_text, (SELECT string_agg(f.filename, E'\n') FROM ` + attachedFiles + `))`

// mayBeIndexed is true if a message m has something that the index may list.
const mayBeIndexed = `(m.search_text IS NOT NULL OR EXISTS (SELECT FROM message_attachment a WHERE a.message_id = m.id))`

// searchFilters apply the filters of a MessageSearch to a message m: $1 authors, $2 sent after, $3 sent before, $4 has
// attachment, $5 file types, $6 has link, $7 pinned, $8 mentioned user. NULL means any.
const searchFilters = ` m.deleted_at IS NULL AND (m.search_text IS NOT NULL OR EXISTS (SELECT FROM ` + attachedFiles + `))
	AND ` + threadVisible + `
	AND ($1::uuid[] IS NULL OR m.author_id = ANY ($1))
	AND ($2::timestamptz IS NULL OR m.sent_at > $2) AND ($3::timestamptz IS NULL OR m.sent_at < $3)
	AND ($4::boolean IS NULL OR $4 = EXISTS (SELECT FROM ` + attachedFiles + `))
	AND ($5::text[] IS NULL OR EXISTS (SELECT FROM ` + attachedFiles + ` AND f.file_type = ANY ($5)))
	AND ($6::boolean IS NULL OR $6 = coalesce(m.search_text ~* 'https?://\w', false)) AND ($7::boolean IS NULL OR $7 = m.pinned)
	AND ($8::uuid IS NULL OR (SELECT true FROM message_mention x WHERE x.message_id = m.id AND x.user_id = $8 LIMIT 1))`

var searches = forChannelsAndGroups(func(column string) searchStatements { // column: where a message has its conversation ID
	return searchStatements{
		unindexed: query(`SELECT conversation.id, newest.* FROM unnest($9::uuid[]) AS conversation (id) LEFT JOIN search_state s ON s.context_id = conversation.id
		CROSS JOIN LATERAL (
			SELECT ` + searchedColumns + ` FROM message m WHERE m.` + column + ` = conversation.id AND m.seq > coalesce(s.indexed_seq, 0) AND` + searchFilters + `
			ORDER BY m.seq DESC LIMIT $10
		) AS newest LIMIT $11`),

		changed: query(`SELECT c.context_id, ` + searchedColumns + ` FROM search_changed c JOIN message m ON m.` + column + ` = c.context_id AND m.seq = c.seq
		WHERE c.context_id = ANY ($9::uuid[]) AND` + searchFilters + ` LIMIT $10`),

		marked: query(`SELECT m.` + column + `, ` + searchedColumns + ` FROM (
			(SELECT message_id FROM message_mention WHERE user_id = $8::uuid ORDER BY message_id DESC LIMIT 30000)
			UNION SELECT id FROM message WHERE $8::uuid IS NULL AND pinned AND ` + column + ` = ANY ($9::uuid[])
		) AS marked, LATERAL (SELECT * FROM message WHERE id = marked.message_id OFFSET 0) AS m
		WHERE m.` + column + ` = ANY ($9::uuid[]) AND` + searchFilters + ` ORDER BY m.sent_at DESC LIMIT $10`),
		candidates: query(`SELECT candidate.context_id, ` + searchedColumns + ` FROM unnest($9::uuid[], $10::bigint[]) AS candidate (context_id, seq)
		JOIN message m ON m.` + column + ` = candidate.context_id AND m.seq = candidate.seq WHERE` + searchFilters),
	}
})

var (
	// setSearchTimeout limits each statement to $1 milliseconds. "true" makes the setting end with the transaction.
	setSearchTimeout = query(`SELECT set_config('statement_timeout', $1, true)`)

	// selectSearchSegments returns the segments of the conversations $1 that may have messages from between $2 and $3.
	// A segment indexes a range of messages of one conversation (context_id). Its data is split into rows called shards.
	selectSearchSegments = query(`
		SELECT context_id, first_seq, last_seq - first_seq + 1, shards, oldest_at, newest_at, version FROM search_segment
		WHERE context_id = ANY ($1::uuid[]) AND ($2::timestamptz IS NULL OR newest_at > $2) AND ($3::timestamptz IS NULL OR oldest_at < $3)
		ORDER BY newest_at DESC, first_seq DESC, context_id`)

	// selectSearchShards returns the shards that three parallel lists identify: by conversation, first seq of the
	// segment, and number of the shard in the segment.
	selectSearchShards = query(`
		SELECT s.context_id, s.first_seq, s.shard, s.data FROM unnest($1::uuid[], $2::bigint[], $3::int[]) AS wanted (context_id, first_seq, shard)
		JOIN search_shard s USING (context_id, first_seq, shard)`)
)
