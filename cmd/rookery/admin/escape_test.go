package admin

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"
)

const hostileName = "Zoë\x1b[2J\r\u009b\x7f\u202e\nroot 👩‍💻"

func TestUserTextStaysTextInTables(t *testing.T) {
	var out bytes.Buffer
	writeTable(EscapingWriter{&out}, []string{hostileName + "\tuser\xff"})
	const want = `Zoë\u001b[2J\u000d\u009b\u007f\u202e\nroot 👩‍💻  user` + "\ufffd\n"
	if out.String() != want {
		t.Errorf("got %q, want %q", out.String(), want)
	}
}

func TestEscapedJSONKeepsItsValues(t *testing.T) {
	var out bytes.Buffer
	if err := json.NewEncoder(EscapingWriter{&out}).Encode(hostileName); err != nil {
		t.Fatal(err)
	}
	var decoded string
	if err := json.Unmarshal(out.Bytes(), &decoded); err != nil || decoded != hostileName || strings.ContainsAny(out.String(), "\u009b\x7f\u202e") {
		t.Errorf("%q decodes to %q, %v", out.String(), decoded, err)
	}
}
