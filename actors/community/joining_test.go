package community

import (
	"errors"
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func reasonOf(err error) protocol.Reason {
	if e, ok := errors.AsType[*protocol.Error](err); ok {
		return e.Reason
	} else if err != nil {
		return protocol.ReasonInternal
	}
	return ""
}

func (w *world) setRules(by protocol.Caller, text string) result {
	w.t.Helper()
	return w.mustSucceed(w.run(w.s.updateJoining(w.turn(by), protocol.UpdateJoining{Rules: protocol.To(text)})))
}

func (w *world) announceIn(by protocol.Caller, c protocol.Channel) result {
	return w.run(w.s.updateJoining(w.turn(by), protocol.UpdateJoining{JoinChannelID: protocol.To(c.ID)}))
}

func (w *world) accept(member protocol.Caller) result {
	w.t.Helper()
	return w.mustSucceed(w.run(w.s.acceptRules(w.turn(member), protocol.AcceptRules{})))
}

func (w *world) mayWrite(member protocol.Caller) bool {
	return w.s.channelActions(member, w.s.channels[0]).Has(protocol.ActionCreateMessage)
}

func announcements(r result) (n int) {
	for _, m := range r.messages {
		if _, is := m.Msg.(*protocol.AnnounceJoin); is {
			n++
		}
	}
	return n
}

func TestRulesScreening(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	earlier := w.newMember(admin, "earlier")
	w.setRules(admin, "Be kind")
	mia, ben, tom := w.newMember(admin, "mia"), w.newMember(admin, "ben"), w.newMember(admin, "tom")
	if !w.mayWrite(admin) || !w.mayWrite(earlier) || w.mayWrite(mia) {
		t.Error("want only the new member unable to write")
	}

	adminRole, _ := w.s.defaultRole(protocol.RoleCommunityAdmin)
	w.exec(`INSERT INTO role_assignment (id, user_id, community_id, role_id) VALUES (gen_random_uuid(), $1, $2, $3)`, mia.UserID, w.s.id, adminRole.ID)
	w.mustSucceed(w.reloadMember(mia))
	for _, op := range []*protocol.Operation{
		&protocol.CommunityInviteCreate.Operation, &protocol.NicknameSetOwn.Operation, &protocol.MemberAdd.Operation,
		&protocol.JoiningApprove.Operation, &protocol.JoiningUpdate.Operation,
	} {
		if v := w.s.authorize(w.turn(mia), op); v.Allowed || v.Err == nil || v.Err.Reason != protocol.ReasonRulesNotAccepted {
			t.Errorf("%s by a pending admin: %+v", op.Name, v)
		}
	}

	if r := w.accept(mia); !hasEvent(r, "memberApproved") || !w.mayWrite(mia) || w.mayWrite(ben) {
		t.Errorf("after accepting: events %v, want only mia able to write", r.trace)
	}
	w.mustSucceed(w.run(w.s.approveMember(w.turn(admin), protocol.ApproveMember{UserID: ben.UserID})))
	w.setRules(admin, "Be very kind")
	if !w.mayWrite(ben) || w.mayWrite(tom) {
		t.Error("changed rules must not change who is pending")
	}
	if r := w.setRules(admin, ""); !hasEvent(r, "memberApproved") || !w.mayWrite(tom) {
		t.Errorf("without rules: events %v, tom may write: %v", r.trace, w.mayWrite(tom))
	}
	w.setRules(admin, "Be kind again")
	if !w.mayWrite(tom) {
		t.Error("a released member is pending again")
	}
}

// Registrations insert memberships without asking the community.
func TestEveryWayOfJoiningIsScreened(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	w.setRules(admin, "Be kind")
	mia, owner, imported := w.newUser("mia"), w.newInstanceOwner("olga"), w.newUser("imported")
	w.exec(`UPDATE app_user SET role = 'OWNER' WHERE id = $1`, owner.UserID)
	w.exec(`UPDATE app_user SET placeholder = true, password_hash = '', email = NULL WHERE id = $1`, imported.UserID)
	for _, user := range []protocol.Caller{mia, owner, imported} {
		w.exec(`INSERT INTO membership (id, user_id, community_id) VALUES (gen_random_uuid(), $1, $2)`, user.UserID, w.s.id)
		w.mustSucceed(w.reloadMember(user))
	}
	if len(w.s.pending) != 1 || !w.s.pending[mia.UserID] {
		t.Errorf("pending = %v, want only mia", w.s.pending)
	}
}

func TestJoinsAreAnnounced(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	want := func(what string, r result, n int) {
		t.Helper()
		if got := announcements(w.mustSucceed(r)); got != n {
			t.Errorf("%s: %d announcements, want %d", what, got, n)
		}
	}
	want("without a channel", w.add(admin, w.newUser("first")), 0)
	wantError(t, w.announceIn(admin, w.newChannel(admin, "voice", protocol.ChannelVoice, false)).err, errNoJoinChannel)
	staff := w.newChannel(admin, "staff", protocol.ChannelText, true)
	w.mustSucceed(w.announceIn(admin, staff))

	mia := w.newUser("mia")
	want("a new member", w.add(admin, mia), 1)
	if w.s.joiningFor(mia).JoinChannelID != nil || w.s.joiningFor(admin).JoinChannelID == nil {
		t.Error("want the private channel named only to the admin")
	}
	want("a reload, as after an import", w.reloadMember(admin), 0)
	w.mustSucceed(w.run(w.s.leaveCommunity(w.turn(mia), protocol.LeaveCommunity{})))
	want("rejoining at once", w.add(admin, mia), 0)

	w.setRules(admin, "Be kind")
	ben := w.newUser("ben")
	want("a pending member", w.add(admin, ben), 0)
	want("accepting", w.accept(ben), 1)
	want("accepting again", w.accept(ben), 0)

	announced := len(w.s.announced)
	for range 2 * maxAnnouncements {
		announced += len(w.s.announceJoin(protocol.NewRandomID[protocol.UserID](), w.now))
	}
	later := w.s.announceJoin(mia.UserID, w.now+milliseconds(announcementWindow))
	if announced != maxAnnouncements || len(later) != 1 {
		t.Errorf("a wave has %d announcements, and a later join %d", announced, len(later))
	}
}

func TestMembersHaveFewOpenInvites(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia := w.newMember(admin, "mia")
	for i, c := range []struct {
		by      protocol.Caller
		refusal protocol.Reason
	}{{mia, protocol.ReasonTooManyInvites}, {admin, ""}} {
		w.exec(`WITH i AS (INSERT INTO instance_invite (id, code, created_by)
				SELECT gen_random_uuid(), $3::text || n, $1 FROM generate_series(1, 99) AS n RETURNING id)
			INSERT INTO instance_invite_default_community (id, invite_id, community_id) SELECT id, id, $2 FROM i`, c.by.UserID, w.s.id, fmt.Sprint(i, "-"))
		create := func() result {
			return w.run(w.s.createInvite(w.turn(c.by), protocol.CreateCommunityInvite{ID: protocol.NewID[protocol.InviteID]()}))
		}
		w.mustSucceed(create())
		if got := reasonOf(create().err); got != c.refusal {
			t.Errorf("invite 101: refusal %q, want %q", got, c.refusal)
		}
	}
}
