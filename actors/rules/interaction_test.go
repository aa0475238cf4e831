package rules

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestMayUseCommand(t *testing.T) {
	type definition = protocol.CommandDefinition
	channel, group := protocol.InChannel(protocol.ChannelID{1}), protocol.InGroup(protocol.GroupID{1})
	kick, none := protocol.NewActionSet(protocol.ActionKickUser), protocol.ActionSet{}
	nsfw := definition{Discord: &protocol.DiscordCommandFields{NSFW: true}}
	for name, c := range map[string]struct {
		command       definition
		in            protocol.Place
		actions       protocol.ActionSet
		isAdmin, want bool
	}{
		"for everybody":                {definition{}, channel, none, false, true},
		"with the permission":          {definition{Needs: kick}, channel, kick, false, true},
		"without it":                   {definition{Needs: kick}, channel, none, false, false},
		"without it, as an admin":      {definition{Needs: kick}, channel, none, true, true},
		"for admins, as a moderator":   {definition{AdminsOnly: true}, channel, protocol.EveryAction(), false, false},
		"for DMs, in a channel":        {definition{OnlyInDMs: true}, channel, none, true, false},
		"a DM has no permissions":      {definition{Needs: kick}, group, none, false, true},
		"for communities, but in a DM": {definition{NotInDMs: true}, group, none, true, false},
		"age-restricted":               {nsfw, channel, kick, false, false},
		"age-restricted, as an admin":  {nsfw, channel, none, true, true},
		"age-restricted, in a DM":      {nsfw, group, none, false, false},
	} {
		if got := MayUseCommand(&c.command, c.in, c.actions, c.isAdmin); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestMayAnswerWith(t *testing.T) {
	for _, c := range []struct {
		interaction string
		hasMessage  bool
		want        string
	}{
		{protocol.InteractionCommand, false, "MESSAGE THINKING MODAL"},
		{protocol.InteractionAutocomplete, false, "CHOICES"},
		{protocol.InteractionComponent, true, "MESSAGE THINKING UPDATE DEFERRED_UPDATE MODAL"},
		{protocol.InteractionModal, true, "MESSAGE THINKING UPDATE DEFERRED_UPDATE"},
		{protocol.InteractionModal, false, "MESSAGE THINKING"},
	} {
		var allowed []string
		for answer := range strings.FieldsSeq("MESSAGE THINKING UPDATE DEFERRED_UPDATE CHOICES MODAL") {
			if MayAnswerWith(answer, c.interaction, c.hasMessage) {
				allowed = append(allowed, answer)
			}
		}
		if got := strings.Join(allowed, " "); got != c.want {
			t.Errorf("%s, with a message %v: %s, want %s", c.interaction, c.hasMessage, got, c.want)
		}
	}
}
