package servertest

import (
	"net/http"
	"testing"

	"github.com/rookery-chat/rookery/actors/gateway/gatewaytest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol/discord"
)

const discordPrefix = "/api/v10"

// TestReleasedBot runs a bot that was written against the previous release. Each of its requests must succeed, and the answers
// and dispatches must have all the fields that they had, with the same types.
func TestReleasedBot(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	s := newScript(t, sharedStage(t).newCommunity(t, personaOf('A')))
	s.run("bot.txt")
	s.shapes.compare(t, "discord.txt")
}

// readAsBot returns the answer to a GET request, or for READY and GUILD_CREATE that dispatch of a new session.
func readAsBot(t *testing.T, n *node, token, path string) answer {
	t.Helper()
	switch path {
	case discord.EventReady:
		return answer{http.StatusOK, string(gatewaytest.Connect(t, n.url(), token, allButPresences).Ready.Data)}
	case discord.EventGuildCreate:
		return answer{http.StatusOK, string(gatewaytest.Connect(t, n.url(), token, allButPresences).Await(path).Data)}
	}
	return sendJSON(t, "GET", n.url()+path, "", "Authorization: Bot "+token)
}
