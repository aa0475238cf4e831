package admin

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestServerUser: the owner of the data directory is the user of the server, unless root only provides the volume.
func TestServerUser(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	testenv.Root(t) // to give files to another user
	const root, server = 0, 10001
	for name, row := range map[string]struct{ dir, secrets, want int }{
		"own directory":     {server, server, server},
		"volume":            {root, server, server},
		"started as root":   {server, root, server},
		"server is of root": {root, root, root},
	} {
		data := t.TempDir()
		s := Settings{Data: data, Secrets: filepath.Join(data, "secrets")}
		if err := os.WriteFile(s.Secrets, nil, 0o600); err != nil {
			t.Fatal(err)
		}
		if err := os.Mkdir(filepath.Join(data, "lost+found"), 0o700); err != nil {
			t.Fatal(err)
		}
		for path, owner := range map[string]int{data: row.dir, s.Secrets: row.secrets} {
			if err := os.Chown(path, owner, owner); err != nil {
				t.Fatal(err)
			}
		}
		user, err := s.serverUser()
		if err != nil || user != row.want {
			t.Errorf("%s: the server runs as %d, want %d: %v", name, user, row.want, err)
		}
		foreign, err := (&examination{Settings: s}).findForeignFile(user)
		if isForeign := row.secrets != row.want; err != nil || (foreign != "") != isForeign {
			t.Errorf("%s: the file of another user is %q: %v", name, foreign, err)
		}
	}
}
