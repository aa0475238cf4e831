//go:build linux

package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"slices"
	"time"

	client "github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/cmd/load/crowd"
	"github.com/rookery-chat/rookery/cmd/load/large"
)

// runSizes is the command sizes. It measures the same jobs in a small and a large community.
func runSizes(ctx context.Context, args []string) {
	flags := flag.NewFlagSet("sizes", flag.ExitOnError)
	binary := flags.String("rookery", "bin/rookery", "the server's binary")
	_ = flags.Parse(args)
	small, table := measureSize(ctx, *binary, large.Sizes[0]), measureSize(ctx, *binary, large.Sizes[1])
	for i := range table {
		table[i].base, table[i].baseName = small[i].value, "a tenth of the size"
	}
	table.print(os.Stdout)
}

func measureSize(ctx context.Context, binary string, size large.Size) resultTable {
	c := &crowdCluster{setup: &setup{binary: binary, results: &resultTable{}}}
	defer c.stop()
	c.create(ctx, size)
	check(c.postgres.PauseJobs(ctx))
	c.startNodes(ctx, 1)
	c.measureRestart(ctx)
	c.measureOpening(ctx)
	c.measureCompletion(ctx)
	c.measurePermissions(ctx)
	c.measureMentions(ctx)
	c.measureReactions(ctx)
	return *c.results
}

// measureJob adds a result with the buffers of a job and of the work on notifications that follows it.
func (c *crowdCluster) measureJob(ctx context.Context, name string, buffers goal, job func()) large.Cost {
	check(c.postgres.Settle(ctx))
	must(c.postgres.Take(ctx))
	began := time.Now()
	job()
	took := time.Since(began)
	check(c.postgres.Settle(ctx))
	cost := must(c.postgres.Take(ctx))
	c.results.add(result{name: name + ": buffers", value: cost.Buffers, goal: buffers,
		note: fmt.Sprintf("%.0f statements, %d ms", cost.Calls, took.Milliseconds())})
	for _, s := range cost.Statements[:min(len(cost.Statements), 5)] {
		fmt.Printf("%12.0f  %.120s\n", s.Buffers, s.SQL)
	}
	return cost
}

// asOwner returns a job that is one request.
func (c *crowdCluster) asOwner(ctx context.Context, method, path string, body any) func() {
	return func() { check(c.api(c.ownerToken).Call(ctx, method, path, body, nil)) }
}

func (c *crowdCluster) measureRestart(ctx context.Context) {
	c.measureJob(ctx, "load the community", goal{}, c.asOwner(ctx, "GET", "/api/channels/community/"+c.community, nil))
	leaver := c.api(c.users[len(c.users)-1].token)
	c.measureJob(ctx, "the first leave", goal{}, func() { check(leaver.Call(ctx, "DELETE", "/api/membership/leave/"+c.community, nil, nil)) })
	c.results.add(result{name: "the first leave: channels started", value: c.nodes[0].stats(ctx).Cluster.Activations["channel"]})
}

func (c *crowdCluster) measureOpening(ctx context.Context) {
	newcomer := c.users[len(c.users)-1]
	c.asOwner(ctx, "POST", "/api/membership", map[string]string{"userId": newcomer.id, "communityId": c.community})()
	c.asOwner(ctx, "GET", "/api/messages/channel/"+c.generalChannel, nil)() // as in a community that is in use
	c.measureOpen(ctx, "open the client after joining", newcomer)
	c.measureOpen(ctx, "open the client after a month", c.users[0])
}

func (c *crowdCluster) measureOpen(ctx context.Context, name string, u user) {
	var p *crowd.Person
	c.measureJob(ctx, name, atMost(5000), func() {
		p = must(crowd.New(c.api("").Base).Open(ctx, c.visit(u, c.generalChannel)))
		check(pause(ctx, time.Second)) // for the lookups of authors, and the read receipt
		p.Close()
	})
	c.results.add(result{name: name + ": KB", value: float64(p.ReceivedBytes()) / 1e3, goal: atMost(130)})
}

func (c *crowdCluster) measureCompletion(ctx context.Context) {
	c.measureJob(ctx, "complete a mention, four keys", ratioAtMost(2), func() {
		for _, typed := range []string{"s", "st", "sta", "star"} {
			c.asOwner(ctx, "GET", "/api/membership/community/"+c.community+"/search?limit=16&order=relevance&query="+typed, nil)()
		}
	})
}

func (c *crowdCluster) measurePermissions(ctx context.Context) {
	roles := "/api/roles/community/" + c.community + "/"
	c.measureJob(ctx, "take reacting from a role of 40", atMost(5000),
		c.asOwner(ctx, "PUT", roles+c.roles[0], map[string]any{"actions": []string{"READ_CHANNEL", "READ_MESSAGE"}}))
	hidden := map[string]any{"targetType": "MEMBER", "userId": c.users[len(c.users)-2].id, "allow": []string{}, "deny": []string{"READ_CHANNEL"}}
	c.measureJob(ctx, "hide a channel from one member", ratioAtMost(3),
		c.asOwner(ctx, "PUT", "/api/channels/"+c.generalChannel+"/overwrites", map[string]any{"preset": "CUSTOM", "overwrites": []any{hidden}}))
	c.measureJob(ctx, "delete a role of 2% of the members", goal{}, c.asOwner(ctx, "POST", roles+c.roles[50]+"/force-delete", nil))
	c.measureJob(ctx, "delete such a role that shows two channels", goal{}, c.asOwner(ctx, "POST", roles+c.roles[1]+"/force-delete", nil))
}

// connect connects users who watch a channel. Call leave afterwards.
func (c *crowdCluster) connect(ctx context.Context, people *crowd.Crowd, users []user, channel string) (all []*crowd.Person, leave func()) {
	all = make([]*crowd.Person, len(users))
	c.measureJob(ctx, fmt.Sprint(len(all), " connect"), ratioAtMost(3), func() {
		inParallel(len(all), func(i int) { all[i] = must(people.Connect(ctx, c.visit(users[i], channel))) })
	})
	return all, func() { inParallel(len(all), func(i int) { all[i].Close() }) }
}

// inParallel calls f for each i below n, a few at a time.
func inParallel(n int, f func(i int)) {
	const workers = 32
	together(workers, func(first int) {
		for i := first; i < n; i += workers {
			f(i)
		}
	})
}

func (c *crowdCluster) measureMentions(ctx context.Context) {
	var online []user
	for spread := range slices.Chunk(c.users[100:len(c.users)-100], (len(c.users)-200)/100) {
		online = append(online, spread[0])
	}
	_, leave := c.connect(ctx, crowd.New(c.api("").Base), online[:100], c.channels[0])
	defer leave()
	mention := func(name, kind string) {
		body := client.MessageBody(c.generalChannel, "")
		body["spans"] = []map[string]string{{"type": "SPECIAL_MENTION", "text": "@" + kind, "specialKind": kind}}
		cost := c.measureJob(ctx, name, ratioAtMost(3), c.asOwner(ctx, "POST", "/api/messages", body))
		c.results.add(result{name: name + ": MB of WAL", value: cost.WALBytes / 1e6, goal: atMost(2)})
	}
	must(c.postgres.Admin.Exec(ctx, "CHECKPOINT")) // then the first change of each page writes all of it to the WAL
	mention("@everyone with 100 online, after a checkpoint", "channel")
	mention("@everyone with 100 online", "channel")
	mention("@here with 100 online", "here")
	c.measureOpen(ctx, "open the client after missing them", c.users[1])
}

func (c *crowdCluster) measureReactions(ctx context.Context) {
	const thousands = 5
	var message struct{ ID string }
	check(c.api(c.ownerToken).Call(ctx, "POST", "/api/messages", client.MessageBody(c.channels[1], "React to win"), &message))
	all, leave := c.connect(ctx, crowd.New(c.api("").Base), c.users[:thousands*1000], c.channels[0])
	defer leave()
	for i := range thousands {
		before := c.totals(ctx).cpu
		inParallel(1000, func(j int) { check(all[i*1000+j].React(message.ID)) })
		c.results.add(result{
			name: fmt.Sprintf("reactions %d to %d: CPU ms of the node", i*1000+1, (i+1)*1000), value: c.totals(ctx).cpu.since(before).server * 1e3,
		})
	}
}
