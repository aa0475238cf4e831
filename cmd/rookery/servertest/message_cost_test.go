package servertest

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/cmd/load/large"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// databaseCost is what Postgres does for one action, or in one second.
type databaseCost struct {
	statements, buffers, walKB, cpuMillis float64
	calls                                 map[string]float64 // by SQL
}

func (c databaseCost) String() string {
	return fmt.Sprintf("%.1f statements, %.0f buffers, %.1f KB of WAL, %.2f ms", c.statements, c.buffers, c.walKB, c.cpuMillis)
}

func (c databaseCost) details() string {
	var lines []string
	for sql, calls := range c.calls {
		if calls >= 0.01 {
			lines = append(lines, fmt.Sprintf("%5.2f %.130s", calls, sql))
		}
	}
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}

// meteredCluster has two nodes, and a community with 20 members who are connected.
type meteredCluster struct {
	grownScene
	nodes              []*node
	owner              *socketClient
	viewers            []*socketClient
	community, general string
	background         databaseCost
}

func newMeteredCluster(t *testing.T, args ...string) *meteredCluster {
	t.Helper()
	c := &meteredCluster{grownScene: grownScene{t: t}}
	var err error
	c.postgres, err = large.StartPostgres(t.Context(), pgtest.Dir(t))
	c.check(err)
	t.Cleanup(func() { c.check(c.postgres.Stop(context.Background())) })
	c.nodes = startCluster(t, c.postgres.URL(), 2, args...)
	setup, err := c.nodes[0].api().Setup(within(t))
	c.check(err)
	c.community, c.general = setup.Community, setup.General
	c.owner = newSocketClient(t, "owner", setup.UserID, setup.Token, c.nodes[0])
	for i := range 20 {
		name := fmt.Sprint("viewer", i)
		id, token, err := c.nodes[0].api().Register(within(t), name, setup.Invite)
		c.check(err)
		c.viewers = append(c.viewers, newSocketClient(t, name, id, token, c.nodes[i%2]))
	}
	return c
}

// cpuMillis returns the CPU time of the sessions, by process. It's empty on other systems than Linux.
func (c *meteredCluster) cpuMillis() map[int]float64 {
	rows, _ := c.postgres.Admin.Query(c.t.Context(), `SELECT pid FROM pg_stat_activity WHERE pid <> pg_backend_pid()`)
	pids, err := pgx.CollectRows(rows, pgx.RowTo[int])
	c.check(err)
	times := map[int]float64{}
	for _, pid := range pids {
		var nanoseconds float64
		stats, _ := os.ReadFile(fmt.Sprintf("/proc/%d/schedstat", pid))
		fmt.Sscan(string(stats), &nanoseconds)
		times[pid] = nanoseconds / 1e6
	}
	return times
}

// measure returns the cost of run, less the background, divided by its result.
func (c *meteredCluster) measure(run func() (actions float64)) databaseCost {
	c.check(c.postgres.Settle(c.t.Context()))
	_, err := c.postgres.Take(c.t.Context())
	c.check(err)
	start, cpuBefore := time.Now(), c.cpuMillis()
	actions := run()
	c.check(c.postgres.Settle(c.t.Context()))
	total, err := c.postgres.Take(c.t.Context())
	c.check(err)
	seconds, cpu := time.Since(start).Seconds(), 0.0
	for pid, millis := range c.cpuMillis() {
		cpu += millis - cpuBefore[pid]
	}
	cost := databaseCost{
		walKB:     (total.WALBytes/1000 - c.background.walKB*seconds) / actions,
		cpuMillis: (cpu - c.background.cpuMillis*seconds) / actions,
		calls:     map[string]float64{},
	}
	for _, s := range total.Statements {
		calls := max(0, s.Calls-c.background.calls[s.SQL]*seconds)
		cost.calls[s.SQL] += calls / actions
		cost.statements += calls / actions
		cost.buffers += s.Buffers * calls / s.Calls / actions
	}
	return cost
}

func (c *meteredCluster) idleFor(d time.Duration) databaseCost {
	return c.measure(func() float64 {
		time.Sleep(d)
		return d.Seconds()
	})
}

// awaitReceipts waits until Postgres knows that so many users have read a message.
func (c *meteredCluster) awaitReceipts(message string, readers int) {
	await(c.t, "the receipts are stored", func() bool {
		var stored int
		const count = `SELECT count(*) FROM read_receipt WHERE last_read_message_id = $1`
		c.check(c.postgres.Admin.QueryRow(c.t.Context(), count, message).Scan(&stored))
		return stored >= readers
	})
}

func (c *socketClient) markRead(field, place, message string) {
	c.t.Helper()
	c.call("POST", "/api/read-receipts/mark-read", map[string]string{"lastReadMessageId": message, field: place}, nil)
}

// chat measures messages that all viewers read. Each waits for its author's receipt, so that they share no transaction.
func (c *meteredCluster) chat(messages int) databaseCost {
	return c.measure(func() float64 {
		var id string
		for i := range messages {
			author := c.viewers[i%3]
			id = author.send(load.MessageBody(c.general, "lol"))
			c.awaitReceipts(id, 1)
			for _, viewer := range c.viewers {
				viewer.markRead("channelId", c.general, id)
			}
		}
		c.awaitReceipts(id, len(c.viewers))
		return float64(messages)
	})
}

// address measures messages that two users address to each other in turn, and that both then mark as read.
func (c *meteredCluster) address(messages int, field, place string, body func(to *socketClient) map[string]any) databaseCost {
	return c.measure(func() float64 {
		for i := range messages {
			from, to := c.viewers[i%2], c.viewers[1-i%2]
			id := from.send(body(to))
			to.awaitEvent("newNotification", id)
			to.markRead(field, place, id)
			to.awaitEvent("notificationRead", "")
			c.awaitReceipts(id, 2)
		}
		return float64(messages)
	})
}

type messageCosts struct{ idle, plain, friends, direct, mention, afterQuiet databaseCost }

func measureMessageCosts(t *testing.T, args ...string) (costs messageCosts) {
	t.Helper()
	c := newMeteredCluster(t, args...)
	var group struct{ ID string }
	c.viewers[0].call("POST", "/api/direct-messages", map[string]any{"userIds": []string{c.viewers[1].id}}, &group)
	direct := func(*socketClient) map[string]any { return directMessageBody(group.ID, "psst") }
	mention := func(to *socketClient) map[string]any { return mentionBody(c.general, "look", to.mention()) }
	warmUp, messages := testenv.Size(2, 16), testenv.Size(4, 16)

	c.address(warmUp, "directMessageGroupId", group.ID, direct)
	c.chat(warmUp)
	c.background = c.idleFor(time.Minute) // the period of the most frequent jobs
	costs.idle = c.background
	costs.afterQuiet = c.measure(func() float64 {
		c.awaitReceipts(c.viewers[0].send(load.MessageBody(c.general, "anyone here?")), 1)
		return 1
	})
	costs.plain = c.chat(messages)
	costs.direct = c.address(messages, "directMessageGroupId", group.ID, direct)
	costs.mention = c.address(messages, "channelId", c.general, mention)
	c.owner.call("PATCH", "/api/community/"+c.community, map[string]string{"defaultNotificationLevel": "all"}, nil)
	c.chat(warmUp)
	costs.friends = c.chat(messages)
	c.viewers[19].awaitNotification("lol")
	return costs
}

func TestMessageCosts(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	var args []string
	if p := os.Getenv("OLD"); p != "" {
		args = append(args, programPrefix+p)
	}
	costs := measureMessageCosts(t, args...)
	for _, c := range []struct {
		name string
		cost databaseCost
	}{{"idle", costs.idle}, {"quiet", costs.afterQuiet}, {"plain", costs.plain}, {"friends", costs.friends}, {"direct", costs.direct}, {"mention", costs.mention}} {
		t.Logf("%s: %v\n%s", c.name, c.cost, c.cost.details())
	}
}
