package protocol

import "strings"

// SearchText returns the text by which a search finds a message: the texts of its spans in lower case, joined
// by single spaces. It returns nil when there is none.
func SearchText(spans []Span) *string {
	texts := make([]string, 0, len(spans))
	for _, s := range spans {
		if s.Text != nil && *s.Text != "" {
			texts = append(texts, *s.Text)
		}
	}
	joined := strings.ToLower(strings.TrimSpace(strings.Join(texts, " ")))
	if joined == "" {
		return nil
	}
	return &joined
}
