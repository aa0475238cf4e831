package slack

import (
	"archive/zip"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestDamage: what is wrong is reported with its place, and the messages around it are imported.
func TestDamage(t *testing.T) {
	t.Parallel()
	const before, after = `[{"user":"U1","text":"before","ts":"1700000000.000100"},`, `,{"user":"U1","text":"after","ts":"1700000009.000100"}]`
	for damaged, report := range map[string][]string{
		`{"user":"U1","text":"x","ts":"yesterday"}`:                    {"element 2 (yesterday)", "ts"},
		`{"user":"U1","text":"x"}`:                                     {"element 2", "ts"},
		`{"user":"U1","text":"x","ts":"-5.-00001"}`:                    {"element 2", "ts"},
		`{"user":"U1","text":"x","ts":"1700000001.000100","files":{}}`: {"element 2, files", "another type"},
		`{"user":"U1",text:"x"}`:                                       {"element 2", "not valid JSON"},
		`"text"`:                                                       {"element 2", "not an object"},
		`{"user":"U1","ts":"1700000001.000100"}`:                       {"element 2", "empty"},
	} {
		_, out := read(t, export.With(archivetest.Files{"board/2023-11-14.json": before + damaged + after}).Zip(t, "x.zip"))
		var texts []string
		for _, m := range archivetest.Of[importer.Message](out) {
			if m.Channel == "G1" && archivetest.TextOf(m) != "x" {
				texts = append(texts, archivetest.TextOf(m))
			}
		}
		if !slices.Equal(texts, []string{"before", "after"}) || !out.HasLeftOut(append(report, "board/2023-11-14.json")...) {
			t.Errorf("%s: messages %q, report %q", damaged, texts, out.LeftOut)
		}
	}
}

// TestStrangeTimes: times that cannot be neither overflow nor lose the message. The importer repairs them.
func TestStrangeTimes(t *testing.T) {
	t.Parallel()
	for ts, year := range map[string]int{"99999999999999999.000100": 33658, "-99999999999999999": -29719, "0": 1970, "1434139102": 2015} {
		at, _, ok := parseTS(ts)
		if !ok || at.UTC().Year() != year {
			t.Errorf("%s: %v %v", ts, at, ok)
		}
	}
}

// TestRandomDamage changes, removes and repeats bytes of one file. Everything in the others is still imported.
func TestRandomDamage(t *testing.T) {
	t.Parallel()
	names := []string{"users.json", "dms.json", "general/2023-11-14.json", "plants/2023-11-14.json"}
	dir := t
	testenv.Check(t, func(t *rapid.T) {
		name := rapid.SampledFrom(names).Draw(t, "name")
		text := export[name]
		for range rapid.IntRange(1, 5).Draw(t, "changes") {
			from := rapid.IntRange(0, len(text)).Draw(t, "from")
			to := rapid.IntRange(from, min(len(text), from+50)).Draw(t, "to")
			text = text[:from] + rapid.SampledFrom([]string{"", `"`, "[", "}", ",", "\x00", "\\", "9999999999999999999", text[from:to] + text[from:to]}).Draw(t, "new") + text[to:]
		}
		_, out := read(dir, export.With(archivetest.Files{name: text}).Folder(dir, "x"))
		count := 0
		for _, m := range archivetest.Of[importer.Message](out) {
			if m.Channel == "G1" || strings.HasPrefix(archivetest.TextOf(m), "three of us") {
				count++
			}
			if m.Key == "" || (m.Channel == "") == (m.Conversation == "") {
				t.Fatalf("%+v", m)
			}
		}
		if count != 2 {
			t.Fatalf("%d of 2 messages in undamaged files: %q", count, out.LeftOut)
		}
	})
}

// peak is an importer.Output that measures the memory now and then.
type peak struct {
	archivetest.Output
	messages int
	bytes    uint64
}

func (p *peak) Add(_ string, r importer.Record) error {
	if _, ok := r.(importer.Message); ok {
		if p.messages++; p.messages%50_000 == 0 {
			runtime.GC()
			var m runtime.MemStats
			runtime.ReadMemStats(&m)
			p.bytes = max(p.bytes, m.HeapAlloc)
		}
	}
	return nil
}

// TestMemory: it does not depend on the number of messages. Other tests must not run at the same time, so this one is not parallel.
func TestMemory(t *testing.T) { //nolint:paralleltest // see above
	testenv.Part(t, "packages")
	const messages, limit = 250_000, 16 << 20
	path := filepath.Join(t.TempDir(), "x.zip")
	file, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	w := zip.NewWriter(file)
	for name, text := range map[string]string{"channels.json": `[{"id":"C1","name":"general"}]`, "users.json": `[]`} {
		entry, err := w.Create(name)
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprint(entry, text)
	}
	day, err := w.Create("general/2023-11-14.json")
	if err != nil {
		t.Fatal(err)
	}
	fmt.Fprint(day, "[")
	for i := range messages {
		fmt.Fprintf(day, `{"user":"U1","text":"message %d %s","ts":"%d.000100"},`, i, strings.Repeat("x", 100), 1700000000+i)
	}
	fmt.Fprint(day, "]")
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	_ = file.Close()
	s, err := Open(t.Context(), Config{Path: path})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = s.Close() }()
	parts, err := s.Parts(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	out := &peak{}
	for _, p := range parts {
		if err := p.Read(t.Context(), out); err != nil {
			t.Fatal(err)
		}
	}
	if out.messages != messages || out.bytes == 0 || out.bytes > limit {
		t.Errorf("%d messages need %d bytes, the limit is %d", out.messages, out.bytes, limit)
	}
}

func FuzzMessages(f *testing.F) {
	for name, text := range export {
		if strings.Contains(name, "/") {
			f.Add([]byte(text))
		}
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		_, out := read(t, archivetest.Files{"channels.json": `[{"id":"C1","name":"general"}]`, "general/2023-11-14.json": string(data)}.Folder(t, "x"))
		for _, m := range archivetest.Of[importer.Message](out) {
			if m.Channel != "C1" || m.Key == "" {
				t.Errorf("%+v", m)
			}
		}
	})
}
