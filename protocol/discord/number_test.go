package discord

import (
	"encoding/json"
	"fmt"
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func TestWholeNumbersInAnySpelling(t *testing.T) {
	testenv.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(0, 1<<24-1).Draw(t, "n")
		number := fmt.Sprintf(rapid.SampledFrom([]string{"%d", "%d.0", " %d.000 ", "%de0", "%d.0E+0"}).Draw(t, "spelling"), n)
		var got struct {
			Text     string
			Negative []int
			Optional Optional[int]
			Color    Color
		}
		err := Unmarshal(fmt.Appendf(nil, `{"text":"\" 1.0","negative":[-2.0],"optional":%s,"color":%[1]s}`, number), &got)
		if err != nil || got.Text != `" 1.0` || got.Negative[0] != -2 || got.Optional.OrZero() != n || got.Color != Color(n) {
			t.Errorf("%s: %+v, %v", number, got, err)
		}
	})
	for _, text := range []string{"5.5", "1e400", "1e19", "5.", "05.0"} {
		if Unmarshal([]byte(text), new(int)) == nil {
			t.Errorf("%s is accepted", text)
		}
	}
	var e Embed
	if err := Unmarshal([]byte(`{"title":20.0,"color":255.0}`), &e); err != nil || e.Title != "20.0" || e.Color != 255 {
		t.Errorf("got %+v, %v", e, err)
	}
}

func FuzzPlainIntegers(f *testing.F) {
	f.Add([]byte(`{"a\\":[1.0,-0.0,2.5e1,1e-1,"3.0",true]}`))
	f.Fuzz(func(t *testing.T, data []byte) {
		var before, after any
		if json.Unmarshal(data, &before) != nil {
			return
		}
		if plain := withPlainIntegers(data); plain != nil && (json.Unmarshal(plain, &after) != nil || !reflect.DeepEqual(before, after)) {
			t.Errorf("%s has become %s", data, plain)
		}
	})
}
