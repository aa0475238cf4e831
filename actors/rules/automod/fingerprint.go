package automod

import (
	"strings"
	"unicode"

	"github.com/rookery-chat/rookery/protocol"
)

// Fingerprint returns a hash that similar messages share on all nodes, and the number of letters in it. Only letters
// count, because spammers vary numbers, emoji and mentions. In a message without letters, the sizes of the files count
// instead. The hash is 0 if there are none either.
func Fingerprint(spans []protocol.Span, files []protocol.Attachment) (hash uint64, letters int) {
	const prime = 1099511628211 // of the hash function FNV
	var text strings.Builder
	for i := range spans {
		if spans[i].IsText() && !spans[i].Fallback {
			text.WriteString(protocol.ValueOr(spans[i].Text, ""))
		}
	}
	readings := new(normalizer).read(text.String())
	for _, r := range string(readings[len(readings)-1]) {
		if unicode.IsLetter(r) {
			hash, letters = (hash^uint64(asLatin(r)))*prime, letters+1
		}
	}
	if letters == 0 {
		for _, f := range files {
			hash = (hash ^ uint64(f.Size)) * prime
		}
	}
	return hash, letters
}
