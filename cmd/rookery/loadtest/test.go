package loadtest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/cmd/load/crowd"
)

// MaxUsers is the largest Config.MaxUsers. Each user needs an outgoing port, and a machine has about 28,000 such ports
// for connections to one server.
const MaxUsers = 20_000

const (
	firstUsers   = 10  // users in the first round, and the smallest increase between rounds
	maxIdleConns = 100 // idle connections that stay open for the next requests
	// measureTime is the measurement of a round. It doesn't depend on Config.Interval, because the users send at their
	// full rate from the start.
	measureTime = 10 * time.Second
	pageLoads   = 10 // in each measurement
	minInterval = 2 * time.Second
	// settleTime is the delay between adding users and measuring.
	settleTime = 3 * time.Second
)

// Config describes a test. All fields are required.
type Config struct {
	URL        string // of the server, without a path
	Owner      string // name of an owner of the instance
	Password   string
	MaxUsers   int
	MaxLatency time.Duration // limit for the 99th percentile of the time to deliver a message, to store it and to load a page
	Interval   time.Duration // average time between two messages of a user
	Out        io.Writer     // for the progress and the result
}

// Check validates c, and reduces c.URL to its scheme and host. An error names the invalid value.
func (c *Config) Check() error {
	u, err := url.Parse(c.URL)
	if err != nil || !isHTTPOrigin(u) {
		return fmt.Errorf("the URL %q must look like https://chat.example.com", c.URL)
	}
	c.URL = u.Scheme + "://" + u.Host
	switch {
	case c.MaxUsers < firstUsers || c.MaxUsers > MaxUsers:
		return fmt.Errorf("--max-users must be from %d to %d", firstUsers, MaxUsers)
	case c.MaxLatency < time.Millisecond || c.MaxLatency > requestTimeout:
		return fmt.Errorf("--max-latency must be from 1ms to %s", requestTimeout)
	case c.Interval < minInterval || c.Interval > time.Hour:
		return fmt.Errorf("--interval must be from %s to 1h", minInterval)
	}
	return nil
}

// isHTTPOrigin reports whether u is an HTTP or HTTPS URL with a host and without a path, query or user.
func isHTTPOrigin(u *url.URL) bool {
	isHTTP := u.Scheme == "https" || u.Scheme == "http"
	return isHTTP && u.Hostname() != "" && strings.Trim(u.Path, "/") == "" && u.RawQuery == "" && u.User == nil
}

// test is a running test.
type test struct {
	cfg     Config
	fixture *fixture
	crowd   *crowd.Crowd
	newest  atomic.Pointer[crowd.Person] // the user who connected last
	running sync.WaitGroup               // counts the connected users
}

// Run runs a load test, which stops early if ctx ends. Run always deletes what it has created on the server.
func Run(ctx context.Context, cfg Config) (err error) {
	t := &test{cfg: cfg, crowd: crowd.New(cfg.URL)}
	onRateLimited := sync.OnceFunc(func() { // runs when a rate limit first refuses a request
		t.print("Rate limits are slowing the test down. For load tests, start the server with --rate-limits off.")
	})
	// The users share connections for their requests. With the default pool size, most requests would open a new one.
	client := &http.Client{Transport: &http.Transport{
		Proxy: http.ProxyFromEnvironment, MaxIdleConnsPerHost: maxIdleConns, ForceAttemptHTTP2: true,
	}}
	defer client.CloseIdleConnections()
	owner, err := logInOwner(ctx, load.API{Base: cfg.URL, Password: cfg.Password, HTTP: client}, cfg.Owner, onRateLimited)
	if err != nil {
		return err
	}
	t.fixture, err = newFixture(ctx, owner, cfg.MaxUsers) // not nil even after an error, so that it can be cleared
	defer func() {
		t.print("Deleting %d test users...", len(t.fixture.users))
		if clearErr := t.fixture.clear(ctx); clearErr != nil {
			err = errors.Join(err, fmt.Errorf("manually delete everything with %s in its name: %w", t.fixture.prefix, clearErr))
		}
	}()
	if err != nil {
		return err
	}
	usersCtx, stopUsers := context.WithCancel(ctx)
	defer t.running.Wait()
	defer stopUsers()
	return t.grow(usersCtx, t.add, t.measure)
}

// grow runs rounds with more and more users until the latency is too high, and prints how many users the server can
// handle. The arguments add and measure are t.add and t.measure, except in unit tests.
func (t *test) grow(ctx context.Context, add func(ctx context.Context, newUsers int) error,
	measure func(ctx context.Context, users int) (result, error)) error {
	// This is the head of a table, to which measure adds one row each time.
	t.print("p99 latency:\n%8s %12s %12s %12s", "users", "delivery", "storage", "page load")
	var good result // the last round without a problem; zero if there was none yet
	for users := firstUsers; ; users = t.nextUsers(good) {
		err := add(ctx, users-good.users)
		var current result
		if err == nil {
			current, err = measure(ctx, users)
		}
		if err == nil && t.findProblem(current) != "" {
			current, err = measure(ctx, users) // measure again: one brief stall of the server should not end the test
		}
		stopReason := "" // empty: the test goes on
		switch problem := t.findProblem(current); {
		case ctx.Err() != nil:
			stopReason = "Stopped."
		case err != nil && good.users == 0: // the first round has failed, so there is no result to print
			return err
		case err != nil:
			stopReason = fmt.Sprintf("The server does not accept %d users: %v", users, err)
		case problem != "":
			stopReason = fmt.Sprintf("%d users are too many: %s", users, problem)
		default:
			good = current
			if users == t.cfg.MaxUsers {
				stopReason = "Stopped at --max-users, so the server may handle more."
			}
		}
		if stopReason != "" {
			t.print("%s", stopReason)
			t.conclude(good)
			return nil
		}
	}
}

// nextUsers returns the number of users for the next round: 25 % more than in the last good round. While the worst latency
// is below half of the limit, it adds 50 % to save time, because each round takes about 15 seconds.
func (t *test) nextUsers(good result) int {
	more := good.users / 4
	if good.worst() < t.cfg.MaxLatency/2 {
		more = good.users / 2
	}
	return min(good.users+max(firstUsers, more), t.cfg.MaxUsers)
}

// conclude prints the result of the test. The argument is the last round without a problem.
func (t *test) conclude(good result) {
	if good.users > 0 {
		t.print("\nThe server handles %d users who each send a message every %s, with a p99 latency of %s.\n",
			good.users, t.cfg.Interval, milliseconds(good.worst()))
	}
}

// findProblem says what is wrong with a result, or returns "".
func (t *test) findProblem(r result) string {
	switch {
	case r.failed > 0:
		return fmt.Sprintf("%d requests failed, the first one with: %v", r.failed, r.err)
	case r.worst() > t.cfg.MaxLatency:
		return fmt.Sprintf("p99 latency is %s, and --max-latency is %s", milliseconds(r.worst()), t.cfg.MaxLatency)
	default:
		return ""
	}
}

// add registers and connects n users, who run until ctx ends. It returns the first error.
func (t *test) add(ctx context.Context, n int) error {
	group, addCtx := errgroup.WithContext(ctx)
	group.SetLimit(parallelRequests)
	for range n {
		group.Go(func() error {
			account, err := t.fixture.register(addCtx)
			if err != nil {
				return err
			}
			person, err := t.crowd.Open(addCtx, crowd.Visit{
				Token: account.accessToken(), User: account.id, Community: t.fixture.community, Channel: t.fixture.channel,
			})
			if err != nil {
				return fmt.Errorf("connect %s: %w", account.name, err)
			}
			t.newest.Store(person)
			t.running.Go(func() {
				defer person.Close()
				person.Chat(ctx, t.cfg.Interval)
			})
			return person.ShowMembers()
		})
	}
	return group.Wait()
}

// measure collects the latencies of one round and prints them as a row of the table. users only labels the result.
func (t *test) measure(ctx context.Context, users int) (result, error) {
	if err := crowd.Sleep(ctx, settleTime); err != nil {
		return result{}, err
	}
	t.crowd.TakeReport() // discards the latencies so far, which were measured while users were added
	// Users load pages only when they connect, and with a long interval no message may be due. So one user does both.
	person := t.newest.Load()
	_ = person.Say(ctx, 0 /* typing time */) // the report counts failures
	for i, end := 0, time.Now().Add(measureTime); i < pageLoads && time.Now().Before(end); i++ {
		_ = person.LoadPage()
		if err := crowd.Sleep(ctx, time.Until(end)/time.Duration(pageLoads-i)); err != nil {
			return result{}, err
		}
	}
	r := newResult(users, t.crowd.TakeReport())
	t.print("%8d %12s %12s %12s", users, milliseconds(r.delivery), milliseconds(r.storage), milliseconds(r.pageLoad))
	return r, nil
}

func milliseconds(d time.Duration) string { return fmt.Sprintf("%d ms", d.Milliseconds()) }

func (t *test) print(format string, args ...any) { fmt.Fprintf(t.cfg.Out, format+"\n", args...) }
