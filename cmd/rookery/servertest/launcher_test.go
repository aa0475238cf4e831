package servertest

import (
	"fmt"
	"os"
	"os/exec"
	"testing"
)

func TestLauncherPassesOnSignalsAndStatus(t *testing.T) {
	t.Parallel()
	server := sharedStage(t).nodes[0].url()
	const signals = `trap 'exit 7' %s; kill -%[1]s $PPID; while sleep 0.05; do :; done`
	for script, want := range map[string]int{
		"exit 0": 0, "exit 26": 26, "kill -KILL $$": 137, fmt.Sprintf(signals, "TERM"): 7, fmt.Sprintf(signals, "USR1"): 7,
		`test "$0 $*" = "--help -- --server  a b"`: 0,
	} {
		dir := t.TempDir()
		cmd := exec.CommandContext(within(t), binary, "bot", "run", "--server", server+"/", "--", "sh", "-c", script, "--help", "--", "--server", "", "a b")
		cmd.Env = append(os.Environ(), "TMPDIR="+dir)
		output, _ := cmd.CombinedOutput()
		if left, _ := os.ReadDir(dir); cmd.ProcessState.ExitCode() != want || len(output)+len(left) > 0 {
			t.Errorf("%s: %v, want %d; output %q; files %v", script, cmd.ProcessState, want, output, left)
		}
	}
}
