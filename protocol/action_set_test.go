package protocol

import (
	"encoding/json"
	"testing"
)

func TestActionNames(t *testing.T) {
	if n := len(AllActions()); n != 75 || EveryAction().Len() != n {
		t.Errorf("%d actions, and %d in their set, want 75", n, EveryAction().Len())
	}
	for _, a := range AllActions() {
		if parsed, _ := ParseAction(a.String()); a.String() == "" || parsed != a {
			t.Errorf("action %d has no name of its own: %q", a, a)
		}
	}
}

func TestActionSetJSON(t *testing.T) {
	s := NewActionSet(ActionCreateMessage, ActionMuteParticipant)
	raw, err := json.Marshal(s)
	if err != nil || string(raw) != `["CREATE_MESSAGE","MUTE_PARTICIPANT"]` {
		t.Errorf("%s %v", raw, err)
	}
	var back ActionSet
	if err := json.Unmarshal(raw, &back); err != nil || back != s || !back.Has(ActionNone) || back.Has(ActionBanUser) {
		t.Errorf("%v %v", back, err)
	}
	if err := json.Unmarshal([]byte(`["FLY"]`), &back); err == nil {
		t.Error("an unknown name was accepted")
	}
}

// Each pair of bits stays apart, also those that have no action yet.
func TestActionSetBits(t *testing.T) {
	for a := ActionNone + 1; a < actionSetBits; a++ {
		for b := a + 1; b < actionSetBits; b++ {
			first, second, both := NewActionSet(a), NewActionSet(b), NewActionSet(a, b)
			if !first.Has(a) || first.Has(b) || second.Has(a) || second.IsEmpty() || both.Len() != 2 || first.Union(second) != both ||
				both.Without(first) != second || both.Without(second) != first || both.SymmetricDifference(second) != first {
				t.Fatalf("bits %d and %d: %v, %v and %v", a, b, first, second, both)
			}
		}
	}
}

func TestActionSetDoesNotAllocate(t *testing.T) {
	var s ActionSet
	allocations := testing.AllocsPerRun(10, func() {
		s = EveryAction().Without(NewActionSet(ActionBanUser, ActionKickUser)).Union(s)
	})
	if allocations != 0 || s.Has(ActionBanUser) {
		t.Errorf("%v allocations for %v", allocations, s.Names())
	}
}
