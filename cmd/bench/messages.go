//go:build linux

package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/url"
	"time"

	"github.com/jackc/pgx/v5"

	client "github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	longChannels = 5    // number of channels over which the messages are spread evenly
	sentences    = 1000 // number of different texts
)

// insertMessages stores the messages with the numbers firstN to lastN. Message n gets these values:
//
//	id        a fixed prefix, then n in hexadecimal
//	channel   the one at index n % longChannels (arrays in SQL begin at 1)
//	seq       the next one in its channel, where clients have already used seqsTakenByClients seqs
//	sent_at   one second after message n-1, so that message number targetMessages would be sent now
//	text      one of the given texts, then a word that no other message has, such as "number42"
//	spans     the same text in the JSON format for clients
const insertMessages = `
	INSERT INTO message (id, channel_id, seq, author_id, sent_at, pending_attachments, search_text, spans)
	SELECT id,
		(@channels::uuid[])[1 + n % cardinality(@channels)],
		1 + n / cardinality(@channels) + @seqsTakenByClients,
		@author,
		now() - make_interval(secs => @targetMessages - n),
		0,
		text,
		('[{"id":"' || id || '","messageId":"' || id || '","position":0,"type":"PLAINTEXT","text":"' || text
			|| '","userId":null,"specialKind":null,"communityId":null,"aliasId":null}]')::json
	FROM generate_series(@firstN::bigint, @lastN::bigint) n
	CROSS JOIN LATERAL (SELECT ('00000001-0000-7000-8000-' || lpad(to_hex(n), 12, '0'))::uuid AS id,
		(@texts::text[])[1 + n % cardinality(@texts)] || ' number' || n AS text) AS message`

// storedMessages is a database with many messages.
type storedMessages struct {
	*setup
	channels       []string // ids
	count          int      // messages so far, without those that clients have sent
	sentPerChannel int      // messages that clients have sent
	reader         client.API
	socket         *client.Socket // of the reader
}

// messageCounts compares how long requests take with few messages in the database and with sizeFactor times as many. The
// goal is that durations grow no faster than the number of messages, with 20 % allowed for noise.
func messageCounts(ctx context.Context, s *setup) {
	m := &storedMessages{setup: s}
	smallCount := s.targetMessages / sizeFactor // targetMessages is the flag --messages
	smallCount -= smallCount % longChannels     // so that all channels get the same number
	few := m.timeSteps(ctx, smallCount)
	baseName := fmt.Sprintf("with %d messages", m.count)
	many := m.timeSteps(ctx, smallCount*sizeFactor)
	for i, step := range messageSteps {
		s.compareSizes(ctx, fmt.Sprintf("%s, with %d messages", step.name, m.count), baseName, few[i], many[i])
	}
}

// messageSteps are the requests to measure. Each step runs once per channel, given as an index into m.channels.
var messageSteps = []struct {
	name string
	run  func(m *storedMessages, ctx context.Context, channel int)
}{
	{"a channel opens that is not in memory", func(m *storedMessages, ctx context.Context, channel int) {
		m.get(ctx, "/api/messages/channel/"+m.channels[channel]+"?limit=50")
	}},
	{"a page in the middle", func(m *storedMessages, ctx context.Context, channel int) {
		beforeSeq := m.count / longChannels / 2
		m.get(ctx, pagePath(m.channels[channel], beforeSeq, pageSize))
	}},
	{"the first page", func(m *storedMessages, ctx context.Context, channel int) {
		const beforeSeq = pageSize + 1 // the oldest messages of the channel
		m.get(ctx, pagePath(m.channels[channel], beforeSeq, pageSize))
	}},
	{"a search for a word of one message", func(m *storedMessages, ctx context.Context, channel int) {
		n := m.count/3 + channel // the number of a stored message, a different one in each call
		m.get(ctx, fmt.Sprintf("/api/messages/search/community/%s?q=number%d", m.community, n))
	}},
	{"a search for a frequent word", func(m *storedMessages, ctx context.Context, channel int) {
		mostFrequentWord := word(0)
		m.get(ctx, "/api/messages/search/channel/"+m.channels[channel]+"?q="+url.QueryEscape(mostFrequentWord))
	}},
	{"the unread counts", func(m *storedMessages, ctx context.Context, _ int) {
		m.get(ctx, "/api/read-receipts/unread-counts")
	}},
	{"a message", func(m *storedMessages, ctx context.Context, channel int) {
		must(m.socket.SendMessage(ctx, m.channels[channel], "hello"))
	}},
}

func (m *storedMessages) get(ctx context.Context, path string) {
	check(m.reader.Call(ctx, "GET", path, nil, nil))
}

// timeSteps stores messages until the database has the given count, and restarts the server. It returns the
// durations by step and channel.
func (m *storedMessages) timeSteps(ctx context.Context, count int) [][]time.Duration {
	m.store(ctx, count)
	server := m.startServer(ctx)
	defer server.stop()
	m.reader = client.API{Base: "http://" + server.addr, Token: m.users[1].token}
	m.socket = must(client.Dial(ctx, server.addr, client.Options{Token: m.users[1].token}))
	defer m.socket.Close()
	times := make([][]time.Duration, len(messageSteps))
	for i, step := range messageSteps {
		for channel := range m.channels {
			start := time.Now()
			step.run(m, ctx, channel)
			times[i] = append(times[i], time.Since(start))
		}
	}
	m.sentPerChannel++ // the last step has sent one message to each channel
	return times
}

// store adds messages until the database has the given count, and indexes them for the search.
func (m *storedMessages) store(ctx context.Context, count int) {
	server := m.startServer(ctx) // for its Postgres
	defer server.stop()
	db := m.connectDatabase(ctx)
	defer db.Close(context.WithoutCancel(ctx))
	if m.channels == nil {
		m.channels = make([]string, longChannels)
		for i := range m.channels {
			m.channels[i] = newID()
			must(db.Exec(ctx, "INSERT INTO channel (id, name, community_id) VALUES ($1, $2, $3)", m.channels[i],
				fmt.Sprint("long", i), m.community))
		}
	}
	began := time.Now()
	first, added := m.count, count-m.count // messages are numbered from 0, so the new ones are first to count-1
	middle := (first + count) / 2
	together(2, func(i int) { // to use two processors
		if i == 0 {
			m.insert(ctx, first, middle-1)
		} else {
			m.insert(ctx, middle, count-1)
		}
	})
	must(db.Exec(ctx, "VACUUM ANALYZE message"))
	progress("messages: stored %d in %.0f s", added, time.Since(began).Seconds())
	began = time.Now()
	m.index(ctx)
	m.count = count
	seconds := time.Since(began).Seconds()
	m.results.add(result{
		name: fmt.Sprintf("indexed per second, %d messages", added), value: float64(added) / seconds,
		note: indexSize(ctx, db),
	})
}

// insert stores the messages whose numbers are in the range [from, to].
func (m *storedMessages) insert(ctx context.Context, from, to int) {
	db := must(pgx.Connect(ctx, m.databaseURL(ctx)))
	defer db.Close(context.WithoutCancel(ctx))
	must(db.Exec(ctx, "SET synchronous_commit = off"))
	random := rand.New(rand.NewPCG(1, 2)) // the same texts in every run
	texts := make([]string, sentences)
	for i := range texts {
		texts[i] = sentence(random)
	}
	must(db.Exec(ctx, insertMessages, pgx.StrictNamedArgs{
		"channels": m.channels, "author": m.users[0].id, "firstN": from, "lastN": to, "texts": texts,
		"targetMessages": m.targetMessages, "seqsTakenByClients": m.sentPerChannel,
	}))
}

// index adds the inserted messages to the search index. The server's background jobs would do that too, but with pauses.
func (m *storedMessages) index(ctx context.Context) {
	db := must(persistence.Open(ctx, persistence.Config{URL: m.databaseURL(ctx)}))
	defer db.Close()
	together(2, func(int) {
		for more := true; more; { // each call indexes some messages, and reports whether work remains
			more = must(db.IndexMessages(ctx, protocol.InstantOf(time.Now())))
		}
	})
}
