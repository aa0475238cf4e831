package protocol

import "slices"

// AddEvidence adds a copy to those of an entry, unless one of them has the same content. Beyond MaxEvidence it replaces
// the latest, so that further edits can't push out what was reported first.
func AddEvidence(list []Evidence, e Evidence) (_ []Evidence, isNew bool) {
	if slices.ContainsFunc(list, e.hasContentOf) {
		return list, false
	}
	return append(slices.Clip(list[:min(len(list), MaxEvidence-1)]), e), true
}

func (e Evidence) hasContentOf(other Evidence) bool {
	return e.Text == other.Text &&
		slices.EqualFunc(e.Spans, other.Spans, func(a, b Span) bool { return ValueOr(a.Text, "") == ValueOr(b.Text, "") }) &&
		slices.EqualFunc(e.Files, other.Files, func(a, b Attachment) bool { return a.ID == b.ID })
}
