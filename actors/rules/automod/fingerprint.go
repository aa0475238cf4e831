package automod

import (
	"strings"
	"unicode"

	"github.com/rookery-chat/rookery/protocol"
)

// Fingerprint returns a hash that similar messages share on all nodes, and the number of letters in it. Only letters
// count, because spammers vary numbers, emoji and mentions, but in links the digits do too. In a message without letters, the
// sizes of the files count instead. The hash is 0 if there are none either.
func Fingerprint(c *Content) (hash uint64, letters int) {
	const prime = 1099511628211 // of the hash function FNV
	var text strings.Builder
	for i := range c.Spans {
		if c.Spans[i].IsText() {
			text.WriteString(protocol.ValueOr(c.Spans[i].Text, ""))
		}
	}
	if c.Extra != nil && c.Extra.Poll != nil {
		text.WriteString(c.Extra.Poll.Question)
	}
	readings := new(normalizer).read(text.String())
	for word := range strings.SplitSeq(string(readings[len(readings)-1]), " ") {
		isLink := strings.Contains(word, "://") || (strings.Contains(word, "/") && strings.Contains(word, ".") && strings.ContainsFunc(word, isLatin))
		for _, r := range word {
			if unicode.IsLetter(r) {
				hash, letters = (hash^uint64(asLatin(r)))*prime, letters+1
			} else if isLink && isDigit(r) {
				hash = (hash ^ uint64(r)) * prime
			}
		}
	}
	if letters == 0 {
		for _, f := range c.Files {
			hash += uint64(f.Size) * prime // in any order
		}
	}
	return hash, letters
}
