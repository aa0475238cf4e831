package launcher

import (
	"fmt"
	"io/fs"
	"log"
	"os"
	"path/filepath"
)

// newDirectory creates the directory for the launcher's files, if possible in a place that all users can reach.
func newDirectory(notices *log.Logger) (string, error) {
	const prefix = "rookery-bot-"
	for _, parent := range []string{os.TempDir(), "/tmp", "/var/tmp", "/dev/shm"} {
		parent, err := filepath.EvalSymlinks(parent)
		if err != nil || !filepath.IsAbs(parent) || !isReachableByAll(parent) {
			continue
		}
		if dir, err := os.MkdirTemp(parent, prefix); err == nil {
			return dir, nil
		}
	}
	dir, err := os.MkdirTemp("", prefix)
	if err != nil {
		return "", fmt.Errorf("create a directory for the launcher (TMPDIR says where): %w", err)
	}
	notices.Printf("other users can't reach %s, so a bot that changes its user may send its token to Discord. Set another TMPDIR", dir)
	return filepath.Abs(dir)
}

func isReachableByAll(dir string) bool {
	info, err := os.Stat(dir)
	return err == nil && info.Mode()&0o111 == 0o111 && (dir == "/" || isReachableByAll(filepath.Dir(dir)))
}

// share lets all users read a tree, and only its owner change it, whatever the umask. A directory opens after its content.
func share(dir string) error {
	const fileMode, directoryMode fs.FileMode = 0o644, 0o755
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		path := filepath.Join(dir, entry.Name())
		if entry.IsDir() {
			err = share(path)
		} else {
			err = os.Chmod(path, fileMode)
		}
		if err != nil {
			return err
		}
	}
	return os.Chmod(dir, directoryMode)
}
