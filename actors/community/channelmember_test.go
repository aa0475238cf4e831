package community

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestChannelMembers(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	general, secret := w.s.channels[0], w.newChannel(admin, "secret", protocol.ChannelText, private)
	mia, mod, eve := w.newMember(admin, "mia"), w.newMember(admin, "mod"), w.newUser("eve")
	w.promote(mod, "Moderator")
	lease := w.newInstanceOwner("olga")
	unknownUser := protocol.Caller{UserID: protocol.NewID[protocol.UserID]()}
	unknown := newChannelID()
	add := func(by protocol.Caller, c protocol.ChannelID, target protocol.Caller) result {
		return w.run(w.s.addChannelMember(w.turn(by), protocol.AddChannelMember{UserID: target.UserID, ChannelID: c}))
	}
	remove := func(by protocol.Caller, c protocol.ChannelID, target protocol.Caller) result {
		return w.run(w.s.removeChannelMember(w.turn(by), protocol.RemoveChannelMember{UserID: target.UserID, ChannelID: c}))
	}
	leave := func(c protocol.ChannelID, target protocol.Caller) result {
		return w.run(w.s.leaveChannel(w.turn(target), protocol.LeaveChannel{ChannelID: c}))
	}

	for _, c := range []struct {
		name       string
		by, target protocol.Caller
		channel    protocol.ChannelID
		want       *protocol.Error
	}{
		{"unknown channel, owner", lease, mia, unknown, errNoChannel},
		{"unknown channel", admin, mia, unknown, protocol.ErrForbidden},
		{"caller is not in the channel", mod, mia, secret.ID, protocol.ErrForbidden},
		{"public", admin, mia, general.ID, errAddToPublic},
		{"unknown user", admin, unknownUser, secret.ID, errNoUser},
		{"not in the community", admin, eve, secret.ID, errAddNonMember},
		{"already a member", admin, admin, secret.ID, errAlreadyChannelMember},
	} {
		t.Run(c.name, func(t *testing.T) { wantError(t, add(c.by, c.channel, c.target).err, c.want) })
	}

	if a := w.askAccess(secret.ID, mia); !a.Actions.IsEmpty() {
		t.Fatal("already a member")
	}
	w.connect(mia)
	r := add(admin, secret.ID, mia)
	if r.err != nil || !slices.Equal(r.trace, []string{"channelCreated", "AccessChanged"}) || !w.isInTopic(mia, secret.ID) {
		t.Fatalf("result = %+v", r)
	}
	if m := r.reply.(*protocol.ChannelMembership); m.UserID != mia.UserID || m.ChannelID != secret.ID || *m.AddedBy != admin.UserID {
		t.Errorf("reply = %+v", m)
	}
	if a := w.askAccess(secret.ID, mia); a.Actions.IsEmpty() {
		t.Error("has no access")
	}

	t.Run("removed", func(t *testing.T) {
		wantError(t, remove(admin, general.ID, mia).err, errRemoveFromPublic)
		wantError(t, remove(admin, secret.ID, mod).err, errNoChannelMember)
		wantError(t, remove(lease, unknown, mia).err, errNoChannel)
		r := remove(admin, secret.ID, mia)
		if r.err != nil || !slices.Equal(r.trace, []string{"channelDeleted", "AccessChanged"}) || w.isInTopic(mia, secret.ID) {
			t.Fatalf("result = %+v", r)
		}
		if a := w.askAccess(secret.ID, mia); !a.Actions.IsEmpty() {
			t.Error("still has access")
		}
	})
	t.Run("leaves", func(t *testing.T) {
		wantError(t, leave(unknown, mia).err, errNoChannel)
		wantError(t, leave(general.ID, mia).err, errRemoveFromPublic)
		wantError(t, leave(secret.ID, mia).err, errNoChannelMember)
		wantError(t, leave(general.ID, eve).err, errNoChannelMember)
		w.mustSucceed(add(admin, secret.ID, mod))
		if r := leave(secret.ID, mod); r.err != nil {
			t.Error(r.err)
		}
	})
	t.Run("read", func(t *testing.T) {
		read := func(by protocol.Caller, c protocol.ChannelID) error {
			return errorOf(w.s.listChannelMembers(w.turn(by), protocol.ListChannelMembers{ChannelID: c}))
		}
		wantError(t, read(admin, general.ID), errListPublic)
		wantError(t, read(mia, secret.ID), protocol.ErrForbidden)
		if err := read(admin, secret.ID); err != nil {
			t.Error(err)
		}
		wantError(t, errorOf(w.s.getChannelMember(w.turn(admin), protocol.GetChannelMember{ChannelID: general.ID})), errGetPublic)
	})
}

// The event about the loss of a channel has its ID, which a member who couldn't see it must not learn.
func TestLeavingAHiddenChannelIsNotAnnounced(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	secret, mia := w.newChannel(admin, "secret", protocol.ChannelText, private).ID, w.newMember(admin, "mia")
	w.mustSucceed(w.run(w.s.addChannelMember(w.turn(admin), protocol.AddChannelMember{UserID: mia.UserID, ChannelID: secret})))
	w.mustSucceed(w.setOverrides(admin, secret, protocol.Override{TargetType: "MEMBER", UserID: &mia.UserID, Deny: view}))
	if w.isListed(secret, mia) {
		t.Fatal("the override doesn't hide the channel")
	}
	r := w.mustSucceed(w.run(w.s.removeChannelMember(w.turn(admin), protocol.RemoveChannelMember{UserID: mia.UserID, ChannelID: secret})))
	if !slices.Equal(r.trace, []string{"AccessChanged"}) {
		t.Errorf("the removal has sent %v", r.trace)
	}
}
