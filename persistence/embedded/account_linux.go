package embedded

import (
	"os"
	"os/exec"
	"strings"
	"syscall"
)

// dieWithParent makes the kernel send the child SIGINT, which shuts Postgres down, when the thread that started it ends.
// The function spawn keeps that thread alive, so the signal comes only when this process ends.
func dieWithParent(attr *syscall.SysProcAttr) { attr.Pdeathsig = syscall.SIGINT }

// shareDir lets a program that runs as another user reach the files in dir without access to dir's parents, such as /root.
// The program inherits dir as an open file, and the paths in its arguments are rewritten to go through that file.
func shareDir(cmd *exec.Cmd, dir *os.File) {
	cmd.ExtraFiles = []*os.File{dir} // becomes file descriptor 3, after stdin, stdout and stderr
	for i, arg := range cmd.Args {
		if file, ok := strings.CutPrefix(arg, dir.Name()+"/"); ok {
			cmd.Args[i] = "/proc/self/fd/3/" + file
		}
	}
}
