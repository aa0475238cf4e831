package protocol

import "strings"

// The struct tag "rule", such as rule:"optional,uuid", lists the checks that the edge applies to a field of a request.
// Their order matters: clients expect the errors in the same order. Most names say what is checked. The others are:
//
//   - "optional" skips the checks if the field is missing or null. "optionalBlank" also skips them for an empty text.
//   - "trim" removes spaces around the text before the checks, and "nfc" normalizes it to Unicode NFC.
//   - "name" removes invisible characters and extra spaces. It refuses a text that has only such characters.
//   - "printable" refuses a text with control characters or invisible ones.
//   - "language" demands a BCP 47 tag, such as "pt-BR". The server need not have texts in that language.
//     "language=orEmpty" also accepts an empty text.
//   - "username", "groupName" and "emojiName" demand the characters that such a name may have.
//   - "numeric" accepts a number that is sent as text.
//   - "pathUUID" refuses a malformed id in the path. "pathID" treats it as an id that does not exist.
//   - "queryInt=50" reads a page size of at least 1, whose default is 50.
//   - "queryWindow=50" is like queryInt, but 50 is also the maximum.
//   - "queryLimit" is like queryInt without a default, so the client must send the number.
//   - "queryOffset=0" reads a number of at least 0, whose default is 0.
//   - "atMost" is like "max", but does not report values of a wrong type, because another rule of the field does.
//   - "whole" demands an integer.
//   - "strings=a;b" demands that the members a and b of an object are strings.
//   - "nonempty" accepts false and 0, but refuses a missing value, null and an empty text.
//   - "isoDate" accepts ISO 8601. "jsDate" accepts the dates that JavaScript parses.
//   - "endOfDay" makes a date without a time mean the end of that day.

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
