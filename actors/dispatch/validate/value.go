package validate

import (
	"bytes"
	"cmp"
	"math"
	"regexp"
	"strconv"
	"strings"

	"github.com/tidwall/gjson"
)

// jsonValue is what the client sent for one field. If the field is null or missing, its Type is gjson.Null.
type jsonValue = gjson.Result

// textValue returns the value of a path or query parameter.
func textValue(s string) jsonValue { return jsonValue{Type: gjson.String, Str: s} }

func isBlank(v jsonValue) bool { return v.Type == gjson.Null || v.Type == gjson.String && v.Str == "" }

func isInteger(v jsonValue, maxAbs float64) bool {
	return v.Type == gjson.Number && v.Num == math.Trunc(v.Num) && math.Abs(v.Num) <= maxAbs
}

// copyText returns a copy of v.Str, because v.Str points into the request body and would keep all of it in memory. It
// also replaces invalid UTF-8, which Postgres refuses.
func copyText(v jsonValue) string { return strings.Clone(strings.ToValidUTF8(v.Str, "\uFFFD")) }

// escapedNUL matches \u0000 in JSON, unless the backslash is itself escaped.
var escapedNUL = regexp.MustCompile(`(^|[^\\])(\\\\)*\\u0000`)

// hasNUL reports whether JSON contains the character U+0000, which Postgres cannot store.
func hasNUL(json []byte) bool {
	return bytes.Contains(json, []byte(`\u0000`)) && escapedNUL.Match(json)
}

// parseNumericText converts text such as "12" to a number and blank text to 0, like JavaScript. Other values stay unchanged.
func parseNumericText(v jsonValue) jsonValue {
	if v.Type == gjson.String {
		text := cmp.Or(strings.TrimSpace(v.Str), "0")
		if n, err := strconv.ParseFloat(text, 64); err == nil && !math.IsNaN(n) {
			return jsonValue{Type: gjson.Number, Num: n}
		}
	}
	return v
}

// maxLimit is the highest page size that a query can ask for.
const maxLimit = 200

// intQuery reads an integer from a query parameter. Existing clients expect these results for min 1 and max 200:
//
//	limit=25    25
//	limit=1e1   10
//	limit=9999  200
//	limit=      1, because empty text counts as 0
//	limit=1.5   refused
//	limit=abc   defaultValue, as for a missing limit; refused when strict
type intQuery struct {
	defaultValue float64
	strict       bool    // the parameter must be there and be a number
	min, max     float64 // not int, because a number in a request may be too large for an int
}

// read returns the integer for the value of a parameter. valid is false when the request must be refused.
func (q *intQuery) read(v jsonValue) (n float64, valid bool) {
	v = parseNumericText(v)
	switch {
	case v.Type != gjson.Number:
		return q.defaultValue, !q.strict
	case v.Num != math.Trunc(v.Num):
		return q.defaultValue, false
	}
	return min(max(v.Num, q.min), q.max), true
}
