package protocol

import "strings"

// nounsForPeople are the first parts of the names of operations that are all for people only.
var nounsForPeople = map[string]bool{
	"account": true, "email": true, "sso": true, "session": true, "placeholder": true, "invite": true, "privacy": true, "appearance": true,
	"friend": true, "notification": true, "push": true, "gif": true, "clip": true, "replay": true, "report": true, "dictionary": true,
}

// AllowsBots reports whether a bot may call the operation, if it has the permission. No role lets a bot administer the
// server, log in, or manage an account.
func (o *Operation) AllowsBots() bool {
	noun, _, _ := strings.Cut(o.Name, ".")
	administersServer := o.Resource == ResourceInstance || o.Home == KindInstance || o.OwnersOnly || o.Debug
	return !o.PeopleOnly && !nounsForPeople[noun] && !administersServer
}
