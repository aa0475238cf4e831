package launcher

import (
	"syscall"

	"golang.org/x/sys/unix"
)

func endWithLauncher() *syscall.SysProcAttr { return nil }

func adoptOrphans() {}

func childrenByParent() map[int][]int {
	children := map[int][]int{}
	processes, _ := unix.SysctlKinfoProcSlice("kern.proc.all") // without the list, signals reach only the command
	for i := range processes {
		parent := int(processes[i].Eproc.Ppid)
		children[parent] = append(children[parent], int(processes[i].Proc.P_pid))
	}
	return children
}
