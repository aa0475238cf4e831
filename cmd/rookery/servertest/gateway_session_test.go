package servertest

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/gateway/gatewaytest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

const readerIntents = discord.IntentGuilds | discord.IntentGuildMessages | discord.IntentMessageContent

// contentOf returns the text of a MESSAGE_CREATE, and "" for other dispatches.
func contentOf(m gatewaytest.Message) string {
	var message struct{ Content string }
	if m.Name == discord.EventMessageCreate {
		m.Into(&message)
	}
	return message.Content
}

// TestGatewaySession follows a bot that is connected to another node than its owner, from before it joins a community
// until its token is revoked.
func TestGatewaySession(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	stage := sharedStage(t)
	owner := stage.newOwner(t)
	api := stage.nodes[0].api().WithToken(owner.Token)
	call := func(method, path string, body, reply any) {
		t.Helper()
		if err := api.Call(within(t), method, path, body, reply); err != nil {
			t.Fatal(err)
		}
	}
	id, token := createBot(t, api, unique("bot"))

	person := gatewaytest.Dial(t, stage.nodes[1].url(), "")
	person.Send(discord.OpIdentify, map[string]any{"token": owner.Token, "intents": 1})
	person.ExpectClose(discord.CloseAuthenticationFailed)

	bot := gatewaytest.Connect(t, stage.nodes[1].url(), "Bot "+token, readerIntents)
	var ready struct {
		ResumeURL string `json:"resume_gateway_url"`
	}
	if bot.Ready.Into(&ready); ready.ResumeURL != "ws://"+stage.nodes[1].addr+"/gateway" {
		t.Errorf("the bot should resume at %q", ready.ResumeURL)
	}

	addBot(t, api, owner.Community, id, "READ_MESSAGE")
	call("POST", "/api/messages", load.MessageBody(owner.General, "welcome"), nil)
	first := bot.Until(func(m gatewaytest.Message) bool { return contentOf(m) == "welcome" })[0]
	if first.Name != discord.EventGuildCreate {
		t.Fatalf("the first event of the community is %s", first.Name)
	}

	var guild struct{ ID string }
	first.Into(&guild)
	bot.Send(discord.OpRequestGuildMembers, map[string]any{"guild_id": guild.ID, "query": "", "limit": 0, "nonce": "all"})
	var chunk struct {
		Members []struct{}
		Nonce   string
	}
	if bot.Await(discord.EventMembersChunk).Into(&chunk); len(chunk.Members) != 2 || chunk.Nonce != "all" {
		t.Errorf("the chunk has %d members and the nonce %q", len(chunk.Members), chunk.Nonce)
	}

	bot.Send(discord.OpPresenceUpdate, map[string]any{"status": "dnd", "activities": []any{map[string]any{"type": 3, "name": "birds"}}})
	await(t, "others see the bot's presence", func() bool {
		var presence protocol.PresenceOf
		var user struct{ Status string }
		call("GET", "/api/presence/user/"+id, nil, &presence)
		call("GET", "/api/users/"+id, nil, &user)
		return presence.IsOnline && presence.Availability == protocol.AvailabilityDoNotDisturb && user.Status == "Watching birds"
	})

	call("DELETE", "/api/community/"+owner.Community+"/bots/"+id, nil, nil)
	call("POST", "/api/messages", load.MessageBody(owner.General, "in private"), nil)
	received := bot.Until(func(m gatewaytest.Message) bool { return m.Name == discord.EventGuildDelete })
	call("POST", "/api/bots/"+id+"/token", nil, nil)
	_, last := bot.ExpectClose(discord.CloseAuthenticationFailed)
	for _, m := range append(received, last...) {
		if strings.Contains(string(m.Data), "in private") {
			t.Errorf("the removed bot got %s %s", m.Name, m.Data)
		}
	}
}

// TestGatewayBurst sends messages as fast as the server takes them.
func TestGatewayBurst(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	count := testenv.Size(300, 5000)
	stage := sharedStage(t)
	owner := stage.newOwner(t)
	api := stage.nodes[0].api().WithToken(owner.Token)
	id, token := createBot(t, api, unique("bot"))
	addBot(t, api, owner.Community, id, "READ_MESSAGE")
	bot := gatewaytest.Connect(t, stage.nodes[1].url(), token, readerIntents)
	const senderCount = 20
	var senders sync.WaitGroup
	defer senders.Wait()
	for first := range senderCount {
		senders.Go(func() {
			for i := first; i < count; i += senderCount {
				if err := api.Call(within(t), "POST", "/api/messages", load.MessageBody(owner.General, fmt.Sprint(i)), nil); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	received := map[string]bool{}
	for range count {
		received[contentOf(bot.Await(discord.EventMessageCreate))] = true
	}
	if len(received) != count {
		t.Errorf("the bot got %d different messages of %d", len(received), count)
	}
}

// testGatewayResume breaks a bot's connection and drains its node, while others send messages to several channels.
func testGatewayResume(t *testing.T) {
	t.Parallel()
	nodes := startCluster(t, pgtest.URL(t), 2)
	w := newWorkload(t, nodes[0], 4)
	api := nodes[0].api().WithToken(w.owner.Token)
	id, token := createBot(t, api, "listener")
	addBot(t, api, w.owner.Community, id, "READ_MESSAGE")
	bot := gatewaytest.Dial(t, nodes[0].url(), "v=10&compress=zlib-stream")
	bot.Expect(discord.OpHello)
	bot.Identify(token, readerIntents)
	bot.Await(discord.EventGuildCreate)
	senders := startNumberedSenders(t, []load.API{api}, w.channels, 10*time.Millisecond)

	var received []gatewaytest.Message
	readUntil := func(isLast func(gatewaytest.Message) bool) { received = append(received, bot.Until(isLast)...) }
	resumeAt := func(n *node) {
		bot = bot.Resume(n.url())
		readUntil(func(m gatewaytest.Message) bool { return m.Name == discord.EventResumed })
	}
	for _, next := range []*node{nodes[0], nodes[1], nodes[0], nodes[1]} {
		senders.awaitProgress(3) // the bot does not read these
		_ = bot.Conn.Close()
		senders.awaitProgress(3)
		resumeAt(next)
	}
	stopped := make(chan error, 1)
	go func() { stopped <- nodes[1].stop() }()
	_, last := bot.ExpectClose(discord.CloseRetry)
	received = append(received, last...)
	resumeAt(nodes[0])
	if err := <-stopped; err != nil {
		t.Errorf("the drained node ended with %v", err)
	}

	acked := 0
	final := senders.sendFinal(api)
	for _, n := range final {
		acked += n
	}
	if _, failures := senders.counts(); len(failures) > 0 {
		t.Fatalf("sends have failed: %v", failures)
	}
	if err := api.Call(within(t), "POST", "/api/messages", load.MessageBody(w.owner.General, "end"), nil); err != nil {
		t.Fatal(err)
	}
	readUntil(func(m gatewaytest.Message) bool { return contentOf(m) == "end" })
	lastNumbers, total := map[string]int{}, 0
	for _, m := range received {
		if text := contentOf(m); text != "" && text != "end" {
			var in struct {
				Channel string `json:"channel_id"`
			}
			m.Into(&in)
			total++
			if lastNumbers[in.Channel]++; text != fmt.Sprintf("#%d of the channel", lastNumbers[in.Channel]) {
				t.Fatalf("message %d of channel %s is %q", lastNumbers[in.Channel], in.Channel, text)
			}
		}
	}
	if total != acked {
		t.Errorf("the bot got %d messages of %d", total, acked)
	}
	expectCleanLogs(t, nodes...)
}
