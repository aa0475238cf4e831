package servertest

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/media/sfu"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// webhookProxy receives the webhooks of a media server and forwards them to a node. Tests can hold them back.
type webhookProxy struct {
	t *testing.T

	inFlight sync.RWMutex // read-locked while a webhook is forwarded

	mu               sync.Mutex
	unavailableUntil time.Time               // the proxy refuses connections until then
	target           string                  // URL of the node that gets the webhooks
	shouldHold       func(event string) bool // selects the webhooks to hold back; nil for none
	held             []webhook
	handled          chan struct{} // gets a value for each webhook
}

// webhook is a request of the media server.
type webhook struct {
	event, sid string // sid is the id of the participant
	header     http.Header
	body       []byte
}

// startWebhookProxy starts a proxy, and returns the URL for the configuration of the media server.
func startWebhookProxy(t *testing.T) (p *webhookProxy, url string) {
	t.Helper()
	p = &webhookProxy{t: t, handled: make(chan struct{}, 1000)}
	server := httptest.NewServer(p)
	t.Cleanup(server.Close)
	return p, server.URL
}

func (p *webhookProxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if p.unavailable() {
		panic(http.ErrAbortHandler)
	}
	body, err := io.ReadAll(r.Body)
	if err != nil {
		p.t.Error(err)
		return
	}
	var content struct {
		Event       string
		Participant struct{ Sid string }
	}
	if err := json.Unmarshal(body, &content); err != nil {
		p.t.Errorf("webhook %q: %v", body, err)
	}
	hook := webhook{content.Event, content.Participant.Sid, r.Header, body}
	p.inFlight.RLock()
	p.mu.Lock()
	hold := p.shouldHold != nil && p.shouldHold(hook.event)
	if hold {
		p.held = append(p.held, hook)
	}
	p.mu.Unlock()
	if !hold {
		p.deliver(hook)
	}
	p.inFlight.RUnlock()
	w.WriteHeader(http.StatusCreated)
	p.handled <- struct{}{}
}

// untilFirstReport is a value for unavailableUntil: the proxy refuses connections, and accepts them again ten
// seconds after the first webhook.
var untilFirstReport = time.Unix(1<<40, 0)

// unavailable reports whether the proxy refuses connections now.
func (p *webhookProxy) unavailable() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.unavailableUntil.Equal(untilFirstReport) {
		p.unavailableUntil = time.Now().Add(10 * time.Second)
	}
	return time.Now().Before(p.unavailableUntil)
}

// deliver forwards a webhook to the target, which must accept it.
func (p *webhookProxy) deliver(hook webhook) {
	p.mu.Lock()
	target := p.target
	p.mu.Unlock()
	req, err := http.NewRequestWithContext(within(p.t), http.MethodPost, target, bytes.NewReader(hook.body))
	if err != nil {
		p.t.Error(err)
		return
	}
	req.Header = hook.header.Clone()
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		p.t.Error(err)
		return
	}
	_ = res.Body.Close()
	if res.StatusCode != http.StatusCreated {
		p.t.Errorf("the node answered the webhook %s with %d, want 201", hook.event, res.StatusCode)
	}
}

// setTarget sets the URL to which the proxy forwards webhooks.
func (p *webhookProxy) setTarget(url string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.target = url
}

// holdBack holds back the webhooks of selected events from now on, or none for nil. It waits until earlier
// webhooks have arrived.
func (p *webhookProxy) holdBack(selected func(event string) bool) {
	p.inFlight.Lock()
	defer p.inFlight.Unlock()
	p.mu.Lock()
	defer p.mu.Unlock()
	p.shouldHold, p.held = selected, nil
}

// awaitHeld waits until the proxy holds back a webhook of an event.
func (p *webhookProxy) awaitHeld(event string) webhook {
	p.t.Helper()
	for {
		p.mu.Lock()
		for _, hook := range p.held {
			if hook.event == event {
				p.mu.Unlock()
				return hook
			}
		}
		p.mu.Unlock()
		awaitValue(p.t, "the media server sends the webhook "+event, p.handled)
	}
}

// startLiveKit starts a media server that belongs to no node. command runs it, usually testenv.MediaServer.
// It returns the server, its URL, and the flags with which a node uses it.
func startLiveKit(t *testing.T, webhook string, command ...string) (url string, flags []string) {
	t.Helper()
	const key, secret = "outside", "a-secret-of-more-than-thirty-two-characters"
	media, err := sfu.Start(sfu.Config{Key: key, Secret: secret, Command: command, Webhook: webhook})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(media.Stop)
	api, err := media.AwaitReady(within(t))
	if err != nil {
		t.Fatal(err)
	}
	url = "ws" + strings.TrimPrefix(api, "http")
	return url, []string{"--voice", "on", "--livekit-url", url, "--livekit-api-key", key, "--livekit-api-secret", secret}
}

// TestVoiceExternal uses an external media server whose webhooks are delayed, repeated and lost.
func TestVoiceExternal(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	webhooks, webhookURL := startWebhookProxy(t)
	url, flags := startLiveKit(t, webhookURL, testenv.MediaServer(t))
	n := startNode(t, append(flags, "--database-url", pgtest.URL(t))...)
	webhooks.setTarget(n.url() + reportPath)
	s := newCallScene(t, []*node{n})
	alice, bob, carol := s.addUser("alice", 0), s.addUser("bob", 0), s.addUser("carol", 0)
	lounge := s.newVoiceChannel(s.owner.Community, "lounge")

	first, token := alice.enterCall(t, "/api/livekit/token", lounge)
	if token.URL != url {
		t.Errorf("the token names the media server %s, want %s", token.URL, url)
	}
	s.driver.expect("bob", "voiceChannelUserJoined", 1)

	// Alice connects again. The webhook that her first connection ended arrives late, and twice.
	webhooks.holdBack(func(event string) bool { return event == "participant_left" })
	alice.connect(t, token.Token)
	late := webhooks.awaitHeld("participant_left")
	if late.sid != first.LocalParticipant.SID() {
		t.Errorf("the webhook is about participant %s, want %s", late.sid, first.LocalParticipant.SID())
	}
	webhooks.holdBack(nil)
	bob.enterCall(t, "/api/livekit/token", lounge)
	s.driver.expect("bob", "voiceChannelUserJoined", 2)
	webhooks.deliver(late)
	webhooks.deliver(late)
	room, _ := carol.enterCall(t, "/api/livekit/token", lounge)
	s.driver.expect("bob", "voiceChannelUserJoined", 3)
	if n := len(s.driver.received("bob", "voiceChannelUserLeft")); n != 0 {
		t.Errorf("bob received %d voiceChannelUserLeft, want none", n)
	}
	bob.checkParticipants(t, lounge, alice, bob, carol)

	// All webhooks are lost. The node must notice changes nevertheless.
	webhooks.holdBack(func(string) bool { return true })
	room.Disconnect()
	dave := s.addUser("dave", 0)
	dave.enterCall(t, "/api/livekit/token", lounge)
	webhooks.awaitHeld("participant_left")
	webhooks.awaitHeld("participant_joined")
	s.expectUser("bob", "voiceChannelUserLeft", 1, carol)
	s.expectUser("bob", "voiceChannelUserJoined", 4, dave)
	expectCleanLogs(t, n)
}

// TestVoiceWebhookRetry makes the node unavailable for webhooks for ten seconds. The node does not poll the
// media server, which must retry. Then the node shows who is in the call, and nobody who has left
// during the outage.
func TestVoiceWebhookRetry(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	webhooks, webhookURL := startWebhookProxy(t)
	webhooks.unavailableUntil = untilFirstReport
	_, flags := startLiveKit(t, webhookURL, testenv.MediaServer(t))
	n := startNode(t, append(flags, "--database-url", pgtest.URL(t), "--voice-reconcile-interval", "1h")...)
	webhooks.setTarget(n.url() + reportPath)
	s := newCallScene(t, []*node{n})
	alice, bob, carol := s.addUser("alice", 0), s.addUser("bob", 0), s.addUser("carol", 0)
	lounge := s.newVoiceChannel(s.owner.Community, "lounge")
	room, _ := bob.enterCall(t, "/api/livekit/token", lounge)
	room.Disconnect()
	alice.enterCall(t, "/api/livekit/token", lounge)
	s.expectUser("carol", "voiceChannelUserJoined", 1, alice)
	carol.checkParticipants(t, lounge, alice)
	webhooks.holdBack(func(string) bool { return true }) // the node stops before the media server
}
