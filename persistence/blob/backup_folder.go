package blob

import (
	"net/url"
	"path/filepath"
)

// backupFolder doesn't begin with a hexadecimal digit, or the search for orphans would list all of it: see prefixToList.
const backupFolder = "scheduled-backups"

// BackupFolder returns a folder in the storage for new files that no upload uses.
func (c Config) BackupFolder() Address {
	u, err := url.Parse(c.URL)
	switch {
	case c.URL == "" || err != nil: // Open reports the error
		return Address(filepath.Join(c.Dir, backupFolder))
	case u.Scheme == "file":
		return Address(filepath.Join(u.Path, backupFolder))
	}
	return Address(u.JoinPath(backupFolder).String())
}
