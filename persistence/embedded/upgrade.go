package embedded

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
)

// Files inside Config.Dir during an upgrade to a newer major version of Postgres.
const (
	newDataFolder  = dataFolder + ".new"            // the copy that pg_upgrade makes
	oldDataFolder  = dataFolder + ".before-upgrade" // the old data, until the new server has started
	upgradeLogFile = "upgrade.log"                  // output of pg_upgrade if it failed
)

// startNewest starts the server. If the system has a newer major version of Postgres than the data, it upgrades the
// data first. If the upgrade fails, it starts the old version with the old data.
func (c *cluster) startNewest(ctx context.Context) (*process, error) {
	oldVersion := c.binaries.version
	newest, err := findBinaries(ctx, anyVersion, binaryDirs())
	if err == nil && newest.version > oldVersion && !newest.unreleased { // never upgrade to a beta or release candidate
		c.log.Info("upgrading the embedded database, which takes as long as copying it", "from", oldVersion, "to", newest.version)
		p, err := c.upgrade(ctx, newest)
		if err == nil {
			c.log.Info("embedded database upgraded", "from", oldVersion, "to", newest.version)
			return p, nil
		}
		if ctx.Err() != nil {
			return nil, err
		}
		c.log.Warn("the embedded database could not be upgraded; it continues with its old version of Postgres, "+
			"which must stay installed", "from", oldVersion, "to", newest.version, "error", persistence.OneLine(err))
	}
	p, err := c.start(ctx)
	if err == nil {
		c.deleteUpgradeFolders()
	}
	return p, err
}

// upgrade copies the data into a cluster of the newer version, replaces the old cluster by the copy, and starts the
// server. It deletes the old data only after that. If anything fails, it restores the old data.
func (c *cluster) upgrade(ctx context.Context, newest binaries) (*process, error) {
	next := *c // the new cluster: like c, but with its own folder and the newer binaries
	next.data, next.binaries = filepath.Join(c.dir, newDataFolder), newest
	defer c.discardUnusedCopy(ctx, &next)
	if err := c.copyInto(ctx, &next); err != nil {
		return nil, err
	}
	oldData := filepath.Join(c.dir, oldDataFolder)
	if err := errors.Join(os.RemoveAll(oldData), os.Rename(c.data, oldData)); err != nil {
		return nil, err
	}
	oldBinaries := c.binaries
	c.binaries = newest
	err := errors.Join(os.Rename(next.data, c.data), persistence.SyncPath(c.dir))
	var p *process
	if err == nil {
		p, err = c.start(ctx)
	}
	if err != nil { // the new server is not running: go back to the old version and the old data
		c.binaries = oldBinaries
		return nil, errors.Join(err, os.RemoveAll(c.data), os.Rename(oldData, c.data))
	}
	c.deleteUpgradeFolders()
	c.analyze(ctx)
	return p, nil
}

// copyInto creates the cluster next and copies the data of c into it.
func (c *cluster) copyInto(ctx context.Context, next *cluster) error {
	if err := errors.Join(c.stopOrphan(ctx), next.stopOrphan(ctx), os.RemoveAll(next.data)); err != nil {
		return err
	}
	ctype, oldHasChecksums, err := c.readInitSettings(ctx) // ctype is the locale setting LC_CTYPE
	if err != nil {
		return err
	}
	var extraArgs []string // pg_upgrade requires that both clusters have checksums, or neither
	if checksumsByDefault := next.binaries.version >= 18; oldHasChecksums && !checksumsByDefault {
		extraArgs = []string{"--data-checksums"}
	} else if checksumsByDefault && !oldHasChecksums {
		extraArgs = []string{"--no-data-checksums"}
	}
	allowedCtypes := []string{ctype} // no fallback, because pg_upgrade requires the same LC_CTYPE in both clusters
	if err := next.initdb(ctx, next.data, allowedCtypes, extraArgs...); err != nil {
		return err
	}
	return c.runUpgrade(ctx, next)
}

// settingLine matches a value in the output of single-user mode, such as ` 1: ctype = "C.UTF-8" (typeid = ...`.
var settingLine = regexp.MustCompile(`(?m)^\s*\d+: \w+ = "([^"]*)"`)

// readInitSettings reads the settings that pg_upgrade requires to be equal in the old and the new cluster. Running
// Postgres in single-user mode also recovers from any crash and ends with a clean shutdown, which pg_upgrade needs too.
func (c *cluster) readInitSettings(ctx context.Context) (ctype string, checksums bool, err error) {
	cmd := c.account.command(ctx, c.binaries.postgres, "--single", "-D", c.data, "template1")
	cmd.Stdin = strings.NewReader("SELECT datctype, current_setting('data_checksums') AS checksums " +
		"FROM pg_database WHERE datname = 'template0'\n") // in one line, because each line is a statement
	out, err := cmd.CombinedOutput()
	if err != nil {
		return "", false, fmt.Errorf("open the old data: %w: %s", err, lastLine(out))
	}
	found := settingLine.FindAllSubmatch(out, -1)
	if len(found) != 2 {
		return "", false, fmt.Errorf("read the settings of the old data: %s", lastLine(out))
	}
	ctypeMatch, checksumsMatch := found[0], found[1]
	return string(ctypeMatch[1]), string(checksumsMatch[1]) == "on", nil
}

// runUpgrade runs pg_upgrade, which starts both servers. They listen on a socket in a temporary directory that only the
// account of the server can enter. So the superuser can log in there without a password. If pg_upgrade fails, its logs
// are collected in one file for the operator.
func (c *cluster) runUpgrade(ctx context.Context, next *cluster) error {
	scratch, err := os.MkdirTemp("", "rookery-upgrade-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(scratch) }()
	hbaFile := filepath.Join(scratch, "pg_hba.conf")
	if err := os.WriteFile(hbaFile, []byte("local all postgres trust\n"), 0o600); err != nil {
		return err
	}
	if err := c.account.chownTree(scratch); err != nil {
		return err
	}
	args := []string{
		"--old-datadir", c.data, "--new-datadir", next.data,
		"--old-bindir", c.binaries.dir(), "--new-bindir", next.binaries.dir(),
		"--old-options", "-c hba_file=" + hbaFile, "--new-options", "-c hba_file=" + hbaFile,
		"--username", "postgres", "--socketdir", scratch,
	}
	cmd := c.account.command(ctx, filepath.Join(next.binaries.dir(), "pg_upgrade"), args...)
	cmd.Dir = scratch
	out, err := cmd.CombinedOutput()
	if err == nil {
		return nil
	}
	logs, _ := filepath.Glob(filepath.Join(scratch, "*.log")) // the patterns are well-formed
	moreLogs, _ := filepath.Glob(filepath.Join(next.data, "pg_upgrade_output.d/*/log/*"))
	for _, name := range append(logs, moreLogs...) {
		if text, err := os.ReadFile(name); err == nil {
			out = fmt.Appendf(out, "\n%s:\n%s", filepath.Base(name), text)
		}
	}
	log := filepath.Join(c.dir, upgradeLogFile)
	return errors.Join(fmt.Errorf("pg_upgrade: %w; see %s", err, log), writePrivate(log, string(out)))
}

// discardUnusedCopy deletes the copy, unless upgrade has moved it to c.data. Before that it stops the servers that
// pg_upgrade has started: if pg_upgrade was killed, they still run.
func (c *cluster) discardUnusedCopy(ctx context.Context, next *cluster) {
	if _, err := os.Stat(next.data); errors.Is(err, fs.ErrNotExist) {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Minute)
	defer cancel()
	if err := errors.Join(c.stopOrphan(ctx), next.stopOrphan(ctx), os.RemoveAll(next.data)); err != nil {
		c.log.Warn("cannot delete the files of a failed upgrade of the embedded database, which take up disk space",
			"error", persistence.OneLine(err))
	}
}

func (c *cluster) deleteUpgradeFolders() {
	for _, name := range []string{oldDataFolder, newDataFolder} {
		if err := os.RemoveAll(filepath.Join(c.dir, name)); err != nil {
			c.log.Warn("cannot delete old files of the embedded database, which take up disk space", "error", err)
		}
	}
}

// undoInterruptedUpgrade restores the old data if an upgrade was interrupted between its two renames: the old data was
// already moved away, and the new data was not in its place yet.
func (c *cluster) undoInterruptedUpgrade() error {
	if _, err := os.Stat(c.data); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	err := os.Rename(filepath.Join(c.dir, oldDataFolder), c.data)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// analyze collects the statistics of the query planner, which pg_upgrade does not copy.
func (c *cluster) analyze(ctx context.Context) {
	conn, err := pgx.Connect(ctx, c.url())
	if err == nil {
		_, err = conn.Exec(ctx, "ANALYZE")
		err = errors.Join(err, conn.Close(ctx))
	}
	if err != nil {
		c.log.Warn("cannot collect statistics of the upgraded database, which may be slow until Postgres does it by itself",
			"error", persistence.OneLine(err))
	}
}
