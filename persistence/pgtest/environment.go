package pgtest

import (
	"os"
	"regexp"
	"strings"
)

// settingVariable matches what configures a server, or the libraries with which it reaches other services.
var settingVariable = regexp.MustCompile(`^(PG[A-Z]|NODE_ENV$|(ROOKERY|DATABASE|REDIS|LIVEKIT|REPLAY|JWT|FILE|VAPID|CORS|TRUST|` +
	`ENABLE|ADMIN|LOADTEST|IMPORT|OTEL|AWS|AZURE|GOOGLE)_)`)

// cleanedVariable lets a test pass settings to a copy of its own binary.
const cleanedVariable = "ROOKERY_TEST_ENVIRONMENT_IS_CLEAN"

// A server that inherited a developer's DATABASE_URL would migrate that database.
func init() {
	runsTests := len(os.Args) > 1 && strings.HasPrefix(os.Args[1], "-test.") // and isn't a helper process, or another program
	if !runsTests || os.Getenv(cleanedVariable) != "" {
		return
	}
	for _, entry := range os.Environ() {
		if name, _, _ := strings.Cut(entry, "="); IsHiddenFromTests(name) {
			_ = os.Unsetenv(name)
		}
	}
	_ = os.Setenv(cleanedVariable, "1")
}

// IsHiddenFromTests reports whether a test binary removes an environment variable when it starts.
func IsHiddenFromTests(name string) bool {
	return settingVariable.MatchString(name) && !strings.HasPrefix(name, "ROOKERY_TEST_")
}
