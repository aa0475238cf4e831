//go:build linux

package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	client "github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/protocol"
)

const autoModRounds = 15 // each sends for a second with the rule, and for a second without

// chatLines are what the senders write, because the cost of matching depends on the text.
var chatLines = []string{
	"Good morning! Did anyone get the new build running on their laptop yet?",
	"I think we should move the meeting to Thursday at 7, since half of the crew is still traveling.",
	"thanks, that worked",
	"The second boss is much easier if you stay on the left side and wait for the shield to drop before you attack.",
	"Here are the notes from last week: https://example.com/notes/42",
	"No idea, sorry. Maybe ask in the other channel, someone there had the same problem yesterday.",
	"That was **really** close, I almost missed the last train home",
	"We tried three different paints on the hull. The first one peeled after a month, the second was far too expensive, " +
		"and the third has held up all summer, so that's what I would buy again if we have enough money left.",
	"Congratulations, you've earned it 🎉",
	"Is it free to join, or do I need a ticket? I'd like to bring a friend who has never played before.",
}

// benchRule has words that begin like those of chatLines, and patterns with and without a literal. None of them matches.
func benchRule() protocol.AutoModSettings {
	rule := protocol.AutoModSettings{Name: "bench", Kind: protocol.AutoModWords, Block: true, Patterns: []string{
		`fr[e3]{2}\s*nitro`, `\b\d{3}[- ]\d{3}[- ]\d{4}\b`, `[\w.]+@\w+\.\w+`, `(buy|sell) (cheap )?followers`, `s+c+[a4]+m+`,
		`\b0x[0-9a-f]{40}\b`, `steam\w*\.(ru|xyz)`, `(crypto|nft).{0,20}giveaway`, `\b(\d{1,3}\.){3}\d{1,3}\b`, `[!?]{8,}`,
	}}
	random, common := rand.New(rand.NewPCG(1, 1)), strings.Fields(strings.Join(chatLines, " "))
	for i := range 1000 {
		word := []rune(common[i%len(common)])
		word = word[:min(len(word), 3)]
		for range 5 {
			word = append(word, 'a'+random.Int32N(26))
		}
		rule.Words = append(rule.Words, fmt.Sprintf([]string{"%s", "%s", "%s*", "*%s*"}[i%4], string(word)))
	}
	return rule
}

// autoMod compares the server's CPU time per send with and without a rule. The two take turns, so that other load on the
// machine affects both.
func autoMod(ctx context.Context, s *setup) {
	progress("automod: %d senders", senders)
	server := s.startServer(ctx)
	defer server.stop()
	owner := client.API{Base: "http://" + server.addr}
	owner = owner.WithToken(must(owner.Login(ctx, "owner")))
	var rule protocol.AutoModRule
	path := "/api/automod/community/" + s.community + "/rules"
	check(owner.Call(ctx, "POST", path, map[string]any{"rule": benchRule()}, &rule))
	path += "/" + rule.ID.String()
	child := s.startSenders(ctx, server)
	defer child.stop()
	child.readResult("ready", nil)
	check(server.waitUntilIdle(ctx))

	microsPerSend := func(isEnabled bool) float64 {
		rule.Enabled = isEnabled
		check(owner.Call(ctx, "PUT", path, map[string]any{"rule": rule}, nil))
		var report ackReport
		child.writeOrder(sendOrder{Seconds: 0.2, Texts: chatLines}) // the channels ask for the rules
		child.readResult("acked", &report)
		before := server.cpuUsage()
		child.writeOrder(sendOrder{Seconds: 1, Texts: chatLines})
		if child.readResult("acked", &report); report.Refused > 0 {
			fail("the server refused %d messages", report.Refused)
		}
		return server.cpuUsage().since(before).server * 1e6 / float64(report.Acked+senders) // each sender's last one ends late
	}
	otherLoad := watchOtherLoad()
	microsPerSend(true) // warm up
	var with, without float64
	var ratios []float64
	for round := range autoModRounds {
		cost := map[bool]float64{}
		for _, isEnabled := range []bool{round%2 == 0, round%2 != 0} {
			cost[isEnabled] = microsPerSend(isEnabled)
		}
		with, without, ratios = with+cost[true], without+cost[false], append(ratios, cost[true]/cost[false])
	}
	check(owner.Call(ctx, "DELETE", path, nil, nil))
	slices.Sort(ratios)
	s.results.add(result{
		name: "server CPU µs per send, 1,000 blocked words and 10 patterns", value: with / autoModRounds,
		base: without / autoModRounds, baseName: "no rule", goal: ratioAtMost(1.05), otherCPUs: otherLoad.cpus(),
		note: fmt.Sprintf("ratios of single rounds: %.2f to %.2f, median %.3f", ratios[0], ratios[len(ratios)-1], ratios[len(ratios)/2]),
	})
}
