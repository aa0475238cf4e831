//go:build linux

package main

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	client "github.com/rookery-chat/rookery/cmd/load"
)

// mentionCount is how many messages mention everybody.
const mentionCount = 5

// notices measures a message that mentions everybody in a channel of ten thousand members: how long
// the server takes to store all notifications, and how many transactions and how much processor time and memory it needs.
func notices(ctx context.Context, s *setup) {
	progress("notices: mentioning everybody")
	server := s.startServer(ctx)
	defer server.stop()
	db := s.connectDatabase(ctx)
	defer db.Close(context.WithoutCancel(ctx))
	socket := must(client.Dial(ctx, server.addr, client.Options{Token: s.users[0].token}))
	defer socket.Close()

	var plainAckTimes []time.Duration // how long the server takes to acknowledge (ack) a message without a mention
	for range 200 {
		plainAckTimes = append(plainAckTimes, timeMessage(ctx, socket, client.MessageBody(s.generalChannel, "to nobody")))
	}
	check(server.waitUntilIdle(ctx))
	transactionsBefore := s.countTransactions(ctx)
	cpuBefore := server.cpuUsage()
	statsBefore := server.stats(ctx)
	ackTimes, storeTimes := s.mentionEverybody(ctx, db, socket)
	transactions := s.countTransactions(ctx) - transactionsBefore
	cpu := server.cpuUsage().since(cpuBefore) // in seconds
	heapBeforeMB, heapAfterMB := float64(statsBefore.Heap)/1e6, float64(server.stats(ctx).Heap)/1e6

	transactionsEach := float64(transactions) / mentionCount
	serverMsEach, postgresMsEach := 1000*cpu.server/mentionCount, 1000*cpu.postgres/mentionCount
	s.results.add(result{
		name:  "@channel to 10,000: ms until all notifications are stored, p50",
		value: medianMs(storeTimes), base: medianMs(plainAckTimes), baseName: "ack of a plain message",
		note: fmt.Sprintf("ack p50 %.2f ms; %.0f transactions each, including those of bench itself; "+
			"CPU %.0f ms of the server, %.0f ms of Postgres; heap %.1f MB before, %.1f MB after",
			medianMs(ackTimes), transactionsEach, serverMsEach, postgresMsEach, heapBeforeMB, heapAfterMB),
	})
}

// mentionEverybody sends messages that mention everybody. For each it returns the time until the
// ack, and the time until Postgres contains all notifications.
func (s *setup) mentionEverybody(ctx context.Context, db *pgx.Conn,
	socket *client.Socket) (ackTimes, storeTimes []time.Duration) {
	body := client.MessageBody(s.generalChannel, "to everybody")
	body["spans"] = append(body["spans"].([]map[string]string),
		map[string]string{"type": "SPECIAL_MENTION", "text": "@channel", "specialKind": "channel"})
	for sent := 1; sent <= mentionCount; sent++ {
		start := time.Now()
		ackTimes = append(ackTimes, timeMessage(ctx, socket, body))
		want := sent * (len(s.users) - 1) // each message so far notifies everybody but the author
		for {
			var unprocessed, notifications int // the table notice lists the messages that still need notifications
			check(db.QueryRow(ctx, "SELECT (SELECT count(*) FROM notice), (SELECT count(*) FROM notification)").
				Scan(&unprocessed, &notifications))
			if unprocessed == 0 && notifications >= want {
				break
			}
			check(pause(ctx, 5*time.Millisecond))
		}
		storeTimes = append(storeTimes, time.Since(start))
	}
	return ackTimes, storeTimes
}

// timeMessage sends a message and returns the time until its ack.
func timeMessage(ctx context.Context, socket *client.Socket, body map[string]any) time.Duration {
	start := time.Now()
	must(socket.Ask(ctx, "sendMessage", body))
	return time.Since(start)
}

// medianMs returns the median in milliseconds. It also sorts the list.
func medianMs(list []time.Duration) float64 {
	slices.Sort(list)
	return float64(list[len(list)/2]) / float64(time.Millisecond)
}

// countTransactions returns how many transactions the database has executed so far.
func (s *setup) countTransactions(ctx context.Context) int {
	check(pause(ctx, statsDelay))
	return s.queryNumber(ctx, "SELECT xact_commit FROM pg_stat_database WHERE datname = current_database()")
}

// statsDelay is a little longer than an idle Postgres session may keep its statistics before it
// publishes them (PGSTAT_IDLE_INTERVAL).
const statsDelay = 11 * time.Second
