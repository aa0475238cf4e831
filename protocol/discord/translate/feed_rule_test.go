package translate

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func TestEveryEventHasARule(t *testing.T) {
	for name := range protocol.EventPayloads() {
		if rule := eventRules[name]; (rule.translate == nil) == (rule.whyNot == "") {
			t.Errorf("eventRules must say what %s becomes for Discord's bots, or why nothing", name)
		}
	}
}

func TestRulesAndIntentsNameTheSameEvents(t *testing.T) {
	sent := []string{discord.EventReady, discord.EventResumed, discord.EventMembersChunk} // they answer the bot
	for _, rule := range eventRules {
		sent = append(sent, rule.becomes...)
	}
	slices.Sort(sent)
	if sent = slices.Compact(sent); !slices.Equal(sent, discord.EventNames()) {
		t.Errorf("the rules send\n%v\nbut package discord lists\n%v", sent, discord.EventNames())
	}
}
