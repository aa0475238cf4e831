package netns

import (
	"fmt"
	"os"
	"runtime"

	"golang.org/x/sys/unix"
)

// inside calls open on a thread that is in the namespace. A socket stays in the namespace in which it was opened.
func inside[Socket any](n Namespace, open func() (Socket, error)) (none Socket, err error) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	machine, err := os.Open("/proc/thread-self/ns/net")
	if err != nil {
		return none, err
	}
	defer machine.Close()
	target, err := os.Open("/proc/" + string(n) + "/ns/net")
	if err != nil {
		return none, err
	}
	defer target.Close()
	if err := unix.Setns(int(target.Fd()), unix.CLONE_NEWNET); err != nil {
		return none, fmt.Errorf("enter a network namespace: %w", err)
	}
	// The thread must return instead of ending: its end would signal the processes that it has started with Pdeathsig.
	defer func() {
		if err := unix.Setns(int(machine.Fd()), unix.CLONE_NEWNET); err != nil {
			panic(fmt.Errorf("leave a network namespace: %w", err))
		}
	}()
	return open()
}
