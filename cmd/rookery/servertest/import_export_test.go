package servertest

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestImportExports imports exports of Slack and Mattermost beside a running server, which shows them at once.
func TestImportExports(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	settings := []string{"--data", t.TempDir(), "--database-url", pgtest.FewConnections(pgtest.URL(t))}
	n := startNode(t, settings...)
	n.data = settings[1]
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	slack := archivetest.Files{
		"users.json":    `[{"id":"U1","team_id":"T1","name":"ann","profile":{"display_name":"Ann"}}]`,
		"channels.json": `[{"id":"C1","name":"plants","created":1700000000,"members":["U1"]},{"id":"C2","name":"builds","created":1700000000,"members":["U1"]}]`,
		"builds/2023-11-14.json": `[{"subtype":"bot_message","bot_id":"B1","username":"Nightly","text":"done","ts":"1700000001.000100",
			"attachments":[{"title":"Build 7","title_link":"https://ci.test/7","text":"3 tests","color":"good"}]}]`,
		"groups.json":            `[{"id":"G1","name":"board","members":["U1"]}]`,
		"plants/2023-11-14.json": `[{"user":"U1","text":"*first*","ts":"1700000001.000100"},{"user":"U1","text":"second","ts":"1700000001.000200"}]`,
		"plants/2023-11-15.json": `[{"user":"U1","text":"reply","ts":"1700080000.000100","thread_ts":"1700000001.000100"},{"user":"U1","text":"damaged"`,
		"board/2023-11-14.json":  `[{"user":"U1","text":"private","ts":"1700000001.000100"}]`,
	}.Zip(t, "Garden Club Slack export.zip")
	mattermost := archivetest.Files{"import.jsonl": `{"type":"version","version":1}
{"type":"team","team":{"name":"club","display_name":"Tool Club"}}
{"type":"channel","channel":{"team":"club","name":"plants","display_name":"Tools","type":"O"}}
{"type":"user","user":{"username":"ann","teams":[{"name":"club"}]}}
{"type":"post","post":{"team":"club","channel":"plants","user":"ann","message":"**first**","create_at":1700000001000,"replies":[{"user":"ann","message":"reply","create_at":1700000002000}]}}
{"type":"post","post":{"team":"club","channel":"plants","user":"ann","message":"second","create_at":1700000001500}}
`}.Folder(t, "export")
	api := n.api().WithToken(owner.Token)
	for _, c := range []struct {
		source, path, community, channel string
		messages                         int
	}{{"slack", slack, "Garden Club", "plants", 5}, {"mattermost", mattermost, "Tool Club", "Tools", 3}} {
		args := append([]string{"import", c.source, c.path}, settings...)
		if got := readTotals(t, runCommand(t, args...))["messages"]; got.imported != c.messages {
			t.Errorf("%s: %+v, want %d messages", c.source, got, c.messages)
		}
		if got := readTotals(t, runCommand(t, args...))["messages"]; got.imported != 0 || got.known != c.messages {
			t.Errorf("%s again: %+v", c.source, got)
		}
		var texts []string
		history, err := api.History(within(t), findChannel(t, api, c.community, c.channel))
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range history {
			texts = append(texts, m.Text())
		}
		if !slices.Equal(texts, []string{"second", "**first**"}) {
			t.Errorf("%s: the channel has %q", c.source, texts)
		}
	}
	checkRichMessage(t, n, owner.Token, findChannel(t, api, "Garden Club", "builds"))
	checkClaim(t, n, api, findChannel(t, api, "Garden Club", "plants"))
	checkClaimByAccount(t, api, findChannel(t, api, "Tool Club", "Tools"), owner.UserID, func() {
		const later = `{"type":"post","post":{"team":"club","channel":"plants","user":"ann","message":"later","create_at":1700000009000}}`
		path := filepath.Join(mattermost, "import.jsonl")
		lines, err := os.ReadFile(path)
		if err == nil {
			err = os.WriteFile(path, append(lines, later...), 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
		runCommand(t, append([]string{"import", "mattermost", mattermost}, settings...)...)
	})
	expectCleanLogs(t, n)
}

// checkClaimByAccount gives the messages in a channel to an account. It also gets those that a later import adds.
func checkClaimByAccount(t *testing.T, api load.API, channel, account string, importMore func()) {
	t.Helper()
	authors := func() (list []string) {
		history, err := api.History(within(t), channel)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range history {
			list = append(list, m.AuthorID)
		}
		return list
	}
	var link protocol.ClaimLink
	if err := api.Call(within(t), "POST", "/api/users/admin/"+authors()[0]+"/claim-link", nil, &link); err != nil {
		t.Fatal(err)
	}
	if err := api.Call(within(t), "POST", "/api/placeholder/claim", map[string]any{"token": link.Token}, nil); err != nil {
		t.Fatal(err)
	}
	await(t, "the account has the messages", func() bool { return slices.Equal(authors(), []string{account, account}) })
	importMore()
	if got := authors(); !slices.Equal(got, []string{account, account, account}) {
		t.Errorf("authors after another import: %q, want only %s", got, account)
	}
}

// checkRichMessage checks that clients which do not know embeds get the same in words.
func checkRichMessage(t *testing.T, n *node, token, channel string) {
	t.Helper()
	var page struct{ Messages []json.RawMessage }
	if err := n.api().WithToken(token).Call(within(t), "GET", "/api/messages/channel/"+channel, nil, &page); err != nil || len(page.Messages) != 1 {
		t.Fatalf("%d messages, %v", len(page.Messages), err)
	}
	var first struct{ ID string }
	if err := json.Unmarshal(page.Messages[0], &first); err != nil {
		t.Fatal(err)
	}
	native := dialNative(t, n, token)
	native.awaitEvent("ready")
	for format, raw := range map[string]json.RawMessage{"REST": page.Messages[0], "native": native.call(1, "message.get", map[string]any{"id": first.ID}).OK} {
		var m struct {
			Spans []struct{ Text string }
			Extra json.RawMessage
		}
		if err := json.Unmarshal(raw, &m); err != nil {
			t.Fatalf("%s: %v in %s", format, err, raw)
		}
		const extra = `{"name":"Nightly","bot":true,"embeds":[{"title":"Build 7","url":"https://ci.test/7","description":"3 tests","color":3061894}],"fallbackSpans":1}`
		if len(m.Spans) != 2 || m.Spans[0].Text != "done" || m.Spans[1].Text != "\nBuild 7 (https://ci.test/7)\n3 tests\n— Nightly" || string(m.Extra) != extra {
			t.Errorf("%s: %s", format, raw)
		}
	}
}

// checkClaim registers an imported person with a link of the owner, under the name that the person had before.
func checkClaim(t *testing.T, n *node, owner load.API, channel string) {
	t.Helper()
	history, err := owner.History(within(t), channel)
	if err != nil {
		t.Fatal(err)
	}
	var link protocol.ClaimLink
	if err := owner.Call(within(t), "POST", "/api/users/admin/"+history[0].AuthorID+"/claim-link", nil, &link); err != nil {
		t.Fatal(err)
	}
	ann, token, err := n.api().Register(within(t), "ann", link.Token)
	if err != nil || ann != history[0].AuthorID {
		t.Fatalf("the new account is %s, %v, want the author %s", ann, err, history[0].AuthorID)
	}
	if own, err := n.api().WithToken(token).History(within(t), channel); err != nil || len(own) != len(history) {
		t.Errorf("the author sees %d messages, %v, want %d", len(own), err, len(history))
	}
}

// findChannel returns the id of a channel by its name and that of its community.
func findChannel(t *testing.T, api load.API, community, channel string) string {
	t.Helper()
	var communities, channels []struct{ ID, Name string }
	if err := api.Call(within(t), "GET", "/api/community", nil, &communities); err != nil {
		t.Fatal(err)
	}
	for _, c := range communities {
		if c.Name != community {
			continue
		}
		if err := api.Call(within(t), "GET", "/api/channels/community/"+c.ID, nil, &channels); err != nil {
			t.Fatal(err)
		}
		for _, c := range channels {
			if c.Name == channel {
				return c.ID
			}
		}
	}
	t.Fatalf("%s has no channel %s: %v", community, channel, channels)
	return ""
}
