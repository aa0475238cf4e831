//go:build !linux

package launcher

import "syscall"

func endWithLauncher() *syscall.SysProcAttr { return nil }
