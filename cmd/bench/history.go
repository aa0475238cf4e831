//go:build linux

package main

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/protocol"

	client "github.com/rookery-chat/rookery/cmd/load"
)

const (
	pageSize       = 50   // messages
	historySeconds = 4    // duration of each measurement
	newestMessages = 1000 // more than the server keeps in memory

	// pagedMessages is how many messages a measurement pages back through before it starts over. It must read only
	// complete messages: those with mentions, reactions and attachments. At the end of the channel, the last completeRows
	// messages are complete, and the measurement "first page below memory" skips newestMessages of them.
	pagedMessages = completeRows - newestMessages
)

// history measures how fast the server returns pages of a channel with a million messages. It reads at four positions
// in the channel: first with requests that all need Postgres, then with requests that the server can cache.
func history(ctx context.Context, s *setup) {
	progress("history: storing messages")
	server := s.startServer(ctx)
	defer server.stop()
	s.insertHistory(ctx)
	check(server.waitUntilIdle(ctx))
	health := s.measureRequests(ctx, server, "healthz", func(int) string { return "/healthz" })
	const belowMemorySeq = historySize - newestMessages // the server has no earlier message in memory
	positions := []struct {
		name      string
		beforeSeq int // the first request reads the page before this seq; 0: the newest page
	}{
		{"newest page", 0}, {"first page below memory", belowMemorySeq},
		{"page in the middle", middleSeq}, {"page at the far end", oldestSeq},
	}
	uncached := map[int]requestStats{} // by beforeSeq
	for _, p := range positions {
		pathOfRequest := s.pagePaths(p.beforeSeq, pageSize)
		s.checkPage(ctx, server, pathOfRequest(0))
		if p.beforeSeq == 0 { // the newest page always comes from memory
			continue
		}
		got := s.measureRequests(ctx, server, fmt.Sprint("uncached-", p.beforeSeq), s.uncachedPagePaths(p.beforeSeq, pageSize))
		uncached[p.beforeSeq] = got
		s.results.add(s.pageResult(p.name+", each read from Postgres", got, health, 0 /* no goal */))
	}
	for _, p := range positions {
		got := s.measureRequests(ctx, server, fmt.Sprint("page-", p.beforeSeq), s.pagePaths(p.beforeSeq, pageSize))
		s.results.add(s.pageResult(p.name, got, health, 0.3 /* minRatio */))
	}
	first, deep, farEnd := uncached[belowMemorySeq], uncached[middleSeq], uncached[oldestSeq]
	s.results.add(result{
		name:  "deep page against first page, both from Postgres (keyset): CPU ms of server and Postgres",
		value: deep.cpuMillis(), base: first.cpuMillis(), baseName: "first page", goal: ratioAtMost(1.3),
		note: fmt.Sprintf("p50 %.2f ms against %.2f ms; at the far end %.2f ms, CPU %.2f ms", deep.p50, first.p50,
			farEnd.p50, farEnd.cpuMillis()),
	})
	s.measureQueries(ctx, server)
}

// pageResult compares pages with the health check, which does the least that a request can do. minRatio is the goal.
func (s *setup) pageResult(name string, got, health requestStats, minRatio float64) result {
	return result{
		name:  fmt.Sprintf("%s, %d clients: requests/s", name, readers), // readers is the number of connections
		value: got.perSecond(), base: health.perSecond(), baseName: "/healthz",
		goal: ratioAtLeast(minRatio), otherCPUs: got.otherCPUs, note: got.String(),
	}
}

// measureQueries compares the number of statements for a large page with that for a small page.
func (s *setup) measureQueries(ctx context.Context, server *server) {
	s.results.add(result{
		name:  "statements per page: 100 messages against 10",
		value: s.countStatements(ctx, server, largestPage), base: s.countStatements(ctx, server, 10), baseName: "page of 10",
		goal: ratioAtMost(1.1),
	})
}

// countStatements returns how many statements the server needs to read a page of messages from Postgres. Background
// jobs add statements to some of the counts, so the lowest of several counts is the right one.
func (s *setup) countStatements(ctx context.Context, server *server, size int) float64 {
	conn := dialHTTP(ctx, server.addr)
	defer conn.close()
	pathOfRequest := s.uncachedPagePaths(middleSeq, size)
	counts := make([]float64, 20)
	for i := range counts {
		before := server.stats(ctx).Database.Uses // counts statements; a batch or a transaction counts as one
		if status, body := conn.do(conn.request(http.MethodGet, pathOfRequest(i), s.users[0].token, nil)); status != http.StatusOK {
			fail("status %d: %.200s", status, body)
		}
		counts[i] = server.stats(ctx).Database.Uses - before
	}
	return slices.Min(counts)
}

// pagePaths returns a function that returns the path of the i-th request: a page of messages before beforeSeq, or the
// newest page if that is 0. The server answers most requests from its cache, because the paths repeat.
func (s *setup) pagePaths(beforeSeq, size int) func(int) string {
	return func(i int) string {
		if beforeSeq == 0 {
			return fmt.Sprintf("/api/messages/channel/%s?limit=%d", s.historyChannel, size)
		}
		offset := (i * size) % pagedMessages // wraps around, because older messages lack mentions, reactions and attachments
		return pagePath(s.historyChannel, beforeSeq-offset, size)
	}
}

// pagePath returns the path of the page of messages before a seq in a channel.
func pagePath(channel string, seq, size int) string {
	var id protocol.ChannelID
	check(id.UnmarshalText([]byte(channel)))
	return fmt.Sprintf("/api/messages/channel/%s?limit=%d&continuationToken=%s", channel, size,
		protocol.Cursor{In: protocol.InChannel(id), Seq: int64(seq)}.Token())
}

// uncachedPagePaths returns a function that returns a path that nobody has requested yet, so that the server
// must read each page from Postgres. There are about pagedMessages such paths for each beforeSeq.
func (s *setup) uncachedPagePaths(beforeSeq, size int) func(int) string {
	var next atomic.Int64
	return func(int) string {
		offset := next.Add(1) % pagedMessages
		if offset%pageSize == 0 { // skip this page: pagePaths requests it too, so the server may have cached it
			offset = next.Add(1) % pagedMessages
		}
		return pagePath(s.historyChannel, beforeSeq-int(offset), size)
	}
}

// requestStats is what was measured for one kind of request.
type requestStats struct {
	done      int // number of measured requests
	seconds   float64
	bytes     int      // size of the last response
	p50, p99  float64  // latency in ms
	spent     cpuUsage // processor time
	otherCPUs float64  // processors that unrelated programs used
}

func (r requestStats) perSecond() float64 { return float64(r.done) / r.seconds }

// cpuMillis returns the processor time of server and Postgres per request, in milliseconds.
func (r requestStats) cpuMillis() float64 {
	return r.millisPerRequest(r.spent.server + r.spent.postgres)
}

func (r requestStats) millisPerRequest(totalSeconds float64) float64 {
	return totalSeconds / float64(r.done) * 1e3
}

func (r requestStats) String() string {
	return fmt.Sprintf("p50 %.2f ms, p99 %.2f ms, %d B; CPU ms per request: server %.3f, Postgres %.3f", r.p50, r.p99,
		r.bytes, r.millisPerRequest(r.spent.server), r.millisPerRequest(r.spent.postgres))
}

// measureRequests sends GET requests over several connections at the same time. path returns the
// path of the i-th request. name is the name of the CPU profile.
func (s *setup) measureRequests(ctx context.Context, server *server, name string, path func(i int) string) requestStats {
	conns := make([]*httpConn, readers)
	for i := range conns {
		conns[i] = dialHTTP(ctx, server.addr)
		defer conns[i].close()
	}
	s.sendRequests(ctx, conns, path, 500*time.Millisecond) // warms up
	waitForProfile := server.startCPUProfile(ctx, name, historySeconds)
	others := watchOtherLoad()
	before := server.cpuUsage()
	got := s.sendRequests(ctx, conns, path, historySeconds*time.Second)
	got.spent = server.cpuUsage().since(before)
	got.otherCPUs = others.cpus()
	waitForProfile()
	return got
}

// sendRequests sends requests for the duration d.
func (s *setup) sendRequests(ctx context.Context, conns []*httpConn, path func(i int) string,
	d time.Duration) (got requestStats) {
	var next, size atomic.Int64
	latencies := make([]client.Histogram, len(conns))
	began := time.Now()
	together(len(conns), func(i int) {
		for time.Since(began) < d && ctx.Err() == nil {
			request := conns[i].request(http.MethodGet, path(int(next.Add(1))), s.users[i].token, nil)
			at := time.Now()
			status, body := conns[i].do(request)
			if status != http.StatusOK {
				fail("status %d: %.200s", status, body)
			}
			latencies[i].Add(int64(time.Since(at)))
			size.Store(int64(len(body)))
		}
	})
	got.seconds = time.Since(began).Seconds()
	var all client.Histogram
	for i := range latencies {
		all.Merge(&latencies[i])
	}
	got.done, got.bytes, got.p50, got.p99 = all.Total(), int(size.Load()), all.Quantile(0.5), all.Quantile(0.99)
	return got
}

// checkPage checks that the messages of a page have mentions, reactions and attachments. Otherwise
// the measurement would mean nothing.
func (s *setup) checkPage(ctx context.Context, server *server, path string) {
	conn := dialHTTP(ctx, server.addr)
	defer conn.close()
	status, page := conn.do(conn.request(http.MethodGet, path, s.users[0].token, nil))
	for _, part := range []string{`"spans":[{`, `"reactions":[{`, `"attachments":[{`} {
		if n := bytes.Count(page, []byte(part)); n != pageSize {
			fail("GET %s: status %d with %s in %d messages, want %d", path, status, part, n, pageSize)
		}
	}
}
