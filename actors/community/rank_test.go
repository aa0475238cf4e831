package community

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// standings is what a moderator's changes must respect.
type standings struct {
	superiors  map[protocol.ChannelID][2]protocol.ActionSet // of the admin and the elder
	reads      map[protocol.ChannelID]bool                  // the moderator does
	closed     map[protocol.ChannelID]bool                  // a newcomer can't get in
	sanctioned bool                                         // the peer is banned or timed out
}

func (r ranks) standings(peer protocol.Caller) standings {
	v := standings{
		map[protocol.ChannelID][2]protocol.ActionSet{}, map[protocol.ChannelID]bool{}, map[protocol.ChannelID]bool{},
		r.count(`SELECT count(*) FROM community_ban WHERE user_id = $1 AND active`, peer.UserID) > 0 || r.s.timeouts[peer.UserID] > r.now,
	}
	overridable := protocol.NewActionSet(protocol.OverridableActions...)
	for _, c := range r.s.channels {
		actionsOf := func(user protocol.Caller) protocol.ActionSet {
			return overridable.Without(overridable.Without(r.s.channelActions(user, c)))
		}
		v.superiors[c.ID], v.reads[c.ID] = [2]protocol.ActionSet{actionsOf(r.admin), actionsOf(r.elder)}, r.reads(r.mod, c.ID)
		newcomer := rules.ChannelActions(r.s.holderOf(protocol.Role{}), r.s.channelFor(c, futureMember))
		v.closed[c.ID] = r.s.isHidden(c) && !newcomer.Has(protocol.ActionReadChannel)
	}
	return v
}

// Whatever a moderator changes about overrides, privacy, roles and sanctions: no superior loses anything in a channel, the moderator
// gains no channel, none that the admin has hidden opens to everyone, and no sanction of a peer ends. The admin can undo any result.
func TestRandomChangesRespectRank(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, random, refusals := newWorld(t), rand.New(rand.NewPCG(7, 8)), map[*protocol.Error]int{}
	for round := range testenv.Size(5, 20) {
		r := newRanks(w)
		peer, hiddenByAdmin := r.newMember(r.admin, fmt.Sprint("peer", round)), map[protocol.ChannelID]bool{}
		r.give(peer, r.roleNamed("Moderator").ID)
		for step := range 120 {
			by, before := []protocol.Caller{r.admin, r.mod, r.mod}[random.IntN(3)], r.standings(peer)
			changesRoles, result := r.changeRandomly(random, by, peer)
			refusal, _ := errors.AsType[*protocol.Error](result.err)
			after := r.standings(peer)
			for id, isClosed := range after.closed {
				if by == r.admin {
					hiddenByAdmin[id] = isClosed && (hiddenByAdmin[id] || !before.closed[id])
				}
			}
			if by == r.admin {
				continue
			}
			refusals[refusal]++
			if fault := before.faultOf(after, hiddenByAdmin, changesRoles); fault != "" || refusal != nil &&
				fmt.Sprint(before) != fmt.Sprint(after) {
				t.Fatalf("round %d, step %d: %s; refusal %v", round, step, fault, refusal)
			}
		}
		for _, r.channel = range r.s.channelIDs() {
			r.mustSucceed(r.setPrivate(r.admin, public))
			r.mustSucceed(r.setOverrides(r.admin, r.channel))
			if !r.reads(r.admin, r.channel) {
				t.Fatalf("round %d: a channel stays hidden from the admin", round)
			}
		}
	}
	for _, result := range []*protocol.Error{nil, errHidesFromSuperior, errOpensHidden, errHiddenBySuperior, errHiddenFromEditor} {
		if refusals[result] == 0 {
			t.Errorf("no change has the result %v", result)
		}
	}
}

// faultOf returns what a moderator's change has done wrong. Editing a lower role can take its permissions from superiors too.
func (before standings) faultOf(after standings, hiddenByAdmin map[protocol.ChannelID]bool, changesRoles bool) string {
	for id, superiors := range before.superiors {
		for i, had := range superiors {
			lost := had.Without(after.superiors[id][i])
			if had.Has(protocol.ActionReadChannel) && (lost.Has(protocol.ActionReadChannel) || !changesRoles && !lost.IsEmpty()) {
				return fmt.Sprint("a superior has lost ", lost.Names())
			}
		}
		switch {
		case !before.reads[id] && after.reads[id]:
			return "the moderator has gained a channel"
		case hiddenByAdmin[id] && !after.closed[id]:
			return "the admin's channel is open"
		}
	}
	if before.sanctioned != after.sanctioned {
		return "the peer's sanction has changed"
	}
	return ""
}

// changeRandomly tries a change that leaves everyone's rank in relation to the moderator as it is.
func (r ranks) changeRandomly(random *rand.Rand, by, peer protocol.Caller) (changesRoles bool, _ result) {
	r.channel = r.s.channels[random.IntN(len(r.s.channels))].ID
	user := []protocol.Caller{r.admin, r.elder, r.mod, r.mod, r.mia}[random.IntN(5)]
	isHigh := func(role protocol.Role) bool { return !r.s.roster.order.IsAbove(r.s.standing(r.mod.UserID), role) }
	lower := slices.DeleteFunc(slices.Clone(r.s.roles), isHigh)
	role, coin := lower[random.IntN(len(lower))].ID, func() bool { return random.IntN(2) == 0 }
	overrides := []protocol.Override{{TargetType: protocol.TargetEveryone}, {TargetType: protocol.TargetMember, UserID: &user.UserID}}
	for _, role := range lower {
		overrides = append(overrides, protocol.Override{TargetType: protocol.TargetRole, RoleID: &role.ID})
	}
	for i := range overrides {
		for _, action := range []string{"READ_CHANNEL", "CREATE_MESSAGE", "JOIN_CHANNEL"} {
			switch random.IntN(5) {
			case 0:
				overrides[i].Allow = append(overrides[i].Allow, action)
			case 1:
				overrides[i].Deny = append(overrides[i].Deny, action)
			}
		}
	}
	ofAccess := []func() result{
		func() result { return r.setOverrides(by, r.channel, overrides...) },
		func() result {
			return r.put(by, protocol.SetOverrides{Overrides: &overrides, IsPrivate: new(coin()), IncludesView: coin()})
		},
		func() result {
			return r.run(r.s.mergeOverrides(r.turn(by),
				protocol.ChangeOverrides{ID: r.channel, Overrides: overrides, IncludesView: coin()}))
		},
		func() result { return r.put(by, protocol.SetOverrides{Preset: "NORMAL", IncludesView: coin()}) },
		func() result { return r.setOfCategory(by, overrides...) },
		func() result {
			return r.run(r.s.syncOverrides(r.turn(by), protocol.SyncOverrides{ID: r.channel, IncludesView: coin()}))
		},
		func() result { return r.moveAndSync(by) },
		func() result { return r.setPrivate(by, coin()) },
		func() result { return r.addToChannel(by, user) },
		func() result { return r.addToChannel(by, r.mod) },
		func() result { return r.removeFromChannel(by, user) },
		func() result { return r.timeout(by, peer, 1_000_000) },
		func() result { return r.endTimeout(by, peer) },
		func() result { return r.ban(by, peer, nil) },
		func() result {
			unbanned := r.unban(by, peer)
			if unbanned.err == nil && by == r.admin {
				r.mustSucceed(r.add(by, peer))
				r.give(peer, r.roleNamed("Moderator").ID)
			}
			return unbanned
		},
	}
	ofRoles := []func() result{
		func() result { return r.assign(by, user, role) },
		func() result { return r.unassign(by, user, role) },
		func() result { return r.setRolesWith(by, user, role) },
		func() result {
			return r.updateRole(by, role, "", []string{"READ_COMMUNITY", "READ_CHANNEL", "READ_MESSAGE"}[:1+random.IntN(3)]...)
		},
		func() result { return r.createRole(by, fmt.Sprint("role ", random.Int())) },
		func() result { return r.forceDelete(by, role) },
		func() result { return r.run(r.s.resetRoles(r.turn(by), protocol.ResetRoles{})) },
	}
	i := random.IntN(len(ofAccess) + len(ofRoles))
	return i >= len(ofAccess), slices.Concat(ofAccess, ofRoles)[i]()
}
