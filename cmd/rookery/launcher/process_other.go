//go:build !linux && !darwin

package launcher

import "syscall"

func endWithLauncher() *syscall.SysProcAttr { return nil }

func adoptOrphans() {}

func childrenByParent() map[int][]int { return nil }
