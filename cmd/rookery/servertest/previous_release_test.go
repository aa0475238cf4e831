package servertest

import (
	"cmp"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/gateway/gatewaytest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// previousProgram returns the path of the server of the previous release. Building it takes a clone with its history.
func previousProgram(t *testing.T) string {
	t.Helper()
	return testenv.File(t, "bin/rookery-"+string(previousRelease))
}

// TestUpgradeNodeByNode starts a node of this version beside one of the previous release, on its database. Clients of both
// protocols on both nodes must receive the messages that are sent through either one, once and in order. Then the old node
// leaves, and no send may fail. Then the operator goes back node by node, and upgrades again, with each node keeping its
// address. All features of the previous release work throughout, and new operations whenever no old node is a member.
func TestUpgradeNodeByNode(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	count, messages, interval := 10, 20, 50*time.Millisecond
	if testenv.IsSoak() {
		count, messages, interval = 100, 100, 200*time.Millisecond // the process of the stock clients cannot handle more events
	}
	program := previousProgram(t)
	database := pgtest.Empty(t).Pool().Config().ConnString()
	old := joinCluster(t, database, nil, programPrefix+program)
	w := newWorkload(t, old, 12)
	viaOld := startNumberedSenders(t, w.apis([]*node{old}), w.channels[:6], interval)
	viaOld.awaitProgress(1)

	upgraded := joinCluster(t, database, []*node{old}) // it migrates the database while the old node sends
	nodes := []*node{old, upgraded}
	for _, n := range nodes {
		awaitMembers(t, n, 2)
	}
	s := newResumeTest(t, w, count, nodes)
	viaNew := startNumberedSenders(t, w.apis([]*node{upgraded}), w.channels[6:], interval)
	viaOld.awaitProgress(messages)
	viaNew.awaitProgress(messages)

	w.expectNewOperations(t, upgraded, false)
	viaOld.stopAndWait()
	before := s.sessions()
	if err := old.stop(); err != nil {
		t.Errorf("the old node ended with %v", err)
	}
	s.awaitReconnect(t, "drain", 1, before)
	s.mustResume(t, before, "stock", "native")
	viaNew.awaitProgress(messages)
	for name, senders := range map[string]*numberedSenders{"old": viaOld, "new": viaNew} {
		acked, failures := senders.counts()
		t.Logf("the %s node acknowledged %d messages", name, acked)
		for _, err := range failures {
			t.Errorf("a send through the %s node failed: %v", name, err)
		}
		s.awaitLastMessages(t, senders.sendFinal(upgraded.api().WithToken(w.owner.Token)))
	}
	s.checkDelivery(t, viaOld, viaNew)

	awaitMembers(t, upgraded, 1)
	w.expectNewOperations(t, upgraded, true)

	old.args = append(old.args, "--join", upgraded.gossip)
	old.start()
	w.expectOneCluster(t, "after the return of the old node", nodes)
	w.expectNewOperations(t, upgraded, false)
	w.expectReleasedFeatures(t, upgraded, old)
	w.expectReleasedFeatures(t, old, upgraded)
	hidden := w.hideChannel(t, upgraded)
	hidden.expectClosed(t, "after the return of the old node", nodes)
	w.expectMarksAgree(t, old, upgraded)
	w.expectMarksAgree(t, upgraded, old)
	for _, step := range []struct {
		name    string
		node    *node
		program string
	}{
		{"after the downgrade of the last node", upgraded, program},
		{"after the upgrade of the first node", old, testenv.Server(t)},
		{"after the upgrade of the last node", upgraded, testenv.Server(t)},
	} {
		if err := step.node.stop(); err != nil {
			t.Errorf("%s: the node had ended with %v", step.name, err)
		}
		step.node.args = append(step.node.args, programPrefix+step.program)
		step.node.start()
		w.expectOneCluster(t, step.name, nodes)
		hidden.expectClosed(t, step.name, nodes)
	}
	for _, n := range nodes {
		w.expectNewOperations(t, n, true)
	}
	expectCleanLogs(t, nodes...)
}

// expectNewOperations calls the operations that the previous release lacks, if any. All IDs but the community's are unknown.
func (w *workload) expectNewOperations(t *testing.T, n *node, wantAvailable bool) {
	t.Helper()
	known := map[string]string{"$community": w.owner.Community}
	for _, r := range readMatrix(t) {
		if r.op.Revision <= protocol.OldestRevision || r.op.BotsOnly {
			continue
		}
		r.request = variable.ReplaceAllStringFunc(r.request, func(name string) string { return cmp.Or(known[name], newID().String()) })
		got := r.perform(t, n, &scene{stage: &stage{}, token: w.owner.Token})
		if isRefused := strings.Contains(got.body, protocol.ErrUpgrading.Message); isRefused == wantAvailable {
			t.Errorf("%s: %s, want available: %t", r.name, got, wantAvailable)
		}
	}
}

// expectReleasedFeatures uses replies, polls, reports and a bot through one node, while the bot listens on the other. With
// several channels, their actors are on both nodes.
func (w *workload) expectReleasedFeatures(t *testing.T, via, other *node) {
	t.Helper()
	c := &observedCommunity{t: t, stage: &stage{nodes: []*node{via}}, owner: w.owner, vars: map[string]string{}}
	_, c.token = c.addBot()
	c.bot = gatewaytest.Connect(t, other.url(), c.token, readerIntents|discord.IntentGuildMessagePolls)
	c.expect("GUILD_CREATE")
	for _, channel := range w.channels[:5] {
		c.vars["channel"] = channel
		c.doAs(c.token, "offer="+sendIn("$channel", "offer"), "MESSAGE_CREATE id>Offer channel_id>Channel")
		c.do(`POST /api/messages {"channelId":"$channel","replyToId":"$offer",`+spansOf("no")+`}`, "MESSAGE_CREATE referenced_message.id=$Offer")
		c.do(`poll=POST /api/polls {"channelId":"$channel","question":"Tea?","answers":[{"text":"Yes"}]}`, "MESSAGE_CREATE id>Poll")
		c.do(`PUT /api/polls/$poll/vote {"answers":[0]}`, "MESSAGE_POLL_VOTE_ADD message_id=$Poll")
		report := call{operationNamed("report.message"), map[string]any{"messageId": c.vars["offer"], "category": "spam"}}
		list := call{operationNamed("report.list"), map[string]any{"communityId": w.owner.Community, "status": "open"}}
		if sent, got := report.send(t, via, w.owner.Token), list.send(t, other, w.owner.Token); !strings.Contains(got.body, c.vars["offer"]) {
			t.Errorf("the report got %s, and the list is %s", sent, got)
		}
		if got := readAsBot(t, via, c.token, c.expand(discordPrefix+"/channels/$Channel/messages/$Poll")); got.status != http.StatusOK {
			t.Errorf("the bot reads the poll: %s", got)
		}
	}
	_ = c.bot.Conn.Close()
}

// hiddenChannel is a channel that an override hides from a member.
type hiddenChannel struct{ id, community, ownerToken, memberToken string }

// hideChannel hides a channel from a user who is stored as its member, because it was private once.
func (w *workload) hideChannel(t *testing.T, n *node) hiddenChannel {
	t.Helper()
	user, token, err := n.api().Register(within(t), "curious", w.owner.Invite)
	if err != nil {
		t.Fatal(err)
	}
	var channel struct{ ID string }
	call := func(method, path string, body map[string]any, reply any) {
		if err := n.api().WithToken(w.owner.Token).Call(within(t), method, path, body, reply); err != nil {
			t.Fatal(err)
		}
	}
	call("POST", "/api/channels", map[string]any{"name": "staff", "communityId": w.owner.Community, "type": "TEXT", "isPrivate": true}, &channel)
	call("POST", "/api/channel-membership", map[string]any{"userId": user, "channelId": channel.ID}, nil)
	call("PATCH", "/api/channels/"+channel.ID, map[string]any{"isPrivate": false}, nil)
	call("PUT", "/api/channels/"+channel.ID+"/overwrites", map[string]any{"preset": "MODS_ONLY"}, nil)
	return hiddenChannel{channel.ID, w.owner.Community, w.owner.Token, token}
}

// expectClosed renames the channel through each node, and checks that the member can neither list nor read it there.
func (c hiddenChannel) expectClosed(t *testing.T, when string, nodes []*node) {
	t.Helper()
	for _, n := range nodes {
		if err := n.api().WithToken(c.ownerToken).Call(within(t), "PATCH", "/api/channels/"+c.id, map[string]any{"name": unique("staff")}, nil); err != nil {
			t.Errorf("renaming the hidden channel %s: %v", when, err)
		}
		list := getAs(t, n, c.memberToken, "/api/channels/community/"+c.community)
		history := getAs(t, n, c.memberToken, "/api/messages/channel/"+c.id)
		if list.status != http.StatusOK || strings.Contains(list.body, c.id) || history.status != http.StatusForbidden {
			t.Errorf("the hidden channel %s: list %v, history %v", when, list, history)
		}
		for _, token := range []string{c.memberToken, c.ownerToken} {
			expectSidebarAgrees(t, n, token, replyOrNil[protocol.Start](t, n, token, "/api/start").Communities[0])
		}
	}
}

// expectOneCluster waits until the nodes are members, and sends a message to every channel through each of them. So they
// must reach each other in both directions.
func (w *workload) expectOneCluster(t *testing.T, when string, nodes []*node) {
	t.Helper()
	for _, n := range nodes {
		await(t, "the node is ready "+when, func() bool { return getStatus(within(t), t, n.url()+"/readyz") == http.StatusOK })
		awaitMembers(t, n, len(nodes))
	}
	for _, n := range nodes {
		for _, channel := range w.channels {
			if err := n.api().WithToken(w.owner.Token).Call(within(t), "POST", "/api/messages", load.MessageBody(channel, when), nil); err != nil {
				t.Errorf("a send through %s %s: %v", n.addr, when, err)
			}
		}
	}
}
