package protocol

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"math/bits"
)

// ActionSet is a set of actions, with one bit for each. The zero value is empty, and sets can be compared with ==.
type ActionSet struct{ low, high uint64 }

// actionSetBits is how many bits an ActionSet has for actions. The last bit of high belongs to the encoding.
const actionSetBits = 127

// This does not compile if there are more actions than bits.
const _ = actionSetBits - actionEnd

// NewActionSet returns a set of actions.
func NewActionSet(actions ...Action) ActionSet {
	var s ActionSet
	for _, a := range actions {
		s = s.Union(setOf(a))
	}
	return s
}

func setOf(a Action) ActionSet {
	if a < 64 {
		return ActionSet{low: 1 << a}
	}
	return ActionSet{high: 1 << (a - 64)}
}

var everyAction = NewActionSet(AllActions()...)

// EveryAction returns the set of AllActions.
func EveryAction() ActionSet { return everyAction }

// ParseActionSet returns a set of actions from their names. It ignores unknown names.
func ParseActionSet(names []string) ActionSet {
	var s ActionSet
	for _, n := range names {
		if a, ok := ParseAction(n); ok {
			s = s.Union(setOf(a))
		}
	}
	return s
}

// Has reports whether the set contains an action. Every set contains ActionNone.
func (s ActionSet) Has(a Action) bool { return a == ActionNone || setOf(a).Without(s).IsEmpty() }

// IsEmpty reports whether the set has no actions.
func (s ActionSet) IsEmpty() bool { return s == ActionSet{} }

// Len returns the number of actions.
func (s ActionSet) Len() int { return bits.OnesCount64(s.low) + bits.OnesCount64(s.high) }

// Union returns the actions that are in either set.
func (s ActionSet) Union(other ActionSet) ActionSet {
	return ActionSet{s.low | other.low, s.high | other.high}
}

// Without returns the actions of s that are not in other.
func (s ActionSet) Without(other ActionSet) ActionSet {
	return ActionSet{s.low &^ other.low, s.high &^ other.high}
}

// SymmetricDifference returns the actions that are in only one of the sets.
func (s ActionSet) SymmetricDifference(other ActionSet) ActionSet {
	return ActionSet{s.low ^ other.low, s.high ^ other.high}
}

// Names returns the names of the actions, in the order of the constants.
func (s ActionSet) Names() []string {
	names := make([]string, 0, s.Len())
	for a := ActionNone + 1; a < actionEnd; a++ {
		if s.Has(a) {
			names = append(names, actionNames[a])
		}
	}
	return names
}

// MarshalJSON returns a list of names.
func (s ActionSet) MarshalJSON() ([]byte, error) { return json.Marshal(s.Names()) }

// UnmarshalJSON reads a list of names. It fails for an unknown one.
func (s *ActionSet) UnmarshalJSON(b []byte) error {
	var names []string
	if err := json.Unmarshal(b, &names); err != nil {
		return err
	}
	for _, n := range names {
		if _, ok := ParseAction(n); !ok {
			return fmt.Errorf("unknown action %q", n)
		}
	}
	*s = ParseActionSet(names)
	return nil
}

// Between nodes, a set is the CBOR integer low. If high has actions, the integer has a tag whose number is high with the
// bit highTagMark.
const (
	cborInteger = 0 << 5 // major types (RFC 8949, section 3.1)
	cborTag     = 6 << 5
	cborEight   = 27 // the additional information for an argument of eight bytes

	highTagMark = 1 << 63 // keeps the number away from those of the tags that decoders know
)

// MarshalCBOR encodes the set for another node.
func (s ActionSet) MarshalCBOR() ([]byte, error) {
	b := make([]byte, 0, 18)
	if s.high != 0 {
		b = binary.BigEndian.AppendUint64(append(b, cborTag|cborEight), s.high|highTagMark)
	}
	return binary.BigEndian.AppendUint64(append(b, cborInteger|cborEight), s.low), nil
}

var errActionSetEncoding = errors.New("a set of actions must be an unsigned integer of eight bytes")

// UnmarshalCBOR reads a set from another node.
func (s *ActionSet) UnmarshalCBOR(b []byte) error {
	var set ActionSet
	if len(b) > 9 && b[0] == cborTag|cborEight {
		set.high, b = binary.BigEndian.Uint64(b[1:])&^highTagMark, b[9:]
	}
	if len(b) != 9 || b[0] != cborInteger|cborEight {
		return errActionSetEncoding
	}
	set.low = binary.BigEndian.Uint64(b[1:])
	*s = set
	return nil
}
