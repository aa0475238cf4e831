package markup

import (
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"
)

func TestEmoji(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"tada": "🎉", "+1": "👍", "thumbsup": "👍", "flag-de": "🇩🇪", "heart": "❤️",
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

func TestPieces(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"a `b` c":                "a |`b`!| c",
		"a ` b\n` c":             "a ` b\n` c",
		"```\nx `y`\n``` z":      "```\nx `y`\n```!| z",
		"``a ` b`` ```":          "``a ` b``!| ```",
		"``` never closed `x` y": "``` never closed |`x`!| y",
		"":                       "",
	} {
		var got []string
		for piece, isCode := range Pieces(text) {
			if isCode {
				piece += "!"
			}
			got = append(got, piece)
		}
		if strings.Join(got, "|") != want {
			t.Errorf("%q: %q", text, got)
		}
	}
}

// TestPiecesKeepTexts: together the pieces are the text, and code is never empty.
func TestPiecesKeepTexts(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		text := strings.Join(rapid.SliceOf(rapid.SampledFrom([]string{"`", "``", "```", "\n", "a", " é", "````"})).Draw(t, "text"), "")
		joined := ""
		for piece, isCode := range Pieces(text) {
			joined += piece
			if piece == "" || isCode && (piece[0] != '`' || piece[len(piece)-1] != '`') {
				t.Fatalf("%q in %q", piece, text)
			}
		}
		if joined != text {
			t.Fatalf("%q became %q", text, joined)
		}
	})
}

// TestHostileTextsAreFast: texts that were made to be slow take about as long as others.
func TestHostileTextsAreFast(t *testing.T) {
	t.Parallel()
	var growing strings.Builder
	for n := 1; growing.Len() < MaxText; n++ {
		growing.WriteString(strings.Repeat("`", n) + " ")
	}
	for _, text := range []string{growing.String(), strings.Repeat("`` ` ", MaxText/5), strings.Repeat(":a", MaxText/2), strings.Repeat(":", MaxText)} {
		began := time.Now()
		for piece := range Pieces(text) {
			_ = ReplaceEmoji(piece)
		}
		if took := time.Since(began); took > 20*time.Second { // milliseconds alone; quadratic work takes minutes
			t.Errorf("%.20q takes %v", text, took)
		}
	}
}
