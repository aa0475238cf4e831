package servertest

import "syscall"

// endWithTests returns the attributes of a process that receives a signal when the test binary ends, even by a panic.
//
// It gets a session of its own, because Linux shares the CPU among sessions (sched_autogroup_enabled) and each Postgres backend
// has one. In one session, all servers together would get only as much as one query, and miss their deadlines.
func endWithTests(signal syscall.Signal) *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Pdeathsig: signal, Setsid: true}
}
