package discord

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"path"
	"regexp"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/protocol/charsets"
	"github.com/rookery-chat/rookery/protocol/loosejson"
)

// maxDamaged is how many damaged messages are reported for each file. After one more, the rest of the file is left out.
const maxDamaged = 1000

var errTooDamaged = errors.New("the rest of it has too many damaged messages")

// placeReader passes on the messages of a place.
type placeReader struct {
	*Export
	place *place
	out   importer.Output
	file  *file // the export that is being read
	done  int64 // bytes of the files that were read before

	addedUsers   map[string]bool         // ids of users that were passed on; true: with their profiles
	participants map[string]bool         // ids of users who have written or reacted, and so can read the place
	lastID       string                  // of the message that was added last; reports locate a message without an id by it
	pins         pins                    // pinned messages, and the notices that say who pinned them
	threads      map[string]threadNotice // notices "Started a thread" that wait for addThreadStarts, by thread id
	contents     contentCounts           // how many messages are empty, and how many are not
}

func (p *place) newReader(e *Export, out importer.Output) *placeReader {
	return &placeReader{
		Export: e, place: p, out: out, file: p.file,
		addedUsers: map[string]bool{}, participants: map[string]bool{}, threads: map[string]threadNotice{},
		pins: pins{pinned: map[string]string{}, notices: map[string]importer.Pin{}},
	}
}

// reader returns the importer.Part.Read function for a place.
func (p *place) reader(e *Export) func(ctx context.Context, out importer.Output) error {
	return func(ctx context.Context, out importer.Output) error {
		r := p.newReader(e, out)
		for _, f := range p.files {
			r.file = f
			if err := r.readFile(ctx); err != nil {
				return err
			}
			r.done += f.size
		}
		return r.addLastRecords()
	}
}

// addLastRecords passes on what is known only after all messages.
func (r *placeReader) addLastRecords() error {
	if err := r.addThreadStarts(); err != nil {
		return err
	}
	if err := r.addPins(); err != nil {
		return err
	}
	r.warnIfMostlyEmpty() // warns if nearly all messages are empty: Discord probably hid their content from the exporter
	if r.place.isDirect() {
		return r.addConversation() // its members are known only now: the users who wrote or reacted
	}
	return nil
}

// readFile reads one file. It reports what it skips to out.LeaveOut, and returns an error only if the import must stop.
func (r *placeReader) readFile(ctx context.Context) error {
	in, err := r.archive.Open(r.file.path)
	if err != nil {
		r.out.LeaveOut(shortPath(r.file.path), archive.KindExport, errUnreadable.Error())
		return nil
	}
	defer in.Close()
	counted := &countingReader{Reader: in}
	var fatalErr error // stops the whole import
	skipped := 0
	// The splitter calls onMessage for each message, until onMessage returns an error. damage affects only this message.
	onMessage := func(raw []byte, damage error) error {
		r.out.Progress(r.done + counted.n)
		var m *message
		if damage == nil {
			m, damage = r.decode(raw)
		}
		if damage != nil {
			r.out.LeaveOut(r.locationOf(idOf(raw)), importer.KindMessage, damage.Error())
			if skipped++; skipped > maxDamaged {
				return errTooDamaged
			}
			return nil
		}
		fatalErr = errors.Join(ctx.Err(), r.addMessage(m))
		return fatalErr
	}
	fileErr := newSplitter(counted).document(r.reportUnreadHeader, onMessage)
	if fatalErr != nil {
		return fatalErr
	}
	if fileErr != nil { // the import continues with the next file
		r.out.LeaveOut(shortPath(r.file.path), archive.KindExport, incompleteReasons[fileErr])
	}
	return nil
}

// reportUnreadHeader reports what readHeader does not read of a top-level field.
func (r *placeReader) reportUnreadHeader(name string, value []byte) (keepReading bool) {
	location := shortPath(r.file.path)
	if name == "messages" && value == nil {
		return true
	}
	var known header
	field, err := json.Marshal(map[string]json.RawMessage{name: value})
	if err == nil {
		_, err = loosejson.Decode(field, &known)
	}
	if value == nil || err != nil {
		r.out.LeaveOut(location, archive.KindField, "it is too large or not valid JSON")
		return true
	}
	r.unread.Report(r.out, location, archive.KindExport, field, &known)
	return true
}

// incompleteReasons maps each error of splitter.document to the report about the partly imported file.
var incompleteReasons = map[error]string{
	errTruncated:  "only its beginning could be imported: " + importer.EndsTooEarly + ", as after an interrupted export",
	errDamaged:    "a part of it could not be imported: it is not valid JSON",
	errUnreadable: "only its beginning could be imported: it cannot be read to its end",
	errTooDamaged: "only its beginning could be imported: it has too many damaged messages",
}

type countingReader struct {
	io.Reader
	n int64
}

func (c *countingReader) Read(p []byte) (int, error) {
	n, err := c.Reader.Read(p)
	c.n += int64(n)
	return n, err
}

// decode decodes a message. Fields with wrong types are reported and stay empty.
func (r *placeReader) decode(raw []byte) (*message, error) {
	if !utf8.Valid(raw) {
		raw = charsets.Decode(raw, "text/plain; charset=windows-1252") // a few damaged bytes leave the rest UTF-8
		r.reportRepair(idOf(raw), "it is not valid UTF-8: it was repaired, or read as Windows-1252")
	}
	m := &message{}
	wrongField, err := loosejson.Decode(raw, m)
	if err != nil {
		return nil, err
	}
	if wrongField != "" {
		r.reportRepair(m.ID, "a field has a wrong type")
	}
	if !isID(m.ID) {
		return nil, errNoID
	}
	r.unread.Report(r.out, r.locationOf(m.ID), importer.KindMessage, raw, m)
	return m, nil
}

var errNoID = errors.New("it has no valid id")

var firstID = regexp.MustCompile(`"id"\s*:\s*"([^"]*)"`)

// idOf finds the id of a message that cannot be decoded, or returns "". It takes the first "id" field, because later
// ones belong to users and files.
func idOf(raw []byte) string {
	const searchedBytes = 1024 // the id is at the beginning of a message
	found := firstID.FindSubmatch(raw[:min(len(raw), searchedBytes)])
	if found != nil && isID(string(found[1])) {
		return string(found[1])
	}
	return ""
}

// locationOf says where a message is in the export, for reports.
func (r *placeReader) locationOf(id string) string {
	name := shortPath(r.file.path)
	previousID := r.lastID
	switch {
	case !isID(id) && previousID == "":
		return name + ": a message without id"
	case !isID(id):
		return name + ": a message without id, behind " + previousID
	}
	return name + ": message " + id
}

// reportRepair reports a part of a message that is left out or replaced.
func (r *placeReader) reportRepair(id, reason string) {
	r.out.Repaired(r.locationOf(id), importer.KindMessage, reason)
}

func folderOf(f *file) string { return path.Dir(f.path) }
