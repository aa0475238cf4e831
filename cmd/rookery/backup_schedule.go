package main

import (
	"context"
	"fmt"
	"log/slog"
	"path/filepath"

	"github.com/rookery-chat/rookery/cmd/rookery/settings"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	backupsDir     = "backups" // in the data directory
	maxKeptPeriods = 120       // weeks or months
)

// backupConfig has the settings for scheduled backups.
type backupConfig struct {
	keepWeekly, keepMonthly int

	to, schedule string
	keep         int
	encryptTo    string
}

func (c *backupConfig) define(s *settings.Set) {
	s.Secret(&c.to, backupToSetting, "ROOKERY_BACKUP_TO",
		"existing `directory` or URL of a bucket for scheduled backups, or off (default: on, which stores them beside the uploads)")
	s.Text(&c.schedule, "backup-schedule", "ROOKERY_BACKUP_SCHEDULE", "0 4 * * *", "cron `schedule` for backups, in local time")
	s.Int(&c.keep, keepSetting, "ROOKERY_BACKUP_KEEP", 7, "`number` of scheduled backups to keep, from 1 to 365")
	s.Int(&c.keepWeekly, keepWeeklySetting, "ROOKERY_BACKUP_KEEP_WEEKLY", 0,
		"`number` of older backups to keep, one per week, up to 120")
	s.Int(&c.keepMonthly, keepMonthlySetting, "ROOKERY_BACKUP_KEEP_MONTHLY", 0,
		"`number` of older backups to keep, one per month, up to 120")
	s.OptionalText(&c.encryptTo, encryptToSetting, "ROOKERY_BACKUP_ENCRYPT_TO",
		"public `keys` from age-keygen to which backups are encrypted, separated by commas, or off")
}

func (c *backupConfig) check() error {
	if err := blob.Address(c.to).Check(); err != nil {
		return fmt.Errorf("--backup-to: %w", err)
	}
	if _, err := backup.ParseSchedule(c.schedule); err != nil {
		return fmt.Errorf("--backup-schedule %w", err)
	}
	if min(c.keepWeekly, c.keepMonthly) < 0 || max(c.keepWeekly, c.keepMonthly) > maxKeptPeriods {
		return fmt.Errorf("--backup-keep-weekly and --backup-keep-monthly must be from 0 to %d", maxKeptPeriods)
	}
	if c.keep < 1 || c.keep > backup.MaxKeep {
		return fmt.Errorf("--backup-keep must be from 1 to %d", backup.MaxKeep)
	}
	_, err := c.recipients()
	return err
}

// backupPlan returns what the settings of this start say. See recallBackupPlan.
func (c *config) backupPlan() backup.Plan {
	plan := backup.Plan{Keep: c.backup.keep, KeepWeekly: c.backup.keepWeekly, KeepMonthly: c.backup.keepMonthly}
	plan.DataFolder = blob.Address(absolutePath(filepath.Join(c.data, backupsDir)))
	plan.Schedule, _ = backup.ParseSchedule(c.backup.schedule) // check has parsed it
	plan.IsDefault = c.backup.to == ""
	to := blob.Address(c.backup.to)
	switch {
	case to == "off":
		plan.IsOff = true
		return plan
	case to == "" && c.hasLastingDataDir():
		to = plan.DataFolder
	case to == "":
		to = c.blobConfig().BackupFolder()
	}
	if plan.Destination = to; !to.IsBucket() {
		plan.Destination = blob.Address(absolutePath(string(to)))
	}
	return plan
}

// hasLastingDataDir is false if the data directory may be in a container without a volume, or other nodes back up too.
func (c *config) hasLastingDataDir() bool {
	if c.databaseURL == "" {
		return c.clusterListen == "" || c.blobURL != "" // backups in the bucket would lack the uploads
	}
	return c.join == "" && c.filesDir == "" && c.blobURL == ""
}

func (c *config) newScheduler(ctx context.Context, db *persistence.DB, blobs *blob.Store, log *slog.Logger) (*backup.Scheduler, error) {
	plan, err := c.recallBackupPlan(ctx, db)
	if err != nil {
		return nil, err
	}
	recipients, _ := c.backup.recipients() // check has parsed them
	key, err := keyFileForBackup(ctx, c, db)
	source := backup.Source{DB: db, Blobs: blobs, Release: version, EncryptionKey: key, Recipients: recipients}
	return backup.NewScheduler(plan, source, log), err
}

// examineBackups is for rookery doctor, which must see the present state of the destination.
func (s *server) examineBackups(ctx context.Context) (protocol.BackupStatus, error) {
	s.backups.CheckDestination()
	return s.backups.Status(ctx)
}

// operatorsDestination returns the destination that --backup-to names, or "".
func (c *config) operatorsDestination() blob.Address {
	if plan := c.backupPlan(); !plan.IsDefault {
		return plan.Destination
	}
	return ""
}

// scheduleBackups isn't part of newServer, because a command's temporary server would interrupt its backup.
func (s *server) scheduleBackups(ctx context.Context) {
	check := func(ctx context.Context) {
		if err := s.backups.Check(ctx); err != nil && ctx.Err() == nil && !persistence.IsUnreachable(err) {
			s.log.Warn("the schedule of backups could not be checked", "error", err)
		}
	}
	runPeriodic(ctx, check)
	go s.backups.CheckDestination()
	s.periodic = append(s.periodic, repeat(backup.CheckInterval, check), s.backups.Stop)
}
