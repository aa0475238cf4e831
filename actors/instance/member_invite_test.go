package instance

import (
	"errors"
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func (w *world) allowMemberInvites(owner protocol.Caller, allowed bool) {
	w.t.Helper()
	if r := w.run(w.s.updateSettings(w.turn(owner), protocol.UpdateInstanceSettings{MemberInvites: &allowed})); r.err != nil {
		w.t.Fatal(r.err)
	}
}

// memberScene is a new server whose member mia may invite to its first community.
type memberScene struct {
	*world
	owner, mia protocol.Caller
	into       protocol.CreateInvite
}

func newMemberScene(t *testing.T) *memberScene {
	t.Helper()
	w := newWorld(t)
	r := w.setUp(protocol.SetupInstance{AdminUsername: "ada", InstanceName: "Rookery", MembersMayInvite: new(true)})
	if r.err != nil {
		t.Fatal(r.err)
	}
	done := r.reply.(*protocol.SetupDone)
	s := &memberScene{world: w, owner: protocol.Caller{UserID: done.AdminUserID, Owner: true}}
	s.into.CommunityIDs = []protocol.CommunityID{*done.DefaultCommunityID}
	s.mia.UserID = w.newUser("mia", w.newInvite(s.owner, s.into).Code).ID
	return s
}

func (s *memberScene) wantRefusal(what, code string, want protocol.Reason) {
	s.t.Helper()
	err := s.register(registration("refused", code)).err
	if e, ok := errors.AsType[*protocol.Error](err); !ok || e.Reason != want {
		s.t.Errorf("%s: got %v, want %s", what, err, want)
	}
}

func TestMemberInvitesFriendWithoutAccount(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newMemberScene(t)
	code := s.newInvite(s.mia, s.into).Code
	if !s.s.settingsForClients().MemberInvites {
		t.Error("member invites are off on a new server")
	}
	s.newUser("first", code)
	s.allowMemberInvites(s.owner, false)
	s.wantRefusal("turned off", code, protocol.ReasonInviteDisabled)
	s.allowMemberInvites(s.owner, true)
	for _, c := range []struct{ name, change, undo string }{
		{"creator banned", `UPDATE app_user SET banned = true WHERE username = 'mia'`, `UPDATE app_user SET banned = false`},
		{"creator pending", `UPDATE membership SET pending = true`, `UPDATE membership SET pending = false`},
	} {
		s.exec(c.change)
		s.wantRefusal(c.name, code, protocol.ReasonInviteDisabled)
		s.exec(c.undo)
	}
	s.newUser("second", code)
	s.exec(`DELETE FROM membership WHERE user_id = $1`, s.mia.UserID)
	s.wantRefusal("creator removed", code, protocol.ReasonInviteDisabled)
}

func TestMemberInvitesAreLimited(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const perMember, perServer, day = 50, 500, 24 * 60 * 60 * 1000
	s := newMemberScene(t)
	code := s.newInvite(s.mia, s.into).Code
	var ben protocol.Caller
	for i := range perMember {
		ben.UserID = s.newUser(fmt.Sprint("friend", i), code).ID
	}
	s.exec(`DELETE FROM instance_invite WHERE code = $1`, code)
	code = s.newInvite(s.mia, s.into).Code
	s.wantRefusal("a new invite of the same member", code, protocol.ReasonInviteLimitReached)

	other := s.newInvite(ben, s.into).Code
	s.exec(`INSERT INTO invite_registration (id, registered_at) SELECT gen_random_uuid(), $1 FROM generate_series(1, $2)`, s.now, perServer-perMember-1)
	s.newUser("last", other)
	s.wantRefusal("all members together", other, protocol.ReasonInviteLimitReached)
	s.newUser("guest", s.newInvite(s.owner, s.into).Code)

	if r := s.run(s.s.updateSettings(s.turn(s.owner), protocol.UpdateInstanceSettings{InvitedPerDay: new(perMember + 1)})); r.err != nil {
		t.Fatal(r.err)
	}
	s.newUser("latecomer", code)
	s.wantRefusal("the raised limit", code, protocol.ReasonInviteLimitReached)
	for want, creator := range map[int]protocol.Caller{perMember + 1: s.mia, 0: s.owner} {
		created := s.newInvite(creator, s.into)
		read, err := s.db.Invite(t.Context(), created.Code)
		if created.AccountsPerDay != want || read.AccountsPerDay != want {
			t.Errorf("an invite shows the limit %d, and later %d, want %d: %v", created.AccountsPerDay, read.AccountsPerDay, want, err)
		}
	}

	s.now += day
	s.newUser("tomorrow", code)
	if n := s.count(`SELECT count(*) FROM invite_registration`); n != 1 {
		t.Errorf("%d rows count registrations, want only that of today", n)
	}
}
