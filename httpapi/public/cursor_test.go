package public

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func FuzzCursor(f *testing.F) {
	f.Add(int64(1), "")
	f.Add(int64(1<<40), strings.Repeat("A", 54))
	f.Fuzz(func(t *testing.T, position int64, forged string) {
		key, want := cursorKey("key"), persistence.PublicCursor{Position: position, ID: protocol.MessageID{7}}
		if got, ok := key.open(key.seal(want)); !ok || got != want {
			t.Errorf("%v becomes %v", want, got)
		}
		for _, text := range []string{forged, cursorKey("other").seal(want)} {
			if _, ok := key.open(text); ok {
				t.Errorf("%q was accepted", text)
			}
		}
	})
}
