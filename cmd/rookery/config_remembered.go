package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"strconv"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
)

// The database remembers these settings and encryptToSetting, so that a start that lacks one neither deletes backups nor
// puts data elsewhere. The data directory can't, because it may be in a container without a volume, or one of many.
const (
	filesSetting       = "files"
	bucketSetting      = "blob-url"
	backupToSetting    = "backup-to"
	keepSetting        = "backup-keep"
	keepWeeklySetting  = "backup-keep-weekly"
	keepMonthlySetting = "backup-keep-monthly"
)

// storageSettings returns where the uploads go, without the secrets of a URL.
func (c *config) storageSettings() map[string]string {
	return map[string]string{filesSetting: absolutePath(c.filesDir), bucketSetting: blob.RedactURLs(c.blobURL)}
}

// rememberSettings records a start of the server.
func (c *config) rememberSettings(ctx context.Context, db *persistence.DB, log *slog.Logger) error {
	plan, err := c.recallBackupPlan(ctx, db)
	if err != nil {
		return err
	}
	given := c.storageSettings()
	maps.Copy(given, map[string]string{
		backupToSetting: c.operatorsDestination().String(), encryptToSetting: c.backup.encryptTo,
		keepSetting: strconv.Itoa(plan.Keep), keepWeeklySetting: strconv.Itoa(plan.KeepWeekly),
		keepMonthlySetting: strconv.Itoa(plan.KeepMonthly),
	})
	assumed := map[string]string{keepSetting: given[keepSetting]} // what recallBackupPlan has concluded from the stored backups
	if plan.IsDefault {
		assumed[backupToSetting] = ""
	}
	maps.DeleteFunc(given, func(name, _ string) bool { return !c.settings.IsSet(name) })
	if plan.IsOff { // a pause doesn't drop the destination
		delete(given, backupToSetting)
	}
	if plan.Keep == backup.MaxKeep && !c.settings.IsSet(keepSetting) {
		log.Warn("up to 365 backups are kept, because an earlier start had a --" + keepSetting + " that this one lacks: set it again")
	}
	if keys, isGiven := given[encryptToSetting]; isGiven && keys == "" {
		if before, _ := db.BackupKeys(ctx); before != "" { // the next statement reports an outage
			log.Warn("backups are no longer encrypted, because --" + encryptToSetting + " is empty or off")
		}
	}
	return cmp.Or(db.RememberSettings(ctx, given, assumed), c.recordStart())
}

// recallBackupPlan completes the backupPlan with what earlier starts have set. If none has left a value, as before 1.3.0, the
// stored backups show what it was.
func (c *config) recallBackupPlan(ctx context.Context, db *persistence.DB) (backup.Plan, error) {
	plan := c.backupPlan()
	plan.HasNoKeySetting = !c.settings.IsSet(encryptToSetting)
	last, err := db.RememberedSettings(ctx)
	if err != nil {
		return plan, err
	}
	state, err := db.BackupState(ctx)
	if err != nil {
		return plan, err
	}
	counts := map[string]*int{keepSetting: &plan.Keep, keepWeeklySetting: &plan.KeepWeekly, keepMonthlySetting: &plan.KeepMonthly}
	for name, count := range counts {
		if earlier, err := strconv.Atoi(last[name]); err == nil && !c.settings.IsSet(name) {
			*count = earlier
		}
	}
	if last[keepSetting] == "" && !c.settings.IsSet(keepSetting) {
		plan.Keep = plan.KeepForStored(state)
	}
	destination, isKnown := last[backupToSetting]
	if !isKnown {
		destination = string(plan.ChosenDestination(state))
	}
	if destination != "" && !c.settings.IsSet(backupToSetting) {
		plan.Destination = blob.Address(destination)
		plan.IsDefault = false
		plan.IsDestinationUnset = true
	}
	return plan, nil
}

// requireRememberedStorage refuses to store uploads in the data directory when --files or --blob-url is missing by mistake.
func (c *config) requireRememberedStorage(ctx context.Context, db *persistence.DB) error {
	remembered, err := db.RememberedSettings(ctx)
	if err != nil {
		return err
	}
	start := c.lastStart() // the only record of a server before 1.3.0
	last := map[string]string{filesSetting: start.Files}
	if start.HasBucket {
		last[bucketSetting] = "URL"
	}
	maps.Copy(last, remembered)
	if last[bucketSetting] != "" && !c.settings.IsSet(bucketSetting) {
		return errors.New("this server last ran with --blob-url, which is not set now: set it again, or move the uploads out of " +
			"the bucket by restoring an archive with --blob-url off; if the bucket has none, start once with --blob-url off")
	}
	own := absolutePath(c.blobConfig().Dir)
	if dir := last[filesSetting]; dir != "" && !c.settings.IsSet(filesSetting) && !isSameDir(dir, own) {
		return fmt.Errorf("this server last ran with --files %s, which is not set now: set it again, or move the uploads, and start "+
			"once with --files %s", dir, own)
	}
	return nil
}
