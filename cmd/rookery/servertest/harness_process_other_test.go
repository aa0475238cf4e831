//go:build !linux

package servertest

import "syscall"

// endWithTests returns no attributes, because only Linux can signal a process when its parent ends.
func endWithTests(syscall.Signal) *syscall.SysProcAttr { return nil }
