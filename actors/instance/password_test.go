package instance

import (
	"crypto/sha256"
	"reflect"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// TestResetPassword uses reset links. A link works once, until it expires, and only while its creator could
// still change the account.
func TestResetPassword(t *testing.T) {
	t.Parallel()
	w, owner, _ := newWorldAfterSetup(t)
	code := w.newInvite(owner, protocol.CreateInvite{}).Code
	mia, manager := w.newUser("mia", code), w.newUser("max", code)
	if r := w.assign(owner, w.defaultRole("User Manager").ID, manager.ID); r.err != nil {
		t.Fatal(r.err)
	}
	bad := protocol.BadRequest(protocol.ReasonResetLinkInvalid, "Invalid or expired reset link")
	link := func(token string, byOwner bool, life protocol.Instant) [32]byte {
		t.Helper()
		hash, by := sha256.Sum256([]byte(token)), manager.ID
		if byOwner {
			by = owner.UserID
		}
		err := w.db.StoreReset(t.Context(), persistence.NewReset{
			User: mia.ID, By: by, ByOwner: byOwner, TokenHash: hash, At: w.now, Expires: w.now + life,
		})
		if err != nil {
			t.Fatal(err)
		}
		return hash
	}
	reset := func(token [32]byte) turn.Outcome {
		t.Helper()
		return w.mustCommit(w.s.resetPassword(w.turn(protocol.Caller{Address: "10.1.2.3"}), protocol.ResetPassword{TokenHash: token, Hash: "new"}))
	}
	first := link("first", false, 1e6)
	second := link("second", false, 1e6)
	wantError(t, w.run(reset(first), nil).err, bad) // the second link has replaced it

	w.exec(`UPDATE app_user SET role = 'OWNER' WHERE id = $1`, mia.ID)
	wantError(t, w.run(reset(second), nil).err, bad) // the account is an owner by now, and its creator is not
	w.exec(`UPDATE app_user SET role = 'USER' WHERE id = $1`, mia.ID)
	if r := w.assign(owner, w.defaultRole("Invite Manager").ID, mia.ID); r.err != nil {
		t.Fatal(r.err)
	}
	wantError(t, w.run(reset(second), nil).err, bad) // the account has more rights by now than the creator
	if r := w.unassign(owner, w.defaultRole("Invite Manager").ID, mia.ID); r.err != nil {
		t.Fatal(r.err)
	}
	if r := w.unassign(owner, w.defaultRole("User Manager").ID, manager.ID); r.err != nil {
		t.Fatal(r.err)
	}
	wantError(t, w.run(reset(second), nil).err, bad) // the creator has lost his role
	if r := w.assign(owner, w.defaultRole("User Manager").ID, manager.ID); r.err != nil {
		t.Fatal(r.err)
	}
	if r := w.run(reset(second), nil); r.err != nil {
		t.Error(r.err)
	}
	expired := link("expired", true, 0)
	wantError(t, w.run(reset(expired), nil).err, bad)

	good := link("good", true, 1e6)
	w.exec(`UPDATE app_user SET role = CASE id WHEN $1 THEN 'OWNER' ELSE 'USER' END`, mia.ID)
	wantError(t, w.run(reset(good), nil).err, bad) // the creator was an owner and is none any more
	w.exec(`UPDATE app_user SET role = CASE id WHEN $1 THEN 'OWNER' ELSE 'USER' END`, owner.UserID)
	outs := make([]turn.Outcome, 10)
	for i := range outs {
		outs[i] = reset(good)
	}
	if got := tally(race(t, outs)); got[""] != 1 || got[bad.Message] != 9 {
		t.Errorf("ten uses of one link: %v", got)
	}
	if row, err := w.db.LoginByUsername(t.Context(), "mia"); err != nil || row.Hash != "new" {
		t.Errorf("account = %+v, %v", row, err)
	}
	if known, err := w.db.IsKnownNetwork(t.Context(), mia.ID, "10.1.2.3"); err != nil || !known {
		t.Errorf("the network address of the reset is known: %v, %v", known, err)
	}

	r := w.run(reset(link("again", true, 1e6)), nil)
	if r.err != nil || len(r.asks) != 2 || !reflect.DeepEqual(r.asks[0].Msg, &protocol.EndSessions{Reason: protocol.EndPasswordReset}) ||
		len(r.invalidated) != 1 || r.invalidated[0] != mia.ID {
		t.Errorf("closed sockets and dropped accounts: %+v", r)
	}
}
