package importer

import (
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// audience decides what the holders of imported roles can do in a channel.
type audience struct {
	everyone  protocol.RoleID
	actions   map[protocol.RoleID]protocol.ActionSet
	overrides *rules.Overrides
}

func (o *outline) audience() audience {
	a := audience{everyone: o.everyone(), actions: map[protocol.RoleID]protocol.ActionSet{}}
	for _, r := range o.list.Roles {
		a.actions[r.ID] = protocol.ParseActionSet(r.Actions)
	}
	return a
}

func (a audience) actionsOf(user protocol.UserID, roles ...protocol.RoleID) protocol.ActionSet {
	m := rules.Member{User: user, Joined: true, Roles: append(slices.Clip(roles), a.everyone)}
	for _, role := range m.Roles {
		m.RoleActions = m.RoleActions.Union(a.actions[role])
	}
	return rules.ChannelActions(m, rules.Channel{Overrides: a.overrides})
}

// exceeds reports whether any member could read in a, but not in other. In a voice channel, that also needs joining.
func (a audience) exceeds(other audience, voice bool) bool {
	return a.exceedsIn(other, protocol.ActionReadChannel, protocol.ActionReadMessage) ||
		voice && a.exceedsIn(other, protocol.ActionJoinChannel, protocol.ActionJoinChannel)
}

// exceedsIn reports whether roles and the overrides that name an action could grant a member something in a, but not in
// other. Two roles suffice to show that: one that allows it in a, and one that denies it in other.
func (a audience) exceedsIn(other audience, named, granted protocol.Action) bool {
	users, hiding, views := []protocol.UserID{{}}, []protocol.RoleID{a.everyone}, other.overrides.ListAbout(named)
	own := a.overrides.ListAbout(named)
	a.overrides, other.overrides = rules.NewOverrides(own), rules.NewOverrides(views)
	for _, o := range slices.Concat(own, views) {
		allowed, denied := effectOn(o, own)
		switch allow, deny := effectOn(o, views); {
		case o.UserID != nil && (allow != allowed || deny != denied):
			users = append(users, *o.UserID)
		case o.RoleID != nil && !deny.IsEmpty():
			hiding = append(hiding, *o.RoleID)
		}
	}
	for opening := range a.actions {
		for _, second := range hiding {
			if slices.ContainsFunc(users, func(user protocol.UserID) bool {
				return a.actionsOf(user, opening, second).Without(other.actionsOf(user, opening, second)).Has(granted)
			}) {
				return true
			}
		}
	}
	return false
}

// isLocked reports whether at most a quarter of the ordinary members can write in any text channel. Without a list of
// members, each role counts as one.
func (o *outline) isLocked() bool {
	var holders [][]protocol.RoleID
	for _, m := range o.members {
		roles := make([]protocol.RoleID, len(m.Roles))
		for i, key := range m.Roles {
			roles[i] = o.ids.Role(key)
		}
		holders = append(holders, roles)
	}
	if len(o.members) <= 1 {
		for _, r := range o.list.Roles {
			holders = append(holders, []protocol.RoleID{r.ID})
		}
	}
	a := o.audience()
	holders = slices.DeleteFunc(holders, func(roles []protocol.RoleID) bool {
		return rules.Moderates(a.actionsOf(protocol.UserID{}, roles...))
	})
	ordinary := len(holders)
	for _, c := range o.channels {
		a.overrides = rules.NewOverrides(c.Details.Overrides)
		holders = slices.DeleteFunc(holders, func(roles []protocol.RoleID) bool {
			return !c.Voice && !c.Private && a.actionsOf(protocol.UserID{}, roles...).Has(protocol.ActionCreateMessage)
		})
	}
	return ordinary > 0 && 4*len(holders) >= 3*ordinary
}
