package launcher

import "syscall"

func endWithLauncher() *syscall.SysProcAttr { return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }
