package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"github.com/rookery-chat/rookery/persistence"
)

// lastStartFile is the name of the file in the data directory that holds a lastStart.
const lastStartFile = "last-start.json"

// lastStart is where the server had its data when it last started. It has no URLs, because the operator may keep their
// passwords off the disk.
type lastStart struct {
	HasExternalDatabase bool   `json:"externalDatabase"`
	HasBucket           bool   `json:"bucket"`
	Files               string `json:"files,omitempty"`           // the directory of --files
	BackupEncryptTo     string `json:"backupEncryptTo,omitempty"` // public keys

	// BackedUpFor is the schema of an upgrade that has its backup. Each start of any release clears it.
	BackedUpFor int64 `json:"backedUpFor,omitempty"`
}

// recordStart writes the lastStartFile.
func (c *config) recordStart() error {
	return c.storeLastStart(lastStart{
		HasExternalDatabase: c.databaseURL != "", HasBucket: c.blobURL != "", Files: absolutePath(c.filesDir),
		BackupEncryptTo: c.backup.encryptTo,
	})
}

// recordRestore forgets the storage of the old server. The restored backup also serves as the one before an upgrade.
func (c *config) recordRestore() error {
	if c.databaseURL != "" { // the data directory may belong to another server
		return nil
	}
	last := c.lastStart()
	last.HasBucket = c.blobURL != ""
	last.Files = absolutePath(c.filesDir)
	last.BackedUpFor = persistence.NewestSchema()
	return c.storeLastStart(last)
}

func (c *config) storeLastStart(last lastStart) error {
	content, err := json.Marshal(last)
	if err != nil {
		return fmt.Errorf("encode %s: %w", lastStartFile, err)
	}
	return writePrivate(filepath.Join(c.data, lastStartFile), content)
}

// lastStart returns the zero value if no server has recorded a start, or if this user may not read the record.
func (c *config) lastStart() (last lastStart) {
	if content, err := os.ReadFile(filepath.Join(c.data, lastStartFile)); err == nil {
		_ = json.Unmarshal(content, &last) // a damaged record must not keep the server from starting
	}
	return last
}

// requireLastDatabase refuses to fall back to the embedded Postgres, which has old data or none, when --database-url is
// missing by mistake.
func (c *config) requireLastDatabase(context.Context) error {
	switch {
	case !c.lastStart().HasExternalDatabase || c.settings.IsSet("database-url"):
		return nil
	case c.serverProblem != nil:
		return fmt.Errorf("the server of %s doesn't give its settings (%w): see its log, or add its --database-url",
			c.data, c.serverProblem)
	}
	return fmt.Errorf("the server of %s last ran with --database-url, which is not set now: set it again, or pass "+
		`--database-url "" if you mean the embedded Postgres`, c.data)
}

// requireLastBucket is requireLastDatabase for a command that stores files.
func (c *config) requireLastBucket() error {
	if c.lastStart().HasBucket && !c.settings.IsSet("blob-url") {
		return fmt.Errorf("the server of %s last ran with --blob-url, which is not set now: set it again, or pass "+
			"--blob-url off to store the files in a directory", c.data)
	}
	return nil
}

// useLastStart covers a stopped server whose settings this command cannot see, such as flags or a file of another name.
func (c *config) useLastStart(ctx context.Context) error {
	if err := c.requireLastDatabase(ctx); err != nil || c.namesFileStorage() || c.lastStart().Files == "" {
		return err
	}
	return c.settings.FallBack("files", c.lastStart().Files, "the last start")
}
