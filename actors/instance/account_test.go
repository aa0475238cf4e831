package instance

import (
	"reflect"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// TestBan bans an account and ends the ban.
func TestBan(t *testing.T) {
	t.Parallel()
	w, owner, _ := newWorldAfterSetup(t)
	mia := w.newUser("mia", w.newInvite(owner, protocol.CreateInvite{}).Code)
	w.exec(`INSERT INTO refresh_token (id, user_id, family_id, token_hash, expires_at)
		VALUES (gen_random_uuid(), $1, gen_random_uuid(), sha256('x'), now() + interval '1 day')`, mia.ID)
	ban := func(by protocol.Caller, who protocol.UserID, on bool) result {
		t.Helper()
		return w.run(w.s.banUser(w.turn(by), protocol.SetUserBan{ID: who, Banned: on}))
	}

	r := ban(owner, mia.ID, true)
	if r.err != nil {
		t.Fatal(r.err)
	}
	u := r.reply.(*protocol.AdminUser)
	if !u.Banned || u.BannedAt == nil || *u.BannedByID != owner.UserID || u.Username != "mia" || u.StorageQuotaBytes == 0 || u.CreatedAt == 0 {
		t.Errorf("reply = %+v", u)
	}
	if len(r.asks) != 2 || r.asks[0].ID != mia.ID.String() || !reflect.DeepEqual(r.asks[0].Msg, &protocol.EndSessions{Reason: protocol.EndAccountBanned}) {
		t.Errorf("asks = %+v", r.asks)
	}
	if len(r.invalidated) != 1 || r.invalidated[0] != mia.ID || len(r.timers) != 1 {
		t.Errorf("accounts or timers: %+v", r)
	}
	later := r.timers[0].Msg.(*closeReconnectedSockets)
	if again := w.run(w.s.closeReconnectedSockets(w.turn(protocol.Caller{}), later)); len(again.messages) != 1 || again.messages[0].ID != mia.ID.String() {
		t.Errorf("messages = %+v", again.messages)
	}
	if n := w.count(`SELECT count(*) FROM refresh_token`); n != 0 {
		t.Errorf("a banned account has %d logins", n)
	}
	if s, err := w.db.AccountState(t.Context(), mia.ID, w.now); err != nil || !s.Banned {
		t.Errorf("account = %+v, %v", s, err)
	}

	w.now += 1000
	if again := ban(owner, mia.ID, true).reply.(*protocol.AdminUser); *again.BannedAt != *u.BannedAt {
		t.Errorf("second ban = %+v", again)
	}

	r = ban(owner, mia.ID, false)
	if u := r.reply.(*protocol.AdminUser); u.Banned || u.BannedAt != nil || u.BannedByID != nil || len(r.asks) != 0 || len(r.invalidated) != 1 {
		t.Errorf("unban = %+v", r)
	}

	w.exec(`UPDATE app_user SET role = 'OWNER' WHERE id = $1`, mia.ID)
	wantError(t, ban(owner, mia.ID, true).err, protocol.Forbidden(protocol.ReasonTargetIsOwner, "Cannot ban an instance owner"))
	wantError(t, ban(owner, owner.UserID, true).err, protocol.Forbidden(protocol.ReasonTargetIsSelf, "Cannot ban yourself"))
	wantError(t, ban(owner, owner.UserID, false).err, protocol.Forbidden(protocol.ReasonTargetIsSelf, "Cannot ban yourself"))
	wantError(t, ban(owner, protocol.NewID[protocol.UserID](), true).err, protocol.NotFound(protocol.ReasonUserNotFound, "User not found"))
}

// TestAccountState reads an account as the auth caches do: with the actions of all its roles, and with revoked tokens
// that have not expired.
func TestAccountState(t *testing.T) {
	t.Parallel()
	w, owner, _ := newWorldAfterSetup(t)
	mia := w.newUser("mia", w.newInvite(owner, protocol.CreateInvite{}).Code)
	for _, name := range []string{"User Manager", "Invite Manager"} {
		w.exec(`INSERT INTO role_assignment (id, user_id, role_id) SELECT gen_random_uuid(), $1, id FROM role WHERE name = $2 AND community_id IS NULL`, mia.ID, name)
	}
	live, expired := protocol.NewID[protocol.AnyID](), protocol.NewID[protocol.AnyID]()
	w.exec(`INSERT INTO revoked_token (id, user_id, expires_at) VALUES ($1, $2, $3)`, live, mia.ID, w.now+1000)
	w.exec(`INSERT INTO revoked_token (id, user_id, expires_at) VALUES ($1, $2, $3)`, expired, mia.ID, w.now-1)
	s, err := w.db.AccountState(t.Context(), mia.ID, w.now)
	if err != nil || s.Actions.Len() != 10 || !s.Actions.Has(protocol.ActionBanUser) || len(s.Revoked) != 1 || s.Revoked[0] != live || s.Username != "mia" {
		t.Errorf("account = %+v, %v", s, err)
	}
	_, err = w.db.AccountState(t.Context(), protocol.NewID[protocol.UserID](), w.now)
	wantError(t, err, protocol.NotFound(protocol.ReasonUserNotFound, "User not found"))
}

// TestRole makes users owners and ordinary users. The last owner must stay one.
func TestRole(t *testing.T) {
	t.Parallel()
	w, owner, _ := newWorldAfterSetup(t)
	code := w.newInvite(owner, protocol.CreateInvite{}).Code
	mia, uma := w.newUser("mia", code), w.newUser("uma", code)
	set := func(by protocol.UserID, who protocol.UserID, role string) result {
		t.Helper()
		return w.run(w.s.setUserRole(w.turn(protocol.Caller{UserID: by}), protocol.SetUserRole{ID: who, Role: role}))
	}
	last := protocol.Forbidden(protocol.ReasonLastOwner, "Cannot demote the last owner. Promote another user first.")

	wantError(t, set(owner.UserID, protocol.NewID[protocol.UserID](), protocol.RoleOwner).err, protocol.NotFound(protocol.ReasonUserNotFound, "User not found"))
	wantError(t, set(owner.UserID, owner.UserID, protocol.RoleUser).err, last)
	wantError(t, set(mia.ID, mia.ID, protocol.RoleOwner).err, protocol.ErrForbidden)
	wantError(t, set(mia.ID, owner.UserID, protocol.RoleUser).err, protocol.ErrForbidden)
	if r := set(mia.ID, uma.ID, protocol.RoleUser); r.err != nil {
		t.Errorf("setting the role that the user has: %v", r.err)
	}
	r := set(owner.UserID, mia.ID, protocol.RoleOwner)
	if r.err != nil || r.reply.(*protocol.AdminUser).Role != protocol.RoleOwner || len(r.invalidated) != 1 || r.invalidated[0] != mia.ID {
		t.Fatalf("result = %+v", r)
	}
	if len(r.asks) != 1 || r.asks[0].ID != mia.ID.String() {
		t.Errorf("asks = %+v", r.asks)
	}
	w.exec(`UPDATE app_user SET banned = true WHERE id = $1`, mia.ID)
	wantError(t, set(owner.UserID, owner.UserID, protocol.RoleUser).err, last)
	w.exec(`UPDATE app_user SET banned = false WHERE id = $1`, mia.ID)

	outs := []turn.Outcome{
		w.mustCommit(w.s.setUserRole(w.turn(owner), protocol.SetUserRole{ID: mia.ID, Role: protocol.RoleUser})),
		w.mustCommit(w.s.setUserRole(w.turn(protocol.Caller{UserID: mia.ID}), protocol.SetUserRole{ID: owner.UserID, Role: protocol.RoleUser})),
	}
	if got := tally(race(t, outs)); got[""] != 1 {
		t.Errorf("two owners demote each other at the same time: %v", got)
	}
	if n := w.count(`SELECT count(*) FROM app_user WHERE role = 'OWNER'`); n != 1 {
		t.Errorf("%d owners remain, want 1", n)
	}
}

// The actor of a banned user may be on a node that is cut off, while the sockets are on another.
func TestLockOutWithoutUserActor(t *testing.T) {
	t.Parallel()
	user, bot := protocol.NewID[protocol.UserID](), protocol.NewID[protocol.UserID]()
	asking := lockOut(user, []protocol.UserID{bot}, &protocol.EndSessions{}, protocol.EndAccountBanned, &protocol.Success{})
	if len(asking.Timers) != 1 || asking.Timers[0].After != 0 || asking.Timers[0].Msg.(*protocol.AccountChanged).User != user {
		t.Errorf("tokens stay valid until the answers arrive: %+v", asking.Timers)
	}
	out, err := asking.OnAnswers(turn.Turn{}, []turn.Answer{{Err: protocol.ErrUnavailable}, {Err: protocol.ErrUnavailable}})
	if err != nil || !out.Unconfirmed || len(out.CloseSockets) != 2 || out.CloseSockets[0].User != bot || out.CloseSockets[1].User != user {
		t.Errorf("closes %+v, %v", out.CloseSockets, err)
	}
}
