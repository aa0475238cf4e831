package servertest

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// testSDKBot runs the bot of the guide, while its server restarts and until its token is reset.
func testSDKBot(t *testing.T, project sdkProject) {
	testenv.File(t, "deploy/examples/tickets/node_modules")
	n := startNode(t, "--database-url", pgtest.URL(t))
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	token := addLibraryBot(t, n.api(), owner, discord.ViewChannel|discord.ReadMessageHistory|discord.SendMessages|discord.AddReactions)
	var account struct{ User struct{ ID string } }
	if err := n.api().WithToken(token).Call(within(t), "GET", "/api/bots/current", nil, &account); err != nil {
		t.Fatal(err)
	}
	source := typeScriptIn(readText(t, repositoryRoot, "deploy/docs/write-a-client.md"))[0]
	if lines := strings.Count(source, "\n"); lines > 25 {
		t.Errorf("the bot has %d lines", lines)
	}
	balancer := startCuttingBalancer(t, n, nil)
	project.write(t, "bot.ts", strings.NewReplacer("https://chat.example.com", balancer.url, `?? ""`, `?? "`+token+`"`).Replace(source))
	project.compile(t, append(nodeTypes(t), "bot.ts")...)
	bot := project.start(t, "bot.js")
	if line := bot.nextLine(); line != "Ready" {
		t.Fatalf("the bot has printed %q", line)
	}
	user := newBotUser(t, n, owner.UserID, owner.Token, owner.General)
	user.post("/api/commands/use", user.command(), nil)
	user.see("You rolled a")

	balancer.target.Store(nil)
	if err := n.stop(); err != nil {
		t.Fatal(err)
	}
	n.start()
	user = newBotUser(t, n, owner.UserID, owner.Token, owner.General)
	var channel, dm, reply, direct struct{ ID string }
	lucky := []map[string]string{{"type": "PLAINTEXT", "text": "lucky"}}
	missed := []string{user.say("lucky")}
	user.call("POST", "/api/threads/"+missed[0]+"/replies", map[string]any{"parentMessageId": missed[0], "spans": lucky}, &reply)
	user.call("POST", "/api/direct-messages", map[string]any{"userIds": []string{account.User.ID}}, &dm)
	user.call("POST", "/api/messages", directMessageBody(dm.ID, "lucky"), &direct)
	newChannel := map[string]any{"name": "new", "communityId": owner.Community, "type": "TEXT", "isPrivate": false}
	user.call("POST", "/api/channels", newChannel, &channel)
	user.channel = channel.ID
	missed = append(missed, reply.ID, direct.ID, user.say("lucky"))
	balancer.target.Store(n)
	var reactions string
	for range missed {
		reactions += string(user.socket.awaitEvent("reactionAdded").D)
	}
	for i, id := range missed {
		if !strings.Contains(reactions, id) {
			t.Errorf("the bot has not reacted to message %d: %s", i, reactions)
		}
	}

	user.call("POST", "/api/bots/"+account.User.ID+"/token", map[string]any{}, nil)
	var output string
	for line := range bot.lines {
		output += line + "\n"
	}
	if bot.err == nil || !strings.Contains(output, "token was reset") || !strings.Contains(output, "bot.js:") {
		t.Errorf("after a reset of its token, the bot has ended with %v and this output:\n%s", bot.err, output)
	}
}
