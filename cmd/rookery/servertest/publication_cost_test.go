package servertest

import (
	"context"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load/large"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestPublicPageCost compares what Postgres does for a visitor in channels of 100 posts and of many, of which all but the
// newest 2,000 are imported and so hidden.
func TestPublicPageCost(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	postgres, err := large.StartPostgres(t.Context(), pgtest.Dir(t))
	check(err)
	t.Cleanup(func() { check(postgres.Stop(context.Background())) })
	n := startNode(t, "--database-url", postgres.URL(), "--public-url", publicOrigin)
	check(n.stop())
	check(postgres.PauseJobs(t.Context())) // a running node wouldn't notice, and would index the posts for search
	n.start()
	stage := newStage(t, postgres.URL(), n)
	var forums []publicForum
	for _, posts := range []int{100, testenv.Size(20_000, 100_000)} {
		f := publicForum{stage.newCommunity(t, anonymous), t}
		f.vars["posts"] = strconv.Itoa(posts)
		_, err := stage.db.Exec(t.Context(), f.expand(`
			SET LOCAL enable_seqscan = off; -- triggers would keep their plans for empty tables
			UPDATE app_user SET created_at = '2020-01-01' WHERE id = '$target';
			UPDATE channel SET forum = '{"tags":[{"id":"$me","name":"Rare"}]}' WHERE id = '$forum';
			INSERT INTO message (id, channel_id, seq, author_id, sent_at, extra)
			SELECT CASE WHEN n = $posts AND is_forum THEN '$friend' ELSE gen_random_uuid() END, id, n, '$target',
				'2020-01-01'::timestamptz + n / 7 * interval '1.001 seconds', CASE WHEN is_forum THEN json_build_object('thread', json_build_object(
					'name', 'post', 'solved', n % 2 = 0, 'tagIds', CASE WHEN n % 4 = 0 THEN '{$me}' ELSE '{}' END::uuid[])) END
			FROM generate_series(1, $posts) AS n, (VALUES ('$forum'::uuid, true), ('$second', false)) AS c (id, is_forum);
			INSERT INTO import_row (kind, id, run_id) SELECT 'message', id, 0 FROM message WHERE author_id = '$target' AND seq BETWEEN 2 AND $posts - 2000`))
		check(err)
		stage.publishAll(t, f.vars["forum"])
		stage.publishAll(t, f.vars["second"])
		forums = append(forums, f)
	}
	stage.exec(t, `ANALYZE message, thread_listing, import_row`)
	before, err := n.stats()
	check(err)

	chatTables := regexp.MustCompile(`FROM (message|channel|community|app_user|membership|file|instance_settings)`)
	const repeats = 12 // Postgres may change the plan after five
	measure := func(f publicForum, path string) (calls, buffers float64) {
		f.visit(path)
		_, err := postgres.Take(t.Context())
		check(err)
		start := time.Now()
		for range repeats {
			f.expect(path, "/public/", "!Page not found", "!Try again")
		}
		took := time.Since(start) / repeats
		cost, err := postgres.Take(t.Context())
		check(err)
		for _, s := range cost.Statements {
			if s.Calls >= repeats && chatTables.MatchString(s.SQL) && !byTheClock.MatchString(s.SQL) { // others are background work
				calls, buffers = calls+s.Calls/repeats, buffers+s.Buffers/repeats
			}
		}
		t.Logf("%s posts, %s: %v queries, %.0f buffers, %v", f.vars["posts"], path, calls, buffers, took)
		return calls, buffers
	}
	for _, path := range []string{"channels/$forum", "channels/$forum/tags/$me", "channels/$forum/feed.xml", "channels/$second", "posts/$friend"} {
		smallCalls, small := measure(forums[0], "/public/"+path)
		bigCalls, big := measure(forums[1], "/public/"+path)
		if smallCalls != 3 || bigCalls != 3 || big > 2*small+200 {
			t.Errorf("%s costs more in the large channel, or has more than three queries", path)
		}
	}
	for _, path := range []string{"/sitemap.xml", "/public/sitemap_" + forums[1].vars["forum"] + "_9.xml"} {
		if _, buffers := measure(forums[1], path); buffers > 50_000 {
			t.Errorf("%s reads the whole channel", path)
		}
	}
	for path, want := range map[string]int{"/public/channels/$forum": 2001, "/public/channels/$second": 2001, "/public/channels/$forum/tags/$me": 500} {
		if posts := crawl(forums[1], path); len(posts) != want || len(slices.Compact(slices.Sorted(slices.Values(posts)))) != want {
			t.Errorf("the pages of %s list %d posts, want %d different ones", path, len(posts), want)
		}
	}
	forums[1].sql(`INSERT INTO message (id, channel_id, seq, author_id, sent_at, parent_message_id)
		SELECT gen_random_uuid(), '$forum', $posts + n, '$target', now(), '$friend' FROM generate_series(1, 10000) AS n`)
	if calls, _ := measure(forums[1], "/public/posts/$friend?page=200"); calls != 3 {
		t.Errorf("the last page of the longest post takes %v queries", calls)
	}
	forums[0].sql(`UPDATE message SET search_text = 'post' WHERE channel_id = '$forum'`)
	if calls, _ := measure(forums[0], "/public/search/$forum?q=post"); calls > 6 {
		t.Errorf("a search with 100 matches takes %v queries", calls)
	}
	after, err := n.stats()
	check(err)
	for _, kind := range []protocol.Kind{protocol.KindChannel, protocol.KindCommunity} {
		if after.Cluster.Activations[string(kind)] > before.Cluster.Activations[string(kind)] {
			t.Errorf("visitors have started actors: %v, and before %v", after.Cluster.Activations, before.Cluster.Activations)
		}
	}
}

// crawl follows a list to its end, and returns its links to posts.
func crawl(f publicForum, path string) (posts []string) {
	post, next := regexp.MustCompile(`/public/posts/[\w-]+`), regexp.MustCompile(`href="([^"]+)" rel="next"`)
	for range 500 {
		body := f.visit(path).body
		posts = append(posts, post.FindAllString(body, -1)...)
		link := next.FindStringSubmatch(body)
		if link == nil {
			break
		}
		path = link[1]
	}
	return posts
}

// TestCrawlerLeavesChatAlone blocks the statements of visitors, and sends more requests than the rate limit allows.
func TestCrawlerLeavesChatAlone(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	f := newPublicForum(t, newStage(t, database, startNode(t, "--database-url", database, "--public-url", publicOrigin, "--rate-limits", "on")))
	locker := connectDatabase(t, database)
	if _, err := locker.Exec(within(t), `BEGIN; LOCK TABLE import_row`); err != nil {
		t.Fatal(err)
	}
	var crawlers sync.WaitGroup
	var refused atomic.Int64
	for range 250 {
		crawlers.Go(func() {
			got := f.visit(questionPage)
			if got.StatusCode != http.StatusOK && (got.Header.Get("Retry-After") == "" || got.Header.Get("Cache-Control") != "no-store") {
				t.Errorf("status %d with the headers %v", got.StatusCode, got.Header)
			}
			if got.StatusCode == http.StatusTooManyRequests {
				refused.Add(1)
			}
		})
	}
	blocked := func() (count int) {
		_ = f.stage.db.QueryRow(within(t), `SELECT count(*) FROM pg_stat_activity
			WHERE datname = current_database() AND wait_event_type = 'Lock' AND query LIKE 'WITH published%'`).Scan(&count)
		return count
	}
	await(t, "visitors are blocked and refused", func() bool { return blocked() > 0 && refused.Load() > 0 })
	f.reply("target", "from the same address")
	if count := blocked(); count > 1 {
		t.Errorf("visitors hold %d of 8 connections", count)
	}
	_ = locker.Close(within(t))
	crawlers.Wait()
}
