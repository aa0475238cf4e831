package backup

import (
	"path/filepath"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func TestPlan(t *testing.T) {
	now := time.Date(2031, 5, 20, 4, 30, 0, 0, time.Local)
	ago := func(hours float64) time.Time { return now.Add(-time.Duration(hours * float64(time.Hour))) }
	scheduled := func(hours float64, problem string) []protocol.Backup {
		at := protocol.InstantOf(ago(hours))
		return []protocol.Backup{{Kind: protocol.BackupScheduled, Name: "a", StartedAt: at, Error: problem, IsStored: problem == ""}}
	}
	byCommand := func(hours float64) []protocol.Backup {
		return []protocol.Backup{{Kind: protocol.BackupByCommand, StartedAt: protocol.InstantOf(ago(hours))}}
	}
	hanging := scheduled(7, "")
	hanging[0].IsRunning = true
	withoutFiles := byCommand(1)
	withoutFiles[0].Files, withoutFiles[0].MissingFiles = 3, 3
	schedule, _ := ParseSchedule("0 4 * * *")
	for name, c := range map[string]struct {
		age       float64 // of the server, in hours
		isEnabled bool
		runs      []protocol.Backup
		isDue     bool
		health    protocol.BackupHealth
	}{
		"set up just before 4:00": {0.6, true, nil, false, protocol.BackupPending},
		"first night":             {9, true, nil, true, protocol.BackupPending},
		"done":                    {999, true, scheduled(0.5, ""), false, protocol.BackupOK},
		"off at 4:00":             {999, true, scheduled(24.5, ""), true, protocol.BackupOK},
		"off for days":            {999, true, scheduled(72, ""), true, protocol.BackupOverdue},
		"clock set back":          {999, true, scheduled(-9000, ""), true, protocol.BackupOK},
		"just failed":             {999, true, scheduled(2.5, "full"), false, protocol.BackupFailed},
		"retry":                   {999, true, scheduled(3.1, "full"), true, protocol.BackupFailed},
		"hanging":                 {999, true, hanging, true, protocol.BackupOverdue},
		"upgraded":                {999, false, nil, false, protocol.BackupNone},
		"cron":                    {999, false, byCommand(100), false, protocol.BackupOK},
		"without files":           {999, false, withoutFiles, false, protocol.BackupNone},
		"cron has stopped":        {999, false, byCommand(200), false, protocol.BackupNone},
	} {
		var end time.Time
		if c.runs != nil {
			end = c.runs[0].StartedAt.Time().Add(2 * time.Hour)
		}
		s := Plan{Destination: "/d", IsDefault: true, Schedule: schedule}.status(persistence.BackupState{
			Now: now, FirstStart: ago(c.age), SetUpAt: new(ago(c.age)), BacksUpToDataFolder: c.isEnabled, Runs: c.runs, LastEnd: end,
		})
		if isDue := s.NextAt != nil && !s.NextAt.Time().After(now); isDue != c.isDue || s.Health != c.health {
			t.Errorf("%s: due %t and %s, want %t and %s", name, isDue, s.Health, c.isDue, c.health)
		}
	}
}

func TestInvalidSchedules(t *testing.T) {
	for _, text := range []string{"", "daily", "@every 1s", "0 25 * * *", "0 0 30 2 *", "TZ=x\t*\t*\t*\t*"} {
		if _, err := ParseSchedule(text); err == nil {
			t.Errorf("%q was accepted", text)
		}
	}
}

func TestPooledFileRoundTrip(t *testing.T) {
	testenv.Check(t, func(t *rapid.T) {
		f := pooledFile{
			checksum: rapid.Make[[32]byte]().Draw(t, "checksum"), size: rapid.Int64Range(0, 1<<50).Draw(t, "size"),
			path: rapid.StringMatching(`\w+/\w[\w .é]*`).Draw(t, "path"),
		}
		var s series
		if rapid.Bool().Draw(t, "isEncrypted") {
			s = series{keyID: "id", checksumKey: rapid.String().Draw(t, "key")}
			f.encryptedChecksum = rapid.Make[[32]byte]().Draw(t, "encryptedChecksum")
		}
		if got, isValid := parsePooledFile(s.line(f)); !isValid || s.masked(got) != f {
			t.Fatalf("got %v, want %v", got, f)
		}
	})
}

func FuzzPooledFile(f *testing.F) {
	plain, encrypted := series{}, series{keyID: "id"}
	f.Add(plain.line(pooledFile{path: "ab/cd"}))
	f.Add(plain.line(pooledFile{path: "../cd"}))
	f.Add(encrypted.line(pooledFile{path: "ab/cd"}))
	f.Fuzz(func(t *testing.T, line string) {
		file, isValid := parsePooledFile(line)
		isSame := plain.line(file) == line || encrypted.line(encrypted.masked(file)) == line
		if isValid && (!isSame || !filepath.IsLocal(file.path)) {
			t.Errorf("%q became %v", line, file)
		}
	})
}
