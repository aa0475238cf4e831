package loosejson

import (
	"bytes"
	"fmt"
)

// Repair corrects the mistakes of scripts that build JSON from pieces of text. It escapes control characters in strings,
// such as newlines, and drops a comma before a closing bracket. It also drops NUL from strings, which Postgres can't store.
// Other mistakes stay. It takes linear time, and the result is at most six times as long as data.
func Repair(data []byte) []byte {
	const escapedNUL = `\u0000`
	repaired := make([]byte, 0, len(data))
	inString := false
	for i := 0; i < len(data); i++ {
		switch c := data[i]; {
		case c == '"':
			inString = !inString
			repaired = append(repaired, c)
		case !inString:
			if c != ',' || !beginsWithClosingBracket(data[i+1:]) {
				repaired = append(repaired, c)
			}
		case c == 0:
		case c < ' ':
			repaired = fmt.Appendf(repaired, `\u%04x`, c)
		case bytes.HasPrefix(data[i:], []byte(escapedNUL)):
			i += len(escapedNUL) - 1
		case c == '\\' && i+1 < len(data):
			i++
			repaired = append(repaired, c, data[i])
		default:
			repaired = append(repaired, c)
		}
	}
	return repaired
}

func beginsWithClosingBracket(data []byte) bool {
	data = bytes.TrimLeft(data, " \t\r\n")
	return len(data) > 0 && (data[0] == ']' || data[0] == '}')
}
