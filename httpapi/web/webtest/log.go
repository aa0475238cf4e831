package webtest

import (
	"bufio"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// shownLines is how many of the last lines of a server's log a failed test shows.
const shownLines = 40

// errorLine matches errors of the server's logger and of the default one, and panics that the runtime or net/http reports.
var errorLine = regexp.MustCompile(`^time=\S+ level=ERROR |^\S+ \S+ ERROR |^panic: |^fatal error: |http: panic serving`)

// rateLimitLine matches a refusal by a rate limit, over HTTP or a socket. One of its groups is the operation.
var rateLimitLine = regexp.MustCompile(` route=(.*) status=429 |exceeded a rate limit".* limit=(\S+)`)

// setupMark is in the log lines of the requests from ask.js, which are faster than any user and wait for the limits.
const setupMark = " request=test-setup"

// serverLog is the output of all runs of a server. One goroutine reads each run, and the report follows the last one.
type serverLog struct {
	lines, errors  []string
	expectedLimits []string // operations
}

// read records the output of a process until it ends, and passes each line to observe.
func (l *serverLog) read(output io.Reader, observe func(line string)) {
	for reader := bufio.NewReader(output); ; { // unlike a scanner, it reads lines of any length
		line, err := reader.ReadString('\n')
		if err != nil {
			return
		}
		line = strings.TrimSuffix(line, "\n")
		l.lines = append(l.lines, line)
		if errorLine.MatchString(line) {
			l.addError(line)
		}
		observe(line)
	}
}

func (l *serverLog) addError(text string) { l.errors = append(l.errors, text) }

// report fails the test for each error and unexpected refusal. If the test has failed for any reason, it shows the end of the log.
func (l *serverLog) report(t testing.TB) {
	for _, line := range l.errors {
		t.Errorf("the server logged an error: %s", line)
	}
	for _, line := range l.lines {
		m := rateLimitLine.FindStringSubmatch(line)
		if m != nil && !strings.Contains(line, setupMark) && !slices.Contains(l.expectedLimits, m[1]+m[2]) {
			t.Errorf("a rate limit refused the client: %s", line)
		}
	}
	if t.Failed() {
		t.Logf("the server's log ends with:\n%s", strings.Join(l.lines[max(0, len(l.lines)-shownLines):], "\n"))
	}
}
