package servertest

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// raidedCommunity is a scene with an invite, whose admin uses raid protection.
type raidedCommunity struct {
	*scene
	t      *testing.T
	admin  load.API
	invite string
}

func newRaidedCommunity(t *testing.T, scene *scene, settings map[string]any) *raidedCommunity {
	t.Helper()
	c := &raidedCommunity{scene: scene, t: t, admin: scene.stage.nodes[0].api().WithToken(scene.stage.token(t, scene.id("founder"), newID()))}
	var invite protocol.Invite
	if err := c.admin.Call(within(t), "POST", "/api/invite/community/"+c.vars["community"], nil, &invite); err != nil {
		t.Fatal(err)
	}
	c.invite = invite.Code
	c.moderate("PATCH", "/settings", settings, nil)
	return c
}

func (c *raidedCommunity) moderate(method, path string, body, reply any) {
	c.t.Helper()
	if err := c.admin.Call(within(c.t), method, "/api/raid-protection/"+c.vars["community"]+path, body, reply); err != nil {
		c.t.Fatal(err)
	}
}

// awaitAlerts waits until the moderators' queue has n open entries about raids.
func (c *raidedCommunity) awaitAlerts(n int) {
	c.t.Helper()
	await(c.t, fmt.Sprint(n, " open alerts"), func() bool {
		type entry struct{ Kind string }
		var queue struct{ Reports []entry }
		err := c.admin.Call(within(c.t), "GET", "/api/reports/community/"+c.vars["community"]+"?status=open", nil, &queue)
		return err == nil && len(slices.DeleteFunc(queue.Reports, func(e entry) bool { return e.Kind != "raid" })) == n
	})
}

// newAccounts stores users, which is much cheaper than registering them, and returns their tokens.
func (c *raidedCommunity) newAccounts(n int) (ids []protocol.AnyID, tokens []string) {
	c.t.Helper()
	for range n {
		id := newID()
		ids, tokens = append(ids, id), append(tokens, c.stage.token(c.t, id, newID()))
	}
	const insert = `INSERT INTO app_user (id, username, password_hash) SELECT id, 'r' || left(id::text, 13), 'x' FROM unnest($1::uuid[]) AS id`
	if _, err := c.stage.db.Exec(within(c.t), insert, ids); err != nil {
		c.t.Fatal(err)
	}
	return ids, tokens
}

func (c *raidedCommunity) join(api load.API) error {
	return api.Call(within(c.t), "POST", "/api/invite/"+c.invite+"/accept", nil, nil)
}

func (c *raidedCommunity) send(api load.API, channel, text string) error {
	return api.Call(within(c.t), "POST", "/api/messages", load.MessageBody(c.vars[channel], text), nil)
}

// crashItsNode kills the node that runs the community, and returns the others.
func (c *raidedCommunity) crashItsNode() (survivors []*node) {
	c.t.Helper()
	var owner string
	const lease = `SELECT node FROM actor_lease WHERE kind = 'community' AND id = $1`
	if err := c.stage.db.QueryRow(within(c.t), lease, c.vars["community"]).Scan(&owner); err != nil {
		c.t.Fatal(err)
	}
	for _, n := range c.stage.nodes {
		if stats, err := n.stats(); err == nil && stats.Node == owner {
			n.crash()
		} else {
			survivors = append(survivors, n)
		}
	}
	for _, n := range survivors {
		awaitMembers(c.t, n, len(c.stage.nodes)-1)
	}
	c.admin.Base = survivors[0].url()
	return survivors
}

func isRefusedFor(err error, reason protocol.Reason) bool {
	return status(err) == 403 && strings.Contains(err.Error(), string(reason))
}

// flood makes each account join and send spam. It returns the number of messages that got through.
func (c *raidedCommunity) flood(tokens []string) int {
	c.t.Helper()
	var sent atomic.Int64
	var raiders errgroup.Group
	raiders.SetLimit(12)
	for i, token := range tokens {
		raiders.Go(func() error {
			api := c.stage.nodes[i%len(c.stage.nodes)].api().WithToken(token)
			if err := c.join(api); err != nil {
				return err
			}
			err := c.send(api, []string{"general", "second"}[i%2],
				fmt.Sprintf("Claim your FREE prize at https://gifts.example today! %d", i))
			if err == nil {
				sent.Add(1)
			} else if !isRefusedFor(err, protocol.ReasonMemberHeld) {
				return err
			}
			return nil
		})
	}
	if err := raiders.Wait(); err != nil {
		c.t.Fatal(err)
	}
	return int(sent.Load())
}

// whileMembersTalk returns how long an action takes. Meanwhile ordinary members send through all nodes, which must never fail.
func (c *raidedCommunity) whileMembersTalk(nodes []*node, action func()) time.Duration {
	c.t.Helper()
	var members []load.API
	for i, n := range nodes {
		members = append(members, n.api().WithToken(c.stage.token(c.t, c.id([]string{"witness", "target", "me"}[i]), newID())))
	}
	talk := startNumberedSenders(c.t, members, []string{c.vars["general"], c.vars["second"], c.vars["private"]}, 100*time.Millisecond)
	talk.awaitProgress(1)
	start := time.Now()
	action()
	took := time.Since(start).Round(time.Millisecond)
	talk.awaitProgress(1)
	talk.stopAndWait()
	sent, failures := talk.counts()
	c.t.Logf("ordinary members sent %d messages, and %d failed", sent, len(failures))
	if len(failures) > 0 {
		c.t.Error(failures)
	}
	return took
}

// TestRaidOnThreeNodes lets many accounts in, kills the community's node, and undoes the raid. Its threshold is high, so that
// the undo has more than one batch of messages to delete.
func TestRaidOnThreeNodes(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	accounts, threshold := 250, 220
	if testenv.IsSoak() {
		accounts, threshold = 500, 250
	}
	database := pgtest.URL(t)
	stage := newStage(t, database, startCluster(t, database, 3)...)
	c := newRaidedCommunity(t, stage.newCommunity(t, personaOf('m')),
		map[string]any{"messageThreshold": threshold, "windowSeconds": 3600, "holdNewcomers": true})
	ids, tokens := c.newAccounts(accounts + 1) // the first one joins in good faith
	var spam int
	took := c.whileMembersTalk(stage.nodes, func() { spam = c.flood(tokens[1:]) })
	t.Logf("%d accounts joined in %v; %d messages got through, with a threshold of %d", accounts, took, spam, threshold)
	c.awaitAlerts(1)

	nodes := c.crashItsNode()
	bystander, raider := nodes[0].api().WithToken(tokens[0]), nodes[1].api().WithToken(tokens[accounts])
	if err := c.join(bystander); err != nil {
		t.Fatal(err)
	}
	for _, api := range []load.API{bystander, raider} {
		if err := c.send(api, "general", "hello"); !isRefusedFor(err, protocol.ReasonMemberHeld) {
			t.Errorf("a newcomer's message after the failover: %v", err)
		}
	}
	socket := dialNative(t, nodes[1], tokens[accounts])
	socket.awaitEvent("ready")
	var review protocol.NewcomerReview
	var banned protocol.BannedRaiders
	took = c.whileMembersTalk(nodes, func() {
		c.moderate("GET", "/newcomers?minutes=60", nil, &review)
		c.moderate("POST", "/ban", map[string]any{"userIds": ids[1:], "reason": "Raid", "deleteMessagesSince": review.Since}, &banned)
	})
	t.Logf("reviewing and banning them took %v", took)
	if len(review.Newcomers) != accounts+1 || len(banned.UserIDs) != accounts {
		t.Errorf("%d accounts were listed and %d banned", len(review.Newcomers), len(banned.UserIDs))
	}
	socket.awaitEvent("userBanned")
	if err := c.join(raider); !isRefusedFor(err, protocol.ReasonBannedFromCommunity) {
		t.Errorf("rejoining: %v", err)
	}
	runJob(t, stage.db, "ban.cleanup") // for what a slow machine has left
	await(t, "only the spam is deleted, and its text is kept", func() bool {
		var deleted, kept int
		err := stage.db.QueryRow(within(t), `SELECT count(*), count(*) FILTER (WHERE spans::text LIKE '%prize%')
			FROM message WHERE deleted_at IS NOT NULL`).Scan(&deleted, &kept)
		if err != nil {
			t.Fatal(err)
		}
		return deleted == spam && kept == spam
	})
	c.awaitAlerts(0)
	c.moderate("POST", "/release", map[string]any{"userIds": ids[:1]}, nil)
	if err := c.send(bystander, "general", "hello"); err != nil {
		t.Errorf("a message after the release: %v", err)
	}
	expectCleanLogs(t, nodes...)
}

// TestPausedInvites has a registration complete a wave.
func TestPausedInvites(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	c := newRaidedCommunity(t, stage.newCommunity(t, personaOf('n')), map[string]any{"joinThreshold": 2, "windowSeconds": 3600, "pauseInvites": true})
	visitor := stage.nodes[len(stage.nodes)-1].api()
	_, tokens := c.newAccounts(2)
	enter := func(token string) []error {
		joinErr := c.join(visitor.WithToken(token))
		_, _, registerErr := visitor.Register(within(t), unique("new"), c.invite)
		return []error{joinErr, registerErr}
	}
	if err := errors.Join(enter(tokens[0])...); err != nil {
		t.Fatal(err)
	}
	c.awaitAlerts(1)
	for _, err := range enter(tokens[1]) {
		if !isRefusedFor(err, protocol.ReasonInvitesPaused) {
			t.Errorf("using a paused invite: %v", err)
		}
	}
	var invite protocol.Invite
	err := visitor.Call(within(t), "GET", "/api/invite/public/"+c.invite, nil, &invite)
	if err != nil || invite.Uses != 2 || !invite.DefaultCommunities[0].Community.InvitesPaused {
		t.Errorf("invite = %+v, want it paused after 2 uses; %v", invite, err)
	}
	c.moderate("PATCH", "/lockdown", map[string]any{"pauseSeconds": 0}, nil)
	if err := c.join(visitor.WithToken(tokens[1])); err != nil {
		t.Errorf("joining after the pause: %v", err)
	}
}

// TestUnverifiedMemberOnlyReads tries everything that the matrix allows a member, but refuses during a timeout.
func TestUnverifiedMemberOnlyReads(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	scene := stage.newScene(t, personaOf('m'))
	const join = `INSERT INTO newcomer (community_id, user_id, joined_at) VALUES ($1, $2, now())`
	if _, err := stage.db.Exec(within(t), join, scene.id("community"), scene.id("me")); err != nil {
		t.Fatal(err)
	}
	c := newRaidedCommunity(t, scene, map[string]any{"minMemberSeconds": 3600})
	timedOut := slices.Index(personas, personaOf('t'))
	for _, r := range readMatrix(t) {
		if writes := strings.Contains(r.cells, "m") && r.cells[timedOut] == 'x'; writes || r.name == "role.take" {
			if got := r.perform(t, stage.nodes[0], scene); got.status != 403 || !strings.Contains(got.String(), "waiting period") {
				t.Errorf("%s: %s", r.name, got)
			}
		}
	}
	c.moderate("PATCH", "/lockdown", map[string]any{"holdSeconds": 1}, nil)
	c.moderate("PATCH", "/settings", map[string]any{"minMemberSeconds": 1}, nil)
	await(t, "the hold expires", func() bool { return c.send(stage.nodes[0].api().WithToken(scene.token), "general", "hello") == nil })
}
