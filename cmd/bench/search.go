//go:build linux

package main

import (
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"

	client "github.com/rookery-chat/rookery/cmd/load"
)

// The searched community has a million messages in public channels, half of them in one channel.
// There is also a private channel that only one user may read.
const (
	searchMessages  = 1_000_000
	searchChannels  = 100
	privateMessages = 2000   // messages of the private channel
	vocabularySize  = 30_000 // number of different words in the messages
	rareAuthor      = 9      // index of the user who has sent only three of the public messages
	// Each kind of query runs maxQueries times, but no longer than maxQuerySeconds.
	maxQueries       = 200
	maxQuerySeconds  = 6
	maxSearchLatency = 500 // goal for the p99 latency in ms
)

// word returns the made-up word with the given frequency rank; rank 0 is the most frequent word. It writes rank+3 in
// base 20, lowest digit first, with a syllable for each digit. So word(0) is "so" (3), and word(17) is "tare" (0, 1).
func word(rank int) string {
	const syllables = "ta re ni so ka lu me do pa vi tor len an est mir gol un sha bri eck"
	list := strings.Fields(syllables)
	var b strings.Builder
	const firstNumber = 3 // arbitrary, but changing it changes all texts, so results would not compare with earlier ones
	for n := firstNumber + rank; ; n /= len(list) {
		b.WriteString(list[n%len(list)])
		if n < len(list) {
			return b.String()
		}
	}
}

// searches measures the latency of searches.
func searches(ctx context.Context, s *setup) {
	if s.searchedPrivate == "" { // --runs and --compare repeat the searches in the same messages
		progress("search: storing messages")
		s.searchedPrivate = s.insertSearchMessages(ctx)
	}
	private := s.searchedPrivate
	server := s.startServer(ctx)
	defer server.stop()
	s.waitForIndex(ctx)
	check(server.waitUntilIdle(ctx))
	conn := dialHTTP(ctx, server.addr)
	defer conn.close()
	outsider, insider := s.users[1], s.users[0] // only insider may read the private channel
	frequent := sameQuery(word(0))
	endOfOldestTenth := sentAt(searchMessages / 10).UTC().Format(time.RFC3339)
	inCommunity := "/api/messages/search/community/" + s.community
	// Factors such as 97 spread the successive queries over many ranks.
	for _, k := range []struct {
		name, path string
		by         user
		query      func(i int) string
	}{
		{"the most frequent word", inCommunity, outsider, frequent},
		{"two frequent words", inCommunity, outsider, func(i int) string { return word(i%5) + " " + word(5+i%7) }},
		{"frequent and rare words", inCommunity, outsider, func(i int) string { return word(i * 97 % vocabularySize) }},
		{"rare words, newest page", inCommunity, outsider, func(i int) string { return word(vocabularySize - 1 - i) }},
		{"parts of words", inCommunity, outsider, func(i int) string { return word(200 + i*13)[1:] }},
		{"one letter", inCommunity, outsider, func(i int) string { return string(rune('a' + i%26)) }},
		{"two letters", inCommunity, outsider, func(i int) string { return word(i * 31 % vocabularySize)[:2] }},
		{"a character that no message contains", inCommunity, outsider, sameQuery("龍")},
		{"a word that no message contains", inCommunity, outsider, func(i int) string { return fmt.Sprintf("xqzj%dvv", i) }},
		{"frequent words without spaces", inCommunity, outsider, sameQuery(word(0) + word(1) + word(2))},
		{"the most frequent word, results from 1000", inCommunity + "?offset=1000", outsider, frequent},
		{"the most frequent word, by an author with three messages", inCommunity + "?authorId=" + s.users[rareAuthor].id,
			outsider, frequent},
		{"the most frequent word, with a file, which no message has", inCommunity + "?hasAttachment=true", outsider, frequent},
		{"the most frequent word, in the oldest tenth", inCommunity + "?before=" + url.QueryEscape(endOfOldestTenth),
			outsider, frequent},
		{"the most frequent word, in a private channel", "/api/messages/search/channel/" + private, insider, frequent},
		{"a word of the private channel, in the community, with access", inCommunity, insider, sameQuery("confidential")},
		{"a word of the private channel, in the community, without access", inCommunity, outsider, sameQuery("confidential")},
	} {
		s.measureSearch(ctx, conn, k.name, k.path, k.by, k.query)
	}
}

// sameQuery returns the query q each time.
func sameQuery(q string) func(int) string { return func(int) string { return q } }

// measureSearch runs one kind of query repeatedly. query returns the text of the i-th search.
func (s *setup) measureSearch(ctx context.Context, conn *httpConn, name, path string, by user,
	query func(i int) string) {
	separator := "?"
	if strings.Contains(path, "?") {
		separator = "&"
	}
	var h client.Histogram
	found, began := 0, time.Now()
	others := watchOtherLoad()
	for i := 0; i < maxQueries && time.Since(began) < maxQuerySeconds*time.Second && ctx.Err() == nil; i++ {
		at := time.Now()
		status, body := conn.do(conn.request(http.MethodGet, path+separator+"q="+url.QueryEscape(query(i)), by.token, nil))
		if status != http.StatusOK {
			fail("%s: status %d: %.200s", name, status, body)
		}
		h.Add(int64(time.Since(at)))
		found += strings.Count(string(body), `"sentAt"`) // each message has one
	}
	s.results.add(result{
		name: "search: " + name + ": p99 ms", value: h.Quantile(0.99), goal: atMost(maxSearchLatency), otherCPUs: others.cpus(),
		note: fmt.Sprintf("median %.1f ms, %d queries, %.1f found on average",
			h.Quantile(0.5), h.Total(), float64(found)/float64(max(1, h.Total()))),
	})
	check(ctx.Err())
}

// sentAt returns a made-up time for the n-th message. The messages are one second apart, and the last one is sent now.
func sentAt(n int) time.Time { return time.Now().Add(time.Duration(n-searchMessages) * time.Second) }

// insertSearchMessages stores the messages to search. It returns the id of the private channel. Few
// words are frequent and many are rare, as in real texts (Zipf's law).
func (s *setup) insertSearchMessages(ctx context.Context) (private string) {
	server := s.startServer(ctx) // only because it starts Postgres
	defer server.stop()          // this server does not see the new channels, so the caller starts another one
	began := time.Now()
	db := s.connectDatabase(ctx)
	defer db.Close(context.WithoutCancel(ctx))
	ids := make([]string, searchChannels)
	for i := range ids {
		ids[i] = newID()
		must(db.Exec(ctx, "INSERT INTO channel (id, name, community_id, is_private) VALUES ($1, $2, $3, false)",
			ids[i], fmt.Sprint("talk", i), s.community))
	}
	onlyFirstUser := func(int) []user { return s.users[:1] }
	const privateName, privateCount = "closed", 1
	private = s.insertChannels(ctx, db, privateName, privateCount, onlyFirstUser)[0]
	must(db.Exec(ctx, "SET synchronous_commit = off"))
	random := rand.New(rand.NewPCG(1, 2)) // the same texts in every run
	lastSeq := map[string]int{}           // by channel id
	columns := []string{"id", "channel_id", "seq", "author_id", "sent_at", "pending_attachments", "search_text", "spans"}
	writeMessages := func(n int, channel func() string, suffix string) { // suffix ends each text
		copyRows(ctx, db, "message", columns, n, func(i int) []any {
			c := channel()
			lastSeq[c]++
			const firstAuthor, authors = 20, 1000 // a range of users without rareAuthor
			author := s.users[firstAuthor+random.IntN(authors)]
			if i == n/4 || i == n/2 || i == n-n/4 { // three evenly spaced messages
				author = s.users[rareAuthor]
			}
			text := sentence(random) + suffix
			id := protocol.NewID[protocol.AnyID]() // a UUID for both the message and its only span
			spans := protocol.AppendSpans(nil, []protocol.Span{{
				ID: id, MessageID: protocol.MessageID(id), Type: protocol.SpanPlaintext, Text: &text,
			}})
			return []any{id.String(), c, lastSeq[c], author.id, sentAt(i), 0, text, string(spans)}
		})
	}
	randomPublicChannel := func() string {
		if random.IntN(2) == 0 {
			return ids[0]
		}
		return ids[int(math.Sqrt(random.Float64())*searchChannels)] // the square root favours the later channels
	}
	writeMessages(searchMessages, randomPublicChannel, "" /* no suffix */)
	writeMessages(privateMessages, func() string { return private }, " confidential")
	must(db.Exec(ctx, "VACUUM ANALYZE message, channel"))
	progress("search: %d messages stored, %.1f s", searchMessages, time.Since(began).Seconds())
	return private
}

// sentence returns a text of about a hundred characters. It always begins with the most frequent word.
func sentence(random *rand.Rand) string {
	words := []string{word(0)}
	for range 6 + random.IntN(22) {
		// The probability of a rank is roughly proportional to 1/rank (Zipf's law).
		rank := int(math.Pow(vocabularySize, random.Float64())) - 1
		words = append(words, word(rank))
	}
	return strings.Join(words, " ")
}

// waitForIndex waits until the server has found the messages in Postgres and indexed them.
func (s *setup) waitForIndex(ctx context.Context) {
	db := s.connectDatabase(ctx)
	defer db.Close(context.WithoutCancel(ctx))
	var start time.Time // when indexing began
	var indexedAtStart int64
	for {
		indexed, remaining := indexProgress(ctx, db)
		if indexed > 0 && start.IsZero() {
			start, indexedAtStart = time.Now(), indexed
		}
		// The server indexes a channel only once it has indexBatch new messages, so fewer than that can remain in each.
		const indexBatch = 64
		const channels = searchChannels + senders + 10 // one private channel per sender, and a few others such as general
		if remaining < indexBatch*channels {
			if took := time.Since(start).Seconds(); took > 1 { // a shorter time gives no meaningful rate
				s.results.add(result{
					name: "messages indexed a second, when there are many", value: float64(indexed-indexedAtStart) / took,
					note: indexSize(ctx, db),
				})
			}
			return
		}
		check(pause(ctx, time.Second))
	}
}

// indexProgress returns how many messages are indexed and how many are not. A channel whose last seq is 100 and whose
// indexed_seq is 70 adds 70 to indexed and 30 to remaining.
func indexProgress(ctx context.Context, db *pgx.Conn) (indexed, remaining int64) {
	check(db.QueryRow(ctx, `
		SELECT coalesce(sum(coalesce(s.indexed_seq, 0)), 0)::bigint,
			coalesce(sum(m.last_seq - coalesce(s.indexed_seq, 0)), 0)::bigint
		FROM channel c
		JOIN LATERAL (SELECT max(seq) AS last_seq FROM message WHERE channel_id = c.id) m ON m.last_seq IS NOT NULL
		LEFT JOIN search_state s ON s.context_id = c.id`).Scan(&indexed, &remaining))
	return indexed, remaining
}

// indexSize describes how much space the index takes.
func indexSize(ctx context.Context, db *pgx.Conn) string {
	var indexBytes, messageBytes int64
	check(db.QueryRow(ctx, "SELECT pg_total_relation_size('search_shard'), pg_total_relation_size('message')").
		Scan(&indexBytes, &messageBytes))
	return fmt.Sprintf("the index takes %d MB, the messages %d MB", indexBytes>>20, messageBytes>>20)
}
