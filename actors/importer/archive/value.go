package archive

import (
	"math"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/protocol/loosejson"
)

// Text is a string that also accepts a JSON number or boolean.
type Text = loosejson.Text

// Number is an integer that also accepts a number in a JSON string, and a fraction, which it truncates. Anything else
// is 0.
type Number int64

// UnmarshalJSON implements json.Unmarshaler. It accepts every JSON type, because an error would stop the decoding of the
// surrounding object.
func (n *Number) UnmarshalJSON(data []byte) error {
	text := strings.Trim(string(data), `"`)
	if whole, err := strconv.ParseInt(text, 10, 64); err == nil {
		*n = Number(whole)
	} else if f, err := strconv.ParseFloat(text, 64); err == nil && math.Abs(f) < 1<<62 { // fits into an int64
		*n = Number(f)
	}
	return nil
}
