package backup_test

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"filippo.io/age"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

const setSmallChecksum = `UPDATE file SET checksum = encode(sha256('small'), 'hex') WHERE size = 5`

// expectCheck makes a backup, and compares the result of its check.
func (s scheduled) expectCheck(checked, repaired, damaged int64) (name string) {
	s.t.Helper()
	b := s.night().LastAttempt
	if !b.IsStored || b.CheckedFiles != checked || b.RepairedFiles != repaired || b.DamagedFiles != damaged {
		s.t.Fatalf("got %+v, want %d checked, %d repaired and %d damaged", b, checked, repaired, damaged)
	}
	return b.Name
}

// smallFile returns the paths of the upload "small" and of its copy in the only pool.
func (s scheduled) smallFile() (original, pooled string) {
	path := s.texts(`SELECT storage_path FROM file WHERE size = 5`)[0]
	return filepath.Join(s.dir, path), s.expectEntries("files*/"+path, 1)[0]
}

// replace leaves other hard links to a file as they are.
func (i *instance) replace(name string, content []byte) {
	i.must(errors.Join(os.Remove(name), os.WriteFile(name, content, 0o600)))
}

func (i *instance) flipLastByte(name string) {
	content := i.read(name)
	content[len(content)-1] ^= 1
	i.replace(name, content)
}

func TestCheckRepairs(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	key := newKey()
	for name, recipients := range map[string][]age.Recipient{"plain": nil, "encrypted": {key.Recipient()}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newScheduled(t, t.TempDir()).encryptedTo(recipients...)
			older := s.expectCheck(0, 0, 0)
			original, pooled := s.smallFile()
			s.flipLastByte(pooled)
			if lost := s.lost(older, key); lost != 1 {
				t.Errorf("%d files are lost before the repair", lost)
			}
			s.expectCheck(3, 1, 0)
			s.expectRestores(s.to, older, key)
			s.expectCheck(3, 0, 0)

			s.flipLastByte(pooled)
			s.flipLastByte(original)
			s.expectUnchanged([]string{pooled}, func() { s.expectCheck(3, 0, 1) })
			s.must(os.Remove(original))
			s.expectCheck(3, 0, 1)
			s.must(os.Remove(pooled))
			if s.expectCheck(2, 0, 0); s.await(nil).LastAttempt.MissingFiles != 1 {
				t.Error("a file that the operator has given up must count as missing")
			}
		})
	}
}

func TestDamagedEarlierBackup(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for name, recipients := range map[string][]age.Recipient{"plain": nil, "encrypted": {newKey().Recipient()}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newScheduled(t, t.TempDir()).encryptedTo(recipients...)
			first := s.night().LastAttempt.Name
			for _, entry := range s.expectEntries(first+".*", 2) {
				for _, want := range []protocol.BackupHealth{protocol.BackupFailed, protocol.BackupOK} { // the second flip undoes the first
					s.flipLastByte(entry)
					status := s.await(s.Start(t.Context(), true))
					b := status.LastAttempt
					if status.Health != want || !b.IsStored || strings.Contains(b.Error, first) != (want == protocol.BackupFailed) {
						t.Errorf("%s: got %s and %+v, want %s", entry, status.Health, b, want)
					}
				}
			}
			s.must(os.Remove(s.expectEntries(first+".files*", 1)[0]))
			s.expectWarning(first + " has lost")
			s.goodNight()
		})
	}
}

func TestDamagedHardLink(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	key := newKey()
	s := newScheduled(t, t.TempDir())
	s.night()
	original, _ := s.smallFile()
	for _, damage := range []string{"smell", "sm"} {
		s.must(os.WriteFile(original, []byte(damage), 0o600))
		if s.expectCheck(3, 0, 1); s.lost("") != 1 {
			t.Errorf("%q passes for the upload", damage)
		}
	}
	s = s.encryptedTo(key.Recipient())
	s.expectCheck(1, 0, 1)
	s.expectCheck(3, 0, 1)
	s.replace(original, []byte("small"))
	s.expectCheck(3, 1, 0)
	s.expectRestores(s.to, "", key)
}

func TestNewKeysDontAdoptDamage(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newScheduled(t, t.TempDir()).encryptedTo(newKey().Recipient())
	s.exec(setSmallChecksum)
	s.night()
	original, _ := s.smallFile()
	s.flipLastByte(original)
	s.encryptedTo(newKey().Recipient()).expectCheck(1, 0, 1)
}

func TestDamagedListAndState(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newScheduled(t, t.TempDir())
	s.exec(setSmallChecksum)
	s.night()
	list, checksum := s.expectEntries("*.files", 1)[0], fmt.Sprintf("%x", sha256.Sum256([]byte("small")))
	s.replace(list, []byte(strings.Replace(string(s.read(list)), checksum, strings.Repeat("0", 64), 1)))
	s.replace(s.expectEntries("check.json", 1)[0], []byte("{"))
	s.expectCheck(3, 1, 0)
	s.expectRestores(s.to, "")
}

// TestCheckCoversLargePool damages all files of a pool that takes three backups to check, and no original can repair them.
func TestCheckCoversLargePool(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const files = 300
	s := newScheduled(t, t.TempDir())
	s.exec(`UPDATE app_user SET avatar_file_id = NULL; DELETE FROM file`)
	s.exec(`INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_path)
		SELECT gen_random_uuid(), 'a', 'text/plain', 'OTHER', 1, '', $1, 'CUSTOM_EMOJI', 'aa/' || md5(n::text)
		FROM generate_series(1, $2) n`, ada, files)
	writeAll := func(content string) {
		s.must(os.MkdirAll(filepath.Join(s.dir, "aa"), 0o700))
		for _, path := range s.texts(`SELECT storage_path FROM file`) {
			s.must(os.WriteFile(filepath.Join(s.dir, path), []byte(content), 0o600)) // also changes the hard link
		}
	}
	writeAll("a")
	s.night()
	writeAll("b")
	var known int64
	for range 3 {
		b := s.night().LastAttempt
		if found := b.DamagedFiles - known; b.CheckedFiles != b.DamagedFiles || found < files/4 || found > files/2 {
			t.Fatalf("got %+v after %d damaged files, want about a third more", b, known)
		}
		known = b.DamagedFiles
	}
	var state struct{ Damaged []string }
	if s.must(json.Unmarshal(s.read(s.expectEntries("check.json", 1)[0]), &state)); known != files || len(state.Damaged) != files {
		t.Errorf("%d files are reported and %d named, want %d", known, len(state.Damaged), files)
	}
}
