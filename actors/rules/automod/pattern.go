package automod

import (
	"cmp"
	"errors"
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

const maxInstructions = 2000 // of one compiled pattern

var (
	errPatternSize  = errors.New("it repeats too much")
	errPatternEmpty = errors.New("it matches an empty text")
	errPatternCase  = errors.New("patterns always ignore case")
	errPatternBlind = errors.New("it has a character that AutoMod removes before matching")
)

// pattern is a compiled regular expression.
type pattern struct {
	program  *syntax.Prog
	literals []string  // every match contains one of them; empty: unknown
	canStart [256]bool // by the first byte of a match
}

func compilePattern(source string) (*pattern, error) {
	rewritten, err := unfoldWideRanges(source)
	if err != nil {
		return nil, err
	}
	tree, err := syntax.Parse(rewritten, syntax.Perl|syntax.FoldCase)
	if mistake, ok := errors.AsType[*syntax.Error](err); ok && rewritten != source {
		mistake.Expr = source
	}
	if err != nil {
		return nil, err
	}
	if caseFlagOff.MatchString(source) && needsCapitals(tree) {
		return nil, errPatternCase
	}
	if err := normalizeLiterals(tree); err != nil {
		return nil, err
	}
	if sizeOf(tree) > maxInstructions {
		return nil, errPatternSize
	}
	p := &pattern{literals: requiredLiterals(tree)}
	if p.program, err = syntax.Compile(tree.Simplify()); err != nil {
		return nil, err
	}
	return p, p.findStarts(uint32(p.program.Start), map[uint32]bool{})
}

// normalizeLiterals spells the literals of a pattern as readings do, so that "straße" finds "strasse".
func normalizeLiterals(tree *syntax.Regexp) error {
	if tree.Op == syntax.OpLiteral {
		const guard = "一" // keeps the spaces and marks at the ends
		text := normalize(guard + strings.Map(unfold, string(tree.Rune)) + guard)
		if tree.Rune = []rune(text[len(guard) : len(text)-len(guard)]); len(tree.Rune) == 0 {
			return errPatternBlind
		}
		tree.Flags &^= syntax.FoldCase
	}
	if tree.Op == syntax.OpCharClass {
		tree.Rune = withFoldedMembers(tree.Rune)
	}
	for _, sub := range tree.Sub {
		if err := normalizeLiterals(sub); err != nil {
			return err
		}
	}
	return nil
}

// withFoldedMembers adds to a class such as [أإ] the forms that its members have in readings. Large classes stay as they are.
func withFoldedMembers(ranges []rune) []rune {
	const maxMembers = 256
	var members []rune
	for pair := range slices.Chunk(ranges, 2) {
		if len(members)+int(pair[1]-pair[0]) > maxMembers {
			return ranges
		}
		for r := pair[0]; r <= pair[1]; r++ {
			members = append(members, r)
		}
	}
	for _, r := range members {
		folded := cmp.Or(rune(plainPunctuation(r)), lower(r))
		if i, isBound := slices.BinarySearch(ranges, folded); r >= utf8.RuneSelf && !isBound && i%2 == 0 {
			ranges = slices.Insert(slices.Clip(ranges), i, folded, folded)
		}
	}
	return ranges
}

// unfold returns the small letter for the form in which the parser stores it, which for ι is a combining mark.
func unfold(r rune) rune { return unicode.ToLower(unicode.ToUpper(r)) }

var caseFlagOff = regexp.MustCompile(`\(\?\w*-\w*i`)

// needsCapitals reports whether a literal or class follows (?-i) and names only capitals, which no reading has.
func needsCapitals(tree *syntax.Regexp) bool {
	if tree.Op != syntax.OpLiteral && tree.Op != syntax.OpCharClass {
		return slices.ContainsFunc(tree.Sub, needsCapitals)
	}
	return tree.Flags&syntax.FoldCase == 0 && slices.ContainsFunc(tree.Rune, unicode.IsUpper) && !slices.ContainsFunc(tree.Rune, unicode.IsLower)
}

// sizeOf estimates the instructions of a pattern without expanding its repeats.
func sizeOf(tree *syntax.Regexp) int {
	size := 1
	if tree.Op == syntax.OpLiteral {
		size = len(tree.Rune)
	}
	for _, sub := range tree.Sub {
		size += sizeOf(sub)
	}
	if tree.Op == syntax.OpRepeat {
		size *= max(tree.Min, tree.Max, 1)
	}
	return size
}

// requiredLiterals returns texts of which every match contains at least one, or nil. It prefers long ones.
func requiredLiterals(tree *syntax.Regexp) (literals []string) {
	switch tree.Op {
	case syntax.OpLiteral:
		return []string{string(tree.Rune)}
	case syntax.OpConcat, syntax.OpCapture, syntax.OpPlus, syntax.OpRepeat:
		if tree.Op == syntax.OpRepeat && tree.Min == 0 {
			return nil
		}
		for _, sub := range tree.Sub {
			if found := requiredLiterals(sub); shortest(found) > shortest(literals) {
				literals = found
			}
		}
	case syntax.OpAlternate:
		for _, sub := range tree.Sub {
			found := requiredLiterals(sub)
			if found == nil {
				return nil
			}
			literals = append(literals, found...)
		}
	default:
	}
	return literals
}

func shortest(texts []string) int {
	if len(texts) == 0 {
		return 0
	}
	return len(slices.MinFunc(texts, func(a, b string) int { return len(a) - len(b) }))
}

// findStarts fills canStart from the instructions that can read the first character.
func (p *pattern) findStarts(at uint32, visited map[uint32]bool) error {
	if visited[at] {
		return nil
	}
	visited[at] = true
	switch inst := &p.program.Inst[at]; inst.Op {
	case syntax.InstMatch:
		return errPatternEmpty
	case syntax.InstFail:
	case syntax.InstAlt, syntax.InstAltMatch:
		return errors.Join(p.findStarts(inst.Out, visited), p.findStarts(inst.Arg, visited))
	case syntax.InstCapture, syntax.InstNop, syntax.InstEmptyWidth:
		return p.findStarts(inst.Out, visited)
	default:
		readsUnicode := len(inst.Rune) > 0 && slices.Max(inst.Rune) >= utf8.RuneSelf
		for c := range p.canStart {
			if (c < utf8.RuneSelf && inst.MatchRune(rune(c))) || (c >= utf8.RuneSelf && readsUnicode && utf8.RuneStart(byte(c))) {
				p.canStart[c] = true
			}
		}
	}
	return nil
}
