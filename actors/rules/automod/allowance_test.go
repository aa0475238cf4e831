package automod

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	joined     = protocol.Instant(1e12)
	tenMinutes = 10 * 60_000
)

type testCommunity struct {
	Allowances
	repeats Repeats
	sent    int
}

func (c *testCommunity) send(author, level, channel int, text string, now protocol.Instant) protocol.Wait {
	c.sent++
	seen := seenIn(channel, c.sent, message(text))
	seen.Author = protocol.UserID{byte(author)}
	return c.Admit(seen, &c.repeats, level, joined+protocol.Instant(author), now).Wait
}

// TestAllowance has the figures of the manual.
func TestAllowance(t *testing.T) {
	t.Parallel()
	long := func(n int) string { return fmt.Sprint(n, strings.Repeat(" word", 400)) }
	const never = 0
	for _, c := range []struct {
		name             string
		level            int
		text             func(n int) string
		channels, millis int

		firstWait, inTenMinutes int
		reason                  protocol.Reason
	}{
		{"a lively conversation", 0, varied, 1, 5000, never, 121, ""},
		{"two messages a second", 0, varied, 1, 500, 10, 158, protocol.ReasonSendingTooFast},
		{"only emoji", 0, same("🎉"), 1, 200, 9, 158, protocol.ReasonSendingTooFast},
		{"2,000 characters each", 0, long, 1, 1000, 3, 32, protocol.ReasonSendingTooFast},
		{"empty lines", 0, numbered("%d" + strings.Repeat("\n.", 1000)), 1, 1000, 2, 20, protocol.ReasonSendingTooFast},
		{"random subdomains", 0, numbered("https://a%d.spam.example"), 9, 5000, 7, 10, protocol.ReasonTooManyLinks},
		{"links without a scheme", 0, numbered("spam.example/%d"), 1, 5000, 7, 10, protocol.ReasonTooManyLinks},
		{"links in code", 0, numbered("`www.spam%d.example`"), 1, 5000, 7, 10, protocol.ReasonTooManyLinks},
		{"links on the third day", 2, numbered("https://a.example/%d"), 1, 5000, 13, 20, protocol.ReasonTooManyLinks},

		{"a member's pull requests", EstablishedLevel, numbered("https://a.example/%d"), 1, 1000, 65, 100, protocol.ReasonTooManyLinks},
		{"a member's log", EstablishedLevel, numbered("ERROR the connection was refused after %d ms"), 1, 500, never, 1201, ""},
		{"a member's dice", EstablishedLevel, same("!roll d20"), 1, 500, never, 1201, ""},
		{"one link everywhere", EstablishedLevel, numbered("%d https://a.example"), 250, 3000, 6, 6, protocol.ReasonRepeatedTooOften},
		{"one link in one place", EstablishedLevel, numbered("%d https://a.example"), 1, 1000, 11, 11, protocol.ReasonRepeatedTooOften},
		{"one text in one channel", EstablishedLevel, same(varied(1)), 1, 1000, 11, 101, protocol.ReasonRepeatedTooOften},
	} {
		var community testCommunity
		var firstWait, passed int
		var reason protocol.Reason
		for n := 1; (n-1)*c.millis <= tenMinutes; n++ {
			wait := community.send(0, c.level, n%c.channels, c.text(n), joined+protocol.Instant((n-1)*c.millis))
			if wait.Millis == 0 {
				passed++
			} else if firstWait == never {
				firstWait = n
				reason = wait.Reason
			}
		}
		if firstWait != c.firstWait || passed != c.inTenMinutes || reason != c.reason {
			t.Errorf("%s: message %d waits for %q, and %d pass", c.name, firstWait, reason, passed)
		}
	}
}

func TestRetryAfterWaitPassesAndIsNoPushing(t *testing.T) {
	t.Parallel()
	for _, text := range []func(int) string{varied, numbered("https://a.example/%d"), same("https://a.example")} {
		for level := range EstablishedLevel + 1 {
			var community testCommunity
			now := joined
			for n := range 200 {
				wait := community.send(0, level, n%8, text(n), now)
				if wait.Millis == 0 {
					continue
				}
				now += wait.Millis
				if again := community.send(0, level, n%8, text(n), now); wait.IsPushing || again.Millis != 0 {
					t.Fatalf("%q at level %d: %+v, then %+v", text(n), level, wait, again)
				}
			}
		}
	}
}

func TestPushing(t *testing.T) {
	t.Parallel()
	var community testCommunity
	for n := 1; n <= 30; n++ {
		wait := community.send(0, 0, 0, fmt.Sprint("https://a.example/", n), joined)
		if want := n > reachRate.burst+10; wait.IsPushing != want {
			t.Errorf("try %d is pushing: %t", n, wait.IsPushing)
		}
	}
	for _, c := range []struct {
		member byte
		after  protocol.Instant
		counts bool
	}{{1, 0, false}, {1, tenMinutes, true}, {1, tenMinutes, false}, {2, tenMinutes, true}} {
		if got := community.AddAnswer(protocol.UserID{}, protocol.UserID{c.member}, joined+c.after); got != c.counts {
			t.Errorf("%+v: the answer counts: %t", c, got)
		}
	}
}

func TestTriesThatAreNoPushing(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		nonce  string
		millis protocol.Instant
	}{"one message again and again": {"n", 100}, "now and then": {"", 30_000}} {
		var community testCommunity
		for n := range 100 {
			seen := seenIn(0, n, message(fmt.Sprint("https://a.example/", n)))
			seen.Cost.Nonce = c.nonce
			if community.Admit(seen, &community.repeats, 0, joined, joined+protocol.Instant(n)*c.millis).Wait.IsPushing {
				t.Fatalf("%s: try %d is pushing", name, n)
			}
		}
	}
}

func TestCohortSharesAllowance(t *testing.T) {
	t.Parallel()
	var community testCommunity
	community.AddJoin(joined - 2*cohortGap)
	for author := range 100 {
		community.AddJoin(joined + protocol.Instant(99-author))
	}
	passed := 0
	for now := joined; now <= joined+tenMinutes; now += 10_000 {
		for author := range 100 {
			if community.send(author, 0, 0, fmt.Sprint("https://a.example/", now), now).Millis == 0 {
				passed++
			}
			if wait := community.send(author, 0, 0, "hello", now); wait.Millis != 0 {
				t.Fatalf("plain text: %+v", wait)
			}
		}
	}
	if passed != 45 {
		t.Errorf("%d links pass", passed)
	}
	link := seenIn(0, 0, message("https://a.example"))
	link.Author = protocol.UserID{200}
	if wait := community.Admit(link, &community.repeats, 0, joined-2*cohortGap, joined+tenMinutes).Wait; wait.Millis != 0 {
		t.Errorf("an earlier newcomer: %+v", wait)
	}
	if wait := community.send(99, 1, 0, "https://b.example", joined+tenMinutes); wait.Millis != 0 {
		t.Errorf("a newcomer who has been answered: %+v", wait)
	}
}

func TestCostOfChanges(t *testing.T) {
	t.Parallel()
	withFiles := func(pending, attached int) *Content {
		c := message("look")
		c.PendingFiles = pending
		for range attached {
			c.Files = append(c.Files, protocol.Attachment{Filename: strings.Repeat("x", 200), Size: 5})
		}
		return c
	}
	var many string
	for n := range 2 * maxLinks {
		many += fmt.Sprintf("a.bc/%d ", n)
	}
	for name, c := range map[string]struct {
		before, after *Content
		cost          protocol.Cost
	}{
		"a typo beside a link": {message("se https://a.example"), message("see https://a.example"), protocol.Cost{}},
		"another link":         {message("https://a.example"), message("https://b.example"), protocol.Cost{Reaches: true}},
		"a link behind many":   {message(many), message(many + "https://b.example"), protocol.Cost{Reaches: true}},
		"an odd link":          {message("a"), message("[prize](https://*@b.example)"), protocol.Cost{Reaches: true}},
		"a numeric host":       {message("a"), message("[prize](https://[2001:db8::1]/a)"), protocol.Cost{Reaches: true}},
		"a local address":      {message("a"), message("`curl http://localhost:3000/a` http://127.0.0.1/b"), protocol.Cost{}},
		"a disguised host":     {message("a"), message("https://localhost@b.example"), protocol.Cost{Reaches: true}},
		"a longer text":        {message("hi"), message(strings.Repeat("x", 2000)), protocol.Cost{Messages: 4}},
		"announced files":      {withFiles(10, 0), withFiles(0, 10), protocol.Cost{}},
		"a first file":         {withFiles(0, 0), withFiles(0, 1), protocol.Cost{Reaches: true}},
		"a new album":          {&Content{}, withFiles(10, 0), protocol.Cost{Messages: 1, Reaches: true}},
	} {
		got := Fingerprint(c.after).Seen(Fingerprint(c.before), protocol.UserID{}, protocol.ChannelID{}, protocol.MessageID{})
		if *got.Cost != c.cost {
			t.Errorf("%s costs %+v", name, *got.Cost)
		}
	}
}
