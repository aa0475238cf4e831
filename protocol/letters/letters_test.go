package letters

import (
	"slices"
	"testing"
)

// Variants lead to their usual letter in one step, and no letter has more than MaxSpellings.
func TestTable(t *testing.T) {
	t.Parallel()
	for variant, letter := range usual {
		if list := Spellings(variant); Usual(letter) != letter || len(list) > MaxSpellings || !slices.Contains(list, variant) {
			t.Errorf("%c becomes %c, and has the spellings %c", variant, letter, list)
		}
	}
}
