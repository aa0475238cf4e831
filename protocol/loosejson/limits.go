package loosejson

import (
	"errors"
	"fmt"
)

// Limits of one record, such as a message with its replies. With a limit of its size they limit the memory that
// Decode needs: the two bytes "{}" in a list can become a struct of 300 bytes.
const (
	MaxDepth    = 50      // levels of lists and objects; a table in a shared Slack message has about 20
	MaxElements = 250_000 // of all lists together
)

// Errors for a record that exceeds a limit.
var (
	ErrTooDeep         = fmt.Errorf("it is nested more than %d levels deep", MaxDepth)
	ErrTooManyElements = fmt.Errorf("its lists have more than %d elements", MaxElements)
)

// IsOverLimit reports whether Decode has refused a record because it exceeds a limit.
func IsOverLimit(err error) bool {
	return errors.Is(err, ErrTooDeep) || errors.Is(err, ErrTooManyElements)
}

// checkLimits returns an error if a JSON text exceeds MaxDepth or MaxElements. It allocates nothing, and leaves the
// validation of the text to the decoder.
func checkLimits(data []byte) error {
	var open [MaxDepth + 1]byte // the opening bracket of each level; level 0 has none
	depth, elements := 0, 0
	inString, beginsElement := false, false
	for i := 0; i < len(data); i++ {
		c := data[i]
		switch {
		case inString && c == '\\':
			i++
			continue
		case inString:
			inString = c != '"'
			continue
		case c <= ' ':
			continue
		case beginsElement && c != ']':
			if elements++; elements > MaxElements {
				return ErrTooManyElements
			}
		}
		switch c {
		case '"':
			inString = true
		case '{', '[':
			if depth++; depth > MaxDepth {
				return ErrTooDeep
			}
			open[depth] = c
		case '}', ']':
			depth = max(depth-1, 0)
		}
		beginsElement = open[depth] == '[' && (c == '[' || c == ',')
	}
	return nil
}
