package validate

import (
	"encoding/json"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestRestrictionsAreNotIgnored(t *testing.T) {
	const text = `"spans":[{"type":"PLAINTEXT","text":"hi"}],"attachments":[],`
	const id = `"` + someUUID + `"`
	for _, c := range []struct {
		op                 *protocol.Operation
		form, field        string
		harmless, restrict string
	}{
		{&protocol.MessageSend.Operation, text + `"channelId":` + id, "sealed", `null`, `"AAAA"`},
		{&protocol.DirectSend.Operation, text + `"directMessageGroupId":` + id, "sealed", `""`, `"AAAA"`},
		{&protocol.MessageEdit.Operation, text + `"replyToId":null,"id":` + id, "sealed", `null`, `"AAAA"`},
		{&protocol.InstanceUpdate.Operation, `"name":"Nest","deviceLinkSignIn":false`, "encryptedDms", `false`, `true`},
		{&protocol.AppearanceUpdate.Operation, `"loadRemoteContent":null`, "keepVoiceOutOfReplays", `false`, `true`},
	} {
		decode := func(value string) *protocol.Error {
			body := json.RawMessage(`{` + c.form + `,"` + c.field + `":` + value + `}`)
			return NewDecoder(c.op).Decode(protocol.Caller{}, protocol.Input{Body: body}).Invalid
		}
		if err := decode(c.harmless); err != nil {
			t.Errorf("%s refuses %s %s: %v", c.op.Name, c.field, c.harmless, err)
		}
		if err := decode(c.restrict); err == nil || len(err.Fields) != 1 || err.Fields[0].Field != c.field {
			t.Errorf("%s with %s %s: got %v, want a refusal of that field", c.op.Name, c.field, c.restrict, err)
		}
	}
}
