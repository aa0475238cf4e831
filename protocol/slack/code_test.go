package slack

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func TestSplitAtCode(t *testing.T) {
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
		for piece, isCode := range splitAtCode(text) {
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

// TestSplitAtCodeKeepsTexts: together the pieces are the text, and code is never empty.
func TestSplitAtCodeKeepsTexts(t *testing.T) {
	t.Parallel()
	testenv.Check(t, func(t *rapid.T) {
		text := strings.Join(rapid.SliceOf(rapid.SampledFrom([]string{"`", "``", "```", "\n", "a", " é", "````"})).Draw(t, "text"), "")
		joined := ""
		for piece, isCode := range splitAtCode(text) {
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
