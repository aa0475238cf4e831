package instance

import (
	"fmt"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errName   = protocol.Conflict(protocol.ReasonUsernameTaken, "A user with this username already exists.")
	errEmail  = protocol.Conflict(protocol.ReasonEmailTaken, "A user with this email already exists.")
	errInvite = protocol.NotFound(protocol.ReasonInviteNotFound, "No invite found for the provided code.")
	errClosed = protocol.Forbidden(protocol.ReasonRegistrationClosed, "Registration is closed")
)

// TestRegister registers users with and without invites, in all registration modes.
func TestRegister(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, owner, first := newWorldAfterSetup(t)
	barn := protocol.NewID[protocol.CommunityID]()
	w.exec(`INSERT INTO community (id, name) VALUES ($1, 'Barn')`, barn) // it has no role Member, so registration creates it
	w.exec(`INSERT INTO channel (id, name, community_id) VALUES (gen_random_uuid(), 'general', $1)`, barn)
	w.exec(`UPDATE instance_settings SET default_storage_quota_bytes = 1000`)
	w.activate()
	code := w.newInvite(owner, protocol.CreateInvite{CommunityIDs: []protocol.CommunityID{first, barn, first}}).Code

	email := "Mia@Example.org"
	req := registration("Mia", code)
	req.Email = &email
	r := w.register(req)
	if r.err != nil {
		t.Fatal(r.err)
	}
	u := r.reply.(*protocol.PublicUser)
	if u.ID != req.ID || u.Username != "mia" || *u.DisplayName != "mia" || u.Role != protocol.RoleUser {
		t.Errorf("reply = %+v", u)
	}
	var notified []string
	for _, a := range r.asks {
		notified = append(notified, a.ID)
		if m := a.Msg.(*protocol.ReloadMember); a.Kind != protocol.KindCommunity || m.User != u.ID {
			t.Errorf("ask = %+v %+v", a, m)
		}
	}
	want := []string{first.String(), barn.String()}
	slices.Sort(notified)
	slices.Sort(want)
	if !slices.Equal(notified, want) {
		t.Errorf("notified communities %v, want %v", notified, want)
	}
	for _, c := range []protocol.CommunityID{first, barn} {
		m, err := w.db.Member(t.Context(), c, u.ID)
		if err != nil || m.Membership == nil || len(m.Roles) != 1 || m.Roles[0].Name != "Member" || len(m.Roles[0].Actions) != 21 {
			t.Errorf("member = %+v, %v", m, err)
		}
	}
	if n := w.count(`SELECT storage_quota_bytes FROM app_user WHERE id = $1`, u.ID); n != 1000 {
		t.Errorf("quota = %d", n)
	}
	login, err := w.db.LoginByUsername(t.Context(), "mia")
	if err != nil || login.ID != u.ID || login.Hash != req.Hash || login.Role != protocol.RoleUser {
		t.Errorf("login = %+v, %v", login, err)
	}

	t.Run("repeated request", func(t *testing.T) {
		again := w.register(req)
		if again.err != nil || *again.reply.(*protocol.PublicUser).DisplayName != "mia" || len(again.asks) != 2 {
			t.Errorf("second answer = %+v", again)
		}
	})
	t.Run("errors", func(t *testing.T) {
		one := 1
		expired := w.newInvite(owner, protocol.CreateInvite{}).Code
		w.exec(`UPDATE instance_invite SET valid_until = $2 WHERE code = $1`, expired, w.now-1)
		used := w.newInvite(owner, protocol.CreateInvite{MaxUses: &one}).Code
		w.newUser("uma", used)
		twice := registration("other", code)
		twice.Email = &email
		for name, row := range map[string]struct {
			req  protocol.RegisterUser
			want *protocol.Error
		}{
			"name taken":                        {registration("MIA", code), errName},
			"invite is checked before the name": {registration("mia", "nothing"), errInvite},
			"email taken":                       {twice, errEmail},
			"unknown invite":                    {registration("a1", "nothing"), errInvite},
			"no invite":                         {registration("a2", ""), errInvite},
			"expired":                           {registration("a3", expired), errInvite},
			"used up":                           {registration("a4", used), errInvite},
		} {
			t.Run(name, func(t *testing.T) { wantError(t, w.register(row.req).err, row.want) })
		}
		if n := w.count(`SELECT uses FROM instance_invite WHERE code = $1`, code); n != 1 {
			t.Errorf("refused registrations used the invite: %d uses, want 1", n)
		}
		empty := registration("blank", code)
		empty.Email = new(string)
		for range 2 {
			if r := w.register(empty); r.err != nil {
				t.Error(r.err)
			}
			empty.ID, empty.Username = protocol.NewID[protocol.UserID](), "blank2"
		}
	})
	t.Run("general is private", func(t *testing.T) {
		w.exec(`UPDATE channel SET is_private = true WHERE community_id = $1`, barn)
		r := w.register(registration("ned", code))
		if r.err != nil {
			t.Fatal(r.err)
		}
		if n := w.count(`SELECT count(*) FROM channel_membership WHERE user_id = $1`, r.reply.(*protocol.PublicUser).ID); n != 0 {
			t.Errorf("the user is in %d channels", n)
		}
	})
	t.Run("modes", func(t *testing.T) {
		w.exec(`UPDATE instance_settings SET registration_mode = 'OPEN'`)
		w.activate()
		w.newUser("open", "")
		wantError(t, w.register(registration("open2", "nothing")).err, errInvite)
		if r := w.register(registration("open3", code)); r.err != nil || len(r.asks) != 2 {
			t.Errorf("result = %+v", r)
		}
		w.exec(`UPDATE instance_settings SET registration_mode = 'CLOSED'`)
		w.activate()
		wantError(t, w.register(registration("closed", code)).err, errClosed)
		wantError(t, w.register(registration("mia", code)).err, errClosed)
	})
}

// TestFirstUserRace registers 20 users at once. Only the first becomes an owner.
func TestFirstUserRace(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newWorld(t)
	w.exec(`UPDATE instance_settings SET registration_mode = 'OPEN'`)
	w.exec(`INSERT INTO instance_invite (id, code) SELECT gen_random_uuid(), 'user' || n FROM generate_series(0, 19) AS n`)
	w.activate()
	if r := w.register(registration("uninvited", "")); r.err == nil {
		t.Error("a visitor has become the owner without an invite")
	}
	outs := make([]turn.Outcome, 20)
	for i := range outs {
		name := fmt.Sprintf("user%d", i)
		outs[i] = w.mustCommit(w.s.registerUser(w.turn(protocol.Caller{}), registration(name, name)))
	}
	if got := tally(race(t, outs)); got[""]+got[errInvite.Message] != 20 { // these invites end when there is an owner
		t.Errorf("results = %v", got)
	}
	if n := w.count(`SELECT count(*) FROM app_user WHERE role = 'OWNER' AND verified`); n != 1 {
		t.Errorf("%d owners, want 1", n)
	}
}

// TestInviteWithoutRight uses invites whose creator has lost rights. An invite admits people only while its
// creator may create invites, and only to communities of which he is a member.
func TestInviteWithoutRight(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, owner, first := newWorldAfterSetup(t)
	into := protocol.CreateInvite{CommunityIDs: []protocol.CommunityID{first}}
	manager := w.defaultRole("Invite Manager")
	n := 0
	// leads reports whether a user who registers with the code becomes a member of first.
	leads := func(code string) bool {
		t.Helper()
		n++
		u := w.newUser(fmt.Sprintf("guest%d", n), code)
		m, err := w.db.Member(t.Context(), first, u.ID)
		if err != nil {
			t.Fatal(err)
		}
		if in := m.Membership != nil; in != (len(m.Roles) == 1) {
			t.Errorf("member = %+v", m)
		}
		return m.Membership != nil
	}
	for _, row := range []struct {
		name   string
		loses  string // SQL that takes a right from the creator
		admits bool   // the invite still works
		into   bool   // and it leads into the community
	}{
		{"has all rights", `SELECT $1::uuid`, true, true},
		{"kicked", `DELETE FROM membership WHERE user_id = $1`, true, false},
		{"lost his role", `DELETE FROM role_assignment WHERE user_id = $1 AND community_id IS NULL`, false, false},
		{"banned from the instance", `UPDATE app_user SET banned = true WHERE id = $1`, false, false},
		{"account deleted", `DELETE FROM app_user WHERE id = $1`, false, false},
		{"became an owner", `WITH gone AS (DELETE FROM membership WHERE user_id = $1) UPDATE app_user SET role = 'OWNER' WHERE id = $1`, true, true},
		{"banned owner", `UPDATE app_user SET role = 'OWNER', banned = true WHERE id = $1`, false, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			n++
			creator := w.newUser(fmt.Sprintf("creator%d", n), w.newInvite(owner, into).Code)
			if r := w.assign(owner, manager.ID, creator.ID); r.err != nil {
				t.Fatal(r.err)
			}
			code := w.newInvite(protocol.Caller{UserID: creator.ID}, into).Code
			w.exec(row.loses, creator.ID)
			if i, err := w.db.InvitePublic(t.Context(), code); err != nil || i.Disabled == row.admits {
				t.Errorf("the invite is shown as disabled: %v, %v", i.Disabled, err)
			}
			if !row.admits {
				wantError(t, w.register(registration("refused", code)).err, errInvite)
			} else if got := leads(code); got != row.into {
				t.Errorf("the invite leads to the community: %v, want %v", got, row.into)
			}
		})
	}
	var welcome string
	if err := w.db.Pool().QueryRow(t.Context(), `SELECT code FROM instance_invite WHERE code LIKE 'welcome-%'`).Scan(&welcome); err != nil {
		t.Fatal(err)
	}
	if !leads(welcome) {
		t.Error("the first invite leads nowhere")
	}
}

// TestInviteBeforeUsers registers the first user with an invite that an operator has inserted. It has no
// creator. Later users cannot use it.
func TestInviteBeforeUsers(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newWorld(t)
	w.exec(`INSERT INTO instance_invite (id, code) VALUES (gen_random_uuid(), 'first')`)
	w.activate()
	if u := w.newUser("ada", "first"); u.Role != protocol.RoleOwner {
		t.Errorf("user = %+v", u)
	}
	wantError(t, w.register(registration("eve", "first")).err, errInvite)
}

// TestRegisterRace registers users at the same time, with an invite for five and with one name.
func TestRegisterRace(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, owner, _ := newWorldAfterSetup(t)
	five := 5
	code := w.newInvite(owner, protocol.CreateInvite{MaxUses: &five}).Code
	var same, uses []turn.Outcome
	for i := range 20 {
		uses = append(uses, w.mustCommit(w.s.registerUser(w.turn(protocol.Caller{}), registration(fmt.Sprintf("user%d", i), code))))
	}
	if got := tally(race(t, uses)); got[""] != 5 || got[errInvite.Message] != 15 {
		t.Errorf("uses of an invite for 5: %v", got)
	}
	i, err := w.db.InvitePublic(t.Context(), code)
	if err != nil || i.Uses != 5 || !i.Disabled {
		t.Errorf("invite = %+v, %v", i, err)
	}
	code = w.newInvite(owner, protocol.CreateInvite{}).Code
	for range 20 {
		same = append(same, w.mustCommit(w.s.registerUser(w.turn(protocol.Caller{}), registration("twin", code))))
	}
	if got := tally(race(t, same)); got[""] != 1 || got[errName.Message] != 19 {
		t.Errorf("one name 20 times: %v", got)
	}
}

// mustCommit returns an outcome. It ends the test if the outcome has no Task.
func (w *world) mustCommit(out turn.Outcome, err error) turn.Outcome {
	w.t.Helper()
	if err != nil || out.Task == nil {
		w.t.Fatalf("outcome = %+v, %v", out, err)
	}
	return out
}
