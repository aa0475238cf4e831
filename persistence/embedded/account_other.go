//go:build !linux

package embedded

import (
	"os"
	"os/exec"
	"syscall"
)

// dieWithParent does nothing, because only Linux can end a process with its parent. On other systems the next Start
// stops the server: see stopOrphan.
func dieWithParent(*syscall.SysProcAttr) {}

// shareDir makes dir the program's working directory. Unlike on Linux, the user that the program runs as needs permission
// to enter all parent directories of dir. Without it, the program does not start.
func shareDir(cmd *exec.Cmd, dir *os.File) { cmd.Dir = dir.Name() }
