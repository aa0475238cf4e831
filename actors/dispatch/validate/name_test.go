package validate

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// TestNamesAreCleaned checks every request field that holds a name which other users see: it is cleaned, and
// refused when it has no visible character.
func TestNamesAreCleaned(t *testing.T) {
	t.Parallel()
	found := 0
	for _, op := range protocol.Operations() {
		p := NewDecoder(op)
		for i := range p.fields {
			f := &p.fields[i]
			if !f.rules.visibleName {
				if strings.HasSuffix(strings.ToLower(f.name), "name") && op.Method != "GET" && !notShown[op.Name+" "+f.name] {
					t.Errorf("%s: %s is not cleaned", op.Name, f.name)
				}
				continue
			}
			found++
			body, err := json.Marshal(map[string]string{f.name: " nest\u200b\n"})
			if err != nil {
				t.Fatal(err)
			}
			d := p.Decode(protocol.Caller{}, protocol.Input{Body: body})
			if got := textOf(reflect.ValueOf(d.Command).Elem().Field(p.reqField).Field(f.index)); got != "nest" {
				t.Errorf("%s: %s is %+q", op.Name, f.name, got)
			}
			failed := f.rules.failures(f.name, textValue("\u200b \u202e"))
			if len(failed) != 1 || failed[0].Message != f.name+" must have characters that can be seen" {
				t.Errorf("%s: an invisible %s gives %v", op.Name, f.name, failed)
			}
		}
	}
	if found < 12 {
		t.Errorf("only %d names were found", found)
	}
}

// notShown are fields for logging in, for a name that exists already, by which a client recognises its own file, or that the server ignores.
var notShown = map[string]bool{
	"email.saveSettings username": true,

	"upload.create filename":    true, // only after filecheck.CleanName
	"report.message threadName": true, // a boolean
	"user.register username":    true, "onboarding.setup adminUsername": true, "session.login username": true,
	"replay.start roomName": true, "voice.token name": true, "voice.tokenGroup name": true, "import.create fileName": true, "import.semaphore fileName": true,
	"emoji.create name": true, "emoji.rename name": true, // only visible letters, digits and _ are allowed

	"account.setUsername username": true, // as in user.register
}

// textOf returns the text in a string, a *string or a protocol.Patch.
func textOf(v reflect.Value) string {
	if v.Kind() == reflect.Struct { // a protocol.Patch
		v = v.FieldByName("Value")
	}
	if v.Kind() == reflect.Pointer {
		if v.IsNil() {
			return ""
		}
		v = v.Elem()
	}
	return v.String()
}

func TestCharactersOfNames(t *testing.T) {
	t.Parallel()
	emoji := [2][]string{
		{"ok", "草", "了解", "ㅋㅋ", "ошибка", "شكرا", "नमस्ते", "cafe\u0301", "𠮷", strings.Repeat("草", 32)},
		{"", "x", "Ok", "Ёж", "草 草", "a:b", "a-b", "🎉", "\u0301a", "\u3164", "a\ufe0f", "a\u200db", strings.Repeat("草", 33)},
	}
	groups := [2][]string{{"a", "Dev-Team_2", "運営", "Modérateurs", "टीम"}, {"", "a b", "a.b", "@a", "🎉"}}
	for _, row := range []struct {
		op    *protocol.Operation
		field string
		names [2][]string // valid and invalid
	}{
		{&protocol.EmojiCreate.Operation, "name", emoji}, {&protocol.EmojiRename.Operation, "name", emoji},
		{&protocol.AliasCreate.Operation, "name", groups},
		{&protocol.UserRegister.Operation, "username", [2][]string{
			{"mara.lopez", "M.a.r-a_", ".mara"}, {"mara.", ".", "..", "mara..lopez", "Mara López", "田中", "mara@example.org", "a/b"},
		}},
		{&protocol.UserRegister.Operation, "email", [2][]string{
			{"a@b.co", "o'neil+chat@mail.my-host.org", "jörg@müller.de", "a@xn--e1afmkfd.xn--p1ai", `"a b"@example.org`},
			{"a@b.org1", "a@localhost", "a@[10.0.0.1]", "a..b@c.org", "a@b..org", "a@-b.org", "a@b.org,c@d.org", "A <a@b.org>"},
		}},
	} {
		fields := NewDecoder(row.op).fields
		f := &fields[slices.IndexFunc(fields, func(f field) bool { return f.name == row.field })]
		for i, list := range row.names {
			for _, name := range list {
				if failed := f.rules.failures(f.name, textValue(name)); (failed == nil) != (i == 0) {
					t.Errorf("%s with %+q: %v", row.op.Name, name, failed)
				}
			}
		}
	}
}
