package rules

import "github.com/rookery-chat/rookery/protocol"

// ManagingActions are the actions that Discord decides for each channel, and other communities for all channels at once.
var ManagingActions = []protocol.Action{
	protocol.ActionUpdateChannel, protocol.ActionDeleteChannel, protocol.ActionManageChannelPermissions, protocol.ActionMoveParticipant,
}

var managing = protocol.NewActionSet(ManagingActions...)

// IsConfined reports whether a member has ManagingActions as on Discord: only in the channels that they see, and only
// where no override denies them. Those who can add members are exempt, so that someone can undo every override. Of
// Discord's permissions, only Administrator gives that.
func (m Member) IsConfined() bool {
	return m.FromDiscord && !m.granted().Has(protocol.ActionCreateMember)
}

// limitManaging corrects what overrides have said about ManagingActions. They can undo a denial, but grant none.
func (d *decision) limitManaging(m Member) {
	if !m.IsConfined() {
		d.actions, d.denied = d.actions.Union(managing), d.denied.Without(managing)
	}
	d.actions = d.actions.Without(managing.Without(m.RoleActions))
}
