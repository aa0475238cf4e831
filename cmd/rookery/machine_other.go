//go:build !linux

package main

import (
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// readMachine sets nothing on this platform.
func readMachine(*protocol.Machine) {}

// processorTime returns 0, because the processor time of this process is unknown on this platform.
func processorTime() time.Duration { return 0 }
