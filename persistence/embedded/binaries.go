package embedded

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"

	"github.com/rookery-chat/rookery/persistence"
)

// binaries describes one installation of Postgres.
type binaries struct {
	initdb, postgres string // paths of these programs
	version          int    // major
	unreleased       bool   // a beta or release candidate
}

// dir returns the directory with all programs of the installation. A directory of the PATH may have links to only some
// of them, so dir follows the link.
func (b binaries) dir() string {
	if target, err := filepath.EvalSymlinks(b.postgres); err == nil {
		return filepath.Dir(target)
	}
	return filepath.Dir(b.postgres)
}

// binaryDirPatterns match the directories where packages install Postgres: Debian and Ubuntu, Red Hat, Homebrew,
// Postgres.app, Alpine, Arch and source builds.
var binaryDirPatterns = []string{
	"/usr/lib/postgresql/*/bin",
	"/usr/pgsql-*/bin",
	"/opt/homebrew/opt/postgresql@*/bin",
	"/usr/local/opt/postgresql@*/bin",
	"/home/linuxbrew/.linuxbrew/opt/postgresql@*/bin",
	"/opt/homebrew/bin",
	"/Applications/Postgres.app/Contents/Versions/*/bin",
	"/usr/libexec/postgresql*",
	"/usr/bin",
	"/usr/local/bin",
	"/usr/local/pgsql/bin",
}

// binaryDirs returns the directories in which Postgres may be installed. Some of them do not exist.
func binaryDirs() []string {
	dirs := filepath.SplitList(os.Getenv("PATH"))
	for _, pattern := range binaryDirPatterns {
		found, _ := filepath.Glob(pattern) // the patterns are well-formed
		dirs = append(dirs, found...)
	}
	return dirs
}

const anyVersion = 0

// findBinaries returns the installation in dirs with the given major version, or the newest one for anyVersion.
// A data directory can be opened only by the major version that created it.
func findBinaries(ctx context.Context, version int, dirs []string) (binaries, error) {
	var newest binaries // its version stays 0 if no installation matches
	var installed []int // all major versions found
	for _, dir := range dirs {
		b, err := readBinaries(ctx, dir)
		if err != nil {
			continue // Postgres is not installed there
		}
		installed = append(installed, b.version)
		if matches := version == anyVersion || b.version == version; matches && b.version > newest.version {
			newest = b
		}
	}
	slices.Sort(installed)
	installed = slices.Compact(installed)
	const minVersion = persistence.MinServerVersion / 10000 // 140000 means 14.0
	switch {
	case version != anyVersion && newest.version == 0:
		return newest, fmt.Errorf("find Postgres: the database directory was made by Postgres %d, which is not installed "+
			"(installed: %v); %s", version, installed, installAdvice(version, installed))
	case newest.version == 0:
		return newest, fmt.Errorf("find Postgres: no Postgres installation found: install one (%d or newer) "+
			"or give a database URL", minVersion)
	case newest.version < minVersion:
		return newest, fmt.Errorf("find Postgres: Postgres %d is too old, install %d or newer or give a database URL",
			newest.version, minVersion)
	}
	return newest, nil
}

// debianArchive is a script that adds the package archive of the Postgres project to Debian and Ubuntu. That archive
// has all versions of Postgres, whereas the distribution ships only one.
const debianArchive = "/usr/share/postgresql-common/pgdg/apt.postgresql.org.sh"

// installAdvice explains how to get the given version of Postgres. installed lists the versions that are there.
func installAdvice(version int, installed []int) string {
	command := ""
	if _, err := exec.LookPath("apt-get"); err == nil {
		command = fmt.Sprintf("apt-get install postgresql-%d", version)
		if _, err := os.Stat(debianArchive); err == nil {
			command = debianArchive + " -y && " + command
		}
	} else if _, err := exec.LookPath("brew"); err == nil {
		command = fmt.Sprintf("brew install postgresql@%d", version)
	}
	advice := fmt.Sprintf("install Postgres %d", version)
	if hasNewer := len(installed) > 0 && slices.Max(installed) > version; hasNewer {
		advice += " beside it and start again, which upgrades the data" // "it" is the newer version
	}
	if command != "" {
		advice += ": " + command
	}
	return advice
}

// versionText matches the output of postgres --version, such as "postgres (PostgreSQL) 15.4 (Debian 15.4-1)" and
// "postgres (PostgreSQL) 17beta1".
var versionText = regexp.MustCompile(`\(PostgreSQL\) (\d+)(beta|rc|devel)?`)

// readBinaries returns the installation in dir, or an error if there is none.
func readBinaries(ctx context.Context, dir string) (binaries, error) {
	b := binaries{initdb: filepath.Join(dir, "initdb"), postgres: filepath.Join(dir, "postgres")}
	for _, name := range []string{b.initdb, b.postgres} {
		if _, err := exec.LookPath(name); err != nil {
			return b, err
		}
	}
	out, err := exec.CommandContext(ctx, b.postgres, "--version").Output()
	if err != nil {
		return b, err
	}
	m := versionText.FindSubmatch(out)
	if m == nil {
		return b, fmt.Errorf("unknown version %q", out)
	}
	b.version, err = strconv.Atoi(string(m[1])) // such as "17"
	b.unreleased = len(m[2]) > 0                // such as "beta"
	return b, err
}

// Installed returns the major version of Postgres that Start would run for the data in dir, or an error that says what
// to install. It changes nothing.
func Installed(ctx context.Context, dir string) (version int, err error) {
	if version, err = dataVersion(filepath.Join(dir, dataFolder)); err != nil { // anyVersion if there is no data yet
		return 0, err
	}
	b, err := findBinaries(ctx, version, binaryDirs())
	return b.version, err
}

// ProgramDir returns the directory with the programs of the newest installed Postgres.
func ProgramDir(ctx context.Context) (string, error) {
	b, err := findBinaries(ctx, anyVersion, binaryDirs())
	return b.dir(), err
}
