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
	for _, c := range []struct{ ci, quick, program, want string }{
		{"", "", "sh", ""},
		{"true", "", "sh", ""},
		{"", "", "no-such-program", "skip"},
		{"false", "", "no-such-program", "skip"},
		{"true", "", "no-such-program", "fail"},
		{"", "1", "sh", "fail"},
	} {
		t.Setenv(quickVariable, c.quick)
		t.Setenv("CI", c.ci)
		r := &recorder{TB: t}
		Program(r, "no-such-name", c.program)
		if testing.Short() {
			c.want = "skip"
		}
		got, reason, _ := strings.Cut(r.outcome, ":")
		if got != c.want || got != "" && !strings.Contains(reason, "no-such-name") {
			t.Errorf("%+v: got %q", c, r.outcome)
		}
	}
}

func TestPartMustInstallWhatItUses(t *testing.T) {
	t.Setenv(quickVariable, "")
	t.Setenv(unpreparedVariable, "go\ndeploy/dev")
	for path, mustFail := range map[string]bool{"deploy/dev": true, "deploy/dev/parts.txt": true, "go.mod": false} {
		r := &recorder{TB: t}
		File(r, path)
		if strings.HasPrefix(r.outcome, "fail") != (mustFail && !testing.Short()) {
			t.Errorf("%s: got %q", path, r.outcome)
		}
	}
}
