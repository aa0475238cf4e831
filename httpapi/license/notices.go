package license

import _ "embed"

// Notices is the plain text of all licenses. Callers must not change it.
//
//go:embed notices.txt
var Notices []byte
