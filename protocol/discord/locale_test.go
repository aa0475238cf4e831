package discord

import "testing"

func TestLocaleOf(t *testing.T) {
	for tag, want := range map[string]string{
		"": "en-US", "ar": "en-US", "fil": "en-US", "EN-gb": "en-GB", "de-AT": "de", "es": "es-ES", "zh-Hans": "zh-CN", "zh-Hant": "zh-TW",
	} {
		if got := LocaleOf(tag); got != want {
			t.Errorf("%q gets %s, want %s", tag, got, want)
		}
	}
}
