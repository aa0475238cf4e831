package discord

import (
	"fmt"
	"testing"
)

// TestRecentMessages: only the last messages are remembered.
func TestRecentMessages(t *testing.T) {
	t.Parallel()
	m := recentMessages{quotes: map[string]quotable{}}
	for i := range maxRecent + 2 {
		m.add(fmt.Sprint(i), "Ada", "Hello")
	}
	if m.quote("0") != "" || m.quote("1") != "" || m.quote("2") == "" || m.quote(fmt.Sprint(maxRecent+1)) == "" || len(m.quotes) != maxRecent {
		t.Errorf("%d messages are remembered, or the wrong ones", len(m.quotes))
	}
}
