package persistence

import (
	"errors"
	"os"
)

// SyncPath ensures that the content of a file, or the names in a directory, survive a loss of power.
func SyncPath(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}
