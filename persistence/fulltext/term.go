package fulltext

import "hash/fnv"

// Term is the hash of three characters of a text, or of a Tag. Different characters may have the same hash.
type Term uint32

// Terms of fewer than three characters have these values in place of the missing ones.
const (
	edge   rune = 0        // the beginning or end of a word
	single rune = 0x110000 // in the term of one dense character
	pair   rune = 0x110001 // in the term of two dense characters
)

// termOf packs three characters of 21 bits each into one number, and hashes that.
func termOf(a, b, c rune) Term {
	x := uint64(a)<<42 | uint64(b)<<21 | uint64(c)
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9 // as splitmix64 mixes the bits
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return Term(x ^ x>>31)
}

// Tag returns a term for a property of a text that is not in the text itself, such as its author.
func Tag(name string) Term {
	hash := fnv.New64a()
	_, _ = hash.Write([]byte(name)) // never fails
	h := hash.Sum64()
	const noCharacter = 0x1fffff                                 // above Unicode, so no text has it
	top21Bits, next21Bits := rune(h>>43), rune((h>>22)&0x1fffff) // termOf takes 21 bits per argument
	return termOf(top21Bits, next21Bits, noCharacter)
}

// AppendTerms appends the terms of a folded text to list. A term may occur several times.
func AppendTerms(list []Term, folded string) []Term {
	for r := range runsOf(folded) {
		if r.kind == dense {
			previous := edge // the character before c; edge at the start of the run
			for _, c := range r.text {
				list = append(list, termOf(c, single, single))
				if previous != edge {
					list = append(list, termOf(previous, c, pair))
				}
				previous = c
			}
			continue
		}
		a, b := edge, edge // the two characters before c
		for _, c := range r.text {
			list = append(list, termOf(a, b, c))
			a, b = b, c
		}
		list = append(list, termOf(a, b, edge))
	}
	return list
}

// Version is the version of the index. Raise it when a message gets other terms: segments of lower versions are then
// built again. Segments of version 1 lack the names of files, those of version 2 tell variants of letters apart, and those of
// version 3 variants of digits. A new version of Unicode in Go also changes terms: it has more letters and emoji.
const Version = 4
