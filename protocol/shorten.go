package protocol

// Truncate returns the first limit code points of a text.
func Truncate(text string, limit int) string {
	for at := range text {
		if limit <= 0 {
			return text[:at]
		}
		limit--
	}
	return text
}

// Shorten returns a text of at most limit code points, which ends with "…" if it had more.
func Shorten(text string, limit int) string {
	if start := Truncate(text, limit); start == text || limit <= 0 {
		return start
	}
	return Truncate(text, limit-1) + "…"
}
