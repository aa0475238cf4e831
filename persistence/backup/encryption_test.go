package backup_test

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"filippo.io/age"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

func newKey() *age.X25519Identity {
	key, _ := age.GenerateX25519Identity()
	return key
}

// encryptedTo returns the same server after a restart with other public keys.
func (s scheduled) encryptedTo(recipients ...age.Recipient) scheduled {
	yearly, _ := backup.ParseSchedule("0 0 1 7 *")
	plan := backup.Plan{Destination: blob.Address(s.to), Schedule: yearly, Keep: 2}
	s.Scheduler = backup.NewScheduler(plan, backup.Source{DB: s.db, Blobs: s.blobs, Recipients: recipients}, slog.New(slog.DiscardHandler))
	s.t.Cleanup(s.Stop)
	return s
}

// goodNight makes a backup that must have no problem, and returns its name.
func (s scheduled) goodNight() string {
	s.t.Helper()
	status := s.night()
	if status.Health != protocol.BackupOK {
		s.t.Fatalf("%s after %+v", status.Health, status.LastAttempt)
	}
	return status.LastSuccess.Name
}

// lost returns how many files of a backup are damaged or missing.
func (s scheduled) lost(name string, keys ...age.Identity) int64 {
	s.t.Helper()
	archive, err := backup.Find(s.t.Context(), blob.Address(s.to), name, nil, keys...)
	s.must(err)
	defer archive.Close()
	s.must(archive.Check(s.t.Context()))
	return archive.Lost + archive.Missing
}

func (i *instance) expectRestores(source, name string, keys ...age.Identity) {
	i.t.Helper()
	to := migrated(i.t)
	archive, err := backup.Find(i.t.Context(), blob.Address(source), name, nil, keys...)
	i.must(err)
	defer archive.Close()
	i.must(archive.Restore(i.t.Context(), to.db, to.blobs))
	expectSame(i.t, "content", to.content(), i.content())
}

func (i *instance) read(name string) []byte {
	i.t.Helper()
	content, err := os.ReadFile(name)
	i.must(err)
	return content
}

// readAll returns the files below a folder, by their path in it.
func (i *instance) readAll(dir string) map[string][]byte {
	i.t.Helper()
	files := map[string][]byte{}
	i.must(fs.WalkDir(os.DirFS(dir), ".", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files[path] = i.read(filepath.Join(dir, path))
		}
		return err
	}))
	return files
}

// expectUnchanged fails if work writes one of the files of an encrypted pool again, which would change its bytes.
func (s scheduled) expectUnchanged(files []string, work func()) {
	s.t.Helper()
	var before [][]byte
	for _, file := range files {
		before = append(before, s.read(file))
	}
	work()
	for n, file := range files {
		if !bytes.Equal(s.read(file), before[n]) {
			s.t.Errorf("%s was stored again", file)
		}
	}
}

func (i *instance) encryptedArchive(recipients ...age.Recipient) string {
	i.t.Helper()
	var archive bytes.Buffer
	_, err := backup.Create(i.t.Context(), backup.Source{DB: i.db, Blobs: i.blobs, Recipients: recipients}, &archive)
	name := filepath.Join(i.t.TempDir(), "archive.tar.zst.age")
	i.must(errors.Join(err, os.WriteFile(name, archive.Bytes(), 0o600)))
	return name
}

func TestEncryptionOnChangedAndOff(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	first, second, spare := newKey(), newKey(), newKey()
	plain := newScheduled(t, t.TempDir())
	for _, size := range []int{64 << 10, 64<<10 + 1} { // around the end of a chunk of age
		plain.upload(make([]byte, size))
	}
	plain.goodNight()

	s := plain.encryptedTo(first.Recipient())
	s.goodNight()
	s.expectEntries("files/*/*", 5)
	var last string
	s.expectUnchanged(s.expectEntries("files-*/*/*", 5), func() { last = s.goodNight() })
	plainName := regexp.MustCompile(`/files/|\.(tar\.zst|files)$`)
	const zstdMagic = "\x28\xb5\x2f\xfd\x04"
	for path, content := range s.readAll(s.to) {
		for _, secret := range []string{"avatar", "small", fmt.Sprintf("%x", sha256.Sum256([]byte("small"))), zstdMagic} {
			if bytes.Contains(content, []byte(secret)) || plainName.MatchString(path) {
				t.Errorf("%s has %q, or the name of a plain backup", path, secret)
			}
		}
	}
	s.expectRestores(s.expectEntries(last+".tar.zst.age", 1)[0], "", first)

	s = plain.encryptedTo(second.Recipient(), spare.Recipient())
	s.goodNight()
	if lost := s.lost(last, first) + s.lost("", second) + s.lost("", first, spare); lost > 0 {
		t.Errorf("%d files are lost after the change of keys", lost)
	}
	for want, keys := range map[error][]age.Identity{backup.ErrNeedsKey: nil, backup.ErrWrongKey: {first}} {
		if _, err := backup.Find(t.Context(), blob.Address(s.to), "", nil, keys...); !errors.Is(err, want) {
			t.Errorf("got %v, want %v", err, want)
		}
	}
	s.expectEntries("files-*/*/*", 2*5)
	plain.encryptedTo(spare.Recipient(), second.Recipient()).goodNight() // the same keys
	s.expectEntries("files-*/*/*", 5)

	plain.goodNight()
	plain.goodNight()
	s.expectEntries("files-*/*/*", 0)
	s.expectEntries("*.age", 0)
	s.expectRestores(s.to, "")

	s.goodNight()
	s.must(s.schedule(t.TempDir()).DeleteFormer(t.Context(), blob.Address(s.to)))
	s.expectEntries("", 0)
}

func TestLostKeySettingExposesNothing(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newScheduled(t, t.TempDir()).encryptedTo(newKey().Recipient())
	s.goodNight()
	for _, server := range []scheduled{s, s.schedule(t.TempDir())} { // the second has also lost --backup-to
		plan := backup.Plan{Destination: blob.Address(server.to), IsDefault: server.to != s.to, HasNoKeySetting: true}
		unset := server.scheduleWith(plan)
		if unset.CheckDestination(); !strings.Contains(unset.await(nil).DestinationProblem, "--backup-encrypt-to") {
			t.Error("there is no warning before the next backup")
		}
		for range 2 {
			if problem := unset.night().LastAttempt.Error; !strings.Contains(problem, "--backup-encrypt-to") {
				t.Errorf("got %q", problem)
			}
		}
		unset.expectEntries("*.tar.zst", 0)
		unset.expectEntries("files/*/*", 0)
	}
}

// Another node gets keys, and later an empty value, while this one keeps running without the setting.
func TestKeysOfAnotherNode(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newScheduled(t, t.TempDir())
	s = s.scheduleWith(backup.Plan{Destination: blob.Address(s.to), HasNoKeySetting: true})
	startOtherNode := func(keys string) {
		s.must(s.db.RememberSettings(t.Context(), map[string]string{persistence.BackupKeysSetting: keys}, map[string]string{}))
	}
	startOtherNode(newKey().Recipient().String())
	if problem := s.night().LastAttempt.Error; !strings.Contains(problem, "--backup-encrypt-to") {
		t.Errorf("got %q", problem)
	}
	s.expectEntries("*.tar.zst", 0)
	startOtherNode("")
	s.goodNight()
	s.expectEntries("*.tar.zst", 1)
}

func TestEncryptionKeepsUploadsThatStorageHasLost(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	key := newKey()
	s := newScheduled(t, t.TempDir())
	s.goodNight()
	original, _ := s.smallFile()
	s.must(os.Remove(original))
	s = s.encryptedTo(key.Recipient())
	s.goodNight()
	s.goodNight()
	s.expectEntries("files/*/*", 0)
	if lost := s.lost("", key); lost > 0 {
		t.Errorf("%d files are lost", lost)
	}
}

func TestEncryptedBackupContinues(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	key := newKey()
	s := newScheduled(t, t.TempDir()).encryptedTo(key.Recipient())
	s.goodNight()
	s.exec(`UPDATE backup_run SET is_running = true, is_stored = false`)
	archive, files := s.expectEntries("*.age", 1)[0], s.expectEntries("files-*/*/*", 3)
	s.must(errors.Join(os.Rename(archive, archive+".1f.tmp"), os.Truncate(files[0], 10))) // as a loss of power can leave it
	s.await(s.Check(t.Context()))
	s.expectUnchanged(files[1:], func() { s.goodNight() })
	s.expectEntries("2*", 2)
	s.expectUnchanged(files, func() { s.goodNight() })
	s.expectRestores(s.to, "", key)
}

func TestEncryptedArchive(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	key, _ := age.GenerateHybridIdentity()
	spare, _ := age.GenerateHybridIdentity()
	s := newScheduled(t, t.TempDir()).encryptedTo(key.Recipient())
	name := s.encryptedArchive(key.Recipient(), spare.Recipient())
	s.expectRestores(name, "", spare)
	for server, want := range map[*instance]bool{s.instance: false, migrated(t): true} {
		if got, err := backup.IsOfAnotherServer(t.Context(), server.db, name); got != want || err != nil {
			t.Errorf("it is another server's: %v, %v, want %v", got, err, want)
		}
	}

	whole, to := s.read(name), empty(t)
	flipped := bytes.Clone(whole)
	flipped[len(flipped)-1] ^= 1
	for _, damaged := range [][]byte{flipped, whole[:len(whole)-1], whole[:100], append(bytes.Clone(whole), 0)} {
		s.must(os.WriteFile(name, damaged, 0o600))
		archive, err := backup.Open(name, nil, key)
		if err == nil {
			err = archive.Restore(t.Context(), to.db, to.blobs)
			archive.Close()
		}
		if _, isDamage := errors.AsType[*backup.DamageError](err); !isDamage {
			t.Errorf("%d of %d bytes: %v", len(damaged), len(whole), err)
		}
	}
	to.expectEmpty()

	var download bytes.Buffer
	s.must(s.Download(t.Context(), &download))
	if _, err := unpack(download.Bytes()); err != nil {
		t.Errorf("a download must not be encrypted: %v", err)
	}
}

// TestStockAge runs the manual's commands with age's own program.
func TestStockAge(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	key, dir := newKey(), t.TempDir()
	s := newScheduled(t, t.TempDir()).encryptedTo(key.Recipient())
	program := testenv.Tool(t, "filippo.io/age/cmd/age")
	s.must(os.WriteFile(filepath.Join(dir, "backup-key.txt"), []byte(key.String()), 0o600))
	run := func(script string) {
		t.Helper()
		command := exec.Command("sh", "-ec", script)
		command.Dir = dir
		command.Env = append(os.Environ(), "PATH="+filepath.Dir(program)+":"+os.Getenv("PATH"))
		if out, err := command.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", script, err, out)
		}
	}
	_, section, _ := strings.Cut(string(s.read("../../deploy/docs/backup.md")), "### Without Rookery")
	commands := regexp.MustCompile(`(?m)^    backup=.*\n((?:    .*\n)+)`).FindStringSubmatch(section)[1]
	name := s.goodNight()
	run("backup=" + filepath.Join(s.expectEntries("", 1)[0], name) + "\n" + commands)
	if rows, err := unpack(s.read(filepath.Join(dir, "rookery.tar.zst"))); err != nil || !bytes.Contains(rows, []byte("Rooks")) {
		t.Errorf("the archive lacks the rows: %v", err)
	}
	if got, want := s.readAll(filepath.Join(dir, "files")), s.readAll(s.dir); len(got) != 3 || fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("the %d files differ from the %d uploads", len(got), len(want))
	}

	run("age -d -i backup-key.txt " + s.encryptedArchive(key.Recipient()) + " >whole.tar.zst")
	s.expectRestores(filepath.Join(dir, "whole.tar.zst"), "")
}

func TestParseRecipients(t *testing.T) {
	t.Parallel()
	key := newKey()
	hybrid, _ := age.GenerateHybridIdentity()
	public, private := key.Recipient().String(), key.String()
	for _, row := range []struct {
		text    string
		keys    int
		problem string
	}{
		{text: ""},
		{text: public + "\n", keys: 1},
		{text: public + ", " + newKey().Recipient().String(), keys: 2},
		{text: hybrid.Recipient().String(), keys: 1},
		{text: public + "," + hybrid.Recipient().String(), problem: "can't mix"},
		{text: strings.Repeat(public+",", 11), problem: "up to 10"},
		{text: private, problem: "private key"},
		{text: "# public key: " + public + "\n" + strings.ToLower(private), problem: "private key"},
		{text: private[5:], problem: "begin with age1"},
		{text: public[:len(public)-1], problem: "begin with age1"},
		{text: public + ",#" + public, problem: "begin with age1"},
		{text: ",", problem: "begin with age1"},
		{text: "/etc/backup-key.pub", problem: "begin with age1"},
	} {
		keys, err := backup.ParseRecipients(row.text)
		text := strings.ToUpper(fmt.Sprint(err))
		if len(keys) != row.keys || (err != nil) != (row.problem != "") || !strings.Contains(text, strings.ToUpper(row.problem)) ||
			strings.Contains(text, private[20:30]) {
			t.Errorf("%.80q: %d keys, %v", row.text, len(keys), err)
		}
	}
	if _, err := backup.ReadIdentities(private); err == nil || strings.Contains(err.Error(), private[20:30]) {
		t.Errorf("a key instead of its file: %v", err)
	}
}

func TestKeyFilesAsPeopleSaveThem(t *testing.T) {
	key := newKey()
	file := "# public key: " + key.Recipient().String() + "\r\n" + key.String() + "\r\n"
	wide := strings.Join(strings.Split(file, ""), "\x00")
	for _, row := range []struct{ text, problem string }{
		{text: key.String() + " \n"},
		{text: "\t" + key.String() + "\u00a0"},
		{text: `"` + strings.ToLower(key.String()) + `"`},
		{text: "# was AGE-SECRET-KEY-1QQ...\n" + file},
		{text: "\ufeff" + file},
		{text: "\xff\xfe" + wide + "\x00"},
		{text: "\xfe\xff\x00" + wide},
		{text: wide + "\x00", problem: "must be a file from age-keygen"},
		{text: key.String()[:60], problem: "incomplete"},
		{text: key.Recipient().String(), problem: "must be a file from age-keygen"},
	} {
		name := filepath.Join(t.TempDir(), "key.txt")
		if err := os.WriteFile(name, []byte(row.text), 0o600); err != nil {
			t.Fatal(err)
		}
		keys, err := backup.ReadIdentities(name)
		if row.problem == "" && fmt.Sprint(keys) != "["+key.String()+"]" || !strings.Contains(fmt.Sprint(err), row.problem) {
			t.Errorf("%q: %d keys, %v", row.text, len(keys), err)
		}
	}
}

func FuzzParseRecipients(f *testing.F) {
	f.Add(newKey().Recipient().String() + ", #")
	f.Fuzz(func(t *testing.T, text string) {
		if keys, err := backup.ParseRecipients(text); err == nil && len(keys) == 0 && text != "" {
			t.Errorf("%q silently turns encryption off", text)
		}
	})
}
