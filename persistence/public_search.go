package persistence

import (
	"context"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/fulltext"
	"github.com/rookery-chat/rookery/protocol"
)

// Limits of a visitor's search.
const (
	maxCheckedHits   = 1000
	maxPublicHits    = 100
	publicSearchTime = 500 * time.Millisecond // then it goes on with what it has found
)

// selectPublicHits prefers first messages, so that the replies to one post don't displace the titles of others.
var selectPublicHits = query(withPublished(`c.id = ANY ($1::uuid[])`) + `
	SELECT m.id FROM (
		SELECT message.* FROM unnest($2::uuid[]) WITH ORDINALITY AS hit (id, place) JOIN message USING (id)
		ORDER BY parent_message_id IS NOT NULL, hit.place OFFSET 0
	) AS m WHERE (SELECT ` + isPublicWithPost + ` FROM published WHERE published.id = m.channel_id) LIMIT $3`)

// SearchPublicMessages returns public messages that members would find, without counting their replies. The match can be in
// a part that visitors must not see, so the caller must compare again. It takes none of the members' search slots.
func (db *DB) SearchPublicMessages(ctx context.Context, in []protocol.ChannelID, text string) ([]PublicMessage, error) {
	s := newSearch(MessageSearch{Query: text, Limit: maxCheckedHits}, fulltext.Parse(text), anyIDs(in))
	if s.query.Empty() {
		return nil, nil
	}
	err := readSnapshot(ctx, db.pool, searchTimeout+time.Second, func(ctx context.Context, tx pgx.Tx) error {
		s.tx, s.softTimeout = tx, publicSearchTime
		if err := s.searchUnindexed(ctx); err != nil {
			return err
		}
		_, err := s.searchSegments(ctx)
		return err
	})
	if err != nil {
		return nil, TranslateError(err, "search public messages")
	}
	var ids []protocol.MessageID
	for _, h := range slices.Concat(s.hits[fulltext.WholeMatch], s.hits[fulltext.PartMatch]) {
		ids = append(ids, h.id)
	}
	ids = ids[:min(len(ids), maxCheckedHits)]
	ids, err = listByIndex(ctx, db, "check matches", pgx.RowTo[protocol.MessageID], selectPublicHits, in, ids, maxPublicHits)
	if err != nil {
		return nil, err
	}
	return listByIndex(ctx, db, "read matches", scanPublicMessage, selectPublicMessages, in, ids, 0 /* replies */)
}
