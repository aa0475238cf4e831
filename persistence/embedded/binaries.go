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
	hasInitdb        bool   // Fedora's package of the previous version has none, so it can only open existing data
}

// dir returns the directory with all programs of the installation. A directory of the PATH may have links to only some
// of them, so dir follows the link.
func (b binaries) dir() string {
	if target, err := filepath.EvalSymlinks(b.postgres); err == nil {
		return filepath.Dir(target)
	}
	return filepath.Dir(b.postgres)
}

// binaryDirPatterns match the directories where packages install Postgres.
var binaryDirPatterns = []string{
	"/usr/lib/postgresql/*/bin", // Debian and Ubuntu
	"/usr/pgsql-*/bin",          // the Postgres project's packages for Red Hat
	"/opt/homebrew/opt/postgresql@*/bin",
	"/usr/local/opt/postgresql@*/bin",
	"/home/linuxbrew/.linuxbrew/opt/postgresql@*/bin",
	"/opt/homebrew/bin",
	"/Applications/Postgres.app/Contents/Versions/*/bin",
	"/usr/libexec/postgresql*", // Alpine
	"/usr/bin",                 // Arch and Fedora
	"/usr/local/bin",
	"/usr/local/pgsql/bin",              // built from source
	"/opt/pgsql-*/bin",                  // Arch's previous version
	"/usr/lib64/pgsql/postgresql-*/bin", // Fedora's previous version
	"/usr/lib/postgresql[0-9]*/bin",     // openSUSE
	"/usr/lib64/postgresql-*/bin",       // Gentoo
	"/opt/local/lib/postgresql*/bin",    // MacPorts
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
		if err != nil || version == anyVersion && !b.hasInitdb {
			continue // Postgres is not installed there, or cannot create data
		}
		installed = append(installed, b.version)
		isBetter := b.version > newest.version || b.version == newest.version && b.hasInitdb && !newest.hasInitdb
		if matches := version == anyVersion || b.version == version; matches && isBetter {
			newest = b
		}
	}
	slices.Sort(installed)
	installed = slices.Compact(installed)
	switch {
	case version != anyVersion && newest.version == 0:
		return newest, fmt.Errorf("find Postgres: the database directory was made by Postgres %d, which is not installed "+
			"(installed: %v); %s", version, installed, installAdvice(version, installed))
	case newest.version == 0:
		return newest, fmt.Errorf("find Postgres: no Postgres installation found: install one (%d or newer) "+
			"or give a database URL", persistence.SupportedPostgres)
	case newest.version < persistence.OldestPostgres:
		return newest, fmt.Errorf("find Postgres: Postgres %d is too old, install %d or newer or give a database URL",
			newest.version, persistence.SupportedPostgres)
	}
	return newest, nil
}

// debianArchive is a script that adds the package archive of the Postgres project to Debian and Ubuntu. That archive
// has all versions of Postgres, whereas the distribution ships only one.
const debianArchive = "/usr/share/postgresql-common/pgdg/apt.postgresql.org.sh"

// installCommand returns the command that installs a version of Postgres beside the installed ones, or "" if it knows none.
func installCommand(version int, installed []int) string {
	has := func(program string) bool {
		_, err := exec.LookPath(program)
		return err == nil
	}
	isPrevious := slices.Contains(installed, version+1) // Arch and Fedora have no package for older ones
	switch {
	case has("apt-get") && has(debianArchive):
		return fmt.Sprintf("%s -y && apt-get install postgresql-%d", debianArchive, version)
	case has("apt-get"):
		return fmt.Sprintf("apt-get install postgresql-%d", version)
	case has("pacman") && isPrevious:
		return "pacman -S postgresql-old-upgrade"
	case has("dnf") && isPrevious:
		return "dnf install postgresql-upgrade"
	case has("zypper"):
		return fmt.Sprintf("zypper install postgresql%d-server", version)
	case has("apk"):
		return fmt.Sprintf("apk add postgresql%d", version)
	case has("brew"):
		return fmt.Sprintf("brew install postgresql@%d", version)
	case has("port"):
		return fmt.Sprintf("port install postgresql%d", version)
	}
	return ""
}

// installAdvice explains how to get the given version of Postgres. installed lists the versions that are there.
func installAdvice(version int, installed []int) string {
	advice := fmt.Sprintf("install Postgres %d", version)
	if hasNewer := len(installed) > 0 && slices.Max(installed) > version; hasNewer {
		advice += " beside it and start again, which upgrades the data" // "it" is the newer version
	}
	if command := installCommand(version, installed); command != "" {
		advice += ": " + command
	}
	return advice
}

// UpgradeAdvice explains how to move the embedded database to a current version of Postgres.
func UpgradeAdvice() string {
	const current = 17 // as in the container image
	advice := fmt.Sprintf("install Postgres %d beside the old one and restart the server, which upgrades the data", current)
	if command := installCommand(current, nil); command != "" {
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
	if _, err := exec.LookPath(b.postgres); err != nil {
		return b, err
	}
	_, err := exec.LookPath(b.initdb)
	b.hasInitdb = err == nil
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
