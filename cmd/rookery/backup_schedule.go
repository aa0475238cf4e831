package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"path/filepath"
	"strconv"

	"github.com/rookery-chat/rookery/cmd/rookery/settings"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	backupsDir     = "backups" // in the data directory
	maxKeptBackups = 365
	maxKeptPeriods = 120 // weeks or months
)

// backupConfig has the settings for scheduled backups.
type backupConfig struct {
	keepWeekly, keepMonthly int

	to, schedule string
	keep         int
	encryptTo    string
}

func (c *backupConfig) define(s *settings.Set) {
	s.Secret(&c.to, "backup-to", "ROOKERY_BACKUP_TO",
		"existing `directory` or URL of a bucket for scheduled backups, or off (default: backups in the data directory)")
	s.Text(&c.schedule, "backup-schedule", "ROOKERY_BACKUP_SCHEDULE", "0 4 * * *", "cron `schedule` for backups, in local time")
	s.Int(&c.keep, "backup-keep", "ROOKERY_BACKUP_KEEP", 7, "`number` of scheduled backups to keep, from 1 to 365")
	s.Int(&c.keepWeekly, "backup-keep-weekly", "ROOKERY_BACKUP_KEEP_WEEKLY", 0,
		"`number` of older backups to keep, one per week, up to 120")
	s.Int(&c.keepMonthly, "backup-keep-monthly", "ROOKERY_BACKUP_KEEP_MONTHLY", 0,
		"`number` of older backups to keep, one per month, up to 120")
	s.Text(&c.encryptTo, encryptToSetting, "ROOKERY_BACKUP_ENCRYPT_TO", "",
		"public `keys` from age-keygen to which backups are encrypted, separated by commas")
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
	if c.keep < 1 || c.keep > maxKeptBackups {
		return fmt.Errorf("--backup-keep must be from 1 to %d", maxKeptBackups)
	}
	_, err := c.recipients()
	return err
}

// recallBackupSettings keeps a start that lacks a setting from exposing backups, or deleting months of them.
func (c *config) recallBackupSettings(ctx context.Context, db *persistence.DB, log *slog.Logger) error {
	const weekly, monthly, origin = "backup-keep-weekly", "backup-keep-monthly", "an earlier start"
	given := map[string]string{
		weekly: strconv.Itoa(c.backup.keepWeekly), monthly: strconv.Itoa(c.backup.keepMonthly), encryptToSetting: c.backup.encryptTo,
	}
	maps.DeleteFunc(given, func(name, _ string) bool { return !c.settings.IsSet(name) })
	if keys, isGiven := given[encryptToSetting]; isGiven && keys == "" { // perhaps a variable that has expanded to nothing
		if before, _ := db.BackupKeys(ctx); before != "" { // the next statement reports an outage
			log.Warn("backups are no longer encrypted, because --" + encryptToSetting + " or its variable is empty")
		}
	}
	last, err := db.RememberBackupSettings(ctx, given)
	if err != nil {
		return err
	}
	return errors.Join(
		c.settings.FallBack(weekly, cmp.Or(last[weekly], "0"), origin), c.settings.FallBack(monthly, cmp.Or(last[monthly], "0"), origin))
}

func (c *config) backupPlan() backup.Plan {
	plan := backup.Plan{Keep: c.backup.keep, KeepWeekly: c.backup.keepWeekly, KeepMonthly: c.backup.keepMonthly}
	plan.DataFolder = blob.Address(absolutePath(filepath.Join(c.data, backupsDir)))
	plan.Schedule, _ = backup.ParseSchedule(c.backup.schedule) // check has parsed it
	// Any other data directory may be in a container without a volume, or one of many.
	isDataDirLasting := c.databaseURL == "" || c.join == "" && c.filesDir == "" && c.blobURL == ""
	switch to := blob.Address(c.backup.to); {
	case to == "off":
		plan.IsOff = true
	case to.IsBucket():
		plan.Destination = to
	case to != "":
		plan.Destination = blob.Address(absolutePath(c.backup.to))
	case isDataDirLasting:
		plan.Destination, plan.IsDataFolder = plan.DataFolder, true
	}
	return plan
}

func (s *server) openBackups(ctx context.Context) error {
	recipients, _ := s.cfg.backup.recipients() // check has parsed them
	key, err := keyFileForBackup(ctx, s.cfg, s.db)
	source := backup.Source{DB: s.db, Blobs: s.blobs, Release: version, EncryptionKey: key, Recipients: recipients}
	plan := s.cfg.backupPlan()
	plan.HasNoKeySetting = !s.cfg.settings.IsSet(encryptToSetting)
	s.backups = backup.NewScheduler(plan, source, s.log)
	return err
}

// examineBackups is for rookery doctor, which must see the present state of the destination.
func (s *server) examineBackups(ctx context.Context) (protocol.BackupStatus, error) {
	s.backups.CheckDestination()
	return s.backups.Status(ctx)
}

// operatorsDestination returns the destination that --backup-to names, or "".
func (c *config) operatorsDestination() blob.Address {
	if plan := c.backupPlan(); !plan.IsDataFolder {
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
