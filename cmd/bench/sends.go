//go:build linux

package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// sendSeconds is the duration of each measurement in seconds.
const sendSeconds = 8

// sends compares how many messages per second the server stores with how many single rows the same
// Postgres stores. Each message has one receiver, so that delivering it costs little.
func sends(ctx context.Context, s *setup) {
	progress("sends: %d senders", senders)
	server := s.startServer(ctx)
	defer server.stop()

	otherLoadDuringSends := watchOtherLoad()
	report, spent := s.measureSends(ctx, server)
	otherCPUs := otherLoadDuringSends.cpus()

	otherLoadDuringInserts := watchOtherLoad()
	insertsPerSecond, perInsert := s.measureInserts(ctx, server)
	otherCPUs = max(otherCPUs, otherLoadDuringInserts.cpus())

	const msPerSecond = 1000
	sendsPerSecond := float64(report.Acked) / report.Seconds
	msPerSend := func(seconds float64) float64 { return seconds / float64(report.Acked) * msPerSecond }
	note := fmt.Sprintf("p50 %.1f ms, p99 %.1f ms, refused %d; CPU ms per send: server %.3f, Postgres %.3f, clients %.3f",
		report.P50, report.P99, report.Refused, msPerSend(spent.server), msPerSend(spent.postgres), msPerSend(report.CPU))
	note += fmt.Sprintf("; INSERT: Postgres %.3f, client %.3f", perInsert.postgres*msPerSecond, perInsert.bench*msPerSecond)
	s.results.add(result{
		name: fmt.Sprintf("durable sends/s, %d senders, %d channels", senders, senders), value: sendsPerSecond,
		base: insertsPerSecond, baseName: fmt.Sprintf("transactions that INSERT one such row, %d connections", senders),
		otherCPUs: otherCPUs, note: note,
	})
}

// measureSends runs the child process "senders", and checks that Postgres contains all acknowledged messages.
func (s *setup) measureSends(ctx context.Context, server *server) (report ackReport, spent cpuUsage) {
	child := s.startSenders(ctx, server)
	defer child.stop()
	child.readResult("ready", nil)
	check(server.waitUntilIdle(ctx))
	child.writeOrder(sendOrder{Seconds: 1}) // warm up
	child.readResult("acked", &report)
	storedBefore := s.countStored(ctx)
	waitForProfile := server.startCPUProfile(ctx, "sends", sendSeconds)
	before := server.cpuUsage()
	child.writeOrder(sendOrder{Seconds: sendSeconds})
	child.readResult("acked", &report)
	spent = server.cpuUsage().since(before)
	if stored := s.countStored(ctx) - storedBefore; stored < report.Acked {
		fail("the server acknowledged %d messages but stored %d", report.Acked, stored)
	}
	waitForProfile()
	return report, spent
}

func (s *setup) startSenders(ctx context.Context, server *server) *process {
	channels := filepath.Join(s.dataDir, "channels")
	check(os.WriteFile(channels, []byte(strings.Join(s.senderChannels, "\n")), 0o600))
	return spawn(ctx, "senders", "--addr", server.addr, "--tokens", s.tokenFile(), "--channels", channels)
}

// countStored returns the number of messages in the senders' channels.
func (s *setup) countStored(ctx context.Context) int {
	return s.queryNumber(ctx, "SELECT count(*) FROM message WHERE channel_id = ANY ($1)", s.senderChannels)
}

// insertMessage stores the same columns as the server does for a message.
const insertMessage = `
	INSERT INTO message (id, channel_id, seq, author_id, sent_at, pending_attachments, search_text, spans)
	VALUES ($1, $2, $3, $4, now(), 0, $5, $6)`

// insertCost is the processor time for one INSERT in seconds.
type insertCost struct{ postgres, bench float64 }

// measureInserts stores single rows, each in a transaction of its own, over as many connections as
// there are senders. It returns the number of transactions per second and their processor time.
func (s *setup) measureInserts(ctx context.Context, server *server) (perSecond float64, cost insertCost) {
	url := s.databaseURL(ctx)
	conns := make([]*pgx.Conn, senders)
	lastSeq := make([]int, senders) // connection i writes to s.plainSQLChannels[i], a channel without members
	for i := range conns {
		conns[i] = must(pgx.Connect(ctx, url))
		defer conns[i].Close(context.WithoutCancel(ctx))
		lastSeq[i] = s.queryNumber(ctx, "SELECT coalesce(max(seq), 0) FROM message WHERE channel_id = $1", s.plainSQLChannels[i])
	}
	text := string(messageText(0 /* number */, messageSize, 0 /* due time */)) // only the size matters here
	spans := protocol.AppendSpans(nil, []protocol.Span{{
		ID: protocol.AnyID{1}, MessageID: protocol.MessageID{1}, Type: protocol.SpanPlaintext, Text: &text,
	}})
	insertFor := func(d time.Duration) (rows int64) {
		var done atomic.Int64
		end := time.Now().Add(d)
		together(len(conns), func(i int) {
			for time.Now().Before(end) {
				lastSeq[i]++
				must(conns[i].Exec(ctx, insertMessage,
					protocol.NewID[protocol.AnyID](), s.plainSQLChannels[i], lastSeq[i], s.users[i].id, text, spans))
				done.Add(1)
			}
		})
		return done.Load()
	}
	insertFor(time.Second) // warm up
	serverUsageBefore := server.cpuUsage()
	began, benchCPUBefore := time.Now(), cpuSeconds()
	inserts := float64(insertFor(sendSeconds * time.Second))
	perSecond = inserts / time.Since(began).Seconds()
	postgresCPU := server.cpuUsage().since(serverUsageBefore).postgres
	benchCPU := cpuSeconds() - benchCPUBefore
	return perSecond, insertCost{postgres: postgresCPU / inserts, bench: benchCPU / inserts}
}
