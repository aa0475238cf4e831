package discordapi

import (
	"flag"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol/discord"
)

var update = flag.Bool("update", false, "rewrite the tables in the manual")

// tableOf returns a table of Markdown with a row for each key.
func tableOf(heading string, rows map[string][]string) string {
	table := heading + "\n|---|---|\n"
	for _, key := range slices.Sorted(maps.Keys(rows)) {
		table += "| `" + key + "` | " + strings.Join(slices.Sorted(slices.Values(rows[key])), ", ") + " |\n"
	}
	return table
}

func TestManualListsRoutesAndEvents(t *testing.T) {
	const path = "../../deploy/docs/discord-api.md"
	methods, events := map[string][]string{}, map[string][]string{}
	for _, r := range Routes() {
		methods[r.Name] = append(methods[r.Name], r.Method)
	}
	for _, name := range discord.EventNames() {
		family, _, _ := strings.Cut(name, "_")
		events[family] = append(events[family], "`"+name+"`")
	}
	page, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for heading, rows := range map[string]map[string][]string{"| Route | Methods |": methods, "| Family | Events |": events} {
		table, want := regexp.MustCompile(regexp.QuoteMeta(heading)+`\n(\|.*\n)*`), tableOf(heading, rows)
		if *update {
			page = table.ReplaceAllLiteral(page, []byte(want))
		}
		if string(table.Find(page)) != want {
			t.Errorf("the table %q is out of date; run this test with -update", heading)
		}
	}
	if *update {
		if err := os.WriteFile(path, page, 0o644); err != nil {
			t.Fatal(err)
		}
	}
}
