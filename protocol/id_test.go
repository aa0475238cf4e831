package protocol

import (
	"encoding/json"
	"testing"
	"time"
)

func TestNewIDsIncrease(t *testing.T) {
	last := NewID[MessageID]()
	for range 10_000 {
		next := NewID[MessageID]()
		if next.String() <= last.String() {
			t.Fatalf("%s is not greater than %s", next, last)
		}
		if next[6]>>4 != 7 || next[8]>>6 != 2 {
			t.Fatalf("%s is not a UUIDv7", next)
		}
		last = next
	}
	if d := time.Since(last.Time()); d > time.Hour || d < -time.Hour {
		t.Errorf("the time of %s is %s", last, last.Time())
	}
}

func TestIDTextAndJSON(t *testing.T) {
	id := NewID[UserID]()
	raw, err := json.Marshal(map[UserID]*UserID{id: &id})
	if err != nil {
		t.Fatal(err)
	}
	var back map[UserID]*UserID
	if err := json.Unmarshal(raw, &back); err != nil || back[id] == nil || *back[id] != id {
		t.Fatalf("%s: %v", raw, err)
	}
	for _, bad := range []string{"", "x", id.String()[1:], id.String() + "0", "0190f5fe-7c00-7a00-8000-00000000000g", "0190f5fe07c00-7a00-8000-000000000000"} {
		if _, err := ParseID[UserID](bad); err == nil {
			t.Errorf("ParseID(%q) succeeded", bad)
		}
	}
	if upper, err := ParseID[UserID]("0190F5FE-7C00-7A00-8000-00000000ABCD"); err != nil || upper.String() != "0190f5fe-7c00-7a00-8000-00000000abcd" {
		t.Errorf("ParseID of upper case returned %s, %v", upper, err)
	}
	if (UserID{}).Ptr() != nil || id.Ptr() == nil {
		t.Error("Ptr must return nil for the zero ID only")
	}
}

func TestInstantJSON(t *testing.T) {
	i := InstantOf(time.Date(2025, 1, 2, 3, 4, 5, 600_000_000, time.UTC))
	raw, err := json.Marshal(i)
	if err != nil || string(raw) != `"2025-01-02T03:04:05.600Z"` {
		t.Fatalf("%s %v", raw, err)
	}
	var back Instant
	if err := json.Unmarshal([]byte(`"2025-01-02T04:04:05.6+01:00"`), &back); err != nil || back != i {
		t.Errorf("%s %v", back, err)
	}
}
