package slack

import (
	"strings"
	"testing"
	"time"
)

func TestEmoji(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"tada": "🎉", "simple_smile": "🙂", "+1": "👍", "thumbsup": "👍", "flag-de": "🇩🇪", "heart": "❤️",
		"wave::skin-tone-3": "👋🏼", "wave_dark_skin_tone": "👋🏿", "+1_medium_light_skin_tone": "👍🏼", "point_up::skin-tone-2": "☝🏻",
		"female-technologist::skin-tone-6": "👩🏿‍💻", "handshake::skin-tone-2-3": "🤝🏻",
		"our_logo": "", "wave::skin-tone-9": "", "": "", "::skin-tone-2": "",
	} {
		if got, found := Emoji(name); got != want || found != (want != "") {
			t.Errorf("%s: %q %v, want %q", name, got, found, want)
		}
	}
	if got := Reaction("our_logo"); got != ":our_logo:" {
		t.Error(got)
	}
	if got := ReplaceEmoji("10:30:45 :tada::tada: a:our_logo:wave: :wave::skin-tone-3:"); got != "10:30:45 🎉🎉 a:our_logo👋 👋🏼" {
		t.Error(got)
	}
}

// TestHostileTextsAreFast: texts that were made to be slow take about as long as others.
func TestHostileTextsAreFast(t *testing.T) {
	t.Parallel()
	for _, text := range []string{strings.Repeat(":a", MaxText/2), strings.Repeat(":", MaxText)} {
		began := time.Now()
		_ = ReplaceEmoji(text)
		if took := time.Since(began); took > 20*time.Second { // milliseconds alone; quadratic work takes minutes
			t.Errorf("%.20q takes %v", text, took)
		}
	}
}
