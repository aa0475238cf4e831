package community

import (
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
	if list, err := w.db.Invites(t.Context(), admin.UserID); err != nil || len(list) != 1 || list[0].Code != i.Code || list[0].Disabled {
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
