package main

import "os"

// showName sets what ps and top show on Linux. A process that was started from memory is named after a file descriptor.
func showName() {
	_ = os.WriteFile("/proc/self/comm", []byte("rookery-media"), 0) // other systems lack the file
}
