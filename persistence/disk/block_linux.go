package disk

import "syscall"

// blockSize is not Bsize, which is the preferred size of a write: 1 MiB on a volume of Docker Desktop.
func blockSize(fs *syscall.Statfs_t) uint64 { return uint64(fs.Frsize) }
