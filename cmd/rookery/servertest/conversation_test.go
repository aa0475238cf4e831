package servertest

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// These limits keep all messages of a channel on one page, which the viewers compare.
const (
	simulationBursts   = 3
	burstSteps         = 8 // per user and burst
	maxChannelMessages = 36
)

// messageSimulation has three users of a community, on two nodes, who send and change messages at
// random and at the same time.
type messageSimulation struct {
	t       *testing.T
	stage   *stage
	scene   *scene
	nodes   []*node
	people  []string
	tokens  map[string]string
	viewers []*viewer
	steps   atomic.Int64

	mu      sync.Mutex
	sent    map[string][]string // message ids by channel
	replies map[string][]string // reply ids by channel
}

var simulationWords = []string{"alpha", "beta", "gamma", "alphabet", "東京"}

func newMessageSimulation(t *testing.T, stage *stage, nodes []*node) *messageSimulation {
	t.Helper()
	c := &messageSimulation{
		t: t, stage: stage, scene: stage.newScene(t, personaOf('A')), nodes: nodes, people: []string{"me", "target", "witness"},
		tokens: map[string]string{}, sent: map[string][]string{}, replies: map[string][]string{},
	}
	for i, name := range c.people {
		c.tokens[name] = stage.token(t, c.scene.id(name), newID())
		c.viewers = append(c.viewers, newViewer(t, name, nodes[i%len(nodes)], c.scene, c.tokens[name]))
	}
	for _, name := range []string{"message", "own", "pinned", "reacted"} {
		c.sent[c.scene.vars["general"]] = append(c.sent[c.scene.vars["general"]], c.scene.vars[name])
	}
	return c
}

// insertFile inserts the row of an uploaded picture and returns its id.
func (s *messageSimulation) insertFile(user string) string {
	id := newID()
	_, err := s.stage.db.Exec(within(s.t), `INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_path)
		VALUES ($1, 'f.png', 'image/png', 'IMAGE', 0, 'x', $2, 'MESSAGE_ATTACHMENT', $3)`, id, s.scene.id(user), id.String())
	if err != nil {
		s.t.Error(err)
	}
	return id.String()
}

// act performs one random action as a user, through a random node.
func (s *messageSimulation) act(random *rand.Rand, user string) {
	s.steps.Add(1)
	a := s.newAction(random, user)
	n := random.IntN(26)
	if a.message == "" {
		n = 0
	}
	switch n {
	case 0, 1, 2, 3, 4, 5:
		if !a.channelFull {
			a.send("/api/messages", s.sent, map[string]any{"channelId": a.channel})
		}
	case 6, 7, 8:
		a.call("PATCH", "/api/messages/"+a.message, map[string]any{"spans": a.randomSpans()}, nil)
	case 9:
		a.call("PATCH", "/api/messages/"+a.message, map[string]any{"attachments": []string{s.insertFile(user)}}, nil)
	case 10, 11:
		a.call("DELETE", "/api/messages/"+a.message, nil, nil)
	case 12:
		a.call("DELETE", "/api/moderation/message/"+a.message, nil, nil)
	case 13, 14:
		a.call("POST", "/api/messages/reactions", a.randomReaction(), nil)
	case 15:
		a.call("DELETE", "/api/messages/reactions", a.randomReaction(), nil)
	case 16:
		a.call("POST", "/api/moderation/pin/"+a.message, nil, nil)
	case 17:
		a.call("DELETE", "/api/moderation/pin/"+a.message, nil, nil)
	case 18:
		a.call("POST", "/api/messages/"+a.message+"/attachments", map[string]any{"fileId": s.insertFile(user)}, nil)
	case 19:
		a.call("POST", "/api/messages/"+a.message+"/attachments", map[string]any{}, nil)
	case 20, 21, 22, 23:
		if !a.threadsFull {
			a.send("/api/threads/"+a.parent+"/replies", s.replies, map[string]any{})
		}
	case 24:
		a.call("POST", "/api/threads/"+a.parent+"/subscribe", nil, nil)
	default:
		a.call("DELETE", "/api/threads/"+a.parent+"/subscribe", nil, nil)
	}
}

// randomAction is what a random action of a user refers to.
type randomAction struct {
	*messageSimulation
	random      *rand.Rand
	user        string
	api         load.API
	channel     string
	parent      string // message whose thread gets a reply
	message     string // message or reply to change, "" if there is none
	channelFull bool
	threadsFull bool
}

func (s *messageSimulation) newAction(random *rand.Rand, user string) *randomAction {
	a := &randomAction{messageSimulation: s, random: random, user: user, api: s.nodes[random.IntN(len(s.nodes))].api().WithToken(s.tokens[user])}
	a.channel = s.scene.vars[[]string{"general", "private"}[random.IntN(2)]]
	if user == "target" {
		a.channel = s.scene.vars["general"]
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	messages, replies := s.sent[a.channel], s.replies[a.channel]
	a.channelFull, a.threadsFull = len(messages) >= maxChannelMessages, len(replies) >= maxChannelMessages
	if len(messages) > 0 {
		a.message = messages[random.IntN(len(messages))]
	}
	a.parent = s.scene.vars["message"] // all viewers show this thread
	if a.channel != s.scene.vars["general"] || random.IntN(3) == 0 {
		a.parent = a.message
	}
	if len(replies) > 0 && random.IntN(3) == 0 {
		a.message = replies[random.IntN(len(replies))]
	}
	return a
}

// randomSpans returns the spans of a message, which may mention a user.
func (a *randomAction) randomSpans() []map[string]string {
	text := simulationWords[a.random.IntN(len(simulationWords))] + " " + simulationWords[a.random.IntN(len(simulationWords))]
	spans := []map[string]string{{"type": "PLAINTEXT", "text": text}}
	if a.random.IntN(4) == 0 {
		mentioned := a.people[a.random.IntN(len(a.people))]
		spans = append(spans, map[string]string{"type": "USER_MENTION", "text": "@" + mentioned, "userId": a.scene.vars[mentioned]})
	}
	return spans
}

func (a *randomAction) randomReaction() map[string]string {
	return map[string]string{"messageId": a.message, "emoji": []string{"👍", "🎉"}[a.random.IntN(2)]}
}

// call sends a request. It accepts refusals, because other users may have changed the message or
// the user may lack the permission.
func (a *randomAction) call(method, path string, body, reply any) {
	err := a.api.Call(within(a.t), method, path, body, reply)
	if code := status(err); err != nil && code != 400 && code != 403 && code != 404 && code != 409 {
		a.t.Errorf("%s: %s %s: %v", a.user, method, path, err)
	}
}

// send sends a message or a reply and adds its id to sent.
func (a *randomAction) send(path string, sent map[string][]string, body map[string]any) {
	body["spans"], body["attachments"], body["pendingAttachments"] = a.randomSpans(), []string{}, a.random.IntN(3)
	if a.random.IntN(4) == 0 {
		body["attachments"] = []string{a.insertFile(a.user)}
	}
	var m struct{ ID string }
	if a.call("POST", path, body, &m); m.ID != "" {
		a.mu.Lock()
		sent[a.channel] = append(sent[a.channel], m.ID)
		a.mu.Unlock()
	}
}

// burst has all users act at the same time.
func (s *messageSimulation) burst(random *rand.Rand) {
	var users sync.WaitGroup
	for _, user := range s.people {
		ownRandom := rand.New(rand.NewPCG(random.Uint64(), 0)) //nolint:gosec // a test
		users.Go(func() {
			for range burstSteps {
				s.act(ownRandom, user)
			}
		})
	}
	users.Wait()
}

// verifyViewers waits until all viewers have received all events, and compares what each shows with
// what a new client gets.
func (s *messageSimulation) verifyViewers() {
	s.t.Helper()
	var m struct{ ID string }
	if err := s.nodes[0].api().WithToken(s.tokens["me"]).Call(within(s.t), "POST", "/api/messages", load.MessageBody(s.scene.vars["general"], "last message"), &m); err != nil {
		s.t.Fatal(err)
	}
	for i := range s.viewers {
		await(s.t, s.viewers[i].name+" receives the last message", func() bool {
			v := s.viewers[i]
			if v.isDisconnected() { // the server closed the connection, so the client connects again
				s.reconnect(i, s.nodes[0])
				return true
			}
			v.mu.Lock()
			defer v.mu.Unlock()
			return slices.ContainsFunc(v.events, func(e receivedEvent) bool { return e.name == "newMessage" && strings.Contains(string(e.payload), m.ID) })
		})
		v := s.viewers[i]
		v.awaitFreshModel(s.t, func(string) bool { return false })
		s.verifySearch(v)
		s.verifyAround(v)
	}
}

// shown returns the messages of a view, the newest first.
func (v *viewer) shown(name string) (list []map[string]any) {
	page, _ := v.model[name].(map[string]any)
	messages, _ := page["messages"].([]any)
	for _, m := range messages {
		list = append(list, m.(map[string]any))
	}
	return list
}

// verifySearch compares the results of searches, which include replies, with the messages that the
// viewer shows.
func (s *messageSimulation) verifySearch(v *viewer) {
	s.t.Helper()
	shown := v.shown("messages")
	for _, id := range s.replies[s.scene.vars["general"]] {
		var m map[string]any
		if err := v.api.Call(within(s.t), "GET", "/api/messages/"+id, nil, &m); err == nil {
			shown = append(shown, m)
		} else if code := status(err); code != 403 && code != 404 {
			s.t.Errorf("reply as %s: %v", v.name, err)
		}
	}
	for _, word := range simulationWords {
		var found []struct{ ID string }
		if err := v.api.Call(within(s.t), "GET", "/api/messages/search/channel/"+s.scene.vars["general"]+"?limit=100&q="+word, nil, &found); err != nil {
			s.t.Errorf("search as %s: %v", v.name, err)
		}
		sentAt := map[string]string{}
		for _, m := range shown {
			if text, _ := m["searchText"].(string); strings.Contains(text, word) {
				sentAt[m["id"].(string)] = fmt.Sprint(m["sentAt"])
			}
		}
		gotTimes := make([]string, len(found))
		for i := range found {
			gotTimes[i] = sentAt[found[i].ID] // "" if the viewer does not show the message
		}
		wantTimes := slices.Sorted(maps.Values(sentAt))
		slices.Reverse(wantTimes)
		if !slices.Equal(gotTimes, wantTimes) {
			s.t.Errorf("search for %q as %s: got %v, want the messages sent at %v", word, v.name, found, wantTimes)
		}
	}
}

// verifyAround compares pages around a message with the messages that the viewer shows.
func (s *messageSimulation) verifyAround(v *viewer) {
	s.t.Helper()
	shown := v.shown("messages")
	for i := 0; i < len(shown); i += 9 {
		var page struct{ Messages []map[string]any }
		path := fmt.Sprintf("/api/messages/channel/%s/around/%s?limit=7", s.scene.vars["general"], shown[i]["id"])
		if err := v.api.Call(within(s.t), "GET", path, nil, &page); err != nil {
			s.t.Errorf("around as %s: %v", v.name, err)
		}
		for _, m := range page.Messages {
			withoutUnannounced(m)
		}
		if want := shown[max(0, i-3):min(len(shown), i+4)]; encodeJSON(page.Messages) != encodeJSON(want) {
			a, b := firstDifference(page.Messages, want)
			s.t.Errorf("page around message %d as %s\n%s\nbut the viewer shows\n%s", i, v.name, a, b)
		}
	}
}

// reconnect replaces a viewer by a new client on another node.
func (s *messageSimulation) reconnect(i int, n *node) {
	s.t.Helper()
	v := s.viewers[i]
	v.socket.Close()
	s.viewers[i] = newViewer(s.t, v.name, n, s.scene, s.tokens[v.name])
}

// TestConversations has users do at random everything that changes a message, while clients
// reconnect and a node restarts. Every client, which applies events, must show and find what a new
// client does. ROOKERY_TEST_SEED repeats a failure.
func TestConversations(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	rounds := testenv.Size(2, 60)
	seed := testSeed(t)
	random := rand.New(rand.NewPCG(seed, 1)) //nolint:gosec // a test
	url := pgtest.URL(t)
	nodes := startCluster(t, url, 2)
	stage := newStage(t, url, nodes...)
	var steps int64
	for i := range rounds {
		c := newMessageSimulation(t, stage, nodes)
		for b := range simulationBursts {
			c.burst(random)
			c.verifyViewers()
			switch b {
			case 1: // the channels of this node move to the other node and back
				if err := nodes[1].stop(); err != nil {
					t.Fatal(err)
				}
				nodes[1].start()
				for _, n := range nodes {
					awaitMembers(t, n, 2)
				}
				for i := range c.viewers {
					if i%2 == 1 {
						c.reconnect(i, nodes[1])
					}
				}
			case 0:
				c.reconnect(random.IntN(len(c.viewers)), nodes[random.IntN(2)])
			}
		}
		for _, v := range c.viewers {
			v.socket.Close()
		}
		steps += c.steps.Load()
		t.Logf("round %d: %d steps, %d messages, %d replies", i+1, steps, len(c.sent[c.scene.vars["general"]]), len(c.replies[c.scene.vars["general"]]))
		if t.Failed() {
			return
		}
	}
	expectCleanLogs(t, nodes...)
}
