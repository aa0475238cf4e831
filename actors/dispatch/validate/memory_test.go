package validate

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/boundedjson/boundedjsontest"
)

func TestFilledListsTakeLittleMemory(t *testing.T) {
	testenv.Part(t, "packages")
	lists := 0
	for _, op := range protocol.Operations() {
		d := NewDecoder(op)
		lists += boundedjsontest.FillLists(t, op.Request(), func(body []byte) {
			in := protocol.Input{Body: body}
			in.BodyFields()
			if d.Decode(protocol.Caller{}, in).Invalid == nil && len(body) > 500_000 {
				t.Errorf("%s accepts %.80s", op.Name, body)
			}
		})
	}
	if t.Logf("filled %d lists", lists); lists < 100 {
		t.Error("the operations have more lists")
	}
}

// The densest requests that the operations' own limits allow stay within the general ones.
func TestLargestRequestsAreDecoded(t *testing.T) {
	t.Parallel()
	list := func(element string, n int) string { return "[" + strings.Repeat(element+",", n-1) + element + "]" }
	options := func(rest string) string {
		return `"options":` + list(`{"type":"USER","name":"a","description":"a"`+rest+"}", 25)
	}
	commands := func(inOption string, n int) string {
		return `{"commands":` + list(`{"type":"CHAT","name":"a",`+options(","+inOption)+"}", n) + "}"
	}
	for _, c := range []struct {
		op   *protocol.Operation
		body string
	}{
		{&protocol.CommandSet.Operation, commands(options(""), 17)},
		{&protocol.CommandSet.Operation, commands(`"choices":`+list(`{"name":"a","value":"a"}`, 25), 30)},
		{&protocol.CommandSet.Operation, commands(`"names":{`+strings.Repeat(`"de":"a",`, 39)+`"fr":"a"}`, 48)},
		{&protocol.AutoModCreate.Operation, `{"communityId":"` + someUUID + `","rule":{"words":` + list(`"a"`, 2000) + `,"allowed":` + list(`"a"`, 2000) + "}}"},
	} {
		if invalid := NewDecoder(c.op).Decode(protocol.Caller{}, protocol.Input{Body: []byte(c.body)}).Invalid; invalid != nil {
			t.Errorf("%s refuses %.150s: %v", c.op.Name, c.body, invalid)
		}
	}
}
