package servertest

import (
	"fmt"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// moderatorBotPermissions has all of Discord's permissions except Administrator and Manage Server.
const moderatorBotPermissions discord.Permissions = (1<<52 - 1) &^ (1<<3 | 1<<5)

// TestDiscordLibraries runs the same tour with each library: the bot talks, answers interactions, and manages the community.
// The bot makes the assertions, and prints a line when it needs a member to do something.
func TestDiscordLibraries(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	for name, command := range map[string][]string{
		"discord.js": {"node", "testdata/bots/tour.js"},
		"discord.py": {debianPython, "testdata/bots/tour.py"},
		"discordgo":  {repositoryRoot + "/bin/discordgo-tour"},
	} {
		t.Run(name+"/launcher", func(t *testing.T) { runTour(t, "", command) })
		t.Run(name+"/setup lines", func(t *testing.T) { runTour(t, setupLines(t, name, sharedStage(t).nodes[0]), command) })
	}
}

func runTour(t *testing.T, setup string, command []string) {
	t.Parallel()
	stage := sharedStage(t)
	n, owner := stage.nodes[0], stage.newOwner(t)
	ada := registerBotUser(t, n, owner)
	bot := startLibraryBot(t, n.url(), addLibraryBot(t, n.api(), owner, moderatorBotPermissions), setup, command...)
	last := ""
	for line := bot.nextLine(); line != ""; line = bot.nextLine() {
		t.Log("the member", line)
		if last = line; line == "invites" {
			registerBotUser(t, n, owner)
		} else {
			ada.followTour(owner.Community, line)
		}
		fmt.Fprintln(bot.input)
	}
	if last != "invites" {
		t.Errorf("the tour has ended early, after %q", last)
	}
}

func (u *botUser) followTour(community, request string) {
	u.t.Helper()
	switch verb, text, _ := strings.Cut(request, " "); verb {
	case "says":
		u.say(text)
	case "sees":
		u.see(text)
	case "reacts":
		u.react(u.see("pong").Message.ID, text)
	case "answers":
		answer := map[string]any{"directMessageGroupId": u.see(text).Message.DirectMessageGroupID, "spans": plainSpans("what?"), "attachments": []string{}}
		u.call("POST", "/api/messages", answer, nil)
	case "completes":
		command := u.command("text", "he")
		command["focused"] = "text"
		u.post("/api/commands/complete", command, nil)
	case "runs":
		u.post("/api/commands/use", u.command("text", "hi", "times", "2", "to", u.id), nil)
	case "selects":
		u.useComponent(u.see("hihi").Message.ID, "color", "red")
	case "presses":
		u.useComponent(u.see("hihi").Message.ID, "more")
	case "submits":
		u.submitModal("Tell me", "why", "because")
	case "attends":
		var events []struct{ ID string }
		u.call("GET", "/api/events/community/"+community, nil, &events)
		u.call("PUT", "/api/events/community/"+community+"/"+events[0].ID+"/interest", map[string]bool{"isInterested": true}, nil)
	case "votes":
		u.call("PUT", "/api/polls/"+u.see("Tea?").Message.ID+"/vote", map[string]any{"answers": []int{0}}, nil)
	default:
		u.t.Fatalf("the bot has printed %q", request)
	}
}

// TestDiscordLibraryAcrossDrain stops the node of a discord.js bot behind a load balancer, while a member keeps writing.
// The bot must resume its session on the other node, and get every message once and in order.
func TestDiscordLibraryAcrossDrain(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	nodes := startCluster(t, pgtest.URL(t), 2)
	leaving, staying := nodes[1], nodes[0]
	owner, err := staying.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	var target atomic.Pointer[node]
	target.Store(leaving)
	balancer := httptest.NewServer(&httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(&url.URL{Scheme: "http", Host: target.Load().addr})
		r.Out.Host = r.In.Host
	}})
	t.Cleanup(balancer.Close)
	token := addLibraryBot(t, staying.api(), owner, moderatorBotPermissions)
	bot := startLibraryBot(t, balancer.URL, token, "", "node", "testdata/bots/listen.js")
	if first, second := bot.nextLine(), bot.nextLine(); first != "identified" || second != "ready" {
		t.Fatalf("the bot has printed %q and %q", first, second)
	}

	target.Store(staying)
	stopped := make(chan error, 1)
	go func() { stopped <- leaving.stop() }()
	ada, hasResumed := newBotUser(t, staying, owner.UserID, owner.Token, owner.General), false
	const batch = 10 // most of them are sent before the bot can have the first
	for sent, isLast := 0, false; !isLast; sent += batch {
		isLast = len(stopped) > 0
		for i := range batch {
			ada.say(strconv.Itoa(sent + i))
		}
		for i := range batch {
			line := bot.nextLine()
			if line == "resumed" {
				hasResumed, line = true, bot.nextLine()
			}
			if line != strconv.Itoa(sent+i) {
				t.Fatalf("the bot has printed %q, want message %d", line, sent+i)
			}
		}
	}
	if err := <-stopped; err != nil || !hasResumed {
		t.Errorf("the node has stopped with %v; resumed: %v", err, hasResumed)
	}
	expectCleanLogs(t, nodes...)
}
