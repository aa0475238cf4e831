package validate

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/dispatch/dispatchtest"
	"github.com/rookery-chat/rookery/protocol"
)

// FuzzDecode checks that Decode does not panic, and that a valid command can be encoded and contains no NUL.
func FuzzDecode(f *testing.F) {
	for i, op := range protocol.Operations() {
		f.Add(i, dispatchtest.Sample(op), someUUID, "25")
	}
	for i, h := range dispatchtest.HostileValues {
		f.Add(i, h, h, h)
	}
	var decoders []*Decoder
	for _, op := range protocol.Operations() {
		decoders = append(decoders, NewDecoder(op))
	}
	f.Fuzz(func(t *testing.T, row int, body, path, query string) {
		p := decoders[uint(row)%uint(len(decoders))]
		in := protocol.Input{Path: map[string]string{}, Query: map[string]string{"limit": query}}
		for _, field := range p.fields {
			if field.path != "" {
				in.Path[field.path] = path
			}
		}
		if json.Valid([]byte(body)) {
			in.Body = json.RawMessage(body)
		}
		d := p.Decode(protocol.Caller{}, in)
		if d.Invalid != nil {
			if d.Invalid.Status() != 400 {
				t.Fatalf("error = %v", d.Invalid)
			}
			return
		}
		b, err := json.Marshal(d.Command)
		if err != nil {
			t.Fatal(err)
		}
		if strings.ContainsRune(string(b), 0) || hasNUL(b) {
			t.Fatalf("a valid command contains a NUL: %s", b)
		}
	})
}

// Forms and generated clients send a parameter without a value instead of leaving it out.
func TestOptionalParametersMayBeEmpty(t *testing.T) {
	for _, op := range protocol.Operations() {
		d := NewDecoder(op)
		for _, field := range d.fields {
			if field.query == "" || !field.rules.optionalBlank {
				continue
			}
			var errs requestErrors
			dst := reflect.New(d.command).Elem().Field(d.reqField).Field(field.index)
			if field.decode(textValue(""), dst, &errs); errs.parameter != nil || errs.fields != nil || !dst.IsZero() {
				t.Errorf("%s with an empty %s: got %v and the errors %+v", op.Name, field.query, dst, errs)
			}
		}
	}
}

func BenchmarkDecodeSend(b *testing.B) {
	p := NewDecoder(&protocol.MessageSend.Operation)
	in := protocol.Input{Body: json.RawMessage(dispatchtest.Sample(&protocol.MessageSend.Operation))}
	b.ReportAllocs()
	for b.Loop() {
		if d := p.Decode(protocol.Caller{}, in); d.Invalid != nil {
			b.Fatal(d.Invalid)
		}
	}
}
