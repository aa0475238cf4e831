package protocol

import "strings"

// SplitRules splits the rule tag of a field at its commas. An escaped comma (\,) does not split: it becomes a comma
// inside the rule.
func SplitRules(tag string) []string {
	if tag == "" {
		return nil
	}
	const placeholder = "\x00" // stands in for escaped commas during the split; no tag contains it
	rules := strings.Split(strings.ReplaceAll(tag, `\,`, placeholder), ",")
	for i, rule := range rules {
		rules[i] = strings.ReplaceAll(rule, placeholder, ",")
	}
	return rules
}
