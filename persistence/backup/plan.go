package backup

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/robfig/cron/v3"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	firstDelay   = time.Hour // leaves time to notice that a new or restored server has the wrong settings
	retryDelay   = time.Hour
	overdueAfter = 6 * time.Hour

	// Without a schedule, the owners are warned after the server's first day, unless it's backed up weekly in another way.
	newServerAge = 24 * time.Hour
	recentAge    = 8 * 24 * time.Hour
)

// Plan has the operator's settings for scheduled backups.
type Plan struct {
	Destination blob.Address // empty: none
	IsDefault   bool         // the operator hasn't named Destination, so the owners decide whether to use it
	IsOff       bool         // the operator wants neither backups nor warnings
	Schedule    cron.Schedule
	Keep        int          // the newest scheduled backups
	KeepWeekly  int          // older ones, one for each week
	KeepMonthly int          // likewise for months
	DataFolder  blob.Address // in the data directory; it may have backups even if it isn't the destination

	HasNoKeySetting    bool // neither public keys nor off
	IsDestinationUnset bool // only an earlier start has named Destination, so backups fail
}

// ParseSchedule reads the five fields of a cron schedule.
func ParseSchedule(text string) (cron.Schedule, error) {
	if len(strings.Fields(text)) == 5 && !strings.Contains(text, "=") { // the library panics on some time zones
		if schedule, err := cron.ParseStandard(text); err == nil && !schedule.Next(time.Now()).IsZero() {
			return schedule, nil
		}
	}
	return nil, errors.New(`must be a cron schedule, such as "0 4 * * *"`)
}

// lacksUploads is true for the default destination in the bucket of the uploads.
func (p Plan) lacksUploads() bool { return p.IsDefault && p.Destination.IsBucket() }

func (p Plan) status(state persistence.BackupState) protocol.BackupStatus {
	s := protocol.BackupStatus{
		Destination: p.Destination.String(), IsDataFolder: p.IsDefault, Keep: p.Keep, OtherSeries: state.OtherSeries, KeyID: state.KeyID,
		LastAttempt: newest(state, func(b protocol.Backup) bool { return b.Name != "" }),
		LastSuccess: newest(state, func(b protocol.Backup) bool { return b.IsStored && !b.IsRunning || b.Name == "" && b.HasSucceeded() }),
		Stored:      slices.DeleteFunc(append([]protocol.Backup{}, state.Runs...), func(b protocol.Backup) bool { return !b.IsStored }),
		KeepWeekly:  p.KeepWeekly, KeepMonthly: p.KeepMonthly, LacksUploads: p.lacksUploads(),
	}
	if !isIn(state.Location, p.Destination) { // they are in a former destination
		s.Stored = s.Stored[:0]
	}
	if state.SetUpAt != nil && p.Destination != "" && (!p.IsDefault || state.BacksUpToDataFolder) {
		s.NextAt = new(protocol.InstantOf(p.next(state)))
	}
	s.Health = p.health(state, s)
	return s
}

// next returns when a scheduled backup is due. That's in the past if the server was off then.
func (p Plan) next(state persistence.BackupState) time.Time {
	last := newest(state, func(b protocol.Backup) bool { return b.Kind == protocol.BackupScheduled })
	since := state.FirstStart
	needsRetry := last != nil && last.Error != "" && !last.IsStored // repeating a stored backup would displace the older ones
	if needsRetry {
		since = state.LastEnd
	} else if last != nil {
		since = last.StartedAt.Time()
	}
	switch {
	case since.After(state.Now.Add(time.Hour)): // the clock was set back
		return state.Now
	case last == nil:
		return p.Schedule.Next(since.Add(firstDelay).Local())
	case needsRetry:
		return since.Add(retryDelay)
	}
	return p.Schedule.Next(since.Local())
}

func (p Plan) health(state persistence.BackupState, s protocol.BackupStatus) protocol.BackupHealth {
	isOlder := func(t time.Time, age time.Duration) bool { return state.Now.Sub(t) > age }
	ended := newest(state, func(b protocol.Backup) bool { return b.Name != "" && !b.IsRunning })
	isScheduled, isRunning := s.NextAt != nil, s.LastAttempt != nil && s.LastAttempt.IsRunning
	switch {
	case p.IsOff:
		return protocol.BackupOff
	case isScheduled && ended != nil && ended.Error != "":
		return protocol.BackupFailed
	case isRunning && isOlder(s.LastAttempt.StartedAt.Time(), overdueAfter),
		!isRunning && isScheduled && isOlder(s.NextAt.Time(), overdueAfter):
		return protocol.BackupOverdue
	case s.LastSuccess != nil && !lacksAllFiles(s.LastSuccess) && (isScheduled || !isOlder(s.LastSuccess.StartedAt.Time(), recentAge)):
		return protocol.BackupOK
	case isScheduled || state.SetUpAt == nil || !isOlder(*state.SetUpAt, newServerAge):
		return protocol.BackupPending
	}
	return protocol.BackupNone
}

func lacksAllFiles(b *protocol.Backup) bool { return b.Files > 0 && b.MissingFiles == b.Files }

func newest(state persistence.BackupState, matches func(protocol.Backup) bool) *protocol.Backup {
	if i := slices.IndexFunc(state.Runs, matches); i >= 0 {
		return &state.Runs[i]
	}
	return nil
}

func newestStored(state persistence.BackupState) *protocol.Backup {
	return newest(state, func(b protocol.Backup) bool { return b.IsStored })
}

// errDestinationUnset stands in for a fallback, because the database remembers no credentials.
var errDestinationUnset = errors.New("an earlier start had --backup-to, but this node lacks it" + RemedySeparator +
	"set it again, or start once with --backup-to on to use the default")

// ChosenDestination returns where the stored backups are, unless that's the plan's default or its data folder, which may have moved.
func (p Plan) ChosenDestination(state persistence.BackupState) blob.Address {
	last := newestStored(state)
	if last == nil || isIn(state.Location, p.DataFolder) || p.IsDefault && isIn(state.Location, p.Destination) {
		return ""
	}
	folder := path.Base(state.Location)
	if moved, _ := fs.Glob(os.DirFS(string(p.DataFolder)), folder+"/"+last.Name+".*"); len(moved) > 0 {
		return ""
	}
	return blob.Address(strings.TrimSuffix(state.Location, "/"+folder+"/"))
}

var errKeysUnset = errors.New("earlier backups are encrypted, but this node has no public keys" + RemedySeparator +
	`set --backup-encrypt-to, or set it to off to store backups in the clear`)

// checkKeySetting keeps a lost setting from exposing everything. It doesn't fall back to the keys in the database, so that a new
// operator, who may lack the private key, gets a warning.
func (p Plan) checkKeySetting(state persistence.BackupState) error {
	if last := newestStored(state); p.HasNoKeySetting && (state.HasPublicKeys || last != nil && last.IsEncrypted) {
		return errKeysUnset
	}
	return nil
}
