package embedded_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/persistence/embedded"
)

// fakePrograms returns a directory with programs that print a version of Postgres.
func fakePrograms(t *testing.T, version string, names ...string) (dir string) {
	t.Helper()
	dir = t.TempDir()
	for _, name := range names {
		script := "#!/bin/sh\necho 'postgres (PostgreSQL) " + version + "'\n"
		if err := os.WriteFile(filepath.Join(dir, name), []byte(script), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// Which of several installations is used, and what the error says if none can be.
func TestFindBinaries(t *testing.T) {
	t.Parallel()
	install := func(version string) (dir string) { return fakePrograms(t, version, "initdb", "postgres") }
	withoutInitdb := fakePrograms(t, "16.9", "postgres") // as Fedora's postgresql-upgrade
	v12, v14, v16, v17 := install("12.3"), install("14.11 (Debian 14.11-1)"), install("16.2"), install("17beta1")
	rows := []struct {
		name    string
		version int
		dirs    []string
		want    string // directory or part of the error
	}{
		{"newest", 0, []string{v14, v17, v16, v12}, v17},
		{"first of equals", 0, []string{v16, install("16.9")}, v16},
		{"the one that made the data", 14, []string{v17, v14}, v14},
		{"not the one that made the data", 15, []string{v17, v14}, "made by Postgres 15, which is not installed (installed: [14 17])"},
		{"the remedy", 15, []string{v17}, "install Postgres 15 beside it and start again, which upgrades the data"},
		{"without initdb for existing data", 16, []string{v17, withoutInitdb}, withoutInitdb},
		{"without initdb only as a last resort", 16, []string{withoutInitdb, v16}, v16},
		{"without initdb not for new data", 0, []string{withoutInitdb, v14}, v14},
		{"too old", 0, []string{v12}, "Postgres 12 is too old, install 15 or newer"},
		{"unsupported, but the only one", 0, []string{v14}, v14},
		{"none", 0, []string{t.TempDir()}, "no Postgres installation found"},
	}
	for _, row := range rows {
		bin, err := embedded.FindBinaries(row.version, row.dirs...)
		if err != nil {
			bin = err.Error()
		}
		if !strings.Contains(bin, row.want) {
			t.Errorf("%s: %s, want %s", row.name, bin, row.want)
		}
	}
}

func TestErrorNamesThePackage(t *testing.T) {
	v17 := fakePrograms(t, "17.2", "initdb", "postgres")
	for _, c := range []struct {
		manager string
		version int
		want    string
	}{
		{"apt-get", 15, "apt-get install postgresql-15"},
		{"pacman", 16, ": pacman -S postgresql-old-upgrade"},
		{"pacman", 15, "which upgrades the data"}, // that package has version 16
		{"dnf", 16, ": dnf install postgresql-upgrade"},
		{"zypper", 15, ": zypper install postgresql15-server"},
		{"brew", 15, ": brew install postgresql@15"},
	} {
		t.Setenv("PATH", fakePrograms(t, "", c.manager))
		if _, err := embedded.FindBinaries(c.version, v17); err == nil || !strings.HasSuffix(err.Error(), c.want) {
			t.Errorf("%+v: %v", c, err)
		}
	}
}
