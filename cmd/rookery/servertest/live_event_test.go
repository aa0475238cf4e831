package servertest

import (
	"context"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/cmd/load/crowd"
	"github.com/rookery-chat/rookery/cmd/load/large"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// liveEvent is a node with a large community, of which many members have one channel open.
type liveEvent struct {
	grownScene
	owner              load.API
	community, channel string
	crowd              *crowd.Crowd
	people             []*crowd.Person
}

func newLiveEvent(t *testing.T, members, online int, args ...string) *liveEvent {
	t.Helper()
	e := &liveEvent{t: t}
	var err error
	e.postgres, err = large.StartPostgres(t.Context(), pgtest.Dir(t))
	e.check(err)
	t.Cleanup(func() { e.check(e.postgres.Stop(context.Background())) })
	e.node = startNode(t, append(args, "--database-url", e.postgres.URL())...)
	setup, err := e.node.api().Setup(within(t))
	e.check(err)
	e.check(e.node.stop())
	e.added, err = e.postgres.Grow(t.Context(), setup.Community, large.Size{Members: members, Channels: 10})
	e.check(err)
	e.check(e.postgres.PauseJobs(t.Context()))
	e.node.start()
	e.owner, e.community, e.channel = e.node.api().WithToken(setup.Token), setup.Community, e.added.Channels[0]
	e.crowd = crowd.New(e.node.url())
	e.people = e.connect(e.added.Members[:online])
	return e
}

func (e *liveEvent) connect(users []string) []*crowd.Person {
	e.t.Helper()
	people := make([]*crowd.Person, len(users))
	signer, err := large.ReadSigner(e.node.data)
	e.check(err)
	var connects errgroup.Group
	connects.SetLimit(32)
	for i, user := range users {
		token, err := signer.Token(user, "member")
		e.check(err)
		connects.Go(func() (err error) {
			visit := crowd.Visit{Token: token, User: user, Community: e.community, Channel: e.channel}
			people[i], err = e.crowd.Connect(e.t.Context(), visit)
			return err
		})
	}
	e.check(connects.Wait())
	return people
}

func (e *liveEvent) count(sql string, args ...any) (n int) {
	e.t.Helper()
	e.check(e.postgres.Admin.QueryRow(e.t.Context(), sql, args...).Scan(&n))
	return n
}

// TestAnnouncementCost lets 1,000 members open an announcement within three seconds.
func TestAnnouncementCost(t *testing.T) {
	testenv.Part(t, "long")
	const readers, spread = 1000, 3 * time.Second
	e := newLiveEvent(t, 100_000, readers)
	for _, p := range e.people {
		p.Hide()
	}
	events := map[string]int{}
	awaitEvents := func(name string) {
		await(t, "every reader gets "+name, func() bool {
			report := e.crowd.TakeReport()
			e.check(report.FirstFailure)
			for name, count := range report.Events {
				events[name] += count
			}
			return events[name] >= readers
		})
		e.check(e.postgres.Settle(t.Context()))
	}
	for _, p := range e.people { // once it is answered, the focus has changed
		_, err := p.Request("instance.public", map[string]any{})
		e.check(err)
	}
	body := load.MessageBody(e.channel, "")
	body["spans"] = []map[string]string{{"type": "SPECIAL_MENTION", "text": "@everyone", "specialKind": "channel"}}
	e.check(e.owner.Call(within(t), "POST", "/api/messages", body, nil))
	awaitEvents("unread")
	awaitEvents("newNotification")
	_, err := e.postgres.Take(t.Context())
	e.check(err)

	var opens errgroup.Group
	for i, p := range e.people {
		opens.Go(func() error {
			time.Sleep(spread * time.Duration(i) / readers)
			return p.Show()
		})
	}
	e.check(opens.Wait())
	awaitEvents("notificationRead")
	awaitEvents("readReceiptUpdated")
	cost, err := e.postgres.Take(t.Context())
	e.check(err)
	t.Logf("%.0f statements, %.0f buffers", cost.Calls, cost.Buffers)
	if cost.Calls > readers {
		for _, s := range cost.Statements {
			t.Errorf("%5.0f times: %.150s", s.Calls, s.SQL)
		}
	}
}
