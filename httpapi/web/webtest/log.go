package webtest

import (
	"bufio"
	"io"
	"regexp"
	"strings"
	"testing"
)

// shownLines is how many of the last lines of a server's log a failed test shows.
const shownLines = 40

// errorLine matches errors of the server's logger and of the default one, and panics that the runtime or net/http reports.
var errorLine = regexp.MustCompile(`^time=\S+ level=ERROR |^\S+ \S+ ERROR |^panic: |^fatal error: |http: panic serving`)

// serverLog is the output of all runs of a server. One goroutine reads each run, and the report follows the last one.
type serverLog struct {
	lines, errors []string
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

// report fails the test for each error. If the test has failed for any reason, it shows the end of the log.
func (l *serverLog) report(t testing.TB) {
	for _, line := range l.errors {
		t.Errorf("the server logged an error: %s", line)
	}
	if t.Failed() {
		t.Logf("the server's log ends with:\n%s", strings.Join(l.lines[max(0, len(l.lines)-shownLines):], "\n"))
	}
}
