package servertest

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/gateway/gatewaytest"
	"github.com/rookery-chat/rookery/actors/service/email/emailtest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// countLogLines returns how many lines of the node's log contain a text.
func (n *node) countLogLines(text string) int {
	n.mu.Lock()
	defer n.mu.Unlock()
	return strings.Count(strings.Join(n.logs, "\n"), text)
}

const listeningLine = `"msg":"listening"`

func expectStarts(t *testing.T, want int, nodes ...*node) {
	t.Helper()
	for _, n := range nodes {
		if got := n.countLogLines(listeningLine); got != want {
			t.Errorf("%s has started %d times, want %d", n.addr, got, want)
		}
	}
}

// lossScene has a standby that lacks a message, a channel, an account and a ban.
type lossScene struct {
	t     *testing.T
	pair  *pgtest.Pair
	owner *load.Owner

	lostChannel, lostToken, bannedToken string
}

func newLossScene(t *testing.T, pair *pgtest.Pair, n *node) *lossScene {
	t.Helper()
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	s := &lossScene{t: t, pair: pair, owner: owner}
	s.post(n, owner.Token, owner.General, "kept", http.StatusOK)
	return s
}

func (s *lossScene) call(n *node, method, path string, body, reply any) {
	s.t.Helper()
	if err := n.api().WithToken(s.owner.Token).Call(within(s.t), method, path, body, reply); err != nil {
		s.t.Fatal(err)
	}
}

func (s *lossScene) register(n *node, name string) (id, token string) {
	s.t.Helper()
	id, token, err := n.api().Register(within(s.t), name, s.owner.Invite)
	if err != nil {
		s.t.Fatal(err)
	}
	return id, token
}

func (s *lossScene) post(n *node, token, channel, text string, want ...int) {
	s.t.Helper()
	err := n.api().WithToken(token).Call(within(s.t), "POST", "/api/messages", load.MessageBody(channel, text), nil)
	if err == nil && want[0] != http.StatusOK || err != nil && !slices.Contains(want, status(err)) {
		s.t.Errorf("posting %q through %s: got %v, want status %v", text, n.addr, err, want)
	}
}

// makeLostChanges writes through the first node, and fills the caches of all.
func (s *lossScene) makeLostChanges(nodes ...*node) {
	s.t.Helper()
	writer := nodes[0]
	bannedID, bannedToken := s.register(writer, "banned")
	s.pair.StopReplication()
	var channel struct{ ID string }
	s.call(writer, "POST", "/api/channels",
		map[string]any{"communityId": s.owner.Community, "name": "lost", "type": "TEXT", "isPrivate": false}, &channel)
	s.call(writer, "POST", "/api/moderation/ban/"+s.owner.Community+"/"+bannedID, map[string]any{}, nil)
	_, s.lostToken = s.register(writer, "ghost")
	s.lostChannel, s.bannedToken = channel.ID, bannedToken
	for _, n := range nodes {
		s.post(n, s.lostToken, s.owner.General, "lost", http.StatusOK)
		s.post(n, s.owner.Token, s.lostChannel, "lost", http.StatusOK)
		s.post(n, s.bannedToken, s.owner.General, "refused", http.StatusForbidden)
	}
}

// failOver returns when the nodes have restarted themselves, and are ready.
func (s *lossScene) failOver(nodes []*node) {
	s.t.Helper()
	s.pair.KillPrimary()
	s.pair.Promote()
	promoted := time.Now()
	for _, n := range nodes {
		await(s.t, n.addr+" restarts", func() bool { return n.countLogLines(listeningLine) == 2 })
	}
	for _, n := range nodes {
		awaitMembers(s.t, n, len(nodes))
		await(s.t, n.addr+" is ready", func() bool { return getStatus(within(s.t), s.t, n.url()+"/readyz") == http.StatusOK })
	}
	s.t.Logf("all nodes were ready %v after the promotion", time.Since(promoted))
}

func (s *lossScene) expectReloaded(nodes ...*node) {
	s.t.Helper()
	want := []string{"kept"}
	for _, n := range nodes {
		s.post(n, s.lostToken, s.owner.General, "from a lost account", http.StatusUnauthorized)
		s.post(n, s.owner.Token, s.lostChannel, "in a lost channel", http.StatusForbidden, http.StatusNotFound)
		s.post(n, s.bannedToken, s.owner.General, "unbanned", http.StatusOK)
		want = append(want, "unbanned")
		history, err := n.api().WithToken(s.owner.Token).History(within(s.t), s.owner.General)
		var texts []string
		for _, m := range history {
			if !strings.HasPrefix(m.Text(), "Welcome") {
				texts = append(texts, m.Text())
			}
		}
		if slices.Sort(texts); err != nil || !slices.Equal(texts, want) {
			s.t.Errorf("%s has the messages %q, %v, want %q", n.addr, texts, err, want)
		}
		var channels json.RawMessage
		if s.call(n, "GET", "/api/channels/community/"+s.owner.Community, nil, &channels); containsText(channels, s.lostChannel) {
			s.t.Errorf("%s lists the lost channel", n.addr)
		}
	}
}

func (s *lossScene) expectOneInboxMessage(n *node) {
	s.t.Helper()
	var inbox []protocol.StaffMessage
	if s.call(n, "GET", "/api/staff-messages", nil, &inbox); len(inbox) != 1 || inbox[0].Kind != protocol.StaffDataLoss {
		s.t.Errorf("the owner's inbox has %+v, want one message about the loss", inbox)
	}
}

// TestFailoverWithLoss promotes a standby that lacks the last changes, while clients of all protocols are connected.
func TestFailoverWithLoss(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	pair, smtp := pgtest.NewAsynchronousPair(t), emailtest.Start(t, "starttls")
	nodes := startCluster(t, pair.URL(), 2,
		append(smtp.Flags(), "--public-url", emailPublicURL, "--setup-access", "anyone", variablePrefix+"SSL_CERT_FILE="+smtp.CertFile)...)
	s := newLossScene(t, pair, nodes[0])
	api, token := nodes[0].api().WithToken(s.owner.Token), s.owner.Token
	const address = "owner@example.test"
	callExpecting(t, api, "", "POST /api/auth/reauthenticate", "password", load.Password)
	callExpecting(t, api, "", "PUT /api/account/email", "email", address)
	callExpecting(t, api, "", "POST /api/account/email/confirm", "token", smtp.Next(t, address).Token())

	botID, botToken := createBot(t, api, "listener")
	addBot(t, api, s.owner.Community, botID, "READ_MESSAGE")
	bot := gatewaytest.Dial(t, nodes[1].url(), "v=10")
	bot.Expect(discord.OpHello)
	bot.Identify(botToken, readerIntents)
	bot.Await(discord.EventGuildCreate)
	stock := newSocketClient(t, "owner", s.owner.UserID, token, nodes[1])
	native := dialNative(t, nodes[1], token)
	var ready struct{ Session string }
	if err := json.Unmarshal(native.awaitEvent("ready").D, &ready); err != nil {
		t.Fatal(err)
	}

	s.makeLostChanges(nodes...)
	lost := native.awaitEvent("newMessage")
	stock.awaitEvent("newMessage", "lost")
	s.failOver(nodes)

	<-stock.socket.Done()
	again, err := load.Dial(within(t), nodes[0].addr, load.Options{Token: token, Resume: stock.socket.Session()})
	if err != nil || again.Resumed() {
		t.Fatalf("the Socket.IO client got no new session: %v", err)
	}
	again.Close()
	bot.Resume(nodes[0].url()).Expect(discord.OpInvalidSession)
	native = dialNativeWith(t, nodes[0], token, map[string]any{
		"resume": map[string]any{"session": ready.Session, "n": lost.N, "at": map[string][]int64{lost.Ch: {lost.Ep, lost.Seq}}},
	})
	if first := native.readFrame(); first.Ev != "reset" {
		t.Fatalf("the native client got %s, want reset", first.Ev)
	}
	native.awaitEvent("ready")

	s.expectReloaded(nodes...)
	if next := native.awaitEvent("newMessage"); next.Seq != lost.Seq || next.Ep <= lost.Ep {
		t.Errorf("the next message has seq %d and epoch %d, want seq %d and an epoch above %d", next.Seq, next.Ep, lost.Seq, lost.Ep)
	}
	s.expectOneInboxMessage(nodes[1])
	email := smtp.Next(t, address)
	for !strings.Contains(email.Subject, "changes were lost") {
		email = smtp.Next(t, address)
	}
	if year := time.Now().UTC().Format("2006"); strings.Count(email.Text, year) < 2 {
		t.Errorf("the email lacks the period: %s", email.Text)
	}
	var emails int
	db := connectDatabase(t, pair.StandbyURL())
	err = db.QueryRow(within(t), `SELECT count(*) FROM outgoing_email WHERE kind = 'DATA_LOSS'`).Scan(&emails)
	if err != nil || emails != 1 {
		t.Errorf("%d emails, %v, want 1", emails, err)
	}
	expectStarts(t, 2, nodes...)
	expectCleanLogs(t, nodes...)
}

// A single server needs no supervisor.
func TestFailoverWithLossOnOneServer(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	pair := pgtest.NewAsynchronousPair(t)
	n := startNode(t, "--database-url", pair.URL())
	s := newLossScene(t, pair, n)
	s.makeLostChanges(n)
	s.failOver([]*node{n})
	s.expectReloaded(n)
	s.expectOneInboxMessage(n)
	if report := n.admin("doctor").out; !strings.Contains(report, "the database has lost the changes from about") {
		t.Errorf("doctor doesn't report the loss:\n%s", report)
	}
	expectCleanLogs(t, n)
	if err := n.stop(); err != nil {
		t.Errorf("the server ended with %v", err)
	}
}

// An asynchronous standby has everything after a clean shutdown of the primary, although clients keep writing.
func TestFailoverAfterShutdown(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	pair := pgtest.NewAsynchronousPair(t)
	nodes := startCluster(t, pair.URL(), 2)
	w := newWorkload(t, nodes[0], 4)
	w.run(4, nodes...)
	w.awaitProgress(50)
	w.phase.Add(1)
	pair.StopPrimary()
	pair.Promote()
	w.awaitRecovery(time.Now())
	w.stopClients()
	w.verify(nodes[1], pair.URL())
	expectStarts(t, 1, nodes...)
}
