package automod

import (
	"bytes"
	"slices"
	"sync"

	"github.com/rookery-chat/rookery/protocol"
)

// Filter is the compiled rules of a community.
type Filter struct {
	Digest string
	Rules  []protocol.AutoModRule

	// The matchers of each rule; nil for rules of another kind.
	words    [protocol.MaxAutoModRules]*wordMatcher
	links    [protocol.MaxAutoModRules]*linkMatcher
	hasLinks bool
}

// Compile compiles at most protocol.MaxAutoModRules rules, whether they are enabled or not. It can take too long for a turn.
func Compile(rules ...protocol.AutoModRule) *Filter {
	f := &Filter{Rules: rules}
	for i := range rules {
		switch settings := &rules[i].AutoModSettings; settings.Kind {
		case protocol.AutoModWords:
			f.words[i] = sharedMatchers.get(Digest(rules[i:i+1]), func() *wordMatcher { return newWordMatcher(settings) })
		case protocol.AutoModLinks, protocol.AutoModInvites:
			f.links[i], f.hasLinks = newLinkMatcher(settings), true
		}
	}
	return f
}

// Screen is a filter as it applies to one author in one place. The zero Screen lets everything pass.
type Screen struct {
	Filter       *Filter
	Applying     uint32           // bit n is set if rule n applies
	RegisteredAt protocol.Instant // of the author's account
}

// Where returns the screen with only those of its rules for which keep returns true.
func (s Screen) Where(keep func(*protocol.AutoModRule) bool) Screen {
	for i := 0; s.Applying>>i != 0; i++ {
		if !keep(&s.Filter.Rules[i]) {
			s.Applying &^= 1 << i
		}
	}
	return s
}

// All returns the screen with all rules of a filter, which may be nil.
func (f *Filter) All() Screen {
	if f == nil {
		return Screen{}
	}
	return Screen{Filter: f, Applying: 1<<len(f.Rules) - 1}
}

// IsEmpty reports whether no rule applies.
func (s Screen) IsEmpty() bool { return s.Applying == 0 }

// ForNames returns the screen for the author's name.
func (s Screen) ForNames() Screen {
	return s.Where(func(r *protocol.AutoModRule) bool { return readsText(r.Kind) && !r.SkipNames })
}

func readsText(kind string) bool {
	return kind == protocol.AutoModWords || kind == protocol.AutoModLinks || kind == protocol.AutoModInvites
}

// Counts reports whether Check needs Content.Repeats.
func (s Screen) Counts(now protocol.Instant) bool {
	return s.Has(protocol.AutoModRepeats, now) || s.Has(protocol.AutoModAllowance, now)
}

// Has reports whether a rule of a kind applies.
func (s Screen) Has(kind string, now protocol.Instant) bool {
	return !s.at(now).Where(func(r *protocol.AutoModRule) bool { return r.Kind == kind }).IsEmpty()
}

// at drops the rules that the account has outgrown.
func (s Screen) at(now protocol.Instant) Screen {
	const hour = 60 * 60 * 1000
	return s.Where(func(r *protocol.AutoModRule) bool {
		return r.AccountAgeHours == 0 || now-s.RegisteredAt < protocol.Instant(r.AccountAgeHours)*hour
	})
}

// worker has the buffers of one check.
type worker struct {
	shown
	normalizer
	machine
	matched [protocol.MaxAutoModRules]string // by rule
}

var workers = sync.Pool{New: func() any { return new(worker) }}

// Check returns the rules that the content breaks.
func (s Screen) Check(c *Content, now protocol.Instant) (hits Hits) {
	if s = s.at(now); s.IsEmpty() {
		return nil
	}
	w := workers.Get().(*worker)
	defer workers.Put(w)
	w.matchContent(s, c)
	for i := range s.Filter.Rules {
		if s.Applying&(1<<i) == 0 {
			continue
		}
		rule := &s.Filter.Rules[i]
		isUndecided := w.matched[i] == "" && w.steps < 0 && rule.Kind == protocol.AutoModWords
		if w.matched[i] != "" || isUndecided || exceedsLimit(rule, c) {
			hits = append(hits, Hit{Rule: rule, Matched: w.matched[i], IsUndecided: isUndecided})
		}
	}
	return hits
}

func exceedsLimit(rule *protocol.AutoModRule, c *Content) bool {
	switch rule.Kind {
	case protocol.AutoModMentions:
		return c.mentionCount() > rule.Limit
	case protocol.AutoModRepeats:
		isRepeated := c.Repeats.Channels > rule.Limit || c.Repeats.Copies > messagesPerChannel*rule.Limit
		return isRepeated && (!rule.SkipShort || !c.Seen.IsShort())
	case protocol.AutoModAllowance:
		return c.Repeats.Wait.IsPushing
	}
	return rule.Kind == protocol.AutoModNewAccounts && c.SaysSomething()
}

// matchContent fills w.matched.
func (w *worker) matchContent(s Screen, c *Content) {
	w.shown, w.steps = shown{texts: w.texts[:0], targets: w.targets[:0], needsLinks: s.Filter.hasLinks}, maxSteps
	clear(w.matched[:])
	w.shown.add(c)
	for _, text := range w.texts {
		readings := w.read(text)
		w.matchWords(s, readings)
		for i, reading := range readings {
			if w.needsLinks && bytes.Contains(reading, []byte(".")) {
				w.matchLinks(s, appendAddresses(nil, string(reading)), i > 0)
			}
		}
		if decoded := percentDecoded(text); decoded != text {
			w.matchWords(s, w.read(decoded))
		}
	}
	if w.needsLinks {
		for _, target := range slices.Compact(w.targets) {
			w.matchLinks(s, []address{parseAddress(target)}, false /* as written */)
		}
	}
}

func (w *worker) matchWords(s Screen, readings [][]byte) {
	for i, m := range s.Filter.words[:len(s.Filter.Rules)] {
		if m != nil && s.Applying&(1<<i) != 0 && w.matched[i] == "" && w.steps >= 0 {
			w.matched[i] = m.match(readings, w)
		}
	}
}

func (w *worker) matchLinks(s Screen, addresses []address, areLookAlikes bool) {
	for i, m := range s.Filter.links[:len(s.Filter.Rules)] {
		if m != nil && s.Applying&(1<<i) != 0 && w.matched[i] == "" && (m.readsLookAlikes || !areLookAlikes) {
			w.matched[i] = m.match(addresses)
		}
	}
}
