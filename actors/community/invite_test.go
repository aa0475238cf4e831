package community

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// Members with the permission create and delete their own invites to this community.
func TestCommunityInvites(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia := w.newMember(admin, "mia")
	for _, op := range []*protocol.Operation{&protocol.CommunityInviteCreate.Operation, &protocol.CommunityInviteList.Operation, &protocol.CommunityInviteDelete.Operation} {
		if !w.s.authorize(w.turn(admin), op).Allowed || w.s.authorize(w.turn(mia), op).Allowed {
			t.Errorf("%s: want the admin allowed and the member denied", op.Name)
		}
	}
	uses, until := 3, w.now+1000
	req := protocol.CreateCommunityInvite{ID: protocol.NewID[protocol.InviteID](), MaxUses: &uses, ValidUntil: &until}
	r := w.mustSucceed(w.run(w.s.createInvite(w.turn(admin), req)))
	i := r.reply.(*protocol.Invite)
	if len(i.DefaultCommunities) != 1 || i.DefaultCommunities[0].CommunityID != w.s.id || *i.MaxUses != 3 || *i.ValidUntil != until || i.Disabled {
		t.Errorf("invite = %+v", i)
	}
	if list, err := w.db.Invites(t.Context(), admin.UserID, protocol.ListInvites{}); err != nil || len(list) != 1 || list[0].Code != i.Code || list[0].Disabled {
		t.Errorf("list = %+v, %v", list, err)
	}
	past := w.now
	wantError(t, w.run(w.s.createInvite(w.turn(admin), protocol.CreateCommunityInvite{ValidUntil: &past})).err,
		&protocol.Error{Code: protocol.CodeInvalid, Message: "validUntil must be in the future"})

	remove := func(by protocol.Caller, code string) error {
		t.Helper()
		return w.run(w.s.deleteInvite(w.turn(by), protocol.DeleteCommunityInvite{Code: code})).err
	}
	w.exec(`INSERT INTO instance_invite (id, code, created_by) VALUES (gen_random_uuid(), 'elsewhere', $1)`, admin.UserID)
	wantError(t, remove(admin, "elsewhere"), protocol.NotFound(protocol.ReasonInviteNotFound, "Invite not found"))
	wantError(t, remove(mia, i.Code), protocol.Forbidden(protocol.ReasonInviteNotOwned, "Unauthorized to delete this invite"))
	if err := remove(admin, i.Code); err != nil {
		t.Error(err)
	}
	wantError(t, remove(admin, i.Code), protocol.NotFound(protocol.ReasonInviteNotFound, "Invite not found"))
}

func TestManagerSeesAllInvites(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia, olga := w.newMember(admin, "mia"), w.newInstanceOwner("olga")
	w.exec(`UPDATE app_user SET role = 'OWNER' WHERE id = $1`, olga.UserID)
	w.exec(`INSERT INTO community (id, name) VALUES (gen_random_uuid(), 'other')`)
	for i, invite := range []struct {
		code string
		by   protocol.Caller
	}{{"own", admin}, {"members", mia}, {"shared", mia}, {"server", olga}} {
		id := protocol.InviteID{byte(i + 1)}
		w.exec(`INSERT INTO instance_invite (id, code, created_by, created_at) VALUES ($1, $2, $3, $4)`, id, invite.code, invite.by.UserID, w.now)
		w.exec(`INSERT INTO instance_invite_default_community (id, invite_id, community_id)
			SELECT gen_random_uuid(), $1, id FROM community WHERE id = $2 OR $3`, id, w.s.id, invite.code == "shared")
	}
	expect := func(viewer protocol.Caller, search, status, want string) {
		t.Helper()
		var codes []string
		req := protocol.ListAllInvites{CommunityID: w.s.id, Search: search, Status: status, Limit: 3}
		for more := true; more; more = req.ContinuationToken != "" {
			page, err := w.db.AllInvites(t.Context(), viewer, req, w.now)
			if err != nil {
				t.Fatal(err)
			}
			for _, i := range page.Invites {
				codes = append(codes, i.Code)
			}
			req.ContinuationToken = page.ContinuationToken
		}
		if got := strings.Join(codes, " "); got != want {
			t.Errorf("search %q, status %q: got %q, want %q", search, status, got, want)
		}
	}
	expect(admin, "", "", "ser… sha… members own")
	expect(olga, "", "", "server shared members own")
	expect(admin, "", "usable", "ser… own") // mia can't invite
	expect(admin, "MIA", "", "sha… members")
	expect(admin, "sha", "", "sha…")
	expect(admin, "shar", "", "")

	for _, id := range []protocol.InviteID{{2}, {3}} {
		w.mustSucceed(w.run(w.s.revokeInvite(w.turn(admin), protocol.RevokeInvite{InviteID: id})))
	}
	expect(admin, "", "", "ser… own")
	if left, err := w.db.Invites(t.Context(), mia.UserID, protocol.ListInvites{}); err != nil || len(left) != 1 || len(left[0].DefaultCommunities) != 1 {
		t.Errorf("want only the shared invite with its other community, got %+v, %v", left, err)
	}
}
