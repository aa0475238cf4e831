package discord

import (
	"encoding/json"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestMessageIDs(t *testing.T) {
	testenv.Check(t, func(t *rapid.T) {
		in := protocol.InChannel(rapid.Make[[16]byte]().Draw(t, "channel"))
		seq := rapid.Int64Range(1, 1<<40).Draw(t, "seq")
		at := protocol.Instant(rapid.Int64Range(0, latest-squeezeFactor).Draw(t, "time"))
		id := MessageID(in, seq, at)
		if digits := len(id.String()); digits < 17 || digits > 19 || int64(id) < 0 {
			t.Errorf("%s is no ID for libraries", id)
		}
		if id.Seq(in) != seq%SeqPeriod {
			t.Errorf("the seq comes back as %d", id.Seq(in))
		}
		if lost := at - id.Time(); lost < 0 || lost >= squeezeFactor || at >= squeezeEnd && lost != 0 {
			t.Errorf("the time comes back as %d", id.Time())
		}
		if later := MessageID(in, seq+1, at+squeezeFactor); later <= id {
			t.Errorf("a later message has the ID %s, after %s", later, id)
		}
	})
}

func FuzzSnowflake(f *testing.F) {
	for _, seed := range []string{`"175928847299117063"`, `175928847299117063`, `null`, `""`, `1e3`, `-1`, `"18446744073709551616"`} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var id, again Snowflake
		if json.Unmarshal([]byte(text), &id) != nil {
			return
		}
		if encoded, _ := json.Marshal(id); json.Unmarshal(encoded, &again) != nil || again != id {
			t.Errorf("%s was read as %s, and then as %s", text, id, again)
		}
	})
}
