package protocol

import "strings"

// The struct tag "rule", such as rule:"optional,uuid", lists the checks that the edge applies to a field of a request. They
// are in the order in which clients expect the errors. Most names say what is checked. The others are:
//
//   - optional skips the checks if the field is missing or null, optionalBlank also if it is an empty text.
//   - "trim", "nfc" and "name" clean the text before the checks; see protocol/names. "numeric" accepts numbers as text.
//   - pathUUID refuses a malformed id in the path. With pathID it counts as an id that does not exist.
//   - queryInt=50 reads a page size of at least 1, whose default is 50. queryLimit is the same without a default, so the
//     client must send the number. With queryWindow=50, 50 is both the default and the maximum.
//   - queryOffset=0 reads a number of at least 0, whose default is 0.
//   - atMost is like max, but does not report values of a wrong type, because another rule of the field does.
//   - "whole" demands an integer. "strings" demands that the named members of an object are strings.
//   - nonempty accepts false and 0, but refuses a missing value, null and an empty text.
//   - isoDate accepts ISO 8601, and jsDate the dates that JavaScript parses. endOfDay makes a date without a time mean the
//     end of that day.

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
