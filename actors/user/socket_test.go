package user

import (
	"errors"
	"reflect"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestConnect(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	nest, barn := w.newCommunity("Nest"), w.newCommunity("Barn")
	open, inside := w.newChannel(nest, "open", public), w.newChannel(nest, "inside", private)
	w.newChannel(nest, "closed", private)
	other := protocol.NewID[protocol.CommunityID]()
	w.exec(`INSERT INTO community (id, name) VALUES ($1, 'Other')`, other)
	stray := w.newChannel(other, "stray", private) // member of the channel but not of the community
	w.newChannel(other, "foreign", public)
	group, alias, strayAlias := protocol.NewID[protocol.GroupID](), protocol.NewID[protocol.AliasGroupID](), protocol.NewID[protocol.AliasGroupID]()
	id := w.s.user.ID
	for _, c := range []protocol.ChannelID{inside, stray} {
		w.exec(`INSERT INTO channel_membership (id, user_id, channel_id) VALUES (gen_random_uuid(), $1, $2)`, id, c)
	}
	w.exec(`INSERT INTO direct_message_group (id) VALUES ($1)`, group)
	w.exec(`INSERT INTO direct_message_group_member (id, group_id, user_id) VALUES (gen_random_uuid(), $1, $2)`, group, id)
	for a, c := range map[protocol.AliasGroupID]protocol.CommunityID{alias: nest, strayAlias: other} {
		w.exec(`INSERT INTO alias_group (id, name, community_id) VALUES ($1, 'a', $2)`, a, c)
		w.exec(`INSERT INTO alias_group_member (id, alias_group_id, user_id) VALUES (gen_random_uuid(), $1, $2)`, a, id)
	}
	w.activate(id)

	_, r := w.connect("n1")
	c := r.reply.(*protocol.Connected)
	want := []protocol.Topic{
		protocol.UserTopic(id), protocol.CommunityTopic(nest), protocol.CommunityTopic(barn), protocol.ChannelTopic(open),
		protocol.ChannelTopic(inside), {Kind: protocol.TopicKindGroup, ID: group}, {Kind: protocol.TopicKindAlias, ID: alias},
	}
	if !sameTopics(c.Topics, want) {
		t.Errorf("topics = %v\nwant %v", c.Topics, want)
	}
	if c.User.Username != "ada" || c.Version != w.s.topicsVersion {
		t.Errorf("reply = %+v", c)
	}

	t.Run("rooms that open during the read", func(t *testing.T) {
		conn := protocol.NewID[protocol.ConnID]()
		out, err := w.s.connect(w.turn(), &protocol.Connect{Conn: conn, Node: "n1"})
		if err != nil {
			t.Fatal(err)
		}
		then, err := out.Task(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		opened := w.newChannel(nest, "opened", public)
		w.run(w.s.joinChannel(w.turn(), &protocol.ChannelOpened{Community: nest, Channel: protocol.Channel{ID: opened}}))
		joined := w.run(then(w.turn())).reply.(*protocol.Connected)
		if !slices.Contains(joined.Topics, protocol.ChannelTopic(opened)) || joined.Version != w.s.topicsVersion {
			t.Errorf("the socket does not get the new rooms: %+v", joined)
		}
		sync := func() *protocol.Connected {
			return w.run(w.s.syncTopics(w.turn(), &protocol.SyncTopics{Conn: conn})).reply.(*protocol.Connected)
		}
		if c := sync(); c.Checksum != joined.Checksum || c.Version != joined.Version {
			t.Errorf("nothing changed, but the answer did: %+v", c)
		}
		w.newChannel(nest, "later", public) // a community does not notify the actors of its members
		if c := sync(); len(c.Topics) != len(joined.Topics)+1 || c.Checksum == joined.Checksum {
			t.Errorf("the socket does not get the room of a new public channel: %+v", c)
		}
	})
	t.Run("another activation", func(t *testing.T) {
		version := w.s.topicsVersion
		w.now += 1000
		w.activate(id)
		if w.s.topicsVersion == version {
			t.Error("versions of two activations are equal")
		}
	})
	t.Run("unknown user", func(t *testing.T) {
		w.activate(protocol.NewID[protocol.UserID]())
		if r := w.run(w.s.connect(w.turn(), &protocol.Connect{})); !errors.Is(r.err, protocol.ErrUnauthorized) {
			t.Errorf("error = %v", r.err)
		}
	})
}

func sameTopics(a, b []protocol.Topic) bool {
	text := func(list []protocol.Topic) []string {
		var s []string
		for _, t := range list {
			s = append(s, t.String())
		}
		slices.Sort(s)
		return s
	}
	return slices.Equal(text(a), text(b))
}

func TestTooManySockets(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	var conn protocol.ConnID
	for range maxSockets {
		conn, _ = w.connect("n1")
	}
	m := &protocol.Connect{Conn: protocol.NewID[protocol.ConnID](), Node: "n1"}
	if r := w.run(w.s.connect(w.turn(), m)); !errors.Is(r.err, &protocol.Error{Code: protocol.CodeUnavailable}) {
		t.Errorf("error = %v", r.err)
	}
	w.disconnect(conn)
	if r := w.run(w.s.connect(w.turn(), m)); r.err != nil {
		t.Error(r.err)
	}
}

func TestHeartbeat(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	conn, _ := w.connect("n1")
	heartbeat := &protocol.Heartbeat{Conn: conn, Node: "n1", Idle: true}
	r := w.run(w.s.heartbeat(w.turn(), heartbeat))
	if c := r.reply.(*protocol.Connected); c.Version != w.s.topicsVersion || c.Topics != nil || len(r.timers)+len(r.asks) != 0 {
		t.Errorf("heartbeat = %+v", r)
	}
	on := w.run(w.s.replyWhetherOnline(w.turn(), &protocol.AskOnline{})).reply.(*protocol.IsOnline)
	if !on.Online || on.Active {
		t.Errorf("idle: %+v", on)
	}

	t.Run("after a failover", func(t *testing.T) {
		w.activate(w.s.user.ID)
		r := w.run(w.s.heartbeat(w.turn(), heartbeat))
		if len(w.s.sockets) != 1 || !w.s.online || len(r.timers) == 0 {
			t.Errorf("the socket was not registered again: %+v", r)
		}
	})
}

func TestSweep(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	stays, r := w.connect("n1")
	w.connect("n1")
	w.connect("n2")
	w.s.loadedAt -= milliseconds(deadAfter)

	w.lostNodes["n2"] = true
	r = fireTimer[*sweepTimer](w, r)
	if len(w.s.sockets) != 2 || slices.ContainsFunc(w.s.sockets, func(s socket) bool { return s.Node != "n1" }) {
		t.Errorf("sockets of a node that left: %v", w.s.sockets)
	}
	w.now += milliseconds(deadAfter)
	w.run(w.s.heartbeat(w.turn(), &protocol.Heartbeat{Conn: stays, Node: "n1"}))
	r = fireTimer[*sweepTimer](w, r)
	if len(w.s.sockets) != 1 || w.s.findSocket(stays) == nil {
		t.Errorf("%d sockets, want the one with heartbeats", len(w.s.sockets))
	}
	w.now += milliseconds(deadAfter)
	r = fireTimer[*sweepTimer](w, r)
	if len(w.s.sockets) != 0 || w.s.sweepScheduled {
		t.Errorf("%d sockets, want none", len(w.s.sockets))
	}
	r = fireTimer[*gracePeriodTimer](w, r)
	if len(r.events) != 1 || r.events[0].Name != "userOffline" || w.s.mustStayInMemory() {
		t.Errorf("events = %+v", r.events)
	}
}

func TestAccountDeleted(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	first, _ := w.connect("n1")
	w.exec(`DELETE FROM app_user WHERE id = $1`, w.s.user.ID)
	r := w.run(w.s.closeDeletedAccount(w.turn(), &protocol.AccountDeleted{Reason: "deleted"}))
	if r.err != nil || len(r.closeSockets) != 1 || !reflect.DeepEqual(r.closeSockets[0], protocol.CloseSockets{User: w.s.user.ID, Reason: "deleted"}) {
		t.Fatalf("result = %+v", r)
	}
	if len(r.events) != 1 || r.events[0].Name != "userOffline" {
		t.Errorf("events = %+v", r.events)
	}
	for name, err := range map[string]error{
		"a new socket": w.run(w.s.connect(w.turn(), &protocol.Connect{Conn: protocol.ConnID{1}, Node: "n1"})).err,
		"the socket":   w.run(w.s.heartbeat(w.turn(), &protocol.Heartbeat{Conn: first, Node: "n1"})).err,
		"its rooms":    w.run(w.s.syncTopics(w.turn(), &protocol.SyncTopics{Conn: first})).err,
	} {
		if !errors.Is(err, errNoUser) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func onlyLogins(sessions ...protocol.SessionID) protocol.Logins {
	return protocol.Logins{Only: sessions}
}

func TestEndSessions(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	first, _ := w.connect("n1")
	second, _ := w.connect("n2")
	session := w.s.findSocket(first).Session
	r := w.run(w.s.endSessions(w.turn(), &protocol.EndSessions{Logins: onlyLogins(session), Reason: "logout"}))
	if r.err != nil || len(r.closeSockets) != 1 || !reflect.DeepEqual(r.closeSockets[0], protocol.CloseSockets{User: w.s.user.ID, Logins: onlyLogins(session), Reason: "logout"}) {
		t.Fatalf("result = %+v", r)
	}
	if n, _ := w.s.countClients(); n != 1 || len(r.timers) != 0 {
		t.Errorf("%d connected clients, timers %v", n, r.timers)
	}
	if r := w.run(w.s.heartbeat(w.turn(), &protocol.Heartbeat{Conn: first, Node: "n1"})); !errors.Is(r.err, protocol.ErrUnauthorized) {
		t.Errorf("a closing socket came back: %v", r.err)
	}
	// All logins but one are closed, including unknown ones.
	kept := protocol.Logins{Except: w.s.findSocket(second).Session}
	r = w.run(w.s.endSessions(w.turn(), &protocol.EndSessions{Logins: kept, Reason: "others"}))
	if n, _ := w.s.countClients(); n != 1 || len(r.closeSockets) != 1 || r.closeSockets[0].Except != kept.Except {
		t.Errorf("%d connected clients, closed %+v", n, r.closeSockets)
	}
	r = w.run(w.s.endSessions(w.turn(), &protocol.EndSessions{Reason: "banned"}))
	if n, _ := w.s.countClients(); n != 0 || len(r.timers) != 0 || len(r.events) != 1 || r.events[0].Name != "userOffline" {
		t.Errorf("%d connected clients, timers %v, events %+v", n, r.timers, r.events)
	}
	w.disconnect(first)
	if r = w.disconnect(second); len(r.events)+len(r.timers)+len(w.s.sockets) != 0 {
		t.Errorf("%d sockets, timers %v, events %+v", len(w.s.sockets), r.timers, r.events)
	}
}
