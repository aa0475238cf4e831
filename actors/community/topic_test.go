package community

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// connect connects one socket of each user.
func (w *world) connect(users ...protocol.Caller) {
	w.t.Helper()
	if w.socketTopics == nil {
		w.socketTopics = map[protocol.UserID]map[protocol.Topic]bool{}
	}
	for _, u := range users {
		w.socketTopics[u.UserID] = w.storedTopics(u.UserID)
	}
}

// storedTopics returns the topics that a socket would join if it connected now.
func (w *world) storedTopics(user protocol.UserID) map[protocol.Topic]bool {
	w.t.Helper()
	stored, err := w.db.Topics(w.t.Context(), user)
	if err != nil {
		w.t.Fatal(err)
	}
	topics := map[protocol.Topic]bool{}
	for _, t := range stored {
		topics[t] = true
	}
	return topics
}

// applyTopics applies changes of topics as relays do.
func (w *world) applyTopics(list ...protocol.MoveSockets) {
	for _, m := range list {
		for u, topics := range w.socketTopics {
			if !topics[m.SocketsOf] || len(m.Only) > 0 && !slices.Contains(m.Only, u) || slices.Contains(m.Except, u) {
				continue
			}
			for _, t := range m.Join {
				topics[t] = true
			}
			for _, t := range m.Leave {
				delete(topics, t)
			}
		}
	}
}

// moveByUserActor returns the change of topics that a user actor publishes upon a message from the
// community.
func moveByUserActor(t *testing.T, a turn.Ask) protocol.MoveSockets {
	t.Helper()
	var user protocol.UserID
	if err := user.UnmarshalText([]byte(a.ID)); err != nil {
		t.Fatal(err)
	}
	move := protocol.MoveSockets{SocketsOf: protocol.UserTopic(user)}
	switch m := a.Msg.(type) {
	case *protocol.MemberJoined:
		move.Join = append(channelTopics(m.Channels), protocol.CommunityTopic(m.Community))
	case *protocol.MemberLeft:
		move.Leave = m.Topics()
	case *protocol.ChannelOpened:
		move.Join = []protocol.Topic{protocol.ChannelTopic(m.Channel.ID)}
	case *protocol.ChannelClosed:
		move.Leave = []protocol.Topic{protocol.ChannelTopic(m.Channel)}
	}
	return move
}

// checkTopics checks that every socket is in the topics that it would join if it connected now.
func (w *world) checkTopics() {
	w.t.Helper()
	for u, topics := range w.socketTopics {
		if want := w.storedTopics(u); !maps.Equal(topics, want) {
			w.t.Errorf("%v is in %v, belongs in %v", u, topics, want)
		}
	}
}

// setInstanceOwner makes a user an instance owner, or an ordinary user.
func (w *world) setInstanceOwner(target protocol.Caller, isOwner bool) {
	w.t.Helper()
	w.exec(`UPDATE app_user SET role = CASE WHEN $2 THEN 'OWNER' ELSE 'USER' END WHERE id = $1`, target.UserID, isOwner)
	w.run(w.s.updateInstanceOwner(w.turn(protocol.Caller{}), &protocol.OwnerChanged{User: target.UserID, Owner: isOwner}))
}

// isInTopic reports whether the socket of a user is in the topic of a channel.
func (w *world) isInTopic(target protocol.Caller, c protocol.ChannelID) bool {
	return w.socketTopics[target.UserID][protocol.ChannelTopic(c)]
}

// actionsWithout returns the actions of a role without one of them.
func actionsWithout(r protocol.Role, action string) []string {
	return slices.DeleteFunc(slices.Clone(r.Actions), func(a string) bool { return a == action })
}

// The sockets of a member leave the topics of channels when the member loses the right to read, and
// join them when the member gains it again.
func TestTopicsFollowTheRightToRead(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	general, secret := w.s.channels[0].ID, w.newChannel(admin, "secret", protocol.ChannelText, private).ID
	mia, otto, olga := w.newMember(admin, "mia"), w.newMember(admin, "otto"), w.newMember(admin, "olga")
	w.setInstanceOwner(olga, true)
	w.mustSucceed(w.run(w.s.addChannelMember(w.turn(admin), protocol.AddChannelMember{UserID: mia.UserID, ChannelID: secret})))
	w.connect(admin, mia, otto, olga)
	member := w.roleNamed("Member")
	instanceOwner := protocol.Caller{UserID: admin.UserID, Owner: true}
	for _, step := range []struct {
		name      string
		do        func() result
		mia, otto bool // may read
	}{
		{"at first", func() result { return result{} }, true, true},
		{"the only role is removed", func() result { return w.unassign(admin, mia, member.ID) }, false, true},
		{"and assigned again", func() result { return w.assign(admin, mia, member.ID) }, true, true},
		{"the role loses it", func() result {
			return w.updateRole(instanceOwner, member.ID, "", actionsWithout(member, "READ_MESSAGE")...)
		}, false, false},
		{"another role has it", func() result { return w.assign(instanceOwner, otto, w.roleNamed("Moderator").ID) }, false, true},
		{"a new channel", func() result { return result{reply: w.newChannel(admin, "new", protocol.ChannelText, public)} }, false, true},
		{"the role gains it", func() result { return w.updateRole(instanceOwner, member.ID, "", member.Actions...) }, true, true},
		{"it loses it again", func() result { return w.updateRole(instanceOwner, member.ID, "", "READ_CHANNEL") }, false, true},
		{"all roles are reset", func() result { return w.run(w.s.resetRoles(w.turn(instanceOwner), protocol.ResetRoles{})) }, true, true},
	} {
		if r := step.do(); r.err != nil {
			t.Fatalf("%s: %v", step.name, r.err)
		}
		w.checkTopics()
		if w.isInTopic(mia, general) != step.mia || !w.isInTopic(mia, secret) || w.isInTopic(otto, general) != step.otto {
			t.Errorf("%s: mia is in %v, otto in %v", step.name, w.socketTopics[mia.UserID], w.socketTopics[otto.UserID])
		}
		if !w.isInTopic(admin, general) || !w.isInTopic(admin, secret) || !w.isInTopic(olga, general) {
			t.Errorf("%s: a member who may read is not in the room", step.name)
		}
		if t.Failed() {
			t.Fatal(step.name)
		}
	}
}

// Each subtest reverts a change before the channel has acknowledged it. The second change must win.
func TestTopicsChangeDuringInvalidation(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	general := w.s.channels[0].ID
	mia := w.newMember(admin, "mia")
	w.connect(admin, mia)
	// duringInvalidation calls do when the first channel is asked to drop cached rights.
	duringInvalidation := func(do func()) {
		w.askAccess(general, mia)
		w.answer = func(turn.Ask) turn.Answer {
			w.answer = nil
			do()
			return turn.Answer{Reply: &protocol.Done{}}
		}
	}
	names := func(r result) (list []string) {
		for _, e := range r.events {
			list = append(list, e.Name)
		}
		return list
	}

	t.Run("public, then private", func(t *testing.T) {
		c := w.newChannel(admin, "news", protocol.ChannelText, private)
		w.askAccess(c.ID, mia)
		duringInvalidation(func() {
			if !w.isInTopic(mia, c.ID) {
				t.Error("a member is not in the room of a public channel")
			}
			w.update(admin, protocol.UpdateChannel{ID: c.ID, IsPrivate: new(true)})
		})
		r := w.update(admin, protocol.UpdateChannel{ID: c.ID, IsPrivate: new(false)})
		if r.err != nil || r.trace[len(r.trace)-1] != "AccessChanged" {
			t.Errorf("events %v about a channel that is private again, %v", names(r), r.err)
		}
		if w.checkTopics(); w.isInTopic(mia, c.ID) || !w.isInTopic(admin, c.ID) {
			t.Errorf("mia is in %v", w.socketTopics[mia.UserID])
		}
	})
	t.Run("added, then removed", func(t *testing.T) {
		c := w.newChannel(admin, "secret", protocol.ChannelText, private)
		w.askAccess(c.ID, mia)
		duringInvalidation(func() {
			w.run(w.s.removeChannelMember(w.turn(admin), protocol.RemoveChannelMember{UserID: mia.UserID, ChannelID: c.ID}))
		})
		w.run(w.s.addChannelMember(w.turn(admin), protocol.AddChannelMember{UserID: mia.UserID, ChannelID: c.ID}))
		w.checkTopics()
	})
	t.Run("removed, then added", func(t *testing.T) {
		c := w.newChannel(admin, "secret too", protocol.ChannelText, private)
		add := protocol.AddChannelMember{UserID: mia.UserID, ChannelID: c.ID}
		w.run(w.s.addChannelMember(w.turn(admin), add))
		w.askAccess(c.ID, mia)
		duringInvalidation(func() {
			if w.isInTopic(mia, c.ID) {
				t.Error("a removed member stays in the room until the channel has acknowledged")
			}
			w.run(w.s.addChannelMember(w.turn(admin), add))
		})
		w.run(w.s.removeChannelMember(w.turn(admin), protocol.RemoveChannelMember{UserID: mia.UserID, ChannelID: c.ID}))
		w.checkTopics()
	})
	t.Run("kicked, then added", func(t *testing.T) {
		duringInvalidation(func() {
			if len(w.socketTopics[mia.UserID]) != 1 {
				t.Errorf("a kicked member stays in %v until every channel has acknowledged", w.socketTopics[mia.UserID])
			}
			w.add(admin, mia)
		})
		if r := w.run(w.s.kickMember(w.turn(admin), protocol.KickMember{CommunityID: w.s.id, UserID: mia.UserID})); r.err != nil {
			t.Error(r.err)
		}
		if w.checkTopics(); !w.isInTopic(mia, general) {
			t.Errorf("mia is in %v", w.socketTopics[mia.UserID])
		}
	})
	t.Run("added, then kicked", func(t *testing.T) {
		w.remove(admin, mia)
		duringInvalidation(func() { w.remove(admin, mia) })
		w.add(admin, mia)
		w.checkTopics()
	})
}

// A change of topics is one message, however many members there are. It lists those who move or those who don't.
func TestTopicMessages(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	w.exec(`INSERT INTO app_user (id, username, display_name, password_hash)
		SELECT gen_random_uuid(), 'user' || n, 'u', 'x' FROM generate_series(1, 10000) n`)
	w.exec(`INSERT INTO membership (id, user_id, community_id) SELECT gen_random_uuid(), id, $1 FROM app_user WHERE username LIKE 'user%'`, w.s.id)
	w.exec(`INSERT INTO role_assignment (id, user_id, community_id, role_id)
		SELECT gen_random_uuid(), id, $1, $2 FROM app_user WHERE username LIKE 'user%'`, w.s.id, w.roleNamed("Member").ID)
	w.activate(w.s.id)
	mia := w.newMember(admin, "mia")
	instanceOwner := protocol.Caller{UserID: admin.UserID, Owner: true}
	member := w.roleNamed("Member")
	check := func(what string, r result, only, except int) {
		t.Helper()
		if r.err != nil || len(r.moveSockets) != 1 || len(r.moveSockets[0].Only) != only || len(r.moveSockets[0].Except) != except || len(r.asks) > len(w.s.channels) {
			t.Errorf("%s: %d changes of rooms, %d questions, %v", what, len(r.moveSockets), len(r.asks), r.err)
		}
	}
	create := func(name string) result {
		return w.run(w.s.createChannel(w.turn(admin), protocol.CreateChannel{
			ID: newChannelID(), Name: name, CommunityID: w.s.id, Type: protocol.ChannelText,
		}))
	}
	check("a channel for all", create("all"), 0, 0)
	check("one may not read", w.unassign(admin, mia, member.ID), 0, 0)
	check("a channel for all but one", create("but one"), 0, 1)
	check("one may read", w.updateRole(instanceOwner, member.ID, "", actionsWithout(member, "READ_MESSAGE")...), 0, 2)
	check("a channel for one", create("one"), 0, 10_001)
	check("all but one may read", w.updateRole(instanceOwner, member.ID, "", member.Actions...), 0, 2)
}

// TestRandomChangesOfTopics makes random changes. After every step all sockets must be in the topics
// that they would join if they connected now.
func TestRandomChangesOfTopics(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	instanceOwner := protocol.Caller{UserID: admin.UserID, Owner: true}
	w.createCustomRole("Reader", "READ_MESSAGE")
	w.createCustomRole("Talker", "CREATE_MESSAGE")
	people := []protocol.Caller{admin}
	for i := range 6 {
		people = append(people, w.newUser(fmt.Sprintf("user%d", i)))
	}
	w.connect(people...)
	random := rand.New(rand.NewPCG(3, 4))
	for i := range testenv.Size(100, 200) {
		target, role := people[random.IntN(len(people))], w.s.roles[random.IntN(len(w.s.roles))]
		at := w.s.channels[random.IntN(len(w.s.channels))].ID
		step := random.IntN(12)
		switch step {
		case 0, 1:
			w.add(admin, target)
		case 2:
			w.remove(instanceOwner, target)
		case 3, 4:
			w.assign(instanceOwner, target, role.ID)
		case 5:
			w.unassign(instanceOwner, target, role.ID)
		case 6:
			actions := actionsWithout(role, "READ_MESSAGE")
			if random.IntN(2) == 0 {
				actions = append(actions, "READ_MESSAGE")
			}
			w.updateRole(instanceOwner, role.ID, "", actions...)
		case 7:
			w.update(instanceOwner, protocol.UpdateChannel{ID: at, IsPrivate: new(random.IntN(2) == 0)})
		case 8:
			w.run(w.s.createChannel(w.turn(target), protocol.CreateChannel{
				ID: newChannelID(), Name: fmt.Sprintf("c%d", i), CommunityID: w.s.id,
				Type: protocol.ChannelText, IsPrivate: random.IntN(2) == 0,
			}))
		case 9:
			w.run(w.s.addChannelMember(w.turn(instanceOwner), protocol.AddChannelMember{ChannelID: at, UserID: target.UserID}))
		case 10:
			w.run(w.s.removeChannelMember(w.turn(instanceOwner), protocol.RemoveChannelMember{ChannelID: at, UserID: target.UserID}))
		case 11:
			w.setInstanceOwner(target, random.IntN(3) == 0)
		}
		if w.checkTopics(); t.Failed() {
			t.Fatalf("after step %d, %d", i, step)
		}
	}
}
