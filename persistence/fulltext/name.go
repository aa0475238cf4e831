package fulltext

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/rookery-chat/rookery/protocol/letters"
)

// FoldName folds a name as it is stored, without spaces at both ends and repeated spaces inside. It keeps the variants
// of letters, so that all releases can share the stored names. A NameQuery allows for them.
func FoldName(name string) string { return strings.Join(strings.Fields(FoldVersion2(name)), " ") }

// ComparableName folds a name, or a part of one, for a comparison outside the database.
func ComparableName(name string) string { return withoutVariants(FoldName(name)) }

// NameQuery finds the results of FoldName that contain a text, with any variants of its letters.
type NameQuery struct {
	Pattern string  // a regular expression, for Go and Postgres; empty if every name matches
	AllOf   []int32 // a matching name has all these pieces
	OneOf   []int32 // and one of these, if there are any; at most letters.MaxSpellings
}

// ParseName returns the query for a part of a name.
func ParseName(part string) (q NameQuery) {
	var pattern strings.Builder
	var fixed []rune // the latest characters that every matching name has in a row
	endFixed := func() {
		q.AllOf = append(q.AllOf, piecesOf(fixed)...)
		fixed = nil
	}
	for _, r := range ComparableName(part) {
		if spellings := letters.Spellings(r); len(spellings) == 1 {
			pattern.WriteString(regexp.QuoteMeta(string(r)))
			fixed = append(fixed, r)
		} else {
			pattern.WriteString("[" + string(spellings) + "]")
			endFixed()
			q.OneOf = nil
			for _, spelling := range spellings {
				q.OneOf = append(q.OneOf, hashPiece(edge, edge, spelling))
			}
		}
		if unicode.Is(unicode.Arabic, r) {
			pattern.WriteString(string(letters.Tatweel) + "*")
			endFixed()
		}
	}
	endFixed()
	q.Pattern = pattern.String()
	return q
}

// AppendPieces appends the hashes of all pieces of a folded name: all substrings of one to three characters.
func AppendPieces(list []int32, folded string) []int32 {
	a, b := edge, edge // the two characters before c
	for _, c := range folded {
		list = append(list, hashPiece(edge, edge, c))
		if b != edge {
			list = append(list, hashPiece(edge, b, c))
		}
		if a != edge {
			list = append(list, hashPiece(a, b, c))
		}
		a, b = b, c
	}
	return list
}

// piecesOf returns the hashes to search for: every name that contains r has these pieces.
func piecesOf(r []rune) (list []int32) {
	switch len(r) {
	case 1:
		return append(list, hashPiece(edge, edge, r[0]))
	case 2:
		return append(list, hashPiece(edge, r[0], r[1]))
	}
	for i := 0; i+2 < len(r); i++ { // "anna" has the pieces "ann" and "nna"
		list = append(list, hashPiece(r[i], r[i+1], r[i+2]))
	}
	return list
}

// hashPiece returns a signed number, because Postgres has no unsigned ones.
func hashPiece(a, b, c rune) int32 { return int32(termOf(a, b, c)) } //nolint:gosec // the overflow is intended
