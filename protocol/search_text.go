package protocol

import (
	"regexp"
	"strings"
)

// fallbackWords matches the server's own words in a fallback, by which a search would find every post, poll or forward.
var fallbackWords = regexp.MustCompile(
	`(?m)^(Poll: |Poll ended: |Thread: |Forwarded from |Answer to )|^(Forwarded( message was deleted)?|The (first message|poll) was deleted\.)$|: \d+ votes?$`)

// SearchText returns the text by which a search finds a message: the texts of its spans in lower case, joined
// by single spaces except where only the format changes. It returns nil when there is none.
func SearchText(spans []Span) *string {
	texts := make([]string, 0, 2*len(spans))
	for i := range spans {
		s := &spans[i]
		if s.Text == nil || *s.Text == "" {
			continue
		}
		if len(texts) > 0 && !isChangeOfFormat(&spans[i-1], s) {
			texts = append(texts, " ")
		}
		text := *s.Text
		if s.Fallback {
			text = fallbackWords.ReplaceAllString(text, "")
		}
		texts = append(texts, text)
	}
	joined := strings.ToLower(strings.TrimSpace(strings.Join(texts, "")))
	if joined == "" {
		return nil
	}
	return &joined
}

func isChangeOfFormat(a, b *Span) bool {
	return a.Type == SpanPlaintext && b.Type == SpanPlaintext && (a.hasFlags() || b.hasFlags())
}
