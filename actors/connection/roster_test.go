package connection_test

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// fakeRoster is the member list of every community of an environment, whose mutex guards it.
type fakeRoster struct {
	members []protocol.UserID // in the order of the list
	status  string            // of every member
	refused protocol.UserID   // may not read the list

	operations, profileReads, resorts int
	readers                           []int // of each query
}

func (r *fakeRoster) answer(q *protocol.RosterQuery) *protocol.RosterAnswer {
	if q == nil {
		return nil
	}
	if r == nil {
		return &protocol.RosterAnswer{}
	}
	r.readers = append(r.readers, len(q.Readers))
	if q.Resort {
		r.resorts++
	}
	a := &protocol.RosterAnswer{}
	for _, u := range q.Readers {
		a.MayShare = append(a.MayShare, u != r.refused)
	}
	for _, part := range q.Ranges {
		var members []protocol.RosterMember
		for _, u := range r.members[part.Offset : part.Offset+part.Limit] {
			members = append(members, protocol.RosterMember{User: u})
		}
		a.Members = append(a.Members, members)
	}
	return a
}

func (r *fakeRoster) row(u protocol.UserID, withLastSeen bool) protocol.RosterRow {
	profile := protocol.PublicUser{ID: u, Status: new(r.status)}
	if withLastSeen {
		profile.LastSeen = new(protocol.Instant(1000))
	}
	return protocol.RosterMember{User: u}.Row(profile)
}

// firstTwo returns the reply for a window on the first two rows.
func (r *fakeRoster) firstTwo(withLastSeen bool) *protocol.Roster {
	rows := []protocol.RosterRow{r.row(r.members[0], withLastSeen), r.row(r.members[1], withLastSeen)}
	return &protocol.Roster{Groups: []protocol.RosterGroup{}, Rows: rows}
}

func (env *environment) readProfiles(_ context.Context, users []protocol.UserID) (profiles []protocol.PublicUser, _ error) {
	env.update(func() {
		env.roster.profileReads++
		for _, u := range users {
			profiles = append(profiles, env.roster.row(u, true).User)
		}
	})
	return profiles, nil
}

// rosterTest is a quiet community with two members. Clients have windows on both rows.
type rosterTest struct {
	*environment
	list      *fakeRoster
	community protocol.CommunityID
}

func newRosterTest(t *testing.T) *rosterTest {
	list := &fakeRoster{members: []protocol.UserID{newUser(), newUser()}}
	rt := &rosterTest{environment: newEnvironment(t), list: list, community: protocol.CommunityID(newChannel())}
	rt.update(func() {
		rt.roster, rt.quiet, rt.online = list, true, 5000
		rt.runOperation = func(_ *protocol.Operation, caller protocol.Caller, _ json.RawMessage) (any, error) {
			rt.mu.Lock()
			defer rt.mu.Unlock()
			list.operations++
			if caller.UserID == list.refused {
				return nil, protocol.ErrForbidden
			}
			return list.firstTwo(true), nil
		}
	})
	return rt
}

func (rt *rosterTest) open(u protocol.UserID, compact bool) *client {
	rt.t.Helper()
	var want []byte
	rt.update(func() {
		rt.topics[u] = []protocol.Topic{protocol.CommunityTopic(rt.community)}
		want = must(json.Marshal(rt.list.firstTwo(!compact)))
	})
	c, _ := hello(rt.t, rt.nodes[0], u)
	c.send(fmt.Sprintf(`{"id":1,"op":"member.window","d":{"communityId":"%s","offset":0,"count":2,"compact":%t}}`, rt.community, compact))
	c.expect(fmt.Sprintf(`{"id":1,"ok":%s}`, want))
	return c
}

// event returns a memberWindow event with the fields that follow the community.
func (rt *rosterTest) event(fields string) string {
	return fmt.Sprintf(`{"ev":"memberWindow","d":{"communityId":"%s",%s}}`, rt.community, fields)
}

// bothRows returns the event that has both rows.
func (rt *rosterTest) bothRows(withLastSeen bool) string {
	rows := rt.list.firstTwo(withLastSeen).Rows
	return rt.event(fmt.Sprintf(`"count":2,"rows":[{"index":0,"row":%s},{"index":1,"row":%s}]`, must(json.Marshal(rows[0])), must(json.Marshal(rows[1]))))
}

const swappedRows = `"count":2,"rows":[],"moved":[{"index":0,"from":1,"count":1},{"index":1,"from":0,"count":1}]`

// The reads of a roster don't depend on the number of its windows, and a window gets nothing but its changes.
func TestRosterIsShared(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	rt := newRosterTest(t)
	var clients []*client
	for range 20 {
		clients = append(clients, rt.open(newUser(), true /* compact */))
	}
	full := rt.open(newUser(), false /* compact */)
	full.expect(fmt.Sprintf(`{"ev":"presence.count","d":{"communityId":"%s","online":5000}}`, rt.community))

	rt.update(func() { slices.Reverse(rt.list.members) }) // without an event, as in a quiet community
	for _, c := range clients {
		c.expect(rt.event(swappedRows))
	}
	full.expect(rt.bothRows(true))
	rt.update(func() {
		if l := rt.list; l.operations != 1 || l.profileReads != 1 || l.resorts != 0 || l.readers[len(l.readers)-1] != 21 {
			t.Errorf("got %+v, want one operation, one read of profiles, and one query for all readers", l)
		}
		rt.list.status = "away"
	})

	rt.publish(protocol.Fanout{Name: "userProfileUpdated", Topics: []protocol.Topic{protocol.CommunityTopic(rt.community)}})
	for _, c := range clients {
		c.expectAnyOrder(`{"n":1,"ev":"userProfileUpdated"}`, rt.bothRows(false))
	}
	rt.update(func() {
		// Connections report the event one by one, so it may cause a second update.
		if l := rt.list; l.operations != 1 || l.profileReads > 1+l.resorts || l.resorts == 0 {
			t.Errorf("got %+v, want no further operation, and one read of names and their order for each update", l)
		}
	})
}

// A reader who loses the permission doesn't get the change that the others get, and cannot open the window again.
func TestRosterOfARefusedReader(t *testing.T) {
	t.Parallel()
	rt, u := newRosterTest(t), newUser()
	other, refused := rt.open(newUser(), true /* compact */), rt.open(u, true /* compact */)
	rt.update(func() { rt.list.refused = u; slices.Reverse(rt.list.members) })
	other.expect(rt.event(swappedRows))
	refused.expect(rt.event(`"count":0,"rows":[]`))
	refused.send(fmt.Sprintf(`{"id":2,"op":"member.window","d":{"communityId":"%s","offset":0,"count":2}}`, rt.community))
	var reply struct{ Err struct{ Status int } }
	if got := refused.next(); json.Unmarshal([]byte(got), &reply) != nil || reply.Err.Status != 403 {
		t.Errorf("got %s", got)
	}
}

// A node keeps a roster until its last window is closed or loses its socket, even if that session is parked.
func TestRosterEndsWithItsWindows(t *testing.T) {
	t.Parallel()
	rt := newRosterTest(t)
	closing, breaking := rt.open(newUser(), true /* compact */), rt.open(newUser(), true /* compact */)
	closing.send(fmt.Sprintf(`{"id":2,"op":"member.window","d":{"communityId":"%s","count":0}}`, rt.community))
	closing.expect(`{"id":2,"ok":null}`)
	server := rt.nodes[0].server
	if n := server.SharedRosters(); n != 1 {
		t.Fatalf("the node has %d rosters, want 1", n)
	}
	breaking.conn.Close()
	eventually(t, "the node drops the roster", func() bool { return server.SharedRosters() == 0 })
}
