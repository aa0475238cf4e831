package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// A sitemap covers a fixed range of a channel's seqs, and lists the posts that have a message there. So its cost is bounded,
// and a new reply to an old post changes only the last sitemap.
const (
	seqsPerSitemap = 2000
	maxSitemaps    = 50_000 // the limit of the format
)

// Sitemap is an entry of the sitemap index.
type Sitemap struct {
	Channel   protocol.ChannelID
	Number    int
	ChangedAt protocol.Instant // zero: not known
}

// SitemapPost is an entry of a sitemap.
type SitemapPost struct {
	ID        protocol.MessageID
	ChangedAt protocol.Instant
}

const changedAt = `greatest(m.sent_at, m.edited_at, ` + namedAt + `)`

var (
	// selectSitemaps looks at the last ten messages of each range. A channel always has its last sitemap.
	selectSitemaps = query(withPublished(`true`) + `
		SELECT published.id, number, tail.changed_at FROM published,
			LATERAL (SELECT coalesce(min(seq), 0) / $1 AS first, coalesce(max(seq), 0) / $1 AS last FROM message WHERE channel_id = published.id) AS span,
			LATERAL (
				WITH RECURSIVE used (number) AS (
					SELECT span.first UNION ALL
					SELECT (SELECT min(seq) / $1 FROM message WHERE channel_id = published.id AND seq >= (number + 1) * $1)
					FROM used WHERE number < span.last
				) TABLE used
			) AS ranges,
			LATERAL (
				SELECT max(` + changedAt + `) FILTER (WHERE ` + isPublicWithPost + `) AS changed_at,
					max(coalesce(m.position_at, m.sent_at)) AS ends_at
				FROM (SELECT * FROM message WHERE channel_id = published.id AND seq >= number * $1 AND seq < (number + 1) * $1
					ORDER BY seq DESC LIMIT 10) AS m
			) AS tail
		WHERE number = span.last OR tail.ends_at >= lower(published.periods) ORDER BY 1, 2 LIMIT $2`)

	selectSitemapPosts = query(withPublished(`c.id = $1`) + `
		SELECT post.* FROM published, LATERAL (
			SELECT coalesce(m.parent_message_id, m.id) AS id, max(` + changedAt + `) FROM message m
			WHERE m.channel_id = $1 AND m.seq >= $2::bigint * $3 AND m.seq < ($2::bigint + 1) * $3 AND ` + isPublic + ` GROUP BY 1 OFFSET 0
		) AS post
		WHERE (SELECT ` + hasPublicPage + ` AND NOT ` + hasNewAuthor + ` FROM message m WHERE m.id = post.id) ORDER BY post.id`)
)

// Sitemaps lists the sitemaps of all published channels.
func (db *DB) Sitemaps(ctx context.Context) ([]Sitemap, error) {
	return listByIndex(ctx, db, "list sitemaps", scanStruct[Sitemap], selectSitemaps, seqsPerSitemap, maxSitemaps)
}

// SitemapPosts reads one sitemap of a channel.
func (db *DB) SitemapPosts(ctx context.Context, in protocol.ChannelID, number int) ([]SitemapPost, error) {
	return listByIndex(ctx, db, "read sitemap", scanStruct[SitemapPost], selectSitemapPosts, in, number, seqsPerSitemap)
}
