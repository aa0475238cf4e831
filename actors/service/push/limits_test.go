package push

import (
	"context"
	"crypto/ecdh"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

const timeout = 2 * time.Minute // of a test

// offlineCluster replaces a cluster in which all users are offline.
type offlineCluster struct{}

func (offlineCluster) Ask(context.Context, string, string, any) (any, error) {
	return &protocol.IsOnline{}, nil
}

// testSender is a Sender with a database, a push service, and a clock that the test controls.
type testSender struct {
	*Sender
	t     *testing.T
	url   string
	clock atomic.Int64 // nanoseconds since its start
}

// newTestSender returns a testSender whose push service has the given handler.
func newTestSender(t *testing.T, service http.HandlerFunc) *testSender {
	t.Helper()
	srv := httptest.NewTLSServer(service)
	t.Cleanup(srv.Close)
	keys, err := NewKeys()
	if err != nil {
		t.Fatal(err)
	}
	s, err := New(Config{DB: pgtest.New(t), Cluster: offlineCluster{}, Keys: keys, AllowPrivateAddresses: true})
	if err != nil {
		t.Fatal(err)
	}
	p := &testSender{Sender: s, t: t, url: srv.URL}
	s.client.Timeout = timeout
	trust(s, srv)
	s.limits.now = func() time.Time { return time.Unix(1e9, p.clock.Load()) }
	return p
}

// newCountingSender returns a testSender whose push service accepts all messages, and their number.
func newCountingSender(t *testing.T) (p *testSender, accepted *atomic.Int64) {
	t.Helper()
	accepted = &atomic.Int64{}
	return newTestSender(t, func(w http.ResponseWriter, _ *http.Request) {
		accepted.Add(1)
		w.WriteHeader(http.StatusCreated)
	}), accepted
}

// user creates a user with one notification and n subscriptions. It returns the deliveries of the notification to them.
func (p *testSender) user(name string, n int) []persistence.Push {
	p.t.Helper()
	browser, err := ecdh.P256().GenerateKey(rand.Reader)
	if err != nil {
		p.t.Fatal(err)
	}
	id, notification := protocol.NewRandomID[protocol.AnyID](), protocol.NewRandomID[protocol.AnyID]()
	p.exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, $2, '')`, id, name)
	p.exec(`INSERT INTO notification (id, user_id, type, author_id) VALUES ($1, $2, 'DIRECT_MESSAGE', $2)`, notification, id)
	list := make([]persistence.Push, n)
	for i := range list {
		list[i] = persistence.Push{Notification: notification, Subscription: protocol.NewRandomID[protocol.AnyID]()}
		p.exec(`INSERT INTO push_subscription (id, user_id, endpoint, keys)
			VALUES ($1, $2, $3, jsonb_build_object('p256dh', $4::text, 'auth', $5::text))`,
			list[i].Subscription, id, p.url+"/"+list[i].Subscription.String(), base64.RawURLEncoding.EncodeToString(browser.PublicKey().Bytes()), base64.RawURLEncoding.EncodeToString(make([]byte, 16)))
	}
	return list
}

func (p *testSender) exec(sql string, args ...any) {
	p.t.Helper()
	if _, err := p.cfg.DB.Pool().Exec(p.t.Context(), sql, args...); err != nil {
		p.t.Fatal(err)
	}
}

func (p *testSender) deliver(to persistence.Push) error {
	return p.Deliver(context.WithoutCancel(p.t.Context()), to)
}

// isLater reports whether an error means that the delivery should be tried again at a later time.
func isLater(err error) bool {
	later, ok := errors.AsType[*persistence.RetryLaterError](err)
	return ok && later.After > 0
}

// await returns the next value of c. what is for the error after a timeout.
func await[T any](t *testing.T, what string, c <-chan T) (v T) {
	t.Helper()
	select {
	case v = <-c:
	case <-time.After(timeout):
		t.Fatalf("timeout: %s", what)
	}
	return v
}

// TestUnresponsiveEndpoints has a user whose endpoints do not answer. Deliveries to other users must not wait for them.
func TestUnresponsiveEndpoints(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	arrived, release := make(chan struct{}, 20), make(chan struct{})
	p := newTestSender(t, func(w http.ResponseWriter, _ *http.Request) {
		arrived <- struct{}{}
		<-release
		w.WriteHeader(http.StatusCreated)
	})
	answer := sync.OnceFunc(func() { close(release) })
	t.Cleanup(answer)
	ada, bea := p.user("ada", maxConcurrentPerUser+1), p.user("bea", 1)
	done := make(chan error, maxConcurrentPerUser+1)
	for _, to := range ada[:maxConcurrentPerUser] {
		go func() { done <- p.deliver(to) }()
	}
	for range maxConcurrentPerUser {
		await(t, "messages to ada arrive", arrived)
	}
	if err := p.deliver(ada[maxConcurrentPerUser]); !isLater(err) {
		t.Errorf("one delivery above the limit: %v", err)
	}
	go func() { done <- p.deliver(bea[0]) }()
	await(t, "the message to bea arrives", arrived)
	answer()
	for range maxConcurrentPerUser + 1 {
		if err := await(t, "all deliveries end", done); err != nil {
			t.Error(err)
		}
	}
	if err := p.deliver(ada[maxConcurrentPerUser]); err != nil || len(arrived) != 1 {
		t.Errorf("after the others have ended: %v", err)
	}
}

// TestSlowEndpointPauses checks that a slow endpoint gets no messages for slowPause, whether or not it answered in
// the end.
func TestSlowEndpointPauses(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for name, answers := range map[string]bool{"answers": true, "does not answer": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var p *testSender
			var slow atomic.Bool
			var arrived atomic.Int64
			p = newTestSender(t, func(w http.ResponseWriter, _ *http.Request) {
				arrived.Add(1)
				if slow.Load() {
					p.clock.Add(int64(slowThreshold))
					if !answers {
						panic(http.ErrAbortHandler)
					}
				}
				w.WriteHeader(http.StatusCreated)
			})
			ada := p.user("ada", 2)
			slow.Store(true)
			if err := p.deliver(ada[0]); isLater(err) || (err == nil) != answers {
				t.Errorf("first delivery: %v", err)
			}
			slow.Store(false)
			if err := p.deliver(ada[0]); !isLater(err) || arrived.Load() != 1 {
				t.Errorf("second delivery: %v", err)
			}
			if err := p.deliver(ada[1]); err != nil || arrived.Load() != 2 {
				t.Errorf("to another browser: %v", err)
			}
			p.clock.Add(int64(slowPause))
			if err := p.deliver(ada[0]); err != nil || arrived.Load() != 3 {
				t.Errorf("after slowPause: %v", err)
			}
		})
	}
}

// onlineCluster replaces a cluster in which all users are online. They are active unless away is set.
type onlineCluster struct{ away atomic.Bool }

func (c *onlineCluster) Ask(context.Context, string, string, any) (any, error) {
	return &protocol.IsOnline{Online: true, Active: !c.away.Load()}, nil
}

// TestActiveUser delivers a notification to a user who seems active. The delivery is postponed and repeated,
// because the user may have put the device away just before.
func TestActiveUser(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for _, tt := range []struct {
		name   string
		change string // SQL that runs between the two attempts
		away   bool   // the user is not active at the second attempt
		later  bool   // the second attempt is postponed, too
		sent   int64  // number of messages after both attempts
	}{
		{"still active", ``, false, true, 0},
		{"not active any more", ``, true, false, 1},
		{"has read the notification", `UPDATE notification SET read = true`, true, false, 0},
		{"has dismissed the notification", `UPDATE notification SET dismissed = true`, true, false, 0},
		{"active for an hour", `UPDATE notification SET created_at = now() - interval '1 hour'`, false, false, 0},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			p, accepted := newCountingSender(t)
			cluster := &onlineCluster{}
			p.cfg.Cluster = cluster
			to := p.user("ada", 1)[0]
			if err := p.deliver(to); !isLater(err) {
				t.Errorf("first attempt: %v", err)
			}
			if tt.change != "" {
				p.exec(tt.change)
			}
			cluster.away.Store(tt.away)
			if err := p.deliver(to); isLater(err) != tt.later || err != nil && !tt.later {
				t.Errorf("second attempt: %v", err)
			}
			if n := accepted.Load(); n != tt.sent {
				t.Errorf("%d messages were sent, want %d", n, tt.sent)
			}
		})
	}
}

// TestActiveUserAndReplies delivers notifications of a reply in a thread. For an active user it is not
// postponed, because reading the reply would not mark the notification as read.
func TestActiveUserAndReplies(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	p, accepted := newCountingSender(t)
	cluster := &onlineCluster{}
	p.cfg.Cluster = cluster
	to := p.user("ada", 1)[0]
	p.exec(`UPDATE notification SET type = 'THREAD_REPLY'`)
	if err := p.deliver(to); err != nil || accepted.Load() != 0 {
		t.Errorf("while the user is active: %v, %d messages were sent", err, accepted.Load())
	}
	cluster.away.Store(true)
	if err := p.deliver(to); err != nil || accepted.Load() != 1 {
		t.Errorf("while the user is not active: %v, %d messages were sent", err, accepted.Load())
	}
}

// TestSubscriptionWithoutUsableKeys delivers to three browsers, two of which have invalid keys. Their
// subscriptions are deleted.
func TestSubscriptionWithoutUsableKeys(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	p, accepted := newCountingSender(t)
	ada := p.user("ada", 3)
	p.exec(`UPDATE push_subscription SET keys = '{"p256dh": "some-key", "auth": "some-auth"}' WHERE id = $1`, ada[0].Subscription)
	p.exec(`UPDATE push_subscription SET keys = '{"p256dh": "", "auth": ""}' WHERE id = $1`, ada[1].Subscription)
	for _, to := range ada {
		if err := p.deliver(to); err != nil {
			t.Error(err)
		}
	}
	var remaining protocol.AnyID
	if err := p.cfg.DB.Pool().QueryRow(t.Context(), `SELECT string_agg(id::text, ' ')::uuid FROM push_subscription`).Scan(&remaining); err != nil || remaining != ada[2].Subscription {
		t.Errorf("remaining subscription = %s, %v", remaining, err)
	}
	if n := accepted.Load(); n != 1 {
		t.Errorf("%d messages were sent, want 1", n)
	}
}
