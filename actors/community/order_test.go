package community

import (
	"reflect"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestReorder(t *testing.T) {
	t.Parallel()
	channel := func(n byte, kind string, position int) protocol.Channel {
		return protocol.Channel{ID: protocol.ChannelID{n}, Type: kind, Position: position}
	}
	unique := []protocol.Channel{
		channel(1, "TEXT", 0), channel(2, "TEXT", 4), channel(3, "TEXT", 9), channel(4, "VOICE", 0), channel(5, "VOICE", 1),
	}
	shared := []protocol.Channel{channel(1, "TEXT", 5), channel(2, "TEXT", 5), channel(3, "VOICE", 2), channel(4, "VOICE", 3)}
	for _, c := range []struct {
		name string
		list []protocol.Channel
		id   byte
		step int
		want map[byte]int // new positions by id
	}{
		{"up", unique, 3, -1, map[byte]int{2: 2, 3: 1}},
		{"down", unique, 1, 1, map[byte]int{1: 1, 2: 0, 3: 2}},
		{"first up", unique, 1, -1, nil},
		{"last down", unique, 5, 1, nil},
		{"last of its type down", unique, 3, 1, nil},
		{"first of its type up", unique, 4, -1, nil},
		{"shared positions", shared, 2, -1, map[byte]int{1: 1, 2: 0, 3: 0, 4: 1}},
		{"the other type has shared positions", shared, 4, -1, map[byte]int{1: 0, 2: 1, 3: 1, 4: 0}},
	} {
		got := map[byte]int{}
		if list, swapped := swapWithNeighbor(c.list, protocol.ChannelID{c.id}, c.step); swapped {
			for _, m := range (&State{channels: c.list}).movedAmong(numberChannels(nil, list)) {
				got[m.ID[0]] = m.Position
			}
		}
		if len(got) != len(c.want) {
			t.Errorf("%s: %v, want %v", c.name, got, c.want)
		}
		for id, position := range c.want {
			if got[id] != position {
				t.Errorf("%s: %v, want %v", c.name, got, c.want)
			}
		}
	}
}

func TestMoveChannel(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	news := w.newChannel(admin, "news", protocol.ChannelText, public)
	secret := w.newChannel(admin, "secret", protocol.ChannelText, private)
	hidden := w.newChannel(admin, "hidden", protocol.ChannelText, private)
	names := func(r result) (list []string) {
		for _, c := range *r.reply.(*[]protocol.Channel) {
			list = append(list, c.Name)
		}
		return list
	}
	up := func(id protocol.ChannelID) result {
		return w.run(w.s.moveChannelUp(w.turn(admin), protocol.MoveChannelUp{ID: id, CommunityID: w.s.id}))
	}
	r := up(news.ID)
	if r.err != nil || !slices.Equal(names(r), []string{"news", "general", "secret", "hidden"}) || !slices.Equal(r.trace, []string{"channelsReordered"}) {
		t.Fatalf("result = %+v", r)
	}
	if p := payload[protocol.ChannelsReordered](t, r.events[0]); len(p.Channels) != 2 || p.Channels[0].ID != news.ID {
		t.Errorf("payload = %+v, want the public channels", p)
	}
	if r := up(news.ID); r.err != nil || len(r.events) != 0 || len(names(r)) != 4 {
		t.Errorf("at the top: %+v", r)
	}
	if r := up(secret.ID); !slices.Equal(r.trace, []string{"channelUpdated", "channelsReordered"}) || r.events[0].Topics[0] != protocol.ChannelTopic(secret.ID) {
		t.Errorf("a private channel moves above a public one: %+v", r)
	}
	r = w.run(w.s.moveChannelDown(w.turn(admin), protocol.MoveChannelDown{ID: secret.ID}))
	if r.err != nil || !slices.Equal(names(r), []string{"news", "general", "secret", "hidden"}) {
		t.Errorf("down: %+v", r)
	}
	if r := up(hidden.ID); !slices.Equal(r.trace, []string{"channelUpdated", "channelUpdated"}) {
		t.Errorf("swapped private channels: %v", r.trace)
	}
	wantError(t, up(newChannelID()).err, errNoChannel)
}

// A move that an earlier activation stored but did not answer is not done a second time.
func TestMoveOnceAfterFailover(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	w.newChannel(admin, "one", protocol.ChannelText, public)
	last := w.newChannel(admin, "two", protocol.ChannelText, public).ID
	move := func() []protocol.Channel {
		t.Helper()
		at := w.turn(admin)
		at.Lease.Command = 7
		r := w.mustSucceed(w.run(w.s.moveChannelUp(at, protocol.MoveChannelUp{ID: last})))
		return *r.reply.(*[]protocol.Channel)
	}
	first := move()
	w.activate(w.s.id)
	if again := move(); !reflect.DeepEqual(again, first) {
		t.Errorf("moved again: %v, then %v", first, again)
	}
}
