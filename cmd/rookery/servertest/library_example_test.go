package servertest

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// exampleScene is a community with a bot of deploy/examples.
type exampleScene struct {
	owner      *load.Owner
	admin, ada *botUser
}

// startExample starts a bot with the permissions that its link in the README asks for, except for those withheld.
func startExample(t *testing.T, name string, withheld discord.Permissions, command ...string) exampleScene {
	t.Helper()
	readme, err := os.ReadFile(examples + "/README.md")
	link := regexp.MustCompile(`\[` + name + `\].*(&permissions=(\d+))`).FindSubmatch(readme)
	var permissions discord.Permissions
	if link == nil || permissions.UnmarshalJSON(link[2]) != nil {
		t.Fatalf("the README has no link for %s (%v)", name, err)
	}
	stage := sharedStage(t)
	n, owner := stage.nodes[0], stage.newOwner(t)
	s := exampleScene{owner, newBotUser(t, n, owner.UserID, owner.Token, owner.General), registerBotUser(t, n, owner)}
	bot := startLibraryBot(t, n.url(), addLibraryBot(t, n.api(), owner, permissions&^withheld), "", command...)
	if line := bot.nextLine(); !strings.HasPrefix(line, "Logged in as ") || !strings.HasSuffix(line, string(link[1])) {
		t.Fatalf("the bot has printed %q, want a link with %s", line, link[1])
	}
	return s
}

func (s exampleScene) createRole(name string) (id string) {
	s.admin.t.Helper()
	var role struct{ ID string }
	s.admin.call("POST", "/api/roles/community/"+s.owner.Community, map[string]any{"name": name, "actions": []string{"READ_MESSAGE"}}, &role)
	return role.ID
}

func TestExampleReactionRoles(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	s := startExample(t, "reaction-roles", 0, debianPython, examples+"/reaction-roles/bot.py")
	role := s.createRole("Night Owl")
	s.admin.post("/api/commands/use", s.admin.command("role", role), nil)
	menu := s.ada.see("React with").Message.ID
	s.ada.react(menu, "✅")
	s.ada.socket.awaitEvent("roleAssigned")
	s.ada.call("DELETE", "/api/messages/reactions", map[string]any{"messageId": menu, "emoji": "✅"}, nil)
	s.ada.socket.awaitEvent("roleUnassigned")
}

func TestExampleStarboard(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	s := startExample(t, "starboard", 0, repositoryRoot+"/bin/starboard", "-stars", "1")
	var board struct{ ID string }
	s.admin.call("POST", "/api/channels", map[string]any{"name": "starboard", "communityId": s.owner.Community, "type": "TEXT", "isPrivate": false}, &board)
	message := s.ada.say("a fine remark")
	s.admin.react(message, "⭐\uFE0F") // as the picker of the web client sends it
	copied := s.ada.see("⭐ 1 in").Message
	s.ada.react(message, "⭐")
	if updated := s.ada.see("⭐ 2 in").Message; copied.ChannelID != board.ID || updated != copied {
		t.Errorf("the copy is %+v and then %+v, want one message in %s", copied, updated, board.ID)
	}
}

func (s exampleScene) askForTicket() {
	s.ada.t.Helper()
	s.admin.post("/api/commands/use", s.admin.command("team", s.createRole("Support")), nil)
	panel := s.ada.see("Need help?").Message.ID
	var message struct {
		Extra protocol.MessageExtra
	}
	s.ada.call("GET", "/api/messages/"+panel, nil, &message)
	s.ada.useComponent(panel, message.Extra.Components[0].Components[0].CustomID)
	s.ada.submitModal("New ticket", "problem", "my oar broke")
}

func TestExampleTickets(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	s := startExample(t, "tickets", 0, "node", examples+"/tickets/bot.js")
	bystander := registerBotUser(t, sharedStage(t).nodes[0], s.owner)
	s.askForTicket()
	ticket := s.ada.see("my oar broke").Message
	s.ada.see("Your ticket is open")
	if err := bystander.api.Call(within(t), "GET", "/api/messages/"+ticket.ID, nil, nil); status(err) != 403 {
		t.Errorf("another member reads the ticket: %v", err)
	}
	s.ada.channel = ticket.ChannelID
	s.ada.useComponent(ticket.ID, "close")
	s.ada.socket.awaitEvent("channelDeleted")
}

func TestExampleTicketsReportsMissingPermission(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	s := startExample(t, "tickets", discord.ManageRoles, "node", examples+"/tickets/bot.js")
	s.askForTicket()
	s.ada.see("(Missing Permissions")
}
