package servertest

import (
	"context"
	"fmt"
	"os"
	"regexp"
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

// usage is all that Postgres has done during some actions.
type usage struct {
	large.Cost
	actions, seconds, cpuMillis float64
}

// databaseCost is what Postgres does for one action.
type databaseCost struct {
	statements, buffers, walKB, cpuMillis float64
	calls                                 []string
}

func (c databaseCost) String() string {
	return fmt.Sprintf("%.1f statements, %.0f buffers, %.1f KB of WAL, %.2f ms", c.statements, c.buffers, c.walKB, c.cpuMillis)
}

// multipurpose matches the statements that both actions and the background use.
var multipurpose = regexp.MustCompile(`^(begin|commit|SELECT set_config|INSERT INTO commit_stamp)`)

// byTheClock matches what a busy node or REST client repeats after some seconds, however many messages it sends. That includes
// the polls that an idle node skips: they run for half a minute whenever a pulse happens to see a queued notification.
var byTheClock = regexp.MustCompile(`^(WITH deleted AS \(DELETE FROM commit_stamp|UPDATE server_registration|SELECT k.user_id|` +
	`SELECT left\(encode\(sha256|SELECT DISTINCT kind, id FROM untold_change|UPDATE import_task|SELECT host, port|` +
	`SELECT id FROM voice_room|SELECT \(SELECT coalesce\(min\(queued_at\)|WITH renewed AS \( ?UPDATE server_registration)`)

// less subtracts the background. Its jobs come in bursts, so statements of its own are left out instead of subtracted.
func (u usage) less(idle usage) databaseCost {
	share := 0.0
	if idle.seconds > 0 {
		share = u.seconds / idle.seconds
	}
	cost := databaseCost{
		walKB: (u.WALBytes - idle.WALBytes*share) / 1000 / u.actions, cpuMillis: (u.cpuMillis - idle.cpuMillis*share) / u.actions,
	}
	for _, s := range u.Statements {
		calls := s.Calls
		if share > 0 && byTheClock.MatchString(s.SQL) {
			continue
		}
		if i := slices.IndexFunc(idle.Statements, func(other large.Statement) bool { return other.ID == s.ID }); i >= 0 {
			if calls -= idle.Statements[i].Calls * share; calls < 0 || !multipurpose.MatchString(s.SQL) {
				continue
			}
		}
		cost.statements += calls / u.actions
		cost.buffers += s.Buffers * calls / s.Calls / u.actions
		cost.calls = append(cost.calls, fmt.Sprintf("%5.2f %5.0f %.130s", calls/u.actions, s.Buffers/s.Calls, s.SQL))
	}
	return cost
}

// meteredCluster has two nodes and a community.
type meteredCluster struct {
	grownScene
	nodes              []*node
	owner              *socketClient
	viewers            []*socketClient
	community, general string
	invite             string
	isHurried          bool // messages don't wait for the receipts of earlier ones
}

func newMeteredCluster(t *testing.T, args ...string) *meteredCluster {
	t.Helper()
	c := &meteredCluster{t: t}
	var err error
	c.postgres, err = large.StartPostgres(t.Context(), pgtest.Dir(t))
	c.check(err)
	t.Cleanup(func() { c.check(c.postgres.Stop(context.Background())) })
	c.nodes = startCluster(t, c.postgres.URL(), 2, args...)
	setup, err := c.nodes[0].api().Setup(within(t))
	c.check(err)
	c.community, c.general, c.invite = setup.Community, setup.General, setup.Invite
	c.owner = &socketClient{t: t, name: "owner", api: c.nodes[0].api().WithToken(setup.Token)}
	return c
}

func (c *meteredCluster) connectViewers() {
	for i := range 20 {
		name := fmt.Sprint("viewer", i)
		id, token, err := c.nodes[0].api().Register(within(c.t), name, c.invite)
		c.check(err)
		c.viewers = append(c.viewers, newSocketClient(c.t, name, id, token, c.nodes[i%2]))
	}
}

// pauseTasks keeps scheduled work out of the measurements.
func (c *meteredCluster) pauseTasks() {
	_, err := c.postgres.Admin.Exec(c.t.Context(), `
		WITH paused AS (UPDATE river.river_queue SET paused_at = now() WHERE name LIKE 'task%' RETURNING name)
		SELECT pg_notify('river.river_control', json_build_object('action', 'pause', 'queue', name)::text) FROM paused`)
	c.check(err)
}

// pace waits for the receipts of a message, so that it shares no transaction with the next.
func (c *meteredCluster) pace(message string, readers int) {
	if !c.isHurried {
		c.awaitReceipts(message, readers)
	}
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

func (c *meteredCluster) measure(actions int, run func()) (u usage) {
	c.check(c.postgres.Settle(c.t.Context()))
	_, err := c.postgres.Take(c.t.Context())
	c.check(err)
	start, cpuBefore := time.Now(), c.cpuMillis()
	run()
	c.check(c.postgres.Settle(c.t.Context()))
	u.Cost, err = c.postgres.Take(c.t.Context())
	c.check(err)
	u.actions, u.seconds = float64(actions), time.Since(start).Seconds()
	for pid, millis := range c.cpuMillis() {
		u.cpuMillis += millis - cpuBefore[pid]
	}
	return u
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

// chat measures messages that all viewers read.
func (c *meteredCluster) chat(messages int) usage {
	return c.measure(messages, func() {
		var id string
		for i := range messages {
			author := c.viewers[i%3]
			id = author.send(load.MessageBody(c.general, "lol"))
			c.pace(id, 1)
			for _, viewer := range c.viewers {
				viewer.markRead("channelId", c.general, id)
			}
		}
		c.awaitReceipts(id, len(c.viewers))
	})
}

// address measures messages that two users address to each other in turn, and that both then mark as read.
func (c *meteredCluster) address(messages int, field, place string, body func(to *socketClient) map[string]any) usage {
	return c.measure(messages, func() {
		for i := range messages {
			from, to := c.viewers[i%2], c.viewers[1-i%2]
			id := from.send(body(to))
			to.awaitEvent("newNotification", id)
			to.markRead(field, place, id)
			to.awaitEvent("notificationRead", "")
			c.pace(id, 2)
		}
	})
}

type messageCosts struct{ idleNode, plain, friends, direct, mention, afterQuiet databaseCost }

func (c *meteredCluster) measureCosts(warmUp, messages int) messageCosts {
	time.Sleep(40 * time.Second)                                           // a node that has just started looks for leftovers
	idle := c.measure(60*len(c.nodes), func() { time.Sleep(time.Minute) }) // the period of the most frequent jobs
	c.pauseTasks()
	c.connectViewers()
	var group struct{ ID string }
	c.viewers[0].call("POST", "/api/direct-messages", map[string]any{"userIds": []string{c.viewers[1].id}}, &group)
	psst := func(*socketClient) map[string]any { return directMessageBody(group.ID, "psst") }
	look := func(to *socketClient) map[string]any { return mentionBody(c.general, "look", to.mention()) }

	c.address(warmUp, "directMessageGroupId", group.ID, psst)
	direct := c.address(messages, "directMessageGroupId", group.ID, psst)
	c.address(warmUp, "channelId", c.general, look)
	mention := c.address(messages, "channelId", c.general, look)
	c.chat(warmUp)
	plain := c.chat(messages)
	c.owner.call("PATCH", "/api/community/"+c.community, map[string]string{"defaultNotificationLevel": "all"}, nil)
	c.chat(warmUp)
	friends := c.chat(messages)
	c.viewers[19].awaitNotification("lol")

	c.owner.call("PATCH", "/api/community/"+c.community, map[string]string{"defaultNotificationLevel": "mentions"}, nil)
	// The channel has forgotten its listeners, as it does each minute.
	afterQuiet := c.measure(1, func() { c.awaitReceipts(c.viewers[0].send(load.MessageBody(c.general, "anyone here?")), 1) })
	// One action is too few to subtract the transactions of the background.
	afterQuiet.Statements = slices.DeleteFunc(afterQuiet.Statements, func(s large.Statement) bool {
		return multipurpose.MatchString(s.SQL)
	})
	return messageCosts{
		idleNode: idle.less(usage{}), afterQuiet: afterQuiet.less(idle),
		plain: plain.less(idle), friends: friends.less(idle), direct: direct.less(idle), mention: mention.less(idle),
	}
}

func TestMessageCosts(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	costs := newMeteredCluster(t).measureCosts(1, 5)
	for _, c := range []struct {
		name                string
		cost                databaseCost
		statements, buffers float64
	}{
		{"a plain message", costs.plain, 7, 150},
		{"a message among friends", costs.friends, 8, 150},
		{"a DM that is read", costs.direct, 15, 300},
		{"a mention that is read", costs.mention, 15, 400},
		{"a message after a quiet minute", costs.afterQuiet, 9, 1500},
		{"a second of an idle node", costs.idleNode, 3.5, 100}, // under 3 in a minute without hourly jobs
	} {
		t.Logf("%s: %v\n%s", c.name, c.cost, strings.Join(c.cost.calls, "\n"))
		if c.cost.statements > c.statements || c.cost.buffers > c.buffers {
			t.Errorf("%s may cost %v statements and %v buffers", c.name, c.statements, c.buffers)
		}
	}
}

func TestMessageCostsBesidePreviousRelease(t *testing.T) {
	testenv.Part(t, "long")
	var previous, current messageCosts
	t.Run("measure", func(t *testing.T) {
		for costs, args := range map[*messageCosts][]string{&previous: {programPrefix + previousProgram(t)}, &current: nil} {
			t.Run("", func(t *testing.T) {
				t.Parallel()
				c := newMeteredCluster(t, args...)
				c.isHurried = true // otherwise the CPU time of the background would hide that of the messages
				*costs = c.measureCosts(100, 400)
			})
		}
	})
	for _, c := range []messageCosts{previous, current} {
		t.Logf("\nplain: %v\nfriends: %v\nDM: %v\nmention: %v\nafter quiet: %v\nidle node: %v",
			c.plain, c.friends, c.direct, c.mention, c.afterQuiet, c.idleNode)
	}
	if current.friends.walKB > 1.5*previous.friends.walKB || current.direct.cpuMillis > 1.5*previous.direct.cpuMillis {
		t.Error("small talk or DMs cost much more than in the previous release")
	}
}
