//go:build linux

package main

import (
	"context"
	"flag"
	"fmt"
	"os"

	"github.com/rookery-chat/rookery/cmd/load/crowd"
	"github.com/rookery-chat/rookery/cmd/load/large"
)

// addPageReactions gives the newest 50 messages of the channel $1 three emoji, each from $2 random users.
const addPageReactions = `
	INSERT INTO message_reaction (id, message_id, emoji, user_id)
	SELECT gen_random_uuid(), m.id, emoji, u.id
	FROM (SELECT id FROM message WHERE channel_id = $1 ORDER BY seq DESC LIMIT 50) AS m, unnest('{🎉,🔥,🚀}'::text[]) AS emoji,
		LATERAL (SELECT id FROM app_user ORDER BY hashtext(username || m.id || emoji) LIMIT $2) AS u`

// runPage is the command page. It measures what a reader of a channel's newest page costs, with few and many reactions.
func runPage(ctx context.Context, args []string) {
	flags := flag.NewFlagSet("page", flag.ExitOnError)
	binary := flags.String("rookery", "bin/rookery", "the server's binary")
	_ = flags.Parse(args)
	c := &crowdCluster{setup: &setup{binary: *binary, results: &resultTable{}}}
	defer c.stop()
	c.create(ctx, large.Size{Members: 2000, Channels: 2, Messages: 500})
	check(c.postgres.PauseJobs(ctx))
	few, many := c.channels[0], c.channels[1]
	must(c.postgres.Admin.Exec(ctx, addPageReactions, few, 100))
	must(c.postgres.Admin.Exec(ctx, addPageReactions, many, 1000))
	for nodes := 1; nodes <= 2; nodes++ {
		c.startNodes(ctx, nodes)
		base := c.measurePage(ctx, few)
		for i, r := range c.measurePage(ctx, many) {
			r.name = fmt.Sprintf("%d-node cluster, %s", nodes, r.name)
			r.base, r.baseName = base[i].value, "a tenth of the reactions"
			c.results.add(r)
		}
		c.stopNodes()
	}
	c.results.print(os.Stdout)
}

// measurePage spreads the readers over all nodes. Their tabs are hidden, so that they mark nothing as read.
func (c *crowdCluster) measurePage(ctx context.Context, channel string) []result {
	const readers, rounds = 200, 10
	var newest string
	check(c.postgres.Admin.QueryRow(ctx, `SELECT id FROM message WHERE channel_id = $1 ORDER BY seq DESC LIMIT 1`, channel).Scan(&newest))
	var crowds []*crowd.Crowd
	for _, node := range c.nodes {
		crowds = append(crowds, crowd.New("http://"+node.addr))
	}
	all := make([]*crowd.Person, readers)
	inParallel(readers, func(i int) {
		all[i] = must(crowds[i%len(crowds)].Connect(ctx, c.visit(c.users[len(c.nodes)*readers+i], channel)))
		all[i].KnowEveryone()
		all[i].Hide()
		check(all[i].LoadPage())
	})
	defer inParallel(readers, func(i int) { all[i].Close() })
	cpuPerRead := func(first func(*crowd.Person) error) float64 {
		before := c.totals(ctx).cpu
		inParallel(readers, func(i int) {
			check(first(all[i]))
			for range rounds {
				check(all[i].LoadPage())
			}
		})
		return c.totals(ctx).cpu.since(before).server * 1e6 / (readers * rounds)
	}
	reacting := cpuPerRead(func(p *crowd.Person) error { return p.React(newest) })
	check(c.postgres.Settle(ctx))
	must(c.postgres.Take(ctx))
	received := all[0].ReceivedBytes()
	quiet := cpuPerRead(func(*crowd.Person) error { return nil })
	return []result{
		{name: "KB per read", value: float64(all[0].ReceivedBytes()-received) / rounds / 1e3, goal: atMost(28)},
		{name: "statements per 1,000 reads", value: must(c.postgres.Take(ctx)).Calls * 1000 / (readers * rounds)},
		{name: "CPU µs per read", value: quiet, goal: ratioAtMost(1.5)},
		{name: "CPU µs per read, with a reaction for every ten", value: reacting, goal: ratioAtMost(1.5)},
	}
}
