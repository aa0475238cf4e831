package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"github.com/rookery-chat/rookery/cmd/rookery/admin"
)

// checkDataOwner returns an error if the data directory, or a part of it that the server needs, belongs to another user
// and cannot be used. This happens when root restores the data of a server that does not run as root.
func checkDataOwner(cfg *config) error {
	parts := []string{cfg.data, filepath.Join(cfg.data, secretsFile)}
	if cfg.databaseURL == "" {
		postgres := filepath.Join(cfg.data, postgresDir)
		inside, _ := filepath.Glob(filepath.Join(postgres, "*")) // fails only for a wrong pattern
		parts = append(append(parts, postgres), inside...)
	}
	return checkOwner(cfg.data, parts)
}

// checkFilesOwner is like checkDataOwner, for the directory of uploaded files. It checks all folders, but only one file
// in each, because checking all files would delay the start.
func checkFilesOwner(cfg *config) error {
	dir := cfg.blobConfig().Dir
	parts := []string{dir}
	folders, _ := filepath.Glob(filepath.Join(dir, "*"))
	for _, folder := range folders {
		parts = append(parts, folder)
		if f, err := os.Open(folder); err == nil {
			names, _ := f.Readdirnames(1) // an empty folder is fine
			_ = f.Close()
			for _, name := range names {
				parts = append(parts, filepath.Join(folder, name))
			}
		}
	}
	return checkOwner(dir, parts)
}

// checkOwner returns an error for the first path that this process may not use because another user owns it.
func checkOwner(dir string, paths []string) error {
	const read, readWriteEnter = 4, 7 // as in chmod
	for _, path := range paths {
		info, err := os.Stat(path)
		if err != nil {
			continue // the file does not exist, or this process may not enter its directory, which was checked before
		}
		needed := uint32(read)
		if info.IsDir() {
			needed = readWriteEnter
		}
		stat, ok := info.Sys().(*syscall.Stat_t)
		isOwn := !ok || int(stat.Uid) == os.Geteuid()
		if isOwn || !errors.Is(syscall.Access(path, needed), fs.ErrPermission) {
			continue
		}
		return fmt.Errorf("%s belongs to user %s, but this server runs as %[3]s: run chown -R %[3]s %[4]s",
			path, admin.UserName(int(stat.Uid)), admin.UserName(os.Geteuid()), dir)
	}
	return nil
}
