package automod

import (
	"regexp/syntax"
	"unicode/utf8"
)

// maxSteps limits the work of all rules on one message. A step is one instruction of a pattern at one character, one
// occurrence of a term, or a search through bytesPerStep bytes. Usual patterns take less than five steps per character.
const (
	maxSteps     = 2_000_000
	bytesPerStep = 8
)

// machine runs patterns, by following all of their paths at once. It keeps its buffers for the next run.
type machine struct {
	steps int // that are left; negative: the result is unknown

	current, next []thread // by their start
	visited       []uint64 // the round in which each instruction was last reached
	round         uint64   // grows with each position
	matchStart    int      // of the longest match that ends at the position; -1: none
	context       syntax.EmptyOp
}

// thread is a partial match that waits for the next character.
type thread struct {
	inst  *syntax.Inst
	start int
}

// spend uses a step, and reports whether there was one left.
func (m *machine) spend() bool {
	m.steps--
	return m.steps >= 0
}

// run calls found for each position at which a match ends, with the longest such match, until it returns false.
func (m *machine) run(p *pattern, reading []byte, found func(start, end int) bool) {
	if len(m.visited) < len(p.program.Inst) {
		m.visited = make([]uint64, len(p.program.Inst))
	}
	m.next, m.steps = m.next[:0], m.steps-len(reading)/bytesPerStep
	for at := 0; at < len(reading) && m.spend(); {
		if len(m.next) == 0 {
			for !p.canStart[reading[at]] {
				if at++; at == len(reading) {
					return
				}
			}
			m.beginPosition()
		}
		if p.canStart[reading[at]] {
			m.follow(p, uint32(p.program.Start), reading, at, at)
		}
		r, size := utf8.DecodeRune(reading[at:])
		at += size
		m.current, m.next = m.next, m.current[:0]
		m.beginPosition()
		for _, t := range m.current {
			if t.inst.MatchRune(r) {
				m.follow(p, t.inst.Out, reading, t.start, at)
			}
		}
		if m.matchStart >= 0 && !found(m.matchStart, at) {
			return
		}
	}
}

func (m *machine) beginPosition() { m.round, m.matchStart, m.context = m.round+1, -1, 0 }

// follow adds to m.next the instructions that a partial match reaches from index without reading a character.
func (m *machine) follow(p *pattern, index uint32, reading []byte, start, at int) {
	for m.visited[index] != m.round {
		m.visited[index] = m.round
		m.steps--
		inst := &p.program.Inst[index]
		switch inst.Op {
		case syntax.InstCapture, syntax.InstNop:
		case syntax.InstAlt, syntax.InstAltMatch:
			m.follow(p, inst.Arg, reading, start, at)
		case syntax.InstEmptyWidth:
			if m.context == 0 {
				m.context = contextAt(reading, at)
			}
			if syntax.EmptyOp(inst.Arg)&^m.context != 0 {
				return
			}
		case syntax.InstMatch:
			m.matchStart = start
			return
		case syntax.InstFail:
			return
		default:
			m.next = append(m.next, thread{inst, start})
			return
		}
		index = inst.Out
	}
}

// contextAt returns which of ^, $, \b and \B hold at a position. Words end where they do for blocked words.
func contextAt(reading []byte, at int) syntax.EmptyOp {
	before, _ := utf8.DecodeLastRune(reading[:at])
	after, _ := utf8.DecodeRune(reading[at:])
	context := syntax.EmptyNoWordBoundary
	if isWordPart(before) != isWordPart(after) || isUnspaced(before) || isUnspaced(after) {
		context = syntax.EmptyWordBoundary
	}
	if at == 0 {
		context |= syntax.EmptyBeginText | syntax.EmptyBeginLine
	}
	if at == len(reading) {
		context |= syntax.EmptyEndText | syntax.EmptyEndLine
	}
	return context
}
