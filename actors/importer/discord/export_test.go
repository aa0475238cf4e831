package discord

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
)

// Ids of the exports in the tests. The time is a part of them.
const (
	guildID  = "1200000000000000000"
	generals = "1200000000000000100" // the channel general
	ada      = "1100000000000000001"
	ben      = "1100000000000000002"
)

// Channels as the exporter writes them.
const (
	generalChannel = `{"id": "` + generals + `", "type": "GuildTextChat", "categoryId": "1200000000000000010", "category": "Lobby", "name": "general", "topic": "Anything"}`
	directChannel  = `{"id": "1200000000000000900", "type": "DirectTextChat", "categoryId": null, "category": null, "name": "Ben", "topic": null}`
)

// document returns an export with the layout of the exporter.
func document(t testing.TB, channel, exportedAt string, messages ...string) string {
	guild := `{"id": "` + guildID + `", "name": "Garden club", "iconUrl": "https://cdn.example/icon.png"}`
	if strings.Contains(channel, `"Direct`) {
		guild = `{"id": "0", "name": "Direct Messages", "iconUrl": ""}`
	}
	var indented bytes.Buffer
	text := fmt.Sprintf(`{"guild": %s, "channel": %s, "dateRange": {"after": null, "before": null}, "exportedAt": %q, "messages": [%s], "messageCount": %d}`,
		guild, channel, exportedAt, strings.Join(messages, ", "), len(messages))
	if err := json.Indent(&indented, []byte(text), "", "  "); err != nil {
		t.Fatalf("the test has an invalid export: %v\n%s", err, text)
	}
	return indented.String()
}

func author(id, name string) string {
	return fmt.Sprintf(`{"id": %q, "name": %q, "discriminator": "0000", "nickname": %q, "color": null, "isBot": false, "roles": [], "avatarUrl": "https://cdn.example/0.png"}`,
		id, strings.ToLower(name), name)
}

// written returns a message. more are further fields, which replace those before.
func written(id, by, content string, more ...string) string {
	text, _ := json.Marshal(content)
	return fmt.Sprintf(`{"id": %q, "type": "Default", "timestamp": %q, "timestampEdited": null, "callEndedTimestamp": null, "isPinned": false, `+
		`"content": %s, "author": %s, "attachments": [], "embeds": [], "stickers": [], "reactions": [], "mentions": []%s}`,
		id, timeOf(id).Format("2006-01-02T15:04:05.999-07:00"), text, by, strings.Join(append([]string{""}, more...), ", "))
}

// writeFolder writes files by their paths.
func writeFolder(t testing.TB, files map[string]string) string {
	folder := t.TempDir()
	for name, text := range files {
		path := filepath.Join(folder, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return folder
}

// records implements importer.Output. It keeps the first record with each key, as the core does.
type records struct {
	users         map[importer.Key]importer.User
	members       map[importer.Key]bool
	communities   map[importer.Key]importer.Community
	categories    map[importer.Key]importer.Category
	channels      map[importer.Key]importer.Channel
	readers       map[importer.ChannelMember]bool
	conversations map[importer.Key]importer.Conversation
	messages      map[importer.Key]importer.Message
	pins          map[importer.Key]importer.Pin
	reports       []string
}

func newRecords() *records {
	return &records{
		map[importer.Key]importer.User{}, map[importer.Key]bool{}, map[importer.Key]importer.Community{}, map[importer.Key]importer.Category{},
		map[importer.Key]importer.Channel{}, map[importer.ChannelMember]bool{}, map[importer.Key]importer.Conversation{},
		map[importer.Key]importer.Message{}, map[importer.Key]importer.Pin{}, nil,
	}
}

func keep[K comparable, V any](in map[K]V, key K, v V) {
	if _, known := in[key]; !known {
		in[key] = v
	}
}

func (r *records) Add(place string, record importer.Record) error {
	switch v := record.(type) {
	case importer.User:
		keep(r.users, v.Key, v)
	case importer.Member:
		r.members[v.User] = true
	case importer.Role: // see TestRolesAndNicknames
	case importer.Emoji: // see the core's TestCompletion
	case importer.Community:
		keep(r.communities, v.Key, v)
	case importer.Category:
		keep(r.categories, v.Key, v)
	case importer.Channel:
		keep(r.channels, v.Key, v)
	case importer.ChannelMember:
		r.readers[v] = true
	case importer.Conversation:
		keep(r.conversations, v.Key, v)
	case importer.Message:
		keep(r.messages, v.Key, v)
	case importer.Pin:
		keep(r.pins, v.Message, v)
	default:
		return fmt.Errorf("%s: unexpected %T", place, record)
	}
	return nil
}

func (r *records) LeaveOut(place string, kind importer.Kind, reason string) {
	r.reports = append(r.reports, fmt.Sprintf("%s | %s | %s", place, kind, reason))
}

func (r *records) Repaired(place string, kind importer.Kind, change string) {
	r.LeaveOut(place, "repaired "+kind, change)
}

func (r *records) Progress(int64) {}

// read reads an export twice, as the core does.
func read(t testing.TB, folder string, o Options) *records {
	t.Helper()
	e, err := Open(t.Context(), folder, o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = e.Close() })
	parts, err := e.Parts(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	var found *records
	for range 2 {
		found = newRecords()
		for _, p := range parts {
			if err := p.Read(t.Context(), found); err != nil {
				t.Fatalf("%s: %v", p.Name, err)
			}
		}
	}
	return found
}

func (r *records) text(id importer.Key) string {
	var all strings.Builder
	for _, s := range r.messages[id].Text {
		all.WriteString(s.Text)
	}
	return all.String()
}

// wantReports compares the reports.
func (r *records) wantReports(t *testing.T, want ...string) {
	t.Helper()
	if !slices.Equal(r.reports, want) {
		t.Errorf("reports:\n%s\nwant:\n%s", strings.Join(r.reports, "\n"), strings.Join(want, "\n"))
	}
}
