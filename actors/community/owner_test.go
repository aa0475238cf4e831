package community

import (
	"testing"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// newOwnedWorld returns a community with its owner and a second admin.
func newOwnedWorld(t *testing.T) (w *world, owner, admin protocol.Caller) {
	t.Helper()
	w = newWorld(t)
	owner = w.newUser("olga")
	w.mustSucceed(w.run(w.s.createCommunity(w.turn(owner), protocol.CreateCommunity{Name: "Nest", Owned: new(true)})))
	admin = w.newMember(owner, "ada")
	w.mustSucceed(w.assign(owner, admin, w.roleNamed("Community Admin").ID))
	return w, owner, admin
}

func (w *world) setOwner(by, target protocol.Caller) result {
	w.t.Helper()
	return w.run(w.s.setOwner(w.turn(by), protocol.SetCommunityOwner{UserID: target.UserID}))
}

func TestOwnerStays(t *testing.T) {
	t.Parallel()
	w, owner, admin := newOwnedWorld(t)
	role := w.roleNamed("Community Admin").ID
	dropRoles := func(by protocol.Caller) result {
		return w.run(w.s.replaceMemberRoles(w.turn(by), protocol.SetMemberRoles{UserID: owner.UserID}))
	}
	bot := admin
	bot.Bot = true
	for name, c := range map[string]struct {
		got  result
		want *protocol.Error
	}{
		"demoted":           {w.unassign(admin, owner, role), errRolesOfHigherMember},
		"demoted by a bot":  {w.unassign(bot, owner, role), errOwnerLeaves},
		"roles replaced":    {dropRoles(admin), errRolesOfHigherMember},
		"replaced by a bot": {dropRoles(bot), errOwnerLeaves},
		"role weakened":     {w.updateRole(admin, role, "", "UPDATE_ROLE"), errOwnerOnly},
		"kicked":            {w.kick(admin, owner), errKickRank},
		"banned":            {w.ban(admin, owner, nil), errBanRank},
		"timed out":         {w.timeout(admin, owner, 60), errTimeoutRank},
		"ownership taken":   {w.setOwner(admin, admin), protocol.ErrForbidden},
		"steps down":        {w.unassign(owner, owner, role), errOwnerLeaves},
		"leaves":            {w.run(w.s.leaveCommunity(w.turn(owner), protocol.LeaveCommunity{})), errOwnerLeaves},
	} {
		t.Run(name, func(t *testing.T) { wantError(t, c.got.err, c.want) })
	}
	w.mustSucceed(w.kick(owner, admin))
}

func TestTransferOwnership(t *testing.T) {
	t.Parallel()
	w, owner, admin := newOwnedWorld(t)
	role, mia, root := w.roleNamed("Community Admin").ID, w.newMember(owner, "mia"), w.newInstanceOwner("root")
	wantError(t, w.setOwner(owner, root).err, errNoMembership)
	w.exec(`UPDATE app_user SET banned = true WHERE id = $1`, mia.UserID)
	wantError(t, w.setOwner(owner, mia).err, persistence.ErrCannotOwnCommunity)
	w.exec(`UPDATE app_user SET banned = false`)

	w.mustSucceed(w.setOwner(owner, mia))
	wantError(t, w.setOwner(owner, owner).err, protocol.ErrForbidden)
	w.mustSucceed(w.unassign(mia, owner, role))

	for _, end := range []func() result{
		func() result { return w.unassign(root, admin, role) },
		func() result { return w.kick(root, admin) },
	} {
		w.mustSucceed(w.setOwner(root, admin))
		if w.mustSucceed(end()); w.s.row.OwnerID != nil {
			t.Error("the ownership outlasts the role")
		}
	}
}
