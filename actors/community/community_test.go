package community

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestCreateCommunity(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	admin := w.newUser("ada")
	about := "for birds"
	req := protocol.CreateCommunity{Name: "Nest", Description: &about}
	r := w.mustSucceed(w.run(w.s.createCommunity(w.turn(admin), req)))
	c := r.reply.(*protocol.Community)
	if c.ID != w.s.id || c.Name != "Nest" || *c.Description != about || c.Avatar != nil {
		t.Errorf("reply = %+v", c)
	}
	if len(w.s.channels) != 1 || w.s.channels[0].Name != "general" || w.s.channels[0].Position != 0 {
		t.Errorf("channels = %+v", w.s.channels)
	}
	joined := r.asks[0].Msg.(*protocol.MemberJoined)
	if joined.Community != c.ID || !slices.Equal(joined.Channels, []protocol.ChannelID{w.s.channels[0].ID}) {
		t.Errorf("message to the creator = %+v", joined)
	}
	var names []string
	for _, role := range w.s.roles {
		names = append(names, role.Name)
	}
	if !slices.Equal(names, []string{"Community Admin", "Moderator", "Member"}) {
		t.Errorf("roles = %v", names)
	}
	if n := w.s.roster.actions(admin.UserID).Len(); n != 62 {
		t.Errorf("the creator has %d actions, want the 62 of Community Admin", n)
	}

	t.Run("repeated request", func(t *testing.T) {
		again := w.run(w.s.createCommunity(w.turn(admin), req))
		if again.err != nil || *again.reply.(*protocol.Community) != *c {
			t.Errorf("reply = %+v, %v", again.reply, again.err)
		}
	})
	t.Run("by another", func(t *testing.T) {
		wantError(t, w.run(w.s.createCommunity(w.turn(w.newUser("eve")), req)).err, protocol.ErrForbidden)
	})
	t.Run("name taken", func(t *testing.T) {
		w.activate(protocol.NewID[protocol.CommunityID]())
		wantError(t, w.run(w.s.createCommunity(w.turn(admin), req)).err, protocol.Conflict(protocol.ReasonCommunityNameTaken, "Duplicate community name"))
	})
	t.Run("files", func(t *testing.T) {
		own, foreign := w.newFile(admin, "COMMUNITY_AVATAR"), w.newFile(w.newUser("mallory"), "COMMUNITY_AVATAR")
		for name, file := range map[string]string{"not an id": "x", "unknown": protocol.NewID[protocol.FileID]().String(), "foreign": foreign.String()} {
			t.Run(name, func(t *testing.T) {
				wantError(t, w.run(w.s.createCommunity(w.turn(admin), protocol.CreateCommunity{Name: name, Avatar: &file})).err, protocol.NotFound(protocol.ReasonFileNotFound, "File not found"))
			})
		}
		file := own.String()
		r := w.run(w.s.createCommunity(w.turn(admin), protocol.CreateCommunity{Name: "own", Avatar: &file, Banner: &file}))
		if r.err != nil || *r.reply.(*protocol.Community).Avatar != own {
			t.Errorf("reply = %+v, %v", r.reply, r.err)
		}
	})
}

func TestGetCommunity(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	r := w.run(w.s.getCommunity(w.turn(admin), protocol.GetCommunity{ID: w.s.id}))
	if r.err != nil || r.reply.(*protocol.Community).Name != "Nest" {
		t.Errorf("reply = %+v, %v", r.reply, r.err)
	}
}

// TestAuthorize checks operations for an instance owner, an admin, a member and an outsider.
func TestAuthorize(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	member, outsider := w.newMember(admin, "mia"), w.newUser("otto")
	lease := w.newInstanceOwner("olga")
	forMembers := []*protocol.Operation{
		&protocol.CommunityGet.Operation, &protocol.ChannelList.Operation, &protocol.ChannelGet.Operation,
		&protocol.MemberList.Operation, &protocol.ChannelMentionable.Operation, &protocol.MemberSearch.Operation,
		&protocol.MemberGet.Operation, &protocol.ChannelMemberList.Operation, &protocol.ChannelMemberGet.Operation,
	}
	forAdmins := []*protocol.Operation{
		&protocol.ChannelCreate.Operation, &protocol.MemberAdd.Operation,
		&protocol.CommunityUpdate.Operation, &protocol.CommunityDelete.Operation, &protocol.ChannelUpdate.Operation,
		&protocol.ChannelDelete.Operation, &protocol.ChannelMoveUp.Operation, &protocol.ChannelMoveDown.Operation,
		&protocol.MemberRemove.Operation, &protocol.ChannelMemberAdd.Operation, &protocol.ChannelMemberRemove.Operation,
	}
	ops := slices.Concat(forMembers, forAdmins)
	for _, op := range ops {
		for name, c := range map[string]protocol.Caller{"owner": lease, "admin": admin, "member": member, "outsider": outsider} {
			want := name == "owner" || name == "admin" || name == "member" && slices.Contains(forMembers, op)
			if got := w.s.authorize(w.turn(c), op).Allowed; got != want {
				t.Errorf("%s %s: allowed %v, want %v", name, op.Name, got, want)
			}
		}
	}

	t.Run("missing community", func(t *testing.T) {
		w.activate(protocol.NewID[protocol.CommunityID]())
		for _, op := range ops {
			if v := w.s.authorize(w.turn(admin), op); v.Allowed || v.Err != nil {
				t.Errorf("%s in a missing community: %+v", op.Name, v)
			}
			if v := w.s.authorize(w.turn(lease), op); v.Allowed || v.Err != errNoCommunity {
				t.Errorf("%s in a missing community, instance owner: %+v", op.Name, v)
			}
		}
		wantError(t, w.add(lease, outsider).err, errNoUserOrCommunity)
	})
}

// errorOf returns the second result of a handler.
func errorOf[A any](_ A, err error) error { return err }

// newFile stores a file that a user has uploaded. resource says for what, for example COMMUNITY_AVATAR.
func (w *world) newFile(by protocol.Caller, resource string) protocol.FileID {
	w.t.Helper()
	id := protocol.NewID[protocol.FileID]()
	w.exec(`INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_path)
		VALUES ($1, 'a.png', 'image/png', 'IMAGE', 1, 'c', $2, $3, 'p')`, id, by.UserID, resource)
	return id
}

func TestUpdateCommunity(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	update := func(req protocol.UpdateCommunity) result {
		t.Helper()
		return w.run(w.s.updateCommunity(w.turn(admin), req))
	}
	avatar, next := w.newFile(admin, "COMMUNITY_AVATAR"), w.newFile(admin, "COMMUNITY_AVATAR")
	r := update(protocol.UpdateCommunity{Name: new("Eyrie"), Description: protocol.To("high"), Avatar: protocol.To(avatar.String())})
	if r.err != nil || r.reply.(*protocol.Community).Name != "Eyrie" {
		t.Fatalf("result = %+v", r)
	}
	p := payload[protocol.CommunityUpdated](t, r.events[0])
	if p.CommunityID != w.s.id || p.Name != "Eyrie" || *p.Description != "high" || *p.Avatar != avatar || p.Banner != nil {
		t.Errorf("payload = %+v", p)
	}
	deleted := func(f protocol.FileID) bool {
		return w.count(`SELECT count(*) FROM file WHERE id = $1 AND deleted_at IS NOT NULL`, f) == 1
	}
	update(protocol.UpdateCommunity{Avatar: protocol.To(avatar.String())})
	if deleted(avatar) {
		t.Error("the same picture again deletes it")
	}
	update(protocol.UpdateCommunity{Avatar: protocol.To(next.String())})
	if !deleted(avatar) || deleted(next) {
		t.Error("want the old picture deleted and the new one kept")
	}
	r = update(protocol.UpdateCommunity{Avatar: protocol.Cleared[string](), Description: protocol.Cleared[string]()})
	if c := r.reply.(*protocol.Community); c.Avatar != nil || c.Description != nil || c.Name != "Eyrie" || !deleted(next) {
		t.Errorf("cleared = %+v", c)
	}

	eve := w.newUser("eve")
	for name, f := range map[string]protocol.FileID{
		"of another user": w.newFile(eve, "COMMUNITY_AVATAR"), "a banner": w.newFile(admin, "COMMUNITY_BANNER"),
		"an attachment": w.newFile(admin, "MESSAGE_ATTACHMENT"), "deleted": avatar,
	} {
		t.Run(name, func(t *testing.T) {
			wantError(t, update(protocol.UpdateCommunity{Avatar: protocol.To(f.String())}).err, protocol.NotFound(protocol.ReasonFileNotFound, "File not found"))
		})
	}
	w.exec(`INSERT INTO community (id, name) VALUES (gen_random_uuid(), 'Taken')`)
	wantError(t, update(protocol.UpdateCommunity{Name: new("Taken")}).err,
		protocol.Conflict(protocol.ReasonCommunityNameTaken, "Duplicate community name"))
}

func TestDeleteCommunity(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	secret := w.newChannel(admin, "secret", protocol.ChannelText, private)
	mia := w.newMember(admin, "mia")
	group := w.newAliasWith("birds", mia)
	id := w.s.id
	r := w.run(w.s.deleteCommunity(w.turn(admin), protocol.DeleteCommunity{ID: id}))
	if r.err != nil || !slices.Equal(r.trace, []string{"communityDeleted", "RemoveSockets", "AccessChanged", "AccessChanged"}) {
		t.Fatalf("order = %v, %v", r.trace, r.err)
	}
	for _, a := range r.asks {
		if !a.Msg.(*protocol.AccessChanged).Deleted {
			t.Errorf("message to a channel = %+v", a.Msg)
		}
	}
	want := []protocol.Topic{protocol.CommunityTopic(id), protocol.ChannelTopic(secret.ID), protocol.AliasTopic(group)}
	for _, topic := range want {
		if !slices.Contains(r.removeSockets[0].Topics, topic) {
			t.Errorf("sockets remain in %v", topic)
		}
	}
	if !w.s.notFound || w.s.authorize(w.turn(admin), &protocol.CommunityGet.Operation).Allowed {
		t.Error("the state still contains the community")
	}
	wantError(t, w.run(w.s.removeCommunity(w.turn(admin), protocol.RemoveCommunity{ID: id})).err, errNoCommunity)

	ctx := t.Context()
	topics, err := w.db.Topics(ctx, mia.UserID)
	if err != nil || !slices.Equal(topics, []protocol.Topic{protocol.UserTopic(mia.UserID)}) {
		t.Errorf("topics = %v, %v", topics, err)
	}
	if list, err := w.db.CommunitiesOf(ctx, mia.UserID); err != nil || len(list) != 0 {
		t.Errorf("communities = %v, %v", list, err)
	}
	if list, err := w.db.MembershipsOf(ctx, mia.UserID); err != nil || len(list) != 0 {
		t.Errorf("memberships = %v, %v", list, err)
	}
	if _, err := w.db.ExistingCommunity(ctx, id); err == nil {
		t.Error("the community is known")
	}
	if rows, err := w.db.User(ctx, mia.UserID); err != nil || len(rows.Communities) != 0 {
		t.Errorf("user = %+v, %v", rows, err)
	}

	t.Run("the name is free", func(t *testing.T) {
		w.activate(protocol.NewID[protocol.CommunityID]())
		if r := w.run(w.s.createCommunity(w.turn(admin), protocol.CreateCommunity{Name: "Nest"})); r.err != nil {
			t.Error(r.err)
		}
	})
	t.Run("a user actor that missed the deletion", func(t *testing.T) {
		w.activate(id)
		r := w.run(w.s.recordPresence(w.turn(protocol.Caller{}), &protocol.MemberPresence{User: mia.UserID, Online: true}))
		if len(r.messages) != 1 || r.messages[0].ID != mia.UserID.String() || r.messages[0].Msg.(*protocol.NotMember).Community != id {
			t.Errorf("messages = %+v", r.messages)
		}
	})
}
