package slack

import (
	"cmp"
	"regexp"
	"strings"
)

// dateTag matches the target of a tag such as <!date^1700000000^{date} at {time}|Nov 14>, without its sign.
var dateTag = regexp.MustCompile(`^date\^(\d{1,11})\^([^^]*)`)

var dateToken = regexp.MustCompile(`\{(?:date\w*|day_divider_pretty|time|time_secs|ago)\}`)

// dateStyles has the styles of Markdown for Slack's tokens. All other tokens are dates with the month as a word.
var dateStyles = map[string]string{"{date_num}": "d", "{date_slash}": "d", "{time}": "t", "{time_secs}": "T", "{ago}": "R"}

// convertDate returns Markdown that readers see in their own time zone, or "" if the target is no date with a known format.
func convertDate(target string) string {
	match := dateTag.FindStringSubmatch(target)
	if match == nil || !dateToken.MatchString(match[2]) {
		return ""
	}
	converted := dateToken.ReplaceAllStringFunc(match[2], func(token string) string {
		return "<t:" + match[1] + ":" + cmp.Or(dateStyles[token], "D") + ">"
	})
	if strings.Contains(converted, "{") {
		return ""
	}
	return converted
}
