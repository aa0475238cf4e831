package httpapi

import (
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// roleColor can't match inside a string, in which quotes are escaped.
var roleColor = regexp.MustCompile(`,"color":(null|"#[0-9a-f]{6}")`)

// withRoleColours repeats the color of each role in an encoded reply under Semaphore Chat's name for it.
func withRoleColours(op *protocol.Operation, reply []byte) []byte {
	switch noun, _, _ := strings.Cut(op.Name, "."); noun {
	case "role", "instanceRole", "member":
		return roleColor.ReplaceAll(reply, []byte(`$0,"colour":$1`))
	}
	return reply
}
