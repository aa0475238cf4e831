package connection_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// A quiet community publishes no presence events. A window of it polls which of its members are online, and
// no others. A member that leaves the window counts as offline. When the community is small again,
// the client gets the state once more before events take over.
func TestWindowOfAQuietCommunity(t *testing.T) {
	testenv.Part(t, "packages")
	env := newEnvironment(t)
	u, a, b, other := newUser(), newUser(), newUser(), newUser()
	community := protocol.CommunityID(newChannel())
	shown := [2]protocol.UserID{a, b}
	env.runOperation = func(*protocol.Operation, protocol.Caller, json.RawMessage) (any, error) {
		env.mu.Lock()
		defer env.mu.Unlock()
		return json.RawMessage(fmt.Sprintf(`[{"userId":"%s"},{"userId":"%s"}]`, shown[0], shown[1])), nil
	}
	env.update(func() {
		env.topics[u] = []protocol.Topic{protocol.CommunityTopic(community)}
		env.online, env.quiet, env.onlineMembers = 5000, true, []protocol.UserID{a, other}
	})
	c, _ := hello(t, env.nodes[0], u)
	c.send(fmt.Sprintf(`{"id":1,"op":"member.window","d":{"communityId":"%s","count":2}}`, community))
	c.expect(fmt.Sprintf(`{"id":1,"ok":[{"userId":"%s"},{"userId":"%s"}]}`, a, b))
	c.expect(fmt.Sprintf(`{"ev":"presence.count","d":{"communityId":"%s","online":5000}}`, community))
	c.expect(fmt.Sprintf(`{"ev":"presence.window","d":{"communityId":"%s","online":["%s"],"offline":["%s"]}}`, community, a, b))
	env.update(func() { env.onlineMembers = []protocol.UserID{b} })
	c.expect(fmt.Sprintf(`{"ev":"presence.window","d":{"communityId":"%s","online":["%s"],"offline":["%s"]}}`, community, b, a))
	env.update(func() { env.onlineMembers = []protocol.UserID{b, other} }) // not in the window
	env.update(func() { env.onlineMembers = []protocol.UserID{other} })
	c.expect(fmt.Sprintf(`{"ev":"presence.window","d":{"communityId":"%s","online":[],"offline":["%s"]}}`, community, b))

	env.update(func() { env.onlineMembers = []protocol.UserID{a, b, other} })
	c.expect(fmt.Sprintf(`{"ev":"presence.window","d":{"communityId":"%s","online":["%s","%s"],"offline":[]}}`, community, a, b))
	env.update(func() { shown[0] = other })
	env.publish(protocol.Fanout{Name: "userKicked", Topics: []protocol.Topic{protocol.CommunityTopic(community)}})
	c.expect(`{"n":1,"ev":"userKicked"}`)
	c.expect(fmt.Sprintf(`{"ev":"memberWindow","d":{"communityId":"%s","count":2,"rows":[{"index":0,"row":{"userId":"%s"}}]}}`, community, other))
	c.expect(fmt.Sprintf(`{"ev":"presence.window","d":{"communityId":"%s","online":["%s"],"offline":["%s"]}}`, community, other, a))

	env.update(func() { env.quiet, env.onlineMembers = false, []protocol.UserID{b} })
	c.expect(fmt.Sprintf(`{"ev":"presence.window","d":{"communityId":"%s","online":[],"offline":["%s"]}}`, community, other))
	env.update(func() { env.onlineMembers = nil }) // events inform the client now
	c.send(fmt.Sprintf(`{"id":2,"op":"member.window","d":{"communityId":"%s","count":0}}`, community))
	c.expect(`{"id":2,"ok":null}`)
}

// The connection asks again if the community does not answer how many members are online.
func TestWindowAfterFailedCount(t *testing.T) {
	testenv.Part(t, "packages")
	env := newEnvironment(t)
	u, community := newUser(), protocol.CommunityID(newChannel())
	env.runOperation = func(*protocol.Operation, protocol.Caller, json.RawMessage) (any, error) {
		return json.RawMessage(`[]`), nil
	}
	env.update(func() {
		env.topics[u] = []protocol.Topic{protocol.CommunityTopic(community)}
		env.online, env.quiet, env.failingCounts = 5000, true, 1
	})
	c, _ := hello(t, env.nodes[0], u)
	c.send(fmt.Sprintf(`{"id":1,"op":"member.window","d":{"communityId":"%s","count":2}}`, community))
	c.expect(`{"id":1,"ok":[]}`)
	c.expect(fmt.Sprintf(`{"ev":"presence.count","d":{"communityId":"%s","online":5000}}`, community))
}

// A member who leaves a community causes no event. Windows are still updated, and the window of
// that member is emptied.
func TestWindowWhenMembersLeave(t *testing.T) {
	env := newEnvironment(t)
	u, community := newUser(), protocol.CommunityID(newChannel())
	rows := `["ada","mia"]`
	env.update(func() { env.topics[u] = []protocol.Topic{protocol.CommunityTopic(community)}; env.online = 2 })
	env.runOperation = func(*protocol.Operation, protocol.Caller, json.RawMessage) (any, error) {
		env.mu.Lock()
		defer env.mu.Unlock()
		if rows == "" {
			return nil, protocol.ErrForbidden
		}
		return json.RawMessage(rows), nil
	}
	leave := func(u protocol.UserID) {
		env.sendToRelays(&protocol.MoveSockets{SocketsOf: protocol.UserTopic(u), Leave: (&protocol.MemberLeft{Community: community}).Topics()})
	}
	c, _ := hello(t, env.nodes[0], u)
	c.send(fmt.Sprintf(`{"id":1,"op":"member.window","d":{"communityId":"%s","count":50}}`, community))
	c.expectAnyOrder(`{"id":1,"ok":`+rows+`}`, fmt.Sprintf(`{"ev":"presence.count","d":{"communityId":"%s","online":2}}`, community))
	env.update(func() { rows = `["ada"]`; env.online = 1 })
	leave(newUser())
	c.expectAnyOrder(fmt.Sprintf(`{"ev":"memberWindow","d":{"communityId":"%s","count":1,"rows":[]}}`, community),
		fmt.Sprintf(`{"ev":"presence.count","d":{"communityId":"%s","online":1}}`, community))
	env.update(func() { rows = "" })
	leave(u)
	c.expect(fmt.Sprintf(`{"ev":"memberWindow","d":{"communityId":"%s","count":0,"rows":[]}}`, community))
}

// A client may close a window before its login is done.
func TestWindowBeforeReady(t *testing.T) {
	env := newEnvironment(t)
	c := dial(t, env.nodes[0], "/ws", nil)
	c.sendTogether(`{"op":"hello","d":{"token":"`+token(newUser())+`"}}`,
		fmt.Sprintf(`{"id":2,"op":"member.window","d":{"communityId":"%s","count":0}}`, newChannel()))
	if got := []string{c.next(), c.next()}; !slices.Contains(got, `{"id":2,"ok":null}`) {
		t.Errorf("got %q", got)
	}
}

// Changes that happen while the first rows of a window are read are sent afterwards, also when the window was
// requested before the greeting.
func TestWindowChangesWhileItOpens(t *testing.T) {
	for _, early := range []bool{false, true} {
		env := newEnvironment(t)
		u, community := newUser(), protocol.CommunityID(newChannel())
		topic := protocol.CommunityTopic(community)
		env.update(func() { env.topics[u] = []protocol.Topic{topic} })
		var first sync.Once
		reading, release := make(chan struct{}), make(chan struct{})
		env.runOperation = func(*protocol.Operation, protocol.Caller, json.RawMessage) (any, error) {
			rows := json.RawMessage(`["after"]`)
			first.Do(func() {
				rows = json.RawMessage(`["before"]`)
				close(reading)
				<-release
			})
			return rows, nil
		}
		c := dial(t, env.nodes[0], "/ws", nil)
		window := fmt.Sprintf(`{"id":1,"op":"member.window","d":{"communityId":"%s","count":1}}`, community)
		if early {
			c.sendTogether(`{"op":"hello","d":{"token":"`+token(u)+`"}}`, window)
			c.next()
		} else {
			c.hello(u)
			c.send(window)
		}
		<-reading
		env.publish(protocol.Fanout{Name: "userKicked", Topics: []protocol.Topic{topic}})
		env.publish(protocol.Fanout{Name: "mark", Topics: []protocol.Topic{protocol.UserTopic(u)}})
		c.expect(`{"n":1,"ev":"userKicked"}`)
		c.expect(`{"n":2,"ev":"mark"}`) // now the connection knows of the change
		close(release)
		c.expect(`{"id":1,"ok":["before"]}`)
		c.expectAnyOrder(fmt.Sprintf(`{"ev":"memberWindow","d":{"communityId":"%s","count":1,"rows":[{"index":0,"row":"after"}]}}`, community),
			fmt.Sprintf(`{"ev":"presence.count","d":{"communityId":"%s","online":0}}`, community))
	}
}

// A focused client receives presence events only of the communities for which it has a window.
func TestWindowOfAFocusedClient(t *testing.T) {
	env := newEnvironment(t)
	u, watched, other := newUser(), protocol.CommunityID(newChannel()), protocol.CommunityID(newChannel())
	env.update(func() {
		env.topics[u] = []protocol.Topic{protocol.CommunityTopic(watched), protocol.CommunityTopic(other)}
	})
	c := dial(t, env.nodes[0], "/ws", nil)
	c.send(fmt.Sprintf(`{"op":"hello","d":{"token":%q,"mode":"focused"}}`, token(u)))
	c.next()
	window := func(id, count int, answer string) {
		t.Helper()
		c.send(fmt.Sprintf(`{"id":%d,"op":"member.window","d":{"communityId":"%s","count":%d}}`, id, watched, count))
		c.expect(fmt.Sprintf(`{"id":%d,"ok":%s}`, id, answer))
	}
	publishOnline := func() {
		for _, id := range []protocol.CommunityID{other, watched} {
			env.publish(protocol.Fanout{
				Name: "userOnline", Topics: []protocol.Topic{protocol.CommunityTopic(id)},
				Payload: []byte(`"` + id.String() + `"`),
			})
		}
	}
	publishOnline() // not received
	env.update(func() {
		env.runOperation = func(*protocol.Operation, protocol.Caller, json.RawMessage) (any, error) {
			return json.RawMessage(`[]`), nil
		}
	})
	window(1, 10, `[]`)
	c.expect(fmt.Sprintf(`{"ev":"presence.count","d":{"communityId":"%s","online":0}}`, watched))
	publishOnline()
	c.expect(fmt.Sprintf(`{"n":1,"ev":"userOnline","d":"%s"}`, watched))
	window(2, 0, `null`)
	publishOnline()
	env.sendToRelays(&protocol.Fanout{Name: "mark", Topics: []protocol.Topic{protocol.UserTopic(u)}})
	c.expect(`{"n":2,"ev":"mark"}`)
}
