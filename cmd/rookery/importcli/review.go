package importcli

import (
	"fmt"
	"io"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// writeReview prints the permissions that have changed on Discord, and the flags that answer. r may be nil.
func writeReview(out io.Writer, r *protocol.PermissionReview) {
	switch {
	case r == nil:
		return
	case r.IsLocked:
		fmt.Fprint(out, "\nWarning: most members can't write on Discord, and a first import copies that.\n"+
			"If you have locked the server, unlock it for one import, or allow sending messages here afterwards.\n")
		return
	case r.IsAccepted:
		fmt.Fprint(out, "\nAccepted changes of permissions:\n")
	default:
		fmt.Fprintf(out, "\nPermissions stay as they are. To apply these changes from Discord, add --accept-permissions %s\n", r.Code)
	}
	for _, change := range r.Changes {
		fmt.Fprintf(out, "  %s\n", describeChange(change))
	}
	if r.Unlisted > 0 {
		fmt.Fprintf(out, "  and %d more\n", r.Unlisted)
	}
	if len(r.Withheld) > 0 {
		fmt.Fprintf(out, "\nWarning: no new messages for %s, because more members could read them here than on Discord.\n"+
			"To import them anyway, add --import-withheld %s\n", strings.Join(r.Withheld, ", "), r.Code)
	}
}

func describeChange(c protocol.PermissionChange) string {
	verbs := []string{"allow", "deny", "inherit"}
	switch c.Kind {
	case protocol.ChangeOfOrder:
		return "role order: " + c.Target
	case protocol.ChangeToPrivate, protocol.ChangeToPublic:
		return c.Place + ": becomes " + strings.ToLower(c.Kind)
	case protocol.ChangeOfRole:
		c.Place, verbs = "role", []string{"gains", "loses"}
	}
	var parts []string
	for i, actions := range [][]string{c.Allow, c.Deny, c.Inherit} {
		if len(actions) > 0 {
			parts = append(parts, verbs[i]+" "+strings.Join(actions, ", "))
		}
	}
	return c.Place + " " + c.Target + ": " + strings.Join(parts, "; ")
}
