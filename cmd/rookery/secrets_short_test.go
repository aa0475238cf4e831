package main

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func TestShortSecretWorksOnlyIfInUse(t *testing.T) {
	t.Parallel()
	statements := map[string]string{
		"account":   `INSERT INTO app_user (id, username, password_hash) VALUES (gen_random_uuid(), 'ada', '')`,
		"semaphore": `INSERT INTO import_run (origin, finished_at) VALUES ('semaphore/1', now())`,
		"slack":     `INSERT INTO import_run (origin, finished_at) VALUES ('slack/1', now())`,
		"download":  `DELETE FROM instance_secret WHERE starts_with(name, 'short/')`,
		"later":     `UPDATE instance_secret SET created_at = created_at - interval '1 s'`,
	}
	// A step is a statement, or a start of a node with a secret: + must succeed, and - must be refused. Each node has a new data
	// directory, unless the step "file" has left the secret "short" there.
	for name, steps := range map[string]string{
		"new server":            "-short +long account -short +",
		"upgrade, then nodes":   "account +short +short -other +long +short",
		"upgrade without owner": "file +short +short",
		"upgrade, long secret":  "account + -short",
		"start without setting": "account +short + +short",
		"restored download":     "account +short download +short -other",
		"Semaphore":             "+ later account slack -short semaphore +short -other",
		"Semaphore, long ago":   "+ later account semaphore + -short",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			db, cfg := pgtest.New(t), &config{data: t.TempDir()}
			for step := range strings.FieldsSeq(steps) {
				var err error
				switch {
				case step == "file":
					err = (&secrets{Access: "short"}).save(cfg)
				case statements[step] != "":
					_, err = db.Pool().Exec(t.Context(), statements[step])
				default:
					cfg.jwtSecret = strings.Replace(step[1:], "long", strings.Repeat("k", minSecret), 1)
					var s *secrets
					if s, err = loadSecrets(t.Context(), cfg, db); err == nil {
						err = s.recordUse(t.Context(), cfg, db)
					}
					cfg = &config{data: t.TempDir()}
				}
				isRefused := strings.Contains(fmt.Sprint(err), "--jwt-secret needs at least 32 characters")
				if isRefused != (step[0] == '-') || err != nil && !isRefused {
					t.Fatalf("%s: %v", step, err)
				}
			}
		})
	}
}

func TestOtherNewShortSecretsAreRefused(t *testing.T) {
	t.Parallel()
	db, short := pgtest.New(t), strings.Repeat("k", minSecret-1)
	for flag, cfg := range map[string]*config{"--cluster-secret": {clusterSecret: short}, "--file-signing-secret": {fileSecret: short}} {
		cfg.data = t.TempDir()
		if _, err := loadSecrets(t.Context(), cfg, db); !strings.Contains(fmt.Sprint(err), flag+" needs") {
			t.Errorf("%s: %v", flag, err)
		}
	}
}
