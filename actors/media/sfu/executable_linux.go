package sfu

import (
	"errors"
	"os"
	"os/exec"
	"syscall"

	"golang.org/x/sys/unix"
)

// newMemoryFile returns an empty file that can be executed and is on no file system, so no mount option restricts it.
func newMemoryFile() (*os.File, error) {
	const flags = unix.MFD_CLOEXEC | unix.MFD_ALLOW_SEALING
	fd, err := unix.MemfdCreate(ExecutableName, flags|unix.MFD_EXEC)
	if errors.Is(err, unix.EINVAL) { // before Linux 6.3 there is no MFD_EXEC, and every such file can be executed
		fd, err = unix.MemfdCreate(ExecutableName, flags)
	}
	if err != nil {
		return nil, refusedFromMemory(err)
	}
	return os.NewFile(uintptr(fd), ExecutableName), nil
}

func seal(file *os.File) error {
	_, err := unix.FcntlInt(file.Fd(), unix.F_ADD_SEALS, unix.F_SEAL_WRITE|unix.F_SEAL_GROW|unix.F_SEAL_SHRINK|unix.F_SEAL_SEAL)
	return err
}

// shareBindCapability lets cmd use ports below 1024 if this process may. What setcap grants does not pass to another executable.
func shareBindCapability(cmd *exec.Cmd) {
	var sets [2]unix.CapUserData
	err := unix.Capget(&unix.CapUserHeader{Version: unix.LINUX_CAPABILITY_VERSION_3}, &sets[0])
	if err == nil && os.Geteuid() != 0 && sets[0].Permitted&(1<<unix.CAP_NET_BIND_SERVICE) != 0 {
		cmd.SysProcAttr = &syscall.SysProcAttr{AmbientCaps: []uintptr{unix.CAP_NET_BIND_SERVICE}}
	}
}
