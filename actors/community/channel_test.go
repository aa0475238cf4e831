package community

import (
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

func TestCreateChannel(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	slow := 12.0
	id := newChannelID()
	req := protocol.CreateChannel{ID: id, Name: "lounge", CommunityID: w.s.id, Type: protocol.ChannelText, SlowmodeSeconds: &slow}
	r := w.mustSucceed(w.run(w.s.createChannel(w.turn(admin), req)))
	c := r.reply.(*protocol.Channel)
	if c.ID != id || c.Position != 1 || c.SlowmodeSeconds != 12 || c.IsPrivate || c.CommunityID != w.s.id {
		t.Errorf("reply = %+v", c)
	}
	topic := r.moveSockets[0]
	if topic.SocketsOf != protocol.CommunityTopic(w.s.id) || !slices.Equal(topic.Join, []protocol.Topic{protocol.ChannelTopic(id)}) {
		t.Errorf("rooms = %+v", r.moveSockets)
	}
	e := r.events[0]
	p := payload[protocol.ChannelChanged](t, e)
	if e.Name != "channelCreated" || !slices.Equal(e.Topics, []protocol.Topic{protocol.CommunityTopic(w.s.id)}) ||
		!reflect.DeepEqual(p.Channel, *c) || p.CommunityID != w.s.id {
		t.Errorf("event = %+v %+v", e, p)
	}

	t.Run("repeated request", func(t *testing.T) {
		again := w.run(w.s.createChannel(w.turn(admin), req))
		if again.err != nil || !reflect.DeepEqual(again.reply, c) || len(again.events) != 0 {
			t.Errorf("again = %+v", again)
		}
	})
	t.Run("name taken", func(t *testing.T) {
		req.ID = newChannelID()
		wantError(t, w.run(w.s.createChannel(w.turn(admin), req)).err, errChannelNameTaken)
		req.Name = "Lounge" // names differ by case
		if r := w.run(w.s.createChannel(w.turn(admin), req)); r.err != nil {
			t.Error(r.err)
		}
	})
	t.Run("positions are counted per type", func(t *testing.T) {
		if p := w.newChannel(admin, "voice", protocol.ChannelVoice, public).Position; p != 0 {
			t.Errorf("first voice channel at %d", p)
		}
		if p := w.newChannel(admin, "text", protocol.ChannelText, public).Position; p != 3 {
			t.Errorf("fourth text channel at %d", p)
		}
	})
	t.Run("after the largest position", func(t *testing.T) {
		last, position := w.newChannel(admin, "last", protocol.ChannelText, public), math.MaxInt32
		w.mustSucceed(w.run(w.s.updateChannel(w.turn(admin), protocol.UpdateChannel{ID: last.ID, Position: &position})))
		next := w.newChannel(admin, "next", protocol.ChannelText, public)
		texts := slices.DeleteFunc(slices.Clone(w.s.channels), func(c protocol.Channel) bool { return c.Type != protocol.ChannelText })
		if texts[len(texts)-1].ID != next.ID {
			t.Errorf("the newest channel is not at the end: %+v", texts)
		}
	})
	t.Run("zero byte", func(t *testing.T) {
		req.ID, req.Name = newChannelID(), "a\x00b"
		wantError(t, w.run(w.s.createChannel(w.turn(admin), req)).err, protocol.BadRequest(protocol.ReasonValidationFailed, "Text must not contain null characters"))
	})
	t.Run("limit", func(t *testing.T) {
		w.exec(`INSERT INTO channel (id, name, community_id, position)
			SELECT gen_random_uuid(), 'c' || n, $1, n + 10 FROM generate_series(1, $2::int) n`, w.s.id, protocol.MaxChannels-len(w.s.channels))
		w.reload()
		req.Name = "one too many"
		wantError(t, w.run(w.s.createChannel(w.turn(admin), req)).err, errTooManyChannels)
	})
}

func TestCreatePrivateChannel(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia := w.newMember(admin, "mia")
	w.connect(admin, mia)
	r := w.run(w.s.createChannel(w.turn(admin), protocol.CreateChannel{
		ID: newChannelID(), Name: "secret", CommunityID: w.s.id, Type: protocol.ChannelText, IsPrivate: true,
	}))
	id := r.reply.(*protocol.Channel).ID
	if r.err != nil || w.isInTopic(mia, id) || len(r.received[mia.UserID]) > 0 {
		t.Fatalf("a private channel was published to others: %+v", r)
	}
	if got := r.received[admin.UserID]; !w.isInTopic(admin, id) || len(got) != 1 || got[0].Name != "channelCreated" {
		t.Errorf("its creator has received %v", got)
	}

	t.Run("by an instance owner without membership", func(t *testing.T) {
		lease := w.newInstanceOwner("olga")
		r := w.run(w.s.createChannel(w.turn(lease), protocol.CreateChannel{
			ID: newChannelID(), Name: "owners", CommunityID: w.s.id, Type: protocol.ChannelText, IsPrivate: true,
		}))
		if r.err != nil || len(r.asks) != 0 {
			t.Errorf("result = %+v", r)
		}
		if !slices.Contains(r.events[0].Topics, protocol.UserTopic(admin.UserID)) {
			t.Errorf("members who may manage channels get no event: %v", r.events[0].Topics)
		}
	})
}

func TestSeeChannels(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	w.newChannel(admin, "voice", protocol.ChannelVoice, public)
	w.newChannel(admin, "news", protocol.ChannelText, public)
	secret := w.newChannel(admin, "secret", protocol.ChannelText, private)
	member, inside, outsider := w.newMember(admin, "mia"), w.newMember(admin, "ina"), w.newUser("otto")
	w.exec(`INSERT INTO channel_membership (id, user_id, channel_id) VALUES (gen_random_uuid(), $1, $2)`, inside.UserID, secret.ID)
	w.reloadMember(inside)
	lease := w.newInstanceOwner("olga")

	for _, row := range []struct {
		name   string
		target protocol.Caller
		list   []string
		sees   bool
	}{
		{"admin", admin, []string{"general", "news", "secret", "voice"}, true},
		{"inside", inside, []string{"general", "news", "secret", "voice"}, true},
		{"member", member, []string{"general", "news", "voice"}, false},
		{"owner", lease, []string{"general", "news", "secret", "voice"}, true},
	} {
		t.Run(row.name, func(t *testing.T) {
			r := w.run(w.s.listChannels(w.turn(row.target), protocol.ListChannels{}))
			var names []string
			for _, c := range *r.reply.(*[]protocol.Channel) {
				names = append(names, c.Name)
			}
			if !slices.Equal(names, row.list) {
				t.Errorf("list = %v, want %v", names, row.list)
			}
			got := w.run(w.s.getChannel(w.turn(row.target), protocol.GetChannel{ID: secret.ID}))
			if (got.err == nil) != row.sees {
				t.Errorf("secret: %v", got.err)
			}
			if got.err == nil && !reflect.DeepEqual(got.reply, &secret) {
				t.Errorf("secret = %+v", got.reply)
			}
			access := w.s.access(w.now, &protocol.AskAccess{Channel: secret.ID, User: row.target.UserID})
			if (!access.Actions.IsEmpty()) != (row.sees && !row.target.Owner) || !access.Settings.Private { // channels do not ask about instance owners
				t.Errorf("access = %+v", access)
			}
		})
	}
	unknown := protocol.GetChannel{ID: newChannelID()}
	wantError(t, w.run(w.s.getChannel(w.turn(lease), unknown)).err, errNoChannel)
	wantError(t, w.run(w.s.getChannel(w.turn(admin), unknown)).err, protocol.ErrForbidden)
	wantError(t, w.run(w.s.getChannel(w.turn(outsider), protocol.GetChannel{ID: secret.ID})).err, protocol.ErrForbidden)
}

// The state must sort channels as Postgres does. w.run checks this after each new channel.
func TestListOrder(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	for i := range 12 {
		kind := protocol.ChannelText
		if i%3 == 0 {
			kind = protocol.ChannelVoice
		}
		w.newChannel(admin, fmt.Sprintf("c%d", i), kind, i%4 == 0)
	}
}

func (w *world) update(by protocol.Caller, req protocol.UpdateChannel) result {
	w.t.Helper()
	return w.run(w.s.updateChannel(w.turn(by), req))
}

// payload decodes the payload of an event.
func payload[P any](t *testing.T, e protocol.Event) P {
	t.Helper()
	var p P
	if err := json.Unmarshal(e.Payload, &p); err != nil {
		t.Fatal(err)
	}
	return p
}

func TestUpdateChannel(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	news := w.newChannel(admin, "news", protocol.ChannelText, public)
	r := w.update(admin, protocol.UpdateChannel{ID: news.ID, Name: new("old news"), Position: new(7)})
	want := news
	want.Name, want.Position = "old news", 7
	if r.err != nil || !reflect.DeepEqual(r.reply, &want) || len(r.asks) != 0 {
		t.Fatalf("result = %+v", r)
	}
	e := r.events[0]
	if p := payload[protocol.ChannelChanged](t, e); e.Name != "channelUpdated" ||
		!reflect.DeepEqual(p.Channel, want) || e.Topics[0] != protocol.CommunityTopic(w.s.id) {
		t.Errorf("event = %+v", e)
	}
	if r := w.update(admin, protocol.UpdateChannel{ID: news.ID, Name: new("old news")}); r.err != nil {
		t.Errorf("its own name: %v", r.err)
	}
	wantError(t, w.update(admin, protocol.UpdateChannel{ID: news.ID, Name: new("general")}).err, errChannelNameTaken)

	unknown := protocol.UpdateChannel{ID: newChannelID(), Name: new("x")}
	lease := w.newInstanceOwner("olga")
	wantError(t, w.update(lease, unknown).err, errNoChannel)
	wantError(t, w.update(admin, unknown).err, protocol.ErrForbidden)

	t.Run("slow mode reaches the channel before the reply", func(t *testing.T) {
		w.askAccess(news.ID, admin)
		r := w.update(admin, protocol.UpdateChannel{ID: news.ID, SlowmodeSeconds: new(30)})
		if r.err != nil || !slices.Equal(r.trace, []string{"channelUpdated", "AccessChanged"}) {
			t.Fatalf("result = %+v", r)
		}
		if m := r.asks[0].Msg.(*protocol.AccessChanged); m.Users != nil || m.Settings.Slowmode != 30 || m.Deleted {
			t.Errorf("message = %+v", m)
		}
	})
}

func TestMakePrivate(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	news := w.newChannel(admin, "news", protocol.ChannelText, public)
	mia, mod := w.newMember(admin, "mia"), w.newMember(admin, "mod")
	w.promote(mod, "Moderator")
	lease := w.newInstanceOwner("olga")

	w.connect(admin, mod, mia)
	r := w.update(mod, protocol.UpdateChannel{ID: news.ID, IsPrivate: new(true)})
	if r.err != nil || !slices.Equal(r.trace, []string{"channelDeleted", "channelUpdated", "channelPermissionsUpdated", "AccessChanged"}) {
		t.Fatalf("order = %v, %v", r.trace, r.err)
	}
	topic := protocol.ChannelTopic(news.ID)
	if !w.isInTopic(admin, news.ID) || !w.isInTopic(mod, news.ID) || w.isInTopic(mia, news.ID) {
		t.Errorf("moved %+v, want only the sockets of the moderator and their superior to stay", r.moveSockets)
	}
	if got := r.received[mia.UserID]; len(got) != 1 || got[0].Name != "channelDeleted" {
		t.Errorf("an outsider has received %v", got)
	}
	if a := w.askAccess(news.ID, mia); !a.Actions.IsEmpty() {
		t.Errorf("an outsider may %v", a.Actions)
	}
	if a := w.askAccess(news.ID, mod); a.Actions.IsEmpty() {
		t.Error("the moderator who made the channel private has no access")
	}
	wantError(t, w.update(mia, protocol.UpdateChannel{ID: news.ID}).err, protocol.ErrForbidden)

	t.Run("managers outside get the event", func(t *testing.T) {
		boss := w.newMember(admin, "boss")
		w.promote(boss, "Moderator")
		r := w.update(admin, protocol.UpdateChannel{ID: news.ID, Name: new("secrets")})
		if want := []protocol.Topic{topic, protocol.UserTopic(boss.UserID)}; !slices.Equal(r.events[0].Topics, want) {
			t.Errorf("topics = %v, want %v", r.events[0].Topics, want)
		}
	})
	t.Run("public again", func(t *testing.T) {
		r := w.update(admin, protocol.UpdateChannel{ID: news.ID, IsPrivate: new(false)})
		if got := r.received[mia.UserID]; r.err != nil || len(got) == 0 || got[0].Name != "channelCreated" || !w.isInTopic(mia, news.ID) {
			t.Fatalf("a member has received %v, %v", got, r.err)
		}
		if a := w.askAccess(news.ID, mia); a.Actions.IsEmpty() {
			t.Error("a member has no access")
		}
	})
	t.Run("by an instance owner without membership", func(t *testing.T) {
		r := w.update(lease, protocol.UpdateChannel{ID: news.ID, IsPrivate: new(true)})
		if r.err != nil || len(w.s.privateMembers[news.ID]) != 0 {
			t.Errorf("result = %+v", r)
		}
		if w.count(`SELECT count(*) FROM channel_membership WHERE user_id = $1`, lease.UserID) != 0 {
			t.Error("an instance owner became a member of the channel")
		}
	})
	t.Run("not acknowledged", func(t *testing.T) {
		w.answer = func(turn.Ask) turn.Answer { return turn.Answer{Err: protocol.ErrDeadline} }
		r := w.update(admin, protocol.UpdateChannel{ID: w.s.channels[0].ID, IsPrivate: new(true)})
		wantError(t, r.err, errUnacknowledged)
		if !slices.Contains(r.trace, "channelDeleted") {
			t.Errorf("events = %v", r.trace)
		}
	})
}

func TestDeleteChannel(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	news, secret := w.newChannel(admin, "news", protocol.ChannelText, public), w.newChannel(admin, "secret", protocol.ChannelText, private)
	remove := func(by protocol.Caller, id protocol.ChannelID) result {
		return w.run(w.s.deleteChannel(w.turn(by), protocol.DeleteChannel{ID: id}))
	}
	for _, c := range []struct {
		channel   protocol.Channel
		receivers protocol.Topic
	}{{news, protocol.CommunityTopic(w.s.id)}, {secret, protocol.ChannelTopic(secret.ID)}} {
		r := remove(admin, c.channel.ID)
		if r.err != nil || !slices.Equal(r.trace, []string{"channelDeleted", "RemoveSockets", "AccessChanged"}) {
			t.Fatalf("%s: %v, %v", c.channel.Name, r.trace, r.err)
		}
		if m := r.asks[0].Msg.(*protocol.AccessChanged); !m.Deleted || r.asks[0].ID != c.channel.ID.String() {
			t.Errorf("%s: message = %+v", c.channel.Name, m)
		}
		if p := payload[protocol.ChannelDeleted](t, r.events[0]); p.ChannelID != c.channel.ID || !slices.Equal(r.events[0].Topics, []protocol.Topic{c.receivers}) {
			t.Errorf("%s: event %+v", c.channel.Name, r.events[0])
		}
		if !slices.Equal(r.removeSockets[0].Topics, []protocol.Topic{protocol.ChannelTopic(c.channel.ID)}) || r.removeSockets[0].Keep != nil {
			t.Errorf("%s: removed sockets from %+v", c.channel.Name, r.removeSockets)
		}
	}
	wantError(t, remove(admin, news.ID).err, protocol.ErrForbidden)
	if c := w.newChannel(admin, "news", protocol.ChannelText, public); c.ID == news.ID {
		t.Error("the name is not free again")
	}
	if _, err := w.db.CommunityOfChannel(t.Context(), news.ID); err == nil {
		t.Error("a deleted channel is found")
	}
	topics, err := w.db.Topics(t.Context(), admin.UserID)
	if err != nil || slices.Contains(topics, protocol.ChannelTopic(news.ID)) {
		t.Errorf("topics = %v, %v", topics, err)
	}
}

func TestMentionable(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	w.newChannel(admin, "voice", protocol.ChannelVoice, public)
	w.newChannel(admin, "alpha", protocol.ChannelText, public)
	w.newChannel(admin, "secret", protocol.ChannelText, private)
	lease := w.newInstanceOwner("olga")
	for _, c := range []struct {
		target protocol.Caller
		want   []string
	}{
		{admin, []string{"alpha", "general", "secret", "voice"}},
		{w.newMember(admin, "mia"), []string{"alpha", "general", "voice"}},
		{lease, []string{"alpha", "general", "voice"}},
	} {
		r := w.run(w.s.listMentionable(w.turn(c.target), protocol.ListMentionable{}))
		var names []string
		for _, c := range *r.reply.(*[]protocol.Channel) {
			names = append(names, c.Name)
		}
		if !slices.Equal(names, c.want) {
			t.Errorf("names = %v, want %v", names, c.want)
		}
	}
}
