package discord

import (
	"slices"
	"strings"
)

// locales are those of Discord; libraries fail on others. The first one of a language stands for all its other regions.
var locales = strings.Fields(`en-US en-GB bg cs da de el es-ES es-419 fi fr hi hr hu id it ja ko lt nl no pl pt-BR ro ru sv-SE th tr uk vi
	zh-CN zh-TW`)

// LocaleOf returns the locale that is closest to a language tag, or else Locale.
func LocaleOf(tag string) string {
	tag = strings.ToLower(tag)
	if strings.HasPrefix(tag, "zh-hant") || tag == "zh-hk" {
		return "zh-TW"
	}
	i := slices.IndexFunc(locales, func(locale string) bool { return strings.EqualFold(locale, tag) })
	if language, _, _ := strings.Cut(tag, "-"); i < 0 {
		i = slices.IndexFunc(locales, func(locale string) bool { return locale[:2] == language })
	}
	return locales[max(i, 0)]
}
