package discord

import (
	"bytes"
	"encoding/json"
	"math"
	"strconv"

	"github.com/rookery-chat/rookery/protocol/boundedjson"
	"github.com/rookery-chat/rookery/protocol/internal/rawjson"
)

// Python writes durations as 5.0, and Discord accepts that for an integer.

// ParseInt parses a whole number in any spelling, such as 5, 5.0 or 5e0. It returns 0 for any other text.
func ParseInt(text string) (n int, isWhole bool) {
	const maxExact = 1<<53 - 1
	number, err := strconv.ParseFloat(text, 64)
	if err != nil || number != math.Trunc(number) || math.Abs(number) > maxExact {
		return 0, false
	}
	return int(number), true
}

// Unmarshal is boundedjson.Unmarshal that accepts any spelling of a whole number. It tries the text as it is first, so that
// a number in a field for text keeps its spelling.
func Unmarshal(data []byte, into any) error {
	err := boundedjson.Unmarshal(data, into)
	if err == nil || !json.Valid(data) {
		return err
	}
	if plain := withPlainIntegers(data); plain != nil {
		data, err = plain, boundedjson.Unmarshal(plain, into)
	}
	return withPath(err, data, into)
}

// withPlainIntegers returns valid JSON with its whole numbers as digits only, or nil if it has them so already.
func withPlainIntegers(data []byte) (plain []byte) {
	copied := 0
	for at := 0; at < len(data); {
		first, end := data[at], at+1
		isNumber := first == '-' || '0' <= first && first <= '9'
		if isNumber || first == '"' {
			end = rawjson.SkipValue(data, at)
		}
		if isNumber && bytes.ContainsAny(data[at:end], ".eE") {
			if n, isWhole := ParseInt(string(bytes.TrimSpace(data[at:end]))); isWhole {
				plain, copied = strconv.AppendInt(append(plain, data[copied:at]...), int64(n), 10), end
			}
		}
		at = end
	}
	if plain == nil {
		return nil
	}
	return append(plain, data[copied:]...)
}
