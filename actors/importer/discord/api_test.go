package discord

import (
	"context"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/discordtest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func TestTemplateCode(t *testing.T) {
	t.Parallel()
	for link, want := range map[string]string{
		"https://discord.new/aB3": "aB3", "discord.new/aB3/\n": "aB3", "<https://ptb.discord.com/template/aB3?x=1>": "aB3",
		"https://discord.gg/aB3": "", "https://discord.new/../users": "", "export": "",
	} {
		if got := TemplateCode(link); got != want {
			t.Errorf("%q: %q, want %q", link, got, want)
		}
	}
}

func TestPatternFromRust(t *testing.T) {
	t.Parallel()
	if got := patternFromRust(`[\u0300-\u{36f}]\\u0300`); got != `[\x{0300}-\x{36f}]\\u0300` {
		t.Error(got)
	}
}

func TestAttachmentNames(t *testing.T) {
	t.Parallel()
	for fields, want := range map[string]string{
		`"attachments": [{"filename": "c953.png", "title": "Отчёт"}]`:                            "Отчёт.png",
		`"attachments": [{"filename": "SPOILER_c.png", "title": "ä"}]`:                           "SPOILER_ä.png",
		`"attachments": [{"filename": "end.png", "flags": 8}]`:                                   "SPOILER_end.png",
		`"flags": 32768, "components": [{"type": 13, "name": "log.txt", "file": {"url": "/a"}}]`: "log.txt",
	} {
		var m apiMessage
		err := json.Unmarshal([]byte("{"+fields+"}"), &m)
		if got := string(m.exported("").Attachments); err != nil || !strings.Contains(got, `"`+want+`"`) {
			t.Errorf("%s: %s, %v", fields, got, err)
		}
	}
}

// checkAnyJSON demands that a template imports or is refused, and that a message keeps its ID.
func checkAnyJSON(t rapid.TB, content []byte) {
	if g, isTemplate, err := parseTemplate(content); isTemplate && err == nil {
		job, err := importer.NewJob(context.Background(), g, importer.Options{})
		if err == nil {
			_, err = importer.Preview(context.Background(), importer.Target{}, job, importer.Options{})
		}
		if err == nil {
			_, err = Reader{}.Blueprint(context.Background(), string(content))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	var m apiMessage
	if json.Unmarshal(content, &m) == nil && m.exported("").ID != m.ID.String() {
		t.Fatalf("%s has lost its ID", content)
	}
	if rows, _ := m.linkButtons(); len(rows) > 0 && !strings.HasPrefix(strings.ToLower(rows[0].Components[0].URL), "http") {
		t.Fatalf("%s has a button that is no link", content)
	}
}

func TestDamagedTemplates(t *testing.T) {
	t.Parallel()
	intact, _ := json.Marshal(discordtest.Sample().Template())
	values := regexp.MustCompile(`:(\d+|null|"[^"]*")`).FindAllIndex(intact, -1)
	testenv.Check(t, func(t *rapid.T) {
		at := rapid.SampledFrom(values).Draw(t, "value")
		other := rapid.SampledFrom([]string{"0", "1", "4", "12", "-1", "null", `""`, `"\u0000"`, "[]"}).Draw(t, "replacement")
		checkAnyJSON(t, slices.Concat(intact[:at[0]+1], []byte(other), intact[at[1]:]))
	})
}

func FuzzAPIDocument(f *testing.F) {
	intact, _ := json.Marshal(discordtest.Sample().Template())
	f.Add(intact)
	f.Add([]byte(legacyTemplate))
	f.Add([]byte(`{"id":"5","flags":32768,"components":[{"type":10}],"message_snapshots":[{"message":{"embeds":[{"image":{"url":"a"}}]}}]}`))
	f.Add([]byte(`{"components":[{"type":1,"components":[{"url":"data:"},{"url":"https://a.test"}]}],"embeds":[{"video":{"url":"a"}}]}`))
	f.Fuzz(func(t *testing.T, content []byte) { checkAnyJSON(t, content) })
}
