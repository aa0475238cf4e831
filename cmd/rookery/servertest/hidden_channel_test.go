package servertest

import (
	"fmt"
	"sync"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestHiddenChannelLeaksNowhere makes random changes to who may see the channels of a community on two nodes. After the
// reply to each change, every member must learn of a channel exactly what package rules allows, in every way in which the
// server tells of channels.
//
// The number of cases is set here and not by testenv.Check, whose cases and shrinking would take too long.
func TestHiddenChannelLeaksNowhere(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	cases, steps := 1, 5
	if testenv.IsSoak() {
		cases, steps = 6, 30
	}
	seed := testSeed(t)
	for n := range cases {
		t.Run(fmt.Sprint("case ", n), func(t *testing.T) {
			t.Parallel()
			browser, certificate := startPushBrowser(t)
			database := pgtest.URL(t)
			stage := newStage(t, database, startCluster(t, database, 2, "--public-url", publicOrigin,
				"--push-private", variablePrefix+"SSL_CERT_FILE="+certificate)...)
			c := newWatchedCommunity(t, stage, browser)
			for !t.Failed() && c.step < steps {
				c.step++
				change := c.changes().Example(int(seed%1e9)*1e6 + n*1000 + c.step)
				t.Logf("%d. %s", c.step, change.description)
				c.checkChange(change)
			}
			// Without this, a generator that never hides or never shows a channel would pass.
			if !t.Failed() && (c.gains == 0 || c.losses == 0) && !testenv.IsSoak() {
				t.Errorf("members gained a channel %d times and lost one %d times, want both", c.gains, c.losses)
			}
			expectCleanLogs(t, stage.nodes...)
		})
	}
}

// checkChange makes a change, and compares what each member then learns with the rule.
func (c *watchedCommunity) checkChange(change accessChange) {
	before := c.sights()
	change.apply()
	now := c.sights()
	c.countTransitions(before, now)
	var readers sync.WaitGroup // each refusal of a file takes dispatch.StoreTimeout
	for _, m := range c.members {
		readers.Go(func() { c.checkAnswers(m, storedSurfaces, now) })
		readers.Go(func() { c.checkFiles(m, now) })
	}
	readers.Wait()
	for _, m := range c.members {
		c.checkCategories(m, now)
		c.checkExport(m, now)
		c.checkCalendarFeed(m, now)
	}
	c.checkBotAnswers(now)
	c.checkVisitor()
	positions := c.positions()
	c.causeEvents()
	for _, m := range c.members {
		c.checkAnswers(m, newsSurfaces, now)
		if m.sockets != nil {
			c.checkEvents(m, before, now)
			c.checkLostSession(m, positions, now)
		}
	}
	c.checkBotEvents(before, now)
	c.checkPushes(now)
}

func (c *watchedCommunity) countTransitions(before, now sights) {
	for pair, sight := range now {
		switch {
		case sight.reads && !before[pair].reads:
			c.gains++
		case !sight.reads && before[pair].reads:
			c.losses++
		}
	}
}

// expect compares whether something has reached a member with whether it may.
func (c *watchedCommunity) expect(m *watchedMember, ch *watchedChannel, what string, got, want bool) {
	c.t.Helper()
	switch {
	case got && !want:
		c.t.Errorf("step %d: %s leaks to %s: %s", c.step, ch.name, m.name, what)
	case want && !got:
		c.t.Errorf("step %d: %s is missing for %s: %s", c.step, ch.name, m.name, what)
	}
}
