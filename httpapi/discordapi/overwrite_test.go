package discordapi

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func TestLockKeepsImportedDenials(t *testing.T) {
	const lock = discord.SendMessages | discord.MoveMembers
	stored := protocol.Override{TargetType: protocol.TargetEveryone, Deny: []string{"DELETE_CHANNEL"}}
	denied := withBits([]protocol.Override{stored}, stored, discord.Overwrite{Deny: lock}, lock).Deny
	if slices.Sort(denied); !slices.Equal(denied, []string{"CREATE_MESSAGE", "DELETE_CHANNEL"}) {
		t.Errorf("the override denies %v", denied)
	}
}
