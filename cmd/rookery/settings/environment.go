package settings

import (
	"os"
	"strings"
)

// verbatimKeys can consist of any bytes. A server may have encrypted its data or signed its logins with one that includes a
// carriage return or a byte order mark, so these must stay.
var verbatimKeys = map[string]bool{
	"JWT_SECRET": true, "JWT_REFRESH_SECRET": true, "FILE_SIGNING_SECRET": true, "ROOKERY_CLUSTER_SECRET": true,
	"ROOKERY_ENCRYPTION_KEY": true, "ROOKERY_PREVIOUS_ENCRYPTION_KEY": true,
}

// TrimEnvironment removes the carriage returns that a file saved on Windows leaves at the end of variables. It changes the
// environment itself, which libraries and bots read too.
func TrimEnvironment() {
	for _, entry := range os.Environ() {
		name, value, _ := strings.Cut(entry, "=")
		trimmed, found := strings.CutSuffix(value, "\r")
		if !found || (trimmed != "" && verbatimKeys[name]) {
			continue
		}
		if _, err := os.Stat(value); err != nil { // an earlier release may have created its data directory with that name
			_ = os.Setenv(name, trimmed) // fails only for a name that nothing can read
		}
	}
}
