//go:build linux

package main

import (
	"context"
	"hash/crc32"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/cmd/load/crowd"
)

// chatWarmUp lets the first typing indicators pass, which all start at once.
const chatWarmUp = 3 * time.Second

// spreadCrowd is the cluster and the people of a spreadRun.
type spreadCrowd struct {
	crowdCluster
	run               spreadRun
	crowd             *crowd.Crowd
	people            []*crowd.Person
	inChannels, inDMs []*crowd.Person // those who aren't passive
	readers           float64         // of an average message
	idle              cpuUsage        // see measureIdle
}

func (r spreadRun) measure(ctx context.Context) messageCost {
	c := &spreadCrowd{setup: &setup{binary: r.binary, profileDir: r.profileDir}, run: r}
	defer c.discard()
	progress("%s: creating the database", r)
	c.install(ctx)
	visits := r.shape.seed(&c.crowdCluster, ctx, r.people*r.nodes)
	progress("%s: starting the nodes", r)
	c.startNodes(ctx, r.nodes)
	c.idle = c.measureIdle(ctx)
	progress("%s: connecting %d people", r, len(visits))
	c.arrive(ctx, visits)
	if r.coreShare != 0 {
		return c.findHighestRate(ctx)
	}
	return c.chat(ctx, r.shape.rate*float64(r.nodes))
}

// arrive connects the people, and gets past what happens only once: a conversation's first message makes it unread for those who
// don't show it, their nodes pause it, and a person's first read mark is stored at once.
func (c *spreadCrowd) arrive(ctx context.Context, visits []crowd.Visit) {
	c.crowd = c.newCrowd()
	c.people = make([]*crowd.Person, len(visits))
	nodes := spreadEvenly(len(visits), len(c.nodes))
	inParallel(len(visits), func(i int) {
		visit := visits[i]
		visit.Node = nodes[i]
		if c.run.isLocal {
			visit.Node = int(crc32.ChecksumIEEE([]byte(visit.Community)) % uint32(len(c.nodes)))
		}
		c.people[i] = must(c.crowd.Connect(ctx, visit))
	})
	warmAt := time.Now().Add(c.run.warmUp)
	inParallel(len(c.people), func(i int) { check(c.people[i].Watch()) })
	authors := map[string]*crowd.Person{}
	for i, visit := range visits {
		switch {
		case visit.Group != "":
			c.inDMs, authors[visit.Group] = append(c.inDMs, c.people[i]), c.people[i]
		case !visit.IsPassive:
			c.inChannels, authors[visit.Channel] = append(c.inChannels, c.people[i]), c.people[i]
		}
	}
	channels := len(authors) - len(c.inDMs)/2
	c.readers = (1-c.dmShare())*float64(len(c.inChannels)/channels) + 2*c.dmShare()
	for _, author := range authors {
		for range 4 { // enough for a pause
			check(author.Say(ctx, 0 /* typing time */))
		}
	}
	marksCtx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	for marks := 0; marks < len(c.inChannels)+len(c.inDMs); {
		check(pause(marksCtx, 100*time.Millisecond))
		check(c.crowd.TakeReport().FirstFailure)
		check(c.postgres.Admin.QueryRow(ctx, "SELECT count(*) FROM read_receipt").Scan(&marks))
	}
	check(pause(ctx, time.Until(warmAt)-chatWarmUp))
	for _, p := range c.people {
		p.StaggerReadMarks()
	}
}

// dmShare is the share of messages that are DMs.
func (c *spreadCrowd) dmShare() float64 {
	if len(c.inDMs) == 0 {
		return 0
	}
	return 0.1
}

// chat measures while the people send rate messages per second. They take turns in random order, so that the number of messages
// is the same in every run.
func (c *spreadCrowd) chat(ctx context.Context, rate float64) messageCost {
	progress("%s: measuring %.1f messages per second", c.run, rate)
	var chats sync.WaitGroup
	defer chats.Wait()
	chatCtx, stopChats := context.WithCancel(ctx)
	defer stopChats()
	began := time.Now()
	takeTurns := func(people []*crowd.Person, share float64) {
		gap := time.Duration(float64(time.Second) / (rate * share))
		for turn, i := range rand.Perm(len(people)) {
			due := began.Add(time.Duration(turn)*gap + rand.N(gap))
			chats.Go(func() { people[i].ChatFrom(chatCtx, due, time.Duration(len(people))*gap) })
		}
	}
	takeTurns(c.inChannels, 1-c.dmShare())
	takeTurns(c.inDMs, c.dmShare())
	check(pause(ctx, chatWarmUp))
	cost := c.measureCost(ctx)
	c.nodes[cost.busiestNode].startCPUProfile(ctx, c.run.String(), c.run.duration.Seconds())()
	return cost
}

// discard kills the nodes, which would otherwise hand their actors and sessions to each other.
func (c *spreadCrowd) discard() {
	for _, node := range c.nodes {
		_ = node.cmd.Process.Kill()
	}
	for _, p := range c.people {
		if p != nil {
			p.Close()
		}
	}
	c.stop()
}
