package validate

import (
	"encoding/json"
	"reflect"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// profile is a request type with the fields whose decoding is tested here.
type profile struct {
	Name   protocol.Patch[string]         `json:"name" rule:"optional,max=3,string"`
	Until  protocol.Patch[int64]          `json:"until" rule:"optional,numeric,min=0,number,whole"`
	Parent protocol.Patch[protocol.AnyID] `json:"parent" rule:"optional,uuid"`
	Limit  int                            `query:"limit" json:"limit" rule:"queryLimit"`
	Skip   int                            `query:"skip" json:"skip" rule:"queryOffset=0"`
	Data   json.RawMessage                `json:"data" rule:"optional,object"`
}

// decodeProfile decodes a profile. Without a query, limit is 50.
func decodeProfile(t *testing.T, in protocol.Input) (profile, *protocol.Error) {
	t.Helper()
	op := protocol.Operation{Name: "x", Home: protocol.KindEdge}
	p := &Decoder{op: &op, command: reflect.TypeFor[protocol.Command[profile]](), byName: map[string]int{}, keyField: -1, newIDField: -1}
	p.callerField, p.reqField, p.invalidField = fieldIndex(p.command, "Caller"), fieldIndex(p.command, "Req"), fieldIndex(p.command, "Invalid")
	p.compile(reflect.TypeFor[profile]())
	if in.Query == nil {
		in.Query = map[string]string{"limit": "50"}
	}
	d := p.Decode(protocol.Caller{}, in)
	return d.Command.(*protocol.Command[profile]).Req, d.Invalid
}

// TestPatch distinguishes missing fields, null and values.
func TestPatch(t *testing.T) {
	t.Parallel()
	for body, want := range map[string]profile{
		`{}`: {},
		`{"name":null,"until":null,"parent":null}`: {
			Name: protocol.Cleared[string](), Until: protocol.Cleared[int64](), Parent: protocol.Cleared[protocol.AnyID]()},
		`{"name":"","until":"12","data":{"a":1}}`: {
			Name: protocol.To(""), Until: protocol.To(int64(12)), Data: json.RawMessage(`{"a":1}`)},
		`{"name":"abc","until":7}`: {Name: protocol.To("abc"), Until: protocol.To(int64(7))},
	} {
		want.Limit = 50
		got, invalid := decodeProfile(t, protocol.Input{Body: json.RawMessage(body)})
		if invalid != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: %+v, %v", body, got, invalid)
		}
	}
	for body, want := range map[string]string{
		`{"name":"abcd"}`:  "name must be shorter than or equal to 3 characters",
		`{"until":1.5}`:    "until must be an integer number",
		`{"until":"-1"}`:   "until must not be less than 0",
		`{"until":"many"}`: "until must not be less than 0",
		`{"data":[]}`:      "data must be an object",
	} {
		if _, invalid := decodeProfile(t, protocol.Input{Body: json.RawMessage(body)}); invalid == nil || invalid.Message != want {
			t.Errorf("%s: %v", body, invalid)
		}
	}
}

func TestIntegerQueries(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		limit, skip string
		wantLimit   int
		wantSkip    int
		bad         bool // the query is refused
	}{
		{"", "", 1, 0, false}, {"1e1", "5", 10, 5, false}, {"-3", "-3", 1, 0, false}, {"900", "900", 200, 900, false},
		{"10", "x", 10, 0, false}, {"x", "0", 0, 0, true}, {"1.5", "0", 0, 0, true}, {"1", "1.5", 0, 0, true},
	} {
		got, invalid := decodeProfile(t, protocol.Input{Query: map[string]string{"limit": row.limit, "skip": row.skip}})
		switch {
		case row.bad && invalid != protocol.ErrBadQueryInt:
			t.Errorf("%+v: %v", row, invalid)
		case !row.bad && (invalid != nil || got.Limit != row.wantLimit || got.Skip != row.wantSkip):
			t.Errorf("%+v: %+v, %v", row, got, invalid)
		}
	}
	if _, invalid := decodeProfile(t, protocol.Input{Query: map[string]string{"skip": "1"}}); invalid != protocol.ErrBadQueryInt {
		t.Errorf("no limit: %v", invalid)
	}
}
