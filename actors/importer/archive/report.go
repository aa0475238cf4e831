package archive

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/protocol/loosejson"
)

// KindExport is the kind under which the report counts files that cannot be read completely.
const KindExport = importer.KindExport

// WrongType is the text that reports a JSON field of an unexpected type. Decode leaves such a field empty. Pass the text to
// Output.Repaired, which reports records that are imported incompletely.
const WrongType = "a field has another type than expected: left out"

// ReadList reads the JSON array in the named file, and calls onElement for every element. It reports what it cannot
// read to out. A missing file counts as an empty array. ReadList returns an error only if onElement returns one or ctx
// is done. kind says what the elements are, such as users; the report counts bad elements under this kind.
func ReadList[T any](ctx context.Context, a *Archive, name string, kind importer.Kind, out importer.Output,
	onElement func(location string, v *T) error) error {
	file, err := a.Open(name)
	name = strings.TrimPrefix(name, a.Top) // reports omit the folder that holds the whole export
	if err != nil {
		if !errors.Is(err, fs.ErrNotExist) {
			out.LeaveOut(name, KindExport, "the file cannot be read: "+ReasonOf(err))
		}
		return nil
	}
	defer func() { _ = file.Close() }()
	elements := NewElements(file)
	for {
		data, err := elements.Next()
		location := fmt.Sprintf("%s: element %d", name, elements.Count())
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case errors.Is(err, io.EOF):
			return nil
		case errors.Is(err, ErrTooLong): // this element is too large, but the next one can be read
			out.LeaveOut(location, kind, err.Error())
			continue
		case err != nil:
			out.LeaveOut(location, KindExport, "the file cannot be read from there on: "+ReasonOf(err))
			return nil
		}
		v := new(T)
		wrongField, err := loosejson.Decode(data, v)
		if err != nil {
			out.LeaveOut(location, kind, err.Error())
			continue
		}
		if wrongField != "" {
			out.Repaired(location+", "+wrongField, kind, WrongType)
		}
		a.Unread.Report(out, location, kind, data, v)
		if err := onElement(location, v); err != nil {
			return err
		}
	}
}

// ReasonOf returns the text of an error without the name of the file, so that equal reasons are counted together.
func ReasonOf(err error) string {
	if path, ok := errors.AsType[*fs.PathError](err); ok {
		err = path.Err
	}
	if errors.Is(err, io.ErrUnexpectedEOF) {
		return importer.EndsTooEarly
	}
	return err.Error()
}

// Discard is an importer.Output that ignores everything.
type Discard struct{}

// Add implements importer.Output.
func (Discard) Add(string, importer.Record) error { return nil }

// LeaveOut implements importer.Output.
func (Discard) LeaveOut(string, importer.Kind, string) {}

// Repaired implements importer.Output.
func (Discard) Repaired(string, importer.Kind, string) {}

// Progress implements importer.Output.
func (Discard) Progress(int64) {}
