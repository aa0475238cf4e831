package discord

import (
	"strings"
	"testing"
)

func TestQualifiedEmoji(t *testing.T) {
	for _, want := range []string{
		"⭐", "👍", "👍🏽", "❤\uFE0F", "☝\uFE0F", "☝🏽", "1\uFE0F\u20E3", "🇦", "🇩🇪", "🏳\uFE0F\u200D🌈", "⛹🏽\u200D♀\uFE0F",
		"👁\uFE0F\u200D🗨\uFE0F", "🏴\U000E0067\U000E0062\U000E0077\U000E006C\U000E0073\U000E007F",
	} {
		bare := strings.ReplaceAll(want, "\uFE0F", "")
		for _, form := range []string{want, bare, bare + "\uFE0F", bare + "\uFE0E"} {
			if got, isEmoji := QualifiedEmoji(form); got != want || !isEmoji {
				t.Errorf("%+q: got %+q and %t, want %+q", form, got, isEmoji, want)
			}
		}
	}
	for _, text := range []string{"", "abc", "1", ":100:", "→", "⭐⭐", "❤ ", "\uFE0F"} {
		if got, isEmoji := QualifiedEmoji(text); got != text || isEmoji {
			t.Errorf("%+q: got %+q and %t, want it unchanged", text, got, isEmoji)
		}
	}
}

func TestEmojiName(t *testing.T) {
	for name, want := range map[string]string{"party": "party", "草": "U8349", "café_2": "cafU00E9_2", "𠮷": "U20BB7"} {
		if got := EmojiName(name); got != want {
			t.Errorf("%s is %s, want %s", name, got, want)
		}
	}
	if a, b := EmojiName("ありがとうございます"), EmojiName("ありがとうございました"); a == b || len(a) != 32 || len(b) != 32 {
		t.Errorf("long names are %s and %s", a, b)
	}
}
