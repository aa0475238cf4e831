//go:build !linux

package main

import (
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// readMachine sets nothing on this platform.
func readMachine(*protocol.Machine) {}

// freeSpace reports that the free disk space is unknown on this platform.
func freeSpace(string) (bytes uint64, known bool) { return 0, false }

// processorTime returns 0, because the processor time of this process is unknown on this platform.
func processorTime() time.Duration { return 0 }
