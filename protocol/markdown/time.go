package markdown

import "regexp"

var anyTimeTag = regexp.MustCompile(`<t:[^<>]{1,20}>`)

// SpellOutTimes replaces tags such as <t:1700000000:R> by times in UTC, for texts that are not read as Markdown.
func SpellOutTimes(text string) string {
	return anyTimeTag.ReplaceAllStringFunc(text, func(tag string) string { return Line(Parse(Span{Text: tag})) })
}
