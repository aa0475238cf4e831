package instance

import (
	"encoding/json"
	"math"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// TestCreateInvite creates invites and reads them as clients do.
func TestCreateInvite(t *testing.T) {
	t.Parallel()
	w, owner, first := newWorldAfterSetup(t)
	three, until := 3, w.now+1_000_000
	i := w.newInvite(owner, protocol.CreateInvite{MaxUses: &three, ValidUntil: &until, CommunityIDs: []protocol.CommunityID{first, first}})
	if !regexp.MustCompile(`^[A-Za-z0-9_-]{12}$`).MatchString(i.Code) ||
		*i.CreatedByID != owner.UserID || *i.MaxUses != 3 || *i.ValidUntil != until || i.Uses != 0 || i.Disabled {
		t.Errorf("invite = %+v", i)
	}
	if len(i.DefaultCommunities) != 1 || i.DefaultCommunities[0].CommunityID != first || i.DefaultCommunities[0].InviteID != i.ID {
		t.Errorf("communities = %+v", i.DefaultCommunities)
	}
	body, err := json.Marshal(i)
	if err != nil || strings.Contains(string(body), `"createdBy":`) || !strings.Contains(string(body), `"usages":[]`) {
		t.Errorf("body = %s, %v", body, err)
	}

	t.Run("repeated request", func(t *testing.T) {
		again := w.run(w.s.createInvite(w.turn(owner), protocol.CreateInvite{ID: i.ID, CommunityIDs: []protocol.CommunityID{first}}))
		if again.err != nil || !reflect.DeepEqual(*again.reply.(*protocol.Invite), i) {
			t.Errorf("first %+v, then %+v", i, again)
		}
	})
	t.Run("public", func(t *testing.T) {
		w.newUser("mia", i.Code)
		p, err := w.db.InvitePublic(t.Context(), i.Code)
		if err != nil || p.Uses != 1 || len(p.Usages) != 0 || (*p.CreatedBy).Username != "ada" || len(p.DefaultCommunities) != 1 {
			t.Errorf("public = %+v, %v", p, err)
		}
		if to := p.DefaultCommunities[0].Community; to == nil || to.Name == "" || to.MemberCount != 2 {
			t.Errorf("community of the invite = %+v", to)
		}
		_, err = w.db.InvitePublic(t.Context(), strings.ToLower(i.Code)+"x")
		wantError(t, err, protocol.NotFound(protocol.ReasonInviteNotFound, "Invite not found"))
	})
	t.Run("list", func(t *testing.T) {
		mia := w.count(`SELECT count(*) FROM app_user WHERE username = 'mia'`)
		list, err := w.db.Invites(t.Context(), owner.UserID, protocol.ListInvites{})
		if err != nil || len(list) != 2 || list[0].ID != i.ID || len(list[0].Usages) != mia || len(list[1].Usages) != 0 {
			t.Errorf("list = %+v, %v", list, err)
		}
		all, err := w.db.Invites(t.Context(), protocol.UserID{}, protocol.ListInvites{})
		if err != nil || len(all) != 2 {
			t.Errorf("all = %+v, %v", all, err)
		}
		w.exec(`INSERT INTO instance_invite (id, code, created_at)
			SELECT gen_random_uuid(), 'later' || n, '2100-01-01' FROM generate_series(0, 1000) AS n`)
		first, err := w.db.Invites(t.Context(), protocol.UserID{}, protocol.ListInvites{})
		if err != nil || len(first) != protocol.MaxInvitePage {
			t.Fatalf("the first page has %d invites: %v", len(first), err)
		}
		last := protocol.MemberCursor{JoinedAt: first[999].CreatedAt, ID: protocol.AnyID(first[999].ID)}
		if rest, err := w.db.Invites(t.Context(), protocol.UserID{}, protocol.ListInvites{ContinuationToken: last.String()}); len(rest) != 3 {
			t.Errorf("the second page has %d invites: %v", len(rest), err)
		}
		w.exec(`DELETE FROM instance_invite WHERE created_at = '2100-01-01'`)
		none, err := w.db.Invites(t.Context(), protocol.NewID[protocol.UserID](), protocol.ListInvites{})
		if err != nil || none == nil || len(none) != 0 {
			t.Errorf("none = %+v, %v", none, err)
		}
		w.exec(`UPDATE instance_invite SET created_by = NULL`)
		all, err = w.db.Invites(t.Context(), protocol.UserID{}, protocol.ListInvites{})
		if err != nil || len(all) != 2 {
			t.Fatalf("all = %+v, %v", all, err)
		}
		if body, err := json.Marshal(all[0]); err != nil || !strings.Contains(string(body), `"createdBy":null`) {
			t.Errorf("body = %s, %v", body, err)
		}
	})
	t.Run("too many uses", func(t *testing.T) {
		many := math.MaxInt32 + 1
		r := w.run(w.s.createInvite(w.turn(owner), protocol.CreateInvite{MaxUses: &many}))
		wantError(t, r.err, &protocol.Error{Code: protocol.CodeInvalid, Message: "maxUses must not be greater than 2147483647"})
	})
	t.Run("past", func(t *testing.T) {
		past := w.now
		r := w.run(w.s.createInvite(w.turn(owner), protocol.CreateInvite{ValidUntil: &past}))
		wantError(t, r.err, &protocol.Error{Code: protocol.CodeInvalid, Message: "validUntil must be in the future"})
	})
	t.Run("into a community", func(t *testing.T) {
		code := w.newInvite(owner, protocol.CreateInvite{CommunityIDs: []protocol.CommunityID{first}}).Code
		member, stranger := w.newUser("nia", code), w.newUser("eve", w.newInvite(owner, protocol.CreateInvite{}).Code)
		into := protocol.CreateInvite{CommunityIDs: []protocol.CommunityID{first}}
		nowhere := protocol.CreateInvite{CommunityIDs: []protocol.CommunityID{first, protocol.NewID[protocol.CommunityID]()}}
		for name, row := range map[string]struct {
			by   protocol.Caller
			req  protocol.CreateInvite
			want *protocol.Error
		}{
			"member":    {protocol.Caller{UserID: member.ID}, into, nil},
			"no member": {protocol.Caller{UserID: stranger.ID}, into, protocol.ErrForbidden},
			"an owner":  {protocol.Caller{UserID: stranger.ID, Owner: true}, into, nil},
			"nowhere":   {owner, nowhere, protocol.NotFound(protocol.ReasonCommunityNotFound, "Community not found")},
			"instance":  {protocol.Caller{UserID: stranger.ID}, protocol.CreateInvite{}, nil},
		} {
			t.Run(name, func(t *testing.T) {
				row.req.ID = protocol.NewID[protocol.InviteID]()
				r := w.run(w.s.createInvite(w.turn(row.by), row.req))
				if row.want != nil {
					wantError(t, r.err, row.want)
				} else if r.err != nil {
					t.Error(r.err)
				}
			})
		}
	})
}

// TestDeleteInvite deletes invites, which only their creator and instance owners may.
func TestDeleteInvite(t *testing.T) {
	t.Parallel()
	w, owner, _ := newWorldAfterSetup(t)
	code := w.newInvite(owner, protocol.CreateInvite{}).Code
	mia := protocol.Caller{UserID: w.newUser("mia", code).ID}
	remove := func(by protocol.Caller, code string) result {
		return w.run(w.s.deleteInvite(w.turn(by), protocol.DeleteInvite{Code: code}))
	}
	hers, another := w.newInvite(mia, protocol.CreateInvite{}).Code, w.newInvite(mia, protocol.CreateInvite{}).Code
	wantError(t, remove(owner, "nothing").err, protocol.NotFound(protocol.ReasonInviteNotFound, "Invite not found"))
	wantError(t, remove(mia, code).err, protocol.Forbidden(protocol.ReasonInviteNotOwned, "Unauthorized to delete this invite"))
	for by, code := range map[*protocol.Caller]string{&mia: hers, &owner: another} {
		if r := remove(*by, code); r.err != nil {
			t.Error(r.err)
		}
		if _, err := w.db.Invite(t.Context(), code); err == nil {
			t.Error("the deleted invite still exists")
		}
	}
	i, err := w.db.Invite(t.Context(), code)
	if err != nil || len(i.Usages) != 1 || i.Usages[0].UserID != mia.UserID {
		t.Errorf("invite = %+v, %v", i, err)
	}
	w.exec(`UPDATE instance_invite SET created_by = NULL WHERE code = $1`, code)
	wantError(t, remove(mia, code).err, protocol.Forbidden(protocol.ReasonInviteNotOwned, "Unauthorized to delete this invite"))
	if r := remove(owner, code); r.err != nil || !w.s.rows.HasInvites {
		t.Errorf("result = %+v", r)
	}
	if n := w.count(`SELECT count(*) FROM instance_invite_usage`); n != 0 {
		t.Errorf("%d uses of deleted invites remain", n)
	}
}

// TestManyUses reads an invite that was used 120 times. The answer has the last 100 uses.
func TestManyUses(t *testing.T) {
	t.Parallel()
	w, owner, _ := newWorldAfterSetup(t)
	i := w.newInvite(owner, protocol.CreateInvite{})
	w.exec(`INSERT INTO app_user (id, username, password_hash) SELECT gen_random_uuid(), 'u' || n, 'x' FROM generate_series(1, 120) AS n`)
	w.exec(`INSERT INTO instance_invite_usage (id, invite_id, user_id, used_at)
		SELECT gen_random_uuid(), $1, id, '2026-01-01'::timestamptz + substr(username, 2)::int * interval '1 hour' FROM app_user WHERE username LIKE 'u%'`, i.ID)
	list, err := w.db.Invites(t.Context(), owner.UserID, protocol.ListInvites{})
	if err != nil || len(list) != 2 {
		t.Fatalf("list = %+v, %v", list, err)
	}
	one, err := w.db.Invite(t.Context(), i.Code)
	if err != nil {
		t.Fatal(err)
	}
	for _, usages := range [][]protocol.InviteUsage{list[0].Usages, one.Usages} {
		if n := len(usages); n != 100 || usages[0].UsedAt >= usages[n-1].UsedAt || usages[n-1].UsedAt.String() != "2026-01-06T00:00:00.000Z" {
			t.Errorf("%d uses, want the last 100", n)
		}
	}
}

// TestInviteOfCommunityAdmin follows the invite of a user who may invite others to a community, but not to the instance.
// Without member invites, as after an upgrade, new users can register with it only while registration is open. It stops
// working when the creator loses the right.
func TestInviteOfCommunityAdmin(t *testing.T) {
	t.Parallel()
	w, owner, first := newWorldAfterSetup(t)
	w.allowMemberInvites(owner, false)
	toInstance := w.newInvite(owner, protocol.CreateInvite{}).Code
	mia := w.newUser("mia", w.newInvite(owner, protocol.CreateInvite{CommunityIDs: []protocol.CommunityID{first}}).Code)
	accept := func(name, code string) error {
		t.Helper()
		communities, err := w.db.AcceptInvite(t.Context(), code, w.newUser(name, toInstance).ID, w.now)
		if err == nil && (len(communities) != 1 || communities[0].ID != first) {
			t.Errorf("%s: the invite leads to %+v, want one community", name, communities)
		}
		return err
	}
	unknown := protocol.NotFound(protocol.ReasonInviteNotFound, "No invite found for the provided code.")
	code := w.newInvite(protocol.Caller{UserID: mia.ID}, protocol.CreateInvite{CommunityIDs: []protocol.CommunityID{first}}).Code
	wantPublic := func(disabled, allowsRegistration bool) {
		t.Helper()
		i, err := w.db.InvitePublic(t.Context(), code)
		if err != nil || i.Disabled != disabled || i.AllowsRegistration == nil || *i.AllowsRegistration != allowsRegistration {
			t.Errorf("public = %+v, %v; want disabled %v, allows registration %v", i, err, disabled, allowsRegistration)
		}
	}

	wantPublic(true, false)
	wantError(t, accept("ben", code), unknown)
	w.exec(`INSERT INTO role_assignment (id, user_id, community_id, role_id)
		SELECT gen_random_uuid(), $1, $2, id FROM role WHERE community_id = $2 AND name = 'Community Admin'`, mia.ID, first)
	wantPublic(false, false)
	if err := accept("carol", code); err != nil {
		t.Error(err)
	}
	wantError(t, w.register(registration("new", code)).err, unknown)

	open := "OPEN"
	if r := w.run(w.s.updateSettings(w.turn(owner), protocol.UpdateInstanceSettings{RegistrationMode: &open})); r.err != nil {
		t.Fatal(r.err)
	}
	wantPublic(false, true)
	if n := w.count(`SELECT count(*) FROM membership WHERE user_id = $1 AND community_id = $2`, w.newUser("new", code).ID, first); n != 1 {
		t.Error("the new user is not a member of the community")
	}

	w.exec(`DELETE FROM role_assignment WHERE user_id = $1 AND role_id IN (SELECT id FROM role WHERE name = 'Community Admin')`, mia.ID)
	wantPublic(true, true)
	wantError(t, accept("dan", code), unknown)
	wantError(t, w.register(registration("late", code)).err, unknown)
}
