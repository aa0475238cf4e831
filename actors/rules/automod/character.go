package automod

import "unicode"

// tabulated returns f with its results stored for the alphabets from Latin to Arabic, because package unicode searches.
func tabulated[T any](f func(rune) T) func(rune) T {
	var table [0x700]T
	for r := range table {
		table[r] = f(rune(r))
	}
	return func(r rune) T {
		if int(r) < len(table) {
			return table[r]
		}
		return f(r)
	}
}

func isIn(sets ...*unicode.RangeTable) func(rune) bool {
	return tabulated(func(r rune) bool { return unicode.In(r, sets...) })
}

var (
	isLatin     = isIn(unicode.Latin)
	isCyrillic  = isIn(unicode.Cyrillic)
	isGreek     = isIn(unicode.Greek)
	isDigit     = isIn(unicode.Nd)
	isMark      = isIn(unicode.M)
	isInvisible = isIn(unicode.Cc, unicode.Cf, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point)
)
