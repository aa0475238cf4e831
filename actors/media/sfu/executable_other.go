//go:build !linux

package sfu

import (
	"errors"
	"os"
	"os/exec"
)

// Only releases for Linux have a bundle, and only Linux has capabilities.

func newMemoryFile() (*os.File, error) { return nil, errors.ErrUnsupported }

func seal(*os.File) error { return errors.ErrUnsupported }

func shareBindCapability(*exec.Cmd) {}
