package pgtest

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/persistence/embedded"
)

// Installation is a private copy of the installed Postgres, whose files a test may replace as a package manager does.
type Installation struct {
	Postgres, Module string // paths of the server program and of its module plpgsql

	t    testing.TB
	root string // the copy of /a/b is root/a/b: Postgres finds its directories relative to its program
}

// CopyInstallation copies the newest installed Postgres. The copy is deleted when the test ends.
func CopyInstallation(t testing.TB) *Installation {
	t.Helper()
	bin, err := embedded.ProgramDir(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	out, err := exec.CommandContext(t.Context(), filepath.Join(bin, "pg_config"), "--pkglibdir", "--sharedir").Output()
	if err != nil {
		t.Fatalf("ask pg_config for the directories of Postgres: %v", err)
	}
	modules, shared, _ := strings.Cut(strings.TrimSpace(string(out)), "\n")
	plpgsql, _ := filepath.Glob(filepath.Join(modules, "plpgsql.*"))
	stemmer, _ := filepath.Glob(filepath.Join(modules, "dict_snowball.*")) // initdb needs it
	if len(plpgsql) != 1 {
		t.Fatalf("%s has the modules %q, want one for plpgsql", modules, plpgsql)
	}
	i := &Installation{t: t, root: Dir(t)}
	i.Postgres, i.Module = filepath.Join(i.root, bin, "postgres"), filepath.Join(i.root, plpgsql[0])
	for _, path := range append(stemmer, plpgsql[0], filepath.Join(bin, "postgres"), filepath.Join(bin, "initdb")) {
		i.Replace(filepath.Join(i.root, path))
	}
	link := filepath.Join(i.root, shared) // no test changes these files
	i.check(os.MkdirAll(filepath.Dir(link), 0o755))
	i.check(os.Symlink(shared, link))
	return i
}

// Path returns a value for the environment variable PATH with which package embedded uses the copy.
func (i *Installation) Path() string {
	return filepath.Dir(i.Postgres) + string(filepath.ListSeparator) + os.Getenv("PATH")
}

// Replace replaces a file of the copy by a new one that works.
func (i *Installation) Replace(path string) {
	i.t.Helper()
	i.install(path, strings.TrimPrefix(path, i.root))
}

// Break replaces a file of the copy by an empty one.
func (i *Installation) Break(path string) {
	i.t.Helper()
	i.install(path, os.DevNull)
}

// install copies in another process. If this one wrote the file, a child that it starts at that moment would keep the
// file open for writing, and nobody could run it.
func (i *Installation) install(path, source string) {
	i.t.Helper()
	i.check(os.MkdirAll(filepath.Dir(path), 0o755))
	unfinished := filepath.Join(i.root, "unfinished")
	i.check(exec.CommandContext(context.Background(), "cp", source, unfinished).Run())
	i.check(os.Chmod(unfinished, 0o755)) //nolint:gosec // a program
	i.check(os.Rename(unfinished, path))
}

func (i *Installation) check(err error) {
	i.t.Helper()
	if err != nil {
		i.t.Fatalf("change the copy of Postgres: %v", err)
	}
}
