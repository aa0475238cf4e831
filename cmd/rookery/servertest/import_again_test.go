package servertest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// discordChannel returns the export of a channel with one message on each of these days of January 2024.
func discordChannel(days ...int) archivetest.Files {
	var messages []string
	for _, day := range days {
		messages = append(messages, fmt.Sprintf(`{"id": "12000000000000000%02d", "type": "Default", "content": "day %[1]d",
			"timestamp": "2024-01-%02[1]dT00:00:00+00:00", "author": {"id": "1100000000000000002", "name": "eve"}}`, day))
	}
	return archivetest.Files{"quay.json": `{"guild": {"id": "1100000000000000000", "name": "Boat House"},
		"channel": {"id": "1100000000000000001", "type": "GuildTextChat", "name": "quay"}, "messages": [` + strings.Join(messages, ",") + `]}`}
}

// TestImportBeforeFirstStartAndAgain moves as people do: a trial before the first start, and later the complete export.
func TestImportBeforeFirstStartAndAgain(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	settings := []string{"--data", filepath.Join(t.TempDir(), "data"), "--database-url", pgtest.FewConnections(pgtest.URL(t))}
	command := func(path string, flags ...string) []string {
		return append(append([]string{"import", "discord", path}, settings...), flags...)
	}
	trial := filepath.Join(discordChannel(10, 11).Folder(t, "trial"), "quay.json")
	runCommand(t, command(trial, "--dry-run")...)
	if _, err := os.Stat(settings[1]); err == nil {
		t.Error("the dry run has created the data directory")
	}
	runCommand(t, command(trial)...)
	n := startNode(t, settings...)
	n.data = settings[1]
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	api := n.api().WithToken(owner.Token)
	var own []struct{ Name string }
	if err := api.Call(within(t), "GET", "/api/community/mine", nil, &own); err != nil || !strings.Contains(fmt.Sprint(own), "Boat House") {
		t.Fatalf("the communities of the first owner: %v, %v", own, err)
	}
	channel := findChannel(t, api, "Boat House", "quay")

	complete := discordChannel(1, 10, 11, 12).Zip(t, "complete.zip")
	truncated, content := filepath.Join(t.TempDir(), "truncated.zip"), readFile(t, complete)
	if err := os.WriteFile(truncated, content[:len(content)-30], 0o600); err != nil {
		t.Fatal(err)
	}
	dryRun := exec.CommandContext(within(t), testenv.Server(t), command(truncated, "--dry-run")...)
	if out, err := dryRun.CombinedOutput(); err == nil || !strings.Contains(string(out), "the export is damaged") {
		t.Errorf("the dry run of a truncated file: %v\n%s", err, out)
	}
	if out := runCommand(t, command(complete, "--dry-run")...); !strings.HasPrefix(out, "Warning: messages that would be out of order: 1 (in #quay)") {
		t.Errorf("the dry run does not begin with a warning:\n%s", out)
	}
	if out := runCommand(t, command(complete, "--public")...); strings.Contains(out, "Skipped:") {
		t.Errorf("the second import leaves something out:\n%s", out)
	}
	var stored struct{ IsPrivate bool }
	if err := api.Call(within(t), "GET", "/api/channels/"+channel, nil, &stored); err != nil || stored.IsPrivate {
		t.Errorf("after --public: %+v, %v", stored, err)
	}

	// The web client jumps to a date by a time, and pages by the ids of messages.
	token := "2024-01-05T00:00:00.000Z"
	for _, want := range []string{"2024-01-10", "2024-01-11", "2024-01-01", "2024-01-12"} {
		var page struct{ Messages []struct{ ID, SentAt string } }
		err := api.Call(within(t), "GET", "/api/messages/channel/"+channel+"?limit=1&direction=newer&continuationToken="+token, nil, &page)
		if err != nil || len(page.Messages) != 1 || !strings.HasPrefix(page.Messages[0].SentAt, want) {
			t.Fatalf("the page after %s: %+v, %v, want a message of %s", token, page, err, want)
		}
		token = page.Messages[0].ID
	}
	expectCleanLogs(t, n)
}

func TestImportAfterDeletingCommunity(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	settings := []string{"--data", t.TempDir(), "--database-url", pgtest.FewConnections(pgtest.URL(t))}
	command := func(day int, flags ...string) []string {
		return append(append([]string{"import", "discord", discordChannel(day).Zip(t, "export.zip")}, settings...), flags...)
	}
	n := startNode(t, settings...)
	n.data = settings[1]
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	api := n.api().WithToken(owner.Token)
	call := func(method, path string, reply any) {
		t.Helper()
		if err := api.Call(within(t), method, path, nil, reply); err != nil {
			t.Fatal(err)
		}
	}
	runCommand(t, command(10)...)
	var channel struct{ ID, CommunityID string }
	call("GET", "/api/channels/"+findChannel(t, api, "Boat House", "quay"), &channel)
	for _, step := range []struct{ action, want string }{{"restore", "[{[{day 11}]} {[{day 10}]}]"}, {"purge", "[{[{day 11}]}]"}} {
		call("DELETE", "/api/community/"+channel.CommunityID, nil)
		runCommand(t, command(11, "--if-deleted", step.action, "--dry-run")...)
		out, err := exec.CommandContext(within(t), testenv.Server(t), command(11)...).CombinedOutput()
		if err == nil || !strings.Contains(string(out), "--if-deleted "+step.action) {
			t.Fatalf("an import into the trash: %v\n%s", err, out)
		}
		runCommand(t, command(11, "--if-deleted", step.action)...)
		var page struct {
			Messages []struct{ Spans []struct{ Text string } }
		}
		if call("GET", "/api/messages/channel/"+channel.ID, &page); fmt.Sprint(page.Messages) != step.want {
			t.Errorf("after %s: %v", step.action, page.Messages)
		}
	}
	expectCleanLogs(t, n)
}
