package testenv

import (
	"fmt"
	"strings"
	"testing"
)

// recorder notes how a test would have ended.
type recorder struct {
	testing.TB
	outcome string
}

func (r *recorder) Skipf(format string, args ...any)  { r.end("skip: " + fmt.Sprintf(format, args...)) }
func (r *recorder) Fatalf(format string, args ...any) { r.end("fail: " + fmt.Sprintf(format, args...)) }

func (r *recorder) end(outcome string) {
	if r.outcome == "" {
		r.outcome = outcome
	}
}

func TestMissingSkipsExceptInCI(t *testing.T) {
	for _, c := range []struct {
		ci, program, want string
		isQuick           bool
	}{
		{"", "sh", "", false},
		{"true", "sh", "", false},
		{"", "no-such-program", "skip", false},
		{"false", "no-such-program", "skip", false},
		{"true", "no-such-program", "fail", false},
		{"", "sh", "fail", true},
	} {
		t.Setenv("CI", c.ci)
		if testsInParts.Delete(t.Name()); !c.isQuick {
			testsInParts.Store(t.Name(), true)
		}
		r := &recorder{TB: t}
		Program(r, "no-such-name", c.program)
		got, reason, _ := strings.Cut(r.outcome, ":")
		if got != c.want || got != "" && !strings.Contains(reason, "no-such-name") {
			t.Errorf("%+v: got %q", c, r.outcome)
		}
	}
}

func TestWhenAPartRuns(t *testing.T) {
	for _, c := range []struct {
		chosenPart, runPattern string
		want                   bool
	}{{"", "", false}, {"", "TestA", true}, {"media", "", true}, {"media", "TestA", true}, {"bots", "TestA", false}} {
		if got := runsPart("media", c.chosenPart, c.runPattern); got != c.want {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}
