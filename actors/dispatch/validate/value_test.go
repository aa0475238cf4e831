package validate

import (
	"encoding/json"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// TestTypedFields checks that names, addresses and codes lose spaces at their ends. Passwords keep them, but a letter and a
// separate accent become one character.
func TestTypedFields(t *testing.T) {
	body := `{"code":" abc ","username":"ada ","email":"\tada@example.org ","password":" pa\u0308sswort "}`
	d := NewDecoder(&protocol.UserRegister.Operation).Decode(protocol.Caller{}, protocol.Input{Body: json.RawMessage(body)})
	r := d.Command.(*protocol.Command[protocol.RegisterUser]).Req
	if d.Invalid != nil || r.Code != "abc" || r.Username != "ada" || r.Email == nil || *r.Email != "ada@example.org" || r.Password != " p\u00e4sswort " {
		t.Errorf("request = %+v, %v", r, d.Invalid)
	}
	// Four letters with separate accents are four characters, not eight.
	short := `{"code":"","username":"ada","password":"a\u0308a\u0308a\u0308a\u0308"}`
	d = NewDecoder(&protocol.UserRegister.Operation).Decode(protocol.Caller{}, protocol.Input{Body: json.RawMessage(short)})
	if d.Invalid == nil {
		t.Error("a password of four letters was accepted")
	}
	reset := protocol.Input{Body: json.RawMessage(`{"token":" x\n","newPassword":"long enough "}`)}
	d = NewDecoder(&protocol.AccountReset.Operation).Decode(protocol.Caller{}, reset)
	if r := d.Command.(*protocol.Command[protocol.ResetPassword]).Req; d.Invalid != nil || r.Token != "x" || r.NewPassword != "long enough " {
		t.Errorf("reset = %+v, %v", r, d.Invalid)
	}
}
