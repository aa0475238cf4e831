package cluster_test

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// manyTypes has fields of all sorts that can be encoded.
type manyTypes struct {
	protocol.FieldError
	ID       protocol.UserID            `json:"id"`
	Parent   *protocol.ChannelID        `json:"parent"`
	At       time.Time                  `json:"at"`
	Wait     time.Duration              `json:"wait"`
	Raw      json.RawMessage            `json:"raw"`
	Bytes    []byte                     `json:"bytes"`
	Empty    []string                   `json:"empty"`
	Nil      []string                   `json:"nil"`
	Scores   map[protocol.UserID]int    `json:"scores"`
	Names    map[string][]protocol.Code `json:"names"`
	Big      uint64                     `json:"big"`
	Negative int64                      `json:"negative"`
	Ratio    float64                    `json:"ratio"`
	Anything any                        `json:"anything"`
	Kept     string                     `json:"-" cbor:"kept"`
	NotSent  chan int                   `json:"-" cbor:"-"`
}

func TestRegistryRoundTrip(t *testing.T) {
	user, channel := protocol.NewID[protocol.AnyID](), protocol.NewRandomID[protocol.ChannelID]()
	full := manyTypes{
		Field: "f", Rule: "r", Message: "m",
		ID: protocol.UserID(user), Parent: &channel,
		At:   time.Date(2026, 11, 22, 20, 45, 1, 123456789, time.FixedZone("", 3600)),
		Wait: time.Minute + 1, Raw: json.RawMessage(`{"a":[1,null]}`), Bytes: []byte{0, 255}, Empty: []string{},
		Scores: map[protocol.UserID]int{protocol.UserID(user): 7}, Names: map[string][]protocol.Code{"x": {protocol.CodeConflict}},
		Big: 1<<64 - 1, Negative: -1 << 63, Ratio: 0.1, Anything: map[string]any{"k": "v"}, Kept: "kept",
	}
	for _, want := range []any{
		full, &full, manyTypes{}, later{"not \xff utf-8"}, nil, add{3}, &protocol.Done{},
	} {
		if d := cmp.Diff(want, roundTrip(t, want), cmp.Comparer(func(a, b chan int) bool { return a == b })); d != "" {
			t.Errorf("%T changed:\n%s", want, d)
		}
	}
	if got := roundTrip(t, full).(manyTypes); got.At.Nanosecond() != 123456789 || got.Empty == nil || got.Nil != nil {
		t.Errorf("nanoseconds %d, empty %v, nil %v", got.At.Nanosecond(), got.Empty, got.Nil)
	}
}

func roundTrip(t *testing.T, v any) any {
	t.Helper()
	env, err := cluster.Encode(v)
	if err != nil {
		t.Fatalf("%T: %v", v, err)
	}
	got, err := cluster.Decode(env)
	if err != nil {
		t.Fatalf("%T: %v", v, err)
	}
	return got
}

func TestRegistryErrors(t *testing.T) {
	if _, err := cluster.Encode(unregistered{}); err == nil {
		t.Error("encoded a value whose type is not registered")
	}
}

func FuzzDecode(f *testing.F) {
	env, err := cluster.Encode(&manyTypes{Names: map[string][]protocol.Code{"x": nil}})
	if err != nil {
		f.Fatal(err)
	}
	f.Add(env.Type, env.Body)
	f.Add("*test.add", []byte{0xa1, 0x61, 0x4e, 0x01})
	f.Add("test.add", []byte{0x9b, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff})
	f.Fuzz(func(t *testing.T, name string, body []byte) {
		env.Type, env.Body = name, body
		if v, err := cluster.Decode(env); err == nil {
			if _, err := cluster.Encode(v); err != nil {
				t.Fatalf("a decoded %T cannot be encoded: %v", v, err)
			}
		}
	})
}
