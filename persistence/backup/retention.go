package backup

import (
	"slices"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// MaxKeep is the highest Plan.Keep.
const MaxKeep = 365

const (
	keptManual   = 3 // manual backups, besides the scheduled ones
	keptWhenFull = 2 // scheduled backups that are never deleted to make room, besides the weekly and monthly ones
)

// A rotation chooses the backups to keep from the complete ones, which have the newest first.
type rotation func(complete []protocol.Backup) []protocol.Backup

func keepAll(complete []protocol.Backup) []protocol.Backup { return complete }
func keepNone([]protocol.Backup) []protocol.Backup         { return nil }

// keepAfterBackup is the rotation that follows a stored backup.
func (p Plan) keepAfterBackup(complete []protocol.Backup) []protocol.Backup {
	return append(keepNewest(complete, p.Keep), p.weeklyAndMonthly(complete)...)
}

// KeepForStored returns the Keep, from the plan's upward, that has led to the stored backups. If there are more than the plan keeps
// and none was rotated out yet, any higher number could have, so it returns MaxKeep.
func (p Plan) KeepForStored(state persistence.BackupState) int {
	succeeded := slices.DeleteFunc(scheduledOf(state.Runs), func(b protocol.Backup) bool { return !b.IsStored && !b.HasSucceeded() })
	stored := slices.DeleteFunc(slices.Clone(succeeded), func(b protocol.Backup) bool { return !b.IsStored })
	for ; ; p.Keep++ {
		kept := p.keepAfterBackup(stored)
		if !slices.ContainsFunc(stored, func(b protocol.Backup) bool { return !hasName(kept, b.Name) }) {
			return p.Keep
		}
		if len(stored) == len(succeeded) {
			return MaxKeep
		}
	}
}

// keepWhenFull makes room for the next attempt. It spares weekly and monthly backups, or a day of hourly attempts would delete a year.
func (p Plan) keepWhenFull(complete []protocol.Backup) []protocol.Backup {
	spared := p.weeklyAndMonthly(complete)
	others := slices.DeleteFunc(slices.Clone(complete), func(b protocol.Backup) bool { return hasName(spared, b.Name) })
	oneFewer := min(p.Keep, len(scheduledOf(others))-1)
	return append(keepNewest(others, max(keptWhenFull, oneFewer)), spared...)
}

// keepNewest counts backups, so that a wrong clock deletes none. Manual backups never replace a scheduled one, and end
// with the scheduled one before them. Unconfirmed ones count separately, so that a stolen session can't push out the others.
func keepNewest(complete []protocol.Backup, scheduled int) (kept []protocol.Backup) {
	const unconfirmed protocol.BackupKind = "UNCONFIRMED"
	left := map[protocol.BackupKind]int{protocol.BackupScheduled: scheduled, protocol.BackupManual: keptManual, unconfirmed: keptManual}
	for _, b := range complete {
		kind := b.Kind
		if b.IsUnconfirmed {
			kind = unconfirmed
		}
		if left[kind] > 0 && left[protocol.BackupScheduled] > 0 {
			left[kind]--
			kept = append(kept, b)
		}
	}
	return kept
}

func scheduledOf(backups []protocol.Backup) []protocol.Backup {
	return slices.DeleteFunc(slices.Clone(backups), func(b protocol.Backup) bool { return b.Kind != protocol.BackupScheduled })
}

// A period is a week or a month in UTC, so that a new time zone doesn't regroup the backups.
type period struct{ year, number int }

func weekOf(t time.Time) period {
	year, week := t.UTC().ISOWeek()
	return period{year, week}
}

func monthOf(t time.Time) period { return period{t.UTC().Year(), int(t.UTC().Month())} }

func (p Plan) weeklyAndMonthly(complete []protocol.Backup) []protocol.Backup {
	scheduled := scheduledOf(complete)
	return append(p.firstOfPeriods(scheduled, weekOf, p.KeepWeekly), p.firstOfPeriods(scheduled, monthOf, p.KeepMonthly)...)
}

// firstOfPeriods keeps the first backup of each period until count newer ones replace it. Age alone deletes none, and a backup
// with a wrong date replaces none: it doesn't count while it's among the newest, nor afterward if its date is out of order.
func (p Plan) firstOfPeriods(scheduled []protocol.Backup, periodOf func(time.Time) period, count int) (kept []protocol.Backup) {
	first := map[period]string{}
	for _, b := range scheduled {
		first[periodOf(b.StartedAt.Time())] = b.Name
	}
	var newer []time.Time
	for i, b := range scheduled {
		at := b.StartedAt.Time()
		if first[periodOf(at)] != b.Name {
			continue
		}
		successors, latest := 0, scheduled[0].StartedAt.Time()
		for _, other := range newer {
			isFromFuture := at.After(latest) // no date would ever follow it
			if isFromFuture || other.After(at) && !other.After(latest) {
				successors++
			}
		}
		if successors < count {
			kept = append(kept, b)
		}
		if i >= p.Keep {
			newer = append(newer, at)
		}
	}
	return kept
}
