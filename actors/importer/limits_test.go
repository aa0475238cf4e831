//go:build linux && !race

package importer_test

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/actors/importer/discord"
	"github.com/rookery-chat/rookery/actors/importer/mattermost"
	"github.com/rookery-chat/rookery/actors/importer/slack"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol/loosejson"
)

// TestExportsUnderMemoryLimit reads small exports that are made to need gigabytes, in a process that can get only 512 MB.
// The race detector needs more than that by itself.
func TestExportsUnderMemoryLimit(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const isChild, limit = "ROOKERY_TEST_MEMORY_LIMIT", 512 << 20
	if os.Getenv(isChild) == "" {
		child := exec.CommandContext(t.Context(), os.Args[0], "-test.v", "-test.run=^"+t.Name()+"$")
		// The stacks of threads count, too. Garbage must not, however late a busy machine collects it.
		child.Env = append(os.Environ(), isChild+"=1", "GOMAXPROCS=2", "GOGC=100", "GOMEMLIMIT=192MiB")
		if out, err := child.CombinedOutput(); err != nil || !strings.Contains(string(out), "--- PASS") {
			t.Fatalf("%v\n%s", err, out[:min(len(out), 4000)])
		}
		return
	}
	if err := syscall.Setrlimit(syscall.RLIMIT_DATA, &syscall.Rlimit{Cur: limit, Max: limit}); err != nil {
		t.Fatal(err)
	}
	many := func(element string, n int) string { return "[" + strings.Repeat(element+",", n-1) + element + "]" }
	nested := func(opening, inner, closing string, n int) string {
		return strings.Repeat(opening, n) + inner + strings.Repeat(closing, n)
	}
	const tooMany, allowed = 2_000_000, loosejson.MaxElements - 100
	long, deep, wide := strings.Repeat("n", 1<<20), loosejson.ErrTooDeep.Error(), loosejson.ErrTooManyElements.Error()
	for _, c := range []struct {
		name         string
		open         func(t *testing.T, name, fields string) importer.Source
		user, fields string
		skipped      string // the reason; empty: the message is imported
	}{
		{"deep blocks", slackWith, "a", `"blocks":[` + nested(`{"type":"section","text":`, `"a"`, `}`, 9000) + `]`, deep},
		{"many elements", slackWith, "a", `"blocks":[{"type":"section","elements":` + many("{}", tooMany) + `}]`, wide},
		{"many short lists", slackWith, "a", `"attachments":` + many(`{"fields":`+many("0", 2000)+`}`, 1000), wide},
		{"cards up to the limit", slackWith, "a", `"attachments":` + many("{}", allowed), ""},
		{"quotes in quotes", slackWith, "a", `"bot_id":"B","blocks":[` +
			nested(`{"type":"rich_text_quote","elements":[`, `{"type":"markdown","text":"`+strings.Repeat(`\n`, 400_000)+`"}`, `]}`, 20) + `]`, ""},
		{"mentions of a long name", slackWith, long, `"text":"` + strings.Repeat("<@U1>", 20_000) + `"`, ""},
		{"many replies", mattermostWith, "a", `"replies":` + many("{}", tooMany), wide},
		{"deep replies", mattermostWith, "a", `"replies":` + nested(`[{"replies":`, `[]`, `}]`, 4000), deep},
		{"cards in a string", mattermostWith, "a", fmt.Sprintf(`"props":%q`, `{"attachments":`+many("{}", tooMany)+`}`), wide},
		{"replies up to the limit", mattermostWith, "a", `"replies":` + many("{}", allowed), ""},
		{"mentions of a long nickname", mattermostWith, long, `"message":"` + strings.Repeat("@u ", 20_000) + `"`, ""},
		{"many reactions", discordWith, "a", `"reactions":` + many("{}", tooMany), wide},
		{"deep embeds", discordWith, "a", `"embeds":` + nested("[", "", "]", 9000), deep},
		{"mentions of a long Discord name", discordWith, long, `"content":"` + strings.Repeat("<@7>", 20_000) + `"`, ""},
	} {
		out := archivetest.Read(t, c.open(t, c.user, c.fields))
		messages, want := archivetest.Of[importer.Message](out), 2
		if c.skipped != "" {
			want = 1
		}
		if len(messages) != want || archivetest.TextOf(messages[want-1]) != "next" || (c.skipped != "" && !out.HasLeftOut("messages: "+c.skipped)) {
			t.Errorf("%s: %d messages, report %.500q", c.name, len(messages), strings.Join(out.LeftOut, "\n"))
		}
	}
}

// The functions below open an export with one user, a message with more fields, and the message "next".

func slackWith(t *testing.T, name, fields string) importer.Source {
	s, err := slack.Open(t.Context(), slack.Config{Path: archivetest.Files{
		"users.json": `[{"id":"U1","name":"` + name + `"}]`, "channels.json": `[{"id":"C1","name":"c"}]`,
		"c/2020-01-01.json": `[{"user":"U1","ts":"1.0","text":"a",` + fields + `},{"user":"U1","ts":"2.0","text":"next"}]`,
	}.Folder(t, "x")})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func mattermostWith(t *testing.T, name, fields string) importer.Source {
	const post = `{"type":"post","post":{"team":"t","channel":"c","user":"u",`
	s, err := mattermost.Open(t.Context(), mattermost.Config{Path: archivetest.Files{
		"x.jsonl": `{"type":"user","user":{"username":"u","nickname":"` + name + `"}}` + "\n" +
			post + `"create_at":1,"message":"a",` + fields + "}}\n" + post + `"create_at":2,"message":"next"}}`,
	}.Folder(t, "x")})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func discordWith(t *testing.T, name, fields string) importer.Source {
	s, err := discord.Open(t.Context(), archivetest.Files{
		"c.json": `{"guild":{"id":"1"},"channel":{"id":"2"},"messages":[{"id":"3","content":"a","mentions":[{"id":"7","name":"` + name + `"}],` +
			fields + `},{"id":"4","content":"next"}]}`,
	}.Folder(t, "x"), discord.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return s
}
