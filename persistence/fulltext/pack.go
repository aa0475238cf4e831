package fulltext

import (
	"encoding/binary"
	"errors"
	"math/bits"
	"slices"
)

// MaxTexts is the largest number of texts that a Builder packs together.
const MaxTexts = 4096

const (
	// A shard holds some of the terms. Its target size is so small that Postgres does not move it to a TOAST table.
	shardBytes = 1800
	maxShards  = 1024
	bitmapSize = MaxTexts / 8 // bytes for one bit per text
)

var errCorrupt = errors.New("the shard of a search index is corrupt")

// Builder collects the terms of texts and packs them into shards. Texts are numbered from 0 to MaxTexts-1.
type Builder struct {
	pairs []uint64 // a term in the upper bits, the number of a text in the lower 16
}

// Add adds the terms of a text. It modifies the caller's slice.
func (b *Builder) Add(text int, terms []Term) {
	slices.Sort(terms)
	for _, t := range slices.Compact(terms) { // long texts repeat many terms
		b.pairs = append(b.pairs, uint64(t)<<16|uint64(text))
	}
}

// Build packs everything that was added into shards, whose number is a power of two. ShardOf says in which shard a term
// is. A shard has this format; all numbers are written by binary.AppendUvarint:
//
//	number of terms
//	for each term, in ascending order:
//	    difference to the previous term
//	    2 * size of its set of texts in bytes, plus 1 if the set is a bitmap
//	the sets, in the same order. A set is either
//	    the differences between the numbers of the texts, or
//	    a bitmap, in which text n is bit n%8 of byte n/8
func (b *Builder) Build() [][]byte {
	slices.Sort(b.pairs)
	b.pairs = slices.Compact(b.pairs) // several calls of Add may have added the same term of a text
	shards := make([]shard, shardsFor(len(b.pairs)))
	for start := 0; start < len(b.pairs); { // each iteration adds all pairs of one term
		term := b.pairs[start] >> 16 // drops the number of the text
		end := start + 1
		for end < len(b.pairs) && b.pairs[end]>>16 == term {
			end++
		}
		shards[ShardOf(Term(term), len(shards))].add(term, b.pairs[start:end])
		start = end
	}
	packed := make([][]byte, len(shards))
	for i, s := range shards {
		packed[i] = binary.AppendUvarint(make([]byte, 0, len(s.terms)+len(s.sets)+2), uint64(s.count)) // 2 bytes for the count
		packed[i] = append(append(packed[i], s.terms...), s.sets...)
	}
	return packed
}

// shardsFor returns how many shards are needed for a number of (term, text) pairs. A pair usually takes one byte. The
// pairs may fill four fifths of a shard; the rest is for the list of terms.
func shardsFor(pairs int) int {
	n := 1
	for n < maxShards && pairs/n > shardBytes*4/5 {
		n *= 2
	}
	return n
}

// ShardOf returns the index of the shard that holds a term. shardCount must be a power of two.
func ShardOf(t Term, shardCount int) int { return int(t) & (shardCount - 1) }

type shard struct {
	count    int    // of terms
	lastTerm uint64 // that was added
	terms    []byte // packed, as Build describes
	sets     []byte
}

// add adds a term with its pairs. Terms must be added in ascending order, and pairs must be sorted.
func (s *shard) add(term uint64, pairs []uint64) {
	start := len(s.sets)
	var lastText uint16
	for _, p := range pairs {
		text := uint16(p) // the lower 16 bits
		s.sets = binary.AppendUvarint(s.sets, uint64(text-lastText))
		lastText = text
	}
	sizeAndKind := 2 * (len(s.sets) - start) // see Build
	if len(s.sets)-start > bitmapSize {      // a bitmap is smaller, so replace the differences
		sizeAndKind = 2*bitmapSize + 1
		s.sets = append(s.sets[:start], make([]byte, bitmapSize)...)
		for _, p := range pairs {
			text := uint16(p)
			s.sets[start+int(text/8)] |= 1 << (text % 8)
		}
	}
	s.terms = binary.AppendUvarint(s.terms, term-s.lastTerm)
	s.terms = binary.AppendUvarint(s.terms, uint64(sizeAndKind))
	s.lastTerm, s.count = term, s.count+1
}

// Set is a set of text numbers, as a bitmap.
type Set [MaxTexts / 64]uint64

// Fill adds the texts from 0 to n-1. n is at most MaxTexts.
func (s *Set) Fill(n int) {
	for i := range s {
		bitsInWord := min(max(n-64*i, 0), 64)
		s[i] |= ^uint64(0) >> (64 - bitsInWord)
	}
}

// And removes the texts that are not in the other set.
func (s *Set) And(other *Set) {
	for i := range s {
		s[i] &= other[i]
	}
}

// AndNot removes the texts that are in the other set.
func (s *Set) AndNot(other *Set) {
	for i := range s {
		s[i] &^= other[i]
	}
}

// Len returns the number of texts in the set.
func (s *Set) Len() (n int) {
	for _, word := range s {
		n += bits.OnesCount64(word)
	}
	return n
}

// Pop removes the text with the highest number and returns it. It returns -1 if the set is empty.
func (s *Set) Pop() int {
	for i := len(s) - 1; i >= 0; i-- {
		if s[i] != 0 {
			bit := bits.Len64(s[i]) - 1 // the highest bit that is set
			s[i] &^= 1 << bit
			return 64*i + bit
		}
	}
	return -1
}

// Find returns the texts that have a term. packed is the shard that ShardOf returns for the term.
func Find(packed []byte, t Term) (texts Set, err error) {
	count, n := binary.Uvarint(packed)
	if n <= 0 || count > uint64(len(packed)) { // a shard cannot have more terms than bytes
		return texts, errCorrupt
	}
	rest := packed[n:]
	// Read the whole list of terms, because the sets begin after it. setStart adds up the sizes of the sets before t's.
	var term, setStart, setSize uint64
	found, isBitmap := false, false
	for range count {
		difference, n := binary.Uvarint(rest)
		if n <= 0 {
			return texts, errCorrupt
		}
		sizeAndKind, m := binary.Uvarint(rest[n:]) // 2 * size of the set, plus 1 for a bitmap
		if m <= 0 {
			return texts, errCorrupt
		}
		rest = rest[n+m:]
		term += difference
		switch {
		case term == uint64(t):
			found, setSize, isBitmap = true, sizeAndKind/2, sizeAndKind%2 == 1
		case term < uint64(t):
			setStart += sizeAndKind / 2
		}
	}
	if !found {
		return texts, nil
	}
	if setStart > uint64(len(rest)) || setSize > uint64(len(rest))-setStart {
		return texts, errCorrupt
	}
	return unpackSet(rest[setStart:setStart+setSize], isBitmap)
}

func unpackSet(b []byte, isBitmap bool) (s Set, err error) {
	if isBitmap {
		if len(b) != bitmapSize {
			return s, errCorrupt
		}
		for i := range s {
			s[i] = binary.LittleEndian.Uint64(b[8*i:])
		}
		return s, nil
	}
	text := uint64(0)
	for len(b) > 0 {
		difference, n := binary.Uvarint(b)
		text += difference
		if n <= 0 || text >= MaxTexts {
			return s, errCorrupt
		}
		s[text/64] |= 1 << (text % 64)
		b = b[n:]
	}
	return s, nil
}
