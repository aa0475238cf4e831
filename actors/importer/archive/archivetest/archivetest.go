// Package archivetest helps to test importers. An export is the data that another chat server has written to files, and a
// source (importer.Source) reads it in parts, such as one for each channel. The package writes exports, and collects what
// a source reads from them.
package archivetest

import (
	"archive/zip"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
)

// Image is a GIF of one pixel without metadata, which an import stores unchanged.
const Image = "GIF89a\x01\x00\x01\x00\x80\x00\x00\x00\x00\x00\xff\xff\xff,\x00\x00\x00\x00\x01\x00\x01\x00\x00\x02\x02D\x01\x00;"

// Files is an export. It maps the path of each file to its content.
type Files map[string]string

// With returns a copy of f with the given files added or replaced.
func (f Files) With(others Files) Files {
	all := maps.Clone(f)
	maps.Copy(all, others)
	return all
}

// Zip writes the files into a zip file, and returns its path.
func (f Files) Zip(t testing.TB, zipName string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), zipName)
	file, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	w := zip.NewWriter(file)
	for _, name := range slices.Sorted(maps.Keys(f)) {
		entry, err := w.Create(name)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := entry.Write([]byte(f[name])); err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	if err := file.Close(); err != nil {
		t.Fatal(err)
	}
	return path
}

// Folder writes the files into a folder, and returns its path.
func (f Files) Folder(t testing.TB, folderName string) string {
	t.Helper()
	folder := filepath.Join(t.TempDir(), folderName)
	for name, text := range f {
		path := filepath.Join(folder, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return folder
}

// Output collects what a source passes on. It implements importer.Output.
type Output struct {
	Records []importer.Record
	LeftOut []string // one entry, "location: kind: reason", for each call of LeaveOut or Repaired

	progress int64 // how much of the current part the source has read, in the unit of Part.Size
}

// Add implements importer.Output.
func (o *Output) Add(_ string, r importer.Record) error {
	o.Records = append(o.Records, r)
	return nil
}

// LeaveOut implements importer.Output.
func (o *Output) LeaveOut(location string, kind importer.Kind, reason string) {
	o.LeftOut = append(o.LeftOut, fmt.Sprintf("%s: %s: %s", location, kind, reason))
}

// Repaired implements importer.Output.
func (o *Output) Repaired(location string, kind importer.Kind, change string) {
	o.LeaveOut(location, kind, change)
}

// Progress implements importer.Output.
func (o *Output) Progress(done int64) { o.progress = done }

// HasLeftOut reports whether one entry of o.LeftOut contains all the given texts.
func (o *Output) HasLeftOut(texts ...string) bool {
	return slices.ContainsFunc(o.LeftOut, func(report string) bool {
		for _, text := range texts {
			if !strings.Contains(report, text) {
				return false
			}
		}
		return true
	})
}

// Read reads a whole export, part by part. It fails the test if the source reports more progress than the size of a part.
func Read(t testing.TB, from importer.Source) *Output {
	t.Helper()
	parts, err := from.Parts(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	out := &Output{}
	for _, p := range parts {
		out.progress = 0
		if err := p.Read(t.Context(), out); err != nil {
			t.Fatalf("%s: %v", p.Name, err)
		}
		if out.progress > p.Size {
			t.Errorf("%s: progress is %d of %d", p.Name, out.progress, p.Size)
		}
	}
	return out
}

// Of returns the records of one type.
func Of[T importer.Record](o *Output) []T {
	var list []T
	for _, r := range o.Records {
		if r, ok := r.(T); ok {
			list = append(list, r)
		}
	}
	return list
}

// TextOf returns the text of a message, with mentions, embeds and the name of a bot in square brackets.
func TextOf(m importer.Message) string {
	var b strings.Builder
	if m.Extra != nil {
		if m.Extra.Bot {
			b.WriteString("[bot " + m.Extra.Name + "]")
		}
		for _, e := range m.Extra.Embeds {
			fmt.Fprintf(&b, "[embed %s (%s) %s]", e.Title, e.URL, e.Description)
		}
	}
	for _, s := range m.Text {
		switch {
		case s.User != "":
			fmt.Fprintf(&b, "[user %s %s]", s.User, s.Text)
		case s.Channel != "":
			fmt.Fprintf(&b, "[channel %s %s]", s.Channel, s.Text)
		case s.Role != "":
			fmt.Fprintf(&b, "[role %s %s]", s.Role, s.Text)
		case s.Here:
			b.WriteString("[here]")
		case s.Everyone:
			b.WriteString("[everyone]")
		default:
			b.WriteString(s.Text)
		}
	}
	return b.String()
}
