package servertest

import "syscall"

// endWithTests returns the attributes of a process that receives a signal when the test binary ends, even by a panic.
func endWithTests(signal syscall.Signal) *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Pdeathsig: signal}
}
